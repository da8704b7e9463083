"""Verdicts against an enemy that loses, delays and repeats any number of letters."""

from collections import Counter
from dataclasses import replace
from pathlib import Path
from random import Random

import pytest

from engine.checker.search.asynchronous.card_search import AsynchronousSearch
from engine.checker.search.asynchronous.failing_runs import performed
from engine.checker.search.asynchronous.safety import ALL, Safety
from engine.checker.search.asynchronous.steps import Steps
from engine.checker.world.acts import Act
from engine.checker.world.goals import JAM
from engine.checker.world.transitions import World
from engine.language.setup import HandlerId, Line
from engine.oracle.question import SearchLimits
from levels.cards.text.file import text_of
from levels.cards.text.program import check
from levels.format.load import load, loads
from levels.format.orders.stages import nights_of
from tests.levels.cards.examples import nights, random_orders
from tests.levels.cards.reference_asynchronous import AsynchronousReference, TooLargeError
from tests.soak import larger, soak_except
from tests.tui.view.cards.card_boards import board_text
from tui.view.cards.run import NightRun
from tui.view.reports.orders_file import Report

pytestmark = pytest.mark.slow

RELAY_FILE = Path(__file__).with_name("relay.toml")
RELAY = load(RELAY_FILE)
NIGHTS = {
    **{f"relay-{each.number}": each for each in nights_of(RELAY)},
    **{f"paymaster-{each.number}": each for each in nights("paymaster")[2:]},
}
REDUCTIONS = {"all": ALL, "none": frozenset(), **{each: frozenset([each]) for each in sorted(ALL)}}


def search_of(setup, orders):
    return AsynchronousSearch(World(setup, orders), SearchLimits(states=1_000_000), 0)


def outcome_of(night, attack):
    """Checks on the way that the attack is a run of the one transition relation, and that it can be shown."""
    if attack is None:
        return "holds"
    state = attack.world.initial()
    for move in attack.moves:
        state = attack.world.apply(state, attack.world.moves(state).index(move))
    assert state == attack.states[-1]
    assert attack.failure
    assert "left out" not in board_text(NightRun(night, attack))
    return "unsafe" if attack.world.violation(state) and attack.failure.goal != JAM else "stuck"


def compared(night, reductions, count):
    setup, rng, outcomes = replace(night.setups[0], prompt=False, capacity=10_000), Random(count), Counter()
    for orders in dict.fromkeys(random_orders(night, rng) for _ in range(count)):
        try:
            expected = AsynchronousReference(setup, orders).outcome()
        except TooLargeError:
            continue
        attack = search_of(setup, orders).attack_within_bounds(reductions)
        assert outcome_of(night, attack) == expected, orders
        outcomes[expected] += 1
    return outcomes


@pytest.mark.parametrize("count", [12, *larger(400)])
@pytest.mark.parametrize("night", NIGHTS)
def test_verdicts_agree_with_a_plain_search(night, count):
    outcomes = compared(NIGHTS[night], ALL, count)
    assert outcomes.total() > count // 3
    assert len(outcomes) > 1


@pytest.mark.parametrize("count", [8, *larger(100)])
@pytest.mark.parametrize("night", soak_except(["relay-2", "relay-3", "relay-4", "paymaster-7"], "relay-4"))
@pytest.mark.parametrize("reduction", list(REDUCTIONS)[1:])
def test_each_reduction_is_sound_alone(reduction, night, count):
    assert len(compared(NIGHTS[night], REDUCTIONS[reduction], count)) > 1


@pytest.mark.parametrize("reduction", sorted(ALL - {"symmetry", "hurrying"}))
def test_each_reduction_saves_states(reduction):
    night, visited = NIGHTS["relay-1"], []
    orders = night.wrong["store later"] | {HandlerId("writer", "start"): (Line("wait"),)}
    orders |= {HandlerId("writer", "OK"): tuple(map(Line, ("fresh", "count", "next")))}
    for reductions in (frozenset([reduction]), frozenset()):
        steps = Steps(World(night.setups[0], orders), {})
        safety = Safety(steps, lambda work: None, reductions)
        assert safety.violation() is None
        visited.append(safety.visited)
    assert visited[0] < visited[1]


def visited_in(night, reductions):
    safety = Safety(Steps(World(night.setups[0], night.solution), {}), lambda work: None, reductions)
    safety.violation()
    return safety.visited, {locals for locals, _ in safety.stops()}


