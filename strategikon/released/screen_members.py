"""The screen methods of earlier releases, as wrappers over `Worker`."""

from abc import ABCMeta
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import wraps
from threading import Event
from typing import TYPE_CHECKING, Any

from textual.message import Message
from textual.screen import Screen

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.session import moves
from levels.session.move_rules import Refused
from levels.stage.snapshot import MoveKind
from strategikon.released.members import with_former_subclasses
from tui.screens import worker as current
from tui.screens.generals import board_screen
from tui.screens.hall import present
from tui.screens.worker import QUICK, THINKING, Wait, reraise
from tui.view.board import Board

Think = Callable[[SearchLimits], object]


if TYPE_CHECKING:
    from textual.message_pump import _MessagePumpMeta as _ScreenMeta
else:
    _ScreenMeta = with_former_subclasses(type(Screen))


class VirtualBase(_ScreenMeta, ABCMeta):
    """Textual's metaclass, plus `register`."""


def _overrides(screen: object, name: str) -> bool:
    owner = next(each for each in type(screen).__mro__ if name in vars(each))
    return not owner.__module__.startswith(("tui.", "strategikon."))


class ReportingWorker(current.Worker):
    """Also calls the screen's old handlers, and records whether a job was slow."""

    _screen: Any
    _waited = False

    def start(self, work: Any, then: Any, wait: Wait, failed: Any = reraise) -> None:
        def reporting(callback: Callable[[Any], object]) -> Callable[[Any], None]:
            def call(outcome: object) -> None:
                callback(outcome)
                self._notify(_WorkerMethods.Answered(Event(), lambda: None, None))

            return call

        super().start(work, reporting(then), wait, reporting(failed))

    def run_command(self, id: str, action: Callable[[], None]) -> None:
        self._waited &= self.busy
        super().run_command(id, action)

    def _announce(self, job: Any) -> None:
        super()._announce(job)
        self._waited |= job.announced

    def _report(self, job: Any, searched: int) -> None:
        super()._report(job, searched)
        if job is self._job and _overrides(self._screen, "told"):
            self._screen.told(searched)
        if job is self._job:
            self._notify(_WorkerMethods.Told(Event(), searched))

    def _notify(self, message: Message) -> None:
        for sender in ("oracle_worker", "pondering"):
            if _overrides(self._screen, name := f"on_{sender}_{type(message).__name__.lower()}"):
                self._screen.call_later(getattr(self._screen, name), message)


def _reporting(worker: Any) -> Any:
    if type(worker) is current.Worker:
        worker.__class__ = ReportingWorker
        vars(worker)["_waited"] = worker._job is not None and worker._job.announced
    return worker


class Worker:
    waited = property(
        lambda self: getattr(_reporting(self), "_waited", False),
        lambda self, waited: setattr(_reporting(self), "_waited", waited),
    )


class _WorkerMethods:
    _worker: current.Worker

    @dataclass
    class Answered(Message):
        stopped: Event
        then: Callable[[], None]
        error: Exception | None

    @dataclass
    class Told(Message):
        stopped: Event
        states: int

    @property
    def thinking(self) -> bool:
        return self._worker.busy

    @property
    def waited(self) -> bool:
        return bool(_reporting(self._worker).waited)

    @waited.setter
    def waited(self, waited: bool) -> None:
        _reporting(self._worker).waited = waited

    def think(
        self: Any,
        about: Think,
        then: Callable[[], None],
        *,
        judging: bool = False,
        aloud: bool = True,
        says: str = THINKING,
        every_key: bool = False,
    ) -> None:
        text = says if aloud else ""
        wait = Wait(text, "nothing" if not judging else "input" if every_key else "moves")
        _reporting(self._worker).start(about, lambda _: then(), wait, self.failed)

    def stop_thinking(self) -> bool:
        busy = self._worker.busy
        self._worker.cancel()
        return busy

    def in_turn(self, act: Callable[[], None]) -> None:
        self._worker.after_current_job(act)

    def told(self, states: int) -> None:
        """Called with the progress of a job."""

    def on_oracle_worker_told(self, event: Told) -> None:
        """Called with the progress of a job."""

    def on_oracle_worker_answered(self, event: Answered) -> None:
        """Called when a job has ended."""

    on_pondering_told, on_pondering_answered = on_oracle_worker_told, on_oracle_worker_answered

    @staticmethod
    def _adapt_subclass(screen: Any) -> None:
        init = screen.__init__

        @wraps(init)
        def init_with_reports(self: Any, *args: Any, **kwargs: Any) -> None:
            init(self, *args, **kwargs)
            _reporting(self._worker)

        screen.__init__ = init_with_reports


