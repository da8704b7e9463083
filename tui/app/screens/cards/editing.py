"""The keys with which you edit and run your standing orders."""

from dataclasses import replace
from functools import partial
from itertools import takewhile
from typing import Final

from engine.language.setup import Block, Line, Orders
from levels.cards.edits import Edit, move_out
from levels.format.orders.night import MAX_LINES
from levels.key_text import KeyText, template
from levels.tasks.orders import Action
from tui.app.screens.cards.mode import OrdersMode
from tui.view.board.cards.orders import Card, blocks_in_order, dealt_to, spare_cards
from tui.view.draw.lines import Place
from tui.view.stages.scenes.orders.listing import place_of
from tui.view.stages.scenes.orders.scene import OrdersScene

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
_NO_EDIT: Final = {
    "add": "This block has no spare card.",
    "delete": "There is no line to take out.",
    "replace": "No other card fits here.",
    "up": "Nothing can move up here.",
    "down": "Nothing can move down here.",
}


class Editing(OrdersMode):
    _swapped: Line | None = None
    """The line that space is taking out."""
    _newest: tuple[Block, int, list[str]] | None = None
    """The line of the card that was last added and selected, and the cards of its block."""

    def newest(self, scene: OrdersScene) -> Place | None:
        """That line, until its block changes. The next card goes below it, so cards stay in the order given."""
        if self._newest and scene.now.phase == "writing":
            block, at, cards = self._newest
            if block in scene.night.open and [each.card for each in scene.now.orders[block]] == cards:
                return place_of(scene.night, block, at)
        return None

    @property
    def _open_line(self) -> tuple[Block, int] | None:
        line = self._line
        return (
            line if line and self._scene.now.phase == "writing" and line[0] in self._scene.night.open else None
        )

    def _edits(self, id: str) -> list[Edit]:
        """What a command does at the cursor.

        Space turns a line's setting, or else swaps its card for the next spare one, or else takes it out.
        """
        if self._open_line is None:
            return []
        (block, at), night, orders = self._open_line, self._scene.night, self._scene.now.orders
        kind, lines = EDITS.get(id, "change"), orders[block]
        spare = [each.line for each in self._spare]
        is_slot = at >= len(lines)
        if kind == "add" or (is_slot and kind in ("change", "replace")):
            return self._added(block, at + (id == "add-line" and not is_slot), spare[0]) if spare else []
        if is_slot:
            return []
        line, settings = lines[at], len(night.cards[lines[at].card].settings)
        if kind == "change" and settings > 1:
            return [Edit("change", block, at, Line(line.card, (line.setting + 1) % settings))]
        if kind in ("change", "replace"):
            dealt = [each.card for each, _ in dealt_to(night, block)]
            start = dealt.index(line.card) if line.card in dealt else 0
            others = sorted(
                (e for e in spare if e.card != line.card), key=lambda e: dealt.index(e.card) < start
            )
            swap = [Edit("delete", block, at, line), *(Edit("add", block, at, each) for each in others[:1])]
            return swap if others or kind == "change" else []
        actions = self._task.actions(self._scene.now)
        found = [each for each in actions if isinstance(each, Edit) and each[:3] == (kind, block, at)]
        as_shown = replace(night, headings={each: night.headings[each] for each in blocks_in_order(night)})
        return found or move_out(as_shown, orders, block, at, upwards=kind == "up")

    def _added(self, block: Block, at: int, line: Line) -> list[Edit]:
        return [Edit("add", block, at, line)] if len(self._scene.now.orders[block]) < MAX_LINES else []

    @property
    def cycle_label(self) -> str:
        """What space does at the cursor."""
        kinds = tuple(each.kind for each in self._edits("cycle"))
        return {("add",): "add", ("delete",): "remove", ("delete", "add"): "swap"}.get(kinds, "change")

    def commands(self) -> set[str]:
        """The ids of the commands that do something at the cursor."""
        return {id for id in (*EDITS, "cycle") if self._edits(id)}

    def act(self) -> None:
        """Enter runs the orders, which is the action None."""
        self._make(None)

    def run(self, id: str) -> None:
        if edits := self._edits(id):
            self._swapped = edits[0].line if edits[0].kind == "delete" and id == "cycle" else None
            self._make(*edits)
        else:
            self._screen.say(_NO_EDIT[EDITS.get(id, "replace")], "gold")

    @property
    def _spare(self) -> list[Card]:
        board, line = self._board, self._open_line
        return spare_cards(board.night, board.now.orders, line[0], board.opening) if line else []

    def press_digit(self, key: str) -> None:
        if card := next((each for each in self._spare if each.key == key), None):
            self._play(card)
        else:
            self._screen.say(f"This block has no spare card {key}.", "gold")

    def choose(self, index: int) -> None:
        """Play the spare card with this index."""
        for card in self._spare[index : index + 1]:
            self._play(card)

    def _play(self, card: Card) -> None:
        """Put a card above the selected line, which stays selected unless the card has a setting to choose.

        A setting goes into its card's line.
        """
        assert self._open_line is not None
        (block, at), orders = self._open_line, self._scene.now.orders
        if same := [
            n for n, each in enumerate(orders[block]) if each.card == card.line.card and card.is_setting
        ]:
            change = Edit("change", block, at if at in same else same[0], card.line)
            self._make(change, then=partial(self._select_line, block, at))
            return
        at += self._view.stage.cursor == self.newest(self._scene)
        if added := self._added(block, at, card.line):
            is_final = card.is_setting or len(self._scene.night.cards[card.line.card].settings) < 2
            cards = [each.card for each in orders[block]]
            self._newest = None if is_final else (block, at, [*cards[:at], card.line.card, *cards[at:]])
            self._make(*added, then=partial(self._select_line, block, at + is_final))

    def select_change(self, before: Orders) -> None:
        """After an undo, select the first line that differs."""
        orders = self._scene.now.orders
        block = next((each for each in self._scene.night.open if orders[each] != before[each]), None)
        if block and self._scene.now.phase == "writing":
            same = takewhile(lambda pair: pair[0] == pair[1], zip(orders[block], before[block], strict=False))
            self._select_line(block, len(list(same)))

    def _select_line(self, block: Block, at: int) -> None:
        """Select a line, or the last position of its block."""
        places = (place_of(self._scene.night, block, each) for each in range(at, -1, -1))
        if place := next((each for each in places if each in self._scene.choices()), None):
            self._select(place)

    def _follow(self, action: Action) -> None:
        """Keep the cursor on the line that was edited. A run leaves it where it is."""
        if isinstance(action, Edit):
            self._select_line(action.block, action.target)
            if line := self._swapped:
                self._swapped, card = None, self._scene.night.text(line)
                self._screen.say(
                    KeyText(f"“{template(card)}” is a spare card now. {{Undo}} brings it back."), "gold"
                )
