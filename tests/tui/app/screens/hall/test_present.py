"""Presenting a lecture by keyboard and in plain mode: paging, invalid counts, leaving and resuming."""

from io import StringIO
from pathlib import Path

import pytest

from levels.course.homework import open_homework
from levels.format import campaign
from levels.store.home import Home
from tests.soak import soak
from tests.tui.app.screens.player import CampaignScreen, Player, player
from tui.app.screens.dialogs import Menu
from tui.app.screens.hall.present import PresentScreen
from tui.cli.entry import run
from tui.view.hall.show import show_for

pytestmark = pytest.mark.slow


async def show(lecturer: Player, level: str) -> None:
    """Open the presentation of a level from the campaign."""
    road, app = lecturer.screen.road, lecturer.app
    if app.pack.listed_id(level) != level:
        # It is in no list, so this stands for `strategikon present ID`.
        app.present(show_for(app.pack.level(level), app.home))
        await lecturer.settled()
    else:
        lecturer.screen._move(road.ids.index(level) - road.cursor)
        await lecturer.press("p")
    if isinstance(lecturer.screen, Menu):  # It was begun earlier, and the first option resumes it.
        await lecturer.press("enter")
    assert isinstance(lecturer.screen, PresentScreen)


@pytest.mark.parametrize("size", [(60, 20), soak((80, 24)), soak((120, 36))])
async def test_class_votes_and_the_game_shows_the_outcomes(tmp_path: Path, size: tuple[int, int]) -> None:
    async with player(tmp_path, size) as lecturer:
        assert isinstance(lecturer.screen, CampaignScreen)
        await show(lecturer, "three-tents")
        # The first stage, then the prediction; enter and right do the same.
        await lecturer.press("enter right enter*7")
        assert "Which decision is safe" in " ".join(lecturer.shown().split())
        await lecturer.press("12 enter 30 right 10 enter 28 enter")
        assert "What do you do?" in " ".join(lecturer.shown().split())
        # 16 was a slip: the new number replaces it.
        await lecturer.press("16 enter left 61 enter 19")
        assert lecturer.sentence.startswith("80 hands so far.")
        assert lecturer.screen.show.counts == (61, 19)
        await lecturer.press("enter")
        assert lecturer.screen.show.page.deed == "marched alone"
        assert "of 80 of you" in lecturer.shown()
        assert "C is the traitor." in lecturer.shown()
        # The computer is closed in the break.

    async with player(tmp_path, size) as again:
        await show(again, "three-tents")
        assert again.screen.show.page.deed == "marched alone"
        await again.press("left")
        assert again.screen.show.counts == (61, 19)
        await again.press("right enter")
        assert again.screen.show.page.deed == "disobeyed a loyal commander"
        while again.screen.show.page.kind != "end":
            await again.press("enter")
        await again.press("enter")
        assert again.sentence.startswith("That is all.")
        await again.press("escape")
        assert isinstance(again.screen, CampaignScreen)
        await again.press("p")
        assert again.screen.show.page.kind == "title"


@pytest.mark.soak
async def test_up_and_down_select_the_row_to_count(tmp_path: Path) -> None:
    async with player(tmp_path) as lecturer:
        await show(lecturer, "three-tents")
        assert "up down" not in lecturer.footer
        # Elsewhere they turn the page, as with other slides.
        await lecturer.press("down*2 enter*2 down*5 up down")
        shown = lecturer.screen.show
        assert shown.counts == (None,) * 4
        assert lecturer.footer["up down"] == "choose"
        # The first and the last row stay, and so does the page.
        await lecturer.press("up 1 up 2 down*5 28 up 40")
        assert shown.counts == (12, None, 40, 28)
        # A number that is there already is replaced.
        await lecturer.press("up*2 7 down*3 enter")
        assert shown.page.kind == "vote"
        assert shown.counts == (None, None)
        await lecturer.press("left")
        assert shown.counts == (7, None, 40, 28)


@pytest.mark.soak
async def test_custom_keys_take_precedence_over_row_keys(tmp_path: Path) -> None:
    Home(tmp_path).save_settings({"key.onward": "enter,down"})
    async with player(tmp_path) as lecturer:
        await show(lecturer, "three-tents")
        await lecturer.press("down*2")
        assert lecturer.screen.show.page.vote == "0"


@pytest.mark.soak
async def test_a_slide_remote_starts_blanks_and_turns_pages(tmp_path: Path) -> None:
    async with player(tmp_path) as lecturer:
        await show(lecturer, "three-tents")
        await lecturer.press("f5 f5 pagedown")
        assert lecturer.screen.show.place == 2
        page = lecturer.shown()
        for blank, restore in ((".", "."), ("b", "b"), ("b", "pagedown"), ("b", "escape")):
            await lecturer.press(blank)
            assert not lecturer.shown().strip()
            await lecturer.press(restore)
            assert lecturer.shown() == page


@pytest.mark.soak
async def test_custom_keys_take_precedence_over_the_remote(tmp_path: Path) -> None:
    Home(tmp_path).save_settings({"key.backward": "b", "key.onward": "f5", "key.palette": "ctrl+p"})
    async with player(tmp_path) as lecturer:
        await show(lecturer, "three-tents")
        await lecturer.press("f5 f5 f5 b")
        assert lecturer.screen.show.place == 2
        assert lecturer.footer["b"] == "back"
        keys = {line.id: line.keys for line in lecturer.screen.game.keyring.lines("hall")}
        assert (keys["onward"], keys["blank"], keys.get("start")) == ("F5", ".", None)


