"""`check --audit` finds planted mistakes, and repeats an audit only after a change that can affect it."""

import json
import re
from pathlib import Path

import pytest

from levels.certification.audits import mutants
from levels.format.orders.night import Night
from tests.small_pages import BLANK_PAGE
from tui.cli.entry import run

LOOPHOLE = (Path(__file__).parents[2] / "levels/cards/knock.toml").read_text(encoding="utf-8")
SOUND = LOOPHOLE.replace("lost = 2", 'lost = "any"')
ONE_EDIT = (
    SOUND.replace('lost = "any"', "lost = 1").replace('timer" = ["call", "wait"]', 'timer" = ["call"]')
    + """
[[night]]
title = "Call again"
story = "Any letter may get lost."
goal = "Get Bruno to supper"
lesson = "Retry until you get an answer."
faults = { lost = "any" }
open = ["host.timer"]
solution = { "host.timer" = ["call", "wait"] }
"""
)
FIRST_NIGHT = ["night 1, shorter", "night 1, winners", "night 1, two-edits"]


@pytest.fixture
def folder(tmp_path):
    (tmp_path / "audits").mkdir()
    return tmp_path / "audits"


@pytest.fixture
def audit(folder, capsys):
    """Audits a level's text. Returns the names of the audits by outcome, and the problems as one text."""

    def audit(text, settings=None):
        (file := folder.with_name("level.toml")).write_text(text, encoding="utf-8")
        if settings:
            (folder / "settings.toml").write_text(settings, encoding="utf-8")
        code = run(["check", str(file), "--audit", str(folder), "--json"])
        *problems, summary = map(json.loads, capsys.readouterr().out.splitlines())
        assert code == bool(summary["audits"]["failed"]) == bool(problems)
        return summary["audits"], "\n".join(problem["message"] for problem in problems)

    return audit


def test_a_pass_is_recorded_and_survives_a_rewording(audit):
    assert audit(SOUND)[0] == {"passed": FIRST_NIGHT, "failed": [], "recorded": []}
    reworded = SOUND.replace("Letters get lost.", "The post is bad.").replace("Send COME", "Invite Bruno")
    assert audit(reworded)[0] == {"passed": [], "failed": [], "recorded": FIRST_NIGHT}


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ('lost = "any"', 'lost = "any", late = 1'),
        ("comes = True;", "comes = not False;"),
        ("not Bruno.comes", "Bruno.comes == False"),
        ('timer" = ["call", "wait"]', 'timer" = ["wait", "call"]'),
    ],
)
def test_a_change_to_the_enemy_a_card_a_goal_or_the_solution_makes_the_audits_due(audit, old, new):
    assert audit(SOUND)[0]["passed"] == FIRST_NIGHT
    assert audit(SOUND.replace(old, new))[0]["recorded"] == []


def test_a_new_checker_makes_the_audits_due(audit, monkeypatch):
    audit(SOUND)
    monkeypatch.setattr("levels.certification.audits.record.CHECKER_VERSION", 0)
    assert audit(SOUND)[0]["passed"] == FIRST_NIGHT


@pytest.mark.slow
def test_a_change_to_a_later_night_repeats_only_the_audit_that_uses_its_enemy(audit):
    audit(ONE_EDIT)
    changed = ONE_EDIT.replace('lost = "any"', 'lost = "any", late = 1')
    assert audit(changed)[0]["recorded"] == ["night 1, shorter", "night 1, two-edits"]


def test_a_winner_that_a_stronger_enemy_breaks_fails_until_it_is_reviewed(audit):
    for _ in range(2):
        outcomes, problems = audit(LOOPHOLE)
        assert "night 1, winners" in outcomes["failed"]
        assert "host.timer = [call, call] wins, but fails the goal “hungry” against one more lost" in problems
    review = '{ goals = ["hungry"], block = "host.timer", lines = ["call", "call"], reason = "It retries." }'
    settings = f'[[night]]\nlevel = "knock"\nnumber = 1\nreviewed = [{review}]'
    assert "night 1, winners" in audit(LOOPHOLE, settings)[0]["passed"]
    assert "night 1, winners" in audit(LOOPHOLE, settings.replace("hungry", "other"))[0]["failed"]


@pytest.mark.slow
def test_a_single_edit_may_win_only_a_small_step_that_has_a_wrong_design(audit):
    assert "night 2, one-edit: a single edit wins, with host.timer = [" in audit(ONE_EDIT)[1]
    settings = '[[night]]\nlevel = "knock"\nnumber = 2\nsmall_step = true'
    assert "a small step needs a tempting wrong design" in audit(ONE_EDIT, settings)[1]
    tempting = f'{ONE_EDIT}wrong.twice = {{ "host.timer" = ["call", "call"] }}'
    assert "night 2, one-edit" in audit(tempting)[0]["passed"]
    two_edits = tempting.replace('"Call again"', '"Call again"\ngiven = { "host.timer" = [] }')
    assert "no single edit wins: remove small_step" in audit(two_edits)[1]


def test_orders_near_the_solution_are_reported_if_the_night_wrongly_accepts_them(audit, monkeypatch):
    verdict = Night.verdict
    monkeypatch.setattr(
        Night, "verdict", lambda night, orders, *limits: verdict(night, night.solution, *limits)
    )
    assert re.search(r"two-edits: host.timer = .* wins, but is not shown to survive", audit(SOUND)[1])


def test_a_needless_line_is_reported(audit):
    longer = SOUND.replace('timer" = ["call", "wait"]', 'timer" = ["call", "wait", "wait"]')
    assert "night 1, shorter: shorter orders win too" in audit(longer)[1]


@pytest.mark.soak
@pytest.mark.usefixtures("short_attacks")
def test_a_page_passes_unless_the_random_runs_miss_a_bug(audit, monkeypatch):
    monkeypatch.setattr("levels.certification.audits.mutants.MUTANTS", 6)
    assert audit(BLANK_PAGE)[0]["passed"] == ["mutants"]
    assert audit(BLANK_PAGE)[0]["recorded"] == ["mutants"]

    real = mutants._verdict
    monkeypatch.setattr(
        mutants,
        "_verdict",
        lambda page, text, options: real(page, text if options.exact else page.solutions[0], options),
    )
    changed = BLANK_PAGE.replace("len(Bruno.light) > 1", "len(Bruno.light) >= 2")
    assert "the random runs miss a bug that the exact search finds" in audit(changed)[1]


@pytest.mark.parametrize(
    ("name", "text", "message"),
    [
        ("knock.json", "{", "is not a record of audits"),
        ("knock.json", '{"name": "knock"}', "is not a record of audits"),
        ("settings.toml", '[[night]]\nlevel = "knock"\nnumber = 1\nsmall = true', "settings.toml:4:1"),
    ],
)
def test_a_bad_file_in_the_folder_is_reported_and_left_alone(name, text, message, folder, capsys):
    (folder / name).write_text(text, encoding="utf-8")
    (file := folder.with_name("knock.toml")).write_text(SOUND, encoding="utf-8")
    assert run(["check", str(file), "--audit", str(folder)]) == 2
    assert message in capsys.readouterr().err
    assert (folder / name).read_text(encoding="utf-8") == text


def test_other_levels_have_no_audits_and_other_modes_are_refused(folder, capsys):
    assert run(["check", "one-last-letter", "--audit", str(folder)]) == 0
    assert "one-last-letter has no audits" in capsys.readouterr().out
    assert run(["check", "payday", "--audit", str(folder), "--fix"]) == 2
    assert list(folder.iterdir()) == []
