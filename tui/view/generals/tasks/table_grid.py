"""The grid of the "table" task: everyone's reports, and the cells to fill in."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Literal

from engine.model.orders import ATTACK
from engine.util.grammar import number_word
from levels.generals.tasks.table import TRAITOR_ROW_VALUES, Blank, TableState, VoteTableTask
from levels.key_text import KeyText
from levels.phrases import NOTHING, TIE, initial, shown
from levels.stage.snapshot import Snapshot
from tui.view.board.letter_keys import choice_row
from tui.view.board.model import Panel
from tui.view.draw.body import Body, Prose, Row
from tui.view.draw.grid import Grid, GridCell, GridRow
from tui.view.draw.lines import Line
from tui.view.draw.rows import Rows
from tui.view.stage.visibility import Visibility

HELP = KeyText(
    "Each row is one general's report of what the others told him. Under each column is its majority: A, R, "
    "or = for a tie. Fill in the blanks, then {press} {act} to check them."
)
BALLOT_HELP = KeyText(
    "The votes that this tent counts, one for each lieutenant: what he says he was told. Fill in what is "
    "blank, and {act} checks it all."
)


ANY = "any"
"""How a report of the traitor is shown while it could be anything."""

Mark = Literal["", "own", "wrong", "right", "blank"]


@dataclass(frozen=True, slots=True)
class VoteSheet:
    """The vote table with the player's answers.

    Attributes:
        at: voter -> the choice index of the cell to fill in, if there is one.
        decision: the choice index of the table owner's decision.
        values: choice index -> the label in the cell; "" if it is blank.
        wrong, right: the cells that the last check marked, and that have not changed since.
    """

    table: VoteTableTask
    scene: Snapshot
    at: Mapping[int, int]
    decision: int
    values: Mapping[int, str]
    wrong: frozenset[int]
    right: frozenset[int]

    @property
    def decision_places(self) -> Mapping[int, int]:
        """Map each general to the choice index of their decision, starting with the table's owner."""
        return {general: self.decision + i for i, general in enumerate((self.table.of, *self.table.foretell))}

    @property
    def blanks(self) -> tuple[int, ...]:
        return tuple(
            place
            for place in sorted((*self.at.values(), *self.decision_places.values()))
            if not self.values[place]
        )

    @property
    def over(self) -> bool:
        return self.scene.over or bool(self.scene.run.now.right)

    @property
    def count(self) -> int:
        return len(self.at) + len(self.decision_places)

    @property
    def columns(self) -> tuple[int, ...]:
        """The voters with a majority in the bottom row: all but the owner of the table."""
        return tuple(voter for voter in self.table.root.voters if voter != self.table.of)

    @property
    def crosses(self) -> str:
        """The value of the traitor's row, one of `TRAITOR_ROW_VALUES`; "" if there is no such row."""
        if self.table.crosses is None:
            return ""
        return self.values.get(0) or TRAITOR_ROW_VALUES[0]

    def blank_of(self, place: int) -> Blank:
        return self.table.blanks[place - (self.table.crosses is not None)]


def filling(snapshot: Snapshot, table: VoteTableTask) -> VoteSheet:
    now: TableState = snapshot.run.now
    first = int(table.crosses is not None)
    at = {blank.voter: first + i for i, blank in enumerate(table.blanks) if blank.kind != "decision"}
    decision = first + next(i for i, blank in enumerate(table.blanks) if blank.kind == "decision")
    checked = table.prefill(now)
    values = {
        place: checked.get(place, "") if now.right else snapshot.drafts.get(place, "")
        for place in range(first + len(table.blanks))
    }
    wrong = table.wrong(now)
    held = {p for p, label in checked.items() if values[p] == label and p >= first}
    return VoteSheet(table, snapshot, at, decision, values, frozenset(held & wrong), frozenset(held - wrong))


def panel(sight: Visibility, filled: VoteSheet) -> Panel:
    """The panel with the whole table, or with a single row if the player fills in votes."""
    if filled.table.fill == "votes":
        return _ballot(sight, filled)
    return _columns(sight, filled)


