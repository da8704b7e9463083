"""What the attacking player can do to the selected letter. Each option has a digit that never changes."""

from collections.abc import Callable, Iterator, Mapping
from functools import lru_cache, partial
from typing import Any, Final, NamedTuple

from engine.checker.setup import SEALS, Letter
from engine.checker.world.state import Cut, Envelope, Move
from engine.checker.world.trace import Trace
from levels.cards._attack_edits import with_lie, with_lie_moved, with_lie_replaced, with_tricks
from levels.cards.journeys import Journey
from levels.cards.lie_form import LieForm, Part
from levels.cards.tricks import Trick, longer_hold, next_delay
from tui.view._columns.cards.entries import BLANKS, LETTERS, Entry, entries_of, tricks_in
from tui.view._columns.cards.wording import wording_of
from tui.view._columns.description import digit_for
from tui.view.panels.lines import Place
from tui.view.scenes.orders.run import Run

MOST_VALUES: Final = 9
"""A part of a letter with more values than this is set in a form, where a number can be typed."""
EARLIER, LATER = "line-up", "line-down"
_COPY, _TO, _KIND = "Copy", "To", "Letter"


class Focus(NamedTuple):
    """What the cursor follows: the letter with this number, or else the entry of a kind in a step."""

    step: int
    kind: str = "letter"
    letter: int = 0


class Change(NamedTuple):
    """An option. `make` gives the attack afterwards; it is None if the letter needs a form.

    `command` is its shortcut. An option without a `key` is only a tool in the tray's title.
    """

    text: str
    make: Callable[[], tuple[Trace, Focus]] | None
    command: str = ""
    key: str = ""


@lru_cache(maxsize=32)
def changes_at(run: Run, cursor: Place) -> tuple[Change, ...]:
    """The options at a cursor position. Space takes the first."""
    options, entries = _Options(run), entries_of(run, True)
    if cursor[1] == BLANKS:
        slots, tools = list(options.for_blank(cursor[0])), list[Change]()
    elif cursor[1] == LETTERS and cursor[0] < len(entries):
        slots, tools = options.for_entry(entries[cursor[0]])
    else:
        return ()
    return *(each._replace(key=digit_for(at) or " ") for at, each in enumerate(slots) if each), *tools


def lies_at(run: Run, step: int) -> list[Trick]:
    """The lies that can be told in a step, with the one that is."""
    made = [
        Trick(step, each._replace(crash=None))
        for each in run.trace.moves[step : step + 1]
        if each.kind == "lie"
    ]
    others = (each for each in tricks_in(run) if each.at == step and each.kind == "lie")
    return list(dict.fromkeys((*made, *others)))


def _moment(crash: Move) -> tuple[int, float]:
    return int(crash.crash or 0), crash.crash.letters if isinstance(crash.crash, Cut) else float("inf")


