"""A bot that does not think: it makes one edit, or changes settings, and runs the orders.

To try it on a level: `python -m tests.campaign.lazy_player LEVEL_OR_FILE [NIGHT ...]`.
"""

import sys
from itertools import product

from engine.language.setup import Handlers, Line
from levels.cards.certify import fails_again
from levels.cards.edits import Edit, edits, move_out
from levels.format.campaign import file_of
from levels.format.load import load
from levels.format.orders.stages import nights_of


def tries(night, orders):
    """Each with its edits: all that one key does, and then every combination of settings."""
    for edit in edits(night, orders):
        yield edit.label, edit.applied_to(orders)
        if edit.kind == "delete":
            for other in (Edit("add", edit.block, edit.at, line) for line in night.offered(edit.block)):
                yield f"replace: {other.label}", other.applied_to(edit.applied_to(orders))
            for moved in (move_out(night, orders, edit.block, edit.at, upwards) for upwards in (True, False)):
                if moved:
                    yield f"move: {moved[1].label}", moved[1].applied_to(edit.applied_to(orders))

    def variants(lines):
        return product(
            *([Line(card, at) for at in range(len(night.cards[card].settings))] for card, _ in lines)
        )

    for blocks in product(*(variants(orders[block]) for block in night.open)):
        yield "settings", orders | dict(zip(night.open, blocks, strict=True))


def lazy_win(night, last_night):
    """How the bot wins a night; None if it cannot."""
    attacks = []
    for orders, how in {orders: how for how, orders in tries(night, night.opening(last_night))}.items():
        if not fails_again(orders, attacks):
            verdict = night.verdict(orders)
            if verdict.holds:
                return how
            attacks[:0] = filter(None, [verdict.attack])
    return None


def lazy_wins(level, numbers=()):
    """Night number -> how the bot wins it, if it starts from the author's solution to the night before."""
    nights = nights_of(level)
    wins = {
        night.number: lazy_win(night, before)
        for night, before in zip(nights, (Handlers(), *(each.solution for each in nights)), strict=False)
        if not (night.attack_wins or night.impossible) and night.number in (numbers or [night.number])
    }
    return {number: how for number, how in wins.items() if how}


if __name__ == "__main__":
    print(lazy_wins(load(file_of(sys.argv[1])), list(map(int, sys.argv[2:]))) or "The bot wins no night.")
