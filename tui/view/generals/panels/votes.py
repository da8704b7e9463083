"""The Votes panel: a column for each loyal lieutenant, and a row for each general whose vote he counts."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from engine.model.machine import Machine
from engine.model.orders import ATTACK, ORDERS, Ballot
from engine.util.grammar import join_names, quantity
from levels.key_text import KeyText
from levels.phrases import initial, shown
from tui.view.board.lazy_panel import lazy_panel
from tui.view.board.model import Panel
from tui.view.draw.body import Prose
from tui.view.draw.grid import Grid, GridCell, GridRow
from tui.view.draw.lines import Line
from tui.view.stage.visibility import Visibility

HELP = (
    "Each column shows the votes that one lieutenant counts, and each row who they came from. A is ATTACK, "
    "R is RETREAT, and ? is a vote that is not known yet. What a traitor changed is underlined."
)
REPORTS_HELP = KeyText(
    "Each column shows the votes that one lieutenant counts: A is ATTACK, and R is RETREAT. A vote from "
    "another lieutenant is the majority of several reports. {pointing}Select it to see their count."
)
OWN_HELP = "Your votes: the commander's order, then what each lieutenant says that the order was."
MAX_LISTED_REPORTS = 3
"""The maximum number of reports to list under a vote."""
_MAX_SPELLED = 3
"""The maximum number of columns in which orders are written out."""
_NO_VOTES = Panel("votes", "Votes", Prose((Line("Nobody has a vote to count yet.", "muted"),)), "side", HELP)


@dataclass(frozen=True, slots=True)
class _Column:
    """What one general counts, by sender. A vote that is not known yet is ""."""

    votes: Mapping[int, str]
    liars: frozenset[int] = frozenset()
    reports: Mapping[int, Ballot] = field(default_factory=dict)
    decision: str = ""


def panel(sight: Visibility) -> Panel | None:
    """Return None if the protocol has no votes."""
    columns = _columns(sight)
    if _is_early(sight):
        return _so_far(sight, columns)
    if not columns:
        return None if type(sight.model.machine).ballots is Machine.ballots else _NO_VOTES
    nested = any(column.reports for column in columns.values())
    notes = ["Each lieutenant's vote is the majority of all reports about him."] if nested else []
    title = "Votes, if nothing changes" if sight.ahead is not sight.run else "Votes"
    return lazy_panel(
        "votes", title, lambda: _table(sight, columns, notes), "side", REPORTS_HELP if nested else HELP
    )


def by_tent(sight: Visibility) -> dict[int, Mapping[int, str]]:
    """The votes in the panel, by loyal general and then by sender."""
    return {p: column.votes for p, column in _columns(sight).items()}


def _is_early(sight: Visibility) -> bool:
    return sight.relays_orders and sight.model.machine.has_commander and not sight.ahead.over


def _columns(sight: Visibility) -> dict[int, _Column]:
    if _is_early(sight):
        return _sent(sight)
    return {p: _counted(sight, p, ballots) for p in sight.loyal if (ballots := sight.ballots(p))}


def own(sight: Visibility, general: int) -> Panel | None:
    """The panel with one general's votes, without a decision; None if there are none yet."""
    ballots = sight.model.machine.ballots(general, sight.run.now.states[general])
    if not ballots:
        return None
    column = _Column(_by_sender(general, ballots[0]))
    return Panel("votes", "Votes", _table(sight, {general: column}), "side", OWN_HELP)


def _by_sender(general: int, ballot: Ballot) -> dict[int, str]:
    """A general's own vote is the order that he got from the commander."""
    return {
        0 if voter == general else voter: vote for voter, vote in zip(ballot.voters, ballot.votes, strict=True)
    }


def _counted(sight: Visibility, general: int, ballots: Sequence[Ballot]) -> _Column:
    reports = {}
    if sum(len(ballot.about) == 1 for ballot in ballots) > 1:
        # In interactive consistency, every general has an order of his own.
        votes: dict[int, str] = {b.about[0]: b.result for b in ballots if len(b.about) == 1}
        votes[general] = str(sight.model.inputs[general])
    else:
        votes = _by_sender(general, ballots[0])
        reports = {b.about[-1]: b for b in ballots if len(b.about) == 2 and len(b.voters) > 1}
    liars = frozenset(
        lie.sender
        for lie in sight.lies_to.get(general, ())
        if len(lie.path) < 2 and (lie.order or sight.default(general)) == votes.get(lie.sender)
    )
    return _Column(votes, liars, reports, sight.provisional[general] or sight.decided[general])


