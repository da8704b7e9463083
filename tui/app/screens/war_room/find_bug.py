"""The dialog that plants a bug in a running cluster, and searches for a run that shows it."""

from functools import partial

from textual import on
from textual.app import ComposeResult
from textual.widgets import Static

from levels.war_room.bugs import CORRECT, BugFinding, bugs_of, find_bug
from levels.war_room.setting import Setting
from tui.app.look.rich_text import keys_line, prose
from tui.app.screens.window import Dialog, titled_box
from tui.app.screens.worker import Wait, Worker
from tui.app.widgets.choice_list import Choices


class FindBug(Dialog[Setting | None]):
    """Closes with the setting that plays the run, or with None. Escape first stops a search."""

    KEYS = (("enter", "search"), ("up down", "select"), ("esc", "close"))
    AUTO_FOCUS = None
    BINDINGS = [
        ("enter", "search", "search"),
        ("escape", "leave", "close"),
        ("up", "move(-1)", "up"),
        ("down", "move(1)", "down"),
    ]

    def __init__(self, setting: Setting) -> None:
        super().__init__()
        self._setting, self._bugs, self._worker = setting, bugs_of(setting), Worker(self)
        self._found: Setting | None = None

    def compose(self) -> ComposeResult:
        names = ["no bug" if mutant == CORRECT else mutant for mutant in self._bugs]
        with titled_box("Find a bug", "wide"):
            yield Static(prose("Plant a bug. The oracle tries random faults until safety breaks."))
            yield Choices(names, ascii=self.game.ascii)
            yield Static(id="bug")
            yield Static(classes="keys")

    def on_mount(self) -> None:
        self._show()

    @property
    def _mutant(self) -> str:
        return list(self._bugs)[self.query_one(Choices).cursor]

    def _show(self, news: str = "") -> None:
        self.query_one("#bug", Static).update(prose(self._bugs[self._mutant]) + "\n" + prose(news, "$gold"))
        keys = (("enter", "play"), *self.KEYS[1:]) if self._found else self.KEYS
        self.query_one(".keys", Static).update(keys_line(*[("esc", "stop")] if self._worker.busy else keys))

    def action_move(self, step: int) -> None:
        if not self._worker.busy:
            self._found = None
            self.query_one(Choices).move(step)
            self._show()

    @on(Choices.Clicked)
    def _on_clicked(self) -> None:
        self._found = None
        self._worker.cancel()
        self.action_search()

    def action_search(self) -> None:
        if self._found:
            self.dismiss(self._found)
        elif not self._worker.busy:
            wait = Wait("", progress=lambda states: self._show(f"Searching: {states:,} steps simulated."))
            self._worker.start(partial(find_bug, self._setting, self._mutant), self._finished, wait)
            self._show("Searching.")

    def _finished(self, finding: BugFinding) -> None:
        self._found = finding.setting
        self._show(finding.note)
        if not finding.note:
            self.dismiss(finding.setting)

    def action_leave(self) -> None:
        if self._worker.busy:
            self._worker.cancel()
            self._show("The search was stopped.")
        else:
            self.dismiss(None)
