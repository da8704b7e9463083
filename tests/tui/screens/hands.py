"""The two ways to work a board: with the arrows, space, enter and tab, or with the mouse."""

from collections.abc import Iterator
from unittest.mock import patch

from tui.screens.cards.menus import BlockMenu
from tui.screens.window import Dialog
from tui.view._frame.description import SELECT_ONLY, Button
from tui.view.panels.lines import Place
from tui.widgets.choice_list import Choices
from tui.widgets.clickable_footer import KeyLine
from tui.widgets.drawn import Drawn
from tui.widgets.panel import PanelView

ARROWS = {"down": (0, 1), "right": (1, 0), "up": (0, -1), "left": (-1, 0)}


def routes(view: PanelView) -> Iterator[tuple[Place, list[str]]]:
    """Each place that the arrows reach from the cursor, nearest first, with the keys that lead there."""
    queue, seen = [(view.cursor, [])] if view.cursor else [], {view.cursor, None}
    trails = {view.cursor: getattr(view, "_trail", ())}
    for at, keys in queue:
        yield at, keys
        # A copy of the view would have no size, on which the layout depends.
        with patch.multiple(view, create=True, _cursor=at, _trail=trails[at]):
            for key, direction in ARROWS.items():
                if (target := view.neighbour(*direction)) not in seen:
                    seen.add(target)
                    trails[target] = view.trail_after(*direction) if hasattr(view, "trail_after") else ()
                    queue.append((target, [*keys, key]))


class Keys:
    def __init__(self, you) -> None:
        self.you = you

    async def key(self, name: str) -> None:
        await self.you.strike(name)

    async def run(self) -> None:
        await self.key("enter")

    async def select(self, at: Place) -> None:
        """Move the cursor there. If that is in the other pane, tab leads to it."""
        for _ in range(2):
            if (keys := next((keys for to, keys in routes(self.you.panel) if to == at), None)) is not None:
                return await self.you.strike(*keys)
            await self.key("tab")
        raise AssertionError(f"No key leads to {at}:\n{self.you.shown()}")

    async def change(self, at: Place) -> None:
        await self.select(at)
        await self.key("space")

    async def pick(self, index: int) -> None:
        """Choose an option of the menu that is open."""
        await self.you.settled()
        menu = self.you.screen
        cursor = menu.cursor if isinstance(menu, BlockMenu) else menu.query_one(Choices).cursor
        await self.you.strike(*["down"] * ((index - cursor) % len(menu.options)), "enter")

    async def set_part(self, row: int, value: int) -> None:
        """Choose a value in the dialog for a lie."""
        dialog = self.you.screen
        part = dialog.parts[row]
        down, right = (row - dialog.row) % len(dialog.parts), (value - part.chosen) % len(part.values)
        await self.you.strike(*["down"] * down, *["right"] * right)

    async def claim(self) -> None:
        """Claim that the goal is impossible. The frame's button takes that claim once a try has failed."""
        you, buttons = self.you, {Button.for_command(id, "").at for id in ("claim", "no-orders")}
        if at := next(iter(buttons & you.board.stage.choices.keys()), None):
            is_cards = you.match.level.has_nights
            if not you.match.step.position.has_failed and getattr(you.match.run.model, "is_revised", False):
                await self.run()
                await you.settled()
            if is_cards or you.match.step.position.has_failed:
                await self.change(at)
                await you.settled()
                await self.run()
                return
        await you.press("i enter")


class Mouse(Keys):
    """Uses nothing but single clicks on what is visible."""

    async def click(self, x: int, y: int) -> None:
        widget, region = self.you.screen.get_widget_at(x, y)
        await self.you.pilot.click(widget, offset=(x - region.x, y - region.y))
        await self.you.settled()

    async def key(self, name: str) -> None:
        await self.you.settled()
        screen = self.you.screen
        if isinstance(screen, Dialog):
            cells = ((x, y) for y in reversed(range(screen.size.height)) for x in range(screen.size.width))
            await self.click(*next(at for at in cells if screen.get_style_at(*at).meta.get("key") == name))
            return
        line = screen.query_one(KeyLine)
        column = next((x for x in range(line.content_size.width) if line.key_at(x) == name), None)
        assert column is not None, f"The footer has no {name}:\n{self.you.shown()}"
        await self.click(line.content_region.x + column, line.content_region.y)

    async def select(self, at: Place) -> None:
        raise AssertionError("A click changes what it selects.")

    async def change(self, at: Place) -> None:
        """Click it. If it is out of view, clicks on the count of hidden rows bring it in."""
        view = self.you.board.stage
        for _ in range(len(view.choices) + 1):
            await self.you.settled()
            spots = [each for each in view._drawing.spots if each.node is None]
            visible = [each for each in spots if each.at == at and each.sets != SELECT_ONLY]
            paging = [each for each in spots if each.sets == SELECT_ONLY]
            assert visible or paging, f"{at} cannot be clicked:\n{self.you.shown()}"
            spot = visible[-1] if visible else min(paging, key=lambda each: abs(each.at[0] - at[0]))
            await self.click(view.content_region.x + spot.x + 1, view.content_region.y + spot.y - view._top)
            if visible:
                return
        raise AssertionError(f"{at} never comes into view:\n{self.you.shown()}")

    async def pick(self, index: int) -> None:
        await self.you.settled()
        menu = self.you.screen
        if isinstance(menu, BlockMenu):
            region = menu.query_one(Drawn).content_region
            while index not in (rows := [at for at, _ in menu._page()]):
                await self.click(region.right - 2, region.y + len(rows))
            await self.click(region.right - 2, region.y + rows.index(index))
        else:
            choices = menu.query_one(Choices)
            await self.click(
                choices.region.x + 4, choices.region.y + [at for at, _ in choices._rows].index(index)
            )

    async def set_part(self, row: int, value: int) -> None:
        await self.you.settled()
        dialog = self.you.screen
        await self.click(
            *(dialog.query_one("#parts").region.offset + dialog._spots[row, value].offset + (1, 0))
        )
