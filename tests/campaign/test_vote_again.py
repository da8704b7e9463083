"""The level about FLP: its claims, against a model of ballots that shares no code with the engine."""

from dataclasses import replace
from itertools import combinations, product
from random import Random

import pytest

from engine.checker.search.verdicts import verdict
from levels.cards.winners.audit import random_walk
from levels.cards.winners.judge import Budget, WinnerJudge
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from levels.store.progress import Progress
from tests.soak import scaled
from tests.tui.app.screens.player import player
from tui.view.campaign import summaries
from tui.view.campaign.cards import main_path

pytestmark = pytest.mark.usefixtures("shared_verdicts")

LEVEL = shipped().level("vote-again")
NIGHTS = nights_of(LEVEL)
WAR, PEACE = True, False
STARTS = list(product((WAR, PEACE), repeat=4))


def majority(count, _):
    """A senator's next vote, and their decision or None."""
    lead = 2 * sum(count) > len(count)
    return lead, lead if len(set(count)) == 1 else None


def rash_coin(count, coin):
    return (count[0], count[0]) if len(set(count)) == 1 else (coin, None)


def careful_coin(count, coin):
    return (count[0], coin if count[0] == coin else None) if len(set(count)) == 1 else (coin, None)


def ballots(rule, votes, coin=None):
    """Every result of one ballot, as the votes and the set of decisions. Each counts any two of the others."""
    counts = (combinations(votes[:at] + votes[at + 1 :], 2) for at in range(4))
    options = ({rule((own, *two), coin) for two in heard} for own, heard in zip(votes, counts, strict=True))
    return {(tuple(e[0] for e in each), frozenset(e[1] for e in each) - {None}) for each in product(*options)}


def can_split(rule):
    """Whether any number of ballots, from any start and with any tosses, leads to both decisions."""
    seen = [(votes, frozenset()) for votes in STARTS]
    for votes, decided in seen:
        after = {(new, decided | more) for coin in (WAR, PEACE) for new, more in ballots(rule, votes, coin)}
        seen += after - set(seen)
    return any(len(decided) == 2 for _, decided in seen)


def test_the_majority_never_splits_the_senate_but_can_bring_it_back_to_where_it_began():
    assert not can_split(majority)
    assert ((WAR, WAR, PEACE, PEACE), frozenset()) in ballots(majority, (WAR, WAR, PEACE, PEACE))
    assert NIGHTS[2].verdict(NIGHTS[2].solution).attack.failure.goal == "loop"


def test_the_coin_is_safe_only_if_a_decision_needs_it_too():
    assert can_split(rash_coin)
    assert not can_split(careful_coin)


@pytest.mark.parametrize("votes", STARTS)
def test_whatever_the_delays_one_of_two_tosses_unites_the_senate(votes):
    """The toss depends only on the votes, which are in before it. One more lucky toss then decides."""
    assert any(
        all(len(set(new)) == 1 for new, _ in ballots(careful_coin, votes, coin)) for coin in (WAR, PEACE)
    )


@pytest.mark.slow
def test_no_seeded_design_beats_the_theorem():
    night, random = NIGHTS[3], Random(0)
    judge = WinnerJudge(night.open, night.setups, Budget(10**7), 100_000)
    assert {judge.holds(random_walk(night, (), random)) for _ in range(scaled(1500))} == {False}


@pytest.mark.soak
def test_the_coin_also_survives_a_death():
    night, dying = NIGHTS[4], NIGHTS[0].setups[0].faults
    assert verdict([replace(each, faults=dying) for each in night.setups], night.solution).holds


async def test_two_delays_draw_the_loop(tmp_path):
    async with player(tmp_path, start="vote-again") as you:
        you.skip_stage()
        you.skip_stage()
        await you.press("down 1 down 1")
        assert not you.says("for ever")
        await you.press("enter")
        assert you.session.status == "between"
        assert all(map(you.says, ("╭→", "the same again, and so on for ever")))


def test_flp_is_neither_given_away_nor_credited_before_it_is_played():
    path = main_path(shipped())
    assert path[path.index("two-emperors") + 1] == "vote-again"
    assert "FLP" not in shipped().source("two-emperors").read_text("utf-8")
    progress = Progress(_stars={id: 3 for id in path if id != "vote-again"})
    assert "resign" in summaries.farewell(shipped(), progress)
    assert not any("FLP" in name for _, name in summaries.achievements(shipped(), progress))
