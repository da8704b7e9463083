"""The attack board is easy to operate: it resends letters, and keeps held ones held."""

from dataclasses import replace

import pytest

from engine.checker.liveness.typed_runs import board_run
from engine.checker.world.state import Failure
from engine.checker.world.transitions import World
from levels.cards.attack_edits import sequel
from levels.cards.lie_form import LieForm
from levels.cards.task import OrdersState, StandingOrders
from levels.cards.tricks import kept_held, tricks
from levels.format.campaign import shipped
from tests.campaign.plain_player import opened
from tests.tui.app.screens.player import player
from tui.app.screens.board.play import PlayScreen
from tui.view.cards.listing import place_of
from tui.view.cards.task import _ending

pytestmark = pytest.mark.usefixtures("shared_answers")


def opening(id, number):
    task = shipped().level(id).stages[number - 1].task
    return task.night, board_run(World(task.night.setups[0], task.night.opening(task.inherited)))


def test_a_seen_letter_can_be_resent_and_a_missing_seal_is_explained():
    night, trace = opening("open-sesame", 2)
    form = LieForm(night, trace, [e for e in tricks(trace) if (e.at, e.kind) == (1, "lie")], resend=True)
    lie, (resend, *_) = form.fill({"text": "swordfish"})
    assert form.missing_seals(lie).startswith("Caesar's seal is unavailable")
    lie, parts = form.fill({"text": "swordfish", resend.key: resend.values[1]})
    assert ([each.key for each in parts], form.missing_seals(lie)) == (["Copy", "seals"], "")
    assert "(CS)" in form.text(lie), "as in the enemy's own replay"
    assert lie.applied_to(trace).failure


def test_a_traitor_who_must_add_his_seal_can_resend_too_and_the_receivers_row_stays_put():
    night, trace = opening("open-sesame", 5)
    form = LieForm(night, trace, [e for e in tricks(trace) if (e.at, e.kind) == (1, "lie")], resend=True)
    resend = form.fill({})[1][0]
    copy = next(each for each in resend.values[1:] if each.kind == "OPEN")
    assert form.text(form.fill({resend.key: copy})[0]) == "The spy sends OPEN 1 (CS) to Janus"
    for wanted in ({resend.key: copy}, *({"To": "Janus", "Letter": kind} for kind in ("ASK", "OPEN", "YES"))):
        assert [each.key for each in form.fill(wanted)[1][:2]] == ["Copy", "To"]


def crashes_in(trace):
    steps = zip(trace.states, trace.moves, strict=False)
    return [trace.world.actor(state, move) for state, move in steps if move.crash is not None]


def test_an_earlier_trick_keeps_a_later_one_or_names_it():
    _, calm = opening("night-watch", 3)
    late = [each for each in tricks(calm) if each.kind == "crash"][-1]
    old, kept, lost = late.applied_to(calm), 0, 0
    for trick in [each for each in tricks(old) if each.kind == "crash" and each.at < 4]:
        trace, after = trick.applied_to(old), sequel(old, trick)
        erased = len(crashes_in(trace)) == 1
        for each in after.moves:
            assert each in tricks(trace)
            trace = each.applied_to(trace)
        assert trace.failure or after.lost == ([] if len(crashes_in(trace)) == 2 else [late])
        kept, lost = kept + (erased and len(crashes_in(trace)) == 2), lost + len(after.lost)
    assert kept
    assert lost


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


async def attack(you, id, number):
    await you.app.push_screen(PlayScreen(opened(id, number)))
    await you.settled()


@pytest.mark.soak
async def test_one_undo_takes_back_all_moves_of_a_key(tmp_path):
    async with player(tmp_path) as you:
        await attack(you, "dead-or-slow", 3)
        before = you.session.run.now
        await you.press("z")  # A timeout follows this hold.
        after = you.session.run.now
        await you.press("u")
        assert you.session.run.now == before != after
        await you.press("U")
        assert you.session.run.now == after


@pytest.mark.soak
async def test_undo_skips_a_run_and_the_cursor_comes_back_to_its_line(tmp_path):
    async with player(tmp_path) as you:
        await you.app.push_screen(PlayScreen(opened("the-urn", 2)))
        await you.press("l")
        before = you.session.run.now.orders
        cards = you.screen.board.scene.cards
        await you.hands.select(place_of(cards.night, *cards.blamed))
        await you.press("<")  # The line leaves its block, which takes two moves.
        line = you.panel.cursor
        assert sum(you.session.run.now.orders[block] != before[block] for block in cards.night.open) == 2
        await you.press("enter enter")
        assert you.panel.cursor == line != you.screen.board.scene.first()
        await you.press("u")
        assert you.session.run.now.orders == before
        await you.press("u")
        assert you.session.run.now.phase == "attacking"


async def test_the_attack_can_be_left_to_the_enemy(tmp_path):
    async with player(tmp_path, start="granary") as you:
        await you.press("l")
        assert (you.session.run.now.phase, you.session.run.now.news) == ("writing", "refuted")
        assert you.says("Spare cards")


@pytest.mark.soak
async def test_an_attack_that_breaks_nothing_does_not_read_like_a_success(tmp_path):
    async with player(tmp_path) as you:
        await attack(you, "open-sesame", 2)
        await you.press("enter")
        assert you.says("Not yet")
        assert you.says("Nothing goes wrong by itself.")
