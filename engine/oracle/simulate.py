"""The last resort when a search gives up: random runs, which can find a violation but prove nothing."""

from dataclasses import replace
from functools import partial
from typing import Final

from engine.model.agents import Seeded
from engine.model.cluster.clock import ClusterClock
from engine.model.cluster.simulation import ClusterSimulation, SimulatedViolation
from engine.model.configuration import Configuration
from engine.model.machine import Timing
from engine.model.properties import find_property
from engine.model.run import Run
from engine.oracle.question import Answer, Explanation, Question, SearchLimits, Unanswerable
from engine.oracle.search import cast_is_random
from engine.oracle.staging import ScriptedRun

SIMULATION: Final = "simulation"


def can_simulate(question: Question) -> bool:
    """Whether the goal is to violate an invariant, and the owners control the scheduler and all losses."""
    model = question.model
    return (
        model.machine.timing is Timing.ASYNC
        and not question.wanted
        and find_property(model, question.about).kind == "always"
        and question.owns("scheduler")
        and (model.faults.captures == 0 or question.owns("network"))
        and not cast_is_random(question)
        and not any(agent.thinks for agent in question.cast.values())
    )


def after_search(question: Question, gave_up: Answer, limits: SearchLimits) -> Answer:
    """A winning line without a cost, if one is found; else the search's answer, with the number of runs."""
    cast = {owner: agent for owner, agent in question.cast.items() if not question.owns(owner)}
    cast |= dict.fromkeys(question.owners, Seeded(0))
    clock = ClusterClock(question.model, cast=cast, watched=(find_property(question.model, question.about),))
    witness = partial(_witness, question, clock)
    simulation = ClusterSimulation(clock, limits, question.start.now, lambda found: witness(found) is not None)
    found = simulation.find()
    states = gave_up.states + simulation.states
    if found:
        text = f"{gave_up.because.text} A simulation then found this run, which may not be the cheapest."
        return Answer("winnable", Explanation(SIMULATION, text), None, witness(found), states=states)
    text = f"{gave_up.because.text} {simulation.nothing_found}"
    return replace(gave_up, because=replace(gave_up.because, text=text), states=states)


def _witness(question: Question, clock: ClusterClock, found: SimulatedViolation) -> Run[Configuration] | None:
    """The run, finished honestly. None if that repairs the violation, or if the run needs lucky coin tosses."""
    run = question.start.then()
    found.play(replace(clock, on_pick=run.extend), question.start.now)
    if any(choice.owner == "nature" for choice in run.choices[len(question.start.choices) :]):
        return None
    try:
        run = ScriptedRun(question.at(run)).finish()
    except Unanswerable:
        return None
    return run if question.reached(run.now) else None
