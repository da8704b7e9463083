"""The table of votes in the middle of the ring: a column for each loyal tent, and a row for each sender."""

from collections.abc import Collection
from typing import NamedTuple

from engine.model.orders import ORDERS
from levels.phrases import initial
from tui.view.draw.lines import InkLine, tint, tone_of
from tui.view.stages.panels.moves import votes
from tui.view.stages.panels.visibility import Visibility

MIN_TENTS = 5
"""In a smaller army, the lines below the tents say as much as the table."""

_LEGEND: InkLine = (
    ("A", "attack"), (" ", "muted"), ("ATTACK", "attack bold"), (", ", "muted"),
    ("R", "retreat"), (" ", "muted"), ("RETREAT", "retreat bold"),
)  # fmt: skip


class VoteTable(NamedTuple):
    """`columns` maps each tent to its votes by sender. A vote that is not known yet is ""."""

    names: tuple[str, ...]
    mine: tuple[int, ...]
    columns: tuple[tuple[int, tuple[tuple[int, str], ...]], ...]

    def lines(self, selected: Collection[tuple[int, int]], most: int) -> list[InkLine]:
        """The table. If it needs more than `most` lines, the loyal lieutenants' notes are only counted.

        `selected` holds pairs of sender and receiver.
        """
        columns = {tent: dict(column) for tent, column in self.columns}
        senders = sorted({sender for column in columns.values() for sender in column})
        lines: list[InkLine] = [(("votes to", "muted"), *((f" {self.names[p]:<2}", "plain") for p in columns))]
        counted = set(columns) if len(senders) >= most else set()
        for sender in (sender for sender in senders if sender not in counted):
            label = f"from {self.names[sender]:<3}", "gold" if sender in self.mine else "muted"
            cells = (_cell(column.get(sender), (sender, p) in selected) for p, column in columns.items())
            lines.append((label, *cells))
        notes = [[vote for sender, vote in column.items() if sender in counted] for column in columns.values()]
        for order in ORDERS if counted else ():
            counts = ((f" {each.count(order)} ", order) if all(each) else _cell("", False) for each in notes)
            lines.append((*tint(f"loyal {initial(order)} ", "muted"), *counts))
        return lines + ([_LEGEND] if len(lines) < most else [])


def _cell(vote: str | None, selected: bool) -> tuple[str, str]:
    if not vote:
        return " - " if vote is None else " ? ", "muted"
    return f" {initial(vote)} ", f"{tone_of(vote)} bold{' chosen' if selected else ''}"


def vote_table(sight: Visibility) -> VoteTable | None:
    """The votes of the Votes panel, if the player may see them and the army is large enough to need them."""
    if sight.viewers is not None or not sight.relays_orders or len(sight.processes) < MIN_TENTS:
        return None
    columns = tuple((p, tuple(column.items())) for p, column in votes.by_tent(sight).items())
    return VoteTable(tuple(map(sight.name, sight.processes)), sight.seats, columns) if columns else None
