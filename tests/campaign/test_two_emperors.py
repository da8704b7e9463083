"""The lessons of `two-emperors` hold for every winning design, and its puzzles take more than one move."""

from itertools import combinations_with_replacement, product

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.world.transitions import World
from engine.language.setup import HandlerId, Line
from levels.cards.explain.diagnosis import diagnose
from levels.cards.line_order import order_note
from levels.cards.tricks import kept_held, tricks
from levels.cards.worlds import giveaway
from levels.format.campaign import FOLDER
from levels.format.load import load
from levels.format.orders.stages import nights_of

pytestmark = pytest.mark.slow

LEVEL = load(FOLDER / "04-the-silent-general" / "two-emperors.toml")
LUNCH, NO_GUESSING, WORLDS, CONTRACT, SENATE, SMALL_PRINT, BUTLER = nights_of(LEVEL)
NERO, CLAUDIUS = HandlerId("heir", "start"), HandlerId("emperor", "start")


def every_run(world, moves=()):
    trace = play(world, moves)
    state = trace.states[len(moves)]
    onward = [] if world.violation(state) else world.moves(state)
    if not onward:
        yield trace
    for move in onward:
        yield from every_run(world, (*moves, move))


def designs(night):
    """Every choice of up to two lines for each open block. Nero's hourglass always ends with the crown."""

    def choices(block):
        lines = night.offered(block)
        if block.event == "timer":
            return [(Line("crown"),), (Line("retry"), Line("crown"))]
        return [each for size in range(3) for each in combinations_with_replacement(lines, size)]

    for blocks in product(*map(choices, night.open)):
        orders = night.solution | dict(zip(night.open, blocks, strict=True))
        if night.length(orders) <= night.length(night.solution) + 1:
            yield orders


@pytest.mark.parametrize("night", [WORLDS, CONTRACT, BUTLER], ids=lambda night: night.title)
def test_no_puzzle_is_won_with_one_move(night):
    calm = play(World(night.setups[0], night.solution))
    for trick in tricks(calm):
        trace = trick.applied_to(calm)
        for wait in kept_held(calm, trick):
            trace = wait.applied_to(trace)
        assert not trace.failure


@pytest.mark.parametrize("night", [WORLDS, BUTLER], ids=lambda night: night.title)
def test_every_run_with_two_emperors_looks_like_a_death_and_holds_two_letters(night):
    wins = [each for each in every_run(World(night.setups[0], night.solution)) if each.failure]
    assert {each.states[-1].holds for each in wins} == {2}
    assert not any(giveaway(night, each) for each in wins)


def test_under_the_contract_seven_silent_hours_prove_a_death():
    assert CONTRACT.verdict(CONTRACT.solution | {NERO: (Line("ask"), Line("glass", 2))}).holds


@pytest.mark.parametrize(("night", "needed"), [(SENATE, 1), (SMALL_PRINT, 2)], ids=["heartbeat", "twice"])
def test_every_winner_sends_fine_unasked(night, needed):
    winners = [orders for orders in designs(night) if night.verdict(orders).holds]
    assert min(orders[CLAUDIUS].count(Line("fine")) for orders in winners) == needed


@pytest.mark.parametrize(
    ("night", "design", "cause"),
    [
        (SENATE, "time for one letter", "still on the road"),
        (SENATE, "hurry", "point to the contract"),
        (SENATE, "too patient", "runs for 7 hours"),
        (SENATE, "no hourglass", "no hourglass was running"),
        (SENATE, "his own obituary", "report his own death"),
        (SMALL_PRINT, "ask again", "asked again"),
        (SMALL_PRINT, "a stern label", "particular care"),
        (SMALL_PRINT, "replace it if it is lost", "nobody told him"),
    ],
    ids=lambda value: value if isinstance(value, str) else value.title,
)
def test_each_mistake_is_named(night, design, cause):
    assert cause in diagnose(night, night.verdict(night.wrong[design]).attack).cause


def test_a_letter_that_is_still_on_the_road_is_not_blamed_on_the_order_of_lines():
    assert order_note(SENATE, SENATE.verdict(SENATE.wrong["time for one letter"]).attack) == ""
