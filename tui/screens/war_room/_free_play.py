"""The screen on which free play is set up, with the controls of every other board."""

from collections.abc import Sequence
from functools import partial
from random import Random

from textual import events
from textual.app import ComposeResult

from levels.war_room._free_play import TITLE, Dials, Value
from tui._stylesheets import STYLES
from tui.input.keymap import bindings
from tui.screens.base import GameScreen
from tui.screens.generals._keys.change_menu import FEW_VALUES, ChangeMenu, Option
from tui.view._frame.free_play import LABELS, frame_of, story
from tui.view._frame.layout import draw_frame
from tui.view.page._board.story import story_lines
from tui.view.panels.body import RenderContext
from tui.view.panels.drawing import Drawing
from tui.view.panels.lines import InkLine
from tui.widgets.clickable_footer import KeyLine
from tui.widgets.drawn import Drawn
from tui.widgets.status import StatusLine


class FreePlayScreen(GameScreen):
    SCOPE = "situations"
    BINDINGS = [
        *bindings("situations"),
        ("space", "change", "change"),
        ("left", "turn(-1)", "less"),
        ("right", "turn(1)", "more"),
    ]
    CSS_PATH = str(STYLES / "page.tcss")

    def __init__(self, dials: Dials | None) -> None:
        super().__init__()
        self.dials, self.cursor, self._drawing = dials or Dials(), 0, Drawing([])

    def compose(self) -> ComposeResult:
        yield Drawn(lambda *_: [((TITLE, "gold bold"), ("  Set the dials, and play.", "plain"))], "page-header")
        yield Drawn(self._picture, "page-run")
        yield StatusLine()
        yield KeyLine()

    def on_mount(self) -> None:
        self.redraw()

    def _picture(self, width: int, height: int) -> Sequence[InkLine]:
        text = story_lines([[(story(self.dials), "plain")]], width, self.game.glyphs)
        room = RenderContext(width, height - len(text), self.game.glyphs, (self.cursor, 0))
        self._drawing = draw_frame(frame_of(self.dials), room)
        return [*self._drawing.lines, *text]

    def redraw(self) -> None:
        self.query_one("#page-run").refresh()
        self.show_keys()

    def footer_keys(self) -> list[tuple[str, str]]:
        key = self.game.keyring.key
        more = (key("full-form"), "war room"), (key("leave"), "leave"), (key("help"), "help")
        return [(key("open-situation"), "play"), ("↑↓", "move"), ("space", "change"), *more]

    def inactive_commands(self) -> set[str]:
        return {"go-on"}

    unsupported_commands = inactive_commands

    def do_go_on(self) -> None:
        self.announce("The war room has your unfinished games.")

    def do_up(self) -> None:
        self._select(self.cursor - 1)

    def do_down(self) -> None:
        self._select(self.cursor + 1)

    def _select(self, at: int) -> None:
        self.cursor = at % len(LABELS)
        self.redraw()

    @property
    def _selected(self) -> tuple[str, tuple[Value, ...], int]:
        """The selected dial's name, its values, and the index of the one that it shows."""
        name = list(LABELS)[self.cursor]
        values = self.dials.options[name]
        return name, values, values.index(getattr(self.dials, name))

    def _set(self, name: str, value: Value) -> None:
        self.dials = self.dials.turned(name, value)
        self.redraw()

    def action_turn(self, step: int) -> None:
        name, values, at = self._selected
        self._set(name, values[max(0, min(at + step, len(values) - 1))])

    def action_change(self) -> None:
        name, values, at = self._selected
        if len(values) <= FEW_VALUES:
            self._set(name, values[(at + 1) % len(values)])
        else:
            options = [Option(str(each), partial(self._set, name, each)) for each in values]
            self.app.push_screen(ChangeMenu(LABELS[name], options, self.game.keyring.key, at))

    def on_key_line_clicked(self, event: KeyLine.Clicked) -> None:
        if event.key == "space":
            self.action_change()

    def on_click(self, event: events.Click) -> None:
        x, y = event.screen_offset - self.query_one("#page-run").content_region.offset
        for spot in self._drawing.spots_on(y):
            if spot.node is None and 0 <= x - spot.x < spot.width:
                self._select(spot.at[0])
                self.action_change()

    def do_open_situation(self) -> None:
        self.game._free_play = self.dials
        self.game.play_setting(self.dials.setting(Random()))

    def do_full_form(self) -> None:
        self.game.show_situations()
