"""The footer, the tray, the tab key and the claim of a board in columns."""

from collections.abc import Mapping
from contextlib import suppress
from typing import TYPE_CHECKING, Final

from engine.oracle.question import SearchLimits
from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.play import play
from levels.stage.advice.claim_texts import NOT_SHOWN
from tui.app.screens.worker import Wait
from tui.app.widgets.drawer import name_of
from tui.view.board.description import ALL_ORDERS, DIGITS, FIRST_PAGE, NEXT_PAGE, TOOLS
from tui.view.board.footer import footer_for
from tui.view.board.layout import has_spare_room
from tui.view.board.scene import ColumnScene, description_of

if TYPE_CHECKING:
    from tui.app.screens.generals.play import PlayScreen

_FOR_REFERENCE: Final = ("goal", "story", "facts", "dawn")
"""Pages that only repeat the board or the story. Tab passes them by, and shift+tab opens them."""


def footer(screen: "PlayScreen", more: Mapping[str, str]) -> list[tuple[str, str]]:
    """The keys that work now. `more` has the labels of a level's own commands."""
    idle = screen.inactive_commands() | screen.unsupported_commands() | screen.unoffered_commands()
    working = {id for id in ("cycle", "undo", "hint", "claim", *more) if id not in idle}
    working |= {"undo"} if screen.result and "back-to-fatal" not in idle else set()
    working |= {"up"} if len(screen.view.stage.choices) > 1 else set()
    working |= {"story"} if "story" not in idle and not screen._story_line.is_telling else set()
    labels = dict(more) | (
        {"next-panel": "Orders"} if _hides_orders(screen) and not screen.view.stage.offers(NEXT_PAGE) else {}
    )
    labels |= {"consult": "oracle"} if screen.match.level is None and "consult" not in idle else {}
    return footer_for(screen.game.keyring, working | labels.keys() - more.keys(), labels)


def next_page(screen: "PlayScreen") -> str:
    """The id of the first page that has more to say than the board; "" if there is none."""
    drawer = screen.view.drawer
    pages = [id for id in drawer.pages if id not in _FOR_REFERENCE]
    return drawer.unread if drawer.unread in pages else next(iter(pages), "")


def _hides_orders(screen: "PlayScreen") -> bool:
    """Whether there are Orders that the cast has left no room for."""
    board = description_of(screen.view.stage.scene)
    is_spare = board is not None and board.side == "spare" and not screen.view.stage.swapped
    return board is not None and is_spare and not has_spare_room(board, screen.app.size.width)


def tab_label(screen: "PlayScreen") -> str:
    if screen.view.stage.offers(NEXT_PAGE):
        return "more steps"
    if _hides_orders(screen):
        return "Orders"
    if page := next_page(screen):
        return name if len(name := name_of(screen.view.drawer.pages[page])) <= 8 else "more"
    return ""


def next_pane(screen: "PlayScreen") -> None:
    """Go through the pages of Messages, then Orders in full, and then the drawer's pages."""
    stage = screen.view.stage
    if stage.offers(NEXT_PAGE):
        stage.turn_to(stage.page + 1)
    elif not stage.swapped and (_hides_orders(screen) or stage.offers(ALL_ORDERS)):
        stage.turn_to(0, swapped=True)
    elif stage.swapped or stage.page:
        stage.turn_to(0)
    elif page := next_page(screen):
        screen.view.open_page(page)
    else:
        screen.say("Everything is on the screen already.", "muted")
        return
    screen.cursor_moved()


def press_digit(screen: "PlayScreen", digit: int) -> bool:
    """Take an option in the tray. Without one, go to the general with that number, if there is one."""
    scene, cursor = screen.view.stage.scene, screen.view.stage.cursor
    if not isinstance(scene, ColumnScene):
        return False
    if scene.options_at(cursor):
        _choose(screen, DIGITS.index(str(digit)))
    elif place := scene.place_under(digit, cursor):
        screen.view.stage.select(place)
        screen.cursor_moved()
    else:
        return False
    return True


def click_tray(screen: "PlayScreen", node: int) -> None:
    board = description_of(screen.view.stage.scene, screen.view.stage.cursor)
    tray, stage = board and board.tray, screen.view.stage
    if node in (NEXT_PAGE, FIRST_PAGE, ALL_ORDERS):
        stage.turn_to(stage.page + 1 if node == NEXT_PAGE else 0, node == ALL_ORDERS and not stage.swapped)
        screen.cursor_moved()
    elif tray and node >= TOOLS and tray.tools[node - TOOLS :]:
        screen.action_command(tray.tools[node - TOOLS][0])
    elif tray and node < len(tray.options):
        _choose(screen, node)


def _choose(screen: "PlayScreen", index: int) -> None:
    scene, row = screen.view.stage.scene, screen._drafting.row
    labels = list(scene.options_at(screen.view.stage.cursor)) if isinstance(scene, ColumnScene) else []
    if screen._orders:
        screen._orders.choose(index)
    elif index >= len(labels):
        screen.say("No option has that number here.", "gold")
    elif screen._answers.scene:
        screen._answers.set(labels[index])
    elif row.place is not None:
        screen._drafting.set(row.place, labels[index])


def claim_for_free(screen: "PlayScreen") -> None:
    """Claim that the goal is impossible, if that is true. A false claim is not made, so it costs nothing."""
    position = screen.match.step.position

    def is_true(limits: SearchLimits) -> bool:
        with suppress(Refused):
            after = play(position, moves.Claim(), limits).position
            return after.claimant is not None or after.score.spent != position.score.spent
        return False

    def answer(holds: bool) -> None:
        if holds:
            screen._confirmed(True)
        else:
            screen.say(NOT_SHOWN, "gold")

    screen._worker.start(is_true, answer, Wait("Checking your claim"), screen.failed)
