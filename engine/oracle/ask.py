"""The oracle's entry point: tries each specialised solver, then exhaustive search, then simulation."""

from dataclasses import replace
from typing import Final

from engine.oracle import search
from engine.oracle.question import DEFAULT_LIMITS, Answer, Question, SearchLimits, Unanswerable, stopped_after
from engine.plugins import solvers

_WITH_SIMULATION: Final = SearchLimits(simulation=DEFAULT_LIMITS)


def ask(question: Question, limits: SearchLimits = _WITH_SIMULATION) -> Answer:
    """The exact answer to a question; "unknown" if a limit was reached or the outcome depends on chance.

    After a limit, `limits.simulation` may still find a winning line. Such an answer has no cost.
    """
    answer = _solver_answer(question, limits)
    if answer.verdict == "unknown" and answer.because.limit and limits.simulation:
        from engine.oracle.simulate import after_search, can_simulate

        if can_simulate(question):
            return after_search(question, answer, limits.simulation)
    return answer


def _solver_answer(question: Question, limits: SearchLimits) -> Answer:
    for solver in (*solvers(question.model.machine), search.answer):
        try:
            answer = solver(question, limits)
        except Unanswerable:
            continue
        if answer.because == stopped_after(answer.states):
            return replace(answer, because=limits.reason(answer.states))
        return answer
    raise AssertionError("the search answers every question")
