"""The enemy refutes what the exact search refutes, and more."""

from contextlib import nullcontext
from pathlib import Path

import pytest

from engine.checker.search.verdict_data import to_data
from engine.judge.driver import Options, check
from engine.oracle.question import DEFAULT_LIMITS
from levels.format.load import load
from levels.format.page.page import page_of
from levels.typed.rulings import rule, tidied
from tests import shared_replies
from tests.engine.simulator.simulated import weathers_of
from tests.levels.typed.doorbell import COUNTS_RINGS, doorbell
from tests.levels.typed.protocols_helpers import assert_is_real
from tests.levels.typed.samples import page_for, text_of
from tests.levels.typed.sentences import assert_is_true
from tests.quick_wins import quick_wins, with_workers
from tests.soak import soak, soak_except
from tui.view.typed.results import narrator_of

pytestmark = pytest.mark.slow

SAMPLES = {each.stem: each for each in sorted(Path(__file__).with_name("protocols").glob("*.txt"))}
"""Model-written protocols that are hard to judge."""


def verdict_on(page, text, **options):
    return check(*weathers_of(page, tidied(text)), DEFAULT_LIMITS, Options(shortens=False, **options))[1]


@pytest.mark.parametrize("name", soak_except(SAMPLES, "the-audit-wrong-buffer-6"))
@pytest.mark.usefixtures("first_failure")
def test_a_sample_gets_the_verdict_in_its_name(name):
    ruling = rule(page_for(name), tidied(SAMPLES[name].read_text(encoding="utf-8")), full_proof=False)
    assert ruling.verdict.holds is ("-right-" in name)
    if not ruling.verdict.holds:
        assert_is_real(ruling.verdict.attack)
        assert_is_true(narrator_of(ruling))


def closing_after(guard):
    return f"{COUNTS_RINGS}    if {guard}:\n        close()\n"


@pytest.mark.parametrize("guard", ["number == 37", soak("number > 700"), soak("number % 64 == 63")])
def test_it_reaches_the_number_that_guards_a_line(guard):
    assert verdict_on(doorbell(never="Bruno.close"), closing_after(guard), full_proof=False).holds is False


@pytest.mark.usefixtures("short_attacks")
def test_a_tested_win_names_the_lines_that_never_ran():
    text = closing_after("number < 0")
    verdict = verdict_on(doorbell(never="Bruno.close"), text, full_proof=False)
    assert verdict.holds
    assert [text.splitlines()[line - 1].strip() for line in verdict.never_ran] == ["close()"]


@pytest.mark.parametrize(
    "name", ["treaty-wrong-no-disk", soak("road-wrong-one-letter-name"), soak("road-right-learners")]
)
def test_a_verdict_is_the_same_with_any_number_of_cores(name, monkeypatch):
    monkeypatch.delenv(shared_replies.FOLDER, raising=False)
    weathers, orders = weathers_of(page_for(name), tidied(text_of(name)))

    def verdict(count):
        with quick_wins() if "-right-" in name else nullcontext(), with_workers(count):
            found = check(weathers, orders, DEFAULT_LIMITS, Options(full_proof=False))[1]
        return to_data(found, [each for own in weathers for each in own])

    assert verdict(1) == verdict(3)


@pytest.mark.parametrize(
    "statement",
    [
        "while True: pass",
        "while True: send(Anna, NO)",
        "log = [0] * 1000000000",
        "while True: log = [log, log]",
        "while True: number *= number",
    ],
)
def test_code_that_loops_floods_or_grows_gets_the_same_message_from_both_searches(statement):
    """Only a lost letter leads there, so the calm run does not."""
    text = f"host, memory:\n    log = []\n{COUNTS_RINGS}"
    text += (
        f"    if number == 3 and not log:\n        {statement}\n    log = [1]\nvisitor, on NO():\n    pass\n"
    )
    usual = rule(doorbell(), tidied(text))
    exact = rule(doorbell(), tidied(text), exact=True)
    assert usual.weather.title == exact.weather.title == "Storm"
    assert (usual.error.line, str(usual.error)) == (exact.error.line, str(exact.error))
    assert statement in text.splitlines()[usual.error.line - 1]


def test_goals_that_read_a_long_history_neither_fill_the_memory_nor_stall_an_attack():
    page = page_of(load(Path(__file__).with_name("election.toml")))
    forgetful = page.solutions[0].replace("\nserver, memory:\n", "").replace("disk:", "memory:")
    assert verdict_on(page, forgetful).results == ("proved", "tested", "fails")
