"""Small dialogs shown over a screen: notices, prompts, confirmations and lists."""

from collections.abc import Callable, Sequence

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding
from textual.containers import VerticalScroll
from textual.content import Content
from textual.geometry import Offset
from textual.widgets import Input, Static

from tui.app.input.keymap import BY_ID
from tui.app.look.rich_text import keys_line, prose
from tui.app.screens.window import Dialog, Reading, steady, titled_box
from tui.app.widgets.choice_list import Choices
from tui.view.draw.glyphs import spell
from tui.view.draw.lines import wrap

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


# A confirmation dialog.


class Confirm(Dialog[bool]):
    """Enter (labelled `yes`), y and the keys in `again` confirm. Escape (labelled `no`) and n cancel."""

    AUTO_FOCUS = None
    BINDINGS = [("enter,y", "answer(True)", "yes"), ("escape,space,q,n", "answer(False)", "no")]
    final_keys = ("enter",)

    def __init__(self, title: str, text: str, *, yes: str, no: str, again: Sequence[str] = ()) -> None:
        super().__init__()
        self._title, self._text = title, text
        self.KEYS: Sequence[tuple[str, str]] = (("enter", yes), ("esc", no))
        for key in again:
            self._bindings.bind(key, "answer(True)", show=False)

    def compose(self) -> ComposeResult:
        with titled_box(self._title):
            yield Static(prose(self._text))
            yield Static(keys_line(*self.KEYS), classes="keys")

    def action_answer(self, yes: bool) -> None:
        self.dismiss(yes)


# Asks before the player pays for help.


class PaidHelp(Confirm):
    """Only y accepts. Enter declines, because it has just closed each of the free hints."""

    BINDINGS = [("enter", "answer(False)", "no"), ("Y", "answer(True)", "yes")]

    def __init__(self, title: str, text: str, *, yes: str, no: str) -> None:
        super().__init__(title, text, yes=yes, no=no)
        self.KEYS = (("y", yes), ("enter", no))


# A dialog that offers a list.

_MAX_WIDTH = 68


def _wrapped(text: str) -> str:
    """Long options may differ only at their ends, so none is cut."""
    return text if len(text) <= _MAX_WIDTH else "\n  ".join(wrap(text, _MAX_WIDTH - 2))


class Menu(Dialog[int | None]):
    """Returns the index of the chosen option. `verb` is the label of enter."""

    AUTO_FOCUS = None
    BINDINGS = [
        ("up", "move(-1)", "up"),
        ("down", "move(1)", "down"),
        ("home", "move(-1000)", "first"),
        ("end", "move(1000)", "last"),
        ("enter,space", "choose", "choose"),
        ("escape,q", "dismiss", "cancel"),
    ]

    def __init__(self, title: str, options: Sequence[str], verb: str) -> None:
        super().__init__()
        self._title, self.options = title, tuple(options)
        self.KEYS: tuple[tuple[str, str], ...] = (("enter", verb), ("up down", "choose"), ("esc", "cancel"))

    @property
    def cursor_screen_offset(self) -> Offset:
        return self.query_one(Choices).cursor_screen_offset

    def compose(self) -> ComposeResult:
        glyphs = self.game.glyphs
        with titled_box(spell(self._title, glyphs)):
            with VerticalScroll(can_focus=False):
                texts = [_wrapped(spell(each, glyphs)) for each in self.options]
                yield Choices(texts, ascii=self.game.ascii)
            yield Static(keys_line(*self.KEYS), classes="keys")

    def action_move(self, step: int) -> None:
        """A single step wraps around at either end."""
        choices = self.query_one(Choices)
        choices.move((choices.cursor + step) % len(self.options) - choices.cursor if abs(step) == 1 else step)
        self.query_one(VerticalScroll).scroll_to_region(choices.cursor_region, animate=False)

    def action_choose(self) -> None:
        self.dismiss(self.query_one(Choices).cursor)

    def on_choices_clicked(self) -> None:
        self.action_choose()

    def on_click(self, event: events.Click) -> None:
        if event.widget is self:
            self.dismiss(None)
