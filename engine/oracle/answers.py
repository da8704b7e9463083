"""Helpers that the solvers share for building answers."""

from collections.abc import Callable, Hashable, Iterable

from engine.model.agents import agent_for
from engine.model.configuration import Choice, Configuration
from engine.model.run import Run
from engine.model.scripted_agents import Says
from engine.oracle.question import Answer, Explanation, FirstDeviation, Question, stopped_after
from engine.oracle.seatings import seatings


def impossible(rule: str, *proof: str, states: int = 0) -> Answer:
    """An "impossible" answer. The first line of the proof is the reason."""
    return Answer("impossible", Explanation(rule, proof[0]), proof=proof, states=states)


def not_applicable(why: str, states: int = 0) -> Answer:
    """A "vacuous" answer: the property does not apply."""
    return Answer("vacuous", Explanation("vacuous", f"It does not apply here: {why}."), states=states)


def gave_up(states: int) -> Answer:
    """An "unknown" answer: the search hit a limit after this many states."""
    return Answer("unknown", stopped_after(states), states=states)


def reported_cost(question: Question, cost: int | None) -> int | None:
    return None if question.measure in (None, "none") else cost


def finish_run(pick: Callable[[Run[Configuration], Choice], int], question: Question) -> Run[Configuration]:
    """Finish the run, with `pick` choosing for the question's owners and the cast for everyone else."""
    run = question.start.then()
    while (pending := run.pending) is not None:
        choose = pick if question.owns_choice(pending) else agent_for(question.cast, pending.owner).pick
        run.extend(choose(run, pending))
    return run


def first_lie(says: Iterable[Says]) -> FirstDeviation | None:
    """The first lie, ordered by round and then by sender."""
    first = min(says, key=lambda lie: (len(lie.heard), lie.general, lie.heard, lie.to), default=None)
    if first is None:
        return None
    return FirstDeviation(len(first.heard) + 1, first.general, first.to, first.heard, first.order)


def for_each_seating(question: Question, kind: Callable[[int], Hashable]) -> list[Question]:
    """One question for each equivalence class of seatings that its owners can still choose."""
    start = question.start
    if start.pending is None or start.pending.subject.kind != "seat" or not question.owns_choice(start.pending):
        return [question]
    return [question.at(start.then(*seating.picks)) for seating in seatings(question.model, start.now, kind)]
