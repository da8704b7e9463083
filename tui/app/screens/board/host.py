"""What the helpers of a board's screen may use of it. `BoardScreen` adds those helpers."""

from abc import abstractmethod
from collections.abc import Callable
from typing import Any

from textual.screen import Screen

from levels.game import moves
from levels.game.session import Session
from levels.stage.snapshot import MoveKind
from tui.app.game_app import GameApp
from tui.app.screens.animator import Animator
from tui.app.screens.worker import QUICK, Finder, Wait, Worker
from tui.app.widgets.board import BoardView
from tui.app.widgets.panel import PanelView
from tui.view.board.key_action import KeyAction
from tui.view.board.model import Board
from tui.view.board.queries import batch_of
from tui.view.draw.lines import Tone
from tui.view.game_board import board_of


class BoardHost(Screen[None]):
    """A game, its board, and the worker that makes its moves. `BoardScreen` explains the abstract methods."""

    END = "This is as far as you have played."
    READ_ONLY = False
    """Whether the player can only step through the game."""

    session: Session
    view: BoardView
    animator: Animator
    worker: Worker

    @property
    def board(self) -> Board:
        """The board of the last step. It stays on the screen while the worker plays the next move."""
        return board_of(self.session)

    @property
    def panel(self) -> PanelView | None:
        return self.view.focused_panel

    @property
    def stage_over(self) -> bool:
        return self.session.over or self.session.status == "between"

    def cursor_key(self) -> tuple[str, object]:
        panel = self.panel
        return (panel.panel.id, panel.cursor) if panel is not None and panel.panel is not None else ("", None)

    @property
    def covered(self) -> bool:
        """Whether a panel hides the player's drafts, which must not be sent unseen."""
        return self.view.covered

    @property
    def enter_label(self) -> str:
        """What enter does while the player steps through a game; "" at its end."""
        return "" if self.session.refusal("redo") else "next step"

    def wait_for(self, kind: MoveKind | None) -> Wait:
        if kind is not None and self.session.step.position.is_slow(kind):
            return Wait("Generating messages for a large army") if self.session.slow else Wait()
        if self.session.slow_board:
            return Wait("Drawing the board for a large army")
        return QUICK

    def turn_key(self) -> object:
        """A key that identifies the pending choices, for detecting a new round."""
        return self.board.turn if self.board.scene else (self.session.stage, batch_of(self.board))

    @property
    def is_on_scene(self) -> bool:
        """Whether the keys go to a scene, and not to a panel."""
        return self.view.stage.scene is not None and self.view.focused_panel is self.view.stage

    @property
    def is_challenge(self) -> bool:
        """Whether this is a challenge of free play, the only game without a level that has a claim."""
        return self.session.level is None and "claim" in self.session.step.position.game.kinds

    @property
    def takes_moves(self) -> bool:
        """Whether keys go to the board, rather than to a result or a question."""
        return True

    @property
    def takes_edits(self) -> bool:
        """Like `takes_moves`, but also true beside the result of a run that can be changed where it is."""
        return True

    @property
    @abstractmethod
    def game(self) -> GameApp: ...

    @abstractmethod
    def letters(self) -> tuple[KeyAction, ...]: ...

    @abstractmethod
    def say(self, text: str, tone: Tone = "plain") -> None: ...

    @abstractmethod
    def set_status(self, text: str, tone: Tone = "plain") -> None: ...

    @abstractmethod
    def show_keys(self) -> None: ...

    @abstractmethod
    def action_command(self, id: str) -> None: ...

    @abstractmethod
    def inactive_commands(self) -> set[str]: ...

    @abstractmethod
    def unsupported_commands(self) -> set[str]: ...

    @abstractmethod
    def unoffered_commands(self) -> set[str]: ...

    @abstractmethod
    def do_leave(self) -> None: ...

    @abstractmethod
    def leave_game(self) -> None: ...

    @abstractmethod
    def redraw(self, pointing: bool = False, quiet: bool = False) -> None: ...

    @abstractmethod
    def cursor_moved(self) -> None: ...

    @abstractmethod
    def close_panel(self) -> bool: ...

    @abstractmethod
    def send(
        self, move: moves.Move | Finder, then: Callable[[], None] = lambda: None, **options: Any
    ) -> None: ...

    @abstractmethod
    def failed(self, error: Exception) -> None: ...

    @abstractmethod
    def begin_if_new(self, before: object) -> None: ...

    @abstractmethod
    def follow(self) -> None: ...

    @abstractmethod
    def travel(self, move: moves.Move, kind: MoveKind) -> None: ...

    @abstractmethod
    def do_panel(self, number: int) -> None: ...

    @abstractmethod
    def do_undo(self) -> None: ...

    @abstractmethod
    def do_hint(self) -> None: ...

    @abstractmethod
    def do_describe(self) -> None: ...
