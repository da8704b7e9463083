"""Lists what happens in a run of cards, in order: its letters, its timeouts and its crashes."""

from collections.abc import Iterator
from functools import lru_cache
from typing import Final, Literal, NamedTuple

from engine.checker.setup import DAWN, START, Block
from levels.cards.journeys import Journey
from levels.cards.tricks import Trick, tricks
from levels.format.orders.night import Night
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
    goals = [each.fails for each in (*night.setups[0].goals, *night.shows)]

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
            # What a process has sent before its crash comes before that crash, if it can.
            is_earlier = found and found[-1].kind == "crash" and _was_sent_by(entry, found[-1])
            found.insert(len(found) - bool(is_earlier), entry)
    return tuple(found)


def _was_sent_by(entry: Entry, crash: Entry) -> bool:
    journey = entry.journey
    return (
        journey is not None
        and journey.sent <= crash.step
        and journey.envelope.sender == crash.process != entry.process
    )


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
    sent = run.sent_in(step)
    # A spy gets a copy of every letter, which would double the queue. Only those that he uses are listed.
    delivered = {each.envelope.letter for each in sent if each.envelope.receiver not in trace.world.traitors}
    delivered -= {each.envelope.letter for each in sent if not is_attack and each.number in copied_letters(run)}
    for each in _unread(run).get(step, ()):
        if not (each.envelope.receiver in trace.world.traitors and each.envelope.letter in delivered):
            yield Entry(step, "letter", each.envelope.receiver, each)
    if move.crash is not None and reaction:
        yield Entry(step, "crash", reaction.process)
