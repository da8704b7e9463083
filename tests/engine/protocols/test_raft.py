"""Raft's safety properties (Figure 3): all schedules of small cases, random runs with crashes, and mutants."""

from itertools import product
from random import Random
from typing import Any

import pytest

from engine.model.actions import Crash, Delivery, Expiry, Recovery
from engine.model.day import Fault, day
from engine.model.faults import Faults
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.oracle.question import Question, Unanswerable
from engine.oracle.theorems.raft import _max_leaders, answer
from engine.protocols.raft.machine import MUTANTS, Raft
from tests.engine.schedules import survey
from tests.soak import scaled, soak

LOST_COMMIT = {"leader-completeness", "state-machine-safety"}


def raft(crashes: int = 0, captures: int = 0, **parameters: Any) -> Asynchronous:
    machine = Raft(**parameters)
    return Asynchronous(
        machine, (None,) * machine.processes, Faults(crashes=crashes, restarts=crashes, captures=captures)
    )


def broken(model: Any, now: Any) -> set[str]:
    return {p.name for p in model.machine.properties() if p.promised and not p.judge(model, now).holds}


class Cluster:
    """Drives a run, and checks Figure 3 after each step without the engine's history or checks."""

    def __init__(self, **parameters: Any) -> None:
        self.model: Any = raft(crashes=3, **parameters)
        self.now: Any = Run(self.model).now
        self.elected: dict[tuple[int, int], Any] = {}
        self.applied: set[Any] = set()
        self.violated: set[str] = set()
        self.reported: set[str] = set()

    def do(self, happening: Any) -> None:
        before = self.now.states
        self.now = self.model.apply(self.now, self.now.agenda[0].index(happening))
        prefixes: dict[Any, Any] = {}
        for p, (old, new) in enumerate(zip(before, self.now.states, strict=True)):
            if new.role == "leader":
                self.elected.setdefault((new.term, p), set(enumerate(new.log)))
                if new.log[: len(old.log)] != old.log:
                    self.violated.add("leader-append-only")
            for i, entry in enumerate(new.log):
                if prefixes.setdefault((i, entry.term), new.log[: i + 1]) != new.log[: i + 1]:
                    self.violated.add("log-matching")
                if i < new.commit_index:
                    self.applied.add((new.term, (i, entry)))
        if len({term for term, _ in self.elected}) < len(self.elected):
            self.violated.add("election-safety")
        for (when, slot), ((term, _), log) in product(self.applied, self.elected.items()):
            if term > when and slot not in log:
                self.violated.add("leader-completeness")
        slots = {slot for _, slot in self.applied}
        if len(dict(slots)) < len(slots):
            self.violated.add("state-machine-safety")
        self.reported |= broken(self.model, self.now)
        assert self.reported == self.violated

    def exchange(self, server: int, *peers: int, times: int = 1) -> None:
        """Deliver the server's newest request to each peer, and the reply."""
        for peer, _ in product(peers, range(times)):
            for link in ((server, peer), (peer, server)):
                newest = [m for m in self.now.wire if (m.sender, m.receiver) == link][-1]
                self.do(next(h for h in self.now.agenda[0] if isinstance(h, Delivery) and newest in h.messages))

    def campaign(self, server: int, term: int, *voters: int) -> bool:
        while self.now.states[server].term < term:
            self.do(Expiry(server, "election"))
        self.exchange(server, *voters)
        return bool(self.now.states[server].role == "leader")

    def reboot(self, server: int) -> None:
        self.do(Crash(server))
        self.do(Recovery(server))

    def assert_broke(self, names: set[str]) -> None:
        assert self.violated == names
        for name in names:
            with pytest.raises(Unanswerable):
                answer(Question(Run(self.model), name, False, frozenset({"scheduler"})))


def logs(now: Any) -> list[str]:
    return [" ".join(entry.command for entry in state.log) for state in now.states]


def test_without_faults_everyone_commits_every_command() -> None:
    now: Any = day(raft(commands=2)).run.now
    assert logs(now) == ["A1 A1.2 B2 B2.2"] * 3
    assert [state.commit_index for state in now.states] == [4] * 3


def test_a_server_that_missed_a_committed_entry_gets_only_its_own_vote() -> None:
    now: Any = day(raft(captures=1, heartbeats=0), {Fault(5, "capture")}).run.now
    assert logs(now) == ["A1", "", "A1"]
    assert [state.voted_for for state in now.states] == [None, 1, None]


def test_a_split_vote_needs_another_term() -> None:
    cluster = Cluster(servers=4)
    assert not cluster.campaign(0, 1, 1)
    assert not cluster.campaign(3, 1, 2, 1, 0)
    assert cluster.campaign(3, 2, 2, 1)


