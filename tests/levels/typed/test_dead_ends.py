"""The warning that an attack can no longer succeed, and the proofs behind it."""

from dataclasses import replace
from random import Random

import pytest

from engine.checker.by_hand.decisions import parse_script
from engine.checker.by_hand.lines import safe_states, win_within
from engine.checker.by_hand.rules import attempt, follow
from engine.checker.replay.run import FailingRunError
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.typed.attack.dead_ends import Lookout
from levels.typed.attack.options import is_idle, items, options
from levels.typed.attack.random_play import random_attack
from tests.levels.typed.attacks import after, attack_level
from tests.levels.typed.ids import ATTACKS
from tests.soak import soak_except

ALL_ATTACK = "deliver Anna Bruno VOTE; deliver Anna Carla VOTE"


def page(id):
    return page_of(shipped().level(id))


def warnings(id, script, simulates=False, **more):
    return list(Lookout(page(id).target, simulates).warnings(parse_script(script), **more))


def test_a_proof_has_a_reason_and_the_last_move_with_a_way():
    first, full = warnings("hung-vote", f"{ALL_ATTACK}; deliver Bruno Anna VOTE")
    assert first.proof == full.proof == "whatever you do, nobody goes on to call anything but decide(attack)"
    assert full.way_back("undo") == "A way was last known after move 1. To go back there, undo 2 times."


def test_a_wasted_move_can_leave_too_few():
    target = page_of(attack_level("hung-vote", limit=11)).target
    made = (*target.solution[:9], *parse_script("deliver Bruno Anna VOTE"))
    assert "your moves run out" in next(Lookout(target, simulates=False).warnings(made)).proof


@pytest.mark.parametrize(
    ("id", "script"),
    [("two-signatures", "round; round"), ("lost-entry", "talk S1 S3"), ("forked-chain", "timeout N4; talk")],
)
def test_lies_and_unfinished_searches_prove_nothing(id, script):
    assert not warnings(id, script)


@pytest.mark.soak
def test_a_failed_search_is_reported_as_no_proof():
    found = warnings("lost-entry", "talk S1 S3", simulates=True)[-1]
    assert (found.proof, found.last_way) == ("", 0)
    assert "no proof" in found.finding


def test_a_cancelled_search_says_nothing_and_is_not_cached():
    lookout, made = Lookout(page("hung-vote").target), parse_script(ALL_ATTACK)
    assert not list(lookout.warnings(made, is_cancelled=lambda: True))
    assert next(lookout.warnings(made)).proof


@pytest.mark.parametrize("id", soak_except(ATTACKS, "high-watermark"))
def test_no_position_on_a_winning_line_is_dead_even_if_the_line_is_secret_and_no_move_is_spare(id):
    target = page(id).target
    secret = replace(target, solution=(), table=target.table.model_copy(update={"limit": target.table.par}))
    for moves in range(len(target.solution)):
        for lookout in Lookout(target), Lookout(secret, simulates=False):
            assert not list(lookout.warnings(target.solution[:moves]))


@pytest.mark.soak
@pytest.mark.parametrize("id", ATTACKS)
def test_the_simulator_finds_a_way_from_each_position_on_a_secret_winning_line(id):
    target = page(id).target
    lookout = Lookout(replace(target, solution=()))
    for moves in range(len(target.solution)):
        assert lookout._search(target.solution[:moves], (), bool).has_way


def states_by_brute_force(run):
    """Deliver the messages in every order, without the rules or any reduction. None if a goal breaks."""
    seen, stack = set(), [run]
    while stack:
        run = stack.pop()
        if (key := (run.state, *sorted(run.network.in_flight))) not in seen:
            seen.add(key)
            for at in range(len(run.network.in_flight)):
                stack.append(other := run.fork())
                try:
                    other.deliver(other.network.in_flight.pop(at))
                except FailingRunError:
                    return None
    return {state for state, *_ in seen}


@pytest.mark.parametrize("seed", soak_except(range(12), 0, 1))
def test_a_proof_covers_every_state_that_brute_force_reaches(seed):
    hung = page("hung-vote")
    now = follow(hung.target.start(), hung.target.solution[: 10 - seed % 4])
    while idle := [each for each in items(now) if is_idle(now, each)]:  # Each would double the work.
        now = now.delivering(idle[0].at)
    now = random_attack(hung, now, len(now.decisions) + 1 + seed % 2, Random(seed))
    now = now.previous if now.is_broken else now
    proved, reached = safe_states(now), states_by_brute_force(now.run)
    assert (proved is None) == (reached is None)
    assert reached is None or reached <= proved


def wins_by_menus(now, moves):
    afters = (attempt(now, each) for item in items(now) for each in options(now, item)) if moves else ()
    return now.is_broken or any(wins_by_menus(each, moves - 1) for each in afters if each)


@pytest.mark.parametrize(
    "id", soak_except(["expired-lease", "hung-vote", "high-watermark", "stale-read"], "expired-lease")
)
@pytest.mark.parametrize(("missing", "moves"), [(1, 1), (2, 1), (2, 2), (3, 2)])
def test_the_bounded_search_agrees_with_trying_every_menu(id, missing, moves):
    target = page(id).target
    now = follow(target.start(), target.solution[:-missing])
    assert bool(win_within(now, moves)) == wins_by_menus(now, moves)


def test_a_held_message_still_counts():
    target = page("expired-lease").target
    assert safe_states(after(follow(target.start(), target.solution[:-1]), "hold A Store WRITE")) is None
