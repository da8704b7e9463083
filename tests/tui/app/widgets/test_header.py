"""What the header keeps when not everything fits."""

import pytest

from tests.levels.stages import at_stage
from tui.app.widgets.header import draw
from tui.view.draw.glyphs import UNICODE
from tui.view.draw.lines import plain
from tui.view.game_board import board_of


@pytest.mark.parametrize(("width", "stage"), [(78, "stage 2/3"), (80, "stage 2 of 3")])
def test_the_stage_number_is_shortened_before_it_is_left_out(width, stage):
    board = board_of(at_stage("the-crier", 2))
    goal = next(panel.body for panel in board.panels if panel.id == "goal")
    assert plain(draw(board.header, width, UNICODE, goal)).endswith(f"  {stage} · delays 0 of 1 · best 1")
