"""The autopilot accepts only medians and agreed inputs, and names the cause of the usual mistakes."""

from dataclasses import replace
from importlib.resources import files

import pytest

from engine.standing_orders.search import verdict
from engine.standing_orders.setup import Block, Line
from engine.standing_orders.trace import play
from engine.standing_orders.world import World
from levels.io.toml_source import source_of
from levels.standing_orders.explain import diagnose
from levels.standing_orders.portraits import portraits
from levels.standing_orders.tricks import tricks
from levels.standing_orders.victory import victory_runs
from tests.levels.standing_orders.examples import against, nights_in
from tui.view.scenes.orders.diagram import rows_of
from tui.view.scenes.orders.run import Run

FILE = files("levels") / "campaign/06-machines-that-vote/autopilot.toml"
ALTIMETERS, WIRE, SAME, COFFEE, UPDATE, BITS = nights_in(source_of(FILE.read_bytes(), FILE.name))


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
def test_each_way_to_build_a_median_wins_and_then_falls_to_the_loose_wire(lines):
    assert ALTIMETERS.verdict(at_dawn(ALTIMETERS, *lines)).holds
    orders = WIRE.opening(at_dawn(ALTIMETERS, *lines))
    assert not attacked(WIRE, orders, "HEIGHT 0 to Ada", "HEIGHT 5000 to Bea").failure
    trace = attacked(WIRE, orders, "HEIGHT 0 to Ada", "HEIGHT 5000 to Bea", "HEIGHT 450 to Cy")
    assert trace.failure.goal == "deadlock"
    assert [each["belief"] for each in computers(trace)] == [400, 600, 450]


@pytest.mark.parametrize(
    ("feet", "fails", "comment"),
    [
        (400, False, "my filter dropped it"),
        (410, True, "average down to 490"),
        (430, True, "average down to 496"),
        (440, False, "averages 500, which rounds to 600"),
        (650, False, "averages 570, which rounds to 600"),
    ],
)
def test_a_false_copy_must_pass_the_filter_and_cross_the_edge_of_the_rounding(feet, fails, comment):
    trace = attacked(COFFEE, COFFEE.solution, f"COPY {feet} to Bea")
    assert bool(trace.failure) == fails
    assert comment in diagnose(COFFEE, trace).cause


@pytest.mark.sample(every=3)
@pytest.mark.parametrize("broken", ["Ada", "Bea", "Cy"])
def test_the_median_of_the_tray_survives_any_broken_computer(broken):
    """Against the lies that beat Dr. Smug. The last two nights try each broken computer with their own lies."""
    [setup] = COFFEE.setups
    assert verdict([against(setup, replace(setup.enemy, traitors=(broken,)))], UPDATE.solution).holds
    assert all((broken,) in [each.enemy.traitors for each in night.setups] for night in (UPDATE, BITS))


@pytest.mark.soak
@pytest.mark.parametrize(("event", "check"), [("HEIGHT", "deadline"), ("HEIGHT", "once"), ("COPY", "once")])
def test_input_agreement_needs_a_deadline_and_one_value_from_each_sender(event, check):
    block = Block("computer", event)
    without = BITS.solution | {block: tuple(line for line in BITS.solution[block] if line.card != check)}
    assert BITS.verdict(without).attack.failure.goal in ("deadlock", "outvoted")


@pytest.mark.parametrize("broken", ["Radar", "Ada", "Bea", "Cy"])
def test_the_finished_autopilot_survives_several_letters_in_any_round(broken):
    setup = BITS.setups[1]
    enemy = replace(setup.enemy, traitors=(broken,), lies=3)
    stronger = against(setup, enemy, constants={**setup.constants, "LIES": (0, 800)})
    assert verdict([stronger], BITS.solution).holds


@pytest.mark.parametrize("night", [UPDATE, BITS], ids=lambda night: night.title)
def test_the_guard_works_if_all_three_altimeters_read_the_same(night):
    setup = next(each for each in night.setups if not each.enemy.traitors)
    assert verdict([replace(setup, constants={**setup.constants, "KNOWN": (530, 530)})], night.solution).holds


@pytest.mark.sample(every=3)
@pytest.mark.parametrize(
    ("night", "design", "cause"),
    [
        (ALTIMETERS, "average of the plausible", "pass the range check"),
        (ALTIMETERS, "exact majority", "differ a little"),
        (ALTIMETERS, "no plan for silence", "said nothing at all"),
        (SAME, "rounding", "rounding cannot hide that"),
        (SAME, "every copy is a reading", "counted more than once"),
        (SAME, "ignore Radar", "Baro stuck"),
        (SAME, "copies count double", "treat a HEIGHT and a COPY differently"),
        (UPDATE, "fly first", "votes go out only after the last line"),
        (UPDATE, "reboot", "crashed again"),
        (UPDATE, "the wrong zero", "the zero is a distance"),
        (UPDATE, "fly by guarded readings", "600 into 601"),
        (BITS, "a range check", "33000 does not"),
        (BITS, "a canary", "nobody else got the scores"),
        (BITS, "two versions on three computers", "Ada and Cy both ran the guard"),
    ],
    ids=lambda value: value if isinstance(value, str) else value.title,
)
def test_a_mistake_is_told_its_cause(night, design, cause):
    assert cause in diagnose(night, night.verdict(night.wrong[design]).attack).cause


def test_a_lie_is_not_offered_where_it_would_only_replace_itself():
    trace = attacked(COFFEE, COFFEE.solution, "COPY 440 to Bea")
    assert all(each.applied_to(trace).moves != trace.moves for each in tricks(trace))


def test_one_letter_crashes_every_computer_until_the_guard_is_added():
    opening = UPDATE.opening(COFFEE.solution)
    assert "distances are 166, 34" in diagnose(UPDATE, attacked(UPDATE, opening, "700 to Ada")).cause
    for feet in (200, 500, 800):
        crashed = computers(attacked(UPDATE, opening, f" {feet} to Ada"))
        assert [(each["dead"], each["done"]) for each in crashed] == [("zero", False)] * 3
    assert all(each["scored"] for each in computers(attacked(UPDATE, UPDATE.solution, "800 to Ada")))


def test_the_guard_overflows_only_if_each_reading_fits_and_their_sum_does_not():
    for feet, bug in ((31767, ""), (31768, "overflow"), (32767, "overflow"), (32768, "")):
        trace = attacked(BITS, UPDATE.solution, f" {feet} to Ada")
        assert [each["dead"] for each in computers(trace)] == [bug] * 3


def test_the_last_win_shows_each_version_scoring_where_the_other_crashes():
    runs = victory_runs(BITS, BITS.solution, None)
    assert [[(each["dead"], each["scored"]) for each in computers(run)] for run in runs] == [
        [("", True), ("zero", False), ("", False)],
        [("overflow", False), ("", True), ("", False)],
    ]


def test_a_reading_that_counts_twice_is_in_the_picture():
    trace = attacked(SAME, SAME.wrong["every copy is a reading"], "5000 to Ada", "5000 to Bea")
    people = portraits(SAME, trace.world.setup.cast, trace.world.view(trace.states[-1]))
    assert [each.notes[0] for each in people if each.name == "Ada"] == ["400 600 5000×2"]


def test_a_copy_for_the_broken_computer_is_drawn_in_the_round_in_which_it_arrives():
    rows = rows_of(Run(COFFEE, play(World(COFFEE.setups[0], COFFEE.solution))))
    texts = [row.event.text for row in rows]
    assert texts.index("end of round 1") < texts.index("COPY 530")
