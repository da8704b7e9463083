"""The level on signatures leads to the rule of Dolev and Strong, and its failures say what happened."""

from dataclasses import replace
from itertools import product

import pytest

from engine.standing_orders.machine import machine_of
from engine.standing_orders.search import verdict
from engine.standing_orders.setup import Enemy
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from levels.standing_orders.explain import diagnose
from tests.levels.standing_orders.examples import against

FRIEND, THIRD_ROUND, HORSES, VARUS = nights_of(shipped().level("chain-of-seals"))


@pytest.mark.parametrize(("traitor", "wish"), [("Caesar", "attack"), ("Titus", "attack"), ("Titus", "retreat")])
def test_the_first_orders_beat_a_lone_traitor(traitor, wish):
    [setup] = FRIEND.setups
    alone = against(setup, Enemy(traitors=(traitor,), lies=2), constants={**setup.constants, "WISH": wish})
    assert verdict([alone], FRIEND.solution).holds


def reaction(machine, variables, kind, round_, order, seals):
    letter = {"round": round_, "sender": "Titus", "order": order, "seals": seals}
    lines = machine.run_block(machine.names.index("Primus"), variables, kind, letter)
    return lines[-1].variables, any(line.commands for line in lines)


@pytest.mark.parametrize("kind", ["ORDER", "NOTE"])
def test_the_last_solution_accepts_r_different_signers_with_caesar_first(kind):
    machine = machine_of(VARUS.setups[0], VARUS.solution)
    empty = machine.begin(machine.names.index("Primus"))
    chains = [each for n in range(1, 5) for each in product(("Caesar", "Titus", "Varus", "Sextus"), repeat=n)]
    for round_, seals in product(range(1, 5), chains):
        after, _ = reaction(machine, empty, kind, round_, "attack", seals)
        assert (after != empty) == (seals[0] == "Caesar" and len(set(seals)) >= round_), (round_, seals)


def test_only_the_first_two_different_orders_are_passed_on():
    machine = machine_of(VARUS.setups[0], VARUS.solution)
    for orders in product(("attack", "retreat", "feast"), repeat=4):
        variables, relayed = machine.begin(machine.names.index("Primus")), []
        for order in orders:
            variables, sent = reaction(machine, variables, "NOTE", 2, order, ("Caesar", "Titus"))
            relayed += [order] * sent
        assert relayed == list(dict.fromkeys(orders))[:2]


@pytest.mark.soak
def test_the_general_rule_also_holds_with_fewer_traitors_and_rounds():
    setup = next(each for each in HORSES.setups if "Caesar" in each.enemy.traitors)
    assert verdict([replace(setup, cards=VARUS.setups[0].cards)], VARUS.solution).holds


@pytest.mark.sample(every=3)
@pytest.mark.parametrize(
    ("night", "design", "cause"),
    [
        (THIRD_ROUND, "no count of signers", "Titus held his NOTE back until round 3"),
        (THIRD_ROUND, "any seals will do", "Caesar never said"),
        (THIRD_ROUND, "one vote each", "already had a letter from him"),
        (THIRD_ROUND, "the deadline moves with dawn", "in round 2, signed only by Caesar"),
        (THIRD_ROUND, "seal, then look at the clock", "without counting it"),
        (HORSES, "each order once", "“attack”, “retreat” and “feast”"),
        (VARUS, "the rule for two traitors", "until round 4"),
        (VARUS, "a seal counts twice", "stamped the letter again"),
    ],
    ids=lambda value: value if isinstance(value, str) else value.title,
)
def test_a_failure_says_what_happened(night, design, cause):
    assert cause in diagnose(night, night.verdict(night.wrong[design]).attack).cause
