"""`check --winners` finds the orders that win a night although they miss its lesson."""

import json
from dataclasses import replace
from io import StringIO
from pathlib import Path

import pytest

from engine.language.setup import HandlerId
from levels.cards.winners import audit as candidates
from levels.cards.winners.audit import audit
from levels.cards.winners.listing import lines_of
from levels.format.campaign import file_of
from levels.format.load import level_in
from levels.format.orders.stages import nights_of
from tests.levels.cards.examples import supper
from tui.cli.commands.check import check_paths
from tui.cli.commands.packed_files import read_level_source

pytestmark = pytest.mark.slow

KNOCK = Path(__file__).with_name("knock.toml")


def nights_in(file):
    return nights_of(level_in(read_level_source(file_of(str(file)))))


def report(file, **options):
    out = StringIO()
    assert check_paths([str(file)], winners=True, out=out, err=out, **options) == 0, out.getvalue()
    return out.getvalue()


def test_the_report_shows_a_planted_loophole():
    text = report(KNOCK)
    assert "Tried all 31 arrangements of up to 4 lines." in text
    assert "Against one more lost letter: 1 falling, 0 undecided (goals: hungry)." in text
    assert "    host.timer = [call, call]\n      Bruno misses supper." in text


def test_json_has_an_object_for_each_night():
    _, night = map(json.loads, report(KNOCK, style="json").splitlines())
    assert (night["night"], night["tried"], night["exhaustive"], night["falling"]) == (1, 31, True, 1)
    assert [each["orders"] for each in night["enemies"][0]["fallen"]] == [{"host.timer": ["call", "call"]}]


def test_an_edit_of_the_solutions_code_that_wins_faces_the_stronger_enemies(tmp_path):
    text = KNOCK.read_text("utf-8").replace("[roles.host]\n", '[roles.host]\nkept = { calls = "0" }\n')
    text = text.replace('code = "start_timer()"', 'code = "calls += 1\\nif calls <= 3: start_timer()"')
    (file := tmp_path / "knock.toml").write_text(text)
    assert "“if calls < 3: start_timer()” for “if calls <= 3: start_timer()” falls to one more lost" in report(
        file
    )
    edits = json.loads(report(file, style="json").splitlines()[1])["code_edits"]
    assert {each["enemy"] for each in edits["winners"]} == {None, "one more lost letter"}
    assert edits["tried"] > len(edits["winners"])


def test_a_stronger_night_closes_the_loophole(tmp_path):
    (file := tmp_path / "knock.toml").write_text(KNOCK.read_text("utf-8").replace("lost = 2", 'lost = "any"'))
    assert "Of those, 0 fall." in report(file)


def test_other_levels_have_no_winners_to_report():
    assert "--winners needs a night of cards" in report("one-last-letter")


@pytest.mark.parametrize("level", ["knock", "supper"])
def test_it_finds_the_same_winners_as_a_search_of_each_arrangement(level):
    nights = (
        nights_in(KNOCK)
        if level == "knock"
        else nights_of(supper('"host.start", "host.timer", "host.YES", "guest.COME"', '"host.timer"'))
    )
    found = audit(night := nights[0], nights)
    every = [each for lines in range(found.longest + 1) for each in candidates.arrangements(night, lines)]
    assert found.tried == found.arrangements == len(set(every))
    assert found.wins == sum(night.verdict(each).holds is True for each in every) > len(found.distinct)


def test_a_sample_is_the_same_each_time():
    nights = nights_of(supper())
    first, second = (audit(nights[0], nights, tries=150, states=10_000) for _ in range(2))
    assert 150 <= first.tried < first.arrangements
    assert not first.is_exhaustive
    assert first.distinct == second.distinct


def test_without_a_budget_nothing_is_said_to_hold():
    nights = nights_in(KNOCK)
    found = audit(nights[0], nights, states=0)
    assert found.undecided
    assert [each.solution for each in found.enemies] == ["undecided"]


@pytest.mark.soak
def test_it_finds_the_wrong_elections_that_win_one_consul():
    nights = nights_in("one-consul")
    night = replace(nights[2], open=(HandlerId("senator", "ELECT"),), wrong={})
    found = audit(night, nights, tries=800, states=1_200_000)
    broken = [lines_of(night, each.orders) for result in found.enemies for each in result.broken]
    voters = [each["senator.ELECT"] for each in broken]
    assert any("join: older" in each for each in voters), "goes back to an older term"
    assert any(each[-1] == "join: mine or newer" for each in voters), "forgets her vote"
    assert any(each[0] == "once: for another" for each in voters), "refuses a newer term"
