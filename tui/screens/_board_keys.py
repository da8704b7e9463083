"""Works out which commands are available on a board, and which ones the footer shows."""

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING

from tui.input.keymap import BY_ID, LETTERS, fit
from tui.widgets.board import BoardView
from tui.widgets.drawer import PINNED, name_of

if TYPE_CHECKING:
    from tui.screens.board_screen import BoardScreen

MAX_FOOTER_KEYS = 6
_FOOTER_ORDER = {"act": -2, "next-level": -2, "up": -1, "hint": 1, "claim": 2, "next-panel": 3, "leave": 4}
REPLAY_COMMANDS = frozenset(("losing-move", "by-itself"))
"""The commands that only work in a replay."""


def inactive_commands(screen: "BoardScreen") -> set[str]:
    board, position = screen.board, screen.match.step.position
    ids = {each.id for each in BY_ID.values() if each.needs is not None and each.needs not in board.moves}
    letters, panels = {letter.key for letter in screen.letters()}, {panel.id for panel in board.panels}
    acts = {
        **{id: name in letters for id, name in LETTERS.items()},
        **dict.fromkeys(("earlier", "later"), "timeline" in panels and len(position.steps) > 1),
        "worlds": "worlds" in panels or position.viewers,
        "search": "chronicle" in panels,
        "timeline": "timeline" in panels,
        "act": (screen._act() or (board.act and "act" not in ids))
        and not (screen.covered and "act" not in ids),
    }
    return (ids - {"act"}) | REPLAY_COMMANDS | {id for id, can in acts.items() if not can}


def footer(screen: "BoardScreen") -> list[tuple[str, str]]:
    """The most relevant (key, label) pairs that fit in the footer."""
    view, idle = screen.view, screen.inactive_commands()
    ids = {name: id for id, name in LETTERS.items()}
    letters = {ids[each.key]: each for each in screen.letters() if ids.get(each.key, "") not in {"", *idle}}
    long, brief = tab_labels(view)
    words = {id: letter.words for id, letter in letters.items()} | {
        "act": screen._act() or screen.board.act, "next-panel": brief, "leave": "close" if view.opened else "",
    }  # fmt: skip
    if "act" not in idle:
        # Omit a letter key that does the same as enter.
        words |= {id: "" for id in letters if words[id] == words["act"]}
    panel = view.focused_panel
    arrows = "move" if words["act"] == "choose" else "choose"
    words["up"] = arrows if panel and len(panel.choices) > 1 else ""
    if screen._READ_ONLY:
        wanted = [
            "act",
            "earlier",
            "losing-move",
            "by-itself",
            "next-panel",
            "consult",
            *["leave"] * view.in_drawer,
        ]
    else:
        rest = ["act", "claim", "next-panel", "leave", "hint", "undo", "forge", "finish"]
        # Undo keeps its slot, so that the first move does not rearrange the line.
        rest = [id for id in rest if id == "undo" or (id not in idle and words.get(id, id))]
        own = [id for id, each in letters.items() if each.completes or each.immediate or not each.label]
        crowded = len(letters) + len(rest) >= MAX_FOOTER_KEYS and "cycle" not in idle and own != list(letters)
        values = [*own, "cycle"] if crowded or not letters else list(letters)
        wanted = [*values, *rest, *["consult"] * ("hint" in screen.unsupported_commands()), "up"]

    chosen = [id for id in wanted if id not in idle and words.get(id, id)][: MAX_FOOTER_KEYS - 1]
    return fitting_keys(screen, {id: words.get(id, BY_ID[id].words) for id in chosen}, long)


def fitting_keys(screen: "BoardScreen", words: Mapping[str, str], long_tab: str = "") -> list[tuple[str, str]]:
    """The footer for these commands and labels, most important first. It uses long labels if they fit."""
    keyring, width = screen.game.keyring, screen.app.size.width - 2
    claim, tab = {"claim": "claim it is impossible"}, {"next-panel": long_tab} if long_tab else {}

    def line(ids: Iterable[str], longer: Mapping[str, str]) -> list[tuple[str, str]]:
        ordered = sorted(ids, key=lambda id: _FOOTER_ORDER.get(id, 0))
        return [
            *((keyring.key(id), longer.get(id, words[id])) for id in ordered),
            (keyring.key("help"), "help"),
        ]

    ids = list(words)
    for count in range(len(ids), 0, -1):
        for longer in (claim | tab, claim, {"claim": "claim impossible"}):
            if fit(keys := line(ids[:count], longer), width) == keys:
                return keys
    return line((), {})


def tab_labels(view: BoardView) -> tuple[str, str]:
    """The long and short footer labels for the tab key."""
    stop, pages = view.next_stop, view.drawer.pages
    if stop not in pages:
        name = "details" if stop == "#hand" else "back" if pages else ""
        return (f"{name}, {name_of(next(iter(pages.values())))}" if stop == "#hand" and pages else name), name
    name = name_of(pages[stop])
    brief = name if len(name) <= 10 else "more"
    if stop == view.drawer.unread:
        return f"{name} (new)", brief
    if stop in PINNED and not view.drawer.page:
        return "/".join(name_of(pages[id]) for id in pages if id in PINNED), name
    return name, brief
