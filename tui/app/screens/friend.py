"""Dialogs for sharing a challenge with a friend, and for opening one."""

from collections.abc import Sequence
from typing import Any

from textual import events
from textual.app import ComposeResult
from textual.content import Content
from textual.widgets import Input, Static

from levels.format.friend_code import MAX_TEXT_LENGTH, FriendCodeError
from levels.format.io.files import reason
from levels.game.fooled import FriendMessage, open_sent
from levels.phrases import format_sentence
from levels.store.home import Home
from tui.app.look.rich_text import keys_line, prose
from tui.app.screens.dialogs import Notice
from tui.app.screens.window import Dialog, steady, titled_box
from tui.app.screens.worker import Wait, Worker
from tui.platform import IN_BROWSER

NEITHER = "That is not a line from a friend, or a file that contains one."


class ToFriend(Notice):
    """Shows the code to share, and copies it to the clipboard. A key saves it to a file."""

    BINDINGS = [("s", "save", "save")]

    def __init__(self, parcel: FriendMessage) -> None:
        super().__init__(_TITLES[parcel.kind], ())
        self._parcel, self._file = parcel, ""

    def key_hints(self) -> Sequence[tuple[str, str]]:
        return (*super().key_hints(), *([("s", "save as a file")] if self._parcel.kind != "result" else []))

    def compose(self) -> ComposeResult:
        sent = self._parcel
        line = Content.styled(sent.line, "$gold bold")
        copied = f"Copied to the clipboard, if your {'browser' if IN_BROWSER else 'terminal'} allows it."
        # A protocol's line can fill the screen.
        rest: tuple[str | Content, ...] = (copied, "", line) if sent.kind == "protocol" else (line, "", copied)
        self._lines = (_INSTRUCTIONS[sent.kind], "", *rest)
        yield from super().compose()

    def on_mount(self) -> None:
        self.app.copy_to_clipboard(self._parcel.line)

    def action_save(self) -> None:
        if self._parcel.kind == "result":
            return
        try:
            self._file = self._file or self._parcel.save()
        except OSError as error:
            text = f"Could not save the file: {reason(error)}. The line is enough."
        else:
            text = f"Saved as {self._file}, in {'your downloads' if IN_BROWSER else 'the current folder'}."
        self.app.push_screen(Notice("Save as a file", [text]))


_TITLES = {
    "letters": "Fool a friend",
    "answer": "Your answer",
    "result": "Your result",
    "orders": "Break my orders",
    "protocol": "Break my protocol",
}
_INSTRUCTIONS = {
    "letters": "Send a friend this line. They will see only the letters of the general you fooled. Can they "
    "make the right decision and spot the traitor?",
    "result": "Share this line with your friends. It gives nothing away: + is a success and - is a miss.",
    "answer": "Send this line back. Your friend's game knows who really lied.",
    "orders": "Send a friend this line. They will see your orders, but not the run that breaks them. Can they "
    "find it?",
    "protocol": "Send a friend the line below. They will see your code without its comments, but not the "
    "run that breaks it. Can they find it?",
}


class _Line(Input):
    """An input that accepts a multi-line paste, since chat apps may wrap the code."""

    def _on_paste(self, event: events.Paste) -> None:
        event.stop()
        event.prevent_default()
        self.insert_text_at_cursor(" ".join(event.text[:MAX_TEXT_LENGTH].split()))


class FromFriend(Dialog[Any]):
    """Asks for a friend's code. Returns a level for a challenge, or lines of text for a reply."""

    KEYS = (("enter", "open"), ("esc", "close"))
    BINDINGS = [("escape", "close", "close")]

    def __init__(self, home: Home) -> None:
        super().__init__()
        self._home = home
        self._worker = Worker(self)

    def compose(self) -> ComposeResult:
        with titled_box("From a friend"):
            yield Static(prose("Paste the line they sent you, or type a file name."))
            yield steady(_Line(placeholder="INBOX-…, REPLY-… or BREAKIT-…"))
            yield Static(id="complaint")
            yield Static(keys_line(*self.KEYS), classes="keys")

    def on_input_submitted(self, event: Input.Submitted) -> None:
        event.stop()
        line, wait = event.value.strip(), Wait("Checking the code", "input", has_count=False)
        self._worker.start(
            lambda limits: open_sent(line, self._home, limits) if line else None, self._open, wait, self._fail
        )

    def _fail(self, error: Exception) -> None:
        if not isinstance(error, FriendCodeError):
            raise error
        self.complain(prose(format_sentence(str(error))))

    def _open(self, found: object) -> None:
        if found is None:
            self.complain(prose(NEITHER))
        else:
            self.dismiss(found)
