"""The keys with which you edit and run your standing orders."""

from collections.abc import Callable, Sequence
from functools import partial
from itertools import groupby, takewhile
from typing import Final

from engine.checker.setup import Block, Line, Orders
from levels.cards.edits import Edit, move_out
from levels.format.orders.night import MAX_LINES, Night
from levels.format.orders.stages import nights_of
from levels.tasks.orders import Action
from tui.screens.cards._mode import OrdersMode
from tui.screens.cards.menus import CardMenu, Gap, card_keys, card_text
from tui.screens.generals._keys.change_menu import Option
from tui.view._frame.cards.letters import LETTERS, decisive_row
from tui.view.panels.lines import Place
from tui.view.scenes.orders.listing import place_of

EDITS: Final = {
    "add-line": "add",
    "add-above": "add",
    "delete-line": "delete",
    "remove": "delete",
    "line-up": "up",
    "line-down": "down",
    "replace-line": "replace",
}
"""Command id -> the kind of edit that it makes."""
_MENU: Final = {
    "line-up": "Move it up",
    "line-down": "Move it down",
    "add-above": "Add a line above it",
    "add-line": "Add a line below it",
    "replace-line": "Replace it",
    "delete-line": "Delete it",
}
_NO_EDIT: Final = {
    "add": f"A block holds at most {MAX_LINES} lines.",
    "delete": "Select a line to delete it.",
    "replace": "Select a line to replace it.",
    "up": "Nothing can move up here.",
    "down": "Nothing can move down here.",
}


def _usable(night: Night) -> dict[str, str]:
    """Id -> text of each card that fits an open block, in the order of the hand."""
    offered = {line.card for block in night.open for line in night.offered(block)}
    return {id: card_text(night.cards[id]) for id in night.hand if id in offered}


def _dealt(nights: Sequence[Night]) -> dict[str, str]:
    """Map each card offered in these nights, oldest first, to the first card with the same text.

    Retired cards stay, so that the others keep their keys. Two roles may have cards that read alike.
    """
    twins, by_text = dict[str, str](), dict[str, str]()
    for night in nights:
        for id, text in _usable(night).items():
            by_text[text] = twins.setdefault(id, by_text.get(text, id))
    return twins


