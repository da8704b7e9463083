"""Some runs use every client and every crash that a page allows, and are contested near their end."""

from pathlib import Path

import pytest

from engine.checker.search.edge_cases import edge_group
from engine.simulator import schedule
from engine.simulator.compiled import compiled_attacker
from levels.typed.rulings import rule, tidied
from tests.engine.simulator.simulated import weathers_of
from tests.levels.typed.doorbell import doorbell
from tests.levels.typed.ids import PAGES
from tests.levels.typed.samples import page_for
from tests.soak import soak, soak_except
from tui.view.typed.report import report

pytestmark = pytest.mark.slow

WRAPS = (Path(__file__).with_name("protocols") / "one-gate-wrong-byte-wraps.txt").read_text("utf-8")


def marathons(page, text):
    """The first failure in the marathons of the last weather, with its edge cases, and the attacker."""
    weathers, orders = weathers_of(page, tidied(text))
    setups = [weathers[-1][0], *edge_group(weathers[-1], orders)]
    with compiled_attacker(weathers[0][0], orders, lambda: False, lambda _: None) as attacker:
        jobs = [job for setup in setups for job in schedule._marathons(setup)]
        return attacker._first_failure(jobs, is_longer=True), attacker, setups


def has_a_budget(id):
    setup = page_for(id).weathers[-1].setups[0]
    return bool(setup.service or setup.faults.crashes)


@pytest.mark.parametrize("id", soak_except(PAGES, "ticket-office"))
def test_the_runs_reach_the_bounds_of_a_page(id):
    page = page_for(id)
    failure, attacker, setups = marathons(page, page.solutions[0])
    enemy = setups[0].faults
    assert failure is None
    assert attacker.reach.clients == max(len(each.service.requests) if each.service else 0 for each in setups)
    assert attacker.reach.crashes == enemy.crashes
    assert not has_a_budget(id) or attacker.reach.deaths == sum(most for _, most in enemy.deaths)


@pytest.mark.parametrize("limit", [soak(200), 256, soak(299)])
def test_a_counter_that_wraps_before_the_last_client_fails(limit):
    assert marathons(page_for("one-gate"), WRAPS.replace("256", str(limit)))[0]


def test_a_count_of_restarts_that_wraps_fails():
    page = doorbell(never="Bruno.close", weather='asynchronous = true\ncrashes = "any"')
    text = "host, disk:\n    lives = ''\nhost, on start():\n    open()\n    start_timer()\n    lives += 'x'\n"
    assert marathons(page, f"{text}    if lives == 'x' * 90: close()\nhost, on timer():\n    pass\n")[0]


@pytest.mark.soak
def test_a_win_says_how_far_the_runs_got():
    page = page_for("one-gate")
    ruling = rule(page, page.solutions[0], full_proof=False)
    steps = ruling.verdict.reach.steps
    assert steps > 300
    assert f"The longest run had {steps:,} steps. Runs had up to 300 clients." in report(ruling)


@pytest.mark.soak
def test_the_timeline_of_a_long_run_leaves_out_the_clients_that_were_served():
    ruling = rule(page_for("one-gate"), tidied(WRAPS), full_proof=False)
    [timeline] = [each for each in report(ruling) if isinstance(each, list) and "The clients:" in each]
    assert "earlier clients left out" in timeline[3]
    assert sum(line.startswith("x ") for line in timeline) == 2
    assert len(timeline) < 40
