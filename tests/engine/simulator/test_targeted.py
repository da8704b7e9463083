"""The strategies and the limit on strings that follow the longer attack."""

from pathlib import Path

import pytest

from engine.simulator import schedule
from engine.simulator.compiled import compiled_attacker
from engine.simulator.workers import Workers
from levels.typed.rulings import rule, tidied
from tests.engine.simulator import deep_bugs
from tests.engine.simulator.simulated import weathers_of
from tests.levels.typed.doorbell import COUNTS_RINGS, doorbell
from tests.levels.typed.protocols_helpers import assert_is_real
from tests.levels.typed.samples import page_for
from tests.levels.typed.sentences import assert_is_true
from tui.view.typed.results import narrator_of

pytestmark = pytest.mark.slow


def attacked(page, text, attack):
    """Call `attack` with an attacker and the second weather. Returns its result, and the steps taken."""
    weathers, orders = weathers_of(page, tidied(text))
    with compiled_attacker(weathers[0][0], orders, lambda: False, lambda _: None) as attacker:
        return attack(attacker, weathers[1]), attacker.steps


def longer(attacker, weather):
    return attacker.test_longer(weather, 1, has_failed=False)


@pytest.mark.soak
@pytest.mark.parametrize("name", deep_bugs.NAMES)
def test_a_deep_bug_loses_at_the_default_effort(name):
    ruling = rule(page_for(name), tidied(deep_bugs.text_of(name)), full_proof=False)
    assert ruling.verdict.holds is False
    assert_is_real(ruling.verdict.attack)
    assert_is_true(narrator_of(ruling))


def test_the_referee_confirms_a_burst_of_requests(monkeypatch):
    name = "high-watermark-wrong-cuts-eight"
    monkeypatch.setattr(schedule, "longer", lambda *_: [])
    found, _ = attacked(
        page_for(name), deep_bugs.text_of(name), lambda own, weather: own.shortened(longer(own, weather))
    )
    assert len(found.path) < 30


@pytest.mark.soak
def test_paxos_without_the_bug_wins():
    assert rule(page_for("hung-vote"), tidied(deep_bugs.PAXOS), full_proof=False).verdict.holds


@pytest.mark.usefixtures("short_attacks")
@pytest.mark.parametrize(
    ("id", "added"),
    [
        ("hung-vote", {"races", "stalling"}),
        ("high-watermark", {"underLoad", "staleReplies", "depositions", "marathons"}),
        ("town-crier", {"lookalikes"}),
    ],
)
def test_the_targeted_jobs_do_not_change_the_seeds_of_the_others(id, added, monkeypatch):
    def jobs():
        sent, page = [], page_for(id)
        monkeypatch.setattr(Workers, "results", lambda _, jobs: sent.extend(jobs) or ())
        attacked(page, page.solutions[0], lambda *own: (longer(*own), longer(*own)))
        return [(each["strategy"], each["steps"], each["seed"]) for each in sent]

    every = jobs()
    monkeypatch.setattr(schedule, "targeted", lambda *_: [])
    assert [each for each in every if each[0] not in added] == jobs()
    assert {each[0] for each in every} > added


OLD_ACCEPTANCE = Path(__file__).with_name("protocols") / "chronicle-wrong-old-accepted.txt"


def test_an_acceptance_of_an_old_ballot_is_found_with_any_seed():
    def attack(attacker, weather):
        setup = weathers_of(page_for("chronicle"), text)[0][-1][0]
        found = [attacker._first_failure([schedule.Job(setup, "staleReplies", 30_000)]) for _ in range(5)]
        return all(found) and attacker.shortened(found[0])

    text = tidied(OLD_ACCEPTANCE.read_text(encoding="utf-8"))
    assert attacked(page_for("chronicle"), text, attack)[0]


def padded(turns):
    loop = f'for turn in range({turns}):\n        assert f"{{tries}}: {{turn}}"'
    return COUNTS_RINGS.replace("tries += 1", f"tries += 1\n    {loop}")


@pytest.mark.usefixtures("short_attacks")
def test_only_code_that_makes_many_strings_gets_fewer_steps(monkeypatch):
    def steps():
        return [attacked(doorbell(), padded(turns), longer)[1] for turns in (2, 100)]

    monkeypatch.setattr(schedule, "OUTAGE_JOBS", 0)
    few, many = steps()
    monkeypatch.setattr(schedule, "LONGER_STRINGS_PER_STEP", 0)
    unlimited = steps()
    assert few == unlimited[0]
    assert 0 < many < unlimited[1] / 5


def test_padding_does_not_hide_a_bug_from_the_first_attacks():
    text = f"{padded(100)}    if number == 20:\n        close()\n"
    page = doorbell(never="Bruno.close")
    assert attacked(page, text, lambda attacker, weather: attacker.test(weather))[0]


@pytest.mark.soak
def test_code_that_is_too_expensive_to_test_does_not_win():
    ruling = rule(doorbell(), tidied(padded(3_000)), full_proof=False)
    assert not ruling.verdict.holds
    assert "too expensive to test" in str(ruling.mistake)
