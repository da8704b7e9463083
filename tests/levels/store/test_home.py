"""A player's data folder: derived progress and error handling."""

import errno
import json
import os
from pathlib import Path
from typing import Any

import pytest

import levels.format.io.files
from levels.store.home import Home
from levels.store.recorder import Busy
from levels.store.transcript import TranscriptError
from tests.levels.store.home_helpers import DIGEST, GO, WON, play

LOST = {"move": "end", "won": False, "stars": 0}


@pytest.fixture
def home(tmp_path: Path) -> Home:
    return Home(tmp_path / "home")


def again(home: Home) -> Home:
    """The same folder after the game was started anew."""
    return Home(home.path)


def test_an_empty_home_is_valid_and_creates_no_folder(home: Home) -> None:
    progress = home.progress()
    assert (progress.won("last-word"), progress.stars("last-word"), progress.unfinished) == (False, 0, ())
    assert home.settings == {}
    assert home.warning == ""
    assert not home.path.exists()


def test_progress_records_wins_and_best_results(home: Home) -> None:
    play(home, "last-word", GO, LOST, {"move": "undo"}, WON).close()
    best = play(home, "last-word", GO, {**WON, "stars": 3})
    play(home, "three-all", GO, LOST).close()
    for progress in (home.progress(), again(home).progress()):
        assert (progress.won("last-word"), progress.stars("last-word")) == (True, 3)
        assert progress.best("last-word") == best.path
        assert (progress.won("three-all"), progress.best("three-all")) == (False, None)
        assert progress.unfinished == ()


def test_each_game_has_its_own_file(home: Home) -> None:
    names = [play(home, "last-word", GO).path for _ in range(3)]
    names.append(play(again(home), "last-word", GO).path)
    assert [path.name for path in names if path] == [f"last-word-000{n}.jsonl" for n in (1, 2, 3, 4)]


def test_unfinished_games_resume_at_the_same_move(home: Home) -> None:
    play(home, "last-word", GO, GO, {"move": "restart"}, GO).close()
    play(home, "the-order", GO, WON).close()
    play(home, "three-all", GO, {"move": "restart"}).close()
    begun_again, unfinished = again(home).progress().unfinished
    assert (begun_again.level_id, begun_again.moves) == ("three-all", 1)
    assert (unfinished.level_id, unfinished.moves, unfinished.header.digest) == ("last-word", 3, DIGEST)
    later = again(home)
    transcript, recorder = later.resume(unfinished.path)
    assert len(transcript.moves) == 4
    recorder.write(WON)
    assert [play.level_id for play in later.progress().unfinished] == ["three-all"]
    assert later.progress().won("last-word")


def test_a_game_open_in_another_window_cannot_be_resumed(home: Home) -> None:
    other = again(home)
    recorder = play(other, "last-word", GO)
    assert home.progress().unfinished == ()
    assert recorder.path is not None
    with pytest.raises(Busy):
        home.resume(recorder.path)
    recorder.close()
    assert len(home.progress().unfinished) == 1


def test_a_game_left_in_this_window_can_be_resumed(home: Home) -> None:
    left = play(home, "last-word", GO)
    (unfinished,) = home.progress().unfinished
    _, recorder = home.resume(unfinished.path)
    recorder.write(GO)
    left.write({"move": "undo"})
    assert len(home.resume(unfinished.path)[0].moves) == 2


def test_a_missing_cache_is_rebuilt(home: Home) -> None:
    play(home, "last-word", GO, WON).close()
    home.progress()
    cache = home.path / "progress.json"
    content = cache.read_text(encoding="utf-8")
    cache.unlink()
    assert again(home).progress().stars("last-word") == 2
    assert cache.read_text(encoding="utf-8") == content


def test_the_cache_avoids_rereading_unchanged_files(home: Home, monkeypatch: pytest.MonkeyPatch) -> None:
    play(home, "last-word", GO, WON).close()
    home.progress()
    monkeypatch.setattr("levels.store.saved_games.read_transcript", lambda file: pytest.fail(f"read {file}"))
    assert again(home).progress().won("last-word")