def _cell(filled: VoteSheet, place: int, own: bool, why: str) -> GridCell:
    label = filled.values[place]
    open_ = not filled.over
    mark: Mark = "own" if own else ""
    if not label:
        mark = "blank"
    elif place in filled.wrong | filled.right:
        mark = "wrong" if place in filled.wrong else "right"
    return GridCell(
        initial(label) if label else "",
        place=place if open_ else None,
        options=filled.blank_of(place).options if open_ else (),
        value=label,
        mark=mark,
        why=why if open_ else "This cell is checked.",
    )


def _decision_rows(sight: Visibility, filled: VoteSheet) -> Iterator[GridRow]:
    for general, place in filled.decision_places.items():
        name = sight.name(general)
        why = f"What will {name} do?"
        yield GridRow(
            "he does" if len(filled.decision_places) == 1 else f"{name} does",
            (_cell(filled, place, False, why),),
        )


def _ballot(sight: Visibility, filled: VoteSheet) -> Panel:
    table = filled.table
    me = sight.name(table.of)
    cells = []
    for voter, vote in zip(table.root.voters, table.root.votes, strict=True):
        name, own = sight.name(voter), voter == table.of
        if voter not in filled.at:
            why = f"{name} was told {shown(vote)}." if own else f"{name}'s note says {shown(vote)}."
            cells.append(GridCell(initial(vote), mark="own" if own else "", why=why))
            continue
        asked = "own vote: what did the commander tell him?" if own else "vote: what does his note say?"
        why = f"{name}'s {asked}"
        cells.append(_cell(filled, filled.at[voter], own, why))
    rows = (GridRow("votes", tuple(cells)), *_decision_rows(sight, filled))
    default = sight.default(table.of)
    below = [Line(text) for general in table.foretell for text in _differences(sight, table, general)]
    if default:
        below.append(Line(f"A tie or a missing letter counts as {shown(default)}.", "muted"))
    grid = Grid("", tuple(sight.name(v) for v in table.root.voters), rows, below=tuple(below))
    title = f"{me}'s {number_word(len(table.root.voters))} votes"
    return Panel("table", title, grid, "main", BALLOT_HELP, first=True)


def final_votes(table: VoteTableTask, general: int) -> tuple[str, ...]:
    """The votes from which a lieutenant decides, in the order of `table.root.voters`."""
    ballots = table.protocol.machine.ballots(general, table.dealt.now.states[general])
    return next(ballot.votes for ballot in ballots if ballot.about == table.root.about)


def _differences(sight: Visibility, table: VoteTableTask, general: int) -> Iterator[str]:
    """Describe the reports in which another lieutenant heard something different from the table's owner."""
    for voter, vote, other in zip(
        table.root.voters, table.root.votes, final_votes(table, general), strict=True
    ):
        if vote != other:
            yield f"{sight.name(0 if voter == general else voter)} told {sight.name(general)} {shown(other)}."


def _columns(sight: Visibility, filled: VoteSheet) -> Panel:
    voters = filled.table.root.voters
    rows = [_report_row(sight, filled, speaker, voters) for speaker in voters]
    rows.append(_majorities(sight, filled, voters))
    rows += _decision_rows(sight, filled)
    names = tuple(sight.name(v) for v in voters)
    title = f"{sight.name(filled.table.of)}'s table: who says what about whom"
    return Panel("table", title, Grid("about", names, tuple(rows)), "main", HELP, first=True)


def _report_row(sight: Visibility, filled: VoteSheet, speaker: int, voters: tuple[int, ...]) -> GridRow:
    cells = tuple(_report_cell(sight, filled, speaker, column) for column in voters)
    note = {filled.table.of: "himself", filled.table.crosses: "traitor"}.get(speaker, "")
    return GridRow(f"{sight.name(speaker)} says", cells, note)


