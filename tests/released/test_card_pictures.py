"""The drawings of cards that the frame has replaced still work."""

import pytest

from engine.checker.setup import Block
from levels.format.campaign import shipped
from tui.view.panels.body import RenderContext
from tui.view.panels.lines import plain
from tui.view.scenes.orders.listing import Listing, place_of

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


def test_the_blamed_block_stays_open_while_the_cursor_is_in_another():
    night = shipped().level("three-scribes").stages[4].task.night
    listing = Listing(night, night.solution, editable=True, blamed=(Block("general", "REPORT"), 1))
    blocks = [each for each in night.open if each.role == "general"]
    for block in blocks:
        lines = listing.collapsed(blocks, RenderContext(39, 14, cursor=place_of(night, block, 0))).lines
        assert any("!2 Keep it." in plain(line) for line in lines)
