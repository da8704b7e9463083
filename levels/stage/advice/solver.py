"""Solves a stage: whether the goal can be reached, its par, a winning line, and the reason."""

from dataclasses import replace
from functools import partial
from time import perf_counter
from typing import Any, Final

from engine.model.orders import ATTACK
from engine.model.run import Run
from engine.model.transitions import Model
from engine.oracle.ask import ask
from engine.oracle.question import DEFAULT_LIMITS, MAX_STATES, Answer, Explanation, Question, SearchLimits
from engine.plugins import chance_solver
from engine.util.grammar import amount
from levels.stage.playable import PlayableStage
from levels.stage.preview import hidden_answers
from levels.stage.solution import Solution, line_of
from levels.stage.task import Task

SECRET_CHOICE: Final = Explanation("chance", "Any answer would give away a secret random choice.")


def solve(
    playing: PlayableStage, run: Run[Any] | None = None, limits: SearchLimits = DEFAULT_LIMITS
) -> Solution:
    """Solve a stage after `run`, or from the start if it is None."""
    start = playing.begin() if run is None else run
    if isinstance(playing.model, Task):
        return playing.model.solve(playing, start, limits)
    return _solve_run(playing, start, limits)


def question(playing: PlayableStage, start: Run[Any]) -> Question:
    """The oracle question for a stage after a run of its protocol."""
    goal = playing.stage.goal
    measure: Any = None if goal.measure == "none" else goal.measure
    return Question(start, goal.name, goal.verb != "break", playing.searched, playing.cast, measure)


def with_probability(asked: Question, answer: Answer, limits: SearchLimits) -> Answer:
    """The answer, with the probability of success if the result depends on chance and that can be computed."""
    if answer.because.rule != "chance":
        return answer
    solver = chance_solver(asked.model.machine)
    return replace(answer, because=(solver and solver.best_play(asked, limits)) or answer.because)


def secret_bound(asked: Question) -> Explanation | None:
    """What can be said about a goal without giving away a secret random choice, if anything."""
    solver = chance_solver(asked.model.machine)
    return solver.secret_key_bound(asked) if solver else None


def has_known_attack(asked: Question) -> bool:
    """Whether the goal is winnable at some cost by an attack that needs no search."""
    return ask(replace(asked, measure=None), SearchLimits(states=0)).verdict == "winnable"


def _solve_run(playing: PlayableStage, start: Run[Any], limits: SearchLimits) -> Solution:
    goal = playing.stage.goal
    asked = question(playing, start)
    if hidden_answers(playing, start):
        return Solution("unknown", goal.measure, None, secret_bound(asked) or SECRET_CHOICE, 0)
    answer = ask(asked, limits)
    if answer.verdict == "unknown" and goal.within is None:
        answer = with_probability(asked, answer, limits)
        if asked.measure is not None and has_known_attack(asked):
            text = f"{answer.because.text} The goal can be reached, but its lowest cost is not known."
            answer = replace(answer, because=replace(answer.because, text=text))
    found = Solution(
        answer.verdict,
        goal.measure,
        answer.cost if goal.measure != "none" else None,
        answer.because,
        answer.states,
        answer.line,
        answer.proof,
        answer.shows,
        answer.turn,
        partial(line_of, playing, start, answer.line),
    )
    if answer.verdict == "winnable" and goal.within is not None and answer.cost is not None:
        total = playing.spent(start) + answer.cost
        if total > goal.within:
            text = f"It takes {amount(total, goal.measure)} in total, but only {goal.within} may be spent."
            because = Explanation(answer.because.rule, text)
            return Solution("impossible", goal.measure, None, because, answer.states, argument=(text,))
    if answer.verdict == "impossible":
        lines = answer.proof or (answer.because.text,)
        counted = tuple if len(lines) > 1 else partial(_tallies, playing, start)
        return replace(found, argument=lines, counted=counted)
    return found


def _tallies(playing: PlayableStage, start: Run[Any]) -> tuple[str, ...]:
    """For each loyal lieutenant, a sentence on how many votes in the final tally the player cannot change."""
    model = playing.model
    if not isinstance(model, Model) or model.seats_to_take(start.now):
        # This is only known once the player has chosen their seats.
        return ()
    end = playing.ahead(start)
    if end is None:
        return ()
    seats = [p for p in end.now.traitors if f"traitor:{p}" in playing.owners]
    lines = []
    for p in model.loyal(end.now):
        for ballot in model.machine.ballots(p, end.now.states[p])[:1]:
            # A general's own vote repeats the last sender's message, so the player controls it as that sender.
            mine = {*seats, p} if ballot.about[-1] in seats else set(seats)
            sure = [v for voter, v in zip(ballot.voters, ballot.votes, strict=True) if voter not in mine]
            attacks = sure.count(ATTACK)
            lines.append(
                f"{model.name(p)} counts {len(ballot.votes)} votes: {attacks} ATTACK and {len(sure) - attacks}"
                f" RETREAT that you cannot change, {len(ballot.votes) - len(sure)} that you can."
            )
    return tuple(lines)


def solve_within_limits(
    playing: PlayableStage, seconds: float = 30.0, states: int | None = None, simulate: bool = False
) -> tuple[Solution, float]:
    """Solve a stage from the start, within time and state limits. Returns the answer and the seconds taken.

    With `simulate`, a search that a simulation can follow leaves it a third of the time.
    """
    # Imported lazily, to keep startup fast.
    from engine.oracle.simulate import can_simulate

    began = perf_counter()
    max_states = MAX_STATES if states is None else states
    limits = SearchLimits(max_states, stop=lambda: perf_counter() - began > seconds)
    # A simulated run may cost more than `within` allows.
    simulate = simulate and isinstance(playing.model, Model) and playing.stage.goal.within is None
    if simulate and can_simulate(question(playing, playing.begin())):
        limits = replace(limits, stop=lambda: perf_counter() - began > seconds * 2 / 3, simulation=limits)
    solution = solve(playing, limits=limits)
    return solution, perf_counter() - began
