"""The search of one situation of a typed protocol, against an asynchronous enemy."""

from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import replace
from functools import partial
from itertools import count, cycle, islice, product
from typing import Final, NamedTuple

from engine.cached import cached_property
from engine.standing_orders.search.asynchronous.bulk_progress import BulkProgress, united
from engine.standing_orders.search.asynchronous.card_search import AsynchronousSearch, LimitError
from engine.standing_orders.search.asynchronous.exchanges import exchange
from engine.standing_orders.search.asynchronous.failing_runs import (
    Replay,
    performed,
    shrunk,
    with_fewer_timeouts,
)
from engine.standing_orders.search.asynchronous.long_runs import DUEL, PHASE, duels, later_attempts, long_runs
from engine.standing_orders.search.asynchronous.progress import (
    MAX_LETTERS,
    MAX_TIMEOUTS,
    PATIENCE,
    SHOWN_TIMEOUTS,
    Doomed,
    Outcome,
    Progress,
)
from engine.standing_orders.search.asynchronous.safety import ALL, Safety
from engine.standing_orders.search.asynchronous.steps import (
    Act,
    ConflictError,
    Event,
    Locals,
    Options,
    Steps,
    replaced,
)
from engine.standing_orders.setup import START, TIMER
from engine.standing_orders.world.trace import Ending, Trace
from engine.standing_orders.world.transitions import World

LOST_ATTEMPTS: Final = 3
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
WITHOUT_GRAPH: Final = 20_000
"""The states that are left for a search if one process alone has too many. Such a search rarely ends."""
SMALL_SEARCH: Final = 1_000
"""The limit in states on a first search without the local graph, which can be far larger than all real runs."""
ROUGH_WORK: Final = 10_000
"""The most acts that rough shrinking replays. Only a failure of dozens of steps needs more."""
FIRST_PROBE: Final = 2_500
PROBE_EVERY: Final = 500
PROBE_RUNS: Final = 100
"""When a search is first interrupted and how often, in states, and for how many short runs."""


class _FoundError(Exception):
    """Ends a search, with the acts of a short run that fails."""


class _TooLargeError(Exception):
    """Ends a small search."""


class _Path(NamedTuple):
    locals: Locals
    road: int
    acts: tuple[Act, ...]


