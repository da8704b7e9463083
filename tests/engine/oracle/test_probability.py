"""Success probabilities of optimal play, checked against the engine's full game tree."""

from dataclasses import replace
from fractions import Fraction
from functools import cache
from itertools import product
from random import Random

import pytest

from engine.model.agents import Loyal
from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.orders import ATTACK
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.oracle.probability import best_play, secret_key_bound
from engine.oracle.question import DEFAULT_LIMITS, Question, SearchLimits
from engine.protocols.asynchronous.longest_chain import LongestChain
from engine.protocols.middleware.push_gossip import PushGossip
from engine.protocols.two_generals.information_levels import InformationLevels
from tests.soak import soak


def chain(machine: LongestChain) -> Question:
    return Question(Run(Rounds(machine, (None, None), Faults((0,)))), "finality", False, frozenset({"traitor"}))


def rumour(machine: PushGossip, captures: int | None, crashes: int = 0) -> Question:
    model = Rounds(machine, (ATTACK,) * machine.processes, Faults(captures=captures, crashes=crashes))
    return Question(Run(model), "termination", False, frozenset({"network"}))


@pytest.mark.parametrize(
    "asked",
    [
        chain(LongestChain(30, 2, 9)),
        chain(LongestChain(60, 0, 4)),
        chain(LongestChain(45, 1, 7, finders=(1, 1, 0))),
        rumour(PushGossip(4, 3), 0),
        soak(rumour(PushGossip(4, 4), 2)),
        soak(rumour(PushGossip(4, 3), 1)),
        rumour(PushGossip(3, 2, fanout=2), 2),
        rumour(PushGossip(3, 2), None),
    ],
)
def test_it_equals_expectimax_at_every_position_of_random_runs(asked: Question) -> None:
    @cache
    def expectimax(now: Configuration) -> Fraction:
        choice = asked.model.choice(now)
        if choice is None:
            return Fraction(asked.reached(now))
        values = [expectimax(asked.model.apply(now, option)) for option in range(len(choice.options))]
        if choice.owner != "nature":
            return max(values)
        weights = choice.weights or (1,) * len(values)
        return Fraction(sum(v * w for v, w in zip(values, weights, strict=True)), sum(weights))

    random = Random(1)
    for _ in range(6):
        run = asked.start.then()
        while run.pending is not None:
            found = best_play(asked.at(run), DEFAULT_LIMITS)
            assert found is not None
            assert found.probability == expectimax(run.now)
            run.extend(random.randrange(len(run.pending.options)))


def test_it_needs_fair_draws_and_no_other_faults() -> None:
    asked = rumour(PushGossip(4, 3), 1)
    assert best_play(replace(asked, cast={"nature": Loyal()}), DEFAULT_LIMITS) is None
    assert best_play(replace(asked, owners=frozenset({"scheduler"})), DEFAULT_LIMITS) is None
    assert best_play(replace(asked, wanted=True), DEFAULT_LIMITS) is None
    assert best_play(rumour(PushGossip(4, 3), 1, crashes=1), DEFAULT_LIMITS) is None


def test_it_stops_at_the_limit() -> None:
    for asked in (chain(LongestChain(30)), rumour(PushGossip(8), 3)):
        found = best_play(asked, SearchLimits(states=10))
        assert found is not None
        assert (found.limit, found.probability) == ("states", None)


@pytest.mark.parametrize("rounds", [2, soak(3)])
def test_the_bound_for_a_secret_key_is_that_of_the_best_captures(rounds: int) -> None:
    model = Rounds(InformationLevels(rounds), (ATTACK, ATTACK), Faults(captures=None))
    asked = Question(Run(model), "agreement", False, frozenset({"network"}))
    most = max(
        sum(asked.reached(Run(model, (key, *captures)).now) for key in range(rounds))
        for captures in product((0, 1), repeat=2 * rounds)
    )
    bound = secret_key_bound(asked)
    assert bound is not None
    assert bound.probability == Fraction(most, rounds)
