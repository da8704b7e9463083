"""The rows of Messages for a run of cards, in the order in which the letters are read."""

from collections import defaultdict
from collections.abc import Iterator
from functools import lru_cache
from typing import Final, NamedTuple

from engine.checker.setup import RESTART, START, TIMER
from levels.cards._tally import SILENCE, Tally
from levels.cards.journeys import Journey
from levels.cards.outcome_table import Box
from tui.view._columns.cards.entries import (
    BLANKS,
    LETTERS,
    Entry,
    entries_of,
    spies_in,
    tricks_in,
    twin_of,
    was_sent_before,
)
from tui.view._columns.cards.wording import wording_of
from tui.view._columns.description import CAPTION, DETAIL, EVIDENCE, HELPFUL, Fate, Letter, Message
from tui.view.scenes.orders.focus import copied_letters, essential_steps, helpful_steps, letters_under_way
from tui.view.scenes.orders.run import BOXES, Run

_FEW: Final = 3
"""Up to this many different letters that the decisive step sends are evidence."""


class Telling(NamedTuple):
    """How a run is told.

    Attributes:
        columns: process -> its column.
        is_mine: whether the player is the enemy.
        is_open: whether they can change the attack now.
        is_run: whether it has been run. If not, its letters wait, and nobody has acted on them.
        lesson: the text below a stage that is won; otherwise "".
    """

    run: Run
    columns: tuple[int, ...]
    is_mine: bool = False
    is_open: bool = False
    is_run: bool = True
    lesson: str = ""


@lru_cache(maxsize=8)
def messages_of(telling: Telling, has_boxes: bool = False) -> tuple[Message, ...]:
    """With `has_boxes`, the traitors' letters are left out, and nothing can be selected."""
    run, world = telling.run, telling.run.trace.world
    entries, rows = entries_of(run, telling.is_open and not has_boxes), list[Message]()
    ranks = _Ranks(run, telling.lesson)
    for index, entry in enumerate(entries):
        if has_boxes and entry.journey and set(entry.journey.envelope[:2]) & set(world.traitors):
            continue
        row = _letter(telling, entry, entry.journey) if entry.journey else _event(telling, entry)
        rank = ranks.of(entry)
        if any(was_sent_before(entry, each) for each in entries[:index]) and row.sender is not None:
            row = row._replace(remark=", ".join(filter(None, (row.remark, "sent earlier"))))
        if telling.lesson and not (run.night.attack_wins or run.night.impossible):
            # Orders that hold have no verdict to prove, and the sprites matter more.
            rank = HELPFUL if rank == EVIDENCE or row.letters[0].deed else DETAIL
        letters = tuple(each._replace(at=None if has_boxes else (index, LETTERS)) for each in row.letters)
        when = _round(run, entry) if world.setup.rounds else entry.step
        sent = when - 1 if world.setup.rounds or not entry.journey else entry.journey.sent
        add_row(
            rows,
            row._replace(letters=letters, rank=rank, sent=sent, arrives=when),
            bool(world.setup.rounds),
        )
    for row in (
        _silences(telling) if world.setup.rounds and not (world.enemy.repeats or telling.is_open) else ()
    ):
        add_row(rows, row, has_rounds=True)
    last = max((each.arrives for each in rows), default=1)
    return *rows, *(_blanks(telling, last) if telling.is_open and not has_boxes else ())


def _round(run: Run, entry: Entry) -> int:
    """The round in which an entry happens. A letter that is never read counts for the next round."""
    reaction = run.reactions[entry.step] if entry.step < len(run.reactions) else None
    is_later = entry.journey and not entry.arrives and reaction and reaction.event != START
    return max(1, run.trace.states[entry.step].round) + bool(is_later)


def add_row(rows: list[Message], row: Message, has_rounds: bool) -> None:
    """Join a letter to the last row if they are alike, or with rounds to any such row of its round.

    It never passes another letter to its receiver, so each column is in the order of reading.
    """
    for at in reversed(range(len(rows))):
        other = rows[at]
        if has_rounds and other.arrives > row.arrives:
            continue
        is_alike = (other.sender, other.kind, other.remark, other.tone) == (
            row.sender,
            row.kind,
            row.remark,
            row.tone,
        )
        if has_rounds and other.arrives != row.arrives:
            break
        is_free = row.sender is not None and all(each.column != row.letters[0].column for each in other.letters)
        if is_alike and is_free:
            rows[at] = other._replace(letters=(*other.letters, *row.letters), rank=min(other.rank, row.rank))
            return
        if not has_rounds or (row.sender is not None and other.sender is not None and not is_free):
            break
    rows.insert(sum(each.arrives <= row.arrives for each in rows) if has_rounds else len(rows), row)


