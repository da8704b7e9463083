"""The keys with which you play the enemy: each letter has a menu of what you can do to it."""

from collections.abc import Iterator
from functools import partial
from typing import Final

from engine.checker.parse.syntax import CodeError
from engine.checker.world.state import Move
from engine.checker.world.trace import Trace
from engine.grammar import join_names, upper
from levels.cards.explain.diagnosis import explain
from levels.cards.later_tricks import Sequel, sequel
from levels.cards.lie_form import LieForm
from levels.cards.tricks import Trick, crash_before, longer_hold, next_delay, tricks, why_not
from levels.key_text import KeyText, template
from levels.session import moves
from levels.tasks.orders import Action
from tui.screens.cards._mode import OrdersMode
from tui.screens.cards.lie_dialog import LieDialog
from tui.screens.cards.menus import CrashMenu, Gap
from tui.screens.generals._keys.change_menu import Option
from tui.view._frame.cards.letters import LETTERS, is_new_letter
from tui.view.scenes.orders.attack_words import crash_keys, crash_text, letter_text
from tui.view.scenes.orders.run import Run

TRICKS: Final = {"remove": "capture", "delay": "delay", "interrupt": "crash"}
"""Command id -> the kind of trick that it makes."""
REORDER: Final = "Let another letter arrive first…"
_FEW_REORDERINGS: Final = 3
"""The most reorderings that are listed among other moves. With more, they all move to a submenu."""


