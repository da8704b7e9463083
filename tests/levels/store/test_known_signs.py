"""Explained symbols are remembered in the data folder, even if it is damaged or unwritable."""

import os
from pathlib import Path

import pytest

from levels.store.home import Home


def test_explained_symbols_are_remembered_per_data_folder(tmp_path: Path) -> None:
    Home(tmp_path / "ada").signs.add("†/body")
    assert "†/body" in Home(tmp_path / "ada").signs
    assert "†/body" not in Home(tmp_path / "ben").signs


def test_two_windows_keep_each_others_entries(tmp_path: Path) -> None:
    one, other = Home(tmp_path), Home(tmp_path)
    assert "par" not in one.signs
    assert "par" not in other.signs
    one.signs.add("par")
    other.signs.add("tie")
    signs = Home(tmp_path).signs
    assert "par" in signs
    assert "tie" in signs


@pytest.mark.parametrize(
    "raw",
    [
        "par\r\n†/body\r\n".encode(),
        "\ufeffpar\n†/body".encode(),
        "par\n†/body\n".encode("utf-16"),
        b"\xff\x00broken\npar\n" + "†/body".encode(),
    ],
    ids=["saved by Windows", "byte-order mark", "UTF-16", "a damaged line"],
)
def test_a_damaged_file_loses_only_what_is_damaged(tmp_path: Path, raw: bytes) -> None:
    (tmp_path / "signs.txt").write_bytes(raw)
    signs = Home(tmp_path).signs
    assert "par" in signs
    signs.add("tie")
    again = Home(tmp_path).signs
    assert all(id in again for id in ("par", "†/body", "tie"))


def test_unsaved_entries_last_for_the_session(tmp_path: Path) -> None:
    blocked = tmp_path / "a file"
    blocked.write_text("not a folder")
    home = Home(blocked)
    home.signs.add("par")
    assert "par" in home.signs
    assert home.warning.endswith("is not a folder: nothing will be saved.")
    assert blocked.read_text() == "not a folder"


def test_a_failed_save_is_retried(tmp_path: Path) -> None:
    home = Home(tmp_path / "later")
    (tmp_path / "later").write_text("")
    home.signs.add("par")
    os.remove(tmp_path / "later")
    home.signs.add("tie")
    assert "par" in Home(tmp_path / "later").signs


def test_a_folder_in_place_of_the_file_is_left_alone(tmp_path: Path) -> None:
    (tmp_path / "signs.txt").mkdir()
    home = Home(tmp_path)
    home.signs.add("par")
    assert "par" in home.signs
    assert home.warning == f"{tmp_path / 'signs.txt'} is a folder, not a file."
