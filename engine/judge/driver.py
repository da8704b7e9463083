"""Gives each fault model its verdict on a typed protocol: it fails, is proved, or is only tested.

A `SetupGroup` is a fault model, with a setup for each input. All of the policy is in `_Driver.run`:

1. From the mildest fault model up, the simulator attacks. A small exact search in between saves most of that
   work for a small protocol. The first failure ends this.
2. From the hardest fault model down, the full exact search tries to prove what is only tested. A proof also
   holds for each milder fault model whose runs are all among those of the harder one.
3. The simulator attacks for longer wherever a proof is missing, or has bounds.
4. The edge cases get a shorter attack of their own. A fault model stays proved only if they are proved too.
5. If nothing has failed, the hardest fault model with unproved runs is attacked at the protocol's own sizes.
6. If the fault-free run was cut, it is only tested, unless a harder fault model has a proof without bounds.

Without the simulator, only the exact search runs, and what it cannot settle is undecided instead of tested.

Every limit counts work, and every choice is seeded, so a verdict is the same on every machine.
"""

from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, replace
from functools import partial

from engine.checker.liveness.typed_runs import abridged, judged_from, with_fewest_clients
from engine.checker.replay.counterexample import Counterexample, trace_of
from engine.checker.search.edge_cases import EdgeSetup, edge_group, edge_setups
from engine.checker.search.fault_models import (
    has_as_many_states,
    has_bounds,
    includes,
    is_fault_free,
    outgrows_proofs,
)
from engine.checker.search.prover import Finding, GaveUp, Proved, Prover
from engine.checker.search.verdicts import STATE_FACTOR, Verdict, gc_paused
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.judge.sizes import SizeAttack
from engine.language.parse.syntax import CodeError
from engine.language.setup import Handlers, Setup
from engine.oracle.question import Result, SearchLimits
from engine.simulator import schedule
from engine.simulator.attacker import Attacker, SetupGroup
from engine.simulator.compiled import CompiledAttacker, compiled_attacker


@dataclass(frozen=True)
class Options:
    """How hard the adversary tries.

    Attributes:
        effort: multiplies the simulator's steps.
        needs_proof: whether the exact search uses all of its limits, even if a proof is out of reach.
        shortens: whether a failing run is made as short as possible.
        exact: whether to do without the simulator, which needs JavaScript. It needs `full_proof`.
        full_proof: whether the full exact search follows the small one. `needs_proof` implies it.
        reuses_replies: see `Workers`.
    """

    effort: int = 1
    needs_proof: bool = False
    shortens: bool = True
    exact: bool = False
    full_proof: bool = True
    reuses_replies: bool = False


@gc_paused()
def check(
    groups: Sequence[SetupGroup], handlers: Handlers, limits: SearchLimits, options: Options
) -> tuple[int, Verdict]:
    """Judge a typed protocol under each fault model, from the mildest to the hardest.

    Return how many come before the first that fails, or else before the first that is undecided, and the
    verdict, which `holds` if there is no such one.

    Raises `SimulatorUnavailableError` if the simulator cannot run.
    """
    try:
        with _attacker(groups, handlers, limits, options) as attacker:
            verdict = _Driver(groups, handlers, limits, options, attacker).run()
    except CodeError as error:
        return 0, Verdict(None, 0, error=error)
    except _CancelledError as cancelled:
        return 0, Verdict(None, 0, undecided=cancelled.args)
    if verdict.holds is None:
        return verdict.results.index("undecided"), verdict
    return len(verdict.results) - verdict.results.count("fails"), verdict


def _attacker(
    groups: Sequence[SetupGroup], handlers: Handlers, limits: SearchLimits, options: Options
) -> AbstractContextManager[Attacker]:
    if options.exact:
        return nullcontext(Attacker())
    planned, report = schedule.steps_of_a_tested_win(groups, options.effort), limits.on_simulated

    def on_steps(steps: int) -> None:
        if report:
            report(min(1, steps / planned))

    return _new_attacker(handlers, limits, options)(groups[0][0], on_steps=on_steps)


def _new_attacker(
    handlers: Handlers, limits: SearchLimits, options: Options
) -> Callable[..., AbstractContextManager[CompiledAttacker]]:
    return partial(
        compiled_attacker,
        handlers=handlers,
        is_cancelled=lambda: limits.stopped,
        reuses_replies=options.reuses_replies,
    )


class _CancelledError(Exception):
    """The limits have stopped the search. The argument is the number of the fault model that it was in."""


