"""The keys with which you play the enemy, and attack standing orders."""

from collections.abc import Sequence
from typing import Final

from levels.standing_orders.tricks import (
    Trick,
    crash_before,
    crash_before_text,
    longer_hold,
    next_delay,
    trick_menu,
    why_not,
)
from levels.tasks.orders import Action
from tui.screens._orders_mode import OrdersMode
from tui.screens.menu import Menu, NumberMenu
from tui.view.scenes.orders.run import OUTCOME

TRICKS: Final = {"remove": "capture", "delay": "delay", "interrupt": "crash"}
"""Command id -> the kind of trick that it makes."""


class Attacking(OrdersMode):
    @property
    def _step(self) -> int | None:
        run, cursor = self._scene.run, self._view.stage.cursor
        return run.frames[cursor[0]].step if run and cursor and cursor[0] < len(run.frames) else None

    @property
    def _held_step(self) -> int | None:
        """The hold that `delay` extends if it has no other use here. After a hold, the cursor moves on."""
        trace, step = self._scene.now.trace, self._step
        if trace is None or step is None or self._tricks("delay"):
            return None
        return next((at for at in (step, step - 1) if at >= 0 and trace.moves[at].kind == "hold"), None)

    @property
    def _longer_hold(self) -> list[Trick]:
        """Keeps a held letter until the timers have run out, or else past whatever else can happen first."""
        run, step = self._scene.run, self._held_step or self._step
        if run is None or step is None:
            return []
        letter = run.journey_ending(step)
        arrival = letter.ended if letter and letter.held == step else None
        delays = [e for e in self._actions if isinstance(e, Trick) and (e.at, e.kind) == (arrival, "delay")]
        return longer_hold(run.trace, step) or next_delay(delays, run.trace)[:1]

    @property
    def _releases(self) -> list[Trick]:
        """The tricks that make a held letter arrive in the selected step."""
        return [each for each in self._tricks() if each.move.kind == "release" and each.kind == "delay"]

    def _tricks(self, kind: str = "") -> list[Trick]:
        """The possible tricks in the selected step."""
        run, step = self._scene.run, self._step
        tricks = [each for each in self._actions if isinstance(each, Trick) and each.at == step]
        tricks = [each for each in tricks if kind in ("", each.kind)]
        if run and kind == "delay":
            return [] if self._is_held else next_delay(tricks, run.trace)
        return tricks

    @property
    def _is_held(self) -> bool:
        """Whether the selected step holds a letter, so that any other delay would only shorten the wait."""
        trace, step = self._scene.now.trace, self._step
        if trace is None or step is None or trace.world.enemy.asynchronous:
            return False
        return trace.moves[step].kind == "hold"

    def labels(self) -> dict[str, str]:
        scene, words = self._scene, self._scene.night.words
        keys = {
            id: words.crash if kind == "crash" else kind for id, kind in TRICKS.items() if self._tricks(kind)
        }
        if any(each.move.kind == "hold" for each in self._tricks("delay")):
            keys["delay"] = "hold back"
        elif self._longer_hold:
            keys["delay"] = "hold longer"
        if self._releases:
            keys["cycle"] = "release here"
        arrows = {"up": "row", "right": "step"} if scene.steps_in_rows else {"up": "step"}
        return {**arrows, **keys, "act": "all moves"}

    def act(self) -> None:
        self._attack("")

    def run(self, id: str) -> None:
        self._attack("release" if id == "cycle" and self._releases else TRICKS.get(id, ""))

    def _attack(self, kind: str) -> None:
        """Use a trick of this kind. With "", offer all tricks of the step."""
        night, trace = self._scene.night, self._scene.now.trace
        tricks = self._releases if kind == "release" else self._tricks(kind)
        assert trace is not None
        if kind == "delay" and (longer := self._longer_hold):
            self._make(*longer)
        elif kind == "delay" and self._held_step is not None:
            self._screen.say("That letter is already held, and nothing is left to wait for.", "gold")
        elif not tricks:
            self._screen.say(why_not(kind, night.words, trace), "gold")
        elif kind in ("capture", "delay") or (kind == "release" and len(tricks) == 1):
            self._make(tricks[0])
        else:
            options: dict[str, Action | dict[int, Trick]] = {}
            if kind != "release" and (waiting := crash_before(trace, tricks[0].at, self._actions)):
                options[crash_before_text(night, trace, waiting)] = waiting
            # The many ways to reorder letters come last, and so does taking a lie back.
            options |= trick_menu(night, trace, sorted(tricks, key=lambda each: each.kind == "delay"))
            if not kind:
                give_up = (
                    "Start again" if night.attack_wins else f"Give up, and let {night.words.enemy} show you"
                )
                options[give_up] = None
            round_ = trace.states[tricks[0].at].round
            title = f"Your move in round {round_}" if 0 < round_ <= trace.world.setup.rounds else "Your move"
            self._offer(Menu(title, list(options), "do it"), list(options.values()))

    def _offer(self, menu: Menu, actions: Sequence[Action | dict[int, Trick]]) -> None:
        def chosen(at: int | None) -> None:
            if at is None:
                return
            if isinstance(action := actions[at], dict):
                self._offer(NumberMenu(menu.options[at], list(action), "send"), list(action.values()))
            else:
                self._make(action)

        self._screen.app.push_screen(menu, chosen)

    def _follow(self, action: Action) -> None:
        """Move the cursor on from a trick."""
        scene = self._scene
        if isinstance(action, Trick) and scene.run and self._attacking:
            is_delay = action.kind == "delay" and action.move.kind != "release"
            onward = is_delay or (action.kind == "capture" and scene.run.crowded)
            self._select((scene.run.places[action.at + onward][0], OUTCOME))
        else:
            super()._follow(action)
