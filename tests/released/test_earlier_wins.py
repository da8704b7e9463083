"""No mark that a release gave (see `record_rules.py`) falls in silence, and nobody is accused of it."""

import json
from pathlib import Path

import pytest

from levels.course.grading.platforms.platform_runs import PACK, grade_submission
from levels.course.pack import open_pack
from levels.course.publishing import public_pack
from levels.format.load import loads
from levels.game import moves
from levels.game.opening import open_session, resume
from levels.store.home import Home
from levels.typed.puzzle import typed_puzzle_file
from tests.levels.typed.doorbell import STARTER
from tests.released.data import in_every_release
from tests.released.record_rules import CASES, ONCE, host, level_text, write_pack
from tui.cli.entry import run

RECORDED = {
    f"{file.parent.name}/{name}": case
    for file in in_every_release("rules.json")
    for name, case in json.loads(file.read_text("utf-8")).items()
}
DISPUTED = "7be87469/values-compared"


@pytest.fixture(autouse=True)
def desk(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))


def submitted(id, format=None):
    """Writes the game and its pack, and returns the level."""
    Path("ada.jsonl").write_text(RECORDED[id]["game"], encoding="utf-8")
    return write_pack(Path("week"), format or RECORDED[id]["format"], CASES[id.split("/")[1]][0]).levels[0]


def graded(capsys, *options):
    capsys.readouterr()
    run(["grade", "ada.jsonl", "--levels", "week", "--roster", "class.csv", "--json", *options])
    return [json.loads(line) for line in capsys.readouterr().out.splitlines()]


@pytest.mark.replays(*in_every_release("rules.json"))
@pytest.mark.parametrize("id", RECORDED)
def test_a_submission_keeps_its_mark_or_the_lecturer_decides(id, capsys):
    level, earned = submitted(id), RECORDED[id]["mark"]
    Path("class.csv").write_text("id\nada\n")
    *disputes, row = graded(capsys, "--decisions", "decisions.csv")
    assert row["verdict"] in ("ok", "unfinished")
    resume("ada.jsonl", level, Home(Path("home")))
    if not disputes:
        assert row["total"] == earned["points"]
        return
    (dispute,), undecided = disputes, Path("decisions.csv").read_text("utf-8")
    assert (dispute["verdict"], row["total"], row["total_status"]) == ("disputed", None, "withheld")
    assert dispute["reason"].endswith(f" {earned['points']}, and today's judge gives {row['points']}")
    kind = "old-game" if " earned up" in dispute["reason"] else "enemy"
    for decided, total in (
        (undecided.replace("\nada,,", "\nada,accepted,"), earned["points"]),
        (undecided.replace("\nada,,", "\nada,confirmed,"), row["points"]),
        (
            f"{undecided}all,accepted,,,,,case-{kind}\n",
            earned["points"],
        ),
    ):
        Path("decisions.csv").write_text(decided, "utf-8")
        assert graded(capsys, "--decisions", "decisions.csv")[-1]["total"] == total


def test_the_rule_holds_in_the_last_format_of_another_judge(capsys):
    submitted(DISPUTED, 9)
    Path("class.csv").write_text("id\nada\n")
    assert [row["verdict"] for row in graded(capsys)] == ["disputed", "unfinished"]


@pytest.mark.parametrize(("format", "keeps_failure"), [(10, True), (10, False), (9, True)])
def test_a_win_that_no_release_can_have_recorded_is_edited_and_never_paid(format, keeps_failure, capsys):
    level, home = write_pack(Path("week"), format, CASES["values-compared"][0]).levels[0], Home(Path("home"))
    home.pack = level.dealer
    game = open_session(level, student="ada", home=home)
    game.play(moves.Write(host("if d[1] == 3: open()")))
    game.play(moves.Dispatch())
    lines = next(Path("home/transcripts").iterdir()).read_text("utf-8").splitlines()
    assert "# saved result" in lines[-1]
    forged = [*lines[: None if keeps_failure else -1], '{"move":"end","won":true,"stars":3}']
    Path("ada.jsonl").write_text("\n".join(forged) + "\n", "utf-8")
    Path("class.csv").write_text("id\nada\n")
    Path("decisions.csv").write_text("student,decision,case\nall,accepted,case-enemy\n")
    (row,) = graded(capsys, "--decisions", "decisions.csv")
    assert (row["verdict"], row["solved"], row["total"]) == ("edited", False, None)


def test_the_lecturer_is_told_which_word_gives_which_figure(capsys):
    submitted(DISPUTED)
    Path("class.csv").write_text("id\nada\n")
    graded(capsys, "--decisions", "decisions.csv")
    advice = "earned 10, and today's judge gives 0. Write accepted for the first figure, or confirmed for the"
    assert advice in Path("decisions.csv").read_text("utf-8")


def test_an_autograder_says_that_the_mark_is_not_final():
    submitted(DISPUTED)
    Path("grader").mkdir()
    Path("grader", PACK).write_bytes(public_pack(open_pack("week")))
    scores, notes = grade_submission(Path("grader"), Path("ada.jsonl"), [])
    assert (scores[0][3], "this is not your final mark" in notes[0]) == (0, True)
    assert "earned 10, and today's judge gives 0" in notes[1]


def test_a_text_that_is_refused_after_a_win_stays_refused():
    level, home = loads(level_text()), Home(Path("home"))
    game = open_session(level, home=home)
    for text in (host("open()"), host(*ONCE)):
        game.play(moves.Write(text))
        game.play(moves.Dispatch())
    assert resume(*home.plays(), level, home).run.now.last.mistake


def test_a_protocol_that_was_shared_in_the_old_language_is_still_a_puzzle():
    text = STARTER.replace("open()", "if {1: 2}.values() == [2]: open()")
    assert typed_puzzle_file(loads(level_text()), text, "a friend", "Dare")["night"][0]["par"] == 1
