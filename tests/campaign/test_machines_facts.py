"""Checks the numbers in the levels on voting machines against a second method."""

from fractions import Fraction
from functools import cache
from itertools import product

import pytest

from engine.model.orders import ATTACK, ORDERS, RETREAT, majority
from engine.protocols.asynchronous.longest_chain import best_theft, exact, theft
from engine.protocols.synchronous.majority_vote import Computer, MajorityVote
from levels.format.campaign import shipped
from levels.generals.tasks.race import LEAVE, MiningRace, RaceState
from levels.stage.playable import PlayableStage
from tests.campaign.machines_facts_helpers import holding, plan

# four-computers


def agree_on_readings(computers: int) -> bool:
    """Whether one broken part can never part the healthy ones if each takes the majority of what all heard."""
    for heard in product(ORDERS, repeat=computers):
        # The radio is broken, and all computers pass on what they heard.
        if len({majority(heard, RETREAT)}) > 1:
            return False
    for lies in product(ORDERS, repeat=computers - 1):
        # One computer is broken, and tells each other one something else.
        did = {majority([ATTACK] * (computers - 1) + [lie], RETREAT) for lie in lies}
        if did != {ATTACK}:
            return False
    return True


def test_three_computers_are_enough_if_they_compare_what_they_heard() -> None:
    expected = {
        (str(count), "what they heard"): 10 * count for count in range(2, 7) if agree_on_readings(count)
    }
    assert holding(plan("four-computers", 1)) == expected
    assert min(expected.values()) == 30


def test_one_radio_lie_votes_out_a_healthy_computer_and_two_leave_no_majority() -> None:
    machine = MajorityVote(5)
    out: dict[int, set[int]] = {}
    for heard in product(ORDERS, repeat=4):
        lies = heard.count(RETREAT)
        out.setdefault(lies, set()).add(len(machine.voted_out(Computer(heard[0], heard))))
    assert out == {0: {0}, 1: {1}, 2: {0}, 3: {1}, 4: {0}}


# live-with-it


# two-towers


# honest-for-profit


def expected(share: float, waits: int, price: float, behind: int, most: int = 400) -> tuple[float, float]:
    """The chance and the gain of a theft, counted back from its end; a race has at most `most` blocks."""

    @cache
    def ahead(secret: int, public: int) -> tuple[float, float]:
        if public >= waits and secret > public:
            return 1.0, price + secret
        if public - secret >= behind or secret + public > most:
            return 0.0, 0.0
        (one, won), (other, lost) = ahead(secret + 1, public), ahead(secret, public + 1)
        return share * one + (1 - share) * other, share * won + (1 - share) * lost - share

    works, gain = ahead(1, 0)
    return works, gain - 1


def test_theft_profit_matches_backward_induction() -> None:
    for share, waits, price in product((0.3, 0.35), (1, 4), (0.8, 6.0)):
        for behind in (1, 2, 5):
            found = theft(share, waits, price, behind)
            assert (found.works, found.gain) == pytest.approx(expected(share, waits, price, behind), abs=1e-6)
    # Without giving up it works as often as Rosenfeld's formula says.
    assert theft(0.3, 3, 6.0, 60).works == pytest.approx(float(exact(Fraction(3, 10), 3)), abs=1e-6)


def test_giving_up_two_blocks_behind_is_the_best_strategy_for_horses() -> None:
    stage = PlayableStage(shipped().level("honest-for-profit").stages[0])
    assert isinstance(stage.model, MiningRace)
    gold = [round(10 * habit.gain, 1) for habit in stage.model.give_up_results(5)]
    assert gold == [-0.5, 2.7, 2.2, -0.7, -4.6]


def nights_of_a_thief(behind: int) -> tuple[tuple[int, ...], bool | None]:
    """The gain of each night, and the verdict, for a thief who gives up when this many blocks behind."""
    stage = PlayableStage(shipped().level("honest-for-profit").stages[0])
    task, run = stage.model, stage.begin()
    assert isinstance(task, MiningRace)
    while batch := stage.batch(run):
        race, first = task.race(run.now), batch[0].labels[0]
        gives_up = first != LEAVE and race.public - race.secret >= behind
        run = stage.dispatch(run, {0: "give up" if gives_up else first})
    return task.gains(run.now), stage.judge(run).reached


def test_the_three_nights_reward_the_strategies_that_pay_on_average() -> None:
    assert nights_of_a_thief(2) == ((-10, -20, 60), True)
    assert nights_of_a_thief(99) == ((-40, -40, 60), False), "only pressing enter must lose"
    assert [nights_of_a_thief(behind)[1] for behind in range(1, 6)] == [False, True, True, False, False]


def test_the_chance_to_win_matches_all_sequences_of_blocks() -> None:
    task = PlayableStage(shipped().level("honest-for-profit").stages[0]).model
    assert isinstance(task, MiningRace)
    for now in (RaceState(), RaceState((0, 0)), RaceState((0,), gains=(-10,))):
        race, chance = task.race(now), 0.0
        for mine in product((0, 1), repeat=10 - race.found):
            ends = (
                (race.secret + sum(mine[:n]), race.public + n - sum(mine[:n])) for n in range(len(mine) + 1)
            )
            if any(secret > public >= 3 for secret, public in ends):
                chance += 0.3 ** sum(mine) * 0.7 ** mine.count(0)
        assert task.chance(now) == pytest.approx(chance)


@pytest.mark.soak
def test_waiting_for_eleven_blocks_stops_all_thefts() -> None:
    task = plan("honest-for-profit", 1)
    assert min(holding(task).items(), key=lambda each: each[1]) == (("1", "4", "6"), 11)
    assert list(holding(task).values()).count(11) == 1
    # What the debrief says of stronger thieves.
    shops = ((1, 0.8), (4, 6.0), (6, 18.0))
    assert all(best_theft(0.35, waits, price).gain > 0 for waits, price in shops)
    assert all(theft(0.6, waits, 0.8, 60).gain > 0 for waits in (1, 10, 30))
