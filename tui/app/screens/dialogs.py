"""Small dialogs shown over the board: notices and prompts."""

from collections.abc import Callable, Sequence

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding
from textual.containers import VerticalScroll
from textual.content import Content
from textual.widgets import Input, Static

from tui.app.input.keymap import BY_ID
from tui.app.look.rich_text import keys_line, prose
from tui.app.screens.window import Dialog, Reading, steady, titled_box

COSTS = "A false claim or a wrong number costs a star."


class Notice(Dialog[None]):
    """A text to read, such as a hint or a description of the board.

    Enter, escape, space or a click outside the dialog closes it.
    """

    KEYS = (("enter", "close"), ("up down", "scroll"))
    AUTO_FOCUS = None
    BINDINGS = [*Reading.BINDINGS, ("enter,escape,space,q,Q", "close", "close")]

    def __init__(self, title: str, lines: Sequence[str | Content], close: str = "close") -> None:
        super().__init__()
        self._title, self._lines, self._close = title, tuple(lines), close

    def compose(self) -> ComposeResult:
        with titled_box(self._title):
            with VerticalScroll(can_focus=False):
                lines = [line if isinstance(line, Content) else prose(line) for line in self._lines]
                yield Static(Content("\n").join(lines))
            yield Static(keys_line(*self.key_hints()), classes="keys")

    def key_hints(self) -> Sequence[tuple[str, str]]:
        """The (key, label) pairs at the bottom of the dialog."""
        return (("enter", self._close),)

    def on_click(self, event: events.Click) -> None:
        if event.widget is self:
            self.dismiss(None)


class Hint(Notice):
    """A hint that is not the last. Pressing the hint key again closes it and calls `ask`."""

    BINDINGS = [Binding(",".join(BY_ID["hint"].keys), "again", show=False, id="hint")]

    def __init__(self, title: str, lines: Sequence[str | Content], ask: Callable[[], None]) -> None:
        super().__init__(title, lines)
        self._ask = ask

    def action_again(self) -> None:
        self.dismiss(None)
        self._ask()


class BeginAgain(Notice):
    """Asks for confirmation, then calls `begin` to restart the stage.

    Enter cancels, because with Caps Lock on, "r, enter" arrives as "R, enter".
    """

    KEYS = (("y", "yes, restart"), ("enter", "no, play on"))
    BINDINGS = [("y,Y", "begin", "restart"), ("n,N", "close", "close")]

    def __init__(self, begin: Callable[[], None]) -> None:
        lines = ["This goes back to the first move of the stage.", "Did you mean r? Then Caps Lock is on."]
        super().__init__("Restart this stage?", lines)
        self._begin = begin

    def key_hints(self) -> Sequence[tuple[str, str]]:
        return self.KEYS

    def action_begin(self) -> None:
        self.dismiss(None)
        self._begin()


class Find(Dialog[str | None]):
    """Asks for a word to filter the log by. Escape or an empty word clears the filter."""

    KEYS = (("enter", "search"), ("esc", "show all"))
    BINDINGS = [("escape", "show_all", "show all")]

    def __init__(self, before: str = "") -> None:
        super().__init__()
        self._initial_text = before

    def compose(self) -> ComposeResult:
        with titled_box("Search the log"):
            yield steady(Input(self._initial_text, placeholder="a word", max_length=40))
            yield Static(keys_line(*self.KEYS), classes="keys")

    def on_input_submitted(self, event: Input.Submitted) -> None:
        event.stop()
        self.dismiss(event.value.strip())

    def action_show_all(self) -> None:
        self.dismiss(None)


class _Number(Input):
    """A number field that explains why it rejects a character."""

    def restricted(self) -> None:
        assert isinstance(self.screen, Dialog)
        self.screen.game.keyboard.explain("Type a whole number of up to six digits.")


class Argue(Dialog[int | None]):
    """Asks for the number that backs up a claim of impossibility. Escape withdraws the claim."""

    KEYS = (("enter", "answer"), ("esc", "take it back"))
    BINDINGS = [("escape", "withdraw", "withdraw")]

    def __init__(
        self, question: str, complaint: str = "", claim: str = "this cannot be done", free: bool = False
    ) -> None:
        super().__init__()
        self._claim, self._question, self._error_text = claim, question, complaint
        self._costs = "A false claim costs a star." if free else COSTS

    def compose(self) -> ComposeResult:
        with titled_box(f"Your claim: {self._claim}"):
            yield Static(prose(self._question))
            yield Static(Content.styled(self._costs, "$muted"), id="costs")
            yield steady(_Number(restrict=r"[0-9]{0,6}", placeholder="a number", id="number"))
            yield Static(prose(self._error_text), id="complaint", classes="-said" if self._error_text else "")
            yield Static(keys_line(*self.KEYS), classes="keys")

    def on_input_submitted(self, event: Input.Submitted) -> None:
        event.stop()
        try:
            number = int(event.value)
        except ValueError:
            self.complain(Content("A whole number, please."))
            return
        self.dismiss(number)

    def action_withdraw(self) -> None:
        self.dismiss(None)


class Missed(Dialog[bool]):
    """Shown after a false claim. Offers to show the winning line, at the cost of the third star."""

    KEYS = (("w", "watch the solution"), ("enter", "play on"))
    AUTO_FOCUS = None
    BINDINGS = [("w,W", "watch", "watch"), ("enter,escape,space,q,Q", "close", "close")]

    def __init__(self, text: str) -> None:
        super().__init__()
        self._text = text

    def compose(self) -> ComposeResult:
        with titled_box("A false claim"):
            yield Static(prose(self._text))
            yield Static(prose("Play on to find it yourself. Watching the solution costs a star."))
            yield Static(keys_line(*self.KEYS), classes="keys")

    def action_watch(self) -> None:
        self.dismiss(True)

    def action_close(self) -> None:
        self.dismiss(False)
