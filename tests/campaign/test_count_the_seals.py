"""`count-the-seals` leads to Dolev and Strong's rule, and its puzzles take more than one letter."""

from itertools import product

import pytest

from engine.checker.liveness.typed_runs import board_run
from engine.checker.world.transitions import World
from engine.language.setup import HandlerId, Line
from levels.cards.tricks import tricks
from levels.format.campaign import FOLDER
from levels.format.load import load
from levels.format.orders.stages import nights_of

pytestmark = pytest.mark.slow

BED, TRUST, WAX, THREE, JUNK = nights_of(load(FOLDER / "05-seals" / "count-the-seals.toml"))
ORDER = HandlerId("lieutenant", "ORDER")


@pytest.mark.parametrize(("night", "orders"), [(WAX, WAX.solution), (JUNK, JUNK.opening(THREE.solution))])
def test_a_puzzle_takes_more_than_one_letter(night, orders):
    calm = board_run(World(night.setups[0], orders))
    runs = [calm, *(each.applied_to(calm) for each in tricks(calm))]
    assert len(runs) > 1
    assert all(each.failure is None for each in runs)
    assert night.verdict(orders).holds is False


@pytest.mark.parametrize(("second", "third"), list(product((1, 2, 3, 4), repeat=2)))
def test_the_counts_that_hold_are_those_of_the_proof(second, third):
    """Two traitors cannot pass the last check alone, and a forwarded letter passes the next one."""
    lines = (
        Line("sealed", 0),
        Line("second", second - 1),
        Line("third", third - 1),
        Line("keep", 0),
        Line("forward", 0),
    )
    proved = third > 2 and second <= 1 + 1 and third <= second + 1
    assert TRUST.verdict(TRUST.solution | {ORDER: lines}).holds is proved


@pytest.mark.parametrize(("limit", "goal"), [("1 order", "split"), ("2 orders", None), ("3 orders", "flood")])
def test_forwarding_two_orders_is_necessary_and_enough(limit, goal):
    enough = Line("enough", JUNK.cards["enough"].settings.index(limit))
    lines = tuple(enough if each.card == "enough" else each for each in JUNK.solution[ORDER])
    verdict = JUNK.verdict(JUNK.solution | {ORDER: lines})
    assert verdict.holds if goal is None else verdict.attack.failure[0] == goal


def test_three_traitors_also_send_letters_that_they_have_not_sealed_last():
    world = World(
        next(each for each in THREE.setups if len(each.faults.traitors) == 3 and each.whole), THREE.solution
    )
    lies = (world.envelope(each) for state in board_run(world).states for each in world.lies(state))
    chains = ((world.machine.names[each.sender], each.payload.values[-1]) for each in lies)
    assert any(seals and seals[-1] != sender for sender, seals in chains)


@pytest.mark.parametrize("card", ["sealed", "double", "long"])
def test_the_last_night_needs_every_check(card):
    lines = tuple(each for each in JUNK.solution[ORDER] if each.card != card)
    assert JUNK.verdict(JUNK.solution | {ORDER: lines}).holds is False
