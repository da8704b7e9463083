"""The Votes band of an army: what each lieutenant has counted, or one lieutenant's table of reports."""

from collections.abc import Collection, Iterator, Sequence

from engine.ballot import Ballot
from engine.orders import ORDERS
from levels.phrases import shown
from tui.view._columns.description import UNKNOWN, Cell, Table, TableRow
from tui.view._columns.generals.army import PROTOCOLS
from tui.view._columns.names import name_of, renamed, renaming_for
from tui.view._verdicts.evidence import account_of
from tui.view.boards.visibility import Visibility
from tui.view.protocols import presenter_of


def counted(sight: Visibility, generals: Sequence[int]) -> Table:
    """What each of these generals has counted at the end of the run."""
    machine = sight.model.machine
    if machine.id not in PROTOCOLS:
        return _evidence(sight, generals)
    if presenter_of(machine).signed:
        held = {p: {chain.order for chain in sight.ahead.now.states[p].held} for p in generals}
        rows = (
            {p: _order(each) if each in held[p] else Cell("-", "muted") for p in generals} for each in ORDERS
        )
        return Table("Votes: the sealed orders that each holds", tuple(map(TableRow, rows)))
    finals = {p: sight.ballots(p)[0] for p in generals}
    title = "Votes: each is the majority of the reports about one man" if machine.rounds > 2 else "Votes"
    return Table(title, tuple(totals(finals)))


def uncounted(generals: Sequence[int]) -> Table:
    return Table("Votes", (TableRow(dict.fromkeys(generals, UNKNOWN)), TableRow({})))


def totals(ballots: dict[int, Ballot]) -> Iterator[TableRow]:
    for order in ORDERS:
        counts = {column: each.votes.count(order) for column, each in ballots.items()}
        yield TableRow(
            {at: Cell(f"{n} {shown(order)}", f"{order} bold" if n else "muted") for at, n in counts.items()}
        )


def _order(order: str) -> Cell:
    return Cell(shown(order), f"{order} bold")


def _evidence(sight: Visibility, generals: Sequence[int]) -> Table:
    """For any other protocol, the shortest wording of what each process holds."""
    account, labels = account_of(sight), renaming_for(sight.model.machine.names)
    held = {p: [renamed(each[-1], labels) for each in account.evidence(p)] for p in generals}
    rows = (
        {p: Cell(own[n]) for p, own in held.items() if own[n:]}
        for n in range(max(map(len, held.values()), default=0))
    )
    return Table("Votes", tuple(map(TableRow, rows)) or uncounted(generals).rows[:1])


def reports(sight: Visibility, general: int) -> dict[int, dict[int, str]]:
    """A general's table after round 3: for each lieutenant, what he says that each other one has told him.

    OM(2) sends nobody reports of his own note, so the general's own column has only his order.
    """
    ballots = {
        each.about[1:]: dict(zip(each.voters, each.votes, strict=True)) for each in sight.ballots(general)
    }
    rows = {
        r: {c: ballots[c,][r] for c in sight.processes[1:] if c not in (r, general)}
        for r in sight.processes[1:]
    }
    rows[general][general] = ballots[()][general]
    return rows


def report_rows(sight: Visibility, general: int, known: Collection[int] | None = None) -> list[TableRow]:
    """The rows of that table. Only those of the `known` lieutenants are filled in, by default all."""
    return [
        TableRow(
            {at: Cell(shown(order), order) for at, order in row.items() if known is None or sender in known},
            "you" if sight.seats == (sender,) else name_of(sight.name(sender)),
        )
        for sender, row in reports(sight, general).items()
    ]


def columns_of(sight: Visibility, general: int) -> dict[int, Ballot]:
    """A general's vote on each other lieutenant's note."""
    return {each.about[1]: each for each in sight.ballots(general) if len(each.about) == 2}


def majority_row(sight: Visibility, general: int, label: str, hides_ties: bool = False) -> TableRow:
    """The majority of each column of a general's table, which is one vote in his final count."""
    final, columns = sight.ballots(general)[0], columns_of(sight, general)
    cells = {
        voter: Cell("a tie", "gold bold")
        if hides_ties and voter in columns and columns[voter].tie
        else Cell(shown(vote), f"{vote} bold chosen")
        for voter, vote in zip(final.voters, final.votes, strict=True)
    }
    return TableRow(cells, label)


def tally(ballot: Ballot) -> str:
    return f"{ballot.attacks}:{len(ballot.votes) - ballot.attacks}"