def _report_cell(sight: Visibility, filled: VoteSheet, speaker: int, column: int) -> GridCell:
    """The cell for one general's report about another, as the table's owner received it."""
    table = filled.table
    if speaker == column:
        return GridCell(".", mark="self")
    if speaker == table.crosses:
        return GridCell(ANY if filled.crosses == TRAITOR_ROW_VALUES[0] else initial(filled.crosses), mark="lie")
    if column == table.of:
        # Nobody relays the owner's own message back.
        return GridCell(initial(_order_sent(sight, table, table.of, speaker)))
    ballot = table.ballots[(*table.root.about, column)]
    return GridCell(initial(dict(zip(ballot.voters, ballot.votes, strict=True))[speaker]))


def _order_sent(sight: Visibility, table: VoteTableTask, speaker: int, hearer: int) -> str:
    """What `speaker` told `hearer` about the commander's order."""
    for message in sight.visible_messages:
        if (message.sender, message.receiver, message.path) == (speaker, hearer, table.root.about):
            return message.order
    return ""


def _majorities(sight: Visibility, filled: VoteSheet, voters: tuple[int, ...]) -> GridRow:
    cells = []
    for voter in voters:
        name = sight.name(voter)
        if voter == filled.table.of:
            root = filled.table.root
            order = dict(zip(root.voters, root.votes, strict=True))[voter]
            why = f"What the commander told {name} himself: {shown(order)}. It is his own vote."
            cells.append(GridCell(initial(order), mark="own", why=why))
            continue
        if voter not in filled.at:
            majority = filled.table.majority(voter, filled.crosses or None)
            why = f"The majority of column {name}: {tally(votes_in(filled, voter))}."
            cells.append(GridCell(initial(majority), why=why))
            continue
        why = f"What do most reports say about {name}?"
        cells.append(_cell(filled, filled.at[voter], False, why))
    own = initial(filled.table.root.votes[filled.table.root.voters.index(filled.table.of)])
    return GridRow("majority", tuple(cells), f"({own}) his own order", rule_above=True)


def votes_in(filled: VoteSheet, column: int) -> list[tuple[int, str]]:
    """The votes in a column, as (voter, "A", "R" or "x"), with the current value of the crosses."""
    table = filled.table
    ballot = table.ballots[(*table.root.about, column)]
    found = []
    for voter, vote in zip(ballot.voters, ballot.votes, strict=True):
        label = vote
        if voter == table.crosses:
            label = table.default if filled.crosses == NOTHING else filled.crosses
        found.append((voter, initial(label)))
    return found


def tally(votes: Iterable[tuple[int, str]]) -> str:
    """The count of votes, as in "3 A, 3 R" or "3 A, 2 R, 1 any"."""
    letters = [letter for _, letter in votes]
    crosses = letters.count("x")
    attack = letters.count(initial(ATTACK))
    text = f"{attack} A, {len(letters) - attack - crosses} R"
    return f"{text}, {crosses} {ANY}" if crosses else text


def cause(sight: Visibility, filled: VoteSheet) -> str:
    """Why the first of the marked cells is wrong, without its value; "" if no cell is marked."""
    if not filled.wrong:
        return ""
    table, place = filled.table, min(filled.wrong)
    blank, written = filled.blank_of(place), filled.values[place]
    name = sight.name(blank.voter)
    if blank.kind == "vote" and blank.voter == table.of:
        return f"{name}'s own vote is the order that he received, whatever the others say."
    if blank.kind == "vote":
        return f"{name}'s vote must follow from his letter alone, even if he is lying or silent."
    if blank.kind == "majority":
        count = number_word(len(table.ballots[blank.about].votes))
        fault = "are not evenly split" if written == TIE else f"have no majority for {shown(written)}"
        return f"The {count} reports in column {name} {fault}."
    votes = final_votes(table, blank.voter)
    count = number_word(len(votes))
    if 2 * votes.count(written) == len(votes):
        return f"Only half of {name}'s {count} votes, counting his own, say {shown(written)}."
    return f"{name}'s {count} votes, counting his own, have no majority for {shown(written)}."


def status(sight: Visibility, filled: VoteSheet) -> str:
    if filled.blanks:
        left = len(filled.blanks)
        return f"{_cells_are(left)} still blank."
    if filled.wrong:
        cells = _cells_are(len(filled.wrong))
        return f"{cells} wrong. Fix the marked cells and check again."
    return KeyText("Every cell is filled: {act} checks them.")


