"""The search of 40c156d8 for a typed protocol, with the random attacks that the simulator has replaced."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import partial
from itertools import count, islice
from typing import Final

from engine.cached import cached_property
from engine.checker._earlier.duels import DUEL, duels, later_attempts
from engine.checker._earlier.exchanges import exchange
from engine.checker.search.asynchronous.exact_search import LOST_ATTEMPTS as LOST_ATTEMPTS
from engine.checker.search.asynchronous.exact_search import SMALL_SEARCH as SMALL_SEARCH
from engine.checker.search.asynchronous.exact_search import WITHOUT_GRAPH as WITHOUT_GRAPH
from engine.checker.search.asynchronous.exact_search import ExactSearch
from engine.checker.search.asynchronous.failing_runs import (
    Replay,
    performed,
    shrunk,
    with_fewer_timeouts,
)
from engine.checker.search.asynchronous.long_runs import PHASE, long_runs
from engine.checker.search.asynchronous.progress import (
    MAX_LETTERS,
    SHOWN_TIMEOUTS,
    Outcome,
    Progress,
)
from engine.checker.search.asynchronous.steps import (
    Act,
    Event,
    Locals,
    Steps,
    replaced,
)
from engine.checker.setup import TIMER
from engine.checker.world.trace import Ending, Trace

AFTER_A_DUEL: Final = 60
"""The short runs that continue each duel."""
SHORTER_DUELS: Final = (100, 200, 400, 800)
"""If one of them fails, they are tried after this many steps too, for a run that is easier to read."""
BLACKOUT: Final = 100
RECOVERY: Final = 1_000
"""The timeouts of each process in a blackout, and those that all get to recover. A back-off needs hundreds."""
_STUCK: Final = (Outcome.FAILS,)
_UNFINISHED: Final = (Outcome.FAILS, Outcome.ENDLESS)

PAUSE: Final = 3
"""After a calm run that is given up, a random run takes this many phases before the next. Those are costly."""
ROUGH_WORK: Final = 10_000
"""The most acts that rough shrinking replays. Only a failure of dozens of steps needs more."""
FIRST_PROBE: Final = 2_500
PROBE_EVERY: Final = 500
PROBE_RUNS: Final = 100
"""When a search is first interrupted and how often, in states, and for how many short runs."""


class Storm(ExactSearch):
    """An attack is a list of acts that break a goal, at once or in a calm run. Methods raise `LimitError`."""

    @cached_property
    def _seeds(self) -> Iterator[int]:
        return count()

    def is_only_slow(self, acts: list[Act]) -> bool:
        """Whether an attack ends in a calm run that was given up, and would have finished a while later."""
        locals = performed(self._free, acts)[1]
        if self.fails(locals, _STUCK):
            return False
        return self._patient_progress().failure(locals) is None

    def short_attack(self, runs: int) -> list[Act] | None:
        """Each call tries new runs."""
        for seed in islice(self._seeds, runs):
            acts, is_broken = exchange(self._free, seed)
            self._spend(len(acts))
            if is_broken:
                return acts
        return None

    def random_attack(self, runs: int, seed: int) -> list[Act] | None:
        """A slow recovery is no failure here: after a long outage, a process may be many ballots behind."""
        steps, progress, pause = self._free, self._progress, 0
        for turn, (acts, locals) in enumerate(long_runs(steps, runs, seed), seed):
            self._spend(PHASE)
            if steps.violation(locals):
                return acts
            if (pause := pause - 1) < 0:
                deaths = progress.deaths(locals)
                if (outcome := progress.outcome(locals, deaths[turn % len(deaths)])) is Outcome.FAILS:
                    return acts
                pause = PAUSE * (outcome is Outcome.ENDLESS)
        return None

    def blackout_attack(self) -> list[Act] | None:
        """Every letter is lost while the timers run out many times. It finds a protocol that gives up.

        Nobody falls behind in such a run, so unlike after an outage, an endless recovery is a failure.
        """
        steps, locals, acts = self._free, self._free.initial, list[Act]()
        for process in [*range(len(locals))] * (1 + BLACKOUT):
            if (own := steps.locals[locals[process]]).due or own.timer:
                step = steps.step(locals[process], own.due or TIMER, None)
                locals = steps.taken(locals, step)
                acts.append(step.act)
                if steps.violation(locals):
                    return acts
        return acts if Progress(steps, self._spend, RECOVERY).failure(locals) else None

    def duel_attack(self) -> list[Act] | None:
        """It finds a protocol that gives up or turns unsafe at high ballots. A slow recovery is no failure."""
        ones = dict.fromkeys(self._world.setup.bounds, 1)
        for acts, locals in duels(self._free):
            if attack := self._continued(acts):
                sooner = (self._continued(acts[:length]) for length in SHORTER_DUELS if length < len(acts))
                return next(filter(None, sooner), attack)
            # A duel that ends early has stalled, as when rivals share a ballot and nobody is refused.
            if len(acts) < DUEL and (rest := self._unsafe_from(locals, ones)) is not None:
                return acts + rest
        return None

    def _continued(self, acts: list[Act]) -> list[Act] | None:
        """These acts, if a calm run fails after them; or else with a short run that breaks a goal."""
        acts, locals = performed(self._free, acts)
        self._spend(len(acts))
        if self.fails(locals, _STUCK) or self._is_livelocked(locals):
            return acts
        for seed in range(AFTER_A_DUEL):
            more, is_broken = exchange(self._free, seed, locals)
            self._spend(len(more))
            if is_broken:
                return acts + more
        return None

    def _unsafe_from(self, locals: Locals, bounds: Mapping[str, int], merges: bool = False) -> list[Act] | None:
        """Safety alone, from a later state with an empty road. The bounds count from there."""
        steps = Steps(self._world, bounds)
        steps.initial = tuple(steps.number(self._free.locals[each]) for each in locals)
        return self._search(steps, merges=merges, checks_progress=False)

    def _is_livelocked(self, locals: Locals) -> bool:
        """Whether a calm run ends in a flood of the same few letters. A slow recovery keeps making new ones."""
        calm = self._calm_after_state(locals)
        earlier, last = calm[: -MAX_LETTERS // 2], calm[-MAX_LETTERS // 2 :]
        return bool(earlier) and set(last) <= {each for each in earlier if each.event != TIMER}

    def text_attack(self) -> list[Act] | None:
        """If the code turns values into text, safety alone for three attempts from each moment of a duel.

        It finds ballots that are compared as text, so that 9 beats 10.
        """
        setup = self._world.setup
        if not any(code.makes_text for codes in setup.cards.values() for code in codes):
            return None
        for first, locals in later_attempts(self._free):
            bounds = {**setup.bounds, self._world.machine.names[first[-1].process]: 1}
            if (acts := self._unsafe_from(locals, bounds, merges=True)) is not None:
                return first + acts
        return None

    def adopted(self, acts: list[Act], other: "Storm") -> list[Act] | None:
        """An attack in a harder weather as one in this weather, if it is one."""
        mine, theirs, events, same = self._free.initial, other._free.initial, dict[Event, Event](), []
        for process, event, crash in acts:
            if crash is not None and process not in self._free.victims:
                return None
            step = self._free.step(mine[process], events.get(event, event), crash)
            twin = other._free.step(theirs[process], event, crash)
            mine, theirs = self._free.taken(mine, step), replaced(theirs, process, twin.after)
            events.update(zip(twin.sent, step.sent, strict=True))
            same.append(step.act)
        return same if self.fails(mine) else None

    def shrunk(self, acts: list[Act], rough: bool = False) -> list[Act]:
        """Without the acts that the failure does not need. A calm run that breaks a goal is shrunk too."""
        whole, end = performed(self._free, [*acts, *self._calm_after(acts)])
        acts, end = (whole, end) if self._free.violation(end) else performed(self._free, acts)
        kind = next(each for each in ((), _STUCK, _UNFINISHED) if self.fails(end, each))
        fails = partial(self.fails, outcomes=kind)
        if rough:
            return shrunk(self._free, acts, fails, ROUGH_WORK)[0]
        while True:
            acts = shrunk(self._free, acts, fails)[0]
            if acts == (acts := with_fewer_timeouts(self._free, acts, fails)):
                return acts

    def trace(self, acts: list[Act]) -> Trace:
        """Replays an attack in the `World`, which must agree that it fails."""
        steps, world, replay = self._free, self._world, Replay(self._world)
        acts, locals = performed(steps, acts)
        replay.moves_for(acts)
        if steps.violation(locals) and not replay.breaks_a_goal:  # It is broken only between two deeds.
            replay = Replay(world, in_order=True)
            replay.moves_for(acts)
        ending: Ending = "violation"
        if not replay.breaks_a_goal:
            found, calm = self._stuck(locals, _STUCK) or self._stuck(locals, _UNFINISHED), list[Act]()
            assert found is not None
            self._progress.outcome(locals, found[0], calm)
            timeouts = [at for at, act in enumerate(calm) if act.event == TIMER]
            if found[1] is Outcome.ENDLESS and len(calm) - timeouts[-1] < MAX_LETTERS:
                del calm[timeouts[SHOWN_TIMEOUTS * len({calm[at].process for at in timeouts})] :]
            replay.lose_the_rest()
            replay.continue_calmly(calm)
            ending = "cut" if found[1] is Outcome.ENDLESS else "loop" if replay.states[-1].timers else "quiet"
        trace = Trace(world, tuple(replay.moves), tuple(replay.states), ending, world.unmet(replay.states[-1]))
        if broken := world.violation(trace.states[-1]):
            trace = replace(trace, ending="violation", failure=broken)
        assert trace.failure is not None
        return trace
