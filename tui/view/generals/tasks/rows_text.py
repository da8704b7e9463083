"""A lieutenant's table of reports as text, for plain mode and for slides."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from levels.generals.tasks.rows import Phase, RowExchange
from levels.phrases import initial
from tui.view.draw.body import Body, RenderContext, TextTable
from tui.view.draw.lines import Drawing, tint
from tui.view.generals.bands.votes import columns_of, reports, tally
from tui.view.stage.visibility import Visibility

TextRow = tuple[str, ...]


@dataclass(frozen=True)
class TextRows(Body):
    rows: tuple[TextRow, ...]

    def draw(self, room: RenderContext) -> Drawing:
        return Drawing([tint(each) for each in as_lines(*self.rows, width=4)])

    def text(self) -> Sequence[TextTable]:
        heads, *rows = ([each.strip() for each in row] for row in self.rows)
        return [TextTable(rows, heads)]


def as_lines(*rows: TextRow, width: int = 5) -> tuple[str, ...]:
    return tuple(f"{label:<8}{''.join(each.ljust(width) for each in cells)}".rstrip() for label, *cells in rows)


def table(sight: Visibility, general: int, known: Collection[int] | None = None) -> list[TextRow]:
    """In row r and column c, what r says that c has told him. Only the `known` rows are filled in.

    The general's own column has his order, and below it the note that he knows he has sent.
    """
    found, lieutenants = reports(sight, general), sight.processes[1:]

    def cell(row: int, column: int) -> str:
        if row == column == general:
            return f"({initial(found[general][general])})"
        is_blank = row == column or (known is not None and row not in known)
        return "" if is_blank else f" {initial(found[general if column == general else row][column])}"

    rows = ((f"{sight.name(r)} got", *(cell(r, c) for c in lieutenants)) for r in lieutenants)
    return [("from", *(f" {sight.name(each)}" for each in lieutenants)), *rows]


def tallies(sight: Visibility, general: int) -> TextRow:
    columns = columns_of(sight, general)
    return "A:R", *(f" {tally(columns[each])} " if each in columns else "" for each in sight.processes[1:])


def bottom_row(sight: Visibility, general: int, hides_ties: bool = False) -> TextRow:
    """The majority of each column, which is a vote in the general's final count."""
    ties = {at for at, each in columns_of(sight, general).items() if each.tie and hides_ties}
    votes = zip(sight.processes[1:], sight.ballots(general)[0].votes, strict=True)
    return "vote", *(" ?" if at in ties else f" {initial(vote)}" for at, vote in votes)


def own_table(sight: Visibility, task: RowExchange, phase: Phase) -> tuple[str, TextRows]:
    """The player's table, with its title. Before the exchange, it has only their own row."""
    rows = table(sight, task.general, [task.general] if phase == "send" else None)
    if phase == "column":
        rows = [(row[0], row[task.exposed[0]]) for row in rows if row[task.exposed[0]]]
    if phase == "decide":
        rows += tallies(sight, task.general), bottom_row(sight, task.general, hides_ties=not task.liar_first)
    return "Votes: your table", TextRows(tuple(rows))


def side_by_side(sight: Visibility, task: RowExchange) -> tuple[str, TextRows]:
    ours, theirs = ([*table(sight, p), bottom_row(sight, p)] for p in (task.general, task.opposite))
    rows = tuple((*left, " │", *right[1:]) for left, right in zip(ours, theirs, strict=True))
    return f"Votes: your table, and {sight.name(task.opposite)}'s", TextRows(rows)
