"""What the screens say about work from an earlier visit."""

import io

import pytest

from levels.format.campaign import shipped
from levels.store.home import Home
from tests.tui.app.screens.player import player
from tui.app.screens.dialogs import Menu, Notice
from tui.cli.entry import run
from tui.view.hall.show import save_show, show_for

pytestmark = pytest.mark.slow


async def test_a_draft_that_was_never_run_is_offered_at_the_start(tmp_path):
    Home(tmp_path).draft("treaty").save("# mine\n")
    async with player(tmp_path) as you:
        assert you.sentence.startswith("Your draft of ")
        await you.press("enter enter")
        assert you.screen.editor.text == "# mine\n"


async def test_a_click_on_a_tab_of_the_briefing_opens_it(tmp_path):
    async with player(tmp_path, start="first-page") as you:
        box, title = you.screen.query_one(".dialog"), shipped().level("first-page").title
        await you.pilot.click(box, offset=(len(f"-- {title}:  Task  Lang"), 0))
        assert "The editor" in str(you.screen.query_one("#sheet").content)


async def test_several_damaged_files_are_all_shown(tmp_path):
    for name in ("settings", "student"):
        (tmp_path / f"{name}.json").write_text("{", "utf-8")
    async with player(tmp_path) as you:
        assert isinstance(you.screen, Notice)
        assert [line.rpartition(" ")[2] for line in you.screen._lines] == [
            "settings.corrupt-1.json.",
            "student.corrupt-1.json.",
        ]


def rehearsed(folder):
    home = Home(folder)
    show = show_for(shipped().level("three-tents"), home)
    while show.page.ballot is None:
        show.forward()
    show.count(7)
    save_show(show, home)
    return lambda: show_for(show.level, Home(folder))


@pytest.mark.parametrize(("keys", "keeps_votes"), [("enter", True), ("down enter", False), ("escape", True)])
async def test_present_asks_whether_to_resume_before_it_shows_a_slide(tmp_path, keys, keeps_votes):
    saved = rehearsed(tmp_path)
    async with player(tmp_path) as you:
        you.app.present(saved())
        await you.settled()
        assert (type(you.screen), you.app.screen_stack[-2].has_class("blank")) == (Menu, True)
        await you.press(keys)
        assert not you.screen.has_class("blank")
    assert saved().has_votes == keeps_votes


@pytest.mark.parametrize(("script", "keeps_votes"), [("resume", True), ("new", False), ("3", True)])
def test_plain_mode_asks_too(tmp_path, monkeypatch, capsys, script, keeps_votes):
    saved = rehearsed(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path))
    monkeypatch.setattr("sys.stdin", io.StringIO(f"{script}\nquit\n"))
    assert run(["present", "three-tents", "--plain"]) == 0
    assert ("begun earlier" in capsys.readouterr().out, saved().has_votes) == (True, keeps_votes)
