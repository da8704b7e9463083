"""Writes orders in the notation of a level file."""

from engine.language.setup import Handlers
from levels.format.orders.night import Night


def lines_of(night: Night, orders: Handlers) -> dict[str, list[str]]:
    """The open blocks, as a level file writes them."""
    return {
        str(block): [
            f"{card}: {label}" if (label := night.cards[card].settings[setting]) else card
            for card, setting in orders[block]
        ]
        for block in night.open
    }


def in_one_line(night: Night, orders: Handlers) -> str:
    return "; ".join(f"{block} = [{', '.join(lines)}]" for block, lines in lines_of(night, orders).items())
