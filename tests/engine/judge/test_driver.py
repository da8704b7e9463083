"""The driver reports each weather in turn, stops when asked, and gives the same verdict everywhere."""

import json
import os
import subprocess
import sys
from itertools import chain
from pathlib import Path

import pytest

from engine.checker.search.verdict_data import from_data, to_data
from engine.judge.driver import Options, check
from engine.oracle.question import SearchLimits
from levels.typed.proofs import under_rule, weathers_earned
from levels.typed.rulings import rule
from levels.typed.saved_tries import SavedTry, saved_ruling
from tests.engine.simulator.simulated import weathers_of
from tests.levels.typed.doorbell import COUNTS_RINGS, RINGS, STORM, doorbell, judged
from tests.levels.typed.protocols_helpers import assert_is_real
from tests.levels.typed.samples import page_for, text_of
from tests.levels.typed.saved_tries_helpers import result_of
from tests.soak import soak

pytestmark = pytest.mark.slow

OPENS = f"{RINGS}host, on RING():\n    open()\n"
FEVER = f'[[weather]]\ntitle = "Fever"\n{STORM}\ncrashes = 1\nvictims = ["Bruno"]'
PAGE = doorbell(never="Bruno.close", rest=FEVER)


def checked(text, page=PAGE, stop=None, on_simulated=None, **options):
    """The verdict, and each result as it was reported."""
    reported = []
    limits = SearchLimits(
        states=1_000, stop=stop, on_simulated=on_simulated, on_result=lambda *each: reported.append(each)
    )
    return check(*weathers_of(page, text), limits, Options(**options))[1], reported


@pytest.mark.parametrize(
    ("text", "results"),
    [
        (OPENS, ("proved", "proved", "proved")),
        (f"{OPENS}host, on restart():\n    close()\n", ("proved", "proved", "fails")),
        (OPENS.replace("    start_timer()\n", "", 1), ("proved", "fails")),
        (RINGS + "host, on RING():\n    close()\n", ("fails",)),
    ],
    ids=["wins", "fever", "storm", "calm"],
)
def test_weathers_are_reported_in_order_up_to_the_first_that_fails(text, results):
    verdict, reported = checked(text)
    assert verdict.results == results
    assert reported == list(enumerate(results))


@pytest.mark.usefixtures("short_attacks")
def test_weathers_with_bounds_are_first_tested_and_then_proved_from_the_hardest_down():
    bounds = "\nbounds = { visitor = 2 }"
    _, reported = checked(COUNTS_RINGS, doorbell(weather=STORM + bounds, rest=FEVER + bounds))
    assert reported == [(0, "tested"), (1, "tested"), (2, "tested"), (2, "proved"), (1, "proved")]


@pytest.mark.usefixtures("short_attacks")
def test_a_proof_within_bounds_does_not_prove_a_calm_run_that_was_cut_but_earns_its_points():
    page = doorbell(never="Bruno.close", weather=STORM + "\nbounds = { visitor = 2 }")
    verdict, _ = checked(COUNTS_RINGS + "    if number == 10000000:\n        close()\n", page)
    assert verdict.results == ("tested", "proved")
    assert under_rule("required", 2, verdict) == (2, verdict)
    assert weathers_earned("required", 2, verdict) == 2


@pytest.mark.soak
@pytest.mark.usefixtures("short_attacks")
def test_a_proof_does_not_carry_over_to_a_weather_with_wider_bounds():
    page = doorbell(rest=f"{FEVER}\nbounds = {{ visitor = 2 }}")
    assert checked(COUNTS_RINGS, page)[0].results == ("tested", "tested", "proved")


@pytest.mark.usefixtures("short_attacks")
def test_a_cancelled_check_has_no_verdict_and_makes_no_more_progress():
    done = []
    verdict, _ = checked(COUNTS_RINGS, stop=lambda: len(done) == 3, on_simulated=done.append)
    assert (verdict.holds, verdict.results, len(done)) == (None, (), 3)
    assert 0 < done[0] < done[1] < done[2] < 1


@pytest.mark.soak
@pytest.mark.usefixtures("short_attacks")
def test_effort_multiplies_the_steps_of_the_last_attack():
    one, two, four = (checked(COUNTS_RINGS, doorbell(), effort=each)[0].simulated for each in (1, 2, 4))
    assert two - one > 1_000
    assert four - two == pytest.approx(2 * (two - one), rel=0.25)


SCRIPT = """
import json, sys
from engine.checker.search.verdict_data import to_data
from levels.typed.rulings import rule, tidied
from tests.levels.typed.samples import page_for, text_of
for name in sys.argv[1:]:
    ruling = rule(page_for(name), tidied(text_of(name)))
    print(json.dumps(to_data(ruling.verdict, ruling.setups)))
"""


