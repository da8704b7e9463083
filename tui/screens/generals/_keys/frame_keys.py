"""The footer and the tab key of a board that has the frame. They are the same in every level."""

from typing import TYPE_CHECKING, Final

from tui.view._frame.layout import WIDE
from tui.widgets.drawer import name_of

if TYPE_CHECKING:
    from tui.screens.generals.play import PlayScreen

_FOR_REFERENCE: Final = ("goal", "story", "facts", "dawn")
"""Pages that only repeat the board or the story. Tab passes them by, and shift+tab opens them."""


def footer(screen: "PlayScreen", tab: str, more: dict[str, str]) -> list[tuple[str, str]]:
    """The usual keys, and as many `more` as fit."""
    keyring, unsupported = screen.game.keyring, screen.unsupported_commands()
    asks = "consult" if "hint" in unsupported else "hint"
    usual = {"act": "run", "up": "move", "cycle": "change", "next-panel": tab, "undo": "undo"}
    usual |= {asks: "hint" if asks == "hint" else "oracle", "story": "story"}
    idle = screen.inactive_commands()
    labels = {id: text for id, text in usual.items() if text and id not in unsupported}
    labels |= {id: text for id, text in more.items() if id not in idle}
    names = {id: keyring.key(id) for id in labels} | ({} if "up" in keyring.changed else {"up": "↑↓"})
    keys, help_key = [(names[id], text) for id, text in labels.items()], (keyring.key("help"), "help")
    while sum(len(f"{key} {text}  ") for key, text in (*keys, help_key)) > screen.app.size.width:
        keys.pop()
    return [*keys, help_key]


def next_page(screen: "PlayScreen") -> str:
    """The id of the first page that has more to say than the frame; "" if there is none."""
    drawer = screen.view.drawer
    pages = [id for id in drawer.pages if id not in _FOR_REFERENCE]
    return drawer.unread if drawer.unread in pages else next(iter(pages), "")


def _can_swap(screen: "PlayScreen") -> bool:
    """Orders need no swap on a wide screen, or while the cursor is in them."""
    return screen.app.size.width < WIDE and not (screen._orders and screen._orders.is_editing)


def tab_label(screen: "PlayScreen") -> str:
    stage = screen.view.stage
    if _can_swap(screen) and not stage.swapped:
        return "Orders"
    if page := next_page(screen):
        return name if len(name := name_of(screen.view.drawer.pages[page])) <= 8 else "more"
    return "scene" if stage.swapped else ""


def next_pane(screen: "PlayScreen") -> None:
    """Give Orders the room. Then give it back, and go on to the drawer's pages."""
    stage = screen.view.stage
    if _can_swap(screen) and not stage.swapped:
        stage.swap(True)
    elif page := next_page(screen):
        stage.swap(False)
        screen.view.open_page(page)
    elif stage.swapped:
        stage.swap(False)
    else:
        screen.say("Everything is on the screen already.", "muted")
        return
    screen.cursor_moved()
