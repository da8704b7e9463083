"""At 80x24, every stage of cards keeps its bands, and one key brings the story."""

import re

import pytest

from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.game import moves
from levels.game.session import LevelSession
from tests.levels.stages import at_stage
from tests.levels.typed.ids import PAGES
from tests.soak import soak, soak_except
from tests.tui.app.screens.player import PlayScreen, player
from tests.tui.app.screens.typed.blank_page_helpers import open_editor
from tests.tui.app.screens.typed.page_jumps_helpers import failure
from tests.tui.snapshots.states import solved
from tui.view.campaign.cards import main_path
from tui.view.game_board import board_of

pytestmark = pytest.mark.slow

FORMERLY = ("one-more-receipt", "granary-key", "road")
MAIN = [*main_path(shipped()), *FORMERLY]
NIGHTS = [id for id in MAIN if shipped().level(id).has_nights]
CLASSIC = [id for id in MAIN if id not in (*NIGHTS, *PAGES)]


def words(text):
    return " ".join(text.replace("│", " ").split())


def offers_story(you, label="story"):
    """A full footer leaves that key to the help."""
    return you.footer.get("y") == label or len(you.footer) == 7


async def read_story(you, *texts, label="story"):
    """The first text is on the screen, or the footer offers the key. Its dialog has all the texts."""
    assert you.says(texts[0]) or offers_story(you, label), you.shown()
    screen = you.screen
    await you.press("y")
    dialog = words(you.screen.query_one("VerticalScroll Static").content.plain)
    assert [text for text in texts if words(text.replace("{hint}", "h")) not in dialog] == []
    await you.press("enter")
    assert you.screen is screen


async def check_views(you):
    assert all(map(you.says, ("─ Messages", "─ Outcome"))), you.shown()


async def check_night(you):
    night = you.screen.board.scene.cards.night
    await read_story(you, night.story, night.rule)
    if you.session.run.now.phase != "writing":
        await read_story(you, night.story, night.attack)
        await check_views(you)
        if night.attack_wins:
            return
        await you.press("l")
    else:
        await you.press("enter")
    if you.screen.result is None:
        await check_views(you)
        await read_story(you, night.story)


def stages(id):
    """A game at the start of each stage in turn. Whatever was played in a stage is taken back."""
    session = LevelSession(shipped().level(id))
    while session.status != "won":
        if session.status == "between":
            session.play(moves.NextStage())
        if session.step.position.prediction:
            session.play(moves.SkipPrediction())
        start = session.step.position.node.number
        yield session
        session.play(moves.Goto(start))
        solved(session)


@pytest.mark.soak
@pytest.mark.parametrize("id", NIGHTS)
@pytest.mark.usefixtures("shared_answers", "no_campaign")
async def test_every_night_keeps_its_story_and_its_bands(tmp_path, id):
    async with player(tmp_path) as you:
        for session in stages(id):
            await you.app.push_screen(PlayScreen(session))
            await you.settled()
            await check_night(you)
            await you.app.pop_screen()


async def after_each_move(you, option):
    """Always take the first or last option, until the stage is over, a try fails or the rules forbid it."""
    session = you.session
    while session.status == "playing" and not session.step.position.rejected:
        for place in session.undecided:
            session.play(moves.Draft(place, session.batch[place].options[option].label))
        if session.step.position.snapshot.obstacle:
            return
        session.play(moves.Dispatch())
        you.screen.redraw()
        await you.settled()
        yield session.status


@pytest.mark.parametrize("option", [0, soak(-1)])
@pytest.mark.parametrize("id", soak_except(CLASSIC, CLASSIC[0]))
@pytest.mark.soak
@pytest.mark.usefixtures("shared_answers", "no_campaign")
async def test_a_classic_stage_offers_its_story_once_another_text_hides_it(tmp_path, id, option):
    async with player(tmp_path) as you:
        for number in range(1, len(shipped().level(id).stages) + 1):
            session = at_stage(id, number)
            board_of(session)  # As in the game, it is built before the screen gets it.
            await you.app.push_screen(PlayScreen(session))
            await you.settled()
            story = you.screen.board.story
            await read_story(you, story)
            async for status in after_each_move(you, option):
                if status in ("playing", "lost"):
                    assert you.says(story) or offers_story(you), you.shown()
            if you.session.status == "lost":
                await read_story(you, story)
                await you.press("enter")
                assert you.says(story) or offers_story(you), you.shown()
            await you.app.pop_screen()


def page_parts(you):
    patterns = {"state": "─ State", "chart": "─ Messages", "code": "─ Code", "clients": "the clients, at"}
    return {part for part, pattern in patterns.items() if re.search(pattern, you.shown())}


@pytest.mark.parametrize("id", soak_except([id for id in (*MAIN, "first-page") if id in PAGES], "first-page"))
@pytest.mark.usefixtures("first_failure")
async def test_a_blank_page_keeps_its_task_and_shows_two_views_at_most(tmp_path, id):
    level = shipped().level(id)
    async with player(tmp_path, level=level) as you:
        await open_editor(you)
        await you.press("f2")
        assert (page_parts(you), you.footer["t"]) == ({"state", "chart", "code"}, "code")
        await you.press("t")
        assert (page_parts(you), you.footer["t"]) == ({"state", "chart", "code"}, "board")
        await read_story(you, level.text.before, page_of(level).file.page.task, label="task")
        await you.press("escape")
        assert you.footer["F1"] == "task and language"


@pytest.mark.soak
async def test_the_run_of_a_service_shows_its_views_in_turn(tmp_path):
    async with player(tmp_path) as you:
        await you.app.push_screen(failure())
        seen = []
        for _ in range(3):
            await you.press("t")
            seen.append(page_parts(you))
            assert you.footer["y"] == "task"
        assert sorted(map(sorted, seen)) == [["chart", "code", "state"]] * 2 + [["clients"]]
