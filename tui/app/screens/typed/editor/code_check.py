"""Looks for a mistake in a blank page's code whenever the player pauses, without an attack."""

from collections.abc import Callable
from typing import Final

from textual.timer import Timer

from engine.language.parse.syntax import CodeError, IndentError
from levels.format.page.page import Page
from levels.typed.caveats import warnings_in
from levels.typed.rulings import Ruling, mistake_in, tidied
from tui.app.screens.worker import Worker
from tui.app.widgets.code_editor import CodeEditor
from tui.platform import run_job

PAUSE_SECONDS: Final = 0.7


class MistakeCheck:
    """Checks the editor's text for mistakes and warnings, shortly after the last edit.

    It has a job of its own, since a job of the screen's `worker` would cancel an attack.

    `found` is the mistake in the editor's current text, once that is known. `on_found` is called then.
    """

    def __init__(self, page: Page, editor: CodeEditor, worker: Worker, on_found: Callable[[], None]) -> None:
        self._page, self._editor, self._worker, self._on_found = page, editor, worker, on_found
        self._timer: Timer | None = None
        self._shown = ""
        self.found: Ruling | None = None
        self._warnings: list[CodeError] = []

    def restart(self) -> None:
        """Forget what was found, and schedule a new check. Call this whenever the text has changed."""
        self.found, self._warnings = None, []
        if self._timer:
            self._timer.stop()
        self._timer = self._editor.set_timer(PAUSE_SECONDS, self.start)

    def start(self) -> None:
        if self._worker.busy:  # The two would compete for the CPU.
            self.restart()
            return
        editor, text = self._editor, self._editor.text

        def work() -> None:
            editor.call_later(
                finish, mistake_in(self._page, tidied(text)), warnings_in(self._page, tidied(text))
            )

        def finish(ruling: Ruling | None, warnings: list[CodeError]) -> None:
            if text == editor.text and ruling and ruling.mistake:
                self.found = ruling
                self._on_found()
            elif text == editor.text:
                self._shown, self._warnings = "", warnings
                if warnings:
                    self._on_found()

        run_job(editor, work, group="check", exit_on_error=False)

    def to_show(self, run: Ruling | None) -> Ruling | None:
        """The `run` of the current text if there is one, or else the mistake that was found, if it is due."""
        ruling = run or self.found
        if ruling and ruling.mistake:
            if not run and str(ruling.mistake) != self._shown and self._may_be_unfinished(ruling.mistake):
                return None
            self._shown = str(ruling.mistake)
        return ruling

    @property
    def warning(self) -> CodeError | None:
        """The first warning for the current text, skipping those about the line being typed or a later one."""
        return next((each for each in self._warnings if not self._may_be_unfinished(each)), None)

    def _may_be_unfinished(self, mistake: CodeError) -> bool:
        """Whether a mistake may only mean that the player has not finished typing.

        The line that is being typed can make itself or a later one look wrong, or leave a block empty.
        """
        typed = self._editor.typed_line
        return typed > 0 and mistake.line >= (typed - 1 if isinstance(mistake, IndentError) else typed)