@pytest.mark.parametrize(
    ("old", "new", "is_symmetric"),
    [
        ("", "", True),
        ('victims = ["B", "C"]', 'victims = ["B"]', False),
        ("send((B, C), PUT", "send(B, PUT", False),
        ("acks |= {sender}", "acks |= {sender} - {B}", False),
        ("stored = seen", "stored = seen * (me == B)", False),
        ("A.alive and A.sure < 2", "A.sure < 2 or B.stored > 2", False),
    ],
)
def test_symmetry_saves_states_unless_something_tells_processes_apart(old, new, is_symmetric):
    night = relay_with((old, new))[3]
    (reduced, stops), (plain, all_stops) = (visited_in(night, frozenset(each)) for each in (["symmetry"], []))
    assert (reduced < plain) is is_symmetric
    assert len(stops) == len(all_stops)


PATIENT = """
writer, memory:
    tries = 0
writer, on start:
    send((B, C), PUT, number=1)
    start_timer()
writer, on timer:
    {timer}
    send((B, C), PUT, number={number})
    start_timer()
writer, on OK:
    sure = 2
    cancel_timer()
clerk, on PUT:
    stored = 2
    send(A, OK, number=0)
"""


def checked(timer, number, night, states=5_000):
    text = text_of(PATIENT.format(timer=timer, number=number), "orders.txt")
    return check(RELAY, text, night, SearchLimits(states=states))


@pytest.mark.soak
def test_a_long_run_refutes_giving_up_beyond_the_bounds():
    assert checked("tries += 1", "tries", 4).verdict.holds
    attack = checked("tries += 1\n    if tries > 40: stop()", "tries", 4).verdict.attack
    assert attack.failure.goal == "stuck"
    assert sum(move.kind == "timeout" for move in attack.moves) == 41


def test_a_win_within_bounds_says_so():
    text = " ".join(Report(checked("tries += 1", "tries", 4)).paragraphs())
    assert "Your orders hold in every run within the bounds" in text
    assert "no writer sends more than 2 different messages of one kind" in text


@pytest.mark.soak
def test_a_search_that_cannot_end_is_undecided_and_says_what_grew():
    first, second = (checked("tries += 1", "0", 1, states=1_000) for _ in range(2))
    assert first.verdict.holds is None
    assert first.verdict == second.verdict
    assert "A's “tries” took" in " ".join(Report(first).paragraphs())


def relay_with(*pairs):
    text = RELAY_FILE.read_text(encoding="utf-8")
    for old, new in pairs:
        assert old in text
        text = text.replace(old, new)
    return nights_of(loads(text))


def test_a_death_that_only_a_goal_notices_is_tried():
    night = relay_with(('"A.alive and A.sure < 2"', '"A.sure == 2 and not B.alive and A.current"'))[3]
    assert not Steps(World(night.setups[0], night.solution), {}).late_victims & {1}
    assert search_of(night.setups[0], night.solution).attack_within_bounds().failure.goal == "stuck"


def test_a_block_that_goes_over_a_bound_at_once_is_still_tried():
    night = relay_with(("writer = 2", "writer = 1"))[3]
    orders = night.solution | {HandlerId("writer", "start"): tuple(map(Line, ("put", "skip", "put")))}
    assert search_of(night.setups[0], orders).attack_within_bounds().failure.goal == "stuck"


def test_work_that_is_undone_in_the_middle_of_a_loop_is_a_failure():
    night = relay_with(
        ('"A.alive and A.sure < 2"', '"A.sure"'),
        ('["lost", "stuck"]', '["stuck"]'),
        ("if sure < 2: send(", "sure = 1; send("),
        ("sure = current; current = min(2, current + 1)", "sure = 0"),
    )[0]
    orders = night.solution | {
        HandlerId("writer", "start"): (Line("wait"),),
        HandlerId("writer", "OK"): (Line("next"),),
    }
    assert search_of(night.setups[0], orders).attack_within_bounds().ending == "loop"


def test_a_crash_stays_within_its_block_when_a_run_is_shrunk():
    night = NIGHTS["relay-2"]
    steps = Steps(World(night.setups[0], night.solution), {})
    assert performed(steps, [Act(0, "start", 9)])[0] == [Act(0, "start", 2)]


def test_a_search_can_be_cancelled():
    night = NIGHTS["relay-2"]
    assert night.verdict(night.solution, SearchLimits(stop=lambda: True)).holds is None
