"""The autopilot accepts only medians and agreed inputs, and its failures say what happened."""

from itertools import product

import pytest

from engine.standing_orders.run.machine import machine_of
from engine.standing_orders.setup import Block, Line
from engine.standing_orders.world.trace import play
from engine.standing_orders.world.transitions import World
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from levels.standing_orders.explain.diagnosis import diagnose
from levels.standing_orders.explain.victory import victory_runs
from levels.standing_orders.outcome_table import outcome_table
from levels.standing_orders.portraits import portraits
from levels.standing_orders.tricks import tricks
from tui.view.scenes.orders.diagram import rows_of
from tui.view.scenes.orders.run import Run

ALTIMETERS, WIRE, COFFEE, UPDATE = nights_of(shipped().level("flight-computers"))


def at_dawn(night, *texts):
    """The solution with other lines at dawn, each written as in the level's file."""
    parts = (text.partition(": ") for text in texts)
    lines = tuple(Line(card, night.cards[card].settings.index(setting)) for card, _, setting in parts)
    return night.solution | {Block("computer", "dawn"): lines}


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
def test_each_way_to_build_a_median_wins_and_lasts_until_the_end(lines):
    assert ALTIMETERS.verdict(at_dawn(ALTIMETERS, *lines)).holds
    orders = WIRE.opening(at_dawn(ALTIMETERS, *lines))
    trace = attacked(WIRE, orders, "HEIGHT 0 to Ada", "HEIGHT 5000 to Bea", "HEIGHT 450 to Cy")
    assert [each["belief"] for each in computers(trace)] == [400, 600, 450]
    patched = at_dawn(UPDATE, "off: Ada", "smug: Cy", "trim: lowest", "settle: lowest", *lines)
    assert UPDATE.verdict(patched).holds


def test_the_solution_flies_by_the_median_of_the_altimeters_and_of_the_tray():
    machine = machine_of(COFFEE.setups[0], COFFEE.solution)
    ada, names = machine.names.index("Ada"), list(COFFEE.setups[0].roles["computer"].variables)
    for reports in product((0, 450, 530, 5000), repeat=3):
        variables = machine.begin(ada)
        for (kind, sender), feet in zip(
            (("HEIGHT", "Radar"), ("COPY", "Bea"), ("COPY", "Cy")), reports, strict=True
        ):
            letter = {"round": 1, "sender": sender, "feet": feet}
            variables = machine.run_block(ada, variables, kind, letter)[-1].variables
        variables = machine.run_block(ada, variables, "dawn", {"round": 2})[-1].variables
        assert variables[names.index("belief")] == sorted((400, 600, sorted(reports)[1]))[1]


@pytest.mark.sample(every=3)
@pytest.mark.parametrize(
    ("night", "design", "cause"),
    [
        (ALTIMETERS, "average of the plausible", "passed the range check"),
        (ALTIMETERS, "drop the outlier", "400, 600, 700, but took the average of 600, 700"),
        (ALTIMETERS, "exact majority", "differ a little"),
        (WIRE, "every copy is a reading", "got more than one say"),
        (WIRE, "ignore Radar", "Baro was stuck"),
        (COFFEE, "the average", "Cy told Ada “0”, and Ada split the difference: 353"),
        (COFFEE, "trust only my own height", "threw out an honest COPY"),
        (COFFEE, "Cy votes twice", "one COPY after another"),
        (UPDATE, "the update", "all of 400, 600, 32000, crossed out or not"),
        (UPDATE, "reboot", "crashed again"),
        (UPDATE, "change the supplier", "one was 0"),
        (UPDATE, "a canary", "nobody else kept a full log"),
        (UPDATE, "two versions on three computers", "Ada and Cy both ran the update"),
    ],
    ids=lambda value: value if isinstance(value, str) else value.title,
)
def test_a_failure_says_what_happened(night, design, cause):
    assert cause in diagnose(night, night.verdict(night.wrong[design]).attack).cause


def test_the_update_overflows_only_if_each_reading_fits_and_their_sum_does_not():
    for feet, bug in ((30000, ""), (32000, "overflow"), (33000, "")):
        trace = attacked(UPDATE, UPDATE.opening(COFFEE.solution), f" {feet} to Ada")
        assert [each["dead"] for each in computers(trace)] == [bug] * 3