def _sent(sight: Visibility) -> dict[int, _Column]:
    """The orders and first notes that have been sent or drafted."""
    machine, scene = sight.model.machine, sight.scene
    told = {(m.sender, m.receiver): (m.order, m.lie) for m in sight.visible_messages if len(m.path) < 2}
    for place, choice in enumerate(scene.batch):
        about = choice.subject
        if about.kind == "word" and about.round <= 2:
            label = sight.drafted(place)
            told[about.process, about.receiver] = label, label != choice.options[choice.honest].label
    lieutenants = [p for p in sight.loyal if p and told]
    columns = {}
    for p in lieutenants:
        votes = {s: "" for s in (sight.processes if machine.rounds > 1 else (0,)) if s != p}
        known = {s: told[s, p] for s in votes if (s, p) in told}
        votes |= {s: order if order in ORDERS else sight.default(p) for s, (order, _) in known.items()}
        columns[p] = _Column(votes, frozenset(s for s, (_, lie) in known.items() if lie))
    return columns


def _so_far(sight: Visibility, columns: Mapping[int, _Column]) -> Panel:
    if not columns:
        return _NO_VOTES
    notes = ["Later reports can overturn a note."] if sight.model.machine.rounds > 2 else []
    return lazy_panel(
        "votes", "Votes so far", lambda: _table(sight, columns, notes, totals=False), "side", HELP
    )


def _table(
    sight: Visibility, columns: Mapping[int, _Column], notes: Sequence[str] = (), totals: bool = True
) -> Grid:
    spelled = len(columns) <= _MAX_SPELLED
    rows = []
    for sender in sorted({sender for column in columns.values() for sender in column.votes}):
        cells = (_cell(sight, p, column, sender, spelled) for p, column in columns.items())
        rows.append(GridRow(f"from {sight.name(sender)}", tuple(cells)))
        reports = [column.reports.get(sender) for column in columns.values()]
        if spelled and 0 < max(len(each.votes) if each else 0 for each in reports) <= MAX_LISTED_REPORTS:
            cells = (GridCell(" ".join(map(initial, each.votes)) if each else "") for each in reports)
            rows.append(GridRow(" reports", tuple(cells)))
    for order in ORDERS if totals else ():
        counts = (GridCell(str([*column.votes.values()].count(order))) for column in columns.values())
        rows.append(GridRow(shown(order), tuple(counts), rule_above=order == ATTACK))
    if any(decisions := [column.decision for column in columns.values()]):
        rows.append(GridRow("decides", tuple(GridCell((shown if spelled else initial)(d)) for d in decisions)))
    legend = [] if spelled else ["A is ATTACK, R is RETREAT."]
    below = (*_lies(sight, columns), *(Line(text, "muted") for text in (*legend, *notes)))
    return Grid("to", tuple(map(sight.name, columns)), tuple(rows), below=below)


def _cell(sight: Visibility, general: int, column: _Column, sender: int, spelled: bool) -> GridCell:
    vote, why, name = column.votes.get(sender), "", sight.name
    if not vote:
        return GridCell("" if vote is None else "?")
    if ballot := column.reports.get(sender):
        reports = quantity(len(ballot.votes), "report", in_words=True)
        why = (
            f"{name(general)} has {reports} on what {name(0)} told {name(sender)}: "
            f"{ballot.attacks} ATTACK, {len(ballot.votes) - ballot.attacks} RETREAT."
        )
    return GridCell(
        (shown if spelled else initial)(vote), mark="lie" if sender in column.liars else "", why=why
    )


def _lies(sight: Visibility, columns: Mapping[int, _Column]) -> Iterator[Line]:
    liars = {
        p: {*column.liars, *(lie.sender for lie in sight.lies_to.get(p, ()))} for p, column in columns.items()
    }
    senders: set[int] = set().union(*liars.values())
    if sight.has_commander and 0 in senders:
        # A commander reports nothing, so his orders can only differ.
        senders.remove(0)
        if {column.votes.get(0) for column in columns.values()} >= {*ORDERS}:
            yield Line(f"{sight.name(0)} {'gave' if sight.run.over else 'gives'} different orders.", "lie")
    groups: dict[str, list[str]] = {}
    for liar in sorted(senders):
        victims = join_names([sight.name(p) for p in columns if liar in liars[p]])
        groups.setdefault(victims, []).append(sight.name(liar))
    for victims, names in groups.items():
        verb = "lied" if sight.run.over else "lie" if names[1:] else "lies"
        yield Line(f"{join_names(names)} {verb} to {victims}.", "lie")
