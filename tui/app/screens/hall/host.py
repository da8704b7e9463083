"""The projector screen of a hosted room, controlled by the lecturer."""

from collections.abc import Callable, Collection, Sequence

from textual import events
from textual.app import ComposeResult
from textual.content import Content
from textual.widgets import Static

from levels.lecture.room.lecture import GAMES, Lecture
from tui.app.input.keymap import BY_ID, bindings
from tui.app.screens.base import GameScreen
from tui.app.screens.dialogs import Confirm, Notice
from tui.app.screens.playback import PlaybackScreen
from tui.app.widgets.clickable_footer import KeyLine
from tui.app.widgets.join import join_line, join_page, render_camp_slide
from tui.app.widgets.status import StatusLine
from tui.app.widgets.wall import render_slide
from tui.view.hall.projector import answered_fractions, page_of, replay_of, timer_of
from tui.view.reports.playback import Slide


class HostScreen(GameScreen):
    """Shows a lecture, and calls `changed` after each of the lecturer's actions."""

    SCOPE = "hall"
    BINDINGS = [
        *bindings("hall"),
        ("3", "begin(3, False)"),
        ("4", "begin(4, False)"),
        ("s,S", "begin(3, True)"),
        ("p,P", "pause"),
        ("c,C", "code"),
        ("b,B,full_stop", "blank"),
    ]
    CSS = """
    HostScreen #wall { height: 1fr; text-wrap: nowrap; }
    HostScreen #join { height: 1; text-align: center; }
    HostScreen #join.hidden { display: none; }
    HostScreen.blank { background: black; }
    HostScreen.blank > Widget { display: none; }
    """

    def __init__(self, lecture: Lecture, url: str, changed: Callable[[], None]) -> None:
        super().__init__()
        self.lecture, self._url, self._changed = lecture, url, changed
        self.notice = ""
        """Shown in place of the usual status."""
        self._showing_code = False
        self._drawn: object = None

    @property
    def input_context(self) -> object:
        """Each page counts as a new screen, so that a held key stops there."""
        return self.lecture.room.step, self.lecture.page, self._showing_code

    @property
    def final_keys(self) -> Collection[str]:
        """Ending a step early cannot be undone, and the class would have had no time to answer."""
        ends_step = self.lecture.playing and not self.lecture.paused
        return self.game.keyring.keys(BY_ID["onward"]) if ends_step else ()

    @property
    def notice_state(self) -> object:
        return self.input_context, self.lecture.paused, self.lecture.room.connected, self.notice

    def compose(self) -> ComposeResult:
        yield from (Static(id="wall"), Static(id="join"), StatusLine(), KeyLine())

    def on_resize(self) -> None:
        self.redraw()

    def redraw(self) -> None:
        lecture, room, (width, height) = self.lecture, self.lecture.room, self.game.room
        timer, ascii = timer_of(lecture), self.game.ascii
        state = self.input_context, room.revision, timer, lecture.paused, self.notice, self.size, ascii
        if state == self._drawn or not self.query(KeyLine):
            return
        self._drawn = state
        joining = self._showing_code or lecture.page == "lobby"
        if joining:
            page = join_page(self._url, room.code, room.connected, width, height - 3, ascii)
        elif lecture.page == "rules":
            page = render_slide(page_of(lecture), width, height - 4, ascii)
        else:
            page = render_camp_slide(
                page_of(lecture), timer, answered_fractions(lecture), width, height - 4, ascii
            )
        self.query_one("#wall", Static).update(page)
        address = self.query_one("#join", Static)
        address.update(join_line(self._url, room.code))
        address.set_class(joining, "hidden")  # A second status line must not cut off the QR code.
        paused = f"The timer is paused. Phones connected: {room.connected}." if lecture.paused else ""
        self.say(self.notice or paused, "gold")
        self.show_keys()

    def _next_step(self) -> str:
        lecture = self.lecture
        if self._showing_code:
            return "back to the game"
        if lecture.playing:
            return "resume" if lecture.paused else "end this step"
        if lecture.page == "rules":
            return "start the timer"
        game = f"play {GAMES[lecture.next_game]}" if lecture.next_game else ""
        return {"hall": "compare with the protocol", "protocol": "replay one army"}.get(lecture.page, game)

    def footer_keys(self) -> list[tuple[str, str]]:
        lecture, key = self.lecture, self.game.keyring.key
        keys = [
            (key("onward"), self._next_step()),
            ("p", "pause" if lecture.playing and not lecture.paused else ""),
            ("c", "QR code" if lecture.page != "lobby" and not self._showing_code else ""),
            (key("new-hall"), "new class" if lecture.paused or lecture.page in ("hall", "summary") else ""),
            (key("leave"), "" if self._showing_code else "quit"),
            (key("help"), "help"),
        ]
        return [(name, words) for name, words in keys if words]

    def _after_action(self, refusal: str = "") -> None:
        self._showing_code = False
        self._changed()
        self.redraw()
        self.game.keyboard.explain(refusal)

    def do_onward(self) -> None:
        if self._showing_code:
            self.action_code()
        elif self.lecture.page == "protocol":
            replay = ArmyReplay(replay_of(self.lecture), join_line(self._url, self.lecture.room.code))
            self.app.push_screen(replay, lambda _: self._after_action(self.lecture.forward()))
        else:
            self._after_action(self.lecture.forward())

    def do_backward(self) -> None:
        self._after_action(self.lecture.back())

    def action_begin(self, size: int, signed: bool) -> None:
        self._after_action(self.lecture.explain(size, signed))

    def action_pause(self) -> None:
        self.lecture.toggle_pause()
        self._after_action("" if self.lecture.playing else "No timer is running.")

    def action_code(self) -> None:
        self._showing_code = not self._showing_code and self.lecture.page != "lobby"
        self.redraw()

    def action_blank(self) -> None:
        self.add_class("blank")

    def on_key(self, event: events.Key) -> None:
        if self.has_class("blank"):
            event.stop().prevent_default()
            self.remove_class("blank")

    def on_key_line_clicked(self, event: KeyLine.Clicked) -> None:
        if action := {"p": self.action_pause, "c": self.action_code}.get(event.key):
            action()

    def do_new_hall(self) -> None:
        def answered(yes: bool | None) -> None:
            if yes:
                self.lecture.start_over()
                self._after_action()

        text = "This clears the results and returns to the lobby."
        self.app.push_screen(Confirm("Start over?", text, yes="start over", no="cancel"), answered)

    def do_leave(self) -> None:
        if self._showing_code:
            self.action_code()
            return
        confirm = Confirm("Quit?", "This disconnects all phones.", yes="quit", no="stay")
        self.app.push_screen(confirm, lambda yes: self.app.exit() if yes else None)

    def do_help(self) -> None:
        key = self.game.keyring.key
        keys = {
            key("onward"): "Continue, or end a step early",
            key("backward"): "Go back one page of the result",
            "3 4 s": "Play armies of three, of four, or signed",
            "p": "Pause or resume the timer",
            "c": "Show or hide the QR code",
            "b": "Blank the screen until the next key",
            key("new-hall"): "Start over with a new class",
            key("settings"): "Settings",
            key("leave"): "Quit",
        }
        lines = [Content.assemble((f"{name:<7} ", "$gold bold"), text) for name, text in keys.items()]
        self.app.push_screen(Notice("Help", ["Each tent is an army. It fills up as they answer.", "", *lines]))


class ArmyReplay(PlaybackScreen):
    """A playback that shows the address, works with a slide remote, and closes after its last slide."""

    BINDINGS = [("pagedown,space", "command('act')"), ("pageup", "command('earlier')")]
    CSS = "ArmyReplay #join { height: 1; text-align: center; }"

    def __init__(self, slides: Sequence[Slide], join: Content) -> None:
        super().__init__(slides)
        self._join = join

    def compose(self) -> ComposeResult:
        *above, keys = super().compose()
        yield from (*above, Static(self._join, id="join"), keys)

    def _step(self, by: int) -> None:
        if self.index + by == len(self.slides):
            self.dismiss()
        else:
            super()._step(by)

    def footer_keys(self) -> list[tuple[str, str]]:
        last = self.index + 1 == len(self.slides) and not self.animator.running
        return ([(self.game.keyring.key("act"), "continue")] if last else []) + super().footer_keys()