class Attacking(OrdersMode):
    """Tricks change the run on the board at once. One that would win stays a draft, until enter runs it."""

    @property
    def _run(self) -> Run:
        assert self._scene.run is not None
        return self._scene.run

    @property
    def _trace(self) -> Trace:
        return self._run.trace

    @property
    def _is_drafted(self) -> bool:
        return bool(self._screen.match.drafts)

    def _tricks(self, step: int | None, *kinds: str) -> list[Trick]:
        """The possible tricks in a step whose moves are of these kinds. A crash is of the kind "crash"."""
        here = (each for each in self._actions if isinstance(each, Trick) and each.at == step)
        return [each for each in here if ("crash" if each.move.crash is not None else each.move.kind) in kinds]

    def commands(self) -> set[str]:
        return {"cycle", *(each.command for each in self._options() if each.command)}

    def act(self) -> None:
        night, screen = self._scene.night, self._screen
        if self._is_drafted:
            self._controls.send(moves.Dispatch(), partial(self._follow, None))
        elif self._trace.failure or night.futile:
            self._make(None)
        else:
            cause = template(explain(night, self._trace).cause) or "The orders hold."
            if not (self._trace.tricks or self._scene.boxes):
                cause = "Nothing went wrong in this run. Select a letter, and change it with {cycle}."
            self._controls.replay(lambda: screen.say(KeyText(f"Not yet. {cause}"), "gold"))

    def run(self, id: str) -> None:
        entry, options = self._entry, self._options()
        wanted = "remove" if id == "delete-line" else id
        if id == "cycle" and entry and is_new_letter(entry) and not self._is_drafted:
            self._write(entry.step)
        elif id == "cycle" and len(options) == 1:
            options[0].choose()
        elif id == "cycle" and options:
            self._offer(self._title, options)
        elif option := next((each for each in options if each.command == wanted), None):
            option.choose()
        elif self._is_drafted:
            self._screen.say(KeyText("This already works. {Act} runs it, and {undo} takes it back."), "gold")
        elif id == "delay" and entry and entry.journey and entry.journey.held is not None:
            self._screen.say("That letter is already held, and nothing is left to wait for.", "gold")
        elif wanted == "remove" and entry and entry.letter.state == "lost":
            self._screen.say(KeyText("That letter is already lost. {Cycle} can deliver it after all."), "gold")
        else:
            refusal = why_not(TRICKS.get(wanted, ""), self._scene.night.words, self._trace)
            self._screen.say(refusal, "gold")

    # The menu.

    @property
    def _title(self) -> str:
        step = self._step
        if step is None or step >= len(self._trace.moves):
            return "Your move"
        letter = self._run.journey_ending(step)
        return upper(letter_text(self._run, letter)) if letter else self._run.sentence(step).removesuffix(".")

    def _options(self) -> list[Option]:
        """What the player can do to the selected letter, or at the selected event."""
        if self._is_drafted:
            return [Option("Take back your last change", self._screen.do_undo, "undo")]
        entry, step = self._entry, self._step
        if step is None or (entry and entry.journey and entry.journey.ended != step):
            return []  # This letter never arrives.
        if step == len(self._trace.moves):
            return list(self._lies(step))
        return [*self._fates(step), *self._crashes(step), *self._lies(step), *self._timings(step)]

    def _option(self, text: str, *made: Trick, command: str = "") -> Option:
        return Option(text, partial(self._play, *made), command)

    def _fates(self, step: int) -> Iterator[Option]:
        trace, letter = self._trace, self._run.journey_ending(step)
        if letter is None or trace.moves[step].kind == "lie":
            return
        changed = step if letter.held is None else letter.held
        plain = Trick(changed, Move("deliver", trace.moves[changed].subject))
        if trace.moves[changed].crash is None and plain in self._actions:
            yield self._option("Take back this copy" if letter.is_copy else "Deliver it on time", plain)
        yield from (self._option("Lose it", each, command="remove") for each in self._tricks(step, "capture"))
        if longer := longer_hold(trace, step):
            yield self._option("Hold it longer", *longer, command="delay")
        elif holds := self._tricks(step, "hold"):
            yield self._option("Hold it back", holds[0], command="delay")
        yield from (self._option("Copy it, to arrive twice", each) for each in self._tricks(step, "copy"))

    def _crashes(self, step: int) -> Iterator[Option]:
        run, trace, words = self._run, self._trace, self._scene.night.words
        move = trace.moves[step]
        if (reaction := run.reactions[step]) is not None:
            who = run.name(reaction.process)
            if move.crash is not None and (spared := Trick(step, move._replace(crash=None))) in self._actions:
                yield self._option(f"Spare {who}", spared)
            if crashes := self._tricks(step, "crash"):
                yield Option(f"Make {who} {words.crash}…", partial(self._offer_crashes, crashes), "interrupt")
        for each in self._tricks(step, "kill"):
            yield self._option(each.text(run.night, trace), each, command="interrupt")

    def _lies(self, step: int) -> Iterator[Option]:
        trace, letter = self._trace, self._run.journey_ending(step)
        if own := [each for each in self._actions if isinstance(each, Trick) and each.at == step]:
            for take_back in (each for each in own if each.takes_back(trace)):
                yield Option("Rewrite it…", partial(self._write, step, take_back=take_back))
                yield self._option("Take it back", take_back, command="remove")
        is_seen = letter is not None and letter.envelope.letter in trace.states[step + 1].seen
        if letter and is_seen and self._tricks(step + 1, "lie"):
            yield Option("Copy it, and send the copy…", partial(self._write, step + 1, letter.envelope.letter))
        if self._tricks(step, "lie"):
            yield Option("Write a letter before this…", partial(self._write, step))

    def _timings(self, step: int) -> Iterator[Option]:
        """The ways to let something else happen first. Without a hold, one of them gets its shortcut."""
        trace, night = self._trace, self._scene.night
        others = [
            each
            for each in self._tricks(step, "deliver", "release", "timeout", "wake", "bell")
            if not each.takes_back(trace) and each.move != Move("deliver", trace.moves[step].subject)
        ]
        has_hold = any(each.command == "delay" for each in self._fates(step))
        first = [] if has_hold else next_delay(others, trace)[:1]
        many = [each for each in others if each.move.kind == "deliver" and each not in first]
        many = many if len(many) > _FEW_REORDERINGS else []
        for each in (each for each in others if each not in many):
            yield self._option(each.text(night, trace), each, command="delay" if each in first else "")
        if many:
            yield Option(REORDER, partial(self._offer_reorderings, many))

    def _offer_reorderings(self, reorderings: list[Trick]) -> None:
        night, trace = self._scene.night, self._trace
        self._offer(REORDER, [self._option(each.text(night, trace), each) for each in reorderings])

    # Dialogs.

    def _write(self, step: int, copy: object = None, take_back: Trick | None = None) -> None:
        """Let the player write a letter before a step, or in place of the one that `take_back` removes."""
        night, trace = self._scene.night, take_back.applied_to(self._trace) if take_back else self._trace
        lies = [each for each in tricks(trace) if each.at == step and each.kind == "lie"]
        if not lies:
            self._screen.say("No other letter can be written here.", "gold")
            return
        others = partial(self._offer, self._title, self._options())
        old = Trick(step, self._trace.moves[step]._replace(crash=None)) if take_back else None
        dialog = LieDialog(LieForm(night, trace, lies, resend=True), "", others, copy=copy, like=old)

        def send(lie: Trick | None) -> None:
            if lie and lie != old:
                self._play(*filter(None, [take_back]), lie)

        self._screen.app.push_screen(dialog, send)

    def _offer_crashes(self, crashes: list[Trick]) -> None:
        """A menu of the moments in a step. It starts on one that keeps the player's other moves."""
        run, night, trace, step = self._run, self._scene.night, self._trace, crashes[0].at
        block, reaction = run.block(step), trace.world.reaction(trace.states[step], crashes[0].move)
        assert block is not None
        assert reaction is not None
        title = f"When does {run.name(reaction.process)} {night.words.crash}?"
        if night.typed:
            self._offer(title, [self._option(upper(e.crash_moment(night, trace)), e) for e in crashes])
            return
        texts, keys = [crash_text(run, block, each) for each in crashes], crash_keys(crashes)
        places = [(int(each.move.crash or 0), f"{night.words.crashes} here") for each in crashes]
        if waiting := crash_before(trace, step, self._actions):
            crashes, keys = [waiting, *crashes], f"w{keys}"
            texts.insert(0, "Earlier, while waiting")
            places.insert(0, (0, f"{night.words.crashes} before this"))
        cancels = [bool(_sequel(trace, each).lost) for each in crashes]
        texts = [
            f"{text} (cancels another move)" if it else text for text, it in zip(texts, cancels, strict=True)
        ]
        gap = Gap(night.headings[block], [night.text(each) for each in trace.world.orders[block]], 0, False)
        menu = CrashMenu(title, gap, texts, places, cancels.index(min(cancels)), keys)
        self._screen.app.push_screen(menu, lambda at: None if at is None else self._play(crashes[at]))

    # Moves.

    def _play(self, *chosen: Trick) -> None:
        """Make these tricks, keep held letters held, and keep the later tricks."""
        night, trace, made, after = self._scene.night, self._trace, list(chosen), Sequel([], [])
        letter = self._run.journey_ending(chosen[-1].at) if chosen[-1].kind == "delay" else None
        if len(chosen) == 1:
            after = _sequel(trace, chosen[0])
            made += after.moves
        lost = join_names([f"“{each.text(night, trace)}”" for each in after.lost])
        winning = _first_win(trace, made)

        def follow() -> None:
            self._point_at(chosen[-1].at, letter.number if letter else 0)
            if lost:
                self._screen.say(f"This move cancels {lost}. Undo to get it back.")

        then = self._controls.drafting.as_one_edit(follow)
        if winning is not None:
            then = partial(self._controls.send, moves.Draft(0, made[winning].label), then)
        for each in reversed(made[:winning]):
            then = partial(self._send, each, then)
        then()

    def _point_at(self, step: int, letter: int) -> None:
        """Keep the cursor on the letter with this number, or else on a step."""
        if not (self._attacking and self._screen.takes_moves):
            self._follow(None)
        elif self._in_chart:
            self._select(self._run.places[min(step, len(self._trace.moves) - 1)])
        else:
            rows = (
                at for at, each in enumerate(self._entries) if each.journey and each.journey.number == letter
            )
            if place := next(((at, LETTERS) for at in rows), self._row_of(step)):
                self._select(place)

    def _follow(self, action: Action) -> None:
        """An attack that the orders have survived leaves the cursor where it is."""
        if not self._attacking:
            super()._follow(action)


def _sequel(trace: Trace, trick: Trick) -> Sequel:
    try:
        return sequel(trace, trick)
    except CodeError:  # The move itself reports a mistake in the level.
        return Sequel([], [])


def _first_win(trace: Trace, made: list[Trick]) -> int | None:
    """The index of the trick after which the orders fail."""
    try:
        for at, each in enumerate(made):
            if (trace := each.applied_to(trace)).failure:
                return at
    except CodeError:
        pass
    return None
