"""Runs a screen's moves and oracle queries in a thread, one at a time."""

import asyncio
import gc
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import Future
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass, field
from functools import cached_property, partial
from time import monotonic
from typing import Any, Literal, cast

from textual import events
from textual.screen import Screen
from textual.worker import get_current_worker

from engine.oracle.question import MAX_STATES, SearchLimits
from engine.util.resources import usable_cores
from levels.game.move_rules import Refused
from levels.game.moves import Move
from levels.game.play import play
from levels.game.position import Position, Step
from levels.game.session import Session
from tui.app.game_app import GameApp
from tui.app.input.keymap import BY_ID
from tui.app.input.order import OrderedInput
from tui.app.notices import Notices
from tui.platform import IN_BROWSER, run_job, yield_to_ui
from tui.view.board.model import Board
from tui.view.game_board import board_of
from tui.view.results.review import review_of

PROGRESS_SECONDS = 0.1
ANNOUNCE_SECONDS = 0.1
"""The delay before the status line mentions a job."""
HOLD_SECONDS = 0.25
"""How long input is held back for a quick job. After that it shows its progress, and escape cancels it."""
BAR_WIDTH = 12
THINKING = "Thinking"
_MOST_HELPERS = 4


def reraise(error: Exception) -> None:
    raise error


@dataclass(frozen=True)
class Wait:
    """What the player sees and can do while a job runs.

    Attributes:
        text: shown in the status line if the job is slow. Escape only cancels jobs that have one.
        blocks: what is queued until the job ends. "input" is for jobs that are usually quick. A job that
            blocks "nothing" is cancelled by the next one.
        progress: called with the number of positions searched so far.
        slow: called once if the job turns out to be slow.
        has_bar: whether the job's progress is shown as a share of its limit.
        has_count: whether the number of positions searched is shown.
    """

    text: str = THINKING
    blocks: Literal["nothing", "moves", "input"] = "moves"
    progress: Callable[[int], object] | None = None
    slow: Callable[[], object] | None = None
    has_bar: bool = True
    has_count: bool = True
    meanwhile: Callable[[SearchLimits], object] | None = None
    """Called in the job's thread as it makes progress. Such a job is long, and may use all cores."""
    _finally: Callable[[], object] | None = None
    """Called when the job has ended, or was cancelled."""


Finder = Callable[[SearchLimits], Sequence[Move]]
"""Works out the moves for one key press, in the job's thread."""

QUICK = Wait("Making your move", "input")
BACKGROUND = Wait("", "nothing")


@dataclass
class _Job:
    wait: Wait
    outcome: Future[Callable[[], object]] = field(default_factory=Future)
    """The callback to run on the UI thread, bound to the result or error."""
    searched: int = 0
    limit: int = MAX_STATES
    """The number of positions at which the progress bar is full."""
    announced: bool = False
    awaited: bool = False
    """Whether a command continues when the job ends, so that all keys wait for it."""
    notice: str = ""
    """What the status line says while it is awaited."""
    held: events.Key | None = None
    """The key that waits for this job."""


