"""What `test_undo.py` shares with other tests."""

from levels.game.session import LevelSession
from tui.plain.options import NumberedMenu
from tui.view.board.as_text import panel_lines
from tui.view.game_board import board_of


def seen(session: LevelSession) -> list[object]:
    """The board, without what it remembers of undone moves: the timeline, and what was tried."""
    board = board_of(session.step.position.updated(endings=(), tricks=frozenset(), tried_out=None))
    panels = [panel_lines(panel) for panel in board.panels if panel.id != "timeline"]
    return [panels, list(NumberedMenu(board).lines()), board.header]
