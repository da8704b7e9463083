"""What the editor shows on request: its prompts to find and to go to a line, and the level's hints."""

import re
from functools import partial
from typing import ClassVar

from textual import events
from textual.app import ComposeResult
from textual.containers import Horizontal
from textual.widgets import Input, Static
from textual.widgets.text_area import Selection

from levels.format.level import Level
from levels.format.page.page import page_of
from levels.game import moves
from levels.game.position import Step
from levels.typed.hints import NO_HINT, hint_title, hints_to_take
from tui.app.screens.dialogs import Notice
from tui.app.screens.typed.editor.host import Host, report_error, tell
from tui.app.screens.typed.editor.results import Results
from tui.app.screens.window import Dialog, steady
from tui.app.screens.worker import Worker
from tui.app.widgets.code_editor import CodeEditor


class _Prompt(Dialog[str]):
    """A one-line prompt that returns what was typed.

    It covers only the header, so that all the code stays visible.
    """

    LABEL: ClassVar[str]
    BINDINGS = [("escape", "close", "close")]

    def __init__(self, editor: CodeEditor, text: str = "") -> None:
        super().__init__(classes="-prompt")
        self._editor, self._field = editor, steady(Input(text, compact=True, max_length=200))
        self._answer = Static(id="answer")

    def compose(self) -> ComposeResult:
        yield Horizontal(Static(self.LABEL), self._field, self._answer)

    def action_close(self) -> None:
        self.dismiss(self._field.value)

    def on_click(self, event: events.Click | None = None) -> None:
        if not self._field.is_mouse_over:
            self.action_close()


class LinePrompt(_Prompt):
    LABEL = "Go to line:"
    KEYS = (("enter", "go"), ("esc", "cancel"))

    def on_input_submitted(self) -> None:
        number, last = self._field.value.strip(), self._editor.document.line_count
        if number.isdecimal() and 1 <= int(number) <= last:
            self._editor.go_to(int(number))
            self.action_close()
        else:
            self._answer.update(f"Type a number from 1 to {last}.")
            self._field.select_all()


class FindPrompt(_Prompt):
    """Selects a match as the player types. Case matters only if the query has capitals."""

    LABEL = "Find:"
    KEYS = (("enter", "next"), ("up", "previous"), ("esc", "close"))
    BINDINGS = [("down,ctrl+f", "find(1)", "next"), ("up,shift+enter", "find(-1)", "previous")]

    def on_input_changed(self) -> None:
        self.action_find(0)

    def on_input_submitted(self) -> None:
        self.action_find(1)

    def action_find(self, step: int) -> None:
        """Select the next match (1), the previous one (-1), or the first from the selection's start on (0)."""
        editor, query = self._editor, self._field.value
        pattern = re.compile(re.escape(query), re.IGNORECASE if query == query.lower() else 0)
        lines, here = editor.document.lines if query else [], min(editor.selection)
        matches = [
            Selection((row, found.start()), (row, found.end()))
            for row, line in enumerate(lines)
            for found in pattern.finditer(line)
        ]
        if not matches:
            editor.move_cursor(here)
            self._answer.update("No match" if query else "")
            return
        at = sum(each.start < here for each in matches)
        if step < 0 or editor.selection in matches:
            at += step
        at %= len(matches)
        editor.selection = matches[at]
        editor.scroll_cursor_visible(center=True)
        self._answer.update(f"{at + 1} of {len(matches)}")


# Shows a level's hints in the editor.


def show_hint(screen: Host, level: Level, results: Results, worker: Worker) -> None:
    """Take the next hint that suits the last run, and show it.

    The earlier hints are listed below the new one, even those that were skipped as irrelevant.
    """
    hints, position = level.hints_for(0), screen.session.step.position

    def show(step: Step) -> None:
        *earlier, newest = (" ".join(each.text.split()) for each in hints[: step.position.author_hints])
        lines = [newest]
        if last and last is not results.current:
            lines += ["", "Hints follow your last run, and you have edited the code since."]
        if earlier:
            lines += ["", "Earlier hints, some not about your last run:" if count > 1 else "Earlier hints:"]
            lines += (line for text in reversed(earlier) for line in ("", text))
        title = hint_title(level, results.now.passed, last, step.position.author_hints)
        screen.game.push_screen(Notice(title, lines).add_class("-wide"))

    last = results.last_result
    if count := hints_to_take(page_of(level), results.now.passed, last, position.author_hints, level):
        more = [moves.Hint()] * (count - 1)
        worker.play(screen.session, moves.Hint(), show, failed=partial(report_error, screen), more=more)
    elif position.author_hints:
        show(screen.session.step)
    else:
        tell(screen, NO_HINT)
