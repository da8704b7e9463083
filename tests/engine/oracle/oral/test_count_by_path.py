"""Cached tables match fresh ones after every move, and only the affected ones are recomputed."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from gc import collect
from random import Random
from weakref import ref

import pytest

from engine.model.agents import Flip, Loyal
from engine.model.configuration import Configuration
from engine.model.run import Run
from engine.model.transitions import Model
from engine.oracle.answers import LazyRun
from engine.oracle.oral.count_by_path import CheapestViolation, CostTables
from engine.oracle.oral.solver import answer, fewest_lies
from engine.oracle.question import SearchLimitExceeded, SearchLimits
from engine.protocols.oral.oral_messages import OralMessages
from tests.engine.oracle.armies import army, asked
from tests.engine.oracle.oral.count_before_start_helpers import path_by_path


def fresh(model: Model, traitors: tuple[int, ...]) -> CostTables:
    assert isinstance(model.machine, OralMessages)
    return CostTables(model.machine, model.inputs[0], traitors, frozenset(traitors), {})


def somewhere(model: Model, seed: int, words: int) -> list[Configuration]:
    """The configurations along a run of random, mostly honest messages."""
    random = Random(seed)
    met = [model.initial()]
    for _ in range(words):
        choice = model.choice(met[-1])
        if choice is None:
            return met[:-1]
        pick = random.randrange(len(choice.options)) if random.random() < 0.4 else choice.honest
        met.append(model.apply(met[-1], pick))
    return met


@pytest.mark.parametrize("traitors", [(0, 6), (5, 6), (0, 1, 2), (2, 4, 6)])
def test_cached_tables_match_fresh_ones(traitors: tuple[int, ...]) -> None:
    model = army(7, 2, traitors)
    kept = fresh(model, traitors)
    way = somewhere(model, 1, 70)
    for now in [*way[::3], *way[::-7]]:
        new = fresh(model, traitors)
        kept.at(now)
        new.at(now)
        for validity in (False, True):
            assert kept.cheapest_violation(validity) == new.cheapest_violation(validity)
        assert kept.states <= new.states


def test_counting_matches_the_explicit_tree_from_any_position() -> None:
    model = army(6, 2, (0, 4, 5))
    for now in somewhere(model, 2, 60)[::6]:
        assert fewest_lies(model, now).lies == path_by_path(model, "agreement", now)


def test_a_message_invalidates_only_the_nodes_on_its_path() -> None:
    """Late in a game with thousands of tables, one message recomputes less than 1% of them."""
    traitors = (0, 8, 9)
    model = army(10, 3, traitors)
    way = somewhere(model, 3, 600)
    kept = fresh(model, traitors)
    for place in (300, 599):
        kept.at(way[place])
        kept.cheapest_violation(False)
        kept.at(way[place + 1])
        kept.cheapest_violation(False)
        again = kept.states
        # Four nodes, each with at most one table per loyal general (seven) and per pair of them.
        assert again <= 4 * (7 + 21)
        new = fresh(model, traitors)
        new.at(way[place + 1])
        new.cheapest_violation(False)
        assert 20 * again < new.states
        kept.at(way[place + 1])
        kept.cheapest_violation(False)
        assert kept.states == 0


def test_the_end_of_a_round_invalidates_nothing() -> None:
    traitors = (6,)
    model = army(7, 2, traitors)
    now = model.initial()
    kept = fresh(model, traitors)
    while now.round < 3:
        choice = model.choice(now)
        assert choice is not None
        before, now = now, model.apply(now, choice.honest)
    kept.at(before)
    kept.cheapest_violation(True)
    kept.at(now)
    kept.cheapest_violation(True)
    # One message was sent. It affects (0,) and its own node, for each of the five loyal generals.
    assert kept.states <= 2 * 5


def test_tables_filled_before_the_limit_stay_cached() -> None:
    traitors = (0, 5, 6)
    model = army(7, 2, traitors)
    now = somewhere(model, 4, 12)[-1]
    kept, new = fresh(model, traitors), fresh(model, traitors)
    new.at(now)
    whole: CheapestViolation | None = new.cheapest_violation(False)
    rounds = 0
    while True:
        kept.at(now)
        rounds += 1
        try:
            assert kept.cheapest_violation(False, SearchLimits(states=5)) == whole
            break
        except SearchLimitExceeded:
            continue
    assert 1 < rounds < new.states


def test_each_cast_has_its_own_tables() -> None:
    model = army(7, 1, (0, 6))
    alone = fewest_lies(model, seats=(6,), cast={"traitor:0": Loyal()})
    flipped = fewest_lies(model, seats=(6,), cast={"traitor:0": Flip()})
    again = fewest_lies(model, seats=(6,), cast={"traitor:0": Loyal()})
    assert alone.verdict == again.verdict == "impossible"
    assert flipped.verdict == "impossible"
    assert fewest_lies(model).lies == 3


def test_the_witness_is_played_lazily() -> None:
    walked = []

    def play() -> Run[Configuration]:
        walked.append(1)
        return Run(army(3, 1, (2,)), (1,))

    line = LazyRun(play)
    assert not walked
    assert line.picks == (1,)
    assert line.over
    assert line.then().picks == line.picks
    assert line.spent() == {"lies": 1}
    assert walked == [1]
    with pytest.raises(AttributeError):
        line.nothing  # noqa: B018 (asking is the test)
    found = answer(asked(army(7, 1, (0, 6)), "agreement"))
    assert isinstance(found.line, Run)
    assert found.line.now.decisions[1] != found.line.now.decisions[2]


def test_concurrent_threads_get_the_same_answers() -> None:
    model = army(7, 2, (0, 5, 6))
    way = somewhere(model, 5, 80)[::4]
    alone = [fewest_lies(army(7, 2, (0, 5, 6)), now) for now in way]
    with ThreadPoolExecutor(4) as threads:
        together = list(threads.map(lambda now: fewest_lies(model, now), way * 3))
    for found, expected in zip(together, alone * 3, strict=True):
        assert replace(found, states=0) == replace(expected, states=0)


def test_tables_are_freed_with_their_model() -> None:
    model = army(6, 2, (0, 5))
    fewest_lies(model)
    known = ref(model)
    del model
    collect()
    assert known() is None
