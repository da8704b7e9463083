"""The nearest worlds that a general cannot distinguish from the real one, and the possible traitor sets."""

from collections.abc import Iterator
from functools import partial
from itertools import chain, combinations, filterfalse
from typing import Any, Final

from engine.model.configuration import Configuration
from engine.model.orders import ORDERS, Order, majority
from engine.model.run import Run
from engine.oracle.epistemic.fewest_explaining_lies import LieExplainer, LieExplanation
from engine.oracle.epistemic.possible_traitors import (
    Duty,
    consistent_sets,
    count_traitor_sets,
    duty,
    is_supported,
    max_traitors,
    oral_machine,
    received_orders,
    tolerated_traitors,
)
from engine.oracle.epistemic.search_runs import IndistinguishableRuns
from engine.oracle.epistemic.worlds import (
    PossibleWorld,
    WorldQuery,
    Worlds,
    WorldSearchResult,
    by_size,
    world_of_run,
)
from engine.oracle.question import DEFAULT_LIMITS, SearchLimitExceeded, SearchLimits
from engine.protocols.oral.interactive_consistency import InteractiveConsistency
from engine.util.fast_dataclasses import replace

ENOUGH_WORLDS: Final = 8
"""The number of worlds after which the search may stop; a panel shows fewer."""


def worlds(
    run: Run[Configuration],
    general: int,
    most: int | None = None,
    enough: int = ENOUGH_WORLDS,
    limits: SearchLimits = DEFAULT_LIMITS,
) -> Worlds:
    """The worlds that are consistent with a general's view of a run so far, nearest first.

    The general is assumed to be loyal. In an unfinished run, only completed rounds count, and duties assume
    that nobody lies from now on.

    Args:
        most: the maximum number of traitors to consider; by default, `possible_traitors.max_traitors`.
        enough: the search may stop after this many worlds.
        limits: the limits on tables or steps, beyond which the answer is incomplete.

    Raises:
        Unanswerable: the protocol is asynchronous, or a player chooses what loyal generals say.
    """
    query = WorldQuery(run, general, _traitor_limit(run, most), enough, limits, True)
    required = duty(run, general)
    return _worlds(query, required, _find(query, required.order))


def possible_worlds(
    run: Run[Configuration],
    general: int,
    enough: int = ENOUGH_WORLDS,
    limits: SearchLimits = DEFAULT_LIMITS,
    most: int | None = None,
) -> Worlds:
    """Like `worlds`, but using only what the general can know, so the real run is among the results.

    If `most` is None, it considers as many traitors as the protocol tolerates. If these cannot explain what the
    general has seen, it considers the fewest that can. The duty is that of the nearest world.
    """
    query = WorldQuery(
        run, general, tolerated_traitors(run.protocol) if most is None else most, 1, limits, False
    )
    while (found := _find(query, None)).sets == () and query.most < run.protocol.machine.processes - 1:
        query = replace(query, most=query.most + 1)
    if not found.worlds:
        return _worlds(query, Duty(None, False, "nothing is known"), found)
    required = min(found.worlds, key=_distance_key).duty(general)
    query = replace(query, enough=enough)
    return _worlds(query, required, _find(query, required.order))


def _traitor_limit(run: Run[Configuration], most: int | None) -> int:
    if "lies" not in run.protocol.machine.measures:
        return 0
    return max_traitors(run) if most is None else most


def _find(query: WorldQuery, required: Order | None) -> WorldSearchResult:
    if not is_supported(query.model):
        return searched_worlds(query)
    sets = consistent_sets(query.run, query.general, query.most, limits=query.limits)
    return WorldSearchResult(None, (), False, False) if sets is None else counted_worlds(query, sets, required)


def _worlds(query: WorldQuery, required: Duty, found: WorldSearchResult) -> Worlds:
    machine = query.model.machine
    return Worlds(
        query.general,
        required,
        tuple(sorted(found.worlds, key=_distance_key)),
        found.complete,
        found.settled,
        found.sets if "lies" in machine.measures else None,
        count_traitor_sets(machine.processes, query.most),
        query.most,
    )


