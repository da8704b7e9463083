"""The autopilot accepts only medians and agreed inputs, and its failures say what happened."""

from itertools import product
from statistics import median_low

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.world.transitions import World
from engine.language.setup import HandlerId, Line
from levels.cards.explain.diagnosis import diagnose
from levels.cards.explain.victory import victory_runs
from levels.cards.outcome_table import outcome_table
from levels.cards.tricks import tricks
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from tests.tui.view.cards.card_boards import board_text
from tui.view.cards.run import NightRun

pytestmark = pytest.mark.slow

ALTIMETERS, WIRE, UPDATE = nights_of(shipped().level("flight-computers"))
CREW = ("Ada", "Bea", "Cy")


def at_dawn(night, *texts):
    """The solution with other lines at dawn, each written as in the level's file."""
    parts = (text.partition(": ") for text in texts)
    lines = tuple(Line(card, night.cards[card].settings.index(setting)) for card, _, setting in parts)
    return night.solution | {HandlerId("computer", "dawn"): lines}


def attacked(night, orders, *lies):
    """Each lie is told at the end of the round in which such a letter is due."""
    trace = play(World(night.setups[0], orders))
    for lie in lies:
        due = (each for each in tricks(trace) if trace.states[each.at].round == 1 + ("COPY" in lie))
        *_, trick = (each for each in due if each.text(night, trace).endswith(lie))
        trace = trick.applied_to(trace)
    return trace


def computers(trace):
    return [each.fields for each in trace.world.view(trace.states[-1])["computers"]]


@pytest.mark.soak
@pytest.mark.parametrize(
    "lines",
    [
        ("cross: highest", "fly: highest"),
        ("cross: lowest", "fly: lowest"),
        ("fill", "cross: highest", "cross: lowest", "fly: average"),
    ],
)
def test_each_way_to_build_a_median_wins_and_carries_over(lines):
    assert ALTIMETERS.verdict(at_dawn(ALTIMETERS, *lines)).holds
    orders = WIRE.opening(at_dawn(ALTIMETERS, *lines))
    trace = attacked(WIRE, orders, "HEIGHT 0 to Ada", "HEIGHT 5000 to Bea", "HEIGHT 450 to Cy")
    assert [each["belief"] for each in computers(trace)] == [400, 600, 450]


@pytest.mark.soak
def test_the_solution_flies_by_the_median_of_the_computers_medians():
    for told in product((None, 0, 450, 550, 5000), repeat=3):
        lies = [f"HEIGHT {feet} to {name}" for feet, name in zip(told, CREW, strict=True) if feet is not None]
        medians = [median_low((400, 600, feet)) for feet in told if feet is not None]
        trace = attacked(WIRE, WIRE.solution, *lies)
        assert [each["belief"] for each in computers(trace)] == [median_low(medians or [400])] * 3


def test_the_gremlin_can_be_in_any_altimeter_or_computer():
    assert {setup.faults.traitors for setup in WIRE.setups} == {(name,) for name in WIRE.setups[0].cast}


@pytest.mark.parametrize(
    ("night", "design", "cause"),
    [
        (ALTIMETERS, "average of the plausible", "passed the range check"),
        (ALTIMETERS, "drop the outlier", "400, 600, 700, but took the average of 600, 700"),
        (ALTIMETERS, "exact majority", "differ a little"),
        (WIRE, "rounding", "disagree in round numbers"),
        (WIRE, "pass on every reading", "counted only the first COPY"),
        (WIRE, "count every copy", "one number after another"),
        (WIRE, "a captain", "never questions the captain"),
        (WIRE, "no deadline", "waited until round 2"),
        (WIRE, "share the average", "took the median of 400, 510, 530, 600"),
        (UPDATE, "the update", "all three divided by zero"),
        (UPDATE, "reboot", "rebooted, and crashed at 450"),
        (UPDATE, "change the supplier", "agreed on 404 feet"),
        (UPDATE, "a canary", "nobody else kept a log"),
        (UPDATE, "two versions on three computers", "Ada and Cy both ran the update"),
    ],
    ids=lambda value: value if isinstance(value, str) else value.title,
)
def test_a_failure_says_what_happened(night, design, cause):
    assert cause in diagnose(night, night.verdict(night.wrong[design]).attack).cause


def test_the_update_crashes_only_at_the_height_that_it_divides_by():
    for feet, bug in ((0, ""), (404, ""), (450, "update"), (5000, "")):
        trace = attacked(UPDATE, UPDATE.opening(WIRE.solution), f" {feet} to Ada")
        assert [each["dead"] for each in computers(trace)] == [bug] * 3


def test_the_hand_stays_small_and_the_last_night_keeps_the_players_exchange():
    assert max(len(night.hand) for night in (ALTIMETERS, WIRE, UPDATE)) <= 10
    block = HandlerId("computer", "dawn")
    orders = at_dawn(WIRE, "fill", "fly: median")
    assert UPDATE.opening(orders)[block] == orders[block]


@pytest.mark.soak
def test_the_last_win_shows_each_version_logging_where_the_other_crashes():
    runs = victory_runs(UPDATE, UPDATE.solution, None)
    assert [[each["dead"] for each in computers(run)] for run in runs] == [["update", "", ""], ["", "smug", ""]]


def test_a_lie_is_not_offered_where_it_would_only_replace_itself():
    trace = attacked(ALTIMETERS, ALTIMETERS.solution, "HEIGHT 450 to Ada")
    assert all(each.applied_to(trace).moves != trace.moves for each in tricks(trace))


def test_the_first_table_shows_whose_reading_was_crossed_out():
    trace = attacked(ALTIMETERS, ALTIMETERS.wrong["drop the outlier"], " 700 to Ada")
    shown = set(outcome_table(ALTIMETERS, trace).sentences())
    assert {
        "GPS / At dawn: crossed out",
        "Radar / Tells Ada: 700 (from a traitor)",
        "Radar / At dawn: kept",
    } <= shown


def test_the_table_follows_a_false_reading_from_the_gremlin_to_the_vote():
    trace = attacked(WIRE, WIRE.wrong["share the average"], "HEIGHT 450 to Ada")
    assert {
        "Ada / Altimeters: 400 600 450 (from a traitor)",
        "Ada / Sends: 483",
        "Ada / Flies by: 450",
        "Bea / Receives: 483",
        "Bea / Flies by: 483",
    } <= set(outcome_table(WIRE, trace).sentences())


def test_a_copy_for_the_broken_computer_is_drawn_in_the_round_in_which_it_arrives():
    [setup] = (each for each in WIRE.setups if each.faults.traitors == ("Cy",))
    text = board_text(NightRun(WIRE, play(World(setup, WIRE.solution))), page=1)
    assert text.index("round 2") < text.rindex("COPY")
