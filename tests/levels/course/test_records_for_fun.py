"""Where any win earns all of a page's points, no text suggests that a missing star costs some."""

import io
from pathlib import Path

import pytest

from levels.course.grading.platforms.platform_runs import PACK, grade_submission
from levels.course.pack import open_pack
from levels.course.publishing import pack_file
from levels.format.page.page import page_of
from levels.typed.briefing import sections
from levels.typed.proofs import WIN_EARNS_ALL
from tests.levels.typed.doorbell import RINGS, doorbell_text
from tests.levels.typed.enemies import enemies as enemies
from tests.tui.app.screens.player import player
from tests.tui.app.screens.typed.blank_page_helpers import screen_text
from tui.cli.entry import run

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("enemies")]

RECORDS = '[records]\nwhen_scored = "at noon"\nbest = { letters = 1 }'
WASTEFUL = "visitor, on start():\n    send(Bruno, RING)\n    send(Bruno, RING)\nhost, on RING():\n    open()\n"


@pytest.fixture(autouse=True)
def _desk(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    monkeypatch.setenv("LINES", "9999")


def week(head):
    Path("week").mkdir()
    Path("week/pack.toml").write_text(f'{head}\nid = "week"\ntitle = "Week"\n')
    Path("week/doorbell.toml").write_text(doorbell_text(rest=RECORDS))
    return open_pack("week")


@pytest.fixture
def said(monkeypatch, capsys):
    def said(command, *typed):
        monkeypatch.setattr("sys.stdin", io.StringIO("".join(f"{line}\n" for line in typed)))
        assert run(command.split()) == 0
        return " ".join(capsys.readouterr().out.split())

    Path("mine.txt").write_text(RINGS + "host, on RING():\n    open()\n")
    return said


def test_every_text_says_that_no_points_are_missing(said):
    pack = week("format = 10")
    assert any(("", WIN_EARNS_ALL) in each.items for each in sections(page_of(pack.levels[0])))
    play = "play week --plain --student ada"
    assert f"You have 1 of 3 stars. {WIN_EARNS_ALL}" in said(play, "1", "run mine.txt")
    assert "won, 1 of 3 stars, 40 of 40 points (full marks)" in said(play)
    Path("in").mkdir()
    assert "solved, 40 of 40 points (more stars would add no points)" in said("export week -o in/ada.jsonl")
    assert '"stars": 1, "points": 40' in said("grade in --levels week --json --feedback feedback")
    reason = "solved; more stars would add no points"
    assert f"The doorbell: 40 of 40 ({reason})" in Path("feedback/ada.txt").read_text(encoding="utf-8")
    Path("auto").mkdir()
    Path("auto", PACK).write_bytes(pack_file(pack))
    [score], _ = grade_submission(Path("auto"), Path("in"), ["ada"])
    assert score[3:] == (40, 40, f"ok: {reason}")


@pytest.mark.parametrize("head", ["format = 9", "format = 10\nupgraded = true"])
def test_stars_that_earn_points_are_still_counted(head, said):
    week(head)
    assert WIN_EARNS_ALL not in said("play week --plain --student ada", "1", "run mine.txt")
    assert "solved, 1 of 3 stars, 1 of 3 points" in said("export week")


async def test_the_win_dialog_and_the_editor_say_so(tmp_path):
    level = week("format = 10").levels[0]
    async with player(tmp_path, level=level) as you:
        await you.press("enter")
        you.screen.editor.text = WASTEFUL
        await you.press("f2")
        assert WIN_EARNS_ALL in screen_text(you)
        await you.press("escape")
        assert you.says("Records to match for fun, not for points")
