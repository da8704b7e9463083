"""Fills in a night's table from a run: the letters that each process got, and what it made of them."""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Final, NamedTuple

from engine.checker.liveness.fault_free import fault_free_move
from engine.checker.liveness.typed_runs import board_run
from engine.checker.world.state import Envelope
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.language.parse.syntax import Code
from engine.language.run.interpreter import Meter, evaluate, fill, items_of, text_of
from engine.language.setup import Payload
from engine.language.values import Record
from levels.cards.explain.diagnosis import MAX_WORK, names_of
from levels.cards.tricks import Trick, lies_from, with_lies
from levels.format.orders.night import Night, OutcomeRow

# The letters that a traitor drafts in a night's table. They are judged only when the player sends them.


class Toggle(NamedTuple):
    """Drafts a lie, or takes it back. Unlike a `Trick`, it never ends the attack."""

    envelope: Envelope

    @property
    def label(self) -> str:
        """The name of this move in saved games."""
        sender, receiver, letter = self.envelope
        return " ".join(map(str, ("toggle", sender, "to", receiver, letter.kind, *letter.values)))

    def applied_to(self, trace: Trace) -> Trace:
        switch = next(each for each in switches(trace) if each.envelope == self.envelope)
        if not switch.is_on:
            return switch.trick.applied_to(trace)
        world = trace.world
        others = [(when, lie) for when, lie in lies_from(trace, 0) if world.envelope(lie) != self.envelope]
        return with_lies(board_run(world), 0, others)


def toggles(trace: Trace) -> Iterable[Toggle]:
    return (Toggle(each.envelope) for each in switches(trace))


def drafted(trace: Trace) -> set[Envelope]:
    return {trace.world.envelope(lie) for _, lie in lies_from(trace, 0)}


def starts_drafted(night: Night) -> bool:
    """Whether the night opens on `first_draft`. With several situations, a search must first choose one."""
    one_draft = len(night.setups) == 1 and not night.setups[0].faults.repeats
    return night.futile or (night.attack_wins and bool(night.sections) and one_draft)


def first_draft(world: World) -> Trace:
    """The run with which a night's table opens.

    A traitor with one letter for each receiver starts with the first that his role lists.
    """
    trace, first = board_run(world), dict[int, Switch]()
    for each in () if world.faults.repeats else switches(trace):
        first.setdefault(each.envelope.receiver, each)
    for each in reversed(first.values()):
        trace = Toggle(each.envelope).applied_to(trace)
    return trace


# The lies of a night with rounds as switches: each is told once, at the start of its round, or not at all.


class Switch(NamedTuple):
    """A lie that the player can turn on or off.

    `trick` tells the lie, or takes it back if it `is_on`. `step` is its arrival, as a table reads it.
    """

    envelope: Envelope
    step: Record
    is_on: bool
    trick: Trick


def switches(trace: Trace) -> list[Switch]:
    """A switch for each possible lie in a run, in the order of the traitors.

    There are none unless the night has rounds, and no lie can repeat.
    """
    world, found = trace.world, dict[Envelope, Switch]()
    if (world.faults.duplicates and world.faults.repeats) or not world.setup.rounds:
        return []
    steps = list(enumerate(zip(trace.states, trace.moves, strict=False)))
    told = {world.lies(state)[move.subject]: at for at, (state, move) in steps if move.kind == "lie"}
    starts = {state.round: at for at, (state, _) in reversed(steps)}
    for round_, start in sorted(starts.items()):
        state = trace.states[start]
        for move in (each for each in world.moves(state) if each.kind == "lie"):
            number = world.lies(state)[move.subject]
            envelope, at = world.envelope(number), told.get(number)
            facts = {
                **world.machine.fields_of(envelope.sender, envelope.payload),
                "who": world.machine.names[envelope.receiver],
                "event": envelope.payload.kind,
                "round": round_,
            }
            trick = Trick(start, move) if at is None else _take_back(trace, at)
            found.setdefault(envelope, Switch(envelope, Record("step", facts), at is not None, trick))
    return sorted(found.values(), key=lambda each: each.envelope.sender)


def _take_back(trace: Trace, at: int) -> Trick:
    move = fault_free_move(trace.world, trace.states[at])
    assert move is not None  # The round has yet to end.
    return Trick(at, move)


# The table.


class ListedStep(NamedTuple):
    """A step that a cell lists. `is_lie` marks any letter that a traitor wrote, even a true one."""

    text: str
    is_lie: bool
    step: int


class Box(NamedTuple):
    """A lie that a cell offers. `text` is its mark, and `offer` describes it."""

    text: str
    offer: str
    switch: Switch


class Cell(NamedTuple):
    """One cell of the table: the steps that it lists, its text, and the lies that it offers.

    A lie that has been told is among the `marks`, even if it has a box.
    """

    marks: tuple[ListedStep, ...]
    says: str
    boxes: tuple[Box, ...]


