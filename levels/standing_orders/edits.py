"""Single changes to orders, and the one that a hint suggests."""

from collections.abc import Iterator
from difflib import SequenceMatcher
from itertools import combinations
from typing import Literal, NamedTuple

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.standing_orders.setup import Block, Line, Orders
from levels.standing_orders.night import MAX_LINES, Night


class Edit(NamedTuple):
    """Adds `line` at index `at`, deletes it there, or gives its setting to the line that is there."""

    kind: Literal["add", "delete", "change"]
    block: Block
    at: int
    line: Line

    def applied_to(self, orders: Orders) -> Orders:
        lines = list(orders[self.block])
        lines[self.at : self.at + (self.kind != "add")] = [] if self.kind == "delete" else [self.line]
        return orders | {self.block: tuple(lines)}


def edits(night: Night, orders: Orders) -> Iterator[Edit]:
    """Every edit that the player may make."""
    for block in night.headings:
        lines, offered = orders[block], night.offered(block)
        for at, line in enumerate(lines):
            yield Edit("delete", block, at, line)
            yield from (
                Edit("change", block, at, each) for each in offered if each.card == line.card and each != line
            )
        if len(lines) < MAX_LINES:
            yield from (Edit("add", block, at, each) for at in range(len(lines) + 1) for each in offered)


def next_edit(night: Night, orders: Orders, limits: SearchLimits = DEFAULT_LIMITS) -> Edit | None:
    """A step towards a win that changes as few of the player's blocks as it can. None if the orders hold."""
    different = [block for block in night.headings if orders[block] != night.solution[block]]
    for count in range(len(different)):
        for blocks in combinations(different, count):
            if night.verdict(orders | {block: night.solution[block] for block in blocks}, limits).holds:
                return _towards(night.solution, orders, blocks[0]) if blocks else None
    return _towards(night.solution, orders, different[0]) if different else None


def _towards(wanted: Orders, orders: Orders, block: Block) -> Edit:
    """The first edit in a diff of the cards. Lines are deleted first, so that the block never overflows."""
    old, new = orders[block], wanted[block]
    diff = SequenceMatcher(None, [line.card for line in old], [line.card for line in new]).get_opcodes()
    for tag, at, *_ in diff:
        if tag in ("delete", "replace"):
            return Edit("delete", block, at, old[at])
    for tag, at, _, source, _ in diff:
        if tag == "insert":
            return Edit("add", block, at, new[source])
    return next(Edit("change", block, at, line) for at, line in enumerate(new) if line != old[at])
