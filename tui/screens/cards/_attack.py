"""The keys with which you play the enemy, and attack standing orders."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Final

from engine.checker.parse.syntax import CodeError
from engine.grammar import join_names
from levels.cards.journeys import Journey
from levels.cards.later_tricks import Sequel, sequel
from levels.cards.lie_form import LieForm
from levels.cards.tricks import (
    Trick,
    crash_before,
    crash_before_text,
    longer_hold,
    next_delay,
    why_not,
)
from levels.key_text import KeyText
from levels.tasks.orders import Action
from tui.screens.cards._mode import OrdersMode
from tui.screens.cards.lie_dialog import LieDialog
from tui.screens.cards.menus import CrashMenu, Gap
from tui.screens.menu import Menu
from tui.view.panels.lines import wrap
from tui.view.scenes.orders.attack_words import (
    crash_after_sending,
    crash_keys,
    crash_text,
    landing_text,
    letter_text,
)
from tui.view.scenes.orders.run import OUTCOME, Run
from tui.widgets.status import StatusLine

if TYPE_CHECKING:
    from tui.screens.generals.play import PlayScreen

TRICKS: Final = {"remove": "capture", "delay": "delay", "interrupt": "crash"}
"""Command id -> the kind of trick that it makes."""
REORDER: Final = "Let another letter arrive first…"
_STATUS_ROWS: Final = 2
_FEW_REORDERINGS: Final = 3
"""The most reorderings that are listed among other moves. With more, they all move to a submenu."""


class Attacking(OrdersMode):
    def __init__(self, screen: "PlayScreen") -> None:
        super().__init__(screen)
        self._chosen: Trick | None = None
        """The trick that the cursor follows, if others are made along with it."""
        self._notice = ""
        """The notice to show once all the tricks of a key press have been made."""
        self._took_back = False
        self._delayed: Journey | None = None
        """The letter that `delay` has just acted on."""
        self._detour = ""
        """Why a key acts in another step than the one that was selected."""

    @property
    def _step(self) -> int | None:
        run, cursor = self._scene.run, self._view.stage.cursor
        return run.frames[cursor[0]].step if run and cursor and cursor[0] < len(run.frames) else None

    @property
    def _round(self) -> int:
        """The round of the selected step, or 0 if it is in none."""
        trace, step = self._scene.now.trace, self._step
        round_ = trace.states[step].round if trace and step is not None else 0
        return round_ if trace and round_ <= trace.world.setup.rounds else 0

    @property
    def _title(self) -> str:
        step = "" if self._step is None else f" in step {self._step + 1}"
        return self._detour + (f"Your move in round {self._round}" if self._round else f"Your move{step}")

    @property
    def _take_back(self) -> Trick | None:
        """The trick that removes the lie in the selected step.

        If that step has neither a lie nor a letter to capture, it removes the last lie before it.
        """
        trace, step = self._scene.now.trace, self._step
        if trace is None or step is None:
            return None
        first = step if self._tricks("capture") else 0
        steps = [at for at in range(step, first - 1, -1) if trace.moves[at].kind == "lie"]
        return next((each for at in steps for each in self._tricks_in(at, "") if each.takes_back(trace)), None)

    @property
    def _held_step(self) -> int | None:
        """The step whose hold `delay` extends, if it has no other use here.

        This may be the previous step, because the cursor moves on after a hold.
        """
        trace, step = self._scene.now.trace, self._step
        if trace is None or step is None or self._tricks("delay"):
            return None
        return next((at for at in (step, step - 1) if at >= 0 and trace.moves[at].kind == "hold"), None)

    @property
    def _longer_hold(self) -> list[Trick]:
        """The tricks that extend a hold until the timers run out, or else past whatever can come first."""
        run, step = self._scene.run, self._held_step or self._step
        if run is None or step is None:
            return []
        letter = run.journey_ending(step)
        arrival = letter.ended if letter and letter.held == step else None
        delays = [e for e in self._actions if isinstance(e, Trick) and (e.at, e.kind) == (arrival, "delay")]
        return longer_hold(run.trace, step) or next_delay(delays, run.trace)[:1]

    @property
    def _delay_target(self) -> Journey | None:
        """The letter on which `delay` would act in the selected step."""
        run, step = self._scene.run, self._held_step or self._step
        possible = self._longer_hold or self._held_step is not None or self._tricks("delay")
        return run.journey_ending(step) if run and step is not None and possible else None

    @property
    def _holds(self) -> bool:
        """Whether `delay` would hold the selected letter, rather than delay it by one step."""
        return any(each.move.kind == "hold" for each in self._tricks("delay"))

    @property
    def _releases(self) -> list[Trick]:
        """The tricks that make a held letter arrive in the selected step."""
        return [each for each in self._tricks() if each.move.kind == "release" and each.kind == "delay"]

    @property
    def _sender_crashes(self) -> list[Trick]:
        """The crashes in the step that sent the selected step's letter."""
        run, step = self._scene.run, self._step
        letter = run.journey_ending(step) if run and step is not None and not run.night.typed else None
        if run is None or letter is None or letter not in run.sent_in(letter.sent):
            return []
        return [each for each in self._tricks_in(letter.sent, "crash") if each.move.crash is not None]

    def _tricks(self, kind: str = "") -> list[Trick]:
        """The possible tricks in the selected step."""
        return self._tricks_in(self._step, kind)

    def _tricks_in(self, step: int | None, kind: str) -> list[Trick]:
        run = self._scene.run
        tricks = [each for each in self._actions if isinstance(each, Trick) and each.at == step]
        tricks = [each for each in tricks if kind in ("", each.kind)]
        if run and kind == "delay":
            return [] if self._is_held(step) else next_delay(tricks, run.trace)
        return tricks

    def _is_held(self, step: int | None) -> bool:
        """Whether a step holds a letter, so that any other delay would only shorten the wait."""
        trace = self._scene.now.trace
        if trace is None or step is None or trace.world.enemy.asynchronous:
            return False
        return trace.moves[step].kind == "hold"

    def labels(self) -> dict[str, str]:
        scene, words = self._scene, self._scene.night.words
        keys = {
            id: words.crash if kind == "crash" else kind for id, kind in TRICKS.items() if self._tricks(kind)
        }
        if self._holds:
            keys["delay"] = "hold back"
        elif self._longer_hold:
            keys["delay"] = "hold longer"
        elif self._round:
            keys.pop("delay", "")  # Within a round it only reorders letters, which is seldom the point.
        elif "delay" in keys:
            keys["delay"] = "1 step later"
        if {each.move.kind for each in self._tricks("crash")} == {"kill"}:
            keys["interrupt"] = "stop for good"
        if self._releases:
            keys["cycle"] = "release here"
        if self._take_back:
            keys.pop("remove", "")
            keys["delete-line"] = "delete lie"
        arrows = {"up": "row", "right": "step"} if scene.steps_in_rows else {"up": "step"}
        act = "lie" if self._tricks("lie") else "all moves" if self._tricks() else "find a move"
        return {**arrows, **keys, "act": act, **self._hand_over_label}

    def act(self) -> None:
        self._detour, self._delayed = "", None
        self._attack("")

    def run(self, id: str) -> None:
        self._detour, self._delayed = "", None
        if id in ("delete-line", "remove") and (trick := self._take_back):
            self._play(trick)
        elif id == "delete-line":
            self._screen.say(
                KeyText("There is no lie to delete here. {Undo} takes back your last move."), "gold"
            )
        else:
            self._attack("release" if id == "cycle" and self._releases else TRICKS.get(id, ""))

    def _attack(self, kind: str) -> None:
        """Use a trick of this kind. With "", offer all tricks of the step."""
        night, trace = self._scene.night, self._scene.now.trace
        tricks = self._releases if kind == "release" else self._tricks(kind)
        assert trace is not None
        self._delayed = self._delay_target if kind == "delay" else None
        if kind == "delay" and (longer := self._longer_hold):
            self._make(*longer)
        elif kind == "delay" and self._held_step is not None:
            self._screen.say("That letter is already held, and nothing is left to wait for.", "gold")
        elif kind == "crash" and not tricks and self._sender_crashes:
            self._offer_sender_crashes()
        elif not tricks:
            self._find(kind)
        elif kind in ("capture", "delay") or (kind == "release" and len(tricks) == 1):
            self._play(tricks[0])
        elif not kind and (lies := self._tricks("lie")):
            others = partial(self._offer, [each for each in tricks if each not in lies], kind)
            lead = f"Round {self._round}: " if self._round else f"Before step {lies[0].at + 1}: "
            dialog = LieDialog(LieForm(night, trace, lies, resend=True), lead, others, self._preview)
            self._screen.app.push_screen(dialog, self._tell)
        elif kind == "crash" and not night.typed and all(each.move.crash is not None for each in tricks):
            self._offer_crashes(tricks)
        else:
            self._offer(tricks, kind)

    def _preview(self, lie: Trick) -> None:
        """Show how the run would end with the lie that is being written, in a level where generals vote."""
        scene = self._scene
        if scene.night.sections and scene.now.trace:
            with suppress(CodeError):  # The move itself reports a mistake in the level.
                run = Run(scene.night, lie.applied_to(scene.now.trace))
                self._view.show_frame(replace(scene, run=run, playhead=len(run.frames)))

    def _tell(self, lie: Trick | None) -> None:
        self._view.show_frame(None)
        if lie:
            self._play(lie)

    def _find(self, kind: str) -> None:
        """Use a trick of this kind in the nearest step that has one."""
        run, here = self._scene.run, self._step
        assert run is not None
        # A capture before one that is already made could cancel that, so the player has to select it.
        captured = [at for at, move in enumerate(run.trace.moves) if kind == move.kind == "capture"]
        first = max(captured, default=0)
        steps = [step for step in range(first, len(run.trace.moves)) if self._tricks_in(step, kind)]
        if steps:
            start = len(run.trace.moves) if here is None else here
            step = min(steps, key=lambda each: (abs(each - start), -each))
            if here in captured:
                self._detour = "That letter is already captured, so you take a later one. "
            elif kind == "capture" and here is not None:
                name = letter_text(run, letter) if (letter := run.journey_ending(step)) else "the letter"
                self._detour = (
                    f"Step {here + 1} had nothing to capture, so you took {name} in step {step + 1}. "
                )
            elif kind and here is not None:
                nothing = f"Nobody can {run.night.words.crash}" if kind == "crash" else "Nothing can be delayed"
                self._detour = f"{nothing} in step {here + 1}. "
            self._select(run.places[step])
            self._attack(kind)
        elif captured:
            name = "That letter" if here == first else f"The letter in step {first + 1}"
            text = f"{name} is already captured, and no later one can be. {{undo}} takes back your last move."
            self._screen.say(KeyText(text), "gold")
        elif kind:
            others = " No other step allows it either." * (kind != "delay")
            self._screen.say(why_not(kind, self._scene.night.words, run.trace) + others, "gold")
        else:
            self._offer([], kind)

    def _play(self, action: Action) -> None:
        """Make a move, keep held letters held, and keep the later tricks."""
        night, trace, after = self._scene.night, self._scene.now.trace, Sequel([], [])
        if trace and isinstance(action, Trick):
            after = self._sequel(action)
            self._chosen, self._took_back = action, action.takes_back(trace)
            lost = join_names([f"“{each.text(night, trace)}”" for each in after.lost])
            self._notice = lost and f"This move cancels {lost}. Undo to get it back."
        self._make(action, *after.moves)

    def _sequel(self, trick: Trick) -> Sequel:
        trace = self._scene.now.trace
        assert trace is not None
        try:
            return sequel(trace, trick)
        except CodeError:  # The move itself reports a mistake in the level.
            return Sequel([], [])

    def _offer_sender_crashes(self) -> None:
        """Go to the step that sent the selected letter, and suggest the moment right after it has left."""
        run, step, tricks = self._scene.run, self._step, self._sender_crashes
        assert run is not None
        assert step is not None
        letter = run.journey_ending(step)
        assert letter is not None
        self._detour = ""
        self._select(run.places[letter.sent])
        self._offer_crashes(tricks, crash_after_sending(run, letter, tricks))

    def _offer_crashes(self, tricks: list[Trick], suggested: int | None = None) -> None:
        """A menu of the moments in the selected step. It starts on one that keeps the player's other moves."""
        run, step = self._scene.run, tricks[0].at
        assert run is not None
        night, trace = run.night, run.trace
        block, reaction = run.block(step), trace.world.reaction(trace.states[step], tricks[0].move)
        assert block is not None
        assert reaction is not None
        texts = [crash_text(run, block, each) for each in tricks]
        places = [(int(each.move.crash or 0), f"{night.words.crashes} here") for each in tricks]
        cursor, keys = suggested or 0, crash_keys(tricks)
        if waiting := crash_before(trace, step, self._actions):
            cursor += suggested is not None
            tricks, keys = [waiting, *tricks], f"w{keys}"
            texts.insert(0, f"While waiting, right after step {waiting.at + 1}")
            places.insert(0, (0, f"{night.words.crashes} before this"))
        harmless = []
        for at, trick in enumerate(tricks):
            if self._sequel(trick).lost:
                texts[at] += " (cancels another move)"
            else:
                harmless.append(at)
        if harmless and cursor not in harmless:
            cursor = next((at for at in harmless if at > cursor), harmless[-1])
        letter = run.journey_ending(step)
        if letter and letter.envelope.sender != reaction.process and self._sender_crashes:
            texts.append(f"The sender, {run.name(letter.envelope.sender)}, {night.words.crashes} instead…")
            places.append((0, ""))
            keys += "s"
        where = "Your nearest chance is step" if self._detour else "Step"
        title = f"{where} {step + 1}: when does {run.name(reaction.process)} {night.words.crash}?"
        gap = Gap(night.headings[block], [night.text(each) for each in trace.world.orders[block]], 0, False)

        def choose(at: int | None) -> None:
            if at == len(tricks):
                self._offer_sender_crashes()
            elif at is not None:
                self._play(tricks[at])

        self._screen.app.push_screen(CrashMenu(title, gap, texts, places, cursor, keys), choose)

    def _offer(self, tricks: Sequence[Trick], kind: str) -> None:
        """A menu of tricks that are not lies."""
        night, trace, step = self._scene.night, self._scene.now.trace, self._step
        assert trace is not None
        options: dict[str, Action | list[Trick]] = {}
        if (
            kind not in ("release", "reorder")
            and step is not None
            and (waiting := crash_before(trace, step, self._actions))
        ):
            options[crash_before_text(night, trace, waiting)] = waiting
        reorderings = [each for each in tricks if each.kind == "delay" and each.move.kind == "deliver"]
        folds = not kind and _FEW_REORDERINGS < len(reorderings) < len(tricks)
        tricks = [each for each in tricks if not (folds and each in reorderings)]
        # The many ways to reorder letters come last.
        options |= {each.text(night, trace): each for each in sorted(tricks, key=lambda e: e.kind == "delay")}
        if folds:
            options[REORDER] = reorderings
        if not kind:
            give_up = "Start again" if night.attack_wins else f"Give up, and let {night.words.enemy} show you"
            options["Send this attack" if night.futile else give_up] = None
        menu = Menu(self._title, list(options), "do it")
        actions = list(options.values())
        self._screen.app.push_screen(menu, lambda at: None if at is None else self._choose(actions[at]))

    def _choose(self, option: Action | list[Trick]) -> None:
        if isinstance(option, list):
            self._offer(option, "reorder")
        else:
            self._play(option)

    def _follow(self, action: Action) -> None:
        """Move the cursor on from a trick."""
        scene, action, self._chosen = self._scene, self._chosen or action, None
        notice, took_back, self._notice, self._took_back = self._notice, self._took_back, "", False
        if isinstance(action, Trick) and scene.run and self._attacking:
            is_delay = action.kind == "delay" and action.move.kind != "release" and not took_back
            # The next lie comes after this one, so that it can use the reply.
            onward = is_delay or action.kind == "lie" or (action.kind == "capture" and scene.run.crowded)
            step = min(action.at + onward, len(scene.run.trace.moves) - 1)
            self._select((scene.run.places[step][0], OUTCOME))
            detour = self._detour * (action.kind != "crash")  # The menu of crashes has said it.
            if news := f"{detour}{self._delay_news()}".strip():
                self._say_first(news, notice)
            elif notice:
                self._screen.say(notice)
        else:
            super()._follow(action)

    def _delay_news(self) -> str:
        """Where the delayed letter now lands, and what another press would do."""
        run, old, target = self._scene.run, self._delayed, self._delay_target
        if run is None or old is None:
            return ""
        letter = run.journeys[old.number - 1]
        key = self._screen.game.keyring.key("delay")
        if target is None:
            again = f"That is as late as {key} can make it." * (letter.ended == self._step)
        elif target is not letter:
            name, holds = letter_text(run, target), self._holds or self._longer_hold
            again = (
                f"Another {key} holds back {name}." if holds else f"Another {key} delays {name} by one step."
            )
        elif self._longer_hold:
            again = f"Another {key} holds it longer."
        elif self._held_step is not None:
            again = "It cannot wait any longer."
        elif self._holds:
            again = f"Another {key} holds it back."
        else:
            again = f"Another {key} delays it by one more step."
        return f"{landing_text(run, letter)} {again}"

    def _say_first(self, news: str, notice: str) -> None:
        """Show `news` in the status line, followed by `notice` if there is one.

        Without a notice, the level's own comment on the run stays, if the status has room for both.
        """
        both = f"{news} {notice or self._screen.query_one(StatusLine).text}"
        fits = len(wrap(both, self._screen.size.width - 2)) <= _STATUS_ROWS
        self._screen.say(both if fits or notice else news)
