"""The Votes panel: a row of votes for each lieutenant, or the table of all rows that one of them holds."""

from collections.abc import Callable, Collection, Sequence

from engine.ballot import Ballot
from engine.orders import ORDERS
from levels.phrases import initial, shown
from tui.view._frame.cells import Cell, Cells
from tui.view._frame.description import Pane
from tui.view._frame.generals.messages import name
from tui.view.boards.visibility import Visibility
from tui.view.panels.drawing import Line
from tui.view.panels.lines import Place
from tui.view.panels.prose import Prose
from tui.view.protocols import presenter_of

LEGEND = Prose((Line("( ) = his own order", "muted"),))
_SEALS = Prose((Line("(C) = Caesar's seal", "muted"),))


def pane(sight: Visibility, lieutenants: Sequence[int]) -> Pane:
    """The Votes panel, with what each of these lieutenants counts at the end of the run."""
    if presenter_of(sight.model.machine).signed:
        cells = _sealed(sight, lieutenants)
        return Pane("Votes", (Prose((Line("Sealed orders held:", "muted"),)), cells, _SEALS), cells.width)
    if len(sight.processes) <= 3:
        cells = _spelled_out(sight, lieutenants)
        return Pane("Votes", (cells,), cells.width)
    cells = rows_of_votes(sight, {p: sight.ballots(p)[0] for p in lieutenants})
    return Pane(_title(sight), (cells, LEGEND), cells.width)


def uncounted(sight: Visibility, general: int) -> Pane:
    """The votes of a general who has yet to decide. The counting is left to the player."""
    if presenter_of(sight.model.machine).signed or len(sight.processes) <= 3:
        return pane(sight, [general])
    rows = rows_of_votes(sight, {general: sight.ballots(general)[0]}).rows
    cells = Cells(tuple(row[:-1] for row in rows), gap=0)
    return Pane(_title(sight), (cells, LEGEND), cells.width)


def _title(sight: Visibility) -> str:
    """After a third round, a vote is no longer one letter, but the majority of all reports about it."""
    return "Votes: each a majority" if sight.model.machine.rounds > 2 else "Votes"


def tally(ballot: Ballot) -> str:
    return f"{ballot.attacks}:{len(ballot.votes) - ballot.attacks}"


def _word(order: str) -> Cell:
    return Cell(shown(order), f"{order} bold", min_width=len("RETREAT"))


def _vote(order: str, at: Place | None = None, *, own: bool = False) -> Cell:
    return Cell(("({})" if own else " {} ").format(initial(order)), f"{order} bold", at)


def _sealed(sight: Visibility, lieutenants: Sequence[int]) -> Cells:
    rows = []
    for p in lieutenants:
        held = {chain.order for chain in sight.ahead.now.states[p].held}
        rows.append(
            (Cell(name(sight, p)), *(_word(each) if each in held else Cell("-", "muted") for each in ORDERS))
        )
    return Cells(tuple(rows))


def _spelled_out(sight: Visibility, lieutenants: Sequence[int]) -> Cells:
    """Each lieutenant's votes as whole words. Among three generals, he has an order and at most one note."""
    rows = []
    for p in lieutenants:
        ballot = sight.ballots(p)[0]
        votes = ballot.votes if ballot.voters[0] == p else ballot.votes[::-1]
        rows.append((Cell(name(sight, p)), *map(_word, votes)))
        rows += [(Cell(), Cell("a tie", "gold"))] if ballot.tie else []
    heads = ("", "order", "note")[: 1 + sight.model.machine.rounds]
    return Cells((tuple(Cell(head, "muted") for head in heads), *rows))


def rows_of_votes(sight: Visibility, finals: dict[int, Ballot]) -> Cells:
    """A row for each lieutenant's final vote."""
    heads = (Cell(sight.name(p), "gold" if p in sight.seats else "muted") for p in sight.processes[1:])
    rows = [(Cell("from ", "muted"), *heads, Cell(" A:R", "muted"))]
    for p, ballot in finals.items():
        counted = dict(zip(ballot.voters, ballot.votes, strict=True))
        votes = (_vote(counted[q], own=q == p) if q in counted else Cell() for q in sight.processes[1:])
        rows.append((Cell(f"at {sight.name(p)}"), *votes, Cell(f" {tally(ballot)}", f"{ballot.result} bold")))
    return Cells(tuple(rows), gap=0)


def table(
    sight: Visibility,
    general: int,
    rows: Collection[int] | None = None,
    column_at: Callable[[int], Place | None] = lambda column: None,
) -> list[tuple[Cell, ...]]:
    """A general's table after round 3: in row r and column c, what r reports that c told him.

    Only `rows` are filled in, by default all. `column_at` makes the heads buttons. OM(2) sends nobody reports
    of his own note, so that column is grey, and has what he knows that he sent.
    """
    columns = {
        ballot.about[1:]: dict(zip(ballot.voters, ballot.votes, strict=True))
        for ballot in sight.ballots(general)
    }
    lieutenants, order = sight.processes[1:], columns[()][general]

    def cell(row: int, column: int) -> Cell:
        if row == column == general:
            return _vote(order, own=True)
        if row == column or (rows is not None and row not in rows):
            return Cell("   ", at=column_at(column))
        if column == general:
            return _vote(order)._replace(style="muted")
        return _vote(columns[column,][row], column_at(column))

    def label(row: int) -> Cell:
        return Cell(f"{sight.name(row)} got", "gold" if row in sight.seats else "plain")

    heads = (
        Cell(sight.name(p), at=at, button=True) if (at := column_at(p)) else Cell(f" {sight.name(p)}")
        for p in lieutenants
    )
    return [
        (Cell("from", "muted"), *heads),
        *((label(r), *(cell(r, c) for c in lieutenants)) for r in lieutenants),
    ]


def column_tallies(sight: Visibility, general: int) -> tuple[Cell, ...]:
    columns = _columns(sight, general)
    return Cell("A:R", "muted"), *(
        Cell(tally(each), "gold bold" if each.tie else "muted") if each else Cell() for each in columns
    )


def bottom_row(sight: Visibility, general: int, *, hides_ties: bool = False) -> tuple[Cell, ...]:
    """The last row of a general's table: the majority of each column, which is a vote in his final count."""
    cells = (
        Cell(" ? ", "gold bold") if hides_ties and column and column.tie else _vote(vote)
        for column, vote in zip(_columns(sight, general), sight.ballots(general)[0].votes, strict=True)
    )
    return Cell("vote", "plain bold"), *(cell._replace(style=f"{cell.style} chosen") for cell in cells)


def _columns(sight: Visibility, general: int) -> list[Ballot | None]:
    """The vote on each lieutenant's note; None for the general's own."""
    ballots = {ballot.about: ballot for ballot in sight.ballots(general)}
    return [ballots.get((0, p)) for p in sight.processes[1:]]