class _Options:
    def __init__(self, run: Run) -> None:
        self._run, self._trace, self._night = run, run.trace, run.night
        self._enemy, self._wording = run.trace.world.enemy, wording_of(run.night, run.trace.world)

    def _at(self, step: int, *kinds: str) -> list[Trick]:
        """The tricks of a step whose moves are of these kinds, without a crash."""
        here = (each for each in tricks_in(self._run) if each.at == step)
        return [each for each in here if each.move.crash is None and each.move.kind in kinds]

    def _crashes(self, step: int) -> list[Move]:
        """The step's move with each other crash that it allows, from the earliest."""
        here = (each.move for each in tricks_in(self._run) if each.at == step)
        return sorted((e for e in here if e.crash is not None and e != self._trace.moves[step]), key=_moment)

    def _trick(self, text: str, made: list[Trick], focus: Focus, command: str = "") -> Change | None:
        return Change(text, lambda: (with_tricks(self._trace, *made), focus), command) if made else None

    def for_entry(self, entry: Entry) -> tuple[list[Change | None], list[Change]]:
        """The numbered options, with None for those that the enemy has only elsewhere, and the tools."""
        step, journey = entry.step, entry.journey
        if entry.kind == "crash":
            return [self._spare(step)], list(self._moments(step))
        if journey and not entry.arrives:
            return [], []
        if self._trace.moves[step].kind == "lie":
            return [*self._parts(step), *self._crash(step)], list(self._lie_tools(step))
        fates = list(self._fates(step, journey)) if journey else []
        tools = list(self._reorderings(step, journey)) if journey else []
        holds = list(self._long_hold(step, journey)) if journey else []
        return [*fates, *self._crash(step), *holds, *self._timings(step, journey)], tools

    # The letters of the loyal.

    def _fates(self, step: int, letter: Journey) -> Iterator[Change | None]:
        enemy, focus = self._enemy, Focus(step, letter=letter.number)
        changed = step if letter.held is None else letter.held
        plain = [Trick(changed, Move("deliver", self._trace.moves[changed].subject))]
        plain = [each for each in plain if each in tricks_in(self._run)]
        if enemy.captures != 0:
            undo = self._trick("Deliver it after all", plain, focus) if letter.captured else None
            yield undo or self._trick("Lose it", self._at(step, "capture")[:1], focus, "remove")
        if letter.held is not None and not letter.is_copy:
            yield self._trick("Deliver it on time", plain, focus)
        elif (holds := self._at(step, "hold")[:1]) and not (enemy.asynchronous and self._delay(step)):
            yield self._trick("Hold it back", holds, focus, "delay")
        elif enemy.holds or enemy.delays or enemy.reorders or enemy.asynchronous:
            delay = self._delay(step)
            is_overtaken = bool(delay) and delay[0].move.kind == "deliver"
            text = "Let the next letter overtake it" if is_overtaken else "Hold it back"
            yield self._trick(text, delay, focus, "delay")
        if enemy.asynchronous:
            undo = self._trick("Take back this copy", plain, Focus(changed)) if letter.is_copy else None
            yield undo or self._trick("Copy it, to arrive twice", self._at(step, "copy")[:1], focus)

    def _long_hold(self, step: int, letter: Journey) -> Iterator[Change | None]:
        """A letter that others could overtake can also be held, where that is the only way to outlast them."""
        if self._run.night.typed and letter.held is None and self._enemy.asynchronous and self._delay(step):
            yield self._trick(
                "Hold it back for longer", self._at(step, "hold")[:1], Focus(step, letter=letter.number)
            )

    def _others_first(self, step: int) -> list[Trick]:
        made = self._trace.moves[step]
        others = self._at(step, "deliver", "release", "timeout", "wake", "bell")
        return [
            each
            for each in others
            if each.move not in (Move("deliver", made.subject), made._replace(crash=None))
        ]

    def _delay(self, step: int) -> list[Trick]:
        others = [each for each in self._others_first(step) if self._is_noticed(each)]
        return next_delay(others, self._trace)[:1]

    def _is_noticed(self, trick: Trick) -> bool:
        """Within a round, the order of two letters matters only if they have the same receiver."""
        trace, made = self._trace, self._trace.moves[trick.at]
        if not trace.world.setup.rounds or {made.kind, trick.move.kind} != {"deliver"}:
            return True
        one, other = (trace.world.envelope(trace.states[trick.at].road[e.subject]) for e in (made, trick.move))
        return one.receiver == other.receiver

    def _reorderings(self, step: int, letter: Journey) -> Iterator[Change]:
        trace, focus = self._trace, Focus(step, letter=letter.number)
        earlier = (each for at in reversed(range(letter.sent + 1, step)) for each in self._at(at, "deliver"))
        own = [
            e
            for e in earlier
            if trace.world.envelope(trace.states[e.at].road[e.move.subject]) == letter.envelope
            and self._is_noticed(e)
        ]
        later = [each for each in self._delay(step) if each.move.kind == "deliver"]
        tools = self._trick("sooner", own[:1], focus, EARLIER), self._trick("later", later, focus, LATER)
        return filter(None, tools)

    def _timings(self, step: int, letter: Journey | None) -> Iterator[Change | None]:
        """The ways to let something else happen first. Letters are reordered with the tools."""
        trace, focus = self._trace, Focus(step, "letter" if letter else "event", letter.number if letter else 0)
        if letter and (longer := longer_hold(trace, step)):
            yield self._trick("Hold it longer", longer, focus, "delay")
        has_hold = bool(self._at(step, "hold")) and not self._enemy.asynchronous
        for each in self._others_first(step):
            if not letter or (each.move.kind != "deliver" and (has_hold or each not in self._delay(step))):
                yield self._trick(each.text(self._night, trace), [each], focus)

    # Crashes.

    def _crash(self, step: int) -> Iterator[Change | None]:
        """A process that restarts crashes after its last line, and one that dies before its first."""
        reaction, words = self._run.reactions[step], self._night.words
        whole = [each for each in self._crashes(step) if not isinstance(each.crash, Cut)]
        if self._trace.moves[step].crash is not None:
            yield self._spare(step)
        elif reaction and whole:
            make = partial(self._with_crash, step, whole[-1 if self._enemy.restarts else 0])
            yield Change(f"Make {self._run.name(reaction.process)} {words.crash}", make, "interrupt")
        elif self._enemy.crashes:
            yield None
        for each in self._at(step, "kill"):
            yield self._trick(each.text(self._night, self._trace), [each], Focus(step, "crash"), "interrupt")

    def _spare(self, step: int) -> Change | None:
        move, reaction = self._trace.moves[step], self._run.reactions[step]
        text = f"Spare {self._run.name(reaction.process if reaction else move.subject)}"
        if move.kind == "lie":
            return self._replaced(text, step, move._replace(crash=None), "remove")
        if move.kind == "kill":
            return self._replaced(text, step, None, "remove")
        return self._trick(text, [Trick(step, move._replace(crash=None))], Focus(step), "remove")

    def _moments(self, step: int) -> Iterator[Change]:
        """The tools that move a crash between the lines of its block."""
        now = _moment(self._trace.moves[step])
        earlier, later = (
            [e for e in self._crashes(step) if (_moment(e) > now) == way] for way in (False, True)
        )
        for text, moves, command in (("sooner", earlier[-1:], EARLIER), ("later", later[:1], LATER)):
            yield from (Change(text, partial(self._with_crash, step, each), command) for each in moves)

    def _with_crash(self, step: int, move: Move) -> tuple[Trace, Focus]:
        if move.kind == "lie":
            return with_lie_replaced(self._trace, step, move), Focus(step, "crash")
        return with_tricks(self._trace, Trick(step, move)), Focus(step, "crash")

    # The player's own letters.

    def _envelope(self, lie: Trick) -> Envelope:
        world = self._trace.world
        return world.envelope(world.lies(self._trace.states[lie.at])[lie.move.subject])

    def for_blank(self, receiver: int) -> Iterator[Change | None]:
        """A new letter of each kind, a crash, and then a copy of each letter that the traitors have seen."""
        trace, name = self._trace, self._trace.world.machine.names[receiver]
        lies = [e for e in tricks_in(self._run) if e.kind == "lie" and self._envelope(e).receiver == receiver]
        for kind in (
            each
            for each in trace.world.setup.letters
            if any(self._envelope(e).letter.kind == each for e in lies)
        ):
            step = max(each.at for each in lies if self._envelope(each).letter.kind == kind)
            text = f"Write {'an' if kind[0] in 'AEIOU' else 'a'} {kind}"
            yield self._written(text, step, {_COPY: None, _TO: name, _KIND: kind})
        last = [at for at, each in enumerate(self._run.reactions) if each and each.process == receiver][-1:]
        yield from next((self._crash(each) for each in last), [None] if self._enemy.crashes else [])
        step = max((each.at for each in lies), default=0)
        form = self._form(step) if lies else None
        copies = [e[_COPY] for e in form.lies.values() if e.get(_COPY) and e[_TO] == name] if form else []
        originals = dict[Letter, Envelope]()
        for envelope in (each.envelope for each in self._run.journeys if each.envelope.letter in copies):
            originals.setdefault(envelope.letter, envelope)
        for letter, envelope in originals.items():
            text = f"Copy {letter.kind} {', '.join(filter(None, self._wording.words(envelope)))}".strip()
            yield self._written(text, step, {_COPY: letter, _TO: name, SEALS: self._seals(letter)})

    def _seals(self, letter: Letter) -> object:
        return dict(zip(self._trace.world.setup.letters[letter.kind], letter.values, strict=True)).get(SEALS)

    def _form(self, step: int) -> LieForm:
        return LieForm(self._night, self._trace, lies_at(self._run, step), resend=True)

    def _written(self, text: str, step: int, wanted: Mapping[str, Any]) -> Change | None:
        lie, _ = self._form(step).fill(wanted)
        to, letter = self._trace.world.machine.names[self._envelope(lie).receiver], self._envelope(lie).letter
        if to != wanted[_TO] or letter.kind != wanted.get(_KIND, letter.kind):
            return None  # Letters of this kind can only be copied.
        return Change(text, lambda: (with_lie(self._trace, lie), Focus(step)))

    def _replaced(self, text: str, step: int, lie: Move | None, command: str = "") -> Change:
        return Change(text, lambda: (with_lie_replaced(self._trace, step, lie), Focus(step)), command)

    def _parts(self, step: int) -> Iterator[Change | None]:
        """An option for each part of a letter, which gives it its next value, and one that takes it back."""
        form, made = self._form(step), self._trace.moves[step]
        values = form.lies[Trick(step, made._replace(crash=None))]
        for part in (each for each in form.fill(values)[1] if each.key not in (_COPY, _TO, _KIND)):
            following = part.values[(part.chosen + 1) % len(part.values)]
            lie = form.fill(values | {part.key: following})[0].move._replace(crash=made.crash)
            if len(part.values) > MOST_VALUES:
                yield Change(f"{part.label}: [{part.texts[part.chosen]}]…", None)
            elif len(part.values) > 1:
                yield self._replaced(self._part_text(part), step, lie)
        yield self._replaced("Take it back", step, None, "remove")

    def _part_text(self, part: Part) -> str:
        if part.key == SEALS:
            return "Change its seals"
        texts = (f"[{each}]" if at == part.chosen else each for at, each in enumerate(part.texts))
        return f"{part.label}: {' '.join(texts)}"

    def _lie_tools(self, step: int) -> Iterator[Change]:
        for text, way, command in (("sooner", -1, EARLIER), ("later", 1, LATER)):
            if moved := with_lie_moved(self._trace, step, way):
                yield Change(text, partial(_at_step, *moved), command)


def _at_step(trace: Trace, step: int) -> tuple[Trace, Focus]:
    return trace, Focus(step)
