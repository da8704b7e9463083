"""What the levels on a running cluster claim, checked without the task's search and goals."""

from dataclasses import replace
from functools import cache

import pytest

from engine.model.properties import find_property
from engine.model.run import Run
from levels.format.campaign import shipped
from levels.stage.playable import PlayableStage
from levels.store.progress import Progress
from levels.war_room.task import Cluster
from tests.soak import soak
from tui.view.campaign.cards import complete

STAGES = [("split-brain", 1), ("split-brain", 2), ("split-vote", 1), ("split-vote", 2)]
STAGES += [("figure-eight", number) for number in (1, 2, 3)]


@cache
def task(id, number):
    return PlayableStage(shipped().level(id).stages[number - 1]).model


def changed(cluster, scenario=None, **terms):
    keys = cluster.stage.scenario.with_keys(scenario or {})
    return Cluster(cluster.stage, keys, cluster.terms.model_copy(update=terms))


def successors(cluster, state):
    return [cluster.apply(state, at) for choice in cluster.batch(state) for at in range(len(choice.options))]


def positions(cluster):
    """Every sequence of moves, without merging."""
    found = [cluster.initial()]
    for state in found:
        found += successors(cluster, state)
    return found


def ends(cluster):
    return [state for state in positions(cluster) if not cluster.batch(state)]


def won(cluster, state):
    return cluster.judge(state, over=True).reached


def wins(cluster):
    return [state for state in ends(cluster) if won(cluster, state)]


def servers(state):
    return state.progress.moment.now.states


def logs(state):
    return [" ".join(entry.command for entry in server.log) for server in servers(state)]


def holds(cluster, state, name):
    return find_property(cluster.model, name).judge(cluster.model, state.progress.moment.now).holds


@pytest.mark.soak
@pytest.mark.parametrize(("id", "number"), STAGES)
def test_the_solution_is_a_legal_run_of_raft_without_a_clock(id, number):
    cluster, picks = changed(task(id, number)), []
    cluster.clock = replace(cluster.clock, on_pick=picks.append)
    end = cluster.at(cluster.stage.reference.picks)
    assert Run(cluster.model, picks).now.states == servers(end)


@pytest.mark.soak
@pytest.mark.parametrize(("id", "number"), STAGES)
def test_merged_positions_have_the_same_future(id, number):
    cluster, futures = task(id, number), {}
    for state in positions(cluster):
        future = successors(cluster, state), cluster.judge(state, over=True)
        assert futures.setdefault(state, future) == future


@pytest.mark.soak
def test_only_the_uncommitted_write_of_the_minority_disappears():
    cluster = task("split-brain", 1)
    for end in ends(cluster):
        assert won(cluster, end) is not holds(cluster, end, "entries-kept")
        assert not end.progress.moment.violations
    assert {old.command for end in wins(cluster) for old, _ in end.progress.erased} == {"A1"}
    assert all("A1" not in log for end in wins(cluster) for log in logs(end))


def test_a_cut_off_leader_accepts_a_write_but_cannot_commit_it():
    state = task("split-brain", 1).at(("cut off S1 S2", "write to S1", "write to S5"))
    assert logs(state) == ["A1", "A1", "E2", "E2", "E2"]
    assert [server.commit_index for server in servers(state)] == [0, 0, 1, 1, 1]
    assert [p for p, server in enumerate(servers(state)) if server.role == "leader"] == [0, 4]


@pytest.mark.soak
def test_both_clients_are_served_in_one_history_and_only_by_a_majority():
    cluster = task("split-brain", 2)
    for before in positions(cluster):
        for after in successors(cluster, before):
            moment = after.progress.moment
            assert 4 not in moment.side_of(0)
            known = max(server.commit_index for server in servers(before))
            for p, server in enumerate(servers(after)):
                assert server.commit_index <= known or len(moment.running(moment.side_of(p))) >= 3
    for end in ends(cluster):
        assert won(cluster, end) == any(server.commit_index == 2 for server in servers(end))
    assert {end.picks[0] for end in wins(cluster)} >= {"write to S1", "write to S5", "cut off S1", "cut off S5"}


@pytest.mark.parametrize("number", [soak(1), 2])
def test_equal_timeouts_repeat_the_tie_forever(number):
    """One timeout later, only the terms have changed. Raft only compares terms, so that goes on."""
    cluster = task("split-vote", number)
    moment = cluster.at(cluster.stage.reference.picks).progress.moment
    later = cluster.clock.run_until(moment, moment.time + 300)

    def relative(at, terms):
        timers = {key: span.end - at.time for key, span in at.timers.items()}
        return (
            [replace(s, term=s.term - terms) for s in at.running(tuple(range(5))).values()],
            timers,
            at.flights,
        )

    assert relative(moment, 0) == relative(later, 1)


@pytest.mark.soak
def test_random_timeouts_elect_a_new_leader_after_the_same_crash():
    cluster = task("split-vote", 2)
    repaired = cluster.repaired(cluster.at(("wait", "crash S4")))
    assert "nobody has 3 votes" in repaired.before
    assert "won term 2" in repaired.after
    for seed in range(20):
        random = changed(cluster, {"seed": seed}, timeouts=None, moves=("wait", "crash leader"), settle=3_000)
        moment = random.at(("wait", "crash leader")).progress.moment
        assert len(moment.now.crashed) == 1
        assert [s.role for s in moment.running(tuple(range(5))).values()].count("leader") == 1


def test_the_first_two_stages_are_parts_c_to_e_of_figure_8():
    """The paper's logs begin with an entry that all servers have, so its terms are one higher."""
    attack, defence = task("figure-eight", 1), task("figure-eight", 2)
    assert logs(attack.initial()) == logs(defence.initial()) == ["A1", "A1", "A1", "", "E2"]
    assert [server.commit_index for server in servers(attack.initial())] == [0] * 5
    overwritten = attack.at(("crash S1", "restart S5", "time out S5"))
    assert logs(overwritten) == ["A1", "E2", "E2", "", "E2"]
    assert not overwritten.progress.moment.violations
    kept = defence.at(("write to S1",))
    assert logs(kept) == ["A1 A3", "A1 A3", "A1 A3", "", "E2"]
    assert (servers(kept)[0].commit_index, servers(kept)[4].role) == (2, "candidate")


@pytest.mark.soak
def test_only_a_new_entry_protects_the_old_one():
    assert [end.picks for end in wins(task("figure-eight", 2))] == [("write to S1",)]


@pytest.mark.soak
def test_counting_copies_breaks_safety_and_the_real_rule_does_not():
    mutant = task("figure-eight", 3)
    assert wins(mutant)
    for end in ends(mutant):
        assert won(mutant, end) is not holds(mutant, end, "state-machine-safety")
    real = changed(mutant, {"mutant": "none"})
    assert not any(won(real, end) or end.progress.moment.violations for end in ends(real))


def test_a_chapter_that_was_complete_before_split_brain_stays_complete():
    chapter = next(each for each in shipped().chapters if "split-brain" in each.names)
    earlier = ("duelling-proposers", "the-scribe-who-slept", "echo-ready", "written-in-pencil")
    assert complete(chapter, Progress((), dict.fromkeys(earlier, 3)))
    assert not complete(chapter, Progress((), dict.fromkeys((*earlier[:-1], "split-brain"), 3)))
