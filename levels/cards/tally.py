"""A night's table as the board shows it: at any step of a run, in sections, with one box for each letter."""

from typing import Final, NamedTuple

from engine.checker.world.trace import Trace
from levels.cards.outcome_table import Cell, FilledTable, _filled
from levels.format.orders.night import Night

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
    if table and not trace.world.enemy.repeats:
        table = table._replace(rows=tuple((label, tuple(map(_one_box, row))) for label, row in table.rows))
    return Tally(table, sections) if table else None


def _one_box(cell: Cell) -> Cell:
    """Merge a cell's mutually exclusive lies into one box, which shows one and switches to the next."""
    if not (boxes := cell.boxes):
        return cell
    at = next((at for at, each in enumerate(boxes) if each.switch.is_on), -1)
    following = boxes[min(at + 1, len(boxes) - 1)]
    return cell._replace(boxes=(following._replace(text=boxes[at].text if at >= 0 else SILENCE),))