def _distance_key(world: PossibleWorld) -> Any:
    return (*world.distance, world.traitors, [order or "" for order in world.inputs])


# The nearest worlds for each set of traitors in oral messages, computed without a search over runs.


def counted_worlds(
    sought: WorldQuery, sets: tuple[frozenset[int], ...], ought: Order | None
) -> WorldSearchResult:
    """The nearest worlds for these sets of traitors, which are sorted by size.

    `ought` is the decision required in the real world. Once there are enough worlds, the search only looks for
    one that requires a different decision.
    """
    run, general = sought.run, sought.general
    machine, own = oral_machine(run.model), sought.model.inputs[sought.general]
    received, states = received_orders(run, general), 0
    found: list[PossibleWorld] = []
    complete = True
    for group, last in by_size(sets):
        only = None if complete else ought
        for traitors in group:
            stories = LieExplainer(
                machine, general, own, received, sought.rounds, traitors, sought.limits, states
            )
            try:
                for wrong, story in _refutations(stories, sought, only):
                    if not (sought.without and _is_real(story, sought)):
                        build = partial(story.replay, machine, sought.rounds)
                        found.append(PossibleWorld(story.traitors, story.inputs, story.lies, wrong, build))
            except SearchLimitExceeded:
                return WorldSearchResult(sets, tuple(found), False, False)
            states = stories.states
        if len(found) >= sought.enough and not last:
            complete = False
            if ought is None or any(ought in world.against for world in found):
                return WorldSearchResult(sets, tuple(found), False, True)
    return WorldSearchResult(sets, tuple(found), complete, True)


def _refutations(
    stories: LieExplainer, sought: WorldQuery, only: Order | None
) -> Iterator[tuple[tuple[Order, ...], LieExplanation]]:
    """The nearest explanation in which each decision is wrong, or else simply the nearest one.

    With `only`, consider just that decision.
    """
    by_story: list[tuple[list[Order], LieExplanation]] = []
    for wrong in ORDERS if only is None else (only,):
        story = _refutation(stories, sought, wrong)
        if by_story and by_story[0][1] == story:
            by_story[0][0].append(wrong)
        elif story is not None:
            by_story.append(([wrong], story))
    if not by_story and only is None and (story := stories.fewest()) is not None:
        by_story.append(([], story))
    yield from ((tuple(wrongs), story) for wrongs, story in by_story)


def _refutation(stories: LieExplainer, sought: WorldQuery, wrong: Order) -> LieExplanation | None:
    """The nearest explanation in which this decision violates the general's duty, or None."""
    machine, traitors, general = stories.machine, stories.traitors, sought.general
    right = next(order for order in ORDERS if order != wrong)
    peers = isinstance(machine, InteractiveConsistency)
    if not peers and (general == 0 or 0 not in traitors):
        return stories.fewest(right)
    others = [p for p in range(0 if peers else 1, machine.processes) if p != general and p not in traitors]
    if not others:
        return None
    if _guaranteed(stories):
        # All loyal generals agree, whatever the traitors say (LSP, Theorem 1), including this one.
        if stories.rounds == machine.rounds:
            return stories.fewest() if _protocol_decision(sought) == right else None
        others = others[:1]
    candidates = [story for p in others if (story := stories.fewest_with(p, right)) is not None]
    return min(candidates, key=lambda story: story.lies) if candidates else None


def _guaranteed(stories: LieExplainer) -> bool:
    machine = stories.machine
    depth = machine.depth
    return machine.processes > 3 * depth and len(stories.traitors) <= depth and len(set(machine.defaults)) == 1


def _protocol_decision(sought: WorldQuery) -> Order:
    machine, general = oral_machine(sought.model), sought.general
    state = sought.run.now.states[general]
    if isinstance(machine, InteractiveConsistency):
        return majority(machine.vector(general, state), machine.defaults[general])
    return machine.tree.resolve(general, state)[0][0]