class Storm(AsynchronousSearch):
    """An attack is a list of acts that break a goal, at once or in a calm run. Methods raise `LimitError`."""

    @property
    def world(self) -> World:
        return self._world

    @cached_property
    def _seeds(self) -> Iterator[int]:
        return count()

    @cached_property
    def _bulk(self) -> BulkProgress:
        return BulkProgress(self._free, self._progress, self._spend)

    @contextmanager
    def fresh_limits(self, states: int | None = None) -> Iterator[None]:
        """For work that follows a search, which may have used up the limits. It ends quietly at new ones."""
        unused = max(0, self._limits.states - states) if states else 0
        self._earlier, self._world.machine.meter.used = unused - self.visited, 0
        with suppress(LimitError):
            yield
        self._earlier = -self.visited

    def wait_longer(self) -> None:
        """Give each calm run as long as `is_only_slow` does. Call this before any search."""
        self._progress = self._patient_progress()

    def _patient_progress(self) -> Progress:
        return Progress(self._free, self._spend, PATIENCE * MAX_TIMEOUTS, PATIENCE * MAX_LETTERS)

    def is_only_slow(self, acts: list[Act]) -> bool:
        """Whether an attack ends in a calm run that was given up, and would have finished a while later."""
        locals = performed(self._free, acts)[1]
        if self.fails(locals, _STUCK):
            return False
        return self._patient_progress().failure(locals) is None

    def _stuck(self, locals: Locals, outcomes: Collection[Outcome]) -> tuple[Doomed, Outcome] | None:
        """The first calm run from a state that ends in one of these ways."""
        deaths = self._progress.deaths(locals) if outcomes and self._free.urgent(locals) is None else ()
        ends = ((doomed, self._progress.outcome(locals, doomed)) for doomed in deaths)
        return next((each for each in ends if each[1] in outcomes), None)

    def fails(self, locals: Locals, outcomes: Collection[Outcome] = _UNFINISHED) -> bool:
        return bool(self._free.violation(locals) or self._stuck(locals, outcomes))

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
        return self._search(steps, merges=merges, checks_progress=False, probes=False)

    def _is_livelocked(self, locals: Locals) -> bool:
        """Whether a calm run ends in a flood of the same few letters. A slow recovery keeps making new ones."""
        calm = self._calm_after_state(locals)
        earlier, last = calm[: -MAX_LETTERS // 2], calm[-MAX_LETTERS // 2 :]
        return bool(earlier) and set(last) <= {each for each in earlier if each.event != TIMER}

    def late_attack(self) -> list[Act] | None:
        """Safety alone, with bounds of one, after each bounded process has lost its first few attempts.

        It finds attempts that clash only later, such as the ballots 1, 3, 5 and 2, 5.
        """
        bounds = self._bounded.bounds
        for losses in product(*(range(LOST_ATTEMPTS + 1 if each else 1) for each in bounds)):
            if any(lost >= bound > 0 for lost, bound in zip(losses, bounds, strict=True)):
                steps = Steps(self._world, dict.fromkeys(self._world.setup.bounds, 1))
                first = [act for process, lost in enumerate(losses) for act in steps.skip(process, lost)]
                if (acts := self._search(steps, merges=False, checks_progress=False, probes=False)) is not None:
                    return sorted(
                        first + acts, key=lambda act: act.process if act.event == START else len(bounds)
                    )
        return None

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

    def exhaustive_attack(self) -> list[Act] | None:
        """Safety within the bounds. With bounds, progress is checked everywhere within bounds of one.

        Beyond those, merged states may differ in a calm run, so it is tried from one real state for each.
        """
        ones = dict.fromkeys(self._world.setup.bounds, 1)
        if ones and (acts := self._search(Steps(self._world, ones), merges=False)) is not None:
            return acts
        if not ones:
            with suppress(_TooLargeError):
                return self._small_search()
            return self._search(self._free, merges=True)
        with suppress(ConflictError):
            return self._search(Steps(self._world, self._world.setup.bounds, optimistic=True), merges=True)
        return self._search(self._bounded, merges=True)

    def _small_search(self) -> list[Act] | None:
        end = self.visited + SMALL_SEARCH

        def spend(work: int) -> None:
            self._spend(work)
            if self.visited > end:
                raise _TooLargeError

        safety = Safety(self._free, spend, ALL - {"relevance", "symmetry"})
        broken = safety.violation()
        return broken.run() if broken else self._unfinished(safety, self._free, merges=False)

    def _search(
        self, steps: Steps, merges: bool, checks_progress: bool = True, probes: bool = True
    ) -> list[Act] | None:
        """A long search is interrupted for short runs, since a wrong protocol may have endless states."""
        due = self.visited + FIRST_PROBE

        def spend(work: int) -> None:
            nonlocal due
            self._spend(work)
            if probes and self.visited > due:
                if (acts := self.short_attack(PROBE_RUNS)) is not None:
                    raise _FoundError(acts)
                due = self.visited + PROBE_EVERY

        try:
            safety = Safety(steps, spend, ALL | {"merging"} if merges else ALL)
            if not safety.has_graph:
                self._earlier = max(self._earlier, self._limits.states - self.visited - WITHOUT_GRAPH)
            if broken := safety.violation():
                return broken.run()
        except _FoundError as found:
            return list(found.args[0])
        return self._unfinished(safety, steps, merges) if checks_progress else None

    def _unfinished(self, safety: Safety, steps: Steps, merges: bool) -> list[Act] | None:
        if merges and steps is not self._free:
            deaths = cycle(self._progress.deaths(self._free.initial))
            for locals, acts in safety.samples(self._free):
                if self._progress.outcome(locals, next(deaths)) is not Outcome.FINISHES and self.fails(locals):
                    return acts()
            return None
        free = self._unbounded(steps)

        def finishes(options: Options) -> bool:
            return self._bulk.finishes(tuple([frozenset(free(each)) for each in options]))

        if all(map(finishes, united(safety.options()))):
            return None
        stops = safety.stops(finishes)
        return next((acts() for locals, acts in stops if self._progress.failure(free(locals))), None)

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

    def length(self, acts: list[Act]) -> int:
        """The steps of an attack, with those of the calm run that follows it."""
        return len(acts) + len(self._calm_after(acts))

    def _calm_after(self, acts: list[Act]) -> list[Act]:
        return self._calm_after_state(performed(self._free, acts)[1])

    def _calm_after_state(self, locals: Locals) -> list[Act]:
        """The acts of a calm run that fails, if there is one."""
        calm = list[Act]()
        if not self._free.violation(locals) and (found := self._stuck(locals, _UNFINISHED)):
            self._progress.outcome(locals, found[0], calm)
        return calm

    def shorter_attacks(self, length: int) -> Iterator[tuple[list[Act], int]]:
        """Breadth-first search. Yields each attack that is shorter than the best so far, with its length."""
        steps, first = self._free, _Path(self._free.initial, 0, ())
        roads = {first.locals: [0]}
        for locals, road, acts in (queue := [first]):
            if len(acts) + 1 >= length:
                break
            urgent, may_crash = steps.urgent(locals), steps.crashes(locals) < self._world.enemy.crashes
            actors = range(len(locals)) if urgent is None else [urgent]
            choices = (
                s
                for p in actors
                for e in steps.useful_events(locals[p], road)
                for s in steps.choices(locals[p], e)
            )
            for step in sorted(choices, key=lambda each: each.act.crash is not None):
                act = step.act
                path = _Path(steps.taken(locals, step), road | step.bits, (*acts, act))
                known = roads.setdefault(path.locals, [])
                self._spend(1)
                if (may_crash or act.crash is None) and all(path.road & ~each for each in known):
                    if not known and self.fails(path.locals) and (own := self.length([*path.acts])) < length:
                        yield list(path.acts), (length := own)
                    known.append(path.road)
                    queue.append(path)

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
