"""The dialog that shows standing orders as code."""

from collections.abc import Callable, Sequence
from typing import Final

from textual.binding import Binding
from textual.content import Content

from tui.app.input.keymap import BY_ID
from tui.app.screens.dialogs import Notice

_OFFERED: Final = ("save-orders", "go-live")


class CodeNotice(Notice):
    """Shows the orders as code, and offers to save them or to run them live.

    It closes before it calls `run` with a command's id.
    """

    BINDINGS = [Binding(",".join(BY_ID[id].keys), f"command({id!r})", show=False, id=id) for id in _OFFERED]

    def __init__(self, lines: Sequence[Content], run: Callable[[str], None]) -> None:
        super().__init__("Your orders as code", lines)
        self._run = run
        self.add_class("-code")

    def key_hints(self) -> Sequence[tuple[str, str]]:
        return (*super().key_hints(), *((self.game.keyring.key(id), BY_ID[id].words) for id in _OFFERED))

    def action_command(self, id: str) -> None:
        self.dismiss(None)
        self._run(id)
