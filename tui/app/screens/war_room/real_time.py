"""Lets a cluster run in real time on a screen."""

from collections.abc import Callable
from time import monotonic
from typing import Final

from textual.timer import Timer

from engine.model.cluster.moment import Moment
from levels.game import moves
from levels.game.play import play
from levels.game.position import Step
from levels.game.session import Session
from levels.war_room.cluster import MARK, moment_of, next_time
from tui.app.screens.base import GameScreen
from tui.app.screens.worker import BACKGROUND, Worker
from tui.view.game_board import board_of

SLOWDOWNS: Final = (100, 50, 20, 10, 5, 2, 1)
"""The speeds, as real milliseconds for each simulated one."""

FRAME, CALM_FRAME = 0.048, 0.5
"""The seconds between two frames, normally and with reduced motion."""


class RealTime:
    """Plays `RunTo` for each frame, but commits only a few of these steps, which become the history.

    Its timer runs only while time passes. Without a terminal there is none, and tests call `advance`.

    Attributes:
        running: whether the player wants time to pass. Even then, the clock stops while the cluster is idle.
    """

    def __init__(
        self, screen: GameScreen, session: Session, worker: Worker, redraw: Callable[[], None]
    ) -> None:
        self._screen, self._session, self._worker, self._redraw = screen, session, worker, redraw
        self._frame: Step | None = None
        self._timer: Timer | None = None
        self._ticked = self._owed = 0.0
        self.running, self.slowdown = not self.moment.time, 20

    @property
    def step(self) -> Step:
        """The step on the screen."""
        return self._frame or self._session.step

    @property
    def moment(self) -> Moment:
        return moment_of(self.step.position)

    @property
    def passing(self) -> bool:
        position = self.step.position
        return self.running and not position.refusal("clock") and next_time(position) is not None

    def commit(self) -> None:
        """Add the frame on the screen to the history, so that a move can start from it."""
        if self._worker.wait is BACKGROUND:
            self._worker.cancel()
        if self._frame:
            self._session.commit(self._frame)
        self._frame = None

    def pause(self) -> None:
        self.commit()
        self.running = False

    def change_speed(self, by: int) -> None:
        self.slowdown = SLOWDOWNS[max(0, min(len(SLOWDOWNS) - 1, SLOWDOWNS.index(self.slowdown) + by))]

    def update_timer(self) -> None:
        app = self._screen.game
        wanted = self.passing and self._screen.is_current and not app.is_headless
        if wanted and not self._timer:
            self._ticked = monotonic()
            self._timer = self._screen.set_interval(FRAME if app.motion else CALM_FRAME, self._tick)
        elif self._timer and not wanted:
            self._timer.stop()
            self._timer = None

    def _tick(self) -> None:
        if not self._worker.busy:
            # A machine that cannot keep up runs the cluster more slowly.
            seconds, self._ticked = min(monotonic() - self._ticked, CALM_FRAME), monotonic()
            self.advance(seconds)

    def advance(self, seconds: float) -> None:
        """Show the frame after this much real time."""
        if not self.passing:
            return
        position, before = self._session.step.position, self.moment
        target = before.time + self._owed + 1_000 * seconds / self.slowdown

        def compute(_: object) -> Step:
            step = play(position, moves.RunTo(int(target)))
            _ = board_of(step).scene
            return step

        def show(step: Step) -> None:
            self._frame, self._owed = step, min(target - moment_of(step.position).time, MARK)
            if len(self.moment.violations) > len(before.violations):
                self.running = False
            if not self.passing or self.moment.time // MARK > before.time // MARK:
                self.commit()
            self._redraw()

        self._worker.start(compute, show, BACKGROUND)
