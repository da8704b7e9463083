"""A player's work is saved as soon as that is possible, and nothing hides it in silence."""

import errno
import gc
import os
from pathlib import Path

import pytest

from levels.format.io.text_encoding import decode
from levels.game.opening import open_session
from levels.store import recorder
from levels.store.home import Home
from levels.store.transcript import Header, read_transcript
from tests.levels.course.grading.plays import play, shipped, win


def full(*_):
    raise OSError(errno.ENOSPC, "No space left on device")


def test_what_could_not_be_saved_is_saved_on_leaving(tmp_path, monkeypatch):
    home = Home(tmp_path)
    with monkeypatch.context() as disk:
        disk.setattr(os, "write", full)
        disk.setattr(Path, "write_bytes", full)
        win(open_session(shipped("the-order"), home=home))
        home.draft("treaty").save("# mine")
        home.save_settings({"theme": "parchment"})
        gc.collect()  # The player has left the level.
        assert "no space left" in home.save_again()
    assert home.save_again() == ""
    later = Home(tmp_path)
    assert later.progress().stars("the-order") == 3
    assert (later.draft("treaty").changed(), later.settings) == ("# mine", {"theme": "parchment"})


def test_a_game_stops_being_saved_before_its_file_is_too_large_to_read(tmp_path, monkeypatch):
    monkeypatch.setattr(recorder, "MAX_BYTES", 1000)
    home = Home(tmp_path)
    game = home.begin(Header("treaty", "0" * 64))
    for text in ("short", "long" * 300, "short"):
        game.write({"move": "write", "text": text})
    assert ("Only the first" in home.warning, len(read_transcript(game.path).moves)) == (True, 1)


def test_every_damaged_file_is_reported(tmp_path):
    names = ["settings.json", "student.json", "progress.json", *(f"transcripts/a-{n}.jsonl" for n in range(9))]
    (tmp_path / "transcripts").mkdir()
    for name in names:
        (tmp_path / name).write_text('{"format": 1, "stu\n', "utf-8")
    home = Home(tmp_path)
    assert (home.progress().earned, home.settings) == ({}, {})
    assert [name for name in names if Path(name).name not in home.warning] == []


@pytest.mark.soak
def test_no_number_of_games_hides_a_win(tmp_path):
    (folder := tmp_path / "transcripts").mkdir()
    for number in range(20_001):
        (folder / f"a-{number}.jsonl").write_text(Header("a", "0" * 64).line(), "utf-8")
    (folder / "the-order-0001.jsonl").write_text(play(shipped("the-order")), "utf-8")
    assert Home(tmp_path).progress().won("the-order")


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "cp1252"])
@pytest.mark.parametrize(
    "text", ["id,name\r\nc,Cleo Özdemir\r\n", "# coding: latin-1 “é”\nx = 1\n", "run a\nquit\n"]
)
def test_text_is_read_however_it_was_saved(encoding, text):
    assert decode(text.encode(encoding)) == text
