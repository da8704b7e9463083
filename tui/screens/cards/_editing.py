"""The keys with which you edit and run your standing orders."""

from dataclasses import replace
from itertools import takewhile
from typing import Final

from engine.checker.setup import Block, Line, Orders
from levels.cards.edits import Edit, move_out
from levels.format.orders.night import MAX_LINES
from levels.key_text import KeyText, template
from levels.tasks.orders import Action
from tui.screens.cards._mode import OrdersMode
from tui.view._columns.cards.orders import Card, blocks_in_order, cards_for, spare_cards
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
_NO_EDIT: Final = {
    "add": "This block has no spare card.",
    "delete": "There is no line to take out.",
    "replace": "No other card fits here.",
    "up": "Nothing can move up here.",
    "down": "Nothing can move down here.",
}


class Editing(OrdersMode):
    _left_at: tuple[int, Place] | None = None
    """The stage, and the line that the cursor was on when the player last left the orders."""
    _swapped: Line | None = None
    """The line that space is taking out."""
    _gap: tuple[Orders, Block, int] | None = None
    """The orders after a line was taken out, and where it was."""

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
        spare = [each.line for each in spare_cards(night, orders, block)]
        if kind == "add" or (not lines and kind in ("change", "replace")):
            return self._added(block, at + (id == "add-line" and bool(lines)), spare[0]) if spare else []
        if not lines:
            return []
        line, settings = lines[at], len(night.cards[lines[at].card].settings)
        if kind == "change" and settings > 1:
            return [Edit("change", block, at, Line(line.card, (line.setting + 1) % settings))]
        if kind in ("change", "replace"):
            dealt = [each.line.card for each in cards_for(night, block)]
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

    def commands(self) -> set[str]:
        """The ids of the commands that do something at the cursor."""
        return {id for id in (*EDITS, "cycle") if self._edits(id)}

    def act(self) -> None:
        """Enter runs the orders, which is the action None."""
        self._left_at = None
        if self._screen.match.run.picks:
            self._note_line()
        self._make(None)

    def _note_line(self) -> None:
        if self._line and (cursor := self._view.stage.cursor):
            self._left_at = self._screen.match.stage, cursor

    def switch_pane(self) -> None:
        """Go to the decisive letter of the last run, or back to the line that the player left."""
        self._view.close()
        if self._line and (row := self._board.decisive_row):
            self._note_line()
            self._select(row)
        else:
            self._select(self._last_line or self._scene.first_line)

    @property
    def _last_line(self) -> Place | None:
        """The line that the player left in this stage, if it can still be edited."""
        stage, line = self._left_at or (None, None)
        return line if stage == self._screen.match.stage and line in self._scene.choices() else None

    def run(self, id: str) -> None:
        if edits := self._edits(id):
            self._swapped = edits[0].line if edits[0].kind == "delete" and id == "cycle" else None
            self._make(*edits)
        else:
            self._refuse(_NO_EDIT[EDITS.get(id, "replace")])

    def _refuse(self, why: str) -> None:
        if self._line is None:
            why = KeyText("You can change only your orders, at the right. {Next-panel} leads there.")
        self._screen.say(why if self._open_line or not self._line else "These orders are fixed.", "gold")

    def press_digit(self, key: str) -> None:
        """A card's digit works even if the block has that card already."""
        cards = cards_for(self._scene.night, self._open_line[0]) if self._open_line else ()
        if card := next((each for each in cards if each.key == key), None):
            self._play(card)
        else:
            self._refuse(f"This block has no card {key}.")

    def choose(self, index: int) -> None:
        """Play the spare card with this index."""
        if self._open_line:
            self._play(list(spare_cards(self._scene.night, self._scene.now.orders, self._open_line[0]))[index])

    def _play(self, card: Card) -> None:
        """Put a card below the selected line, or where one was just taken out.

        A setting goes into the line that has its card.
        """
        assert self._open_line is not None
        (block, at), orders = self._open_line, self._scene.now.orders
        same = [n for n, each in enumerate(orders[block]) if each.card == card.line.card and card.is_setting]
        if same and card.line in orders[block]:
            self._screen.say("That line is there already.", "gold")
        elif same:
            self._make(Edit("change", block, at if at in same else same[0], card.line))
        elif added := self._added(
            block, at + bool(orders[block] and self._gap != (orders, block, at)), card.line
        ):
            self._make(*added)
        else:
            self._screen.say(f"A block holds at most {MAX_LINES} lines.", "gold")

    def select_change(self, before: Orders) -> None:
        """After an undo, select the first line that differs."""
        orders = self._scene.now.orders
        block = next((each for each in self._scene.night.open if orders[each] != before[each]), None)
        if block and self._scene.now.phase == "writing":
            same = takewhile(lambda pair: pair[0] == pair[1], zip(orders[block], before[block], strict=False))
            self._select_line(block, len(list(same)))

    def _select_line(self, block: Block, at: int) -> None:
        last = max(0, len(self._scene.now.orders[block]) - 1)
        self._select(place_of(self._scene.night, block, min(at, last)))

    def _follow(self, action: Action) -> None:
        """Keep the cursor on the line that was edited. A run takes it to the line that is to blame.

        After the first run, that happens only if the two lines do not fit on the screen together.
        """
        if isinstance(action, Edit):
            self._select_line(action.block, action.target)
            self._gap = (
                (self._scene.now.orders, action.block, action.target) if action.kind == "delete" else None
            )
            if line := self._swapped:
                self._swapped, card = None, self._scene.night.text(line)
                self._screen.say(
                    KeyText(f"“{template(card)}” is a spare card now. {{Undo}} brings it back."), "gold"
                )
        elif (place := self._last_line) and self._screen.takes_moves:
            self._select(place)
            if self._board.blamed and not self._view.stage.has_in_view(self._scene.first_line):
                self._select(self._scene.first_line)
        else:
            super()._follow(action)
