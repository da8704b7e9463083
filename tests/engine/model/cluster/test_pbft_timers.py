"""The timers of a running PBFT cluster (Castro, Liskov 1999, sections 4.4 and 4.5.2)."""

from dataclasses import replace

import pytest

from engine.model.cluster.clock import poke
from engine.model.cluster.moment import ImpossiblePoke, Poke
from engine.protocols.pbft.messages import NewView, ViewChange, executed
from tests.engine.model.cluster.clocks import clock_for, play
from tests.soak import soak, soak_except


def pbft(latency=20, seed=0, **keys):
    clock = clock_for("pbft", seed, **{"traitors": [], "requests": 1} | keys)
    return replace(clock, latency=(latency, latency))


def replies(moment, request):
    return sum(request in executed(state.committed) for state in moment.now.states)


def steps(clock, moment, end):
    while (time := clock.next_time(moment)) is not None and time <= end:
        yield (moment := clock.run_until(moment, time))


def until_confirmed(clock, moment, request):
    end = moment.time + 40 * max(100, clock.latency[1])
    return next(each for each in steps(clock, moment, end) if replies(each, request) >= 2)


LATENCIES = (1, 50, 100, *range(130, 270, 10), 300, 400, 450, 500, 800, 1_600, 3_000, 10_000)


@pytest.mark.parametrize("crashes", [False, soak(True)])
@pytest.mark.parametrize("latency", soak_except(LATENCIES, 150, 200, 800))
def test_loyal_replicas_make_progress_at_any_fixed_latency(latency, crashes):
    clock = pbft(latency, seed=latency)
    moment = until_confirmed(clock, play(clock, 0, *[(0, "crash R0")] * crashes), "r1")
    assert not until_confirmed(clock, poke(clock, moment, Poke("request", 2)), "c1").violations


def test_under_version_4_a_slow_network_only_changes_views():
    moment = play(pbft(200, rules=4), 4_000)
    assert (replies(moment, "r1"), moment.now.states[0].view > 3) == (0, True)


@pytest.mark.parametrize(("rules", "view"), [(4, 1), (5, 0)])
def test_a_primary_does_not_ask_for_its_own_replacement(rules, view):
    assert play(pbft(rules=rules), 1_500, (100, "split R0"), (100, "write R0")).now.states[0].view == view


def test_a_write_to_a_primary_that_was_cut_off_is_repeated():
    assert replies(play(pbft(), 1_500, (100, "split R0"), (100, "write R0"), (200, "heal")), "a1") == 4


def test_the_view_change_timer_starts_with_the_quorum():
    clock = pbft()
    moment = play(clock, 2_000, (0, "split R0 R1"))
    assert [(state.view, state.active) for state in moment.now.states] == [(0, True), *[(1, False)] * 3]
    healed = steps(clock, poke(clock, moment, Poke("heal")), 3_000)
    moment = next(each for each in healed if len(each.now.states[2].changes) >= 3)
    assert moment.timers[2, "view 1"].start == moment.time


def test_the_timeout_doubles_after_each_failed_view_change_until_it_is_long_enough():
    clock, spans = pbft(700), {}
    for moment in steps(clock, clock.start(), 20_000):
        for (process, key), span in moment.timers.items():
            if process == 0 and "view" in str(key):
                spans[moment.now.states[0].view] = span
    for view, factor in {1: 1, 2: 2, 3: 4}.items():
        assert 400 * factor <= spans[view].end - spans[view].start <= 500 * factor
    assert replies(moment, "r1") == 4
    later = clock.run_until(poke(clock, moment, Poke("request", 2)), 30_000)
    assert replies(later, "c1") >= 2
    assert later.now.states[0].view == moment.now.states[0].view, "the next write needs no view change"


def test_three_replicas_recover_if_nobody_hears_the_new_primary():
    clock = pbft()
    moment = play(clock, 0, (0, "split R0"))
    while not moment.now.states[1].active or moment.now.states[1].view == 0:
        moment = clock.run_until(moment, clock.next_time(moment))
        for message in moment.now.wire:
            unheard = message.sender == 1 and isinstance(message.payload, ViewChange | NewView)
            if unheard and message.serial not in moment.lost:
                moment = poke(clock, moment, Poke("drop", message.serial))
    assert until_confirmed(clock, moment, "r1").now.states[2].view == 2


def test_the_limit_on_writes_is_explained():
    with pytest.raises(ImpossiblePoke, match="no checkpoints, so it is limited to 20 writes"):
        play(pbft(), 0, (0, "split R1"), *[(0, "write R1")] * 21)


def test_a_doubled_timer_is_shown_by_its_name():
    clock = pbft(700)
    keys = {key for moment in steps(clock, play(clock, 0), 5_000) for _, key in moment.timers}
    assert "view 2" in {str(key) for key in keys if not isinstance(key, str)}
