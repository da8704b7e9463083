"""Each student has their own games and progress, even on a shared computer."""

import json
import shutil
import sys
from pathlib import Path
from typing import Any

import pytest

from levels.store.home import Home
from levels.store.recorder import Recorder
from levels.store.records import Students
from levels.store.transcript import Header, read_transcript, transcript_of
from tests.released.data import DATA

DIGEST = "0" * 64
GO = {"move": "dispatch"}
WON = {"move": "end", "won": True, "stars": 2}
RELEASED = DATA["2807cc6"] / "home"


def home_of(folder: Path, student: str = "") -> Home:
    """The folder as a game of this student opens it."""
    home = Home(folder)
    home.student = student
    return home


def play(home: Home, level: str, *moves: dict[str, Any]) -> Recorder:
    recorder = home.begin(Header(level, DIGEST))
    for move in moves:
        recorder.write(move)
    recorder.close()
    return recorder


def test_students_do_not_share_games_or_stars(tmp_path: Path) -> None:
    play(home_of(tmp_path, "dora"), "last-word", GO)
    play(home_of(tmp_path, "dora"), "the-order", GO, WON)
    for other in ("emil", ""):
        progress = home_of(tmp_path, other).progress()
        assert (progress.unfinished, progress.won("the-order"), progress.tried("last-word")) == (
            (),
            False,
            False,
        )
    for spelling in ("dora", " Dora ", "DORA"):
        progress = home_of(tmp_path, spelling).progress()
        assert [left.level_id for left in progress.unfinished] == ["last-word"]
        assert progress.won("the-order")


def test_a_pack_has_its_own_games_and_the_war_room_is_shared(tmp_path: Path) -> None:
    week = Home(tmp_path)
    week.pack = "week-3"
    play(week, "last-word", GO)
    play(week, "war-room", GO)
    assert [left.level_id for left in Home(tmp_path).progress().unfinished] == ["war-room"]
    assert sorted(left.level_id for left in week.progress().unfinished) == ["last-word", "war-room"]
    header = read_transcript(tmp_path / "transcripts" / "last-word-0001.jsonl").header
    assert header.pack == "week-3"


def test_a_student_id_persists_across_launches(tmp_path: Path) -> None:
    assert Home(tmp_path).save_students(Students("ada"))
    game = Home(tmp_path)
    assert game.student == "ada"
    Home(tmp_path).save_students(Students("emil"))
    # A game that is open stays with the one who plays it.
    assert (game.student, Home(tmp_path).student, home_of(tmp_path, "dora").student) == ("ada", "emil", "dora")


def test_each_student_gets_the_one_time_explanations(tmp_path: Path) -> None:
    Home(tmp_path).signs.add("par")
    Home(tmp_path).save_students(Students("ada", "ada"))
    # Ada is the one who has played before.
    assert "par" in Home(tmp_path).signs
    emil = home_of(tmp_path, "Emil")
    assert "par" not in emil.signs
    emil.signs.add("par")
    assert "par" in home_of(tmp_path, "emil").signs
    assert (emil.personal("lesson-end"), Home(tmp_path).personal("lesson-end")) == (
        "emil/lesson-end",
        "ada/lesson-end",
    )


def test_games_without_an_id_belong_to_their_assigned_owner(tmp_path: Path) -> None:
    play(Home(tmp_path), "last-word", GO, WON)
    Home(tmp_path).save_students(Students("ada", "ada"))
    assert Home(tmp_path).progress().won("last-word")
    assert not home_of(tmp_path, "emil").progress().won("last-word")


def test_an_open_window_uses_the_new_id_for_its_next_game(tmp_path: Path) -> None:
    game = Home(tmp_path)
    assert game.student == ""
    Home(tmp_path).save_students(Students("ada", "ada"))
    play(game, "last-word", GO)
    assert read_transcript(tmp_path / "transcripts" / "last-word-0001.jsonl").header.student == "ada"


