"""Attacks on Paxos, PBFT and gossip membership that need no search. Each is replayed with `apply`."""

from dataclasses import replace
from itertools import product
from typing import Any

import pytest

from engine.model.agents import Seeded
from engine.model.faults import Faults
from engine.model.orders import ORDERS
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.model.timing.synchronous import Rounds
from engine.oracle import search
from engine.oracle.ask import ask
from engine.oracle.breaks import gossip_membership, paxos_duel
from engine.oracle.question import Question, SearchLimits, Unanswerable
from engine.oracle.theorems import paxos_search
from engine.protocols.middleware.gossip_membership import GossipMembership
from engine.protocols.paxos.machine import Paxos
from engine.protocols.paxos.messages import chosen
from engine.protocols.pbft.machine import Pbft
from tests.soak import soak

NO_SEARCH = SearchLimits(states=0)


def attack(asked: Question) -> Run[Any]:
    found = ask(asked, NO_SEARCH)
    assert (found.verdict, found.cost) == ("winnable", None)
    assert found.line is not None
    assert found.line.picks[: len(asked.start.picks)] == asked.start.picks
    now = asked.model.initial()
    for pick in found.line.picks:
        choice = asked.model.choice(now)
        assert choice is not None
        assert asked.owns_choice(choice) or choice.owner == "nature" or pick == choice.honest
        now = asked.model.apply(now, pick)
    assert asked.model.choice(now) is None
    assert asked.reached(now)
    return found.line


def paxos(acceptors: int, proposers: int, ballots: int) -> Question:
    inputs = (*(ORDERS * 2)[:proposers], *(None,) * acceptors)
    model = Asynchronous(Paxos(acceptors, proposers, ballots=ballots), inputs)
    return Question(Run(model), "termination", False, frozenset({"scheduler"}))


def pbft(about: str, owner: str, n: int = 4, views: int = 2, traitors: tuple[int, ...] = ()) -> Question:
    model = Asynchronous(Pbft(n, requests=1, views=views), (None,) * n, Faults(traitors))
    return Question(Run(model), about, False, frozenset({owner}))


def gossip(machine: GossipMembership, captures: int, seed: int = 0) -> Question:
    model = Rounds(machine, (None,) * machine.processes, Faults(captures=captures))
    return Question(Run(model), "accuracy", False, frozenset({"network"}), {"nature": Seeded(seed)})


@pytest.mark.parametrize(("acceptors", "proposers", "ballots"), [(1, 2, 1), (3, 2, 4), (5, 3, 3)])
def test_in_the_duel_only_the_last_ballot_is_chosen(acceptors: int, proposers: int, ballots: int) -> None:
    end = attack(paxos(acceptors, proposers, ballots)).now
    found = chosen(end, range(proposers, proposers + acceptors), acceptors // 2 + 1)
    assert [ballot for ballot, _ in found] == [proposers * ballots]


def test_the_duel_agrees_with_the_search() -> None:
    assert paxos_duel.answer(paxos(1, 2, 2)).verdict == paxos_search.answer(paxos(1, 2, 2)).verdict
    assert ask(paxos(1, 1, 2)).verdict == "impossible"


@pytest.mark.soak
def test_the_duel_can_be_continued_from_each_of_its_positions() -> None:
    asked = paxos(3, 2, 2)
    picks = attack(asked).picks
    for length in range(len(picks)):
        attack(asked.at(asked.start.then(*picks[:length])))


@pytest.mark.parametrize(("n", "views"), [(4, 2), (4, 3), soak(7, 2)])
def test_timeouts_replace_a_loyal_primary(n: int, views: int) -> None:
    assert all(state.view > 0 for state in attack(pbft("office", "scheduler", n, views)).now.states)


@pytest.mark.parametrize("about", ["office", "termination"])
def test_a_silent_primary_stops_progress(about: str) -> None:
    attack(pbft(about, "traitor", traitors=(0,)))


def test_no_attack_is_claimed_where_the_primary_cannot_be_replaced() -> None:
    for asked in (pbft("office", "scheduler", views=1), pbft("office", "traitor", traitors=(3,))):
        assert ask(asked, NO_SEARCH).verdict == "unknown"


def test_no_attack_is_claimed_to_be_the_cheapest() -> None:
    for asked in (paxos(3, 2, 4), pbft("office", "scheduler")):
        assert ask(replace(asked, measure="steps"), NO_SEARCH).verdict == "unknown"
    assert ask(replace(gossip(GossipMembership(4), 20), measure="captures")).verdict == "unknown"
    assert ask(replace(gossip(GossipMembership(4), 20), cast={})).verdict == "unknown"


@pytest.mark.parametrize("n", [soak(2), 3, soak(4)])
@pytest.mark.parametrize(("proxies", "patience"), list(product((0, 1, 2), (1, 2))))
def test_silencing_the_first_member_works_whoever_is_pinged(n: int, proxies: int, patience: int) -> None:
    machine, enough = GossipMembership(n, 3, proxies, patience), (proxies + 1) * (1 + n * patience)
    for seed in range(12):
        line = attack(gossip(machine, enough + 5, seed))
        assert {entry.process for entry in line.journal if entry.kind == "captured"} == {0}
        assert line.now.taken <= enough
    with pytest.raises(Unanswerable):
        gossip_membership.answer(gossip(machine, enough - 1))


@pytest.mark.parametrize(("periods", "verdict"), [(1, "impossible"), (2, "winnable")])
def test_silencing_agrees_with_the_search(periods: int, verdict: str) -> None:
    asked = gossip(GossipMembership(3, periods, 0, 1, "round-robin"), 4)
    assert ask(asked).verdict == search.answer(asked).verdict == verdict