@pytest.mark.parametrize(
    "content",
    [
        b"{",
        b"[]",
        b"\xff",
        b"",
        b"null",
        b"[" * 100_000,
        b'{"plays": 3}',
        b'{"plays": {"a": {}}}',
        b'{"plays": {"a": {"stamp": [1, 2], "header": ["\\u001b", "", 0, "", 1], '
        b'"moves": 0, "ended": true, "won": true, "stars": 3}}}',
        b'{"plays": {"a": {"stamp": [1, 2], "header": ["a", "", 0, "", 1], '
        b'"moves": 0, "ended": true, "won": true, "stars": 9}}}',
    ],
)
def test_a_corrupt_cache_is_set_aside_and_rebuilt(home: Home, content: bytes) -> None:
    play(home, "last-word", GO, WON).close()
    cache = home.path / "progress.json"
    cache.write_bytes(content)
    later = again(home)
    assert later.progress().stars("last-word") == 2
    assert later.warning.endswith("is not valid: it was renamed to progress.corrupt-1.json.")
    assert (home.path / "progress.corrupt-1.json").read_bytes() == content
    assert again(home).progress().won("last-word")


def test_corrupt_settings_are_backed_up_under_unique_names(home: Home) -> None:
    home.path.mkdir()
    for number in (1, 2):
        (home.path / "settings.json").write_text(f"corrupt {number}", encoding="utf-8")
        later = again(home)
        later.save_settings({"theme": "day"})
        assert f"renamed to settings.corrupt-{number}.json" in later.warning
        assert (home.path / f"settings.corrupt-{number}.json").read_text(
            encoding="utf-8"
        ) == f"corrupt {number}"
        assert again(home).settings == {"theme": "day"}


def test_settings_round_trip_and_are_sanitized(home: Home) -> None:
    home.save_settings({"theme": "night", "ascii": True, "motion": None})
    assert again(home).settings == {"theme": "night", "ascii": True, "motion": None}
    (home.path / "settings.json").write_text(
        '{"theme": "\\u001b[31m", "of-tomorrow": 1, "list": []}', encoding="utf-8"
    )
    assert again(home).settings == {"theme": "[31m", "of-tomorrow": 1}
    copy = home.settings
    copy["theme"] = "x"
    assert home.settings["theme"] == "night"


def test_an_unreadable_game_is_reported_and_left_alone(home: Home) -> None:
    play(home, "last-word", GO, WON).close()
    bad = home.transcripts / "bad.jsonl"
    bad.write_bytes(b"\x1b[2J\n\n")
    (home.transcripts / "empty.jsonl").touch()
    (home.transcripts / "notes.txt").write_text("no play", encoding="utf-8")
    later = again(home)
    assert later.progress().won("last-word")
    assert "A saved game cannot be read: " in later.warning
    assert "bad.jsonl:1: this line is not a JSON object." in later.warning
    assert bad.read_bytes() == b"\x1b[2J\n\n"
    with pytest.raises(TranscriptError):
        later.resume(bad)


def test_a_file_where_the_folder_should_be(tmp_path: Path) -> None:
    (tmp_path / "home").write_text("precious", encoding="utf-8")
    home = Home(tmp_path / "home")
    assert home.progress().unfinished == ()
    assert "is not a folder: nothing will be saved." in home.warning
    assert home.settings == {}
    home.save_settings({"theme": "day"})
    assert home.settings == {"theme": "day"}
    recorder = play(home, "last-word", GO)
    assert "is not a folder" in recorder.warning
    assert home.warning == recorder.warning
    assert (tmp_path / "home").read_text(encoding="utf-8") == "precious"


def refuse(code: int) -> Any:
    def denied(*_: object, **__: object) -> None:
        raise OSError(code, os.strerror(code))

    return denied


