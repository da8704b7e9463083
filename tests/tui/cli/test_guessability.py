"""`check` and `pack` say how guessable a level is, and keep their exit codes."""

import json
from dataclasses import replace
from itertools import product

import pytest

from engine.oracle.question import DEFAULT_LIMITS
from levels.certification.guessing import random_win_rate, stage_start
from levels.certification.limits import Limits
from levels.format.campaign import FOLDER, shipped
from levels.game.level_game import LevelGame
from tests.earlier_levels import earlier_level
from tests.soak import exhaustive, soak_except
from tui.cli.entry import run
from tui.view.guessability import guessability

THE_ORDER = str(FOLDER / "02-three-tents" / "the-order.toml")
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
    assert guessability(earlier_level("the-fourth-general"), Limits()).share == 0.1


def test_check_warns_about_the_first_option_and_still_passes(capsys):
    assert run(["check", THE_ORDER]) == 0
    verdict, warning = capsys.readouterr().out.splitlines()
    assert "is correct: winnable; random games win 5" in verdict
    assert warning.endswith("warning: the first option under the cursor wins")
    assert run(["check", THE_ORDER, "--json"]) == 0
    record = json.loads(capsys.readouterr().out)
    assert record["random_wins_by_stage"] == [record["random_wins"]]
    assert record["warnings"] == ["the first option under the cursor wins"]


def test_pack_mentions_it_for_the_campaigns_levels_too(tmp_path, capsys):
    head = 'format = 1\nid = "week"\ntitle = "Week"\norder = ["the-order"]\n'
    (tmp_path / "pack.toml").write_text(head, encoding="utf-8")
    assert run(["pack", str(tmp_path), "-o", str(tmp_path / "week.pack")]) == 0
    out = capsys.readouterr().out
    assert "the-order: random games win 5" in out
    assert "warning: the-order: the first option under the cursor wins" in out


SLOW = (
    *("two-traitors", "watchtowers", "chain-of-seals", "flight-computers", "swordfish", "three-scribes"),
    "who-goes-there",
)
"""Each random try needs a slow verdict."""


@pytest.mark.parametrize(
    "id",
    [
        *soak_except([id for id in MAIN_PATH[1:] if id not in SLOW], "three-worlds"),
        *(exhaustive(id, id) for id in SLOW),
    ],
)
@pytest.mark.usefixtures("shared_answers")
def test_the_main_path_is_hard_to_guess(id):
    found = guessability(shipped().level(id), Limits())
    assert found.share <= 0.05
    last_required = shipped().nights_to_win(id) or len(found.stages)
    assert not found.first_option_wins[last_required - 1]
    assert not found.first_option_wins[-1]


def test_a_try_at_orders_ends_with_the_first_verdict_on_an_edit():
    start = stage_start(LevelGame(shipped().level("pay-once")), 0, DEFAULT_LIMITS)
    task, now = start.turns.model, start.run.now
    refuted = replace(now, phase="writing", news="refuted")
    edit = next(each for each in task.actions(refuted) if each)
    assert not task.ends_try(refuted)
    assert task.ends_try(replace(refuted, orders=edit.applied_to(now.orders)))
