"""A room survives a restart of the host."""

import errno
import os
from pathlib import Path
from random import Random

import pytest

from levels.lecture.room.lecture import SaveError, restore, save
from tests.levels.lecture.room.halls import answer_at_random, finish, hall


@pytest.fixture
def path(tmp_path):
    return tmp_path / "home" / "room.json"


@pytest.mark.parametrize("signed", [False, True])
def test_a_game_restored_in_any_phase_carries_on_as_the_original(path, signed):
    room, tokens = hall(11)
    room.begin(3)
    finish(room)
    room.begin(4, signed)
    random = Random(3)
    for _ in range(4):
        answer_at_random(room, tokens[:9] if room.waiting else [], random)
        save(room, path)
        copy = restore(path)
        assert (copy.code, copy.connected) == (room.code, 0)
        assert all(copy.view(copy.join("", token)) == room.view(token) for token in tokens)
        room.advance()
        copy.advance()
        assert all(copy.view(token) == room.view(token) for token in tokens)
        assert (copy.results, copy.players) == (room.results, room.players)


def test_a_poll_is_restored_from_a_private_file(path):
    assert restore(path) is None
    room, (token,) = hall(1)
    room.ask("Ελλάς?", ["Yes", "No"])
    room.answer(token, room.step, [1])
    save(room, path)
    assert (restore(path).votes, restore(path).view(token)) == ((0, 1), room.view(token))
    assert os.name == "nt" or path.stat().st_mode & 0o777 == 0o600


def test_a_damaged_file_gives_a_message_and_is_left_alone(path):
    save(hall(3)[0], path)
    good = path.read_bytes()
    for bad in (
        b"",
        b"[]",
        b"{}",
        b"null",
        b"\xff",
        b"[" * 10**5,
        good[:-9],
        good.replace(b"lobby", b"result"),
    ):
        path.write_bytes(bad)
        with pytest.raises(SaveError, match=r"room\.json: the saved room is damaged\. Move or delete it"):
            restore(path)
        assert path.read_bytes() == bad
    path.write_text('{"format": 2}')
    with pytest.raises(SaveError, match="newer version"):
        restore(path)
    with pytest.raises(SaveError, match="is a folder"):
        restore(path.parent)


def test_a_full_disk_keeps_the_previous_save(path, monkeypatch):
    def write_half(file, content):
        with file.open("wb") as stream:
            stream.write(content[: len(content) // 2])
        raise OSError(errno.ENOSPC, "No space left on device")

    room, _ = hall(3)
    save(room, path)
    room.begin(3)
    monkeypatch.setattr(Path, "write_bytes", write_half)
    with pytest.raises(SaveError, match="no space left on device"):
        save(room, path)
    assert restore(path).phase == "lobby"
    assert list(path.parent.iterdir()) == [path]


def test_last_weeks_room_opens_in_the_lobby(tmp_path):
    room, _ = hall(5)
    room.begin(3)
    finish(room)
    save(room, file := tmp_path / "room.json")
    os.utime(file, (file.stat().st_mtime - 7 * 86400,) * 2)
    later = restore(file)
    assert (later.code, later.phase, later.results) == (room.code, "lobby", [])


def test_a_short_code_lasts_for_its_lecture_and_its_phones_stay_joined_afterwards(path):
    room, (token,) = hall(1)
    room.code = "TENT"
    save(room, path)
    assert restore(path).join("tent")
    os.utime(path, (path.stat().st_mtime - 86400,) * 2)
    later = restore(path)
    assert (len(later.code), later.join("TENT", token)) == (8, token)
