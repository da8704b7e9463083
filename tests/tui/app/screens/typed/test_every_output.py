"""A wrong protocol of every page reaches every output, whatever its values are."""

import json
from io import StringIO
from pathlib import Path
from xml.etree import ElementTree

import pytest

from levels.course.grading.reports.mistake_report import read_mistakes
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.typed.attack.rematch import with_own_attack
from levels.typed.rulings import rule, tidied
from tests.levels.typed.ids import PAGES
from tests.levels.typed.odd_protocols import ONE_SIGNER_TWICE, odd_protocol
from tests.soak import soak, times_scale
from tests.tui.app.screens.player import player
from tests.tui.app.screens.typed.blank_page_helpers import open_editor, screen_text
from tests.tui.app.screens.typed.blank_page_helpers import run as run_on_screen
from tui.app.screens.typed.blank_page import PageScreen
from tui.app.screens.typed.run import FailureScreen
from tui.app.screens.war_room.typed_cluster import ProtocolClusterScreen
from tui.cli.entry import run
from tui.view.hall.mistakes import example_text
from tui.view.typed.results import narrator_of

LIES = "sealed-orders", "lies"
USES = "stores", "outputs", "raises"
CASES = [(id, USES[(at + turn) % 3]) for at, id in enumerate(PAGES) for turn in range(min(3, times_scale(1)))]
"""The pages take turns with the uses. `make soak SCALE=3` tries every pair."""
pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("first_failure")]
every_case = pytest.mark.parametrize(("id", "use"), [LIES, *(soak(*each) for each in CASES)])


def wrong_protocol(id, use, is_played=True):
    """Its text, and what the game says of it. If it `is_played`, any attack by hand meets it first."""
    page = page_of(shipped().level(id))
    text = ONE_SIGNER_TWICE if use == "lies" else odd_protocol(page, use)
    attack = page.target.solution if page.target and is_played else ()
    told = narrator_of(with_own_attack(rule(page, tidied(text), full_proof=False), attack))
    assert bool(told.story.mistake) is (use == "raises")
    assert told.story.trace.world.invented or use != "lies"
    assert "frozenset(" not in told.consequence
    assert len(told.consequence) <= 400
    return text, told


@every_case
async def test_the_screen_the_live_cluster_and_the_animation_show_the_run(id, use, tmp_path, monkeypatch):
    monkeypatch.setattr("tui.capture.film.MAX_FRAMES", 3)
    text, told = wrong_protocol(id, use)
    async with player(tmp_path, start=id) as you:
        await open_editor(you)
        await run_on_screen(you, text)
        assert isinstance(you.screen, FailureScreen)
        assert told.consequence[1:12] in screen_text(you)
        for key in ("t", "t", "t", "home", "end", "d", "escape", "V", "escape", "g", "right"):
            await you.press(key)
            assert you.shown()
        assert isinstance(you.screen, ProtocolClusterScreen)
        await you.press("escape escape f7")
        assert you.says("The same attack")
        await you.press("escape f6 w" if told.story.service else "escape f6")
        for _ in range(4):
            you.screen.clock.running = True
            you.screen.clock.advance(10)
            await you.settled()
        moment = you.screen.clock.moment
        assert moment.violations or (use != "raises" and moment.changes)
        assert you.shown()
        await you.press("escape")
        assert isinstance(you.screen, PageScreen)
    assert ElementTree.parse(tmp_path / "animations" / f"{id}.svg").getroot().tag.endswith("svg")


@every_case
@pytest.mark.usefixtures("quick_course")
def test_plain_mode_json_export_feedback_and_the_report_have_the_run(id, use, tmp_path, monkeypatch, capsys):
    def output(*command, code=0, typed=""):
        monkeypatch.setattr("sys.stdin", StringIO(typed))
        assert run(list(command)) == code
        out, err = capsys.readouterr()
        assert "Error" not in err  # `grade` only warns of one.
        return out

    def has_run(text):
        return "".join(told.consequence.split())[1:] in "".join(text.split())

    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    text, told = wrong_protocol(id, use, is_played=False)
    Path("wrong.txt").write_text(text, encoding="utf-8")
    code = 2 if use == "raises" else 1
    assert has_run(output("challenge", id, "wrong.txt", code=code))
    result = json.loads(output("challenge", id, "wrong.txt", "--json", code=code))
    assert result.get("run", result)["consequence"] == told.consequence

    _, told = wrong_protocol(id, use)
    Path("week").mkdir()
    Path("week/pack.toml").write_text(f'format = 5\nid = "week"\ntitle = "Week"\norder = ["{id}"]\n')
    target = page_of(shipped().level(id)).target
    attack = "".join(f"{each}\n" for each in target.solution) if target else ""
    typed = f"1\n{attack}run wrong.txt\nquit\n"
    assert has_run(output("play", "week", "--plain", "--student", "ada", typed=typed))
    output("export", "week", "-o", "ada.jsonl")
    output("grade", "ada.jsonl", "--levels", "week", "--feedback", "feedback", "--html", "report.html")
    assert has_run(Path("feedback/ada.txt").read_text(encoding="utf-8"))
    [night] = read_mistakes("report.html")
    assert has_run(example_text(night, night.mistakes[0]).conclusion)