def test_the_hand_stays_small_and_the_last_night_keeps_the_players_exchange():
    assert max(len(night.hand) for night in (ALTIMETERS, WIRE, COFFEE, UPDATE)) <= 10
    orders = COFFEE.solution | {
        Block("computer", "HEIGHT"): (Line("deadline", 0), Line("pass-on", 0), Line("tray", 0))
    }
    assert UPDATE.opening(orders) == orders


def test_the_last_win_shows_each_version_logging_where_the_other_crashes():
    runs = victory_runs(UPDATE, UPDATE.solution, None)
    assert [[(each["dead"], each["logged"]) for each in computers(run)] for run in runs] == [
        [("overflow", False), ("", True), ("", False)],
        [("", True), ("zero", False), ("", False)],
    ]


def test_a_lie_is_not_offered_where_it_would_only_replace_itself():
    trace = attacked(WIRE, WIRE.solution, "HEIGHT 450 to Bea")
    assert all(each.applied_to(trace).moves != trace.moves for each in tricks(trace))


def test_a_reading_that_counts_twice_is_in_the_table():
    trace = attacked(WIRE, WIRE.wrong["every copy is a reading"], " 5000 to Ada", " 5000 to Bea")
    assert "Ada / Readings: 400, 600, 5000, 5000" in outcome_table(WIRE, trace).sentences()


def test_the_first_table_shows_whose_reading_was_crossed_out():
    trace = attacked(ALTIMETERS, ALTIMETERS.wrong["drop the outlier"], " 700 to Ada")
    shown = set(outcome_table(ALTIMETERS, trace).sentences())
    assert {"Baro / At dawn: crossed out", "Radar / Tells Ada: 700 (a lie)", "Radar / At dawn: kept"} <= shown


def test_the_filter_is_blamed_for_a_lie_that_it_lets_through():
    trace = attacked(COFFEE, COFFEE.wrong["the filter"], "COPY 480 to Ada")
    assert "filter waved it through" in diagnose(COFFEE, trace).cause


def test_a_copy_for_the_broken_computer_is_drawn_in_the_round_in_which_it_arrives():
    rows = rows_of(Run(COFFEE, play(World(COFFEE.setups[0], COFFEE.solution))))
    texts = [row.event.text for row in rows]
    assert texts.index("end of round 1") < texts.index("COPY 530")


def test_the_table_follows_a_false_copy_from_the_gremlin_to_the_vote():
    trace = attacked(COFFEE, COFFEE.wrong["the average"], "COPY 0 to Ada")
    assert list(outcome_table(COFFEE, trace).sentences())[:5] == [
        "Ada / From Radar: 530",
        "Ada / Copies: 530 0 (a lie)",
        "Ada / Tray gives: 353",
        "Ada / Readings: 353, 400, 600",
        "Ada / Flies by: 400",
    ]
    people = portraits(COFFEE, trace.world.setup.cast, trace.world.view(trace.states[-1]))
    assert [each.notes for each in people if each.name == "Cy"] == [("gremlin",)]


def test_rounding_is_blamed_for_a_disagreement_that_it_did_not_prevent():
    assert "rounded" in diagnose(WIRE, WIRE.verdict(WIRE.wrong["rounding"]).attack).cause


@pytest.mark.parametrize(
    ("dawn", "copies", "cause"),
    [
        (["settle: lowest"], (550, 480), "believed the gremlin"),
        (["trim: highest", "settle: lowest"], (550, 480), "believed the gremlin"),
        (["trim: highest", "settle: highest"], (550, 700), "got more than one say"),
    ],
)
def test_a_second_copy_is_blamed_only_if_it_mattered(dawn, copies, cause):
    orders = at_dawn(COFFEE, *dawn, "cross: highest", "fly: highest")
    orders |= {Block("computer", "COPY"): (Line("tray"),)}
    trace = attacked(COFFEE, orders, *(f"COPY {feet} to Ada" for feet in copies))
    assert cause in diagnose(COFFEE, trace).cause