def _is_real(story: LieExplanation, sought: WorldQuery) -> bool:
    run = sought.run
    if (story.traitors, story.inputs, story.lies) != (run.now.traitors, sought.model.inputs, sought.paid):
        return False
    for choice, pick in zip(run.choices, run.picks, strict=True):
        subject = choice.subject
        if 0 < subject.round <= sought.rounds and choice.options[pick].cost:
            key = (subject.process, subject.path, subject.receiver)
            if key not in story.words or (story.words[key] or "silence") != choice.options[pick].label:
                return False
    return True


# Find the possible traitor sets and the nearest worlds for each by search, for any synchronous protocol.


def searched_worlds(sought: WorldQuery) -> WorldSearchResult:
    """The sets of traitors that explain the general's view, and the nearest worlds for each.

    The sets are found first, because finding further worlds for each takes longer.
    """
    processes = [p for p in range(sought.model.machine.processes) if p != sought.general]
    searches: dict[frozenset[int], _Worlds] = {}
    states = 0
    try:
        for size in range(sought.most + 1):
            for traitors in map(frozenset, combinations(processes, size)):
                worlds = _Worlds(sought, traitors, states)
                states = worlds.search.states
                if worlds.first is not None:
                    searches[traitors] = worlds
    except SearchLimitExceeded:
        firsts = (each.first for each in searches.values() if each.first and not each.is_excluded(each.first))
        return WorldSearchResult(None, tuple(firsts), False, False)
    sets = tuple(searches)
    found: list[PossibleWorld] = []
    complete = True
    for group, last in by_size(sets):
        for worlds in (searches[traitors] for traitors in group):
            chosen, exhausted = worlds.chosen(states)
            found += chosen
            complete = complete and exhausted
            states = worlds.search.states
        if len(found) >= sought.enough and not last:
            return WorldSearchResult(sets, tuple(found), False, False)
    return WorldSearchResult(sets, tuple(found), complete, complete)


class _Worlds:
    """The worlds with one set of traitors; the first one shows that the set is possible."""

    def __init__(self, sought: WorldQuery, traitors: frozenset[int], states: int) -> None:
        self.sought = sought
        self.search = IndistinguishableRuns(sought.run, sought.general, traitors, sought.limits, states)
        self.each = (world_of_run(world, sought.general, cost) for cost, world in self.search.matching_runs())
        self.first = next(self.each, None)

    def chosen(self, states: int) -> tuple[list[PossibleWorld], bool]:
        """The nearest world in which each decision is wrong (else the nearest one), and whether it is exact."""
        self.search.states = states
        verdicts = self.search.model.machine.verdicts
        wrong: set[Any] = set()
        chosen: list[PossibleWorld] = []
        fallback: list[PossibleWorld] = []
        complete = True
        try:
            for world in filterfalse(self.is_excluded, chain([self.first] if self.first else [], self.each)):
                new = set(world.against).difference(wrong)
                wrong |= new
                (chosen if new else fallback).append(world)
                del fallback[1:]
                if len(wrong) == len(verdicts) or self._duty_is_certain:
                    break
        except SearchLimitExceeded:
            complete = False
        return chosen or fallback, complete

    @property
    def _duty_is_certain(self) -> bool:
        """Whether a theorem shows that the general's duty is the same in all worlds with these traitors."""
        search = self.search
        reliable = search.factored and search.model.faults.captures == 0
        return reliable and search.model.machine.duty_is_certain(search.general, search.traitors, search.rounds)

    def is_excluded(self, world: PossibleWorld) -> bool:
        """Whether a world is the real one and should be excluded."""
        return self.sought.without and _is_real_run(world, self.sought)


def _is_real_run(world: PossibleWorld, sought: WorldQuery) -> bool:
    """Whether a world has the same traitors, inputs and messages as the real run."""
    real = (sought.run.now.traitors, sought.model.inputs, sought.paid)
    if (world.traitors, world.inputs, world.cost) != real:
        return False
    return _delivered(world.run, sought.rounds) == _delivered(sought.run, sought.rounds)


def _delivered(run: Run[Configuration], rounds: int) -> list[str]:
    return sorted(
        repr((entry.round, entry.process, entry.peer, entry.payload))
        for entry in run.journal
        if entry.kind == "delivered" and entry.round <= rounds
    )
