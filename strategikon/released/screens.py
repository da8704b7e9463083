"""The former base classes of the play screen."""

import gc
from functools import partial

from levels.session.session import Session
from strategikon.released.screen_members import (
    DeprecatedBoardMethods,
    DeprecatedWorkerMethods,
    ReportingWorker,
    VirtualBase,
)
from strategikon.released.screen_members import Think as Think
from tui.screens.base import GameScreen
from tui.screens.generals.board_screen import BoardScreen
from tui.screens.hall.present import PresentScreen
from tui.screens.worker import (
    ANNOUNCE_SECONDS,
    BAR_WIDTH,
    PROGRESS_SECONDS,
    THINKING,
    gc_paused,
    throttled,
)
from tui.view.board import Board
from tui.view.game_board import board_of

PATIENCE, making_much, now_and_then = ANNOUNCE_SECONDS, gc_paused, throttled
ASKED, BAR, EVERY = THINKING, BAR_WIDTH, PROGRESS_SECONDS
MAKING = "This army is large, and its board is being drawn …; {key} leaves."


class OracleWorker(GameScreen, DeprecatedWorkerMethods, metaclass=VirtualBase):
    """A screen with a worker."""

    def __init__(self) -> None:
        super().__init__()
        self._worker = ReportingWorker(self)

    def action_command(self, id: str) -> None:
        self._worker.run_command(id, partial(super().action_command, id))

    def do_leave(self) -> None:
        if self._worker.interrupt():
            self.was_stopped()
        else:
            super().do_leave()


class BoardMaker(OracleWorker, DeprecatedBoardMethods):
    """A screen with a worker and a session."""

    def __init__(self, match: Session) -> None:
        super().__init__()
        self.match: Session = match

    @property
    def board(self) -> Board:
        return board_of(self.match)

    def on_unmount(self) -> None:
        if self.match.slow_board:
            gc.unfreeze()


OracleWorker.register(PresentScreen)
BoardMaker.register(BoardScreen)
