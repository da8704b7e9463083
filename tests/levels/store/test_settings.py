"""Settings with two windows open, and when saving fails."""

import json
from pathlib import Path

import pytest

from levels.store.home import Home


def change(home: Home, **settings: str | bool) -> None:
    home.save_settings({**home.settings, **settings})


def test_two_windows_do_not_undo_each_others_changes(tmp_path: Path) -> None:
    change(Home(tmp_path), theme="night", ascii=False, motion=True)
    one, other = Home(tmp_path), Home(tmp_path)
    assert one.settings == other.settings
    change(one, theme="parchment")
    change(other, ascii=True)
    without_motion = {name: value for name, value in one.settings.items() if name != "motion"}
    one.save_settings(without_motion)
    expected = {"theme": "parchment", "ascii": True}
    assert json.loads((tmp_path / "settings.json").read_text(encoding="utf-8")) == expected
    assert one.settings == expected
    # The last change of the same setting counts.
    change(other, theme="contrast")
    assert Home(tmp_path).settings["theme"] == "contrast"


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_settings_saved_by_a_windows_editor_load(tmp_path: Path, encoding: str) -> None:
    text = '{\r\n  "theme": "parchment"\r\n}\r\n\r\n'
    (tmp_path / "settings.json").write_bytes(text.encode(encoding))
    home = Home(tmp_path)
    assert (home.settings, home.warning) == ({"theme": "parchment"}, "")


def test_unsaved_settings_last_for_the_session(tmp_path: Path) -> None:
    blocked = tmp_path / "file"
    blocked.write_text("no folder", encoding="utf-8")
    home = Home(blocked)
    change(home, theme="parchment")
    change(home, ascii=True)
    assert home.settings == {"theme": "parchment", "ascii": True}
