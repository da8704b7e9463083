"""The keys with which you edit and run your standing orders."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import Final

from levels.format.orders.night import MAX_LINES
from levels.standing_orders.edits import Edit, move_out, next_setting, replacements
from levels.tasks.orders import Action
from tui.input.keymap import BY_ID
from tui.screens._orders_mode import OrdersMode
from tui.screens.menu import Menu
from tui.view.scenes.orders.listing import place_of

EDITS: Final = {
    "add-line": "add",
    "remove": "delete",
    "cycle": "change",
    "line-up": "up",
    "line-down": "down",
    "replace-line": "replace",
}
"""Command id -> the kind of edit that it makes."""
_NO_EDIT: Final = {
    "add": f"A block holds at most {MAX_LINES} lines.",
    "delete": "Select a line to delete it.",
    "replace": "Select a line to replace it.",
    "change": "This line has no setting in [brackets].",
    "up": "Nothing can move up here.",
    "down": "Nothing can move down here.",
}


class Editing(OrdersMode):
    @property
    def at_end_of_block(self) -> bool:
        return bool(self._edits("add")) and not self._edits("delete")

    def _edits(self, kind: str) -> list[Edit]:
        """The possible edits at the cursor. For a line that leaves its block, the two that it takes."""
        wanted = ("delete" if kind == "replace" else kind, *(self._line or ()))
        found = [each for each in self._actions if isinstance(each, Edit) and each[:3] == wanted]
        if not found and kind in ("up", "down") and self._line and self._edits("delete"):
            return move_out(self._scene.night, self._scene.now.orders, *self._line, upwards=kind == "up")
        return found

    def labels(self) -> dict[str, str]:
        scene, words = self._scene, self._scene.night.words
        if scene.now.phase == "invited":
            return {"act": f"be {words.enemy}", "up": "select"}
        if self._task.is_exhausted(scene.now):
            return {"act": "see why", "up": "select" if self._line else "step through"}
        if self._line is None:
            return {
                "act": "edit the orders",
                "up": "step through",
                "right": "line by line",
                "last-run": "orders",
            }
        last_run = {"last-run": "last run"} if scene.run else {}
        if self.at_end_of_block:
            return {"act": "add a line", "up": "select", **last_run}
        keys = {id: BY_ID[id].words for id, kind in EDITS.items() if self._edits(kind)}
        return {"act": "run", **keys, **(last_run or {"up": "select"})}

    def act(self) -> None:
        if self._task.is_exhausted(self._scene.now):
            self._make(None)
        elif self._line is None:
            self._switch_view()
        elif self.at_end_of_block:
            self._edit("add")
        else:
            self._make(None)

    def run(self, id: str) -> None:
        if id == "last-run" or self._line is None:
            self._switch_view()
        else:
            self._edit("add" if id == "cycle" and self.at_end_of_block else EDITS[id])

    def _edit(self, kind: str) -> None:
        night, edits = self._scene.night, self._edits(kind)
        if not edits:
            self._screen.say(_NO_EDIT[kind], "gold")
        elif kind == "change":
            self._make(next_setting(edits, self._scene.now.orders))
        elif kind == "add":
            self._choose_card(edits)
        elif kind == "replace":
            self._choose_card(replacements(night, edits[0].block, edits[0].at), *edits)
        else:
            self._make(*edits)

    def _choose_card(self, additions: Sequence[Edit], *first: Edit) -> None:
        """Asks for a card, and then for its setting. The edits in `first` come before the chosen one."""
        night = self._scene.night
        title = f"{night.headings[additions[0].block]}: new line {additions[0].at + 1}"

        def ask(texts: list[str], then: Callable[[int], None], back: Callable[[], None] = lambda: None) -> None:
            menu = Menu(title, texts, "replace" if first else "add").add_class("-top")
            self._screen.app.push_screen(menu, lambda at: back() if at is None else then(at))

        def choose_setting(card: int) -> None:
            own = [each for each in additions if each.line.card == ids[card]]
            if len(own) == 1:
                self._make(*first, own[0])
            else:
                back = partial(self._choose_card, additions, *first)
                ask([night.text(each.line) for each in own], lambda at: self._make(*first, own[at]), back)

        ids = list(dict.fromkeys(each.line.card for each in additions))
        ask([night.cards[id].text for id in ids], choose_setting)

    def _follow(self, action: Action) -> None:
        """Keep the cursor on the line that was edited."""
        scene = self._scene
        if isinstance(action, Edit):
            last = max(0, len(scene.now.orders[action.block]) - 1)
            self._select(place_of(scene.night, action.block, min(action.target, last)))
        else:
            super()._follow(action)
