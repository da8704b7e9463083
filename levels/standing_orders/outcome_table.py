"""Fills in a night's table from a run: the letters that each process got, and what it made of them."""

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from engine.standing_orders.parse.syntax import Code
from engine.standing_orders.run.interpreter import Meter, evaluate, fill, items_of, text_of
from engine.standing_orders.world.trace import Trace
from levels.format.orders.night import Night, OutcomeRow
from levels.standing_orders.explain.diagnosis import MAX_WORK, names_of


class Mark(NamedTuple):
    """A step that a cell lists."""

    text: str
    is_lie: bool


class Cell(NamedTuple):
    marks: tuple[Mark, ...]
    says: str


class FilledTable(NamedTuple):
    """Each row has a label, and a cell for each heading."""

    headings: tuple[str, ...]
    rows: tuple[tuple[str, tuple[Cell, ...]], ...]
    legend: str

    def sentences(self) -> Iterator[str]:
        """The same in words, column by column."""
        for at, heading in enumerate(self.headings):
            yield from (
                f"{heading} / {label}: {words}" for label, row in self.rows if (words := _words(row[at]))
            )


def _words(cell: Cell) -> str:
    return " ".join([*(each.text + " (a lie)" * each.is_lie for each in cell.marks), cell.says]).strip()


def outcome_table(night: Night, trace: Trace) -> FilledTable | None:
    """None if the night has no table, or it has no columns for this run. Raises `CodeError`."""
    if (table := night.table) is None:
        return None
    names, meter = names_of(trace), Meter(MAX_WORK)

    def values(code: Code | None) -> tuple[Any, ...]:
        items = items_of(evaluate(code, names, meter)) if code else None
        return items if isinstance(items, tuple) else (items,)

    def cell(row: OutcomeRow, known: Mapping[str, Any]) -> Cell:
        marks = (
            Mark(fill(row.mark, scope, meter), trace.moves[step.fields["at"]].kind == "lie")
            for step in names["steps"]
            if row.steps and evaluate(row.steps, scope := {**known, "step": step}, meter)
        )
        return Cell(tuple(marks), fill(row.says, known, meter))

    columns = values(table.columns)
    rows = tuple(
        (fill(row.label, known, meter), tuple(cell(row, {**known, "column": each}) for each in columns))
        for row in table.rows
        for known in ({**names, "row": item} for item in values(row.each))
    )
    headings = tuple(night.name(text_of(each)) for each in columns)
    return FilledTable(headings, rows, table.legend) if columns and rows else None