class _Driver:
    def __init__(
        self,
        groups: Sequence[SetupGroup],
        handlers: Handlers,
        limits: SearchLimits,
        options: Options,
        attacker: Attacker,
    ) -> None:
        self._groups, self._handlers, self._limits, self._options = groups, handlers, limits, options
        self._prover = Prover(handlers, replace(limits, states=limits.states * STATE_FACTOR))
        self._attacker = attacker
        self._results: list[Result] = []
        self._failure: Counterexample | Trace | None = None
        self._late_violation: Trace | None = None
        """A fault-free run that breaks a goal after its work is done.

        It is shown if the next fault model passes.
        """
        self._gave_up: dict[int, GaveUp] = {}
        """The fault models whose full search has reached its limits."""
        self._needed_sizes: Sequence[int] = ()

    def run(self) -> Verdict:
        self._test_each_group()
        self._prove_what_is_tested()
        self._attack_for_longer()
        self._check_edge_cases()
        self._attack_sizes()
        self._settle_fault_free()
        return self._verdict()

    def _test_each_group(self) -> None:
        for number, group in enumerate(self._groups):
            self._record(number, self._fault_free(group) if is_fault_free(group[0]) else self._test(group))
            if self._failure:
                return

    def _prove_what_is_tested(self) -> None:
        """Try to prove each fault model that is only tested, from the hardest down.

        With rounds it goes up instead: no proof carries over, but giving up does.
        """
        numbers = range(len(self._results))
        for number in numbers if self._groups[0][0].rounds else reversed(numbers):
            if self._result(number) == "tested" and not is_fault_free(self._groups[number][0]):
                self._record(number, self._prove(number))

    def _attack_for_longer(self) -> None:
        survived = list[Setup]()
        for number in reversed(range(len(self._results))):
            setup = self._groups[number][0]
            if self._has_unproved_runs(number) and not any(includes(each, setup) for each in survived):
                if failure := self._test_longer(number):
                    self._record(number, failure)
                elif self._limits.stopped:
                    raise _CancelledError(number)
                else:
                    survived.append(setup)

    def _check_edge_cases(self) -> None:
        survived = list[int]()
        for number, group in reversed(list(enumerate(self._groups))):
            if self._result(number) in (None, "fails") or is_fault_free(group[0]):
                continue
            harder = [self._result(at) for at in survived if includes(self._groups[at][0], group[0])]
            if "proved" not in harder and (edges := edge_group(group, self._handlers)):
                is_brief = bool(harder or self._failure)
                self._record(number, self._test_edges(edges, self._result(number) == "proved", is_brief))
                survived.append(number)

    def _test_edges(self, edges: SetupGroup, is_proved: bool, is_brief: bool) -> Finding:
        """Attack a fault model's edge cases, and try to prove them if it `is_proved` for the usual inputs."""
        options = self._options
        found = self._attacker.glance(edges) or (self._prover.small_search(edges) if is_proved else GaveUp())
        if isinstance(found, GaveUp) and is_proved and (options.needs_proof or options.full_proof):
            found = self._prover.full_search(edges, may_stop_early=not options.needs_proof)
        if not is_brief and (isinstance(found, GaveUp) or (isinstance(found, Proved) and has_bounds(edges[0]))):
            found = self._attacker.test_longer(edges, options.effort, has_failed=True) or found
        return found

    def _attack_sizes(self) -> None:
        """A fault model with twins is skipped, since a copy's twins tell other lies than the real ones."""
        attacker, numbers = self._attacker, filter(self._has_unproved_runs, range(len(self._results)))
        unproved = [each for each in numbers if not self._groups[each][0].faults.twins]
        if unproved and not self._failure and isinstance(attacker, CompiledAttacker):
            new_attacker = _new_attacker(self._handlers, self._limits, self._options)
            attack = SizeAttack(attacker, self._groups[unproved[-1]], self._handlers, new_attacker)
            if failure := attack.failure():
                self._record(unproved[-1], failure)
            else:
                self._needed_sizes = attack.needed

    def _settle_fault_free(self) -> None:
        """Settle the result of a fault-free run that is only tested so far.

        It fails if it broke a goal after finishing, unless the next fault model fails. Otherwise any proof
        without bounds covers it, even if it was not followed to its end.
        """
        if self._result(0) != "tested" or not is_fault_free(self._groups[0][0]):
            return
        proved = [own[0] for number, own in enumerate(self._groups) if self._result(number) == "proved"]
        if self._late_violation and self._result(1) != "fails":
            self._record(0, self._late_violation)
        elif not all(map(has_bounds, proved)):
            self._record(0, Proved())

    def _result(self, number: int) -> Result | None:
        """A fault model's result so far. None if a milder one fails, or this one has not had its turn."""
        return self._results[number] if number < len(self._results) else None

    def _fault_free(self, group: SetupGroup) -> Trace | Proved | GaveUp:
        """Check the one fault-free run of each input.

        That is a proof, unless a listed input's run is cut off.
        """
        listed = *group, *edge_setups(group)
        worlds = [World(setup, self._handlers) for setup in (*listed, *group[0].with_generated_inputs)]
        runs = [judged_from(world, world.initial(), self._options.effort) for world in worlds]
        traces = [abridged(each.trace) for each in runs]
        self._prover.states += sum(len(each.states) for each in traces)
        self._prover.saturated.update(*(world.saturated_outputs for world in worlds))
        failed = [each for each in traces if each.failure]
        if usual := [each for each in failed if each.world.setup in group]:
            shortest = min(usual, key=lambda each: len(each.moves))
            return with_fewest_clients(shortest, self._handlers) if self._options.shortens else shortest
        if failed:
            return min(failed, key=lambda each: len(each.moves))
        if late := next((each.late_violation for each in runs if each.late_violation), None):
            if group[0].faults.traitors:
                return late
            self._late_violation = late
        return Proved() if all(each.is_whole for each in runs[: len(listed)]) else GaveUp()

    def _test(self, group: SetupGroup) -> Finding:
        found = self._attacker.glance(group) or self._prover.small_search(group)
        if not isinstance(found, GaveUp):
            return found
        return (self._prover.nearest if self._options.exact else self._attacker.test)(group) or found

    def _has_unproved_runs(self, number: int) -> bool:
        """Whether a fault model has passed so far, and has runs that no proof covers."""
        setup, result = self._groups[number][0], self._result(number)
        if is_fault_free(setup) or result in (None, "fails"):
            return False
        return result == "tested" or outgrows_proofs(setup)

    def _test_longer(self, number: int) -> Counterexample | None:
        group, effort = self._groups[number], self._options.effort
        generated = group[0].with_generated_inputs
        found = self._attacker.test_inputs(generated, effort) if generated else None
        is_proved = self._results[number] == "proved"
        if found or (is_proved and not has_bounds(group[0])):
            return found
        has_failed = self._failure is not None
        return self._attacker.test_longer(group, effort if is_proved or has_failed else 2 * effort, has_failed)

    def _prove(self, number: int) -> Finding:
        setup, needs_proof = self._groups[number][0], self._options.needs_proof
        for other, (each, *_) in enumerate(self._groups):
            if self._result(other) == "proved" and includes(each, setup):
                return Proved()
        if not (needs_proof or self._options.full_proof):
            return GaveUp()
        for other, gave_up in self._gave_up.items():
            if not needs_proof and has_as_many_states(setup, self._groups[other][0], gave_up.despite_crashes):
                return GaveUp()
        found = self._prover.full_search(self._groups[number], may_stop_early=not needs_proof)
        self._prover.free_memory()
        if isinstance(found, GaveUp):
            self._gave_up[number] = found
        return found

    def _record(self, number: int, found: Finding | Trace) -> None:
        if self._limits.stopped:
            raise _CancelledError(number)
        if isinstance(found, Counterexample):
            number, found = self._in_mildest_group(number, found)
        result: Result = "proved" if isinstance(found, Proved) else "tested"
        if isinstance(found, Counterexample | Trace):
            result, self._failure = "fails", found
            del self._results[number:]
        if self._result(number) != result:
            self._results[number : number + 1] = [result]
            if self._limits.on_result:
                self._limits.on_result(number, self._reported(result))

    def _reported(self, result: Result) -> Result:
        return "undecided" if result == "tested" and self._options.exact else result

    def _in_mildest_group(self, number: int, found: Counterexample) -> tuple[int, Counterexample]:
        """Shorten a failing run, and move it to the mildest fault model that allows it.

        Return the number of that fault model, and the run.
        """
        found = self._attacker.shortened(found)
        for milder, group in enumerate(self._groups[:number]):
            if self._has_unproved_runs(milder) and includes(found.setup, group[0]):
                setups = (*group, *group[0].with_generated_inputs, *edge_setups(group))
                inputs = found.setup.constants, found.setup.service
                setup = next(each for each in setups if (each.constants, each.service) == inputs)
                if shorter := self._attacker.in_setup(found, setup):
                    return milder, shorter
        return number, found

    def _verdict(self) -> Verdict:
        failure, results = self._failure, tuple(map(self._reported, self._results))
        if isinstance(failure, Counterexample):
            if self._options.shortens:
                group = self._groups[len(results) - 1]
                setups = [failure.setup] if isinstance(failure.setup, EdgeSetup) else group
                failure = self._prover.shortest(failure, setups)
            failure = trace_of(failure, self._handlers)
            assert failure.failure is not None
        if self._limits.stopped:
            raise _CancelledError(len(results) - 1)
        tested = tuple(at for at, result in enumerate(self._results) if result == "tested")
        return Verdict(
            holds=False if failure else None if "undecided" in results else True,
            states=self._prover.states,
            attack=failure,
            grew=next((why.reason for at, why in self._gave_up.items() if at in tested and why.reason), ""),
            undecided=tested if failure else (),
            saturated=tuple(sorted(self._prover.saturated | self._attacker.saturated)),
            results=results,
            simulated=self._attacker.steps,
            never_ran=self._attacker.never_ran if tested and not failure else (),
            reach=self._attacker.reach if self._attacker.reach.steps else None,
            needed_sizes=() if failure else tuple(self._needed_sizes),
        )
