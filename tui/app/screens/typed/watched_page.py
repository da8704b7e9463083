"""A blank page that shows the player's own file, and never writes to it."""

from pathlib import Path
from typing import Final

from textual.content import Content

from levels.cards.text.file import read_text
from levels.format.io.errors import LevelErrors
from levels.format.io.sanitize import clean
from levels.game.session import Session
from levels.store.drafts import DraftFile
from levels.typed.rulings import Ruling
from tui.app.screens.typed.blank_page import PageScreen
from tui.app.screens.typed.dialogs import Next
from tui.view.draw.lines import Tone

_EDITS: Final = ("protocols", "bring-orders", "toggle-comment")


class WatchedPage(PageScreen):
    BINDINGS = [("q", "command('leave')", "quit")]
    _has_next = False

    def __init__(self, session: Session, file: str) -> None:
        # `do_try_protocol` reports a file that cannot be read.
        super().__init__(session, DraftFile(Path(file), warn=lambda _: None))
        self._file, self._problem = file, ""
        self.editor.load_text(self._draft.text or "")
        self.editor.read_only = True

    def _begin(self) -> None:
        title = f"Watching {clean(Path(self._file).name)} (read-only here). Each save starts an attack."
        self.query_one("#page-body").border_title = Content(title)
        self.do_try_protocol()

    def attack_again(self) -> None:
        """Close whatever is open, stop any search, and check the file's current text."""
        while self.app.screen is not self:
            self.app.pop_screen()
        self._worker.cancel()
        self.announce("")
        self.do_try_protocol()

    def do_try_protocol(self) -> None:
        try:
            read_text(self._file)
        except LevelErrors as error:
            self._problem = str(error.errors[0])
        else:
            self._problem = ""
            super().do_try_protocol()
        self.redraw()

    def _status(self, shown: Ruling | None) -> tuple[str, Tone]:
        return (self._problem, "lie") if self._problem else super()._status(shown)

    def inactive_commands(self) -> set[str]:
        return {*super().inactive_commands(), *_EDITS}

    def action_command(self, id: str) -> None:
        if id in _EDITS:
            self.announce("The file is read-only here. Change it in your own editor.")
        else:
            super().action_command(id)

    def _go_on(self, ruling: Ruling, wanted: Next | None) -> None:
        if wanted == "onward":
            self.announce("This is practice, so its stars are not saved. For the campaign, run: strategikon")
        else:
            super()._go_on(ruling, wanted)

    def do_leave(self) -> None:
        self.app.exit()
