"""Plays the animation of a protocol in its hardest weather, and saves a run as an animation."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from itertools import cycle
from pathlib import Path
from typing import Any, Final, cast

from textual.screen import Screen

from engine.oracle.question import SearchLimits
from levels.format.io.files import reason
from levels.format.io.sanitize import clean
from levels.typed.live import Film
from levels.typed.rulings import Ruling
from tui.app.game_app import GameApp
from tui.app.screens.animator import Animator
from tui.app.screens.dialogs import Notice
from tui.app.screens.typed.asking import pins_of
from tui.app.screens.window import Dialog
from tui.app.screens.worker import BACKGROUND, Wait, Worker
from tui.platform import IN_BROWSER
from tui.view.draw.lines import InkLine
from tui.view.results.animation import pacing, show_frame, win_film
from tui.view.typed.board.board import ProtocolBoard
from tui.view.war_room.live import clock_board

FRAME_ROWS: Final = 3
"""The rows that a full-screen dialog needs for its two borders and its keys."""
MIN_ROWS, MAX_ROWS = 5, 20


Show = tuple[Film, ProtocolBoard]


def recorded(ruling: Ruling) -> Show:
    film = win_film(ruling)
    return film, clock_board(film.clock)


class Storm:
    """Records a sample run on `worker`, and plays it in a loop in the dialog's widget `#storm`."""

    def __init__(self, dialog: Dialog[Any], animator: Animator, worker: Worker) -> None:
        self._dialog, self._animator, self._worker = dialog, animator, worker
        self._show: Show | None = None
        self._frames: Iterator[tuple[int, float]] = iter(())
        self._time = 0

    @property
    def is_ready(self) -> bool:
        return self._show is not None

    def start(self, ruling: Ruling, is_shown: bool = True, show: Show | None = None) -> None:
        """`show` is the run, if it is recorded already."""

        def play(prepared: Show) -> None:
            film, board = prepared
            self._show = film, replace(board, pins=pins_of(self._dialog.app, film.level))
            timed = pacing(film)
            self._frames = cycle(timed if self._animator.enabled else timed[-1:])
            if is_shown:
                self._next_frame()

        if show:
            play(show)
        else:
            self._worker.start(lambda _: recorded(ruling), play, BACKGROUND)

    def _next_frame(self) -> None:
        """If animations are off, the film stays on its last frame."""
        self._time, seconds = next(self._frames)
        if self._dialog.is_active:
            self._dialog.query_one("#storm").refresh()
        if self._animator.enabled and not self._animator.manual:
            self._dialog.set_timer(seconds, self._next_frame)

    def frame(self, ruling: Ruling, width: int, height: int) -> list[InkLine]:
        if self._show is None:
            return []
        return show_frame(ruling.page, *self._show, self._time, width, height, self._dialog.game.glyphs)


# Saves a recorded run as an animation, and tells the player where it is.


def save_film(screen: Screen[Any], worker: Worker, make_film: Callable[[], Film]) -> None:
    from tui.capture.film import animation_of, save

    app = cast("GameApp", screen.app)
    folder = Path() if IN_BROWSER else app.home.path / "animations"

    def work(limits: SearchLimits) -> list[str]:
        film = make_film()
        svg = animation_of(film, limits, pins_of(app, film.level))
        try:
            path = save(svg, folder, film.level) if svg else folder
        except OSError as error:
            return [f"Could not save the animation in {clean(str(folder), 300)}: {reason(error)}."]
        where = f"{path.name} is in your downloads." if IN_BROWSER else clean(str(path), 300)
        return ["Send this file to a friend. Any browser plays it, and it does not show your code.", "", where]

    def show(lines: list[str]) -> None:
        app.push_screen(Notice("The animation", lines).add_class("-wide"))

    worker.start(work, show, Wait("Drawing the animation", "input", has_bar=False, has_count=False))
