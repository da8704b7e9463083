"""The enemy aims at the sizes in a protocol's own code, and a win names those that it could not reach."""

import json
from dataclasses import replace
from functools import partial

import pytest

from engine.checker.replay.counterexample import trace_of
from engine.checker.search.verdict_data import from_data, to_data
from engine.checker.search.verdicts import Verdict
from engine.judge.sizes import SizeAttack, resized, sizes_in
from engine.language.setup import ANY
from engine.simulator import schedule
from engine.simulator.compiled import compiled_attacker
from levels.typed.rulings import Ruling, fingerprint, read, rule, tidied
from tests.engine.simulator import sized
from tests.engine.simulator.simulated import weathers_of
from tests.engine.simulator.sized import without_size_attack
from tests.levels.typed.doorbell import doorbell
from tests.levels.typed.samples import page_for
from tests.soak import soak, soak_except
from tui.view.typed.report import report

pytestmark = pytest.mark.slow

PAGE = doorbell()


def protocol(*lines, top=""):
    memory = "host, memory:\n    n = 0\n    log = []\n    price = 0\n    limit = 32\n"
    handler = "\n    ".join(("host, on RING(value):", "n += 1", "log.append(value)", *lines))
    return f"{top}\n{memory}{handler}\nvisitor, on start():\n    send(Bruno, RING, 1)\n"


def setup_of(text):
    return read(PAGE, text).within(PAGE.scored)


@pytest.mark.parametrize(
    ("line", "size"),
    [
        ("if len(log) < 32: open()", 32),
        ("if 32 == n: open()", 32),
        ("if n - price > 40 + price: open()", 40),
        ("if len(log) >= limit: open()", 32),
        ("n = min(n, 6)", 6),
        ("price = value % 2 ** 8", 256),
        ("price %= 8 * 4", 32),
        ("price = value & 255", 255),
        ("log = log[-10:]", 10),
        ("log = log[price:price + 12]", 12),
        ("if n % 8 == 7: open()", 8),
        ("other = n; send(Bruno, RING, other)\n    if value > 9: open()", 9),
    ],
)
def test_a_number_is_a_size_if_it_meets_a_length_or_a_counter_or_is_a_modulus_or_a_slice(line, size):
    assert [each.value for each in sizes_in(setup_of(protocol(line)))] == [size]


@pytest.mark.parametrize(
    "line",
    ["if value > 50: open()", "if abs(value - price) > 50: open()", "price = log[7] * 10", "if n >= 4: open()"],
)
def test_other_numbers_are_no_sizes(line):
    assert sizes_in(setup_of(protocol(line))) == []


def test_a_named_size_has_the_line_of_its_definition():
    assert sizes_in(setup_of(protocol("if len(log) < ROOM - 1: open()", top="# Room.\nROOM = 50"))) == [(50, 2)]


def test_a_copy_is_the_protocol_that_one_would_type_with_the_other_number():
    text = protocol("if n % SIZE == {1}: log = [0] * {0} + [log[32], 64]", top="SIZE = {0}").replace(
        "32\n", "{0}\n"
    )
    real, typed = (read(PAGE, text.format(size, size - 1)) for size in (32, 3))
    before = fingerprint(real)
    [copy] = resized([real.within(PAGE.scored)], 32, 3)
    assert fingerprint(replace(real, roles=copy.roles, cards=copy.cards)) == fingerprint(typed) != before
    assert fingerprint(real) == before


def attacked(name, text):
    """The confirmed failure that the attack on the sizes finds after a tested win, and the needed sizes."""
    weathers, orders = weathers_of(page_for(name), tidied(text))
    new_attacker = partial(compiled_attacker, handlers=orders, is_cancelled=lambda: False)
    with new_attacker(weathers[0][0]) as attacker:
        attacker.steps = schedule.steps_of_a_tested_win(weathers, 1)
        attack = SizeAttack(attacker, weathers[-1], orders, new_attacker)
        found = attack.failure()
        return found and trace_of(attacker.shortened(found), orders), attack.needed


@pytest.mark.parametrize(
    "name", soak_except(sized.WRONG, "town-crier-wrong-many-words", "chronicle-wrong-snapshot")
)
def test_a_bug_behind_a_size_is_refuted_by_a_run_of_the_real_code(name):
    trace, _ = attacked(name, sized.text_of(name, 11))
    assert trace.failure
    assert sizes_in(trace.world.setup) == [(11, 1)]


@pytest.mark.parametrize("name", ["council-wrong-full-urn", soak("town-crier-wrong-rate-limit")])
def test_a_failure_can_have_more_lies_than_any_proof_and_still_be_saved(name):
    trace, _ = attacked(name, sized.text_of(name, ANY + 5))
    setups = [trace.world.setup]
    saved = from_data(to_data(Verdict(False, 0, trace), setups), setups, trace.world.machine.handlers)
    assert saved.attack.states[-1].lies > ANY
    assert saved.attack.failure.goal == trace.failure.goal


@pytest.mark.soak
@pytest.mark.parametrize(("name", "size"), sized.family("1"))
def test_no_bug_of_the_family_goes_unmentioned(name, size):
    trace, needed = attacked(name, sized.text_of(name, size))
    assert trace or needed == [size]


@pytest.mark.parametrize("name", soak_except(sized.RIGHT, "one-gate-wrong-ring-buffer"))
def test_a_protocol_that_is_right_for_any_size_gets_no_warning(name):
    assert attacked(name, sized.text_of(name, 20, is_right=True)) == (None, [])


@pytest.mark.parametrize("solution", [2, soak(3)])
def test_a_count_of_all_processes_gets_no_warning(solution):
    text = page_for("nine-towns").solutions[solution]
    assert "9:" in text
    assert attacked("nine-towns", text) == (None, [])


def test_a_win_names_the_size_that_it_depends_on_wherever_its_line_has_moved():
    page, text = (
        page_for("head-count"),
        "# My count.\n" + sized.text_of("head-count-wrong-recent-tickets", 1000),
    )
    program = read(page, text)
    setups = (program.within(page.scored),)
    won = Verdict(True, 0, results=("tested",), needed_sizes=(1000,))
    saved = from_data(json.loads(json.dumps(to_data(won, setups))), setups, program.handlers)
    words = " ".join(report(Ruling(page, text, program, passed=1, verdict=saved, setups=setups)))
    assert (
        "This protocol depends on the 1,000 in line 2 being large enough. With 3 in its place it fails" in words
    )


@pytest.mark.soak
def test_a_size_beyond_the_enemys_reach_wins_with_a_warning():
    text = sized.text_of("head-count-wrong-recent-tickets", 100)
    verdict = rule(page_for("head-count"), text, full_proof=False).verdict
    assert (verdict.holds, verdict.needed_sizes) == (True, (100,))


@pytest.mark.soak
def test_a_protocol_without_a_size_pays_nothing():
    page = page_for("town-crier")
    with without_size_attack():
        before = rule(page, page.solutions[0], full_proof=False).verdict
    assert rule(page, page.solutions[0], full_proof=False).verdict == before