def _letter(telling: Telling, entry: Entry, journey: Journey) -> Message:
    run, envelope, world = telling.run, journey.envelope, telling.run.trace.world
    text, remark = wording_of(run.night, world).words(envelope)
    is_lie = envelope.sender in world.traitors
    is_read = journey.ended == entry.step and not journey.captured
    fate, deed = _fate(telling, entry, journey), _deed(run, entry.step) if is_read and telling.is_run else ""
    if fate not in ("ignored", "read", "waits") and is_read and telling.is_run and _is_ignored(run, entry.step):
        remark = "; ".join(filter(None, ("ignored", remark)))
    kinds = {each.kind for each in tricks_in(run) if each.at == entry.step} if telling.is_open else set()
    is_open = (
        telling.is_open
        and entry.arrives
        and (
            is_lie
            or fate in ("lost", "held")
            or bool(kinds & {"capture", "delay", "crash"} and not world.traitors)
        )
    )
    letter = Letter(telling.columns[envelope.receiver], text, fate, deed, is_open=is_open)
    if envelope.sender == envelope.receiver:
        return Message(
            None,
            "",
            (letter._replace(text=" ".join(filter(None, (envelope.letter.kind, text, "to himself")))),),
        )
    tone = "muted" if not is_lie else "gold" if telling.is_mine else "lie"
    return Message(telling.columns[envelope.sender], envelope.letter.kind, (letter,), remark, tone)


def _fate(telling: Telling, entry: Entry, journey: Journey) -> Fate:
    run, world, envelope = telling.run, telling.run.trace.world, journey.envelope
    if entry.step == journey.held and not journey.is_copy:
        return "held"
    if journey.captured:
        return "lost"
    if journey.is_copy:
        return "copy"
    if envelope.sender in world.traitors and not world.setup.rounds:
        wording = wording_of(run.night, world)
        if wording.is_copied(envelope) or wording.is_forged(envelope):
            return "copy" if wording.is_copied(envelope) else "forged"
    if journey.ended is not None and journey.held is not None:
        return "late"
    if envelope.receiver in spies_in(run.night, world):
        return "overheard"
    if journey.is_pending or not telling.is_run:
        return "waits"
    if journey.dropped:
        return "read" if envelope.receiver in world.traitors else "ignored"
    return "ignored" if _is_ignored(run, entry.step) else "read"


def _is_ignored(run: Run, step: int) -> bool:
    """Whether the receiver of a step's letter neither sends nor changes anything."""
    before, after = run.trace.states[step : step + 2]
    is_same = (before.locals, before.timers) == (after.locals, after.timers)
    return is_same and not run.sent_in(step) and run.trace.moves[step].crash is None


def _deed(run: Run, step: int) -> str:
    """What a step does that a goal can see; "" if nothing."""
    world, reaction = run.trace.world, run.reactions[step]
    if reaction is None or not (deeds := run.main_deeds(step)):
        return ""
    before, after = (world.variables(each)[reaction.process] for each in run.trace.states[step : step + 2])
    return deeds[-1] if any(before[at] != after[at] for at in world.visible_places(reaction.process)) else ""


def _event(telling: Telling, entry: Entry) -> Message:
    run, words, column = telling.run, telling.run.night.words, telling.columns[entry.process]
    reaction = run.reactions[entry.step]
    if entry.kind == "crash":
        letter = Letter(column, words.crashes if reaction else "stops for good", is_open=telling.is_open)
        return Message(None, "", (letter,), tone="lie")
    if reaction is None:
        return Message(None, "", (Letter(min(telling.columns), run.bell_text(entry.step, "", "after {} {}")),))
    texts = {TIMER: f"{words.timer} runs out", RESTART: "wakes up", START: "begins"}
    deed = _deed(run, entry.step) if telling.is_run else ""
    return Message(None, "", (Letter(column, texts.get(reaction.event, "decides"), deed=deed),))


def _silences(telling: Telling) -> Iterator[Message]:
    """The letters that a traitor owes, and has not sent."""
    world, columns = telling.run.trace.world, telling.columns
    sent = {(*each.envelope[:2], each.envelope.letter.kind) for each in telling.run.journeys}
    for (sender, receiver, kind), when in wording_of(telling.run.night, world).rounds.items():
        if sender in world.traitors and receiver not in world.traitors and (sender, receiver, kind) not in sent:
            letter, tone = Letter(columns[receiver], SILENCE, "unsent"), "gold" if telling.is_mine else "lie"
            yield Message(columns[sender], kind, (letter,), tone=tone, sent=when - 1, arrives=when)


