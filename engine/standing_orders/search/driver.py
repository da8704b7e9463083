"""Gives each weather its verdict on a typed protocol: it fails, is proved, or is only tested.

A weather is a fault model, with a setup for each input. All of the policy is in `_Driver.run`:

1. From the mildest weather up, the simulator attacks. A small exact search in between saves most of that work
   for a small protocol. The first failure ends this.
2. From the hardest weather down, the full exact search tries to prove what is only tested. A proof also holds
   for each milder weather whose runs are all among those of the harder one.
3. The simulator attacks for longer wherever a proof is missing, or has bounds.
4. If the calm run was cut, it is only tested, unless a proof for a harder weather has survived.

Every limit counts work, and every choice is seeded, so a verdict is the same on every machine.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import Final

from engine.oracle.question import SearchLimits
from engine.standing_orders.parse.syntax import CodeError
from engine.standing_orders.search._judging import judged_from
from engine.standing_orders.search.calm_runs import abridged
from engine.standing_orders.search.fault_models import (
    has_as_many_states,
    has_bounds,
    includes,
    is_calm,
    is_timely,
)
from engine.standing_orders.search.prover import Finding, GaveUp, Proved, Prover
from engine.standing_orders.search.simulation.counterexample import Counterexample, simulated_world, trace_of
from engine.standing_orders.search.simulation.shrinking import replayed, shrunk
from engine.standing_orders.search.simulation.simulator import Simulator
from engine.standing_orders.search.verdicts import STATE_FACTOR, Result, Verdict, gc_paused
from engine.standing_orders.setup import Orders, Setup
from engine.standing_orders.world.trace import Trace
from engine.standing_orders.world.transitions import World

Weather = Sequence[Setup]
"""One fault model: a setup for each input."""

FIRST_STEPS: Final = 2_400
SECOND_STEPS: Final = 20_000
"""The simulator's steps in short runs of each weather, before and after the small exact search."""
FINAL_STEPS: Final = 60_000
STEPS_AFTER_OUTAGES: Final = 40_000
"""Its steps in the longer attack, in short runs and after outages. A tested win gets twice as many."""
STEPS_PER_INPUT: Final = 400
"""Its steps in the longer attack for each generated input."""
TIMELY_SHARE: Final = 0.25
"""The part of those steps that a timely weather gets, since the enemy has far fewer choices in it."""


@dataclass(frozen=True)
class Options:
    """How hard the enemy tries.

    Attributes:
        effort: multiplies the simulator's steps.
        needs_proof: whether the exact search uses all of its limits, even if a proof is out of reach.
        shortens: whether a failing run is made as short as possible.
        on_result: called with a weather's number whenever its result changes.
    """

    effort: int = 1
    needs_proof: bool = False
    shortens: bool = True
    on_result: Callable[[int, Result], None] | None = None


@gc_paused()
def check(
    weathers: Sequence[Weather], orders: Orders, limits: SearchLimits, options: Options
) -> tuple[int, Verdict]:
    """The number of weathers before the first that fails, and the verdict. It `holds` if none fails."""
    try:
        verdict = _Driver(weathers, orders, limits, options).run()
    except CodeError as error:
        return 0, Verdict(None, 0, error=error)
    except _CancelledError as cancelled:
        return 0, Verdict(None, 0, undecided=cancelled.args)
    return len(verdict.results) - verdict.results.count("fails"), verdict


class _CancelledError(Exception):
    """The limits have stopped the search. The argument is the number of the weather that it was in."""


