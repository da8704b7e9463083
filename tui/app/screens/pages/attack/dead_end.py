"""The line below the board that warns of a dead end, and the background search behind it."""

from collections.abc import Sequence
from functools import partial
from threading import Event
from time import monotonic, sleep
from typing import Final

from textual.content import Content
from textual.widgets import Static
from textual.worker import get_current_worker

from engine.checker.by_hand.position import Position
from levels.format.page.attack import Target
from levels.typed.attack.dead_ends import DeadEnd, Lookout
from levels.typed.attack.hints import Attack
from tui.app.screens.base import GameScreen
from tui.platform import IN_BROWSER, jobs_block_input, run_job, yield_to_ui

_HEAD_START_SECONDS: Final = 0.15
"""The delay before a search, so that the move is drawn first, and quick moves start only one search."""
_SLICE_SECONDS: Final = 0.001
_PAUSE_SECONDS: Final = 0.0001


class DeadEndLine(Static):
    """Warns the player that their attack seems unable to succeed from here.

    It is hidden unless there is a warning. No key ever waits for its search.
    """

    DEFAULT_CSS = "DeadEndLine { display: none; height: auto; padding: 0 1; }"

    def __init__(self, target: Target) -> None:
        super().__init__()
        self._lookout, self._cancelled = Lookout(target), Event()
        self.dead_end: DeadEnd | None = None

    def cancel(self) -> None:
        self._cancelled.set()

    def examine(self, now: Position, known: Sequence[Attack]) -> None:
        """Search from a position. A warning about an earlier one on its path stays until the answer comes."""
        self.cancel()
        made, old, is_open = now.decisions, self.dead_end, self._lookout.needs_search(now, known)
        self._cancelled = cancelled = Event()
        stays = is_open and old and made[: len(old.made)] == old.made
        self._show(old._replace(made=made) if old and stays else None, cancelled)
        if is_open:
            run_job(self, partial(self._search, made, known, cancelled), group="dead end")

    def _search(self, made: Attack, known: Sequence[Attack], cancelled: Event) -> None:
        worker, resumed_at = get_current_worker(), monotonic()

        def is_cancelled() -> bool:
            nonlocal resumed_at
            if IN_BROWSER:
                yield_to_ui()
            elif monotonic() - resumed_at > _SLICE_SECONDS:
                sleep(_PAUSE_SECONDS)  # This releases the GIL, for which the UI would wait 5 ms each time.
                resumed_at = monotonic()
            return cancelled.is_set() or worker.is_cancelled

        if jobs_block_input() or (not IN_BROWSER and cancelled.wait(_HEAD_START_SECONDS)):
            return
        found = None
        for found in self._lookout.warnings(made, known, is_cancelled):
            self.call_later(self._show, found, cancelled)
        if found is None:
            self.call_later(self._show, None, cancelled)

    def _show(self, found: DeadEnd | None, cancelled: Event) -> None:
        if cancelled.is_set():
            return
        self.dead_end, self.display = found, bool(found)
        if found:
            assert isinstance(self.screen, GameScreen)
            way_back = found.way_back(f"undo ({self.screen.game.keyring.key('undo')})")
            self.update(
                Content.assemble((found.finding, "$gold bold" if found.proof else "$gold"), " ", way_back)
            )