class FilledTable(NamedTuple):
    """A night's table, filled in from a run. Each row has a label, and a cell for each heading."""

    headings: tuple[str, ...]
    rows: tuple[tuple[str, tuple[Cell, ...]], ...]
    legend: str

    @property
    def boxes(self) -> list[Box]:
        """All the boxes of the table, row by row, from the left."""
        return [box for _, row in self.rows for cell in row for box in cell.boxes]

    def sentences(self) -> Iterator[str]:
        """The table's contents in words, column by column."""
        for at, heading in enumerate(self.headings):
            yield from (
                f"{heading} / {label}: {words}" for label, row in self.rows if (words := _words(row[at]))
            )


def _words(cell: Cell) -> str:
    marks = (f"{each.text} (from a traitor)" if each.is_lie else each.text for each in cell.marks)
    return " ".join([*marks, cell.says]).strip()


def outcome_table(night: Night, trace: Trace) -> FilledTable | None:
    """Fill in a night's table from a run.

    Returns None if the night has no table, or it has no columns for this run. Raises `CodeError`.
    """
    return _filled(night, trace, None)[0]


def _filled(night: Night, trace: Trace, steps: int | None) -> tuple[FilledTable | None, tuple[str, ...]]:
    """Fill in a night's table, and return it with each row's section.

    The cells are as after this many `steps`, but rows and columns as at the end.
    """
    if (table := night.table) is None:
        return None, ()
    names, meter, state = names_of(trace), Meter(MAX_WORK), trace.states[-1 if steps is None else steps]
    past = tuple(each for each in names["steps"] if steps is None or each.fields["at"] < steps)
    now = {**names, **trace.world.view(state), "steps": past, "round": state.round}

    def values(code: Code | None) -> tuple[Any, ...]:
        items = items_of(evaluate(code, names, meter)) if code else None
        return items if isinstance(items, tuple) else (items,)

    def mark(row: OutcomeRow, scope: Mapping[str, Any]) -> str:
        step, fields = scope["step"].fields, trace.world.setup.messages
        letter = Payload(step["event"], tuple(step[name] for name in fields.get(step["event"], ())))
        words = trace.world.machine.words(letter) if letter.kind in fields else ""
        return fill(row.mark, {"letter": words, **scope}, meter)

    def cell(row: OutcomeRow, known: Mapping[str, Any]) -> Cell:
        marks = (
            ListedStep(mark(row, scope), trace.moves[step.fields["at"]].kind == "lie", step.fields["at"])
            for step in past
            if row.steps and evaluate(row.steps, scope := {**known, "step": step}, meter)
        )
        boxes = (
            Box(mark(row, scope), fill(row.offer, scope, meter), lie)
            for lie in lies
            if row.offer and row.steps and evaluate(row.steps, scope := {**known, "step": lie.step}, meter)
        )
        return Cell(tuple(marks), fill(row.says, known, meter), tuple(boxes))

    columns = [now.get(e.name, e) if isinstance(e, Record) else e for e in values(table.columns)]
    lies = switches(trace) if steps is None and any(row.offer for row in table.rows) else []
    rows, sections = [], []
    for at, row in enumerate(table.rows):
        for known in ({**now, "row": item} for item in values(row.each)):
            cells = tuple(cell(row, {**known, "column": each}) for each in columns)
            rows.append((fill(row.label, known, meter), cells))
            sections.append(night.sections[at] if night.sections else "")
    headings = tuple(night.name(text_of(each)) for each in columns)
    return FilledTable(headings, tuple(rows), table.legend) if columns and rows else None, tuple(sections)


def box_towards(night: Night, attack: Trace, trace: Trace) -> Box | None:
    """The next box to switch for the lies of `attack`. Others are taken back first, or replaced."""
    boxes = table.boxes if (table := outcome_table(night, trace)) else []
    wanted = {each.envelope for each in switches(attack) if each.is_on} if boxes else set()
    wrong = (each for each in boxes if each.switch.is_on != (each.switch.envelope in wanted))
    repeats = trace.world.faults.repeats
    return min(wrong, key=lambda each: (each.switch.is_on != repeats, each.switch.trick.at), default=None)


# A night's table as the board shows it: at any step of a run, in sections, with one box for each letter.

SILENCE: Final = "silence"


class Tally(NamedTuple):
    """A filled table, divided into sections.

    `sections` has the title that each row of the `table` is under, or "".
    """

    table: FilledTable
    sections: tuple[str, ...]


def tally(night: Night, trace: Trace, steps: int | None = None) -> Tally | None:
    """The night's table after this many `steps`, or else at the end; None if there is none.

    Raises `CodeError`.
    """
    table, sections = _filled(night, trace, steps)
    if table and not trace.world.faults.repeats:
        table = table._replace(rows=tuple((label, tuple(map(_one_box, row))) for label, row in table.rows))
    return Tally(table, sections) if table else None


def _one_box(cell: Cell) -> Cell:
    """Merge a cell's mutually exclusive lies into one box, which shows one and switches to the next."""
    if not (boxes := cell.boxes):
        return cell
    at = next((at for at, each in enumerate(boxes) if each.switch.is_on), -1)
    following = boxes[min(at + 1, len(boxes) - 1)]
    return cell._replace(boxes=(following._replace(text=boxes[at].text if at >= 0 else SILENCE),))