class _Driver:
    def __init__(
        self, weathers: Sequence[Weather], orders: Orders, limits: SearchLimits, options: Options
    ) -> None:
        self._weathers, self._orders, self._limits, self._options = weathers, orders, limits, options
        self._prover = Prover(orders, replace(limits, states=limits.states * STATE_FACTOR))
        self._simulator = Simulator(orders, lambda: limits.stopped)
        self._results: list[Result] = []
        self._failure: Counterexample | Trace | None = None
        self._late_violation: Trace | None = None
        """A calm run that breaks a goal after its work is done. It is shown if the next weather passes."""
        self._has_tried_outages = False
        self._gave_up: dict[int, GaveUp] = {}
        """The weathers whose full search has reached its limits."""

    def run(self) -> Verdict:
        self._test_each_weather()
        self._prove_what_is_tested()
        self._attack_for_longer()
        self._settle_calm()
        return self._verdict()

    def _test_each_weather(self) -> None:
        for number, weather in enumerate(self._weathers):
            self._record(number, self._calm(weather) if is_calm(weather[0]) else self._test(weather))
            if self._failure:
                return

    def _prove_what_is_tested(self) -> None:
        """With rounds it goes up instead: no proof carries over, but giving up does."""
        numbers = range(len(self._results))
        for number in numbers if self._weathers[0][0].rounds else reversed(numbers):
            if self._result(number) == "tested" and not is_calm(self._weathers[number][0]):
                self._record(number, self._prove(number))

    def _attack_for_longer(self) -> None:
        survived = list[Setup]()
        for number in reversed(range(len(self._results))):
            setup = self._weathers[number][0]
            if self._has_unproved_runs(number) and not any(includes(each, setup) for each in survived):
                if failure := self._test_longer(number):
                    self._record(number, failure)
                elif self._limits.stopped:
                    raise _CancelledError(number)
                else:
                    survived.append(setup)

    def _settle_calm(self) -> None:
        """A calm run that was not followed to its end is among the runs of each weather without traitors."""
        if self._result(0) != "tested" or not is_calm(self._weathers[0][0]):
            return
        proved = [own[0] for number, own in enumerate(self._weathers) if self._result(number) == "proved"]
        if self._late_violation and self._result(1) != "fails":
            self._record(0, self._late_violation)
        elif any(not each.enemy.traitors for each in proved):
            self._record(0, Proved())

    def _result(self, number: int) -> Result | None:
        """None if a milder weather fails, or this one has not had its turn."""
        return self._results[number] if number < len(self._results) else None

    def _calm(self, weather: Weather) -> Trace | Proved | GaveUp:
        """Checks the one run of each input. That is a proof, unless the run of a listed input is cut."""
        worlds = [World(setup, self._orders) for setup in (*weather, *weather[0].with_generated_inputs)]
        runs = [judged_from(world, world.initial(), self._options.effort) for world in worlds]
        traces = [abridged(each.trace) for each in runs]
        self._prover.states += sum(len(each.states) for each in traces)
        self._prover.saturated.update(*(world.saturated_deeds for world in worlds))
        failed = [each for each in traces if each.failure]
        if failed := [each for each in failed if each.world.setup in weather] or failed:
            return min(failed, key=lambda each: len(each.moves))
        self._late_violation = next((each.late_violation for each in runs if each.late_violation), None)
        return Proved() if all(each.is_whole for each in runs[: len(weather)]) else GaveUp()

    def _test(self, weather: Weather) -> Finding:
        simulator = self._simulator
        found = simulator.short_runs(weather, FIRST_STEPS) or self._prover.small_search(weather)
        if not isinstance(found, GaveUp):
            return found
        failure = simulator.last_words(weather[0])
        failure = failure or simulator.short_runs(weather, _steps_for(weather, SECOND_STEPS))
        if weather[0].enemy.asynchronous and not self._has_tried_outages:  # They are the same in each weather.
            failure, self._has_tried_outages = failure or simulator.outages(weather[0]), True
        return failure or found

    def _has_unproved_runs(self, number: int) -> bool:
        """Whether a weather has passed so far, and has runs that no proof covers."""
        setup, result = self._weathers[number][0], self._result(number)
        if is_calm(setup) or result in (None, "fails"):
            return False
        return result == "tested" or has_bounds(setup) or bool(setup.simulation.inputs)

    def _test_longer(self, number: int) -> Counterexample | None:
        weather, simulator, effort = self._weathers[number], self._simulator, self._options.effort
        generated, found = weather[0].with_generated_inputs, None
        if generated:
            found = simulator.short_runs(generated, effort * STEPS_PER_INPUT * len(generated))
            found = found or simulator.silences(generated)
        is_proved = self._results[number] == "proved"
        if is_proved and not has_bounds(weather[0]):
            return found
        if not (is_proved or self._failure):
            effort *= 2
        found = found or simulator.short_runs(weather, _steps_for(weather, effort * FINAL_STEPS))
        found = found or simulator.stragglers(weather)
        return found or simulator.runs_after_outages(weather[0], effort * STEPS_AFTER_OUTAGES)

    def _prove(self, number: int) -> Finding:
        setup, needs_proof = self._weathers[number][0], self._options.needs_proof
        for other, (each, *_) in enumerate(self._weathers):
            if self._result(other) == "proved" and includes(each, setup):
                return Proved()
        for other, gave_up in self._gave_up.items():
            if not needs_proof and has_as_many_states(setup, self._weathers[other][0], gave_up.despite_crashes):
                return GaveUp()
        found = self._prover.full_search(self._weathers[number], may_stop_early=not needs_proof)
        self._prover.free_memory()
        if isinstance(found, GaveUp):
            self._gave_up[number] = found
        return found

    def _record(self, number: int, found: Finding | Trace) -> None:
        if self._limits.stopped:
            raise _CancelledError(number)
        if isinstance(found, Counterexample):
            number, found = self._in_mildest_weather(number, found)
        result: Result = "proved" if isinstance(found, Proved) else "tested"
        if isinstance(found, Counterexample | Trace):
            result, self._failure = "fails", found
            del self._results[number:]
        if self._result(number) != result:
            self._results[number : number + 1] = [result]
            if self._options.on_result:
                self._options.on_result(number, result)

    def _in_mildest_weather(self, number: int, found: Counterexample) -> tuple[int, Counterexample]:
        """The run without needless steps, in the first weather whose faults are enough for it."""
        found = self._shrunk(found)
        for milder, weather in enumerate(self._weathers[:number]):
            if self._has_unproved_runs(milder) and includes(found.setup, weather[0]):
                setups = (*weather, *weather[0].with_generated_inputs)
                setup = next(each for each in setups if each.constants == found.setup.constants)
                if replayed(simulated_world(setup, self._orders), found.plan)[1]:
                    return milder, self._shrunk(Counterexample(setup, found.plan))
        return number, found

    def _shrunk(self, found: Counterexample) -> Counterexample:
        world = simulated_world(found.setup, self._orders)
        return found._replace(plan=shrunk(world, found.plan, lambda: self._limits.stopped))

    def _verdict(self) -> Verdict:
        failure, results = self._failure, tuple(self._results)
        if isinstance(failure, Counterexample):
            if self._options.shortens:
                failure = self._prover.shortest(failure, self._weathers[len(results) - 1])
            failure = trace_of(failure, self._orders)
            assert failure.failure is not None
        if self._limits.stopped:
            raise _CancelledError(len(results) - 1)
        tested = tuple(at for at, result in enumerate(results) if result == "tested")
        return Verdict(
            holds=failure is None,
            states=self._prover.states,
            attack=failure,
            grew=next((why.reason for at, why in self._gave_up.items() if at in tested and why.reason), ""),
            undecided=tested if failure else (),
            saturated=tuple(sorted(self._prover.saturated | self._simulator.saturated)),
            results=results,
            simulated=self._simulator.steps,
        )


def _steps_for(weather: Weather, steps: int) -> int:
    return int(steps * TIMELY_SHARE) if is_timely(weather[0]) else steps
