"""Shows many messages as a table, with a row for each broadcast and a column for each receiver."""

from collections.abc import Sequence

from tui.view.draw.body import Row
from tui.view.draw.grid import Cell, Grid, GridRow


def table(rows: Sequence[Row], names: Sequence[str]) -> Grid:
    """Convert a list of messages to a table with a column for each of `names`.

    A row's cells are number, sender, receiver, text and status. A row without a number is an internal action. A
    message to oneself has no receiver.
    """
    groups: list[list[Row]] = []
    for row in rows:
        if groups and _same_broadcast(groups[-1], row):
            groups[-1].append(row)
        else:
            groups.append([row])
    return Grid("", tuple(names), tuple(_row(group, names) for group in groups))


def _same_broadcast(group: Sequence[Row], row: Row) -> bool:
    """Whether a message has the same sender and text as the group, but a new receiver."""
    number, sender, reader, words, _ = row.cells
    first = group[0]
    readers = {each.cells[2] for each in group}
    return (
        bool(number and first.cells[0])
        and reader not in readers
        and ((sender, words, row.lie) == (first.cells[1], first.cells[3], first.lie))
    )


def _row(group: Sequence[Row], names: Sequence[str]) -> GridRow:
    _, sender, _, words, _ = group[0].cells
    to = {row.cells[2] or sender: row for row in group if row.cells[0]}
    cells = tuple(_cell(to[name]) if name in to else Cell("") for name in names)
    label = f"{sender} to" if group[0].cells[2] else sender
    return GridRow(label, cells, f"{words} (a lie)" if group[0].lie else words)


def _cell(letter: Row) -> Cell:
    """The message's number, or the fault that affected it."""
    number, *_, fate = letter.cells
    return Cell(
        number if fate in ("arrives", "guarded") else fate,
        letter.place,
        why=letter.why,
        keys=letter.keys,
        name=" ".join(letter.cells),
    )
