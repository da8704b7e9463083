"""The war room's first screen: a list of ready-made situations, and the way to the full form."""

from textwrap import wrap

from textual import events
from textual.app import ComposeResult
from textual.containers import VerticalScroll
from textual.content import Content
from textual.geometry import Offset
from textual.message import Message
from textual.widgets import Static

from levels import war_room
from levels.game.move_rules import Refused
from levels.store.progress import Unfinished
from levels.store.recorder import Busy
from levels.store.transcript import TranscriptError
from levels.war_room import ready_made
from tui.app.input.keymap import bindings
from tui.app.look.rich_text import prose
from tui.app.screens.base import GameScreen
from tui.app.stylesheets import STYLES
from tui.app.widgets.clickable_footer import KeyLine
from tui.app.widgets.selectable import cell_of
from tui.app.widgets.status import StatusLine
from tui.platform import without_shell_commands
from tui.view.campaign.codex_entry import entry_named

# What the war room's two screens share: lists that can be clicked, and resuming an unfinished game.


class Lines(Static):
    """A list that posts `Clicked` when a line is clicked."""

    class Clicked(Message):
        def __init__(self, list_id: str | None, place: int) -> None:
            super().__init__()
            self.list_id, self.place = list_id, place

    def on_click(self, event: events.Click) -> None:
        self.post_message(self.Clicked(self.id, event.y))


class WarRoomBase(GameScreen):
    """Offers to resume the latest war room game. Subclasses draw themselves in `redraw`."""

    CSS_PATH = str(STYLES / "war_room.tcss")
    HORIZONTAL_BREAKPOINTS = [(0, "-slim"), (76, "-narrow"), (120, "-wide")]

    def __init__(self) -> None:
        super().__init__()
        self._unfinished: list[Unfinished] = []
        """Unfinished war room games, newest first."""

    def redraw(self) -> None:
        raise NotImplementedError

    def on_mount(self) -> None:
        plays = self.game.home.progress().unfinished
        self._unfinished = [play for play in plays if play.level_id == war_room.ID]
        self.redraw()
        if self._unfinished:
            key = self.game.keyring.key("go-on")
            what = war_room.title_of(self._unfinished[0].path) or "A game"
            text = f"{what} is unfinished: {key} resumes where you left off."
            self.game.notices.show(self, text, about=lambda: self._unfinished[:1], timed=False)

    def on_resize(self) -> None:
        self.after_refresh_if_open(self.redraw)

    def inactive_commands(self) -> set[str]:
        return set() if self._unfinished else {"go-on"}

    def do_go_on(self) -> None:
        """Resume the latest game that loads. Drop any that fail, and report the first error."""
        self._resume_latest("")

    def _resume_latest(self, why: str) -> None:
        if not self._unfinished:
            self.redraw()
            self.announce(why or "There is no war room game to resume.")
            return

        def failed(error: Exception) -> None:
            if not isinstance(error, (Busy, TranscriptError, Refused)):
                raise error
            self._unfinished.pop(0)
            self._resume_latest(why or str(error).splitlines()[0])

        self.game.resume_setting(self._unfinished[0], failed)


# The screen.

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
