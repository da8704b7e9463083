"""Texts that depend on where the game runs: deadlines, and suggested shell commands."""

import time
from datetime import datetime
from types import SimpleNamespace

import pytest

from tests.levels.stages import win
from tests.tui.app.screens.player import player
from tui.app.browser import _checked_name
from tui.cli.common import CommandError
from tui.platform import without_shell_commands
from tui.view.campaign.homework import heading
from tui.view.results.ending import ending


@pytest.mark.skipif(not hasattr(time, "tzset"), reason="the time zone cannot be changed here")
@pytest.mark.parametrize(
    ("zone", "due", "text"),
    [
        ("UTC0", "2099-01-15T23:59+01:00", "Thu 15 Jan 2099, 22:59 UTC"),
        ("CET-1CEST,M3.5.0,M10.5.0/3", "2027-01-15T23:59+01:00", "Fri 15 Jan 2027, 23:59 UTC+1"),
        ("CET-1CEST,M3.5.0,M10.5.0/3", "2027-07-15T23:59+02:00", "Thu 15 Jul 2027, 23:59 UTC+2"),
        ("NST3:30", "2099-01-15T23:59+01:00", "Thu 15 Jan 2099, 19:29 UTC-3:30"),
        ("AEST-10", "2099-01-15T23:59+01:00", "Fri 16 Jan 2099, 08:59 UTC+10"),
        ("AEST-10", "9999-12-31T23:59-05:00", "Fri 31 Dec 9999, 23:59 UTC-5"),
    ],
)
def test_a_deadline_names_its_zone(zone, due, text):
    pack = SimpleNamespace(assignment=None, due=datetime.fromisoformat(due))
    try:
        with pytest.MonkeyPatch.context() as patch:
            patch.setenv("TZ", zone)
            time.tzset()
            assert heading(pack, "ada") == ("ada", f"due {text}")
    finally:
        time.tzset()


async def test_only_the_installed_game_suggests_commands(tmp_path, monkeypatch):
    async with player(tmp_path, start="seal-and-wax") as you:
        win(you.session)
        *lesson, command = ending(you.session.step).paragraphs
        assert command == "Program it yourself: strategikon challenge three-seals"
        monkeypatch.setattr("tui.platform.IN_BROWSER", True)
        assert ending(you.session.step).paragraphs == tuple(lesson)


def test_only_a_line_that_just_suggests_a_command_is_removed(monkeypatch):
    monkeypatch.setattr("tui.platform.IN_BROWSER", True)
    assert without_shell_commands("To get the same questions again: strategikon exam --seed 17") == ""
    text = "Well done. In the lab: strategikon challenge one-crash"
    assert without_shell_commands(text) == text


def test_a_file_that_cannot_be_played_is_refused_without_a_command(tmp_path):
    (file := tmp_path / "game.json").write_text('{"level": "last-word"}')
    with pytest.raises(CommandError, match=r"this is JSON, not a level or scenario$"):
        _checked_name(str(file))


@pytest.mark.slow
async def test_the_task_is_wrapped_to_the_width_of_a_phone_and_again_when_it_turns(tmp_path):
    async with player(tmp_path, start="first-page", size=(63, 48)) as you:
        for width in (63, 80, 60):
            await you.resize(width, 48)
            sheet = you.screen.query_one("#sheet")
            task = str(sheet.content).partition("\n\n")[0]
            assert width - 12 < max(map(len, task.splitlines())) <= sheet.content_size.width
        await you.press("enter f2 y")
        text = you.screen.query_one("VerticalScroll > Static")
        task = str(text.content).split("\n\n")[1]
        assert "comes home" in task
        assert max(map(len, task.splitlines())) <= text.content_size.width