class Worker:
    """Runs one job at a time for a screen. All callbacks run on the UI thread.

    Args:
        screen: its owner. Closing the screen cancels the job.
        on_idle: called when a job has ended and no other has started.
        replaces: whether the command with this id takes the place of the job, and so does not wait for it.
    """

    def __init__(
        self,
        screen: Screen[Any],
        on_idle: Callable[[], None] = lambda: None,
        replaces: Callable[[str], bool] = lambda _: False,
    ) -> None:
        self._screen, self._on_idle, self._replaces = screen, on_idle, replaces
        self._job: _Job | None = None
        self._queue: list[Callable[[], None]] = []
        self.typed_ahead = False
        """Whether keys were queued behind the last job."""

    @property
    def _game(self) -> GameApp:
        return cast("GameApp", self._screen.app)

    @property
    def _input(self) -> OrderedInput | None:
        """The queue of keys. A plain Textual app has none, and `run_command` queues its commands."""
        app = self._screen.app
        return app if isinstance(app, OrderedInput) else None

    @cached_property
    def _notices(self) -> Notices:
        return getattr(self._game, "notices", None) or Notices(self._game)

    def _resume_input(self) -> None:
        if self._input is not None:
            self._input.resume_input()

    def _discard_keys(self) -> bool:
        return self._input is not None and self._input.discard_overtaken_keys()

    @property
    def busy(self) -> bool:
        return self._job is not None

    @property
    def queued(self) -> bool:
        return bool(self._queue)

    @property
    def wait(self) -> Wait:
        return self._job.wait if self._job is not None else BACKGROUND

    def play(
        self,
        session: Session,
        move: Move | Finder,
        then: Callable[[Step], object],
        wait: Wait = QUICK,
        failed: Callable[[Exception], object] = reraise,
        *,
        more: Sequence[Move] = (),
        follow_up: Callable[[Position], Move | None] | None = None,
        prepare: Callable[[Board], None] | None = None,
    ) -> None:
        """Play a move in the thread and commit its step to the session. A cancelled move changes nothing.

        Args:
            session, move: where and what to play. If a `Finder` finds no move, `then` gets the same step.
            then, wait, failed: as for `start`.
            more: additional moves. If any is refused, none is made.
            follow_up: returns a second move that belongs to the same key press, if there is one.
            prepare: called in the thread with the new board.
        """
        position, large = session.step.position, session.slow_board
        steps: list[Step] = []
        played = list[Move]()

        def work(limits: SearchLimits) -> Refused | None:
            refused = None
            with gc_paused() if large and wait.blocks != "nothing" else nullcontext():
                played.extend(move(limits) if callable(move) else (move, *more))
                if not played:
                    return None
                steps.append(session.compute_step(played[0], limits))
                for each in played[1:]:
                    steps.append(play(steps[-1].position, each, limits))
                if follow_up is not None and (second := follow_up(steps[-1].position)) is not None:
                    try:
                        steps.append(play(steps[-1].position, second, limits))
                        played.append(second)
                    except Refused as error:
                        refused = error
                # A step builds its board and scene on first use, which must not be on the UI thread.
                board = board_of(steps[-1])
                _ = board.scene, steps[-1].debrief and review_of(steps[-1].debrief)
                if prepare is not None:
                    prepare(board)
            return refused

        def commit(refused: Refused | None) -> None:
            if session.step.position is not position:
                return
            try:
                last = session.commit_moves(list(zip(played, steps, strict=True))) if played else session.step
            except Refused as error:
                refused = error
            if refused is None:
                then(last)
            else:
                failed(refused)

        self.start(work, commit, wait, failed)
        if self._job is not None and position.level and position.level.has_nights:
            from engine.checker.search.verdicts import STATE_FACTOR

            self._job.limit *= STATE_FACTOR

    def start(
        self,
        work: Callable[[SearchLimits], object],
        then: Callable[[Any], object],
        wait: Wait,
        failed: Callable[[Exception], object] = reraise,
    ) -> None:
        """Run `work` in place of the current job. `then` gets its result, or `failed` its exception."""
        self._job = job = _Job(wait)
        run_job(self._screen, lambda: self._run(job, work, then, failed), group="session")
        if wait.blocks == "input":
            self._screen.call_later(self._hold_input, job)
        elif wait.text or wait.blocks == "moves":
            self._screen.set_timer(ANNOUNCE_SECONDS, partial(self._announce, job))
        if self._screen is self._game.screen:
            self._game.blocker = self
            self._resume_input()

    def wait_for_job(self, notice: str) -> None:
        """Make keys wait for the background job, because the last key needs its result."""
        if (job := self._job) is not None:
            job.awaited = job.announced = True
            job.notice, self._game.blocker = notice, self
            self._show_progress(job, notice)

    def show_notice(self, text: str) -> None:
        """Replace the job's status line."""
        if self._job is not None:
            self._job.notice = text
            self._show_progress(self._job, text)

    def holds(self, event: events.Key) -> bool:
        """Whether a key waits for the job. Once the job has proved slow, the player may look around."""
        job = self._job
        if job is None or self._screen is not self._game.screen or self._leaves(event):
            return False
        bound = self._screen.active_bindings.get(self._game.keyboard.translate(event).key)
        # The unbound keys that do anything type a number.
        id = str(bound.binding.id) if bound and bound.binding.id in BY_ID else "cycle"
        if self._replaces(id):
            return False
        is_typing = id == "cycle" and getattr(self._screen, "edits_text", False)
        if is_typing and job.announced and job.wait.blocks == "moves" and job.held is not event:
            return False
        typed_ahead = not job.announced and bool(job.wait.text or job.wait.blocks != "nothing")
        if job.awaited or typed_ahead or job.held is event or self._blocks(id):
            job.held = event
        return job.held is event

    def is_stopped_by(self, event: events.Key) -> bool:
        return self._job is not None and self._job.announced and self._leaves(event)

    def _leaves(self, event: events.Key) -> bool:
        keys = {"escape", *self._game.keyring.keys(BY_ID["leave"])}
        return event.key in keys and event.key in self._screen.active_bindings

    def _blocks(self, id: str) -> bool:
        is_move = BY_ID[id].needs is not None or id in ("act", "next-level", "worlds", "earlier", "later")
        return {"nothing": False, "moves": is_move, "input": id != "leave"}[self.wait.blocks]

    def after_current_job(self, action: Callable[[], None]) -> None:
        """Run an action now, or queue it if the current job blocks moves."""
        if self.wait.blocks == "nothing":
            action()
        else:
            self._queue.append(action)

    def run_command(self, id: str, action: Callable[[], None]) -> None:
        """Run a command now, or queue it if the job blocks it. Keys have already waited; clicks have not."""
        if self._blocks(id):
            self._queue.append(action)
        else:
            action()

    def interrupt(self) -> bool:
        """Cancel the job for the escape key. Returns whether the player was waiting for it."""
        awaited, typed = bool(self.wait.text), self._discard_keys()
        self.cancel()
        if awaited:
            text = "The search was stopped." + (" The keys that waited for it were discarded." if typed else "")
            self._notices.show(self._screen, text, "muted")
        return awaited

    def cancel(self) -> None:
        """Stop the current job, and drop the input that was waiting for it."""
        self._discard_keys()
        self._end_job()

    def discard_typed_ahead(self) -> None:
        """Drop the keys that waited for the job that has just ended."""
        self.typed_ahead = False
        if self._input is not None:
            self._input.discard_waiting_keys()

    def _end_job(self) -> None:
        job, self._job, self._queue = self._job, None, []
        if job is not None and job.wait._finally is not None:
            job.wait._finally()
        self._notices.remove_outdated()
        self._resume_input()

    def _run(
        self,
        job: _Job,
        work: Callable[[SearchLimits], object],
        then: Callable[[Any], object],
        failed: Callable[[Exception], object],
    ) -> None:
        thread = get_current_worker()

        def stop() -> bool:
            if job.outcome.done():
                return False
            yield_to_ui()
            return job is not self._job or thread.is_cancelled

        def report(searched: int) -> None:
            self._screen.call_later(self._report, job, searched)
            if job.wait.meanwhile:
                job.wait.meanwhile(limits)

        helpers = min(usable_cores(), _MOST_HELPERS) if job.wait.meanwhile and not IN_BROWSER else 0
        limits = SearchLimits(stop=stop, on_progress=throttled(report), helpers=helpers)
        try:
            job.outcome.set_result(partial(then, work(limits)))
        except Exception as error:
            # Closing the app cancels the thread. The error that ends its search would crash the app.
            job.outcome.set_result((lambda: None) if thread.is_cancelled else partial(failed, error))
        self._screen.call_later(self._finish, job)

    async def _hold_input(self, job: _Job) -> None:
        """Pause the screen's message queue, so that the next key goes to whatever this job displays."""
        await asyncio.wait(
            [asyncio.wrap_future(job.outcome)], timeout=ANNOUNCE_SECONDS if job.wait.slow else HOLD_SECONDS
        )
        if job.outcome.done():
            self._finish(job)
        else:
            self._announce(job)

    def _announce(self, job: _Job) -> None:
        if job is not self._job:
            return
        if not job.announced:
            job.announced = True
            if job.wait.slow is not None:
                job.wait.slow()
            self._resume_input()
        if job.notice and job.wait.meanwhile:
            self._show_progress(job, job.notice)
        elif job.wait.text:
            filled = "#" * min(BAR_WIDTH, BAR_WIDTH * job.searched // job.limit)
            bar = f" [{filled:.<{BAR_WIDTH}}]" if job.wait.has_bar else ""
            if job.wait.has_count:
                bar += f" {job.searched:,} positions"
            bar = bar if job.searched else ""
            self._show_progress(job, f"{job.wait.text} …{bar}; {{leave}} stops it.")
        elif job.notice and job.searched:
            self._show_progress(job, f"{job.notice} {job.searched:,} positions")

    def _show_progress(self, job: _Job, text: str) -> None:
        self._notices.show(self._screen, text, "network", about=lambda: job is self._job, timed=False)

    def _report(self, job: _Job, searched: int) -> None:
        job.searched = searched
        # A text that has not changed would only hide the reply to a key.
        if job.announced and (job.wait.has_bar or job.wait.has_count):
            self._announce(job)
        if job is self._job and job.wait.progress is not None:
            job.wait.progress(searched)

    @property
    def _shown(self) -> object:
        return self._screen.app.screen, getattr(self._screen, "input_context", None)

    def _finish(self, job: _Job) -> None:
        app = self._game
        if job is not self._job or self._screen not in app.screen_stack:
            self._resume_input()
            return
        top, queue = self._shown, self._queue
        self.typed_ahead = bool(queue) or (self._input is not None and any(self._input.waiting_keys()))
        self._end_job()
        job.outcome.result()()
        for action in queue:
            # A click was not meant for a dialog or result that has appeared since.
            if self._shown == top:
                self.after_current_job(action)
        if not self.busy and self._screen in app.screen_stack:
            self._on_idle()


def throttled(tell: Callable[[int], object]) -> Callable[[int], None]:
    last = monotonic()

    def report(states: int) -> None:
        nonlocal last
        if monotonic() - last >= PROGRESS_SECONDS:
            last = monotonic()
            tell(states)

    return report


@contextmanager
def gc_paused() -> Iterator[None]:
    """Pause garbage collection. For a large army's million objects, one pass blocks input for a second."""
    enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        gc.freeze()
        if enabled:
            gc.enable()
