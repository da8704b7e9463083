"""The strategies and the limit on strings that the rules since 0.7.0 add to the search."""

from pathlib import Path

import pytest

from engine.checker._releases import CURRENT, Release
from engine.checker._simulator import schedule
from engine.checker._simulator.compiled import compiled_attacker
from engine.checker._simulator.workers import Workers
from levels.page._judging.earlier_rules import under_release
from levels.page.rulings import rule, tidied
from tests.engine.checker.simulated import weathers_of
from tests.engine.checker.simulator import deep_bugs
from tests.levels.page.doorbell import COUNTS_RINGS, doorbell
from tests.levels.page.samples import page_for
from tests.levels.page.sentences import assert_is_true
from tests.levels.page.test_protocols import assert_is_real
from tui.view.page.results import narrator_of


def attacked(page, text, attack, release=CURRENT):
    """Call `attack` with an attacker and the second weather. Returns its result, and the steps taken."""
    weathers, orders = weathers_of(under_release(page, release), tidied(text))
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
    assert len(found.plan) < 30


@pytest.mark.soak
def test_paxos_without_the_bug_wins():
    assert rule(page_for("hung-vote"), tidied(deep_bugs.PAXOS), full_proof=False).verdict.holds


@pytest.mark.usefixtures("short_attacks")
@pytest.mark.parametrize(
    ("id", "added"),
    [
        ("hung-vote", {"races", "stalling"}),
        ("high-watermark", {"underLoad", "staleReplies", "marathons"}),
        ("town-crier", {"lookalikes"}),
    ],
)
def test_the_jobs_of_the_earlier_rules_keep_their_seeds(id, added, monkeypatch):
    def jobs_under(release):
        sent, page = [], page_for(id)
        monkeypatch.setattr(Workers, "results", lambda _, jobs: sent.extend(jobs) or ())
        attacked(page, page.solutions[0], lambda *own: (longer(*own), longer(*own)), release)
        return [(each["strategy"], each["steps"], each["seed"]) for each in sent]

    before, now = jobs_under(Release.V0_6), jobs_under(CURRENT)
    assert [each for each in now if each[0] not in added] == before
    assert {each[0] for each in now} > added


OLD_ACCEPTANCE = Path(__file__).with_name("protocols") / "chronicle-wrong-old-accepted.txt"


def test_an_acceptance_of_an_old_ballot_is_found_with_any_seed():
    def attack(attacker, weather):
        setup = weathers_of(page_for("chronicle"), text)[0][-1][0]
        found = [attacker._first_failure([schedule.Job(setup, "staleReplies", 30_000)]) for _ in range(5)]
        return all(found) and attacker.shortened(found[0])

    text = tidied(OLD_ACCEPTANCE.read_text(encoding="utf-8"))
    assert attacked(page_for("chronicle"), text, attack)[0]


@pytest.mark.soak
@pytest.mark.parametrize(("release", "holds"), [(Release.V0_7, True), (CURRENT, False)])
def test_an_old_acceptance_loses_only_under_the_new_rules(release, holds):
    page = under_release(page_for("chronicle"), release)
    assert (
        rule(page, tidied(OLD_ACCEPTANCE.read_text(encoding="utf-8")), full_proof=False).verdict.holds is holds
    )


def padded(turns):
    loop = f'for turn in range({turns}):\n        assert f"{{tries}}: {{turn}}"'
    return COUNTS_RINGS.replace("tries += 1", f"tries += 1\n    {loop}")


@pytest.mark.usefixtures("short_attacks")
def test_only_code_that_makes_many_strings_gets_fewer_steps(monkeypatch):
    def steps(turns, release):
        return attacked(doorbell(), padded(turns), longer, release)[1]

    monkeypatch.setattr(schedule, "OUTAGE_JOBS", 0)
    assert steps(2, Release.V0_7) == steps(2, Release.V0_6)
    assert 0 < steps(100, CURRENT) < steps(100, Release.V0_6) / 5


def test_padding_does_not_hide_a_bug_from_the_first_attacks():
    text = f"{padded(100)}    if number == 20:\n        close()\n"
    page = doorbell(never="Bruno.close")
    assert attacked(page, text, lambda attacker, weather: attacker.test(weather))[0]


@pytest.mark.soak
def test_code_that_is_too_expensive_to_test_does_not_win():
    ruling = rule(doorbell(), tidied(padded(3_000)), full_proof=False)
    assert not ruling.verdict.holds
    assert "too expensive to test" in str(ruling.mistake)
