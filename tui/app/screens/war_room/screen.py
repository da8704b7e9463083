"""The war room's form: choose a protocol, set its parameters, assign the roles, and play.

`levels.war_room` validates the form. This screen only draws it and handles input.
"""

from collections.abc import Sequence
from concurrent.futures import Future
from dataclasses import dataclass
from functools import partial

from textual.app import ComposeResult
from textual.containers import Horizontal, VerticalScroll
from textual.content import Content
from textual.geometry import Offset, Region
from textual.message import Message
from textual.widgets import Input, Static
from textual.worker import get_current_worker

from levels import war_room
from levels.war_room import PROTOCOLS, Field, Setting, Verb
from levels.war_room.typed import protocol_title
from tui.app.input.keymap import bindings
from tui.app.look.rich_text import keys_line, prose
from tui.app.screens.war_room.form import Change, Changes, FormLine, FormState
from tui.app.screens.war_room.situations import Lines, WarRoomBase
from tui.app.screens.window import Dialog, steady, titled_box
from tui.app.widgets.choice_list import Choices
from tui.app.widgets.clickable_footer import KeyLine
from tui.app.widgets.selectable import cell_of
from tui.app.widgets.status import StatusLine
from tui.platform import IN_BROWSER, run_job, yield_to_ui
from tui.view.campaign.codex_entry import entry_named

CHECKING = "Checking the settings for a large army …"


class Write(Dialog[str | None]):
    """Asks for the value of one field. Escape keeps the old value."""

    KEYS = (("enter", "confirm"), ("esc", "cancel"))
    BINDINGS = [("escape", "leave", "cancel")]

    def __init__(self, title: str, note: str, before: str) -> None:
        super().__init__()
        self._title, self._note, self._initial_text = title, note, before

    def compose(self) -> ComposeResult:
        with titled_box(self._title):
            yield Static(prose(self._note))
            yield steady(Input(self._initial_text, max_length=400))
            yield Static(keys_line(*self.KEYS), classes="keys")

    def on_input_submitted(self, event: Input.Submitted) -> None:
        event.stop()
        self.dismiss(event.value)

    def action_leave(self) -> None:
        self.dismiss(None)


def render_protocol_list(names: Sequence[str], chosen: int, focused: bool, ascii: bool) -> Content:
    """Render the protocol list, marking the selected one. A narrow list cuts off the ids."""
    here = ">" if ascii else "›"
    lines = []
    for place, name in enumerate(names):
        on = place == chosen
        style = "$gold bold" if on else "$foreground"
        line = Content.assemble(
            (f" {here if on else ' '} ", "$gold bold"),
            (f"{protocol_title(name):<25}", style),
            (f"{name:<24}", "$muted"),
        )
        lines.append(line.stylize("on $chosen") if on and focused else line)
    return Content("\n").join(lines)


def render_form(lines: Sequence[FormLine], cursor: int, focused: bool, width: int, ascii: bool) -> Content:
    """Render the form: each field's name, value and error marker."""
    here, wrong = (">", "!") if ascii else ("›", "✗")
    left, right = ("<", ">") if ascii else ("‹", "›")
    names = max(len(line.label) for line in lines if line.kind != "heading") + 1
    rows = []
    for place, line in enumerate(lines):
        on = place == cursor and focused
        if line.kind == "heading":
            rows.append(Content.styled(f" {line.name.upper()}", "$gold bold"))
            continue
        mark = (f" {wrong} ", "$lie bold") if line.error else (f" {here if on else ' '} ", "$gold bold")
        if line.kind == "begin":
            tone = "$muted" if line.error else "$gold bold"
            row = Content.assemble(mark, (line.name, tone))
        else:
            room = max(6, width - names - 8)
            value = line.value if len(line.value) <= room else line.value[: room - 1] + "…"
            tone = "$lie" if line.error else "$muted" if line.quiet else "$foreground"
            turns = on and line.cycles
            row = Content.assemble(
                mark,
                (f"{line.label:<{names}}", "$gold bold" if on else "$foreground"),
                (f" {left} " if turns else "   ", "$gold"),
                prose(value, tone),
                (f" {right}" if turns else "", "$gold"),
            )
        row = row.pad_right(max(0, width - row.cell_length))
        rows.append(row.stylize("on $chosen") if on else row)
    return Content("\n").join(rows)


