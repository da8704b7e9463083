"""Lists what happens in a run of cards, in order: its letters, its timeouts and its crashes."""

from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import Final, Literal, NamedTuple

from engine.checker.setup import DAWN, START, Block
from engine.checker.world.transitions import World
from levels.cards.journeys import Journey
from levels.cards.tricks import Trick, tricks
from levels.format.orders.night import Night
from tui.view._columns.cards.wording import wording_of
from tui.view.scenes.orders.focus import copied_letters
from tui.view.scenes.orders.run import Run

LETTERS: Final = 4
"""The column of a cursor that is in Messages. Its row is the index of an `Entry`."""
BLANKS: Final = 5
"""The column of a cursor on the place for a new letter. Its row is the receiver."""


class Entry(NamedTuple):
    """Something that happens in a step to a `process`. A letter that is held has a second entry on arrival."""

    step: int
    kind: Literal["letter", "event", "crash", "time"]
    process: int
    journey: Journey | None = None

    @property
    def arrives(self) -> bool:
        """Whether this step is the letter's turn: it is read, lost or held in it."""
        return self.journey is not None and self.step in (self.journey.ended, self.journey.held)


@lru_cache(maxsize=8)
def tricks_in(run: Run) -> tuple[Trick, ...]:
    return tuple(tricks(run.trace))


@lru_cache(maxsize=16)
def idle_blocks(night: Night) -> frozenset[Block]:
    """The fixed blocks that send nothing, and change nothing that a card or a goal reads."""
    codes = {id: card.code for id, card in night.cards.items()}
    goals = [each.fails for each in night.all_goals]

    def is_idle(card: str) -> bool:
        own = {getattr(node, "id", None) for code in codes[card] for node in code.nodes}
        others = (*goals, *(code for id in codes.keys() - {card} for code in codes[id]))
        read = {getattr(node, name, None) for code in others for node in code.nodes for name in ("id", "attr")}
        return not (own & read) - {None}

    fixed = {block: night.solution[block] for block in night.headings if block not in night.open}
    return frozenset(e for e, lines in fixed.items() if lines and all(is_idle(each.card) for each in lines))


@lru_cache(maxsize=8)
def entries_of(run: Run, is_attack: bool = False) -> tuple[Entry, ...]:
    """A letter is listed when it is read or thrown away, and otherwise when it is sent.

    An attack also lists every step that is open to it.
    """
    open_steps = {each.at for each in tricks_in(run) if each.kind != "lie"} if is_attack else set()
    found = list[Entry]()
    for step in range(len(run.trace.moves)):
        for entry in _of_step(run, step, is_attack, step in open_steps):
            found.insert(_place_for(entry, found), entry)
    return tuple(found)


def _place_for(entry: Entry, earlier: Sequence[Entry]) -> int:
    """A letter comes before its sender's later crash, unless its receiver has done something since."""
    for at in reversed(range(len(earlier))):
        if earlier[at].process == entry.process or earlier[at].kind == "time":
            break
        if was_sent_before(entry, earlier[at]):
            return at
    return len(earlier)


def was_sent_before(entry: Entry, crash: Entry) -> bool:
    """Whether the second entry is a crash, and the first a letter that its victim had sent by then."""
    journey = entry.journey
    is_own = journey is not None and journey.envelope.sender == crash.process and journey.sent <= crash.step
    return is_own and crash.kind == "crash"


def spies_in(night: Night, world: World) -> set[int]:
    """The traitors whose role has no orders, and who therefore only listen and lie."""
    roles = {each.role for each in night.headings}
    return {each for each in world.traitors if world.setup.cast[world.machine.names[each]] not in roles}


def twin_of(run: Run, letter: Journey) -> Journey | None:
    """The same letter to somebody loyal, if this one goes to a traitor."""
    traitors = run.trace.world.traitors
    same = (each for each in run.sent_in(letter.sent) if each.envelope.letter == letter.envelope.letter)
    twins = (each for each in same if each.envelope.receiver not in traitors)
    return next(twins, None) if letter.envelope.receiver in traitors else None


def _is_implied(run: Run, letter: Journey, is_attack: bool) -> bool:
    """Whether a traitor's copy of a letter needs no row. It has one if he uses it before its twin has a row."""
    if (twin := twin_of(run, letter)) is None:
        return False
    if is_attack or letter.number not in copied_letters(run):
        return True
    spy, wording = letter.envelope.receiver, wording_of(run.night, run.trace.world)
    own = (each for each in run.journeys if each.envelope.sender == spy and wording.is_copied(each.envelope))
    uses = (each.sent for each in own if each.envelope.letter.kind == letter.envelope.letter.kind)
    is_early = any(letter.sent < each < (twin.ended or 0) for each in uses)
    return spy in spies_in(run.night, run.trace.world) and not is_early


@lru_cache(maxsize=8)
def _unread(run: Run) -> dict[int, list[Journey]]:
    """Step -> the letters that leave the road unread in it, or that it sends and that still wait at the end.

    Of letters that are sent together, one that waits comes after those before it.
    """
    trace, found = run.trace, dict[int, list[Journey]]()
    left = [set(map(trace.world.envelope, (*each.road, *each.later, *each.held))) for each in trace.states[1:]]
    for each in run.journeys:
        if each.dropped:
            step = next(at for at in range(each.sent, len(left)) if each.envelope not in left[at])
            found.setdefault(step, []).append(each)
        elif each.is_pending and (each.held is None or each.is_copy):
            older = (e.ended or 0 for e in run.sent_in(each.sent) if e.number < each.number)
            found.setdefault(max((each.sent, *older)), []).append(each)
    return found


def _of_step(run: Run, step: int, is_attack: bool, is_open: bool) -> Iterator[Entry]:
    trace, reaction, journey = run.trace, run.reactions[step], run.journey_ending(step)
    move = trace.moves[step]
    if journey and move.kind != "copy":
        yield Entry(step, "letter", journey.envelope.receiver, journey)
    elif move.kind == "kill":
        yield Entry(step, "crash", move.subject)
    elif move.kind == "bell":
        is_last = all(each.kind != "bell" for each in trace.moves[step + 1 : step + 2])
        if trace.world.setup.clock and (is_last or is_open):
            yield Entry(step, "time", 0)
    elif reaction and (
        is_open or not (reaction.event in (START, DAWN) or run.block(step) in idle_blocks(run.night))
    ):
        yield Entry(step, "event", reaction.process)
    for each in _unread(run).get(step, ()):
        if not _is_implied(run, each, is_attack):
            yield Entry(step, "letter", each.envelope.receiver, each)
    if move.crash is not None and reaction:
        yield Entry(step, "crash", reaction.process)
