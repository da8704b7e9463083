"""The war room's first screen: a list of ready-made situations, and the way to the full form."""

from textwrap import wrap

from textual.app import ComposeResult
from textual.containers import VerticalScroll
from textual.content import Content
from textual.geometry import Offset
from textual.widgets import Static

from levels.war_room import ready_made
from tui.app.input.keymap import bindings
from tui.app.look.rich_text import prose
from tui.app.screens.war_room.base import Lines, WarRoomBase
from tui.app.widgets.clickable_footer import KeyLine
from tui.app.widgets.cursor import cell_of
from tui.app.widgets.status import StatusLine
from tui.platform import without_shell_commands
from tui.view.pages.campaign.codex_entry import entry_named

_OWN = "own"
"""The id of the last entry, which opens the form."""


class SituationsScreen(WarRoomBase):
    SCOPE = "situations"
    BINDINGS = bindings("situations")

    def __init__(self, selected: str = "") -> None:
        super().__init__()
        self.ids = (*ready_made.IDS, _OWN)
        self.selected = selected or self.ids[0]

    def compose(self) -> ComposeResult:
        head = (("STRATEGIKON", "$gold bold"), ("   War room", "bold"), ("   Pick a situation.", "$muted"))
        yield Static(Content.assemble(*head), id="title")
        with VerticalScroll(id="situations", can_focus=False):
            yield from (Lines(id=id) for id in self.ids)
        yield StatusLine()
        yield KeyLine()

    def redraw(self) -> None:
        for id in self.ids:
            title, text, tag = "Set up your own", "Choose any protocol, its size, its faults and your role.", ""
            if id != _OWN:
                found = ready_made.situation(id)
                title, text = found.title, found.suggestion
                tag = "turn by turn" if found.setting.clock is None else "live cluster"
            on = id == self.selected
            mark = (">" if self.game.ascii else "›") if on else " "
            head = Content.assemble(
                (f"{mark} {title}", "$gold bold" if on else "bold"), (f"  {tag}", "$network")
            )
            entry = self.query_one(f"#{id}", Lines).set_class(on, "-selected")
            lines = (prose(f"  {line}", "$muted") for line in wrap(text, self.game.room.width - 5))
            entry.update(Content("\n").join((head, *lines)))
        hint = "" if self.selected == _OWN else f"From the command line: strategikon play {self.selected}"
        self.say(without_shell_commands(hint), "muted")
        self.show_keys()
        self.after_refresh_if_open(lambda: self.query_one(".-selected").scroll_visible(animate=False))

    @property
    def cursor_screen_offset(self) -> Offset:
        return cell_of(self.query_one(f"#{self.selected}"), 0, 0)

    def entry(self) -> str:
        if self.selected == _OWN:
            return ""
        return entry_named(protocol=ready_made.situation(self.selected).setting.scenario["protocol"])

    def _move(self, step: int) -> None:
        self.selected = self.ids[max(0, min(len(self.ids) - 1, self.ids.index(self.selected) + step))]
        self.redraw()

    def do_up(self) -> None:
        self._move(-1)

    def do_down(self) -> None:
        self._move(1)

    def action_far(self, way: int) -> None:
        self._move(way * len(self.ids))

    def do_open_situation(self) -> None:
        if self.selected == _OWN:
            self.do_full_form()
        else:
            self.game.situation = self.selected
            self.game.play_setting(ready_made.situation(self.selected).setting)

    def do_go_on(self) -> None:
        self.game.situation = self.selected
        super().do_go_on()

    def do_full_form(self) -> None:
        self.game.show_war_room()

    def on_lines_clicked(self, event: Lines.Clicked) -> None:
        """The first click selects an entry, and the next opens it."""
        again, self.selected = event.list_id == self.selected, str(event.list_id)
        self.redraw()
        if again:
            self.do_open_situation()
