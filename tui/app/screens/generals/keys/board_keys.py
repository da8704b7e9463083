"""Works out which commands are available on a board, and which ones the footer shows."""

from collections.abc import Collection, Iterable, Mapping
from typing import TYPE_CHECKING

from levels.game import practice
from tui.app.input.keymap import BY_ID, LETTERS, fit
from tui.app.screens.generals.keys.drafting import slides
from tui.app.widgets.board import BoardView
from tui.app.widgets.drawer import PINNED, name_of
from tui.view.board.model import KeyAction
from tui.view.board.numbers import numbers
from tui.view.draw.body import Row

if TYPE_CHECKING:
    from tui.app.screens.generals.board_screen import BoardScreen

MAX_FOOTER_KEYS = 7
"""The most keys in the footer, not counting the arrows."""
_FOOTER_ORDER = {
    "act": -2,
    "next-level": -2,
    "up": -1,
    "hint": 1,
    "claim": 2,
    "story": 3,
    "next-panel": 3,
    "undo": 4,
    "leave": 5,
}
REPLAY_COMMANDS = frozenset(("losing-move", "by-itself"))
"""The commands that only work in a replay."""


def unsupported_commands(screen: "BoardScreen") -> set[str]:
    never = screen.match.never
    ids = {command.id for command in BY_ID.values() if command.needs in never} | REPLAY_COMMANDS
    if practice.refusal(screen.match.step.position) in (practice.NO_SERIES, practice.FULL_SERIES):
        ids.add("move-on")
    if screen.match.level is None:
        ids.add("story")
    scene = screen.view.stage.scene
    rows = (*screen.view.stage.choices.values(), *screen.view.hand.choices.values())
    if not (any(numbers(row.options) for row in rows) or (scene and any(map(scene.jump, range(1, 10))))):
        ids |= {f"panel-{digit}" for digit in range(1, 10)}
    return ids


def enter_label(screen: "BoardScreen") -> str:
    if screen._READ_ONLY:
        return "" if screen.match.refusal("redo") else "next step"
    row = screen.view.selection.row
    if row is None or not enter_picks(screen):
        return ""
    return (row.act or screen.board.act or "confirm") if enter_sends(screen, row) else "choose"


def enter_sends(screen: "BoardScreen", row: Row) -> bool:
    """Whether enter also sends the alternative that it takes. A final answer is only marked at first."""
    level = screen.match.level
    return row.at_once or (bool(screen.board.act) and not (level and level.once))


def enter_picks(screen: "BoardScreen") -> bool:
    """Whether enter takes the selected alternative, so that it never sends another one."""
    row, match = screen.view.selection.row, screen.match
    if row is None or row.place is None or "set" not in screen.board.moves or screen._enter_waits:
        return False
    if row.sets and row.place in match.drafts:
        return row.at_once or match.drafts[row.place].lower() != row.sets.lower()
    return row.at_once or (bool(row.sets) and (not screen.board.act or len(match.batch) == 1))


def inactive_commands(screen: "BoardScreen") -> set[str]:
    board, position = screen.board, screen.match.step.position
    ids = {each.id for each in BY_ID.values() if each.needs is not None and each.needs not in board.moves}
    letters, panels = {letter.key for letter in screen.letters()}, {panel.id for panel in board.panels}
    acts = {
        **{id: name in letters for id, name in LETTERS.items()},
        **dict.fromkeys(("earlier", "later"), "timeline" in panels and len(position.steps) > 1),
        "worlds": "worlds" in panels or position.viewers,
        "search": "chronicle" in panels,
        "story": screen.match.level is not None,
        "move-on": position.may_move_on,
        "timeline": "timeline" in panels,
        "act": (screen._act() or (board.act and "act" not in ids))
        and not (screen.covered and "act" not in ids),
    }
    return (ids - {"act"}) | REPLAY_COMMANDS | {id for id, can in acts.items() if not can}


def _runs_to_the_end(screen: "BoardScreen") -> bool:
    """Whether enter plays a whole run, as it does on a board in columns."""
    level = screen.match.level
    task = level and level.stages[screen.match.stage].task
    return bool(task and task.kind in ("plan", "day") and not screen.match.step.position.claimant)


