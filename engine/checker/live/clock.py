"""The clock of a typed protocol. It can show recorded moments first, until the player takes over."""

from bisect import bisect_right
from collections.abc import Sequence
from dataclasses import dataclass
from operator import attrgetter
from typing import Final

from engine.checker.live.machine import LiveProtocol, Retry, Timer
from engine.model.actions import Delivery, Expiry, SchedulerEvent
from engine.model.cluster.clock import Clock
from engine.model.cluster.moment import Moment
from engine.model.configuration import Configuration
from engine.util.fast_replace import replace

MAX_WAIT: Final = 200
"""How many milliseconds a timer without a length waits for messages that keep coming."""


def moment_at(frames: Sequence[Moment], time: int) -> Moment:
    """The moment of a recorded run at any time up to its end. Between two frames, only its messages move."""
    frame = frames[bisect_right(frames, time, key=attrgetter("time")) - 1]
    return replace(frame, time=min(time, frames[-1].time))


@dataclass(frozen=True)
class ProtocolClock(Clock):
    """Schedules the events of a typed protocol's live run, or plays back a recorded one.

    As in the checker's fault-free runs, messages arrive before a timer without a length runs out.

    Attributes:
        frames: the moments of a recorded run, each with a `caption`.
    """

    frames: tuple[Moment, ...] = ()

    @property
    def protocol(self) -> LiveProtocol:
        assert isinstance(self.model.machine, LiveProtocol)
        return self.model.machine

    def start(self, later: Configuration | None = None) -> Moment:
        return self.frames[0] if self.frames else super().start(later)

    def next_time(self, moment: Moment) -> int | None:
        if not moment.caption:
            return super().next_time(moment)
        return next((each.time for each in self.frames if each.time > moment.time), None)

    def run_until(self, moment: Moment, time: int) -> Moment:
        return moment_at(self.frames, time) if moment.caption else super().run_until(moment, time)

    def answer(self, moment: Moment, option: int) -> Moment:
        return super().answer(self.taken_over(moment), option)

    def taken_over(self, moment: Moment) -> Moment:
        """Turns a recorded moment into a live one, from which the run goes on. Its timers start afresh."""
        if not moment.caption:
            return moment
        dead_letters = {each.serial for each in moment.now.wire if each.receiver in moment.now.crashed}
        live = replace(moment, caption=None, timers={}, lost=moment.lost | dead_letters)
        return replace(live, timers=self._timers(live, live.now))

    def _next(self, moment: Moment) -> tuple[int, SchedulerEvent] | None:
        due = super()._next(moment)
        match due:
            case (time, Expiry(_, Timer(_, None) | Retry())) if moment.time < time + MAX_WAIT:
                # A letter that the player has held back is not waited for.
                spans = moment.flights
                prompt = [
                    m for m in moment.now.wire if spans[m.serial].end - spans[m.serial].start <= self.latency[1]
                ]
                if prompt:
                    first = min(prompt, key=lambda each: spans[each.serial].end)
                    return spans[first.serial].end, Delivery((first,))
        return due
