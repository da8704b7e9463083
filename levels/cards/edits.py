"""Single changes to orders, and the one that a hint suggests."""

from collections.abc import Callable, Iterator
from itertools import combinations
from typing import Literal, NamedTuple

from engine.language.setup import HandlerId, Handlers, Line
from levels.format.orders.night import MAX_LINES, Night


class Edit(NamedTuple):
    """One change to a block of orders.

    Adds `line` at index `at`, deletes it there, moves it from there, or changes that line to it.
    """

    kind: Literal["add", "delete", "change", "up", "down"]
    block: HandlerId
    at: int
    line: Line

    def applied_to(self, orders: Handlers) -> Handlers:
        lines = list(orders[self.block])
        if self.kind != "add":
            del lines[self.at]
        if self.kind != "delete":
            lines.insert(self.target, self.line)
        return orders | {self.block: tuple(lines)}

    @property
    def target(self) -> int:
        """The index of the line afterwards."""
        return self.at + (self.kind == "down") - (self.kind == "up")

    @property
    def label(self) -> str:
        """The name of this move in saved games."""
        return f"{self.kind} {self.block} {self.at + 1} {self.line.card}:{self.line.setting}"

    def text(self, night: Night) -> str:
        """An instruction to make this edit."""
        line, number = f"“{night.text(self.line)}”", self.at + 1
        action = {
            "add": f"add {line} as line {number}",
            "delete": f"delete line {number}, {line}",
            "change": f"change line {number} to {line}",
        }.get(self.kind, f"move line {number}, {line}, {self.kind}")
        return f"Under “{night.headings[self.block]}”, {action}."


def edits(night: Night, orders: Handlers) -> Iterator[Edit]:
    """Every edit that the player may make."""
    for block in night.open:
        lines, offered = orders[block], night.offered(block)
        for at, line in enumerate(lines):
            yield Edit("delete", block, at, line)
            moves = Edit("up", block, at, line), Edit("down", block, at, line)
            yield from (each for each in moves if 0 <= each.target < len(lines) and lines[each.target] != line)
            settings = (Line(line.card, each) for each in range(len(night.cards[line.card].settings)))
            yield from (Edit("change", block, at, each) for each in settings if each != line)
        if len(lines) < MAX_LINES:
            yield from (Edit("add", block, at, each) for at in range(len(lines) + 1) for each in offered)


def move_out(night: Night, orders: Handlers, block: HandlerId, at: int, upwards: bool) -> list[Edit]:
    """The edits, if any, that take a block's first or last line to the nearest block that it fits."""
    blocks = [each for each in night.headings if each in night.open][:: -1 if upwards else 1]
    if not orders[block] or at != (0 if upwards else len(orders[block]) - 1):
        return []
    line = orders[block][at]
    for other in blocks[blocks.index(block) + 1 :]:
        if line in night.offered(other) and len(orders[other]) < MAX_LINES:
            return [
                Edit("delete", block, at, line),
                Edit("add", other, len(orders[other]) if upwards else 0, line),
            ]
    return []


def next_edit(night: Night, orders: Handlers, holds: Callable[[Handlers], bool | None]) -> Edit | None:
    """A step towards a win that changes as few of the player's blocks as it can. None if the orders hold."""
    different = [block for block in night.open if orders[block] != night.solution[block]]
    for count in range(len(different)):
        for blocks in combinations(different, count):
            if holds(orders | {block: night.solution[block] for block in blocks}):
                return _towards(night.solution, orders, blocks[0]) if blocks else None
    return edit_towards(night, orders, night.solution)


def edit_towards(night: Night, orders: Handlers, wanted: Handlers) -> Edit | None:
    """A step towards some orders of the author's; None if there is no difference."""
    different = (block for block in night.open if orders[block] != wanted[block])
    return next((_towards(wanted, orders, block) for block in different), None)


def _towards(wanted: Handlers, orders: Handlers, block: HandlerId) -> Edit:
    """The next edit that brings a block closer to the `wanted` orders.

    Extra lines are deleted first, then the others are sorted, missing ones are added, and settings are
    corrected.
    """
    lines, goal = orders[block], [line.card for line in wanted[block]]
    cards = [line.card for line in lines]
    for at in reversed(range(len(cards))):
        if cards.count(cards[at]) > goal.count(cards[at]):
            return Edit("delete", block, at, lines[at])
    # The n-th use of a card stands for its n-th use in the goal.
    places = [
        [i for i, each in enumerate(goal) if each == card][cards[:at].count(card)]
        for at, card in enumerate(cards)
    ]
    for at in range(1, len(places)):
        if places[at - 1] > places[at]:
            return Edit("up", block, at, lines[at])
    for at, line in enumerate(wanted[block]):
        if at not in places:
            return Edit("add", block, at, line)
    return next(Edit("change", block, at, line) for at, line in enumerate(wanted[block]) if line != lines[at])