def footer(screen: "BoardScreen") -> list[tuple[str, str]]:
    """The most relevant (key, label) pairs that fit in the footer."""
    view, idle = screen.view, screen.inactive_commands() | screen.unoffered_commands()
    long, brief = tab_labels(view)
    words = {
        "act": screen._act() or ("run" if _runs_to_the_end(screen) else screen.board.act),
        "next-panel": brief,
        "leave": "close" if view.opened else "",
    }
    close = ["leave"] if view.in_drawer else []
    if screen._READ_ONLY:
        wanted = ["act", "earlier", "losing-move", "by-itself", "next-panel", "consult", *close]
        waiting: set[str] = set()
    else:
        ids = {name: id for id, name in LETTERS.items()}
        letters = {ids[each.key]: each for each in screen.letters() if each.key in ids}
        # A letter key that does the same as enter is omitted.
        words |= {id: (each.words if each.words != words["act"] else "") for id, each in letters.items()}
        arrows = "move" if words["act"] == "choose" else "choose"
        words["up"] = arrows if view.focused_panel and len(view.focused_panel.choices) > 1 else ""
        words["act"] = words["act"] or "submit"
        asks = "consult" if "hint" in screen.unsupported_commands() else "hint"
        row = view.selection.row
        editing = _editing_keys(letters, row, "cycle" not in idle)
        if row and row.undoes:
            editing, words["cycle"] = ["cycle"], "take it back"
        elif row and row.keys and not (row.options or row.sets) and (usual := ids[row.keys[0][0]]) in letters:
            # Space stands for the usual fault.
            editing, words["cycle"] = ["cycle", *(id for id in editing if id != usual)], words[usual]
        elif "letter-k" in letters and not letters["letter-k"].by_row:
            editing = ["cycle", "letter-k"]
        elif row and row.verb:
            words["cycle"] = row.verb
        elif editing == ["cycle"] and slides(view):
            editing, words["right"] = ["right"], "change"
        story = [] if screen._story_line.shows(screen.board.story) else ["story"]
        wanted = ["act", *editing, *close, "up", "move-on", asks, "claim", *story, "next-panel"]
        wanted += ["leave", "forge", "finish", "undo"]
        # These come and go during a turn. Their room is kept, so that they never push another key out.
        waiting = idle & {"act", "undo", *editing}
    shown = [id for id in dict.fromkeys(wanted) if id not in idle - waiting and words.get(id, id)]
    labels = {id: words.get(id, BY_ID[id].words) for id in shown[: MAX_FOOTER_KEYS - 1 + ("up" in shown)]}
    return fitting_keys(screen, labels, long, waiting)


def _editing_keys(letters: Mapping[str, KeyAction], row: Row | None, cycles: bool) -> list[str]:
    """The commands that change the selection. Space stands for the letter keys that only set a value."""
    if row and row.sets and row.at_once and not any(each.by_row for each in letters.values()):
        return ["up"]
    own = [id for id, each in letters.items() if each.completes or each.immediate or not each.label]
    if letters and (own == list(letters) or not cycles):
        return list(letters)
    return [*own, "cycle"]


def fitting_keys(
    screen: "BoardScreen", words: Mapping[str, str], long_tab: str = "", hidden: Collection[str] = ()
) -> list[tuple[str, str]]:
    """The footer for these commands and labels, most important first. It uses long labels if they fit.

    The commands in `hidden` take up room, but are not shown.
    """
    keyring, width = screen.game.keyring, screen.app.size.width - 2
    names = {id: keyring.key(id) for id in words}
    names["right"] = keyring.names["left-right"] if {"left", "right"} & keyring.changed.keys() else "←→"
    symbols = {} if "up" in keyring.changed else {"up": "↑↓" if "right" in words else "↑↓←→"}
    claim, tab = {"claim": "claim it is impossible"}, {"next-panel": long_tab} if long_tab else {}
    brief, move = {"claim": "claim impossible"}, {"up": "move"}

    def line(ids: Iterable[str], labels: Mapping[str, str]) -> list[tuple[str, str]]:
        keys = names | symbols if "up" in labels or "right" in words else names
        ordered = sorted(ids, key=lambda id: _FOOTER_ORDER.get(id, 0))
        return [*((keys[id], labels.get(id, words[id])) for id in ordered), (keyring.key("help"), "help")]

    # From the longest labels to the shortest. A short label for the arrows comes with their symbols.
    choices = [claim | tab, claim | tab | move, claim, brief, brief | move]
    short = {"claim": "impossible"} | move
    if "up" in words:
        choices += [short]
    # These labels say little, so they are used only to keep the key for a claim, the story or tab.
    shortest, go = {"claim": "claim"}, {"act": "go"}
    more = {"next-panel": min(words.get("next-panel", ""), "more", key=len)}
    last_resort = {
        "claim": [shortest, shortest | move],
        "story": [short, shortest | move, shortest | move | go],
        "next-panel": [short, short | go, short | more, shortest | move | more | go],
    }
    ids = list(words)
    while ids:
        # A letter key that may not come up at all gives its room to tab.
        spare = [id for id in ids if id in hidden and id in LETTERS and ids[-1] == "next-panel"]
        for labels in choices + ([] if spare else last_resort.get(ids[-1], [])):
            if fit(keys := line(ids, labels), width) == keys:
                return line((id for id in ids if id not in hidden), labels)
        ids.remove((spare or ids)[-1])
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
