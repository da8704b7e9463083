"""Attacks a protocol with the simulator in JavaScript, and lets the `World` confirm each failure."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import cache
from itertools import count
from typing import Any, Final

from engine.checker.liveness.fault_free import (
    EXTENSION,
    MAX_EXTENDED_STEPS,
    MAX_MESSAGES,
    MAX_TIMEOUTS,
    WATCHED_STEPS,
)
from engine.checker.liveness.recovery import MAX_WAITS, SERVICE_HURRY, TIMEOUTS_PER_STEP
from engine.checker.replay.counterexample import ConfirmedPath, Counterexample, replayed, simulated_world
from engine.checker.replay.run import LONG_RUN
from engine.checker.search.verdicts import Reach
from engine.checker.world.goals import MAX_MOMENTS, MAX_TIMERS
from engine.checker.world.path import PathStep, RunPath
from engine.checker.world.state import Envelope
from engine.language.run.typed_machine import TypedMachine
from engine.language.setup import Handlers, Setup
from engine.simulator import schedule
from engine.simulator.attacker import Attacker, SetupGroup
from engine.simulator.host import SimulatorUnavailableError
from engine.simulator.schedule import Job
from engine.simulator.translation.program import Translation, translated
from engine.simulator.wire import path_data, path_from, setup_data
from engine.simulator.workers import Workers

RULES: Final = {
    "maxTimeouts": MAX_TIMEOUTS, "maxMessages": MAX_MESSAGES,
    "patience": EXTENSION, "patientSteps": MAX_EXTENDED_STEPS,
    "timeoutsPerStep": TIMEOUTS_PER_STEP, "serviceHurry": SERVICE_HURRY, "watchedSteps": WATCHED_STEPS,
    "longRun": LONG_RUN, "maxTimers": MAX_TIMERS, "maxMoments": MAX_MOMENTS, "maxWaits": MAX_WAITS,
}  # fmt: skip
"""The numbers that decide whether a run fails. JavaScript has no copy of them."""

_DISAGREEMENT: Final = (
    "The enemy found a failing run that the referee does not confirm. That is a bug in Strategikon, and "
    "not in your protocol. Please report it with your protocol."
)


def greeting_for(translation: Translation) -> dict[str, Any]:
    """The first message to a worker, which makes it load the translated protocol."""
    return {"task": "load", **translation.data, "rules": RULES}


@contextmanager
def compiled_attacker(
    setup: Setup,
    handlers: Handlers,
    is_cancelled: Callable[[], bool],
    on_steps: Callable[[int], None] = lambda _: None,
    *,
    size: int | None = None,
    reuses_replies: bool = False,
) -> Iterator[CompiledAttacker]:
    """Provide an attacker for every setup of a level, and stop its workers afterwards.

    `on_steps` gets the total number of steps after each job. See `Workers` for `size` and `reuses_replies`.
    """
    machine = TypedMachine(setup, handlers)
    translation = translated(machine)
    with Workers(greeting_for(translation), is_cancelled, size, reuses_replies) as workers:
        yield CompiledAttacker(machine, translation, workers, on_steps)


def _length(found: Counterexample) -> int:
    return len(found.path)


class CompiledAttacker(Attacker):
    """The `Attacker` that runs the simulator in JavaScript. Its methods raise `SimulatorUnavailableError`.

    Each job has a seed of its own, and the first failure by number counts, however the jobs share the cores.
    """

    def __init__(
        self, machine: TypedMachine, translation: Translation, workers: Workers, on_steps: Callable[[int], None]
    ) -> None:
        super().__init__()
        self._machine, self._workers, self._on_steps = machine, workers, on_steps
        self._unreached = dict(enumerate(translation.lines))
        self._setup_data, self._seeds = cache(setup_data), count(1)
        self._own_seeds = dict.fromkeys(schedule.TARGETED_SHARES, count(-1, -1)) | {
            "staleReplies": count(2**30),
            "marathons": count(2**29),
            "depositions": count(2**28),
        }
        """Some strategies have seeds of their own, so that adding one does not change the others' runs."""
        self._has_tried_outages = False

    @property
    def never_ran(self) -> tuple[int, ...]:
        return tuple(sorted(set[int]().union(*self._unreached.values())))

    def glance(self, group: SetupGroup) -> Counterexample | None:
        return self._first_failure(schedule.glance(group))

    def test(self, group: SetupGroup) -> Counterexample | None:
        jobs = schedule.usual(group, self._has_tried_outages)
        self._has_tried_outages |= group[0].faults.asynchronous
        return self._first_failure(jobs)

    def test_inputs(self, generated: SetupGroup, effort: int) -> Counterexample | None:
        return self._first_failure(schedule.for_inputs(generated, effort))

    def test_longer(self, group: SetupGroup, effort: int, has_failed: bool) -> Counterexample | None:
        found = self._first_failure(schedule.longer(group, effort, has_failed), is_longer=True)
        return found or self._first_failure(schedule.targeted(group, effort, has_failed), is_longer=True)

    def test_briefly(self, group: SetupGroup, steps: int) -> Counterexample | None:
        """Run the strategies of the longer attack for only so many steps in all."""
        return next((found for _, found in self._failures(schedule.brief(group, steps), is_longer=True)), None)

    def stretched(
        self, setup: Setup, path: RunPath, size: int, small: int, steps: int
    ) -> Counterexample | None:
        """A failing run, made from a path that breaks a copy of the protocol with `small` for `size`."""
        stretches = {"plan": path_data(path), "size": size, "small": small}
        failures = self._failures(schedule.stretching(setup, steps), stretches=stretches)
        return next((found for _, found in failures), None)

    def continuations(self, setup: Setup, steps: RunPath, in_flight: Sequence[Envelope]) -> Iterator[RunPath]:
        """Short paths that fail if they follow these steps. The caller must let the `World` confirm them."""
        messages = [PathStep(each.receiver, each) for each in in_flight]
        opening = {"steps": path_data(steps), "inFlight": path_data(messages)}
        for _, found in self._failures(schedule.continuations(setup), opening=opening):
            yield (self._shrunk(found, setup, opening=opening) or found).path

    def _first_failure(self, jobs: Sequence[Job], is_longer: bool = False) -> Counterexample | None:
        job, found = next(self._failures(jobs, is_longer), (None, None))
        if job is None or found is None:
            return None
        others = [each for _, each in self._failures(schedule.retries(jobs, job, len(found.path)))]
        if not others:
            return found
        best = sorted(others, key=_length)[: schedule.RETRIES_SHORTENED]
        return min((self._shrunk(each, each.setup) or each for each in best), key=_length)

    def _failures(
        self, jobs: Sequence[Job], is_longer: bool = False, **more: object
    ) -> Iterator[tuple[Job, Counterexample]]:
        seeds = [next(self._own_seeds.get(job.strategy, self._seeds)) for job in jobs]
        messages = (
            {
                **job._asdict(),
                "task": "attack",
                "setup": self._setup_data(job.setup),
                "seed": seed,
                "strings": schedule.max_strings(job, is_longer),
                **more,
            }
            for job, seed in zip(jobs, seeds, strict=True)
        )
        for job, reply in zip(jobs, self._workers.results(messages), strict=False):
            self.steps += reply["steps"]
            self.reach = self.reach.joined(Reach(**reply["reach"]))
            self.saturated.update(reply["saturated"])
            for block in reply["blocks"]:
                self._unreached.pop(block, None)
            self._on_steps(self.steps)
            if reply["plan"] is not None:
                yield job, Counterexample(job.setup, path_from(reply["plan"], self._machine))

    def shortened(self, found: Counterexample) -> Counterexample:
        if confirmed := self.in_setup(found, found.setup) or self._confirmed(found):
            return confirmed
        raise SimulatorUnavailableError(_DISAGREEMENT)

    def in_setup(self, found: Counterexample, setup: Setup) -> Counterexample | None:
        shorter = self._shrunk(found, setup)
        return self._confirmed(shorter) if shorter else None

    def _shrunk(self, found: Counterexample, setup: Setup, **more: object) -> Counterexample | None:
        job = {"task": "shorten", "setup": self._setup_data(setup), "plan": path_data(found.path), **more}
        path = next((reply["plan"] for reply in self._workers.results([job])), None)
        return None if path is None else Counterexample(setup, path_from(path, self._machine))

    def _confirmed(self, found: Counterexample) -> Counterexample | None:
        run, outcome = replayed(simulated_world(found.setup, self._machine.handlers), found.path)
        return Counterexample(found.setup, ConfirmedPath(found.path, run, outcome)) if outcome else None