class WarRoomScreen(WarRoomBase):
    """The sandbox: play any protocol, with any size, faults and roles."""

    SCOPE = "war-room"
    BINDINGS = bindings("war-room")

    @dataclass
    class Saved(Message):
        """Saving a level has finished. `said` is the message to show."""

        name: str
        said: str
        saved: bool

    @dataclass
    class Checked(Message):
        """A slow change to the form has finished."""

        desk: Future[FormState]

    def __init__(self, setting: Setting | None = None, desk: FormState | None = None) -> None:
        """Start with `setting` if given, otherwise with the previous setup in `desk`."""
        super().__init__()
        self._changes = Changes(lambda changed: self.post_message(self.Checked(changed)))
        self.names = tuple(PROTOCOLS)
        self.desk = (
            FormState.of_setting(setting) if setting is not None else desk or FormState.of(self.names[0])
        )
        self._other_desks: dict[str, FormState] = {}
        """The setups of the other protocols, so that switching between them loses nothing."""
        self.on_form = setting is not None
        """Whether the form has the focus, rather than the protocol list."""

    def compose(self) -> ComposeResult:
        yield Static(id="title")
        with Horizontal(id="desk"):
            with VerticalScroll(id="names-frame", can_focus=False):
                yield Lines(id="names")
            with VerticalScroll(id="form-frame", can_focus=False):
                yield Lines(id="form")
        yield StatusLine()
        yield KeyLine()

    # Drawing.

    def redraw(self) -> None:
        desk, ascii = self.desk, self.game.ascii
        self.game.desk = desk
        place = self.names.index(desk.protocol)
        for frame, on, title in (
            ("#names-frame", not self.on_form, "Protocols"),
            ("#form-frame", self.on_form, f"{protocol_title(desk.protocol)} ({desk.protocol})"),
        ):
            box = self.query_one(frame)
            box.set_class(on, "-focused")
            box.border_title = Content(title)
        field = desk.here.field if self.on_form else None
        box.border_subtitle = Content(f"{field.name}, for example: {field.example}" if field else "")
        self.query_one("#names", Lines).update(render_protocol_list(self.names, place, not self.on_form, ascii))
        width = max(20, self.query_one("#form-frame").size.width - 3)
        self.query_one("#form", Lines).update(render_form(desk.lines, desk.cursor, self.on_form, width, ascii))
        head = Content.assemble(
            ("STRATEGIKON", "$gold bold"), "   ", ("War room", "bold"), "   ", (desk.form.sentence, "$muted")
        )
        self.query_one("#title", Static).update(head)
        self._show_status()
        self.show_keys()
        self.after_refresh_if_open(self._keep_in_view)

    def _show_status(self) -> None:
        line, status = self.desk.here, self.query_one(StatusLine)
        if self._changes.busy:
            status.show(CHECKING, "network")
        elif not self.on_form:
            status.show(self.desk.suggestion, "muted")
        elif line.error:
            status.show(line.error, "lie")
        else:
            status.show(line.note, "muted")

    @property
    def cursor_screen_offset(self) -> Offset:
        if self.on_form:
            return cell_of(self.query_one("#form"), 1, self.desk.cursor)
        return cell_of(self.query_one("#names"), 1, self.names.index(self.desk.protocol))

    def _keep_in_view(self) -> None:
        place = self.names.index(self.desk.protocol)
        self.query_one("#names-frame").scroll_to_region(Region(0, max(0, place - 1), 1, 3), animate=False)
        at = self.desk.cursor
        self.query_one("#form-frame").scroll_to_region(Region(0, max(0, at - 1), 1, 3), animate=False)

    def entry(self) -> str:
        return entry_named(protocol=self.desk.protocol)

    def inactive_commands(self) -> set[str]:
        unplayable = {"set-out", "save-level"} if self.desk.form.setting is None else set()
        return super().inactive_commands() | unplayable

    def do_leave(self) -> None:
        self.game.show_situations()

    # Navigation.

    def do_up(self) -> None:
        self._move(-1)

    def do_down(self) -> None:
        self._move(1)

    def action_far(self, way: int) -> None:
        if self.on_form:
            self.desk = self.desk.at(0 if way < 0 else len(self.desk.lines) - 1)
        else:
            self._select_protocol(self.names[0 if way < 0 else -1])
        self.redraw()

    def _move(self, step: int) -> None:
        if self.on_form:
            self.desk = self.desk.moved(step)
        else:
            place = self.names.index(self.desk.protocol) + step
            if 0 <= place < len(self.names):
                self._select_protocol(self.names[place])
        self.redraw()

    def _select_protocol(self, protocol: str) -> None:
        """Switch to a protocol, restoring its previous setup."""
        self._changes.forget()
        self._other_desks[self.desk.protocol] = self.desk
        self.desk = self._other_desks.get(protocol) or FormState.of(protocol)

    def do_left(self) -> None:
        if self.on_form:
            self._cycle(-1)
        else:
            self.game.keyboard.explain("Up and down choose a protocol; right goes to its settings.")

    def do_right(self) -> None:
        if self.on_form:
            self._cycle(1)
        else:
            self.do_next_panel()

    def do_next_panel(self) -> None:
        self.on_form = not self.on_form
        self.redraw()

    def do_previous_panel(self) -> None:
        self.do_next_panel()

    # Editing.

    def _change(self, change: Change) -> None:
        """Apply a change to the form, after any pending changes."""
        self._changes.after_current_job(lambda: self._apply(change))

    def _apply(self, change: Change) -> None:
        self.desk = self._changes.make(self.desk, change) or self.desk
        self.redraw()

    def on_war_room_screen_checked(self, event: Checked) -> None:
        """Apply the result of a slow change. The cursor may have moved in the meantime."""
        desk = event.desk.result()
        if desk.protocol == self.desk.protocol:
            self.desk = desk.at(self.desk.cursor)
        else:
            self._other_desks[desk.protocol] = desk
        self._changes.ended()
        self.redraw()

    def _cycle(self, by: int) -> None:
        line = self.desk.here
        if line.cycles:
            self._change(lambda desk: desk.cycled(by, line))
        else:
            self.game.keyboard.explain(
                f"{{Left-right}} do not change this line. Press {self.game.keyring.key('write')}."
            )

    def do_write(self) -> None:
        """Handle enter, whose effect depends on the selected line."""
        if not self.on_form:
            self.do_next_panel()
            return
        line = self.desk.here
        if line.kind == "begin":
            self.do_set_out()
        elif line.field is None or (line.field.words and line.field.kind != "words"):
            self._cycle(1)
        else:
            field = line.field
            note = f"{line.note}\n\n{line.error or f'Example: {field.example}'}"
            dialog = Write(line.label, note, field.text and field.shown)
            self.app.push_screen(dialog, lambda text: self._on_value_entered(field, text))

    def _on_value_entered(self, field: Field, text: str | None) -> None:
        if text is None:
            self.redraw()
        else:
            self._change(lambda desk: desk.with_text(field, text))

    # Playing and saving.

    def do_set_out(self) -> None:
        """Start a game if the setting is valid."""
        self._changes.after_current_job(self._start_game)

    def _start_game(self) -> None:
        setting = self.desk.form.setting
        if setting is None:
            lines = self.desk.lines
            wrong = next((n for n, line in enumerate(lines) if line.error and line.kind != "begin"), None)
            if wrong is not None:
                # Select the first invalid line.
                self.desk, self.on_form = self.desk.at(wrong), True
                self.redraw()
            why = lines[wrong].error if wrong is not None else self.desk.form.error
            self.announce(why or "This cannot be played yet.", "lie")
            return
        if not setting.mine and setting.clock is None:
            self.announce("You have no role yet. Take one, or just watch.")
        self.game.play_setting(setting)

    def do_save_level(self, name: str = "", complaint: str = "") -> None:
        """Ask for a name and a goal, and write the level file."""
        self._changes.after_current_job(lambda: self._ask_for_name(name, complaint))

    def _ask_for_name(self, name: str, complaint: str) -> None:
        setting = (self.desk.with_clock(False) if self.desk.timed else self.desk).form.setting
        if setting is None:
            self.do_set_out()
            return
        goals = war_room.goals(setting)
        asks = [f"{verb} {promise}" for verb, promise in goals]
        window = SaveLevel(asks, self.game.ascii, name, complaint)
        self.app.push_screen(window, lambda asked: self._save(setting, goals, asked))

    def _save(self, setting: Setting, goals: Sequence[tuple[Verb, str]], asked: tuple[str, int] | None) -> None:
        if asked is not None:
            self.announce("The oracle is checking it …", "network")
            prove = partial(self._verify_and_save, setting, asked[0], goals[asked[1]])
            run_job(self, prove, exclusive=True, exit_on_error=False, group="session")

    def _verify_and_save(self, setting: Setting, name: str, goal: tuple[Verb, str]) -> None:
        """Verify and save the level. Runs in a worker, since the oracle may take seconds."""
        worker = get_current_worker()

        def stop() -> bool:
            yield_to_ui()
            return worker.is_cancelled

        saved = False
        try:
            path = war_room.save_as_level(setting, name, goal, stop=stop)
            said, saved = f"Saved: strategikon play {path}; strategikon check {path} verifies it.", True
            if IN_BROWSER:
                said = f"{path} is in your downloads. Click Open file to play it."
        except FileExistsError:
            said = f"The file {name}.toml already exists."
        except (ValueError, OSError) as wrong:
            said = str(wrong)
        self.post_message(self.Saved(name, said, saved))

    def on_war_room_screen_saved(self, event: Saved) -> None:
        self.announce(event.said, "gold" if event.saved else "lie")
        if not event.saved and self.is_current:
            # Reopen the dialog with the error and the name that was typed.
            self.do_save_level(event.name, event.said)

    # The mouse.

    def on_lines_clicked(self, event: Lines.Clicked) -> None:
        if event.list_id == "names" and 0 <= event.place < len(self.names):
            self.on_form = False
            self._select_protocol(self.names[event.place])
            self.redraw()
        elif event.list_id == "form" and 0 <= event.place < len(self.desk.lines):
            again = self.on_form and self.desk.cursor == event.place
            self.on_form = True
            self.desk = self.desk.at(event.place)
            self.redraw()
            if again:
                self.do_write()


