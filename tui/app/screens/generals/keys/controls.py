"""What the play screen offers to the keys of a level of cards, beyond its public members."""

from collections.abc import Callable
from typing import TYPE_CHECKING, Final

from levels.game import moves
from tui.app.screens.generals.keys.drafting import DraftEditor
from tui.app.screens.worker import Finder, Worker
from tui.app.widgets.regions import name_of
from tui.view.board.description import ALL_ORDERS, NEXT_PAGE
from tui.view.board.layout import has_spare_room

if TYPE_CHECKING:
    from tui.app.screens.generals.play import PlayScreen


class PlayControls:
    """Lets another package make moves and run jobs on a play screen, and ask what the screen is showing."""

    def __init__(self, screen: "PlayScreen") -> None:
        self._screen = screen

    @property
    def worker(self) -> Worker:
        return self._screen.worker

    @property
    def drafting(self) -> DraftEditor:
        return self._screen.keys.drafts

    def replay(self) -> None:
        """Play the run on the board again."""
        self._screen.films.replay()

    def send(self, move: moves.Move, then: Callable[[], None]) -> None:
        """Make a move in the worker, and call `then`."""
        self._screen.send(move, then)

    def send_all(self, find: Finder, then: Callable[[], None]) -> None:
        """Find the moves for one key press and make them, in one job, and call `then`."""
        self._screen.send(find, then, kind="dispatch")


# The tab key on a board: the pages of Messages, Orders in full, and the pages of the drawer.

_FOR_REFERENCE: Final = ("goal", "story", "facts", "dawn")
"""Pages that only repeat the board or the story. Tab passes them by, and shift+tab opens them."""


def next_page(screen: "PlayScreen") -> str:
    """The id of the first page that has more to say than the board; "" if there is none."""
    drawer = screen.view.drawer
    pages = [id for id in drawer.pages if id not in _FOR_REFERENCE]
    return drawer.unread or next(iter(pages), "")


def hides_orders(screen: "PlayScreen") -> bool:
    """Whether there are Orders that the cast has left no room for."""
    stage = screen.view.stage
    board = stage.scene.content if stage.scene and not stage.swapped else None
    return board is not None and board.side == "spare" and not has_spare_room(board, screen.app.size.width)


def tab_label(screen: "PlayScreen") -> str:
    if screen.view.stage.offers(NEXT_PAGE):
        return "more steps"
    if hides_orders(screen):
        return "Orders"
    if screen.view.next_stop == "#hand":
        return "details"
    if page := next_page(screen):
        return name if len(name := name_of(screen.view.drawer.pages[page])) <= 8 else "more"
    return ""


def next_pane(screen: "PlayScreen") -> None:
    """Go through the pages of Messages, then Orders in full, and then the drawer's pages."""
    stage = screen.view.stage
    if stage.offers(NEXT_PAGE):
        stage.turn_to(stage.page + 1)
    elif not stage.swapped and (hides_orders(screen) or stage.offers(ALL_ORDERS)):
        stage.turn_to(0, swapped=True)
    elif stage.swapped or stage.page:
        stage.turn_to(0)
    elif screen.view.next_stop == "#hand":
        screen.view.next_panel(1)
    elif page := next_page(screen):
        screen.view.open_page(page)
    else:
        screen.say("Everything is on the screen already.", "muted")
        return
    screen.cursor_moved()