class Editing(OrdersMode):
    _left_at: tuple[int, Place] | None = None
    """The stage, and the line that the cursor was on when the player last left the orders."""

    @property
    def at_end_of_block(self) -> bool:
        return bool(self._edits("add")) and not self._edits("delete")

    def _edits(self, kind: str) -> list[Edit]:
        """The possible edits at the cursor. Moving a line to another block takes two, so both are returned."""
        wanted = ("delete" if kind == "replace" else kind, *(self._line or ()))
        found = [each for each in self._actions if isinstance(each, Edit) and each[:3] == wanted]
        if not found and kind in ("up", "down") and self._line and self._edits("delete"):
            return move_out(self._scene.night, self._scene.now.orders, *self._line, upwards=kind == "up")
        return found

    def commands(self) -> set[str]:
        """The ids of the commands that do something at the cursor."""
        ids = {id for id, kind in EDITS.items() if self._edits(kind)}
        return ids | {"cycle"} if self._scene.now.phase == "writing" else ids

    def act(self) -> None:
        """Enter runs the orders, which is the action None."""
        self._note_line()
        self._make(None)

    def _note_line(self) -> None:
        if self._line and (cursor := self._view.stage.cursor):
            self._left_at = self._screen.match.stage, cursor

    def switch_pane(self) -> None:
        """Go to the decisive letter of the last run, or back to the line that the player left."""
        scene = self._scene
        self._view.close()
        if self._line and scene.run and self._entries:
            self._note_line()
            self._select((decisive_row(scene.run, self._entries), LETTERS))
        else:
            self._select(self._last_line or scene.first_line)

    @property
    def _last_line(self) -> Place | None:
        """The line that the player left in this stage, if it can still be edited."""
        stage, line = self._left_at or (None, None)
        return line if stage == self._screen.match.stage and line in self._scene.choices() else None

    def run(self, id: str) -> None:
        if self._line is None:
            self.switch_pane()
            if EDITS.get(id) == "add":  # The other keys would change a line that the player has not seen yet.
                self._edit(id)
        elif id != "cycle":
            self._edit(id)
        elif self.at_end_of_block or not self._edits("delete"):
            self._edit("add-line")
        else:
            self._offer_edits(*self._line)

    def _offer_edits(self, block: Block, at: int) -> None:
        """A menu of the selected line's other settings, and of what else can be done with it."""
        night = self._scene.night
        options = [Option(night.text(each.line), partial(self._make, each)) for each in self._edits("change")]
        options += (
            Option(text, partial(self._edit, id), id) for id, text in _MENU.items() if self._edits(EDITS[id])
        )
        self._offer(night.text(self._scene.now.orders[block][at]), options)

    def _edit(self, id: str) -> None:
        edits = self._edits(kind := EDITS[id])
        if not edits:
            self._screen.say(_NO_EDIT[kind], "gold")
        elif kind == "add":
            self._choose_card(edits[0].at + (id == "add-line" and not self.at_end_of_block))
        elif kind == "replace":
            self._choose_card(edits[0].at, edits[0])
        else:
            self._make(*edits)

    def _choose_card(self, at: int, replaced: Edit | None = None) -> None:
        """Asks for a card, and then for its setting. `replaced` deletes the line that makes way for it."""
        assert self._line is not None
        night, block, first = self._scene.night, self._line[0], [replaced] if replaced else []
        orders = replaced.applied_to(self._scene.now.orders) if replaced else self._scene.now.orders
        gap = Gap(night.headings[block], [night.text(each) for each in orders[block]], at, not replaced)
        offered, below = night.offered(block), self._screen.size.height - self._view.stage.region.bottom
        level = self._screen.match.level
        twins = _dealt([*(nights_of(level)[: night.number - 1] if level else ()), night])
        hand = list(dict.fromkeys(twins.values()))
        cards = [list(own) for _, own in groupby(offered, lambda line: line.card)]
        cards.sort(key=lambda own: hand.index(twins[own[0].card]))
        keys = card_keys([twins[own[0].card] for own in cards], hand)
        texts = [card_text(night.cards[own[0].card]) for own in cards]
        others = [text for text in _usable(night).values() if text not in texts]

        def ask(menu: CardMenu, then: Callable[[int], None], back: Callable[[], None]) -> None:
            self._screen.app.push_screen(menu, lambda n: back() if n is None else then(n))

        def add(line: Line) -> None:
            self._make(*first, Edit("add", block, gap.at, line))

        def choose_setting(card: int) -> None:
            if len(own := cards[card]) == 1:
                add(own[0])
            else:
                menu = CardMenu("Choose its setting", gap, [night.text(each) for each in own], below)
                ask(menu, lambda n: add(own[n]), choose_card)

        def choose_card() -> None:
            menu = CardMenu("Choose a card", gap, texts, below, keys, others)
            ask(menu, choose_setting, lambda: None)

        choose_card()

    def select_change(self, before: Orders) -> None:
        """After an undo, select the first line that differs."""
        night, orders = self._scene.night, self._scene.now.orders
        block = next((each for each in night.open if orders[each] != before[each]), None)
        if block and self._scene.now.phase == "writing":
            same = takewhile(lambda pair: pair[0] == pair[1], zip(orders[block], before[block], strict=False))
            self._select(place_of(night, block, len(list(same))))

    def _follow(self, action: Action) -> None:
        """Keep the cursor on the line that was edited."""
        scene = self._scene
        if isinstance(action, Edit):
            last = max(0, len(scene.now.orders[action.block]) - 1)
            self._select(place_of(scene.night, action.block, min(action.target, last)))
        elif (line := self._last_line) and self._screen.takes_moves:
            self._select(line)
        else:
            super()._follow(action)
