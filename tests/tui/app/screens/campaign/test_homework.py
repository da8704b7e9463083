"""A student's assignment is opened as its own campaign, played, left and submitted."""

from pathlib import Path

import pytest

from levels.course.assignment import assignment_of
from levels.course.homework import select_homework
from levels.course.pack import Pack, open_pack
from levels.format import campaign
from levels.game.opening import replay
from levels.store.home import Home
from levels.store.records import Students
from levels.store.transcript import read_transcripts
from tests.tui.app.screens.player import CampaignScreen, player
from tui.cli.entry import run

pytestmark = pytest.mark.slow

PACK = """\
format = 1
id = "week-3"
title = "Week 3"
order = ["the-order", "last-word", "three-tents"]

[points]
solved = 1
per_star = 1
"""
KEY = b"0123456789abcdef"


@pytest.fixture
def ada(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The assignment of a student who is another general than in the campaign."""
    monkeypatch.chdir(tmp_path)
    (tmp_path / "levels").mkdir()
    (tmp_path / "levels" / "pack.toml").write_text(PACK, encoding="utf-8")
    pack = open_pack(tmp_path / "levels")
    student = next(
        name
        for name in ("ada", "ada2", "ada3", "ada4", "ada5", "ada6", "ada7")
        if _first(pack, name).play_digest != pack.level("the-order").play_digest
    )
    file = tmp_path / "ada.assignment"
    file.write_bytes(assignment_of(pack, KEY, student, "Ada Lovelace"))
    return file


def _first(pack: Pack, student: str):
    from levels.course.assignment import assigned_level

    return assigned_level(pack, "the-order", KEY, student)


async def test_assignment_is_played_and_submitted(ada: Path, tmp_path: Path) -> None:
    pack = open_pack(ada)
    home = tmp_path / "home"
    # The same level, won in the campaign, is no homework.
    async with player(home) as before:
        await before.play("the-order")
        await before.press("a enter")
        assert before.is_over

    async with player(home, pack=pack) as student:
        assert isinstance(student.screen, CampaignScreen)
        assert "Ada Lovelace" in student.shown()
        assert student.sentence == "Nothing is locked: play in any order. You can earn 12 points."
        assert student.footer["e"] == "submit"
        await student.press("e")
        assert "“Week 3” has not been played yet" in student.shown()
        await student.press("enter enter")
        assert "You are L2" in student.shown()
        await student.press("a enter")
        assert student.is_over
        assert student.stars == 3
        await student.press("escape")
        assert student.sentence == "4 of 12 points so far. e saves your submission."
        await student.play("last-word")
        await student.press("space")
        await student.press("escape e")
        shown = student.shown()
        assert "The order: solved, 3 of 3 stars" in shown
        assert "The last word: not" in shown
        assert "Three tents: not started" in shown
        await student.press("enter")

    file = tmp_path / f"week-3-{pack.student}.jsonl"
    plays = read_transcripts(file)
    assert [(play.header.level, play.header.student, play.header.pack) for play in plays] == [
        ("the-order", pack.student, "week-3"),
        ("last-word", pack.student, "week-3"),
    ]
    assert replay(plays[0], pack.level("the-order")).won
    # The campaign has its own progress, and marks nothing as new because of the homework.
    async with player(home) as after:
        assert after.app.home.progress().won("the-order")
        assert not after.app.home.progress().tried("last-word")
        assert "new" not in after.shown().split()


async def test_a_browser_downloads_no_submission_without_an_id(ada, tmp_path, monkeypatch) -> None:
    monkeypatch.setattr("tui.app.screens.campaign.hand_in.IN_BROWSER", True)
    async with player(tmp_path / "home", pack=open_pack(tmp_path / "levels")) as student:
        await student.press("enter a enter escape e")
        assert (student.says("A submission needs your ID."), [*tmp_path.glob("*.jsonl")]) == (True, [])
        student.app.home.save_students(Students("ada", "ada"))
        await student.press("enter e")
        assert [file.name for file in tmp_path.glob("*.jsonl")] == ["week-3-ada.jsonl"]


def test_plain_mode_and_export(ada: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys) -> None:
    from io import StringIO

    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    monkeypatch.setattr("sys.stdin", StringIO("1\n1\ndispatch\n4\n"))
    assert run(["play", "ada.assignment", "--plain"]) == 0
    told = capsys.readouterr().out
    assert told.startswith("Week 3 · Ada Lovelace\n")
    assert "4  save your submission" in told
    assert "question of the day" not in told
    (tmp_path / "elsewhere").mkdir()
    monkeypatch.chdir(tmp_path / "elsewhere")
    # Without a name it is what was played last.
    assert run(["export"]) == 0
    told = capsys.readouterr().out
    assert "The order: solved" in told
    assert "Three tents: not started" in told
    student = open_pack(ada).student
    assert f"week-3-{student}.jsonl: 1 attempt at Week 3 by {student}. Submit this file." in told
    # A later hand-in replaces the earlier one; other files, and those of others, are left alone.
    assert run(["export", str(ada)]) == 0
    assert run(["export", str(ada), "-o", "mine.jsonl"]) == 0
    assert run(["export", str(ada), "-o", "mine.jsonl"]) == 0
    Path("mine.jsonl").write_text(Path("mine.jsonl").read_text().replace(f'"{student}"', '"bob"'))
    assert run(["export", str(ada), "-o", "mine.jsonl"]) == 2
    Path(f"week-3-{student}.jsonl").write_text("my notes")
    assert run(["export"]) == 2
    assert "already exists; nothing was written" in capsys.readouterr().err
    assert run(["export", str(ada), "--student", "bob"]) == 2
    assert f"this assignment is for {student}, not bob" in capsys.readouterr().err


def test_export_says_what_is_missing(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys) -> None:
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    assert run(["export"]) == 2
    assert "specify what to export: strategikon export PACK" in capsys.readouterr().err
    home = Home(tmp_path / "home")
    home.save_settings({"homework": str(tmp_path / "gone.assignment")})
    assert run(["export"]) == 2
    assert "if it has moved, run: strategikon export FILE" in capsys.readouterr().err
    assert campaign.shipped().title == ""


@pytest.mark.soak
async def test_packs_of_two_courses_may_have_the_same_id(ada: Path, tmp_path: Path) -> None:
    async with player(tmp_path / "home", pack=open_pack(ada)) as student:
        await student.play("the-order")
        await student.press("a enter")
        assert student.stars == 3
    (other := tmp_path / "other").mkdir()
    (other / "pack.toml").write_text(PACK, encoding="utf-8")
    pack = open_pack(other)
    home = Home(tmp_path / "home")
    home.student = open_pack(ada).student
    select_homework(home, pack)
    assert not home.progress().tried("the-order")
    select_homework(home, open_pack(ada))
    assert home.progress().won("the-order")
