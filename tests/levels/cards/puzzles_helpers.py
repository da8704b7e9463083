"""What `test_puzzles.py` shares with other tests."""

from functools import cache

from engine.language.setup import Handlers
from levels.cards.orders_code import code_of, puzzle_text
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of

LEVEL = shipped().level("paymaster")
NIGHTS = nights_of(LEVEL)
FIRST = NIGHTS[0], NIGHTS[0].opening(Handlers())


@cache
def text_of(night, orders):
    return puzzle_text(code_of(LEVEL, night, orders))
