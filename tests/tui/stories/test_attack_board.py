"""The attack board is easy to operate: it finds the right step, resends letters, and keeps held ones held."""

from dataclasses import replace

import pytest

from engine.standing_orders.state import Failure
from engine.standing_orders.typed.calm import board_run
from engine.standing_orders.world import World
from levels.format.campaign import shipped
from levels.standing_orders.lie_form import LieForm
from levels.standing_orders.tricks import kept_held, tricks
from levels.tasks.orders import OrdersState, StandingOrders
from tests.tui.stories.player import player
from tui.screens._orders_attack import REORDER
from tui.view.tasks.orders import _ending


def opening(id, number):
    task = shipped().level(id).stages[number - 1].task
    return task.night, board_run(World(task.night.setups[0], task.night.opening(task.inherited)))


async def skip_to(you, id, number):
    await you.play(id)
    for _ in range(number - 1):
        you.skip_stage()
    await you.press("enter")


def test_a_seen_letter_can_be_resent_and_a_missing_seal_is_explained():
    night, trace = opening("open-sesame", 2)
    form = LieForm(night, trace, [e for e in tricks(trace) if (e.at, e.kind) == (1, "lie")], resend=True)
    lie, (resend, *_) = form.fill({"text": "swordfish"})
    assert form.missing_seals(lie).startswith("Caesar's seal is unavailable")
    lie, parts = form.fill({"text": "swordfish", resend.key: resend.values[1]})
    assert (len(parts), form.missing_seals(lie)) == (1, "")
    assert lie.applied_to(trace).failure


def test_a_held_letter_waits_for_as_long_as_anything_new_happens():
    night, trace = opening("granary", 4)
    hold = next(each for each in tricks(trace) if each.text(night, trace).startswith("Hold back WRITE"))
    assert kept_held(trace, hold) == []  # Anna would answer every PING.
    trace = hold.applied_to(trace)
    crash = [each for each in tricks(trace) if (each.at, each.kind) == (hold.at - 1, "crash")][-1]
    for each in (crash, *kept_held(trace, crash)):
        trace = each.applied_to(trace)
    assert trace.failure


def test_a_win_says_if_there_was_nothing_to_attack():
    night, _ = opening("open-sesame", 2)
    task = StandingOrders(night, night.solution)
    assert task.judge(task.advance(task.initial(), 0)[0], True).why.startswith("there was nothing to attack")


def test_an_impossible_night_says_which_failures_count():
    night, trace = opening("the-urn", 3)
    task, seen = StandingOrders(night, night.solution), frozenset({"split", "undecided"})
    runs = [replace(trace, failure=Failure(goal)) for goal in sorted(seen)]
    assert [_ending(task, OrdersState("writing", night.solution, run, failed=seen)) for run in runs] == [
        " This counts as a split army. Still to find: a loyal Caesar disobeyed.",
        " This failure does not count. Seen: a split army. Still to find: a loyal Caesar disobeyed.",
    ]


async def test_a_key_that_does_nothing_here_finds_the_nearest_step(tmp_path):
    async with player(tmp_path, start="granary") as you:
        await you.press("enter up*9")
        before = you.match.run
        await you.press("z")
        assert you.says("the nearest in which you can delay a letter")
        assert you.match.run is before
        assert you.footer["z"] == "hold back"


@pytest.mark.soak
async def test_many_reorderings_share_one_entry(tmp_path):
    async with player(tmp_path) as you:
        await skip_to(you, "watchtowers", 3)
        await you.press("enter")
        assert len(you.screen.options) < 10
        await you.press("down " * you.screen.options.index(REORDER) + "enter")
        assert all(each.endswith("arrive next") for each in you.screen.options)
