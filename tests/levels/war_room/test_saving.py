"""A setting saved as a level passes `strategikon check`."""

import io
from pathlib import Path
from typing import Any

import pytest

from levels.format.load import load
from levels.war_room import NotALevel, Setting, goals, save_as_level
from tests.levels.war_room.saving_helpers import CHAIN, FLOOD, OM
from tui.cli.commands.check import check_paths


@pytest.mark.parametrize(
    ("setting", "goal", "expect", "par"),
    [
        (Setting(OM, {"traitor:3": "you"}), None, "impossible", None),
        (
            Setting({**OM, "generals": 7, "traitors": [0, 6]}, {"traitor:0": "you", "traitor:6": "you"}),
            ("break", "agreement"),
            "winnable",
            3,
        ),
        (
            Setting({**OM, "generals": 7, "traitors": [0, 6]}, {"traitor:0": "flip", "traitor:6": "you"}),
            ("keep", "agreement"),
            "winnable",
            0,
        ),
        (Setting(CHAIN, {"network": "you"}), ("break", "agreement"), "winnable", 1),
        (Setting(FLOOD, {"scheduler": "you"}), ("break", "agreement"), "winnable", 1),
        (
            Setting(OM, {"traitor:3": "flip", "general:1": "you"}, sees="own-view"),
            ("keep", "agreement"),
            "winnable",
            None,
        ),
    ],
)
def test_a_saved_level_passes_check(
    tmp_path: Path, setting: Setting, goal: Any, expect: str, par: int | None
) -> None:
    assert goal is None or goal in goals(setting)
    file = save_as_level(setting, "made-here", goal, tmp_path)
    out = io.StringIO()
    assert check_paths([str(file)], out=out, err=out) == 0, out.getvalue()
    level = load(file)
    assert level.id == "made-here"
    assert level.stages[0].goal.expect == expect
    assert level.stages[0].goal.par == par


def test_an_existing_file_is_not_overwritten(tmp_path: Path) -> None:
    setting = Setting(CHAIN, {"network": "you"})
    save_as_level(setting, "once", folder=tmp_path)
    with pytest.raises(FileExistsError):
        save_as_level(setting, "once", folder=tmp_path)


@pytest.mark.parametrize(
    ("setting", "name", "reason"),
    [
        (Setting(OM, {"traitor:3": "you"}), "../id", "no slash"),
        (Setting(OM, {}), "a", "needs a player"),
        (Setting(OM, {"traitor:3": "you", "network": "you"}), "a", "only one role"),
        (Setting({**OM, "generals": 99}, {"traitor:3": "you"}), "a", "must be at most 30"),
        (Setting({**FLOOD, "rounds": 2}, {"scheduler": "you"}), "a", "cannot be won"),
    ],
)
def test_an_unsuitable_setting_is_refused_with_a_message(
    tmp_path: Path, setting: Setting, name: str, reason: str
) -> None:
    with pytest.raises(NotALevel, match=reason):
        save_as_level(setting, name, folder=tmp_path)
    assert not list(tmp_path.iterdir())


def test_an_inapplicable_property_is_refused_as_a_goal_with_a_reason(tmp_path: Path) -> None:
    setting = Setting({**OM, "traitors": [0]}, {"traitor:0": "you"})
    with pytest.raises(NotALevel) as refused:
        save_as_level(setting, "unasked", ("break", "validity"), tmp_path)
    assert str(refused.value) == (
        "“validity” cannot be the goal here, since it does not apply: the commander is a traitor."
    )
    assert not list(tmp_path.iterdir())


def test_a_name_becomes_title_and_id(tmp_path: Path) -> None:
    setting = Setting(OM, {"traitor:3": "you"})
    file = save_as_level(setting, "The weak king", ("break", "validity"), tmp_path)
    assert (file.name, load(file).title) == ("the-weak-king.toml", "The weak king")
