"""Loads a game in a worker. If that is slow, a dialog shows the progress, and escape cancels."""

from collections.abc import Callable
from dataclasses import dataclass

from textual.app import ComposeResult
from textual.message import Message
from textual.screen import Screen
from textual.widgets import Static

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.game import moves
from levels.game.session import Session
from tui.app.game_app import ErrorCallback, GameApp
from tui.app.look.rich_text import keys_line
from tui.app.screens.window import Dialog, titled_box
from tui.app.screens.worker import ANNOUNCE_SECONDS, Wait, Worker, reraise
from tui.view.game_board import board_of


@dataclass(frozen=True)
class Opened:
    """The loaded game, or the error."""

    play: Session | None
    error: Exception | None = None


class Opening(Dialog[Opened | None]):
    """Calls `make` to load a game. Returns an `Opened`, or None if the player cancels."""

    KEYS = (("esc", "cancel"),)
    SAID = "Loading the game …"
    AUTO_FOCUS = None
    BINDINGS = [("escape,q", "give_up", "give up")]

    @dataclass
    class Ended(Message):
        """Loading has succeeded or failed."""

        opened: Opened

    @dataclass
    class Told(Message):
        """Progress: the number of positions searched so far."""

        states: int

    def __init__(self, make: Callable[[SearchLimits], Session]) -> None:
        super().__init__(classes="-quiet")
        self._make = make
        self._worker = Worker(self)
        self._opened: Opened | None = None

    def compose(self) -> ComposeResult:
        with titled_box("One moment"):
            yield Static(self.SAID, id="said")
            yield Static(keys_line(*self.KEYS), classes="keys")

    def on_mount(self) -> None:
        self.set_timer(ANNOUNCE_SECONDS, lambda: self.remove_class("-quiet"))
        self._worker.start(
            self._load,
            lambda play: self.post_message(self.Ended(Opened(play))),
            Wait("", "input", lambda states: self.post_message(self.Told(states))),
            lambda error: self.post_message(self.Ended(Opened(None, error))),
        )

    def _load(self, limits: SearchLimits) -> Session:
        session = self._make(limits)
        # Build the first board here, too.
        _ = board_of(session.play(moves.Refresh(), limits)).scene
        return session

    def on_opening_told(self, event: Told) -> None:
        self.query_one("#said", Static).update(f"{self.SAID} {event.states:,} positions")

    def on_opening_ended(self, event: Ended) -> None:
        self._opened = event.opened
        self._leave()

    def on_screen_resume(self) -> None:
        self._leave()

    def _leave(self) -> None:
        """Close the dialog once loading has ended and no other dialog covers it."""
        if self._opened is not None and self.app.screen is self:
            self.dismiss(self._opened)

    def action_give_up(self) -> None:
        self._worker.cancel()
        self.dismiss(None)


def load_game(
    app: GameApp,
    make: Callable[[SearchLimits], Session],
    then: Callable[[Session], None],
    failed: "ErrorCallback | None" = None,
    back: Callable[[], None] | None = None,
    slow: bool = True,
) -> None:
    """Load a game with `make`, and pass it to `then`, or the error to `failed`. Without `failed`, raise it.

    With `slow`, load in a worker, behind a dialog that can cancel it. `back` is where to go if loading is
    cancelled before any screen is shown; by default the campaign. Without `slow`, errors are always raised.
    """

    def opened(found: Opened | None) -> None:
        if found is None:
            if type(app.screen) is Screen:
                (back or app.show_campaign)()
        elif found.play is not None:
            then(found.play)
        elif found.error is not None:
            (failed or reraise)(found.error)

    if slow:
        app.push_screen(Opening(make), opened)
    else:
        then(make(DEFAULT_LIMITS))