def _blanks(telling: Telling, last: int) -> Iterator[Message]:
    """The empty row in which a traitor writes. With rounds, it is in the `last` one that has a row."""
    trace = telling.run.trace
    lies = (each for each in tricks_in(telling.run) if each.move.kind == "lie")
    envelopes = {trace.world.envelope(trace.world.lies(trace.states[at])[move.subject]) for at, move in lies}
    if envelopes:
        receivers = sorted({each.receiver for each in envelopes}, key=telling.columns.__getitem__)
        letters = tuple(
            Letter(telling.columns[to], "+", "blank", at=(to, BLANKS), is_open=True) for to in receivers
        )
        sender = telling.columns[min(each.sender for each in envelopes)]
        when = last if trace.world.setup.rounds else len(trace.moves) + 1
        yield Message(sender, "write", letters, tone="gold", arrives=when)


class _Ranks:
    """How much each entry matters to the verdict, or after a win to the lesson."""

    def __init__(self, run: Run, lesson: str) -> None:
        self._run, self._helpful = run, set(helpful_steps(run, lesson)[0])
        self._essential = set(essential_steps(run, lesson))
        self._letters = letters_under_way(run, lesson) | set(copied_letters(run))
        twins = (twin_of(run, run.journeys[each - 1]) for each in copied_letters(run))
        self._letters |= {each.number for each in twins if each and spies_in(run.night, run.trace.world)}
        if "Votes" in run.night.sections and not run.trace.world.setup.rounds:
            self._letters |= _decisive_votes(run) | _contradictions(run)
        if run.explanation and (step := run.explanation.step) is not None:
            sent, decisive = run.sent_in(step), run.journey_ending(step)
            self._letters |= set({each.envelope.letter: each.number for each in sent[:_FEW][::-1]}.values())
            # A letter that "came again" needs its first coming.
            same = [
                e
                for e in run.journeys
                if decisive and e.envelope[1:] == decisive.envelope[1:] and e.ended is not None
            ]
            self._letters |= {each.number for each in same if not each.captured and len(same) <= 2 * _FEW}

    def of(self, entry: Entry) -> int:
        journey, is_own_step = entry.journey, entry.arrives or not entry.journey
        if (journey and journey.number in self._letters) or (is_own_step and entry.step in self._essential):
            return EVIDENCE
        return HELPFUL if is_own_step and entry.step in self._helpful else DETAIL


def _decisive_votes(run: Run) -> set[int]:
    """The letters that were counted by those who have acted."""
    actors = {each.process for at, each in enumerate(run.reactions) if each and _deed(run, at)}
    read = (each for each in run.journeys if each.ended is not None and not each.captured)
    return {e.number for e in read if e.envelope.receiver in actors and not _is_ignored(run, e.ended or 0)}


def _contradictions(run: Run) -> set[int]:
    """The letters of a kind in which one sender says different things."""
    said = defaultdict[tuple[int, str], list[Journey]](list)
    for each in run.journeys:
        said[each.envelope.sender, each.envelope.letter.kind].append(each)
    return {e.number for own in said.values() if len({e.envelope.letter for e in own}) > 1 for e in own}


def with_boxes(telling: Telling, found: Tally) -> tuple[Message, ...]:
    """The run's rows, with the lies that the player switches on and off in their rounds."""
    rows, index = list(messages_of(telling, True)), 0
    for _, cells in found.table.rows:
        for box in (box for cell in cells for box in cell.boxes):
            when = box.switch.step.fields["round"]
            add_row(rows, _box(telling, box, index)._replace(sent=when - 1, arrives=when), has_rounds=True)
            index += 1
    return tuple(rows)


def _box(telling: Telling, box: Box, index: int) -> Message:
    world, envelope = telling.run.trace.world, box.switch.envelope
    text, remark = wording_of(telling.run.night, world).words(envelope)
    fate: Fate = "read" if telling.is_run else "waits"
    if not world.enemy.repeats:
        text, remark = box.text, ""
    elif not box.switch.is_on:
        text, fate = "+", "blank"
    if world.enemy.repeats:
        remark = ", ".join(filter(None, wording_of(telling.run.night, world).words(envelope)))
    letter = Letter(telling.columns[envelope.receiver], text, fate, at=(index, BOXES), is_open=True)
    return Message(telling.columns[envelope.sender], envelope.letter.kind, (letter,), remark, "gold")


def with_round_captions(rows: tuple[Message, ...], rounds: int) -> Iterator[Message]:
    shown = rows[0].arrives if len({each.arrives for each in rows}) == 1 else 0
    for row in rows:
        if row.arrives != shown:
            shown = row.arrives
            yield Message(0, f"round {shown}" if shown <= rounds else "too late", rank=CAPTION)
        yield row
