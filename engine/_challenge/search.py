"""Plays every run of a challenge against a user's general, and finds the simplest one that fails."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from itertools import combinations, count, product
from math import inf

from engine._challenge.answers import Answers, Question
from engine._challenge.catalog import Challenge, Letter
from engine._challenge.machine import OwnGeneral
from engine.configuration import Configuration
from engine.model import Faults
from engine.orders import Order
from engine.properties import named
from engine.run import Run
from engine.timing.synchronous import Rounds

_Setup = tuple[tuple[int, ...], tuple[Order | None, ...]]
"""The traitors, and each general's order."""


class CancelledError(Exception):
    """The search was stopped, so there is no verdict."""


@dataclass(frozen=True, slots=True)
class Verdict:
    """The result of checking every run.

    Attributes:
        answers: the program's answers, in the order in which it was asked.
        simplest: a failing run with the fewest lies, crashes or lost messages. Replaying it asks nothing new.
        why: how that run violates agreement or validity.
    """

    runs: int
    failures: int
    answers: dict[Question, Letter]
    simplest: Run[Configuration] | None = None
    why: str = ""

    @property
    def holds(self) -> bool:
        """Whether agreement and validity hold in every run."""
        return not self.failures


def search(
    challenge: Challenge,
    ask: Callable[[Question], object],
    progress: Callable[[int], None] = lambda runs: None,
    stop: Callable[[], bool] = lambda: False,
) -> Verdict:
    """Check every run. `progress` gets the count after each run; exceptions from callbacks propagate.

    Raises:
        IllegalAnswerError: `ask` gave an answer that is not allowed.
        CancelledError: `stop` returned True.
    """
    answers = Answers(challenge, ask)
    runs = 0
    failed: list[_Setup] = []
    for setup in _setups(challenge):
        for _, violation in _runs(_model(answers, *setup), stop):
            runs += 1
            progress(runs)
            if violation:
                failed.append(setup)
    if not failed:
        return Verdict(runs, 0, dict(answers))
    # Lies can only be counted once the table is complete, and their number depends on the traitor's own order.
    models = [
        _model(answers, traitors, inputs)
        for traitors, orders in dict.fromkeys(failed)
        for inputs in product(
            *(challenge.orders(p) if p in traitors else [own] for p, own in enumerate(orders))
        )
    ]
    return next(
        Verdict(runs, len(failed), dict(answers), Run(model, picks), violation)
        for budget in count()
        for model in models
        for picks, violation in _runs(model, stop, budget)
        if violation
    )


def _setups(challenge: Challenge) -> Iterator[_Setup]:
    """Every setup, fewest traitors first. A traitor's own order does not make a different run."""
    generals = range(challenge.generals)
    for size in range(challenge.traitors + 1):
        for traitors in combinations(generals, size):
            for orders in product(*(challenge.orders(p)[: 1 if p in traitors else None] for p in generals)):
                yield traitors, orders


def _model(answers: Answers, traitors: tuple[int, ...], orders: tuple[Order | None, ...]) -> Rounds:
    faults = Faults(traitors, crashes=answers.challenge.crashes, captures=answers.challenge.captures)
    return Rounds(OwnGeneral(answers, traitors), orders, faults)


def _runs(
    model: Rounds, stop: Callable[[], bool], budget: float = inf
) -> Iterator[tuple[tuple[int, ...], str]]:
    """The picks of every run with at most `budget` faults, each with its violation or ""."""
    judge = named(model, "consistency").judge
    violations: dict[object, str] = {}
    stack: list[tuple[Configuration, tuple[int, ...], float]] = [(model.initial(), (), budget)]
    while stack:
        now, picks, left = stack.pop()
        if choice := model.choice(now):
            stack += [
                (model.apply(now, pick), (*picks, pick), left - option.cost)
                for pick, option in enumerate(choice.options)
                if option.cost <= left
            ][::-1]
            continue
        if stop():
            raise CancelledError
        outcome = now.decisions, now.crashed, now.taken
        if outcome not in violations:
            verdict = judge(model, now)
            violations[outcome] = "" if verdict.holds else verdict.why
        yield picks, violations[outcome]
