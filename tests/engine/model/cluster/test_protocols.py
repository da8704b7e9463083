"""What the protocols do differently in a running cluster."""

from dataclasses import replace

import pytest

from engine.model.cluster.moment import ImpossiblePoke, Poke, TimedPoke
from engine.protocols.paxos import machine as paxos
from engine.protocols.pbft.messages import executed
from engine.protocols.raft import machine as raft
from tests.engine.model.cluster.clocks import clock_for, play, random_script, run_to
from tests.soak import soak, soak_except


def violations(clock, end, gap):
    """When each property is first violated in a run with random pokes, and the last configuration."""
    moment = run_to(clock, clock.start(), end, random_script(clock, end, gap))
    return [each[:2] for each in moment.violations], moment.now


@pytest.mark.soak
@pytest.mark.parametrize(
    ("mutant", "seeds", "broken"),
    [
        ("never-step-down", [0], True),
        soak("never-step-down", range(12), True),
        soak("vote-for-any-log", range(12), True),
        soak("forget-vote", [0, 99, 218], True),
        soak("skip-log-check", [0, 26, 52], True),
        soak("commit-old-terms", range(6), False),
        soak("none", range(6), False),
    ],
)
def test_rafts_compacted_history_finds_the_same_first_violation(mutant, seeds, broken, monkeypatch):
    clocks = [clock_for("raft", seed, servers=3, mutant=mutant) for seed in seeds]
    compact = [violations(clock, 2_000, 15) for clock in clocks]
    monkeypatch.setattr(raft, "compacted", lambda history, new: tuple(sorted({*history, *new})))
    full = [violations(clock, 2_000, 15) for clock in clocks]
    assert [found[:1] for found, _ in compact] == [found[:1] for found, _ in full]
    assert sum(len(now.noted) for _, now in compact) < sum(len(now.noted) for _, now in full)
    assert any(found for found, _ in full) == broken


@pytest.mark.soak
@pytest.mark.parametrize(
    "mutant", ["none", "promise-below-promise", "ignore-accepted", "accept-below-promise", "forget-at-restart"]
)
def test_paxos_finds_the_same_violations_with_trimmed_logs(mutant, monkeypatch):
    clocks = [clock_for("paxos", seed, mutant=mutant) for seed in range(8)]
    trimmed = [violations(clock, 4_000, 20) for clock in clocks]
    monkeypatch.setattr(paxos, "_LOG_LENGTH", 1_000)
    assert [found for found, _ in trimmed] == [violations(clock, 4_000, 20)[0] for clock in clocks]
    assert any(state.horizon for _, now in trimmed for state in now.states[2:])
    assert any(found for found, _ in trimmed) == (mutant not in ("none", "promise-below-promise"))


def test_paxos_keeps_its_value_and_its_size_through_many_ballots():
    clock = clock_for("paxos")
    first = play(clock, 100).now.noted
    writes = [(600 + 130 * number, "write P1") for number in range(12)]
    moment = play(clock, 3_000, *writes, (2_300, "write P2"))
    ((_, value),) = first
    assert (moment.now.noted, moment.violations) == (first, ())
    # P2 is a dozen ballots behind, and catches up with one retry.
    assert [(state.phase, state.value) for state in moment.now.states[:2]] == [("learned", value)] * 2
    assert [len(state.log) for state in moment.now.states[2:]] == [8] * 3


def pbft(seed=0):
    return clock_for("pbft", seed, traitors=[])


def progress(moment):
    return [(state.view, " ".join(executed(state.committed))) for state in moment.now.states]


def test_pbft_replaces_a_crashed_primary_only_when_a_request_waits():
    assert progress(play(pbft(), 2_000, (200, "crash leader"))) == [(0, "r1 r2")] * 4
    moment = play(pbft(), 1_000, (200, "crash leader"), (200, "write R0"))
    assert progress(moment) == [(0, "r1 r2"), *[(1, "r1 r2 b1")] * 3]
    assert not moment.timers


def test_a_restarted_pbft_replica_has_its_timer_again():
    assert (1, "view 0") in play(pbft(), 6, (1, "crash R1"), (5, "restart R1")).timers


@pytest.mark.parametrize("seed", soak_except(range(10), 0))
def test_pbft_recovers_from_a_partition_without_a_quorum(seed):
    cues = (200, "split R0 R1"), (210, "write R0"), (210, "write R3"), (1_500, "heal")
    (result,) = set(progress(play(pbft(seed), 3_000, *cues)))
    assert result[0] <= 2
    assert sorted(result[1].split()) == ["a1", "d1", "r1", "r2"]


@pytest.mark.soak
def test_a_busy_pbft_primary_stays_in_office_up_to_the_limit():
    writes = [(50 * number, f"write R{number % 4}") for number in range(20)]
    ((view, done),) = set(progress(play(pbft(), 2_000, *writes)))
    assert (view, len(done.split())) == (0, 22)
    with pytest.raises(ImpossiblePoke):
        play(pbft(), 2_000, *writes, (1_500, "write R0"))


@pytest.mark.parametrize("seed", map(soak, range(20)))
def test_pbft_executes_a_new_request_once_the_faults_are_over(seed):
    clock = pbft(seed)
    repairs = [Poke("heal"), *(Poke("restart", p) for p in range(4)), Poke("request", 1)]
    script = [*random_script(clock, 2_000, 80), *(TimedPoke(2_000, each) for each in repairs)]
    states = run_to(clock, clock.start(), 5_000, script).now.states
    assert sum(states[1].taken[-1] in executed(state.committed) for state in states) >= 2


def test_a_watcher_suspects_only_a_silent_outpost_and_can_change_its_mind():
    clock = clock_for("heartbeats", patience=1, eventual=True)
    assert play(clock, 1_000).now.states[1].mistakes == 0
    assert (
        play(clock, 1_000, (500, "crash W1"), (600, "restart W1"), (700, "crash Outpost"))
        .now.states[1]
        .suspects
    )
    script = [TimedPoke(100, Poke("split", groups=((0,),))), TimedPoke(600, Poke("heal"))]
    watcher = run_to(clock, clock.start(), 1_000, script).now.states[1]
    assert (watcher.suspects, watcher.mistakes) == (False, 1)


@pytest.mark.parametrize("seed", map(soak, range(5)))
@pytest.mark.parametrize("ordering", ["fifo", "total"])
def test_a_large_group_suspects_nobody(ordering, seed):
    keys = {"generals": 5, "senders": [0, 1, 1, 4], "multicast": "reliable", "ordering": ordering}
    clock = replace(clock_for("group-communication", seed, **keys), latency=(28, 30))
    assert [state.suspects for state in play(clock, 5_000).now.states] == [()] * 5