@pytest.mark.parametrize(
    ("servers", "terms", "crashes"),
    [
        (2, 2, 0),
        (2, 1, 1),
        pytest.param(2, 2, 1, marks=pytest.mark.soak),
        pytest.param(3, 1, 0, marks=pytest.mark.soak),
    ],
)
def test_every_schedule_is_safe(servers: int, terms: int, crashes: int) -> None:
    model = raft(crashes, servers=servers, terms=terms, heartbeats=0)
    result: Any = survey(model, lambda now: bool(broken(model, now)))
    assert result.found is None
    assert max(state.commit_index for end in result.ends for state in end.states) == terms


@pytest.mark.parametrize("servers", [3, soak(4), soak(5)])
def test_random_runs_with_crashes_are_safe(servers: int) -> None:
    commits = restarts = 0
    for seed in range(scaled(45)):
        random, cluster = Random(seed), Cluster(servers=servers, terms=5, commands=2)
        bounds = []
        while cluster.now.agenda:
            bounds.append(_max_leaders(cluster.model.machine, cluster.now))
            options = cluster.now.agenda[0]
            weights = [15 if isinstance(each, Delivery | Recovery) else 1 for each in options]
            cluster.do(random.choices(options, weights)[0])
        assert not cluster.violated, seed
        assert len(cluster.elected) <= min(bounds), seed
        commits += len({entry.term for _, (_, entry) in cluster.applied}) > 1
        restarts += cluster.now.restarts
    assert min(commits, restarts) >= 3


@pytest.mark.parametrize("mutant", MUTANTS)
def test_a_vote_must_survive_a_restart(mutant: str) -> None:
    cluster = Cluster(mutant=mutant, commands=0)
    assert cluster.campaign(0, 1, 1)
    cluster.reboot(1)
    cluster.campaign(2, 1, 1)
    cluster.assert_broke({"election-safety"} if mutant == "forget-vote" else set())


@pytest.mark.parametrize("mutant", MUTANTS)
def test_voters_must_compare_logs(mutant: str) -> None:
    cluster = Cluster(mutant=mutant)
    assert cluster.campaign(0, 1, 1)
    cluster.exchange(0, 1)
    if cluster.campaign(2, 2, 1):
        cluster.exchange(2, 1)
    cluster.assert_broke(LOST_COMMIT if mutant == "vote-for-any-log" else set())


@pytest.mark.parametrize("mutant", MUTANTS)
def test_a_leader_must_step_down(mutant: str) -> None:
    cluster = Cluster(mutant=mutant)
    assert cluster.campaign(0, 1, 1)
    assert cluster.campaign(2, 2, 1)
    cluster.exchange(2, 0)
    cluster.assert_broke({"leader-append-only"} if mutant == "never-step-down" else set())


@pytest.mark.parametrize("mutant", MUTANTS)
def test_followers_must_check_the_previous_entry(mutant: str) -> None:
    cluster = Cluster(mutant=mutant, terms=3)
    assert cluster.campaign(0, 1, 1)
    assert cluster.campaign(2, 2, 1)
    cluster.exchange(2, 1)
    assert cluster.campaign(1, 3, 0) is (mutant != "never-step-down")
    if mutant != "never-step-down":
        cluster.exchange(1, 0)
    cluster.assert_broke({"log-matching"} if mutant == "skip-log-check" else set())


def figure_8(mutant: str) -> Cluster:
    """Steps (a) to (c): S1 has copied an entry of an earlier term to a majority."""
    cluster = Cluster(mutant=mutant, servers=5, terms=4)
    assert cluster.campaign(0, 1, 1, 2)
    cluster.exchange(0, 1)
    cluster.reboot(0)
    assert cluster.campaign(4, 2, 2, 3)
    cluster.reboot(4)
    assert cluster.campaign(0, 3, 1, 2)
    cluster.exchange(0, 1)
    cluster.exchange(0, 2, times=2)
    assert logs(cluster.now) == ["A1 A3", "A1 A3", "A1", "", "E2"]
    return cluster


@pytest.mark.parametrize(("mutant", "expected"), [("none", set()), ("commit-old-terms", LOST_COMMIT)])
def test_figure_8d_an_old_entry_on_a_majority_can_be_overwritten(mutant: str, expected: set[str]) -> None:
    cluster = figure_8(mutant)
    assert cluster.campaign(4, 4, 2, 3)
    cluster.exchange(4, 0, 1, 2, 3, times=3)
    assert logs(cluster.now) == ["E2 E4"] * 5
    cluster.assert_broke(expected)


def test_figure_8e_an_entry_of_the_current_term_protects_earlier_ones() -> None:
    cluster = figure_8("none")
    cluster.exchange(0, 2)
    assert cluster.now.states[0].commit_index == 2
    assert not cluster.campaign(4, 4, 0, 1, 2, 3)
