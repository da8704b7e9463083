"""What `pack`, `assign`, the handout and the menus say about marks agrees with `grade`."""

import json
from contextlib import suppress
from io import StringIO
from pathlib import Path
from random import Random

import pytest

from levels.certification.certificate import Limits
from levels.course.guessers import guessed
from levels.course.instructions import Access, course_instructions
from levels.game import moves
from levels.game.move_rules import Refused
from tests.levels.course.grading.plays import win
from tests.levels.course.honest_marks_helpers import desk as desk
from tests.levels.course.honest_marks_helpers import graded, opened, printed, week
from tui.cli.entry import run

pytestmark = pytest.mark.slow


def guess(game, random, count):
    """A second guesser, who makes any move that a player can."""
    for _ in range(count):
        if game.status == "won":
            return
        with suppress(Refused):
            if game.status != "playing":
                game.play(moves.NextStage() if game.status == "between" else moves.Restart())
            elif random.random() < 0.6:
                place = random.randrange(len(game.batch))
                game.play(moves.Draft(place, random.choice(game.batch[place].labels)))
            else:
                game.play(moves.Dispatch())


@pytest.mark.parametrize(("id", "points"), [("sealing-wax", 10), ("march-at-dawn", 0)])
def test_the_estimate_for_guessing_is_what_a_real_guesser_is_given(id, points, capsys):
    pack = week(id)
    guess(opened(pack, id), Random(1), 600 if points else 40)
    assert guessed(pack, pack.level(id), Limits()).points == graded(capsys)["points"] == points


def test_a_guesser_learns_a_series_of_cases_by_starting_over():
    pack = week("the-fourth-general")
    found = guessed(pack, pack.level("the-fourth-general"), Limits())
    assert (found.points, found.wins, found.wins_with_memory) == (10, 0.2, 1)


def test_the_handout_says_what_a_false_claim_costs():
    assert "In three-all, falsely claiming" in course_instructions(week("three-all", "pay-once"), Access())


def test_solve_says_that_an_impossible_stage_is_won_by_a_claim(capsys):
    assert "claim that it is impossible, and answer the cases" in printed(capsys, "solve", "the-fourth-general")


@pytest.mark.parametrize(
    ("id", "stage", "way"),
    [
        (
            "pay-once",
            1,
            "A run fails. This stage is won by a claim: run two different sets of orders that fail",
        ),
        ("urn", 3, "A run fails. This stage is won by failing: it ends with the run after your orders"),
        ("the-voting-urn", 1, "states.\n"),
        ("the-voting-urn", 2, "states. This stage is won by a claim: attack these orders once"),
        ("the-voting-urn", 3, "A run fails. This stage is won by an attack"),
    ],
)
def test_solve_says_how_a_night_is_won_unless_it_is_by_the_orders_listed(id, stage, way, capsys):
    text = printed(capsys, "solve", id).partition(f"stage {stage}: winnable\n")[2]
    because = json.loads(printed(capsys, "solve", id, "--json").splitlines()[stage - 1])["because"]["text"]
    assert text.startswith(f"  {because}\n")
    assert way in f"{because}\n"


def test_pack_reports_what_guessing_earns_and_warns(capsys):
    week("sealing-wax")
    out = printed(capsys, "pack", "week")
    assert "sealing-wax: guessing earns 10 of 10 points\n" in out
    assert "warning: week: guessing earns most of the marks" in out
    record = json.loads(printed(capsys, "pack", "week", "--json"))
    assert (record["random_wins"], record["guessed_points"]) == ({"sealing-wax": 1}, {"sealing-wax": 10})


@pytest.mark.parametrize(
    ("id", "promise"),
    [
        ("sealing-wax", "Wrong answers and undo cost nothing."),
        ("the-order", "In the-order, a wrong decision costs"),
    ],
)
def test_the_handout_says_what_a_wrong_answer_costs(id, promise):
    text = course_instructions(week(id), Access())
    assert promise in text
    assert "without a wrong answer" not in text
    assert "randomised" not in text


def test_the_handout_names_the_levels_whose_cases_are_dealt():
    assert "In three-all, your cases are randomised" in course_instructions(
        week("three-all", "the-order"), Access()
    )


@pytest.mark.parametrize(
    ("points", "total"),
    [("solved = 4\nper_star = 2", "3.33 of 20"), ("solved = 0.1\nper_star = 0.2", "0.23 of 1.4")],
)
def test_a_piped_menu_the_export_and_the_grade_write_the_same_total(points, total, capsys, monkeypatch):
    game = opened(week("sealing-wax", "the-order", points=points), "sealing-wax")
    game.play(moves.Draft(0, "retreat"))
    game.play(moves.Dispatch())
    monkeypatch.setattr("sys.stdin", StringIO("quit\n"))
    assert f"{total} points" in printed(capsys, "play", "week", "--plain", "--student", "ada")
    assert f"Total: {total} points" in printed(capsys, "export", "week", "--student", "ada", "-o", "ada.jsonl")
    assert f"Total: {total}\n" in printed(capsys, "grade", "ada.jsonl", "--levels", "week")


def test_a_copied_file_is_one_case_however_many_levels_it_has(capsys):
    pack = week("sealing-wax", "the-order", "one-of-three")
    for id in pack.ids:
        win(opened(pack, id))
    Path("in").mkdir()
    run(["export", "week", "--student", "ada", "-o", "in/ada.jsonl"])
    Path("in/bob.jsonl").write_text(Path("in/ada.jsonl").read_text("utf-8").replace('"ada"', '"bob"'), "utf-8")
    Path("roster.csv").write_text("id\nada\nbob\n", encoding="utf-8")
    command = ["grade", "in", "--levels", "week", "--roster", "roster.csv", "--decisions", "decisions.csv"]
    assert printed(capsys, *command).count("Total: withheld") == 2
    text = Path("decisions.csv").read_text("utf-8")
    assert (text.count("case-"), text.count("3 levels: same file as")) == (2, 2)
    Path("decisions.csv").write_text(text.replace("\nbob,,", "\nbob,confirmed,"), encoding="utf-8")
    assert [each for each in printed(capsys, *command).splitlines() if "Total" in each] == [
        "  Total: 30 of 30",
        "  Total: 0 of 30",
    ]