@pytest.mark.soak
async def test_help_lists_the_keys_of_the_remote(tmp_path: Path) -> None:
    async with player(tmp_path) as lecturer:
        await show(lecturer, "three-tents")
        await lecturer.press("?")
        text = " ".join(lecturer.shown().split())
        for line in ("ctrl+p Finds", "F5 Starts", "b . Blanks"):
            assert line in text


async def test_unpresentable_level_shows_the_reason(tmp_path: Path) -> None:
    async with player(tmp_path) as lecturer:
        road = lecturer.screen.road
        lecturer.screen._move(road.ids.index("change-of-view") - road.cursor)
        await lecturer.press("p")
        assert (
            lecturer.sentence == "The new leader has no bet and no single decision that a class could vote on."
        )
        await lecturer.press("end p")
        assert lecturer.sentence == "The exam cannot be presented to a class: choose a level."


async def test_homework_cannot_be_presented(tmp_path: Path) -> None:
    """Presenting it would reveal the solution."""
    level = Path(str(campaign.shipped().source("three-tents")))
    async with player(tmp_path, pack=open_homework(level)) as student:
        assert "p" not in student.footer
        await student.press("p")
        assert student.sentence == "Homework cannot be presented to a class."


@pytest.mark.soak
async def test_vote_count_is_limited(tmp_path: Path) -> None:
    async with player(tmp_path) as lecturer:
        await show(lecturer, "the-order")
        while lecturer.screen.show.page.ballot is None:
            await lecturer.press("enter")
        await lecturer.press("12345")
        assert lecturer.sentence == "At most 9,999 hands."
        await lecturer.press("backspace*5 7")
        assert lecturer.screen.show.counts == (7, None)


@pytest.mark.usefixtures("retired_levels_start")
def test_plain_mode(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """An empty line continues; the counts are saved at end of input."""
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path))

    def shown(lines: str) -> str:
        monkeypatch.setattr("sys.stdin", StringIO(lines))
        assert run(["present", "three-tents", "--plain"]) == 0
        return capsys.readouterr().out

    out = shown("\n" * 13 + "many\n16\nback\n61\n19\n")
    assert "Type a number up to 9,999, back or quit; an empty line continues." in out
    assert out.index("“C told me RETREAT”") < out.index("What do you do?")
    assert "61 of 80 of you marched alone\n" in out
    assert out.endswith("Vote counts saved.\n")
    out = shown("\n" * 20)
    assert "19 of 80 of you disobeyed a loyal commander" in out
    assert "marched alone" in out
    assert "Vote counts saved" not in out


def test_unpresentable_level_exits_with_2(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path))
    assert run(["present", "rule-forge"]) == 2
    assert "has no bet and no single decision" in capsys.readouterr().err
    assert run(["present", "tree-worlds"]) == 2
    assert "three-worlds" in capsys.readouterr().err


@pytest.mark.soak
async def test_a_presentation_that_needs_the_oracle_is_prepared_in_a_worker(tmp_path: Path) -> None:
    """The fixture `ui_thread_calls` fails this test if it is not."""
    async with player(tmp_path) as lecturer:
        await show(lecturer, "late-letter")


@pytest.mark.soak
async def test_the_hall_watches_the_enemy_attack_and_votes_on_a_line(tmp_path: Path) -> None:
    async with player(tmp_path, (60, 20)) as lecturer:
        await show(lecturer, "paymaster")
        lecturer.screen.animator.manual = True
        await lecturer.press("enter*5")
        assert lecturer.screen.animator.running
        # The first key only ends the animation.
        await lecturer.press("enter")
        assert not lecturer.screen.animator.running
        assert "no coin" in lecturer.shown()
        lecturer.screen.animator.manual = False
        await lecturer.press("down")
        assert (lecturer.says("PAY 1"), lecturer.says("lost"), lecturer.says("no steps")) == (True, True, False)
        assert "Spare cards" not in lecturer.shown()
        await lecturer.press("enter*5")
        assert "Where does" in lecturer.shown()
        await lecturer.press("7 enter*4")
        assert "─ Outcome" in lecturer.shown()
        await lecturer.press("enter")
        assert "Rider 1 has" in lecturer.screen.show.page.lines[0]
        assert (lecturer.screen.show.page.big, lecturer.screen.show.page.deed) == ("7", "lost")


async def test_the_arrows_go_through_the_steps_of_a_run_of_cards(tmp_path: Path) -> None:
    async with player(tmp_path, (100, 30)) as lecturer:
        await show(lecturer, "paymaster")
        await lecturer.press("enter*14")
        assert lecturer.footer["up down"] == "step"
        screens = []
        for _ in range(3):
            await lecturer.press("down")
            screens.append(lecturer.shown())
        assert len(set(screens)) == 3
        await lecturer.press("up")
        assert lecturer.shown() == screens[1]
        await lecturer.press("up up")
        assert lecturer.says("There is no earlier step.")
