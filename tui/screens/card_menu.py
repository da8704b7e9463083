"""The menu of cards for a new line of standing orders. It shows where the line will go."""

from collections.abc import Sequence
from dataclasses import dataclass

from textual import events
from textual.app import ComposeResult
from textual.containers import VerticalScroll
from textual.geometry import Size
from textual.widgets import Static

from levels.format.orders.night import Card
from tui.look.rich_text import keys_line
from tui.screens.menu import Menu
from tui.screens.window import titled_box
from tui.view.panels.glyphs import spell
from tui.view.panels.lines import InkLine, fit, wrap
from tui.widgets.choice_list import Choices
from tui.widgets.drawn import Drawn

_MARGINS = 12
"""The columns of the frame, the cursor, the hanging indent and the scrollbar."""
_FRAME = 7
"""The rows of the frame, the gap and the keys."""
_OTHERS = "Tonight's other cards, which do not fit this block:"


@dataclass
class Gap:
    """The place for a new line: before index `at` of a block's `lines`. A replacement is not `movable`."""

    heading: str
    lines: Sequence[str]
    at: int
    movable: bool


def card_text(card: Card) -> str:
    """A card with all of its settings."""
    return card.text.replace("[…]", f"[{' | '.join(card.settings)}]")


class CardMenu(Menu):
    """Left and right move the `gap`. The last `uncovered` rows of the screen stay in view.

    The `others` are the rest of tonight's cards. They are listed below the options, and cannot be chosen.
    """

    BINDINGS = [("left", "shift(-1)", "earlier"), ("right", "shift(1)", "later")]

    def __init__(self, gap: Gap, options: Sequence[str], uncovered: int, others: Sequence[str] = ()) -> None:
        super().__init__(f"{gap.heading}:", options, "add" if gap.movable else "replace")
        self.gap, self._uncovered, self._others = gap, uncovered, others
        if gap.movable and gap.lines:
            self.KEYS = (self.KEYS[0], ("↑↓", "choose"), ("←→", "earlier or later"), self.KEYS[-1])

    def compose(self) -> ComposeResult:
        glyphs = self.game.glyphs
        with titled_box(spell(self._title, glyphs)) as box:
            box.styles.max_height = self.game.size.height - self._uncovered
            yield Drawn(self._draw_gap, "place")
            with VerticalScroll(can_focus=False):
                yield Choices(self._wrapped(self.game.size.width), ascii=self.game.ascii)
                if self._others:
                    yield Static(self._other_cards(self.game.size), id="others", markup=False)
            yield Static(keys_line(*((spell(key, glyphs), text) for key, text in self.KEYS)), classes="keys")

    def _wrapped(self, width: int) -> tuple[str, ...]:
        return tuple(
            "\n  ".join(wrap(spell(each, self.game.glyphs), width - _MARGINS)) for each in self.options
        )

    def _other_cards(self, size: Size) -> str:
        """One card in each row if the menu has room for that, or else as many as fit."""
        glyphs, width = self.game.glyphs, size.width - _MARGINS
        cards = [spell(each, glyphs) for each in self._others]
        free = (
            size.height - self._uncovered - _FRAME - sum(e.count("\n") + 1 for e in self._wrapped(size.width))
        )
        rows = [_OTHERS]
        for card in cards:
            joined = f"{rows[-1]}  {glyphs.dot}  {card}"
            if len(cards) >= free and rows[1:] and len(joined) <= width:
                rows[-1] = joined
            else:
                rows.append("\n    ".join(wrap(card, width)))
        return "\n  ".join(rows)

    def on_resize(self, event: events.Resize) -> None:
        self.query_one(".dialog").styles.max_height = event.size.height - self._uncovered
        choices = self.query_one(Choices)
        choices.options = self._wrapped(event.size.width)
        choices.draw()
        for others in self.query("#others").results(Static):
            others.update(self._other_cards(event.size))

    def _draw_gap(self, width: int, height: int) -> list[InkLine]:
        """The selected card between the lines that will be above and below it."""
        glyphs, lines, at = self.game.glyphs, self.gap.lines, self.gap.at
        digits = len(str(len(lines) + 1)) + 1
        above = f"   {at:<{digits}}{lines[at - 1]}" if at else "     (top of the block)"
        new = f" + {at + 1:<{digits}}{self.options[self.query_one(Choices).cursor]}"
        below = f"   {at + 2:<{digits}}{lines[at]}" if at < len(lines) else "     (end of the block)"
        rows = (above, "muted"), (new, "gold"), (below, "muted"), (glyphs.rule * width, "line")
        return [((fit(spell(text, glyphs), width, glyphs), style),) for text, style in rows]

    def action_move(self, step: int) -> None:
        super().action_move(step)
        if self._others:
            # The cursor never reaches the other cards, so the list scrolls ahead of it.
            above = self.query_one(Choices).cursor_region.y - 1
            self.query_one(VerticalScroll).scroll_to(y=max(0, above), animate=False)
        self.query_one(Drawn).refresh()

    def action_shift(self, step: int) -> None:
        if self.gap.movable:
            self.gap.at = max(0, min(self.gap.at + step, len(self.gap.lines)))
            self.query_one(Drawn).refresh()