def _cells_are(number: int) -> str:
    return "One cell is" if number == 1 else f"{number_word(number).capitalize()} cells are"


# The panels beside the vote table: the votes of the current column, and the traitor's row.

TALLY_HELP = "The reports in one column of the table."
CROSSES_HELP = KeyText(
    "The traitor could have written anything in his row. {letter-x} rewrites it: see whether any majority "
    "changes."
)


def column(sight: Visibility, filled: VoteSheet) -> Panel:
    """The panel with the votes of the column under the cursor, or of the next column to fill in."""
    panel = _next_column(sight, filled)
    if filled.over:
        return panel
    follows: dict[int, tuple[str, Body]] = {
        place: (f"Column {sight.name(voter)}", Prose(_counted(sight, filled, voter)))
        for voter, place in filled.at.items()
    }
    return replace(panel, follows=follows)


def _next_column(sight: Visibility, filled: VoteSheet) -> Panel:
    majorities = [place for place in filled.blanks if filled.blank_of(place).kind == "majority"]
    if majorities:
        voter = filled.blank_of(majorities[0]).voter
        return Panel(
            "column", f"Column {sight.name(voter)}", Prose(_counted(sight, filled, voter)), "low", TALLY_HELP
        )
    wrong = [v for v, place in filled.at.items() if place in filled.wrong]
    title = "Columns" if filled.over else f"Column {sight.name(wrong[0])}" if wrong else "The bottom row"
    if filled.over:
        lines = tuple(_tally_line(sight, filled, v) for v in filled.at)
    elif wrong:
        lines = _counted(sight, filled, wrong[0])
    else:
        default = sight.default(filled.table.of)
        tie = f"; a tie counts as {shown(default)}" if default else ""
        name = sight.name(filled.table.of)
        votes = len(filled.columns) + 1
        lines = (
            Line(f"These are {name}'s {votes} votes{tie}."),
            Line(f"{name} attacks if more than half say ATTACK."),
        )
    return Panel("column", title, Prose(lines), "low", TALLY_HELP)


def _counted(sight: Visibility, filled: VoteSheet, voter: int) -> tuple[Line, ...]:
    """The votes of a column. Sorting and counting them is left to the player."""
    votes = votes_in(filled, voter)
    return (Line("   ".join(f"{sight.name(v)} {ANY if vote == 'x' else vote}" for v, vote in votes)),)


def _tally_line(sight: Visibility, filled: VoteSheet, voter: int) -> Line:
    votes = votes_in(filled, voter)
    answer = filled.values[filled.at[voter]]
    return Line(f"{sight.name(voter)}   {tally(votes)}, of {len(votes)}: you wrote {initial(answer)}")


def crosses(sight: Visibility, filled: VoteSheet) -> Panel | None:
    """The panel in which the player can change the traitor's row; None if there is no such row."""
    who = filled.table.crosses
    if who is None:
        return None
    row = crosses_row(sight, filled, who)
    below = []
    if filled.scene.bet:
        below.append(Line(f"Your bet: “{filled.scene.bet}”", "muted"))
    if filled.over:
        # Any earlier, these counts would give away the answers.
        texts = [f"{sight.name(v)} {tally(votes_in(filled, v))}" for v in filled.columns]
        below += [Line("    ".join(texts[i : i + 2])) for i in range(0, len(texts), 2)]
    return Panel("crosses", "Traitor's row", Rows((), (row,), below=tuple(below)), "low", CROSSES_HELP)


def crosses_row(sight: Visibility, filled: VoteSheet, traitor: int) -> Row:
    name, value = sight.name(traitor), filled.crosses
    cells = (f"{name}'s row says", "anything" if value == "x" else shown(value))
    why = f"Rewrite the reports of {name}. Silence counts as {shown(filled.table.default)}."
    return choice_row(cells, 0, value, TRAITOR_ROW_VALUES, why, not filled.over)