# The dialog for saving a war room setup as a level.

NOTE = "The goal is to break or keep a protocol guarantee. The oracle checks the level before saving it."


class SaveLevel(Dialog[tuple[str, int] | None]):
    """Asks for the level's name and goal. Escape cancels."""

    KEYS = (("enter", "save"), ("up down", "goal"), ("esc", "cancel"))
    BINDINGS = [("escape", "leave", "cancel"), ("up", "move(-1)", "up"), ("down", "move(1)", "down")]

    def __init__(self, goals: Sequence[str], ascii: bool, name: str = "", complaint: str = "") -> None:
        super().__init__()
        self._goals, self._ascii = tuple(goals), ascii
        self._name, self._error_text = name, complaint

    def compose(self) -> ComposeResult:
        with titled_box("Save as a level"):
            yield Static(prose(NOTE))
            yield steady(Input(self._name, placeholder="level name", max_length=60))
            yield Choices(self._goals, ascii=self._ascii, id="goals")
            yield Static(id="complaint")
            yield Static(keys_line(*self.KEYS), classes="keys")

    def on_mount(self) -> None:
        self.complain(prose(self._error_text))

    def action_move(self, step: int) -> None:
        self.query_one(Choices).move(step)

    def on_input_submitted(self, event: Input.Submitted) -> None:
        event.stop()
        name = event.value.strip()
        self.dismiss((name, self.query_one(Choices).cursor) if name else None)

    def action_leave(self) -> None:
        self.dismiss(None)