class PresentScreen(_WorkerMethods):
    def failed(self, error: Exception) -> None:
        raise error

    def was_stopped(self) -> None:
        """Called when the player has cancelled a job."""


class _BoardMethods:
    def once_made(self: Any, board: Board, then: Callable[[], None]) -> None:
        if self.match.slow_board:
            self.think(lambda _: self.match.board, then, judging=True, aloud=False)
        else:
            then()

    def attempt(self: Any, move: MoveKind, act: Callable[[], object], idle: str = "") -> bool:
        before = self._batch()
        try:
            act()
        except Refused as refused:
            self.failed(Refused(str(refused) or idle))
            return False
        self._sender.show_step(move, before)
        return True

    def make(self, move: MoveKind, act: Callable[[], object], idle: str = "") -> None:
        self.attempt(move, act, idle)


class DraftEditor:
    _typed: str | None

    @property
    def typing(self) -> bool:
        return self._typed is not None


class StoryLine:
    _screen: Any

    def say(self, text: str, tone: str) -> None:
        self._screen.say(text, tone)

    def end_notice(self) -> None:
        if not self._screen._worker.wait.text:
            self._screen.game.notices.end(self._screen)

    @property
    def notice(self) -> Any:
        shown = self._screen.game.notices._shown.get(self._screen)
        return shown and shown.timer

    @notice.setter
    def notice(self, timer: Any) -> None:
        if shown := self._screen.game.notices._shown.get(self._screen):
            shown.timer = timer


class BoardScreen(_WorkerMethods, _BoardMethods):
    @staticmethod
    def _adapt_subclass(screen: Any) -> None:
        _WorkerMethods._adapt_subclass(screen)
        screen._send = _send_through_overrides

    @staticmethod
    def _call_from_outside(screen: Any, command: Callable[..., None], *args: Any, **kwargs: Any) -> None:
        """Run a command, and finish its first quick move before returning."""
        worker: Any = screen._worker

        def restore() -> None:
            for name in ("play", "start"):
                vars(worker).pop(name, None)

        def play(session: Any, move: Any, then: Any, wait: Wait = QUICK, *rest: Any, **options: Any) -> None:
            if wait.blocks != "nothing" and not (move.kind and session.step.position.is_slow(move.kind)):
                worker.start = run_now
            type(worker).play(worker, session, move, then, wait, *rest, **options)

        def run_now(work: Any, then: Any, wait: Wait, failed: Any) -> None:
            restore()
            worker._job = None
            try:
                result = work(DEFAULT_LIMITS)
            except Refused as error:
                failed(error)
            else:
                then(result)

        screen.skip_animation()
        worker.play = play
        try:
            command(screen, *args, **kwargs)
        finally:
            restore()


def _send_through_overrides(
    self: Any,
    move: moves.Move,
    then: Callable[[], None] = lambda: None,
    *,
    kind: MoveKind | None = None,
    more: Sequence[moves.Move] = (),
    follow_up: Any = None,
    **options: Any,
) -> None:
    """Make a move through the subclass's `make` or `attempt`, if it has one."""
    kind, start = kind or move.kind, self.match.step

    def play() -> None:
        for each in (move, *more):
            self.match.play(each)
        if follow_up and (second := follow_up(self.match.step.position)):
            self.match.play(second)

    has_make = _overrides(self, "make") and kind in self.match.ANSWERED
    if kind and (has_make or _overrides(self, "attempt")):
        (self.make if has_make else self.attempt)(kind, play)
        if self.match.step is not start:
            then()
    else:
        board_screen.BoardScreen._send(self, move, then, kind=kind, more=more, follow_up=follow_up, **options)


class DeprecatedWorkerMethods(PresentScreen, metaclass=VirtualBase):
    pass


class DeprecatedBoardMethods(_BoardMethods, metaclass=VirtualBase):
    pass


DeprecatedWorkerMethods.register(present.PresentScreen)
DeprecatedWorkerMethods.register(board_screen.BoardScreen)
DeprecatedBoardMethods.register(board_screen.BoardScreen)
