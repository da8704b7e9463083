"""Loading a progress file merges it with what is there, and loses nothing."""

import json
import os
from pathlib import Path

import pytest

from levels.store.backup import BackupError, load_backup, save_backup
from levels.store.home import Home
from levels.store.records import Students
from levels.store.transcript import Header, move_line

GAME = "transcripts/gate-0001.jsonl"


def game(play: str, *moves: str) -> str:
    return Header("gate", "0" * 64, play=play * 32).line() + "".join(
        move_line({"move": each}) for each in moves
    )


def folder(path: Path, files: dict[str, str]) -> Path:
    for name, text in files.items():
        (path / name).parent.mkdir(parents=True, exist_ok=True)
        (path / name).write_bytes(text.encode())
    return path


def copy(source: Path, target: Path, encoding: str = "utf-8") -> int:
    return load_backup(target, "saved.json", save_backup(source).encode(encoding)).games


SHORT, LONG, FORK, OTHER = game("a", "hint"), game("a", "hint", "undo"), game("a", "next"), game("b", "hint")


@pytest.mark.parametrize(
    ("local", "loaded", "kept"),
    [(SHORT, LONG, [LONG]), (LONG, SHORT, [LONG]), (LONG, FORK, [LONG, FORK]), (SHORT, OTHER, [SHORT, OTHER])],
    ids=["longer", "shorter", "forked", "other"],
)
def test_no_move_is_lost_or_duplicated(tmp_path: Path, local: str, loaded: str, kept: list[str]) -> None:
    here, there = folder(tmp_path / "a", {GAME: local}), folder(tmp_path / "b", {GAME: loaded})
    assert [copy(there, here), copy(there, here)] == [int(kept != [local]), 0]
    assert [file.read_text() for file in Home(here).plays()] == kept


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_new_folder_gets_the_same_files_and_times(tmp_path: Path, encoding: str) -> None:
    there = folder(tmp_path / "b", {GAME: LONG})
    os.utime(there / GAME, (1000, 1000))
    copy(there, tmp_path / "a", encoding)
    assert save_backup(tmp_path / "a") == save_backup(there)


@pytest.mark.parametrize(("saved_at", "current", "other"), [(2000, "theirs", "mine"), (500, "mine", "theirs")])
def test_the_newer_draft_is_shown_and_the_older_is_kept(tmp_path, saved_at, current, other):
    here = folder(tmp_path / "a", {"drafts/road.txt": "mine"})
    there = folder(tmp_path / "b", {"drafts/road.txt": "theirs", "drafts/treaty.txt": "new"})
    os.utime(here / "drafts/road.txt", (1000, 1000))
    os.utime(there / "drafts/road.txt", (saved_at, saved_at))
    loaded = load_backup(here, "saved.json", save_backup(there).encode())
    assert (loaded.drafts, loaded.older_drafts) == ((2, 0) if current == "theirs" else (1, 1))
    assert [Home(here).draft(level).changed() for level in ("road", "treaty")] == [current, "new"]
    copy(there, here)
    assert Home(here).draft("road").copies() == {"road.copy-1.txt": other}


def test_the_better_stars_of_an_attack_are_kept(tmp_path):
    here = folder(tmp_path / "a", {"settings.json": '{"path-attacks": "bad-sensor:1 hung-vote:3"}'})
    copy(folder(tmp_path / "b", {"settings.json": '{"path-attacks": "bad-sensor:3 hung-vote:2"}'}), here)
    assert Home(here).settings == {"path-attacks": "bad-sensor:3 hung-vote:3"}


def test_other_files_are_merged(tmp_path: Path) -> None:
    for name in "ab":
        files = {
            "settings.json": json.dumps({"theme": name, name: 1}),
            "sent-letters.json": json.dumps({"letters": [name]}),
        }
        folder(tmp_path / name, files | {"signs.txt": name, "homework/week.pack": name})
    copy(tmp_path / "b", here := tmp_path / "a")
    assert Home(here).settings == {"theme": "a", "a": 1, "b": 1}
    assert json.loads((here / "sent-letters.json").read_text()) == {"letters": ["b", "a"]}
    assert (here / "signs.txt").read_text() == "a\nb\n"
    assert sorted(file.read_text() for file in here.glob("homework/*")) == ["a", "b"]


def test_games_without_an_id_keep_their_owner(tmp_path: Path) -> None:
    for name, text in (("ada", SHORT), ("bob", OTHER)):
        Home(folder(tmp_path / name, {GAME: text})).save_students(Students(name, name))
    copy(tmp_path / "bob", tmp_path / "ada")
    home = Home(tmp_path / "ada")
    assert (home.student, home.count_plays()) == ("ada", {"": 1, "bob": 1})


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("strategikon-progress", "recipe", "is not a progress file"),
        ('"format": 1', '"format": 2', "is from a newer version"),
        ("}", "", "is damaged"),
        ('"base64": "', '"base64": "!', "is damaged"),
        ("transcripts/", "transcripts/../", "is damaged"),
    ],
)
def test_an_invalid_file_changes_nothing(tmp_path: Path, old: str, new: str, message: str) -> None:
    text = save_backup(folder(tmp_path / "b", {"signs.txt": "seal", GAME: LONG})).replace(old, new)
    with pytest.raises(BackupError, match=f"saved.json {message}"):
        load_backup(tmp_path / "a", "saved.json", text.encode())
    assert not (tmp_path / "a").exists()
