"""The audit `one-edit`: a bot that makes one edit, or only changes settings, must not win a night."""

from collections.abc import Iterator, Sequence
from itertools import product

from engine.checker.world.trace import Trace
from engine.language.setup import Handlers, Line
from levels.cards.certify import fails_again
from levels.cards.edits import Edit, edits, move_out
from levels.cards.winners.listing import in_one_line
from levels.format.orders.night import Night


def one_edit_problems(night: Night, before: Handlers, is_small_step: bool) -> Iterator[str]:
    """A small step teaches one card or one change, so the right edit wins it. It needs a tempting wrong one."""
    winner = winning_edit(night, before)
    if not is_small_step:
        if winner is not None:
            yield f"a single edit wins, with {in_one_line(night, winner)}: make it harder, or set small_step"
    elif winner is None:
        yield "no single edit wins: remove small_step"
    elif not night.wrong:
        yield "a small step needs a tempting wrong design"


def winning_edit(night: Night, before: Handlers) -> Handlers | None:
    """The orders with which the bot wins, if it starts from the solution of the night `before`."""
    attacks: list[Trace] = []
    for orders in dict.fromkeys(_tries(night, night.opening(before))):
        if not fails_again(orders, attacks):
            verdict = night.verdict(orders)
            if verdict.holds:
                return orders
            attacks[:0] = filter(None, [verdict.attack])
    return None


def _tries(night: Night, orders: Handlers) -> Iterator[Handlers]:
    """All that one key does, and then every combination of settings."""
    for edit in edits(night, orders):
        yield (edited := edit.applied_to(orders))
        if edit.kind == "delete":
            for line in night.offered(edit.block):
                yield Edit("add", edit.block, edit.at, line).applied_to(edited)
            for upwards in (True, False):
                if moved := move_out(night, orders, edit.block, edit.at, upwards):
                    yield moved[1].applied_to(edited)

    def variants(lines: Sequence[Line]) -> Iterator[tuple[Line, ...]]:
        return product(
            *([Line(card, at) for at in range(len(night.cards[card].settings))] for card, _ in lines)
        )

    for blocks in product(*(variants(orders[block]) for block in night.open)):
        yield orders | dict(zip(night.open, blocks, strict=True))
