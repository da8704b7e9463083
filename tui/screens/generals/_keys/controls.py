"""What the play screen offers to the keys of a level of cards, beyond its public members."""

from collections.abc import Callable
from typing import TYPE_CHECKING

from levels.session import moves
from tui.screens.generals._keys.drafting import DraftEditor
from tui.screens.worker import Worker

if TYPE_CHECKING:
    from tui.screens.generals.play import PlayScreen


class PlayControls:
    """Lets another package make moves and run jobs on a play screen, and ask what the screen is showing."""

    def __init__(self, screen: "PlayScreen") -> None:
        self._screen = screen

    @property
    def worker(self) -> Worker:
        return self._screen._worker

    @property
    def drafting(self) -> DraftEditor:
        return self._screen._drafting

    def replay(self, then: Callable[[], None]) -> None:
        """Play the run on the board again, and call `then`."""
        self._screen._films.replay(then)

    def send(self, move: moves.Move, then: Callable[[], None]) -> None:
        """Make a move in the worker, and call `then`."""
        self._screen._send(move, then)

    def dispatch(self, draft: moves.Draft, then: Callable[[], None]) -> None:
        """Make a draft and dispatch it in the same job, and call `then`."""
        self._screen._send(draft, then, kind="dispatch", follow_up=lambda _: moves.Dispatch())
