"""The rows of Messages for a run of cards, in the order in which the letters arrive."""

from collections.abc import Iterator
from functools import lru_cache
from typing import Final, NamedTuple

from engine.checker.setup import DAWN, START
from engine.grammar import upper
from levels.cards.journeys import Journey
from levels.cards.outcome_table import Box
from levels.cards.tricks import Trick, tricks
from tui.view._frame.description import Letter
from tui.view.scenes.orders.run import BOXES, Run

LETTERS: Final = 4
"""The column of a cursor that is in Messages. Its row is the index of an `Entry`."""


class Entry(NamedTuple):
    """A row of Messages, with its step. The row for a new letter has the last step that allows one."""

    step: int
    letter: Letter
    journey: Journey | None = None


@lru_cache(maxsize=8)
def entries_of(run: Run, is_attack: bool = False) -> tuple[Entry, ...]:
    """A row for each letter and each event. In an attack, those that allow a trick are open."""
    possible = list(tricks(run.trace)) if is_attack else []
    open_steps = {each.at for each in possible}
    rows = [each for step in range(len(run.trace.moves)) for each in _rows_of(run, step, step in open_steps)]
    last = len(run.trace.moves) - 1
    rows += (_letter_row(run, last, each) for each in run.journeys if each.is_pending)
    if lies := [each.at for each in possible if each.kind == "lie"]:
        rows.append(Entry(max(lies), Letter("", "+ write a letter", tone="gold")))

    def placed(index: int, row: Entry) -> Entry:
        arrives = row.journey is not None and row.step in (row.journey.ended, row.journey.held)
        is_open = arrives and row.step in open_steps
        return row._replace(letter=row.letter._replace(at=(index, LETTERS), opens="state" if is_open else ""))

    return tuple(placed(index, row) for index, row in enumerate(rows))


def is_new_letter(entry: Entry) -> bool:
    return entry.letter.tone == "gold"


def _rows_of(run: Run, step: int, has_tricks: bool) -> Iterator[Entry]:
    move, reaction, journey = run.trace.moves[step], run.reactions[step], run.journey_ending(step)
    if journey:
        if journey.ended == step:  # A held letter is listed where it arrives.
            yield _letter_row(run, step, journey)
    elif reaction is None:
        yield Entry(step, Letter("", run.sentence(step), tone="lie" if move.kind == "kill" else "muted"))
    elif has_tricks or reaction.event not in (START, DAWN):
        who = upper(run.name(reaction.process))
        event = "decides" if reaction.event == DAWN else run.event_text(reaction)
        owner = f"{who}'s" if move.kind == "timeout" else who
        yield Entry(step, Letter("", f"{owner} {event}.", tone="muted"))
    sent = run.sent_in(step)
    # A spy gets a copy of every letter, which would double the queue.
    delivered = {each.envelope.letter for each in sent if not each.dropped}
    traitors = run.trace.world.traitors
    for each in (each for each in sent if each.dropped):
        if not (each.envelope.receiver in traitors and each.envelope.letter in delivered):
            yield _letter_row(run, step, each)
    if move.crash is not None and reaction:
        when = Trick(step, move).crash_moment(run.night, run.trace, quotes_line=False)
        text = f"{upper(run.name(reaction.process))} {run.night.words.crashes} {when}."
        yield Entry(step, Letter("", text, tone="lie"))


def _letter_row(run: Run, step: int, journey: Journey) -> Entry:
    sender, receiver, _ = journey.envelope
    state = _state(run, journey)
    is_traitors = sender in run.trace.world.traitors
    tone = "lie" if is_traitors or state in ("lost", "held", "late", "a copy") else "plain"
    letter = Letter(_route(run, sender, receiver), run.words(journey.envelope), state, tone)
    return Entry(step, letter._replace(ends=_ends(run, sender, receiver)), journey)


def _state(run: Run, journey: Journey) -> str:
    if journey.is_copy:
        return "a copy"
    if journey.held is not None and not journey.captured:
        return "held"
    fate = run.fate_text(journey)
    if fate == "arrived" and journey.envelope.sender in run.trace.world.traitors:
        return "traitor"
    if fate == "arrived" and journey.overtaken and not run.trace.world.setup.rounds:
        return "late"
    return {"captured": "lost", "arrived": "read", "on the road": "waits", "too late": "unread"}.get(fate, fate)


def _route(run: Run, sender: int, receiver: int) -> str:
    return " → ".join(run.name(each).removeprefix("the ") for each in (sender, receiver))


def _ends(run: Run, sender: int, receiver: int) -> tuple[int, int] | None:
    """The figures stand in the order of the cast, but processes are numbered alphabetically."""
    cast, names = list(run.trace.world.setup.cast), run.trace.world.machine.names
    return None if sender == receiver else (cast.index(names[sender]), cast.index(names[receiver]))


def with_boxes(run: Run, boxes: list[Box]) -> tuple[Letter, ...]:
    """The letters that the player drafts as a traitor, and then the others, which cannot be selected."""
    world, drafted = run.trace.world, []
    for index, box in enumerate(boxes):
        sender, receiver, _ = box.switch.envelope
        route = f"you → {run.name(receiver)}" if len(world.traitors) == 1 else _route(run, sender, receiver)
        state = "" if not world.enemy.repeats else "sent" if box.switch.is_on else "unsent"
        text = run.words(box.switch.envelope) if world.enemy.repeats else box.text
        drafted.append(Letter(route, text, state, "gold", (index, BOXES), "text", _ends(run, sender, receiver)))
    loyal = (
        each.letter._replace(at=None)
        for each in entries_of(run)
        if each.journey and not set(each.journey.envelope[:2]) & set(world.traitors)
    )
    return *drafted, *loyal


def decisive_row(run: Run, entries: tuple[Entry, ...]) -> int:
    """The row to keep in view: that of the step which decides a failure, or else that of the first trick."""
    if run.explanation and run.explanation.step is not None:
        return max((at for at, each in enumerate(entries) if each.step <= run.explanation.step), default=0)
    return next((at for at, each in enumerate(entries) if each.letter.tone == "lie"), 0)
