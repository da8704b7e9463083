"""The level on signatures leads to the rule of Dolev and Strong, and its failures say what happened."""

from dataclasses import replace
from itertools import product

import pytest

from engine.checker.search.verdicts import verdict
from engine.language.run.machine import machine_of
from engine.language.setup import HandlerId, Line
from levels.cards.explain.diagnosis import diagnose, steps_of
from levels.cards.explain.victory import victory_runs
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from tests.levels.stages import at_stage, win
from tui.view.game_board import board_of
from tui.view.results.ending import ending

WAX, FRIEND, THIRD_ROUND, VARUS = nights_of(shipped().level("chain-of-seals"))


@pytest.mark.soak
@pytest.mark.parametrize("cards", ["sealed tardy drop forward", "tell forward tardy signed sealed drop"])
def test_orders_that_beat_a_lone_traitor_carry_over_and_fall_to_his_friend(cards):
    orders = WAX.solution | {HandlerId("lieutenant", "ORDER"): tuple(Line(card, 0) for card in cards.split())}
    assert WAX.verdict(orders).holds
    assert FRIEND.opening(orders) == orders
    assert FRIEND.verdict(orders).attack.failure.goal == "split"


def test_a_lone_traitor_may_leave_his_seal_off():
    assert all(setup.unsealed for setup in WAX.setups)
    assert "with or without a seal" in WAX.rule


def test_the_player_attacks_the_obvious_general_rule_as_caesar():
    attack = VARUS.verdict(VARUS.opening(THIRD_ROUND.solution)).attack
    assert set(attack.world.faults.traitors) == {"Caesar", "Titus", "Varus"}
    assert "stamped the letter again" in diagnose(VARUS, attack).cause
    assert "double" not in THIRD_ROUND.hand


def reaction(machine, variables, round_, order, seals):
    letter = {"round": round_, "sender": "Titus", "order": order, "seals": seals}
    lines = machine.run_handler(machine.names.index("Primus"), variables, "ORDER", letter)
    return lines[-1].variables, any(line.commands for line in lines)


def test_the_last_solution_accepts_r_different_seals_with_caesar_first():
    machine = machine_of(VARUS.setups[0], VARUS.solution)
    empty = machine.begin(machine.names.index("Primus"))
    chains = [each for n in range(1, 5) for each in product(("Caesar", "Titus", "Varus", "Sextus"), repeat=n)]
    for round_, seals in product(range(1, 5), chains):
        after, _ = reaction(machine, empty, round_, "attack", seals)
        valid = seals[0] == "Caesar" and len(set(seals)) == len(seals) >= round_
        assert (after != empty) == valid, (round_, seals)


@pytest.mark.soak
def test_the_general_rule_also_holds_with_fewer_traitors_and_rounds():
    setup = next(each for each in THIRD_ROUND.setups if "Caesar" in each.faults.traitors)
    assert verdict([replace(setup, cards=VARUS.setups[0].cards)], VARUS.solution).holds


@pytest.mark.parametrize(
    ("night", "design", "cause"),
    [
        (WAX, "the sender's seal is enough", "Sulla sent it anyway"),
        (VARUS, "anybody may seal first", "Sulla sent it anyway"),
        (WAX, "a copy in my own hand", "took it for a forgery"),
        (WAX, "the urn's deadline", "had gone to bed early"),
        (THIRD_ROUND, "just one more round", "up his sleeve until round 3"),
        (THIRD_ROUND, "ignore the last round", "had gone to bed early"),
        (THIRD_ROUND, "check only the last round", "in round 2, sealed only by Caesar"),
        (THIRD_ROUND, "always three signers", "it had only Caesar's seal on it"),
        (THIRD_ROUND, "any seals will do", "Caesar never said"),
        (THIRD_ROUND, "seal, then check", "without counting it"),
        (VARUS, "the rule for two traitors", "until round 4"),
        (VARUS, "a seal counts twice", "stamped the letter again"),
    ],
    ids=lambda value: value if isinstance(value, str) else value.title,
)
def test_a_failure_says_what_happened(night, design, cause):
    assert cause in diagnose(night, night.verdict(night.wrong[design]).attack).cause


def test_the_second_win_shows_the_old_trick_fail():
    [run] = victory_runs(THIRD_ROUND, THIRD_ROUND.solution, None)
    steps = (step.fields for step in steps_of(run))
    letters = [(step["round"], step["seals"]) for step in steps if step["event"] == "ORDER"]
    assert letters == [(2, ("Caesar", "Titus")), (3, ("Caesar", "Titus", "Primus"))]


@pytest.mark.soak
def test_the_details_of_a_win_say_what_the_search_covers_beyond_its_bound():
    session = at_stage("chain-of-seals", 4)
    win(session)
    assert "found no way" in ending(session.step).headline
    assert "with up to 2 lies, and in random runs with more" in " ".join(board_of(session).describe)


@pytest.mark.soak
def test_the_last_win_shows_a_letter_passed_on_in_the_last_round():
    [run] = victory_runs(VARUS, VARUS.solution, VARUS.verdict(VARUS.wrong["Rome's line"]).attack)
    steps = (step.fields for step in steps_of(run))
    assert [(step["round"], len(step["seals"])) for step in steps if step["event"] == "ORDER"] == [
        (3, 3),
        (4, 4),
    ]