def test_a_read_only_folder(home: Home, monkeypatch: pytest.MonkeyPatch) -> None:
    play(home, "last-word", GO).close()
    later = again(home)
    monkeypatch.setattr("levels.store.recorder.os.open", refuse(errno.EROFS))
    transcript, recorder = later.resume(home.transcripts / "last-word-0001.jsonl")
    assert len(transcript.moves) == 1
    recorder.write(WON)
    assert later.warning == "This game is not being saved: read-only file system."
    monkeypatch.setattr(levels.format.io.files.os, "replace", refuse(errno.EROFS))
    later.save_settings({"theme": "day"})
    assert later.settings == {"theme": "day"}
    assert not list(home.path.glob("*.tmp"))


def test_a_full_disk_leaves_the_old_settings_intact(home: Home, monkeypatch: pytest.MonkeyPatch) -> None:
    home.save_settings({"theme": "night"})
    later = again(home)
    monkeypatch.setattr(Path, "write_bytes", refuse(errno.ENOSPC))
    later.save_settings({"theme": "day"})
    assert later.warning == "Your settings are not being saved: no space left on device."
    monkeypatch.undo()
    assert json.loads((home.path / "settings.json").read_text(encoding="utf-8")) == {"theme": "night"}
    assert [file.name for file in home.path.iterdir()] == ["settings.json"]


def test_a_file_that_cannot_be_read_or_moved_is_not_overwritten(
    home: Home, monkeypatch: pytest.MonkeyPatch
) -> None:
    home.path.mkdir()
    (home.path / "settings.json").write_text("corrupt", encoding="utf-8")
    monkeypatch.setattr(levels.format.io.files.os, "link", refuse(errno.EPERM))
    monkeypatch.setattr(levels.format.io.files.os, "rename", refuse(errno.EPERM))
    home.save_settings({"theme": "day"})
    assert home.warning.endswith("is not valid: and it cannot be renamed.")
    assert (home.path / "settings.json").read_text(encoding="utf-8") == "corrupt"


def test_a_file_system_without_links(home: Home, monkeypatch: pytest.MonkeyPatch) -> None:
    home.path.mkdir()
    (home.path / "settings.json").write_text("corrupt", encoding="utf-8")
    monkeypatch.setattr(levels.format.io.files.os, "link", refuse(errno.EPERM))
    assert home.settings == {}
    assert (home.path / "settings.corrupt-1.json").read_text(encoding="utf-8") == "corrupt"


def test_the_data_folder_can_be_configured(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "x"))
    assert Home.default().path == tmp_path / "x"
    monkeypatch.delenv("STRATEGIKON_HOME")
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "data"))
    assert "strategikon" in str(Home.default().path)


@pytest.mark.parametrize("named", ["~/plays", "~nobody-of-that-name/plays"])
def test_a_tilde_expands_to_the_home_folder(
    named: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for variable in ("HOME", "USERPROFILE"):
        monkeypatch.setenv(variable, str(tmp_path))
    monkeypatch.setenv("STRATEGIKON_HOME", named)
    home = Home.default()
    if named.startswith("~/"):
        assert home.path == tmp_path / "plays"
    else:
        assert home.warning == f"Nothing will be saved: the home folder in {named} is not known."


@pytest.mark.skipif(os.name == "nt", reason="Windows knows the folder of every user")
def test_without_a_home_folder_the_game_runs_without_saving(monkeypatch: pytest.MonkeyPatch) -> None:
    for variable in ("STRATEGIKON_HOME", "XDG_DATA_HOME", "HOME"):
        monkeypatch.delenv(variable, raising=False)
    monkeypatch.setattr(os, "getuid", lambda: 2**31 - 5)
    home = Home.default()
    assert home.warning.startswith("Nothing will be saved: there is no home folder")
    assert home.progress().unfinished == ()
    home.save_settings({"theme": "day"})
    assert home.settings == {"theme": "day"}
    kept = play(home, "last-word", GO)
    assert kept.path is None
    assert home.warning.startswith("This game is not being saved: there is no home folder")
