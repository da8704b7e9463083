"""The dialog for saving a war room setup as a level."""

from collections.abc import Sequence

from textual.app import ComposeResult
from textual.widgets import Input, Static

from tui.app.look.rich_text import keys_line, prose
from tui.app.screens.window import Dialog, steady, titled_box
from tui.app.widgets.choice_list import Choices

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
