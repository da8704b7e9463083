"""`check` and `pack` say how guessable a level is, and keep their exit codes."""

import json
import re
import shutil
from dataclasses import replace
from itertools import product
from math import prod

import pytest

from engine.oracle.question import DEFAULT_LIMITS
from levels.certification.certificate import Limits
from levels.certification.random_plays import stage_start
from levels.format.campaign import shipped
from levels.game.level_game import LevelGame
from tests.campaign.first_tries import random_win_rate
from tests.earlier_levels import earlier_level
from tests.soak import larger, soak_except
from tui.cli.entry import run
from tui.view.reports.certification import first_option_warnings

THE_ORDER = str(shipped().source("the-order"))
MAIN_PATH = [id for chapter in shipped().chapters for id in chapter.names if id not in chapter.curious]


def test_a_choice_between_two_is_guessed_half_of_the_time():
    assert random_win_rate(LevelGame(shipped().level("the-order")), 0, 400, DEFAULT_LIMITS) == pytest.approx(
        0.5, abs=0.06
    )


def test_a_table_is_guessed_as_often_as_counting_says():
    game = LevelGame(shipped().level("count-the-notes"))
    turns = game.turns(0)
    tables = list(
        product(*([option.label for option in each.options] for each in turns.batch(turns.beginning)))
    )
    wins = sum(turns.dispatch(turns.beginning, dict(enumerate(cells))).over for cells in tables)
    assert random_win_rate(game, 0, 400, DEFAULT_LIMITS) == pytest.approx(wins / len(tables), abs=0.06)


def test_a_number_claim_is_one_digit_in_ten():
    assert random_win_rate(LevelGame(earlier_level("the-fourth-general")), 0, 1, DEFAULT_LIMITS) == 0.1


def test_check_warns_about_the_first_option_and_still_passes(capsys):
    assert run(["check", THE_ORDER]) == 0
    verdict, warning = capsys.readouterr().out.splitlines()
    assert "is correct: winnable; guessing earns 10 of 10 points" in verdict
    assert warning.endswith("warning: the first option under the cursor wins")
    assert run(["check", THE_ORDER, "--json"]) == 0
    record = json.loads(capsys.readouterr().out)
    assert (record["guessed_points"], record["random_wins"]) == (10, 1)
    assert record["warnings"] == ["the first option under the cursor wins"]


@pytest.mark.parametrize("scheme", ["", "points = { solved = 1, per_star = 5 }\nweights = { the-order = 2 }\n"])
def test_check_and_pack_give_the_same_figure(scheme, tmp_path, capsys):
    (tmp_path / "pack.toml").write_text(f'id = "week"\ntitle = "Week"\n{scheme}', encoding="utf-8")
    shutil.copy(THE_ORDER, tmp_path)
    figures = []
    for arguments in (["check", str(tmp_path)], ["pack", str(tmp_path), "-o", str(tmp_path / "week.pack")]):
        assert run(arguments) == 0
        figures.append(re.findall(r"guessing earns \d+ of \d+ points|\d%", capsys.readouterr().out))
    assert figures == [[f"guessing earns {'32 of 32' if scheme else '10 of 10'} points"]] * 2


SLOW = ("two-traitors", "who-goes-there")
"""Each random try needs a slow verdict."""


@pytest.mark.parametrize(
    "id",
    [
        *soak_except([id for id in MAIN_PATH[1:] if id not in SLOW], "three-worlds"),
        *larger(*SLOW),
    ],
)
@pytest.mark.usefixtures("shared_answers")
def test_the_main_path_is_hard_to_guess(id):
    game = LevelGame(level := shipped().level(id))
    games, stages = 25 if level.slow else 100, len(level.stages)
    assert prod(random_win_rate(game, at, games, DEFAULT_LIMITS) for at in range(stages)) <= 0.05
    endings = {"cursor wins", *(f"stage {each}" for each in (shipped().nights_to_win(id) or stages, stages))}
    assert not [each for each in first_option_warnings(level, Limits()) if each.endswith((*endings,))]


def test_a_try_at_orders_ends_with_the_first_verdict_on_an_edit():
    start = stage_start(LevelGame(shipped().level("pay-once")), 0, DEFAULT_LIMITS)
    task, now = start.turns.model, start.run.now
    refuted = replace(now, phase="writing", news="refuted")
    edit = next(each for each in task.actions(refuted) if each)
    assert not task.ends_try(refuted)
    assert task.ends_try(replace(refuted, orders=edit.applied_to(now.orders)))