def test_a_data_folder_from_the_first_release_opens_as_before(tmp_path: Path) -> None:
    shutil.copytree(RELEASED, tmp_path / "home")
    home = Home(tmp_path / "home")
    # All its plays name Ada, so she is the one who played with no id as well.
    assert (home.student, home.progress().won("the-order")) == ("ada", True)
    play(home_of(home.path, "emil"), "the-order", GO)
    assert Home(home.path).student == "ada"
    old = home.transcripts / "rule-forge-0001.jsonl"
    old.write_text(old.read_text(encoding="utf-8").replace('"ada"', '"dora"'), encoding="utf-8")
    several = Home(home.path)
    assert (several.student, several.progress().others) == ("", ("ada", "dora", "emil"))
    assert several.count_plays() == {"ada": 26, "dora": 1, "emil": 1}
    assert not several.progress().won("the-order")


@pytest.mark.parametrize("content", ["{", "[]", '{"student": 3}', '{"student": "ada", "unnamed": []}'])
def test_a_corrupt_file_is_set_aside(tmp_path: Path, content: str) -> None:
    (tmp_path / "student.json").write_text(content, encoding="utf-8")
    home = Home(tmp_path)
    assert home.student == ""
    assert home.warning.endswith("is not valid: it was renamed to student.corrupt-1.json.")


@pytest.mark.skipif(sys.platform == "win32", reason="owners of files as on Unix")
def test_another_users_private_files_cause_no_warning(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    play(Home(tmp_path), "last-word", GO)
    (tmp_path / "transcripts" / "the-order-0001.jsonl").write_text("{", encoding="utf-8")
    assert "cannot be read" in _warning(Home(tmp_path))
    monkeypatch.setattr("os.geteuid", lambda: -1)
    monkeypatch.setattr("os.access", lambda file, mode: False)
    home = Home(tmp_path)
    assert (_warning(home), len(home.progress().unfinished)) == ("", 1)


def _warning(home: Home) -> str:
    home.progress()
    return home.warning


def test_each_game_has_an_id_and_timestamps(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    clock = iter([1_800_000_000.9, 1_800_000_012.0, 1_800_000_005.0, 1_800_000_100.0, 0.0])
    monkeypatch.setattr("time.time", lambda: next(clock))
    home = Home(tmp_path)
    recorder = home.begin(Header("last-word", DIGEST))
    for _ in range(2):
        recorder.write(GO)
    assert recorder.path is not None
    _, again = home.resume(recorder.path)
    again.write(GO)
    first, *moves = recorder.path.read_text(encoding="utf-8").splitlines()
    assert json.loads(first)["began"] == "2027-01-15T08:00:00Z"
    assert len(json.loads(first)["play"]) == 32
    # The clock was set back after the first move.
    assert [json.loads(move)["at"] for move in moves] == [12, 12, 100]
    transcript = read_transcript(recorder.path)
    assert (transcript.times, transcript.moves) == ((12, 12, 100), (GO, GO, GO))
    other = play(Home(tmp_path), "last-word")
    assert other.header.play not in ("", transcript.header.play)


@pytest.mark.parametrize(
    ("key", "value", "why"),
    [
        ("play", "xyz", "“play” is not 32 hexadecimal digits"),
        ("play", 3, "“play” is not 32 hexadecimal digits"),
        ("began", "yesterday", "“began” is not a time such as 2026-12-24T18:30:00Z"),
        ("began", "2026-13-24T18:30:00Z", "“began” is not a time such as 2026-12-24T18:30:00Z"),
        ("pack", ["week-3"], "“pack” is not a valid id"),
    ],
)
def test_an_invalid_header_key_is_reported(key: str, value: object, why: str) -> None:
    line = json.dumps({**json.loads(Header("last-word", DIGEST).line()), key: value}) + "\n"
    with pytest.raises(Exception, match=why):
        transcript_of(line.encode(), "a.jsonl")