@pytest.mark.soak
def test_a_verdict_depends_neither_on_the_hash_seed_nor_on_earlier_checks():
    names = ["council-wrong-longer-list", "road-wrong-one-letter-name"]
    names += ["treaty-wrong-no-disk", "treaty-right-two-phase"]

    def verdicts(seed, order):
        command, env = [sys.executable, "-c", SCRIPT, *order], {**os.environ, "PYTHONHASHSEED": seed}
        done = subprocess.run(command, env=env, cwd=Path(__file__).parents[3], capture_output=True, check=True)
        return dict(zip(order, map(json.loads, done.stdout.splitlines()), strict=True))

    assert verdicts("1", names) == verdicts("2", names[::-1])


# What the simulator invents is saved with its run.


def assert_is_saved(ruling):
    attack = ruling.verdict.attack
    assert_is_real(attack)
    data = json.loads(json.dumps(to_data(ruling.verdict, ruling.setups)))
    restored = from_data(data, ruling.setups, ruling.program.handlers).attack
    saved = saved_ruling(ruling.page, SavedTry(0, ruling.text, result_of(ruling))).verdict.attack
    for each in (restored, saved):
        assert (each.moves, each.failure.goal) == (attack.moves, attack.failure.goal)
        assert each.world.setup.constants == attack.world.setup.constants
        assert each.world.invented == attack.world.invented
    return data


def lied_to(value, test):
    text = f"visitor, on start():\n    send(Bruno, RING, {value})\nhost, on RING(x):\n    if {test}: close()\n"
    return judged(text, never="Bruno.close", at_the_end="False", weather="traitors = 1", page="rounds = 1")


@pytest.mark.parametrize(
    ("value", "test"),
    [
        ("[me]", "isinstance(x, list) and len(x) > 1"),
        ("[me]", "isinstance(x, set) and x"),
        soak("{me: 1}", "isinstance(x, dict) and any(isinstance(each, list) for each in x.values())"),
        soak("[1]", "isinstance(x, list) and len(x) > 1 and isinstance(x[0], bool)"),
    ],
)
def test_an_invented_lie_is_saved(value, test):
    ruling = lied_to(value, test)
    assert ruling.verdict.attack.world.invented
    assert_is_saved(ruling)


def test_a_failure_for_a_set_is_restored_under_any_hash_seed():
    page = page_for("first-page")
    ruling = rule(page, 'bank, on start():\n    pay({"x", "y"}, 1)\n')
    data = assert_is_saved(ruling)
    name = data["attack"]["failure"]
    assert "frozenset" in name
    data["attack"]["failure"] = name.translate(str.maketrans("xy", "yx"))
    assert (
        from_data(data, ruling.setups, ruling.program.handlers).attack.failure == ruling.verdict.attack.failure
    )


def test_a_damaged_lie_is_ignored():
    ruling = lied_to("[me]", "isinstance(x, list) and len(x) > 1")
    data = assert_is_saved(ruling)
    values = (["list"], ["list", 1, 2], ["list", 0.5], ["list", {}], ["list", ["dict", 1]], ["queue"], [], 3)
    values += (["list", ["seal", "Anna"]], ["list", ["seal", 1, 2, 3]])
    for lies in chain(([["RING", each]] for each in values), ([["NO", ["list", 1]]], [], 3, ["RING"])):
        damaged = data | {"attack": data["attack"] | {"invented": lies}}
        assert from_data(damaged, ruling.setups, ruling.program.handlers) is None, lies


@pytest.mark.parametrize(("calls", "weather"), [(0, "Calm"), (1, "Storm")])
def test_a_failure_for_a_generated_input_is_found_despite_a_proof_and_is_saved(calls, weather):
    never = f"TIMES == 5 and len(Bruno.open) > {calls}"
    table = f'{FEVER}\n[simulation]\ninputs = {{ TIMES = "3 + dice[0] % 3" }}'
    ruling = judged(OPENS, never=never, page='inputs = { TIMES = "(1, 2)" }', rest=table)
    assert (ruling.weather.title, ruling.verdict.attack.world.setup.constants["TIMES"]) == (weather, 5)
    assert_is_saved(ruling)


@pytest.mark.soak
def test_only_a_generated_chat_shows_that_one_tray_serves_both_friends():
    name = "same-page-wrong-shared-tray"
    verdict, reported = checked(text_of(name), page_for(name))
    assert reported[-1] == (1, "fails")
    chats = [each.constants["CHAT"] for each in page_for(name).weathers[1].setups]
    assert verdict.attack.world.setup.constants["CHAT"] not in chats
