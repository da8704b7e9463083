"""A level that a redesign has replaced is in no list, but keeps its name, its saved games and its stars."""

import pytest

from levels.certification.reference_play import follow
from levels.format.campaign import shipped
from levels.game.opening import open_session
from levels.store.home import Home
from levels.store.progress import Progress
from tests.tui.app.screens.player import player
from tui.app.screens.board.replay import ReplayScreen
from tui.view.campaign.cards import chapter_name, complete, title_of

pytestmark = pytest.mark.slow

PACK = shipped()


@pytest.mark.parametrize(("old", "new"), PACK.successors.items())
def test_a_retired_level_is_found_only_by_its_name(old, new):
    assert old not in PACK.ids
    assert new in PACK.ids
    assert PACK.has(old)
    assert PACK.level(old).id == old
    assert (title_of(PACK, old), chapter_name(PACK, old)) == (PACK.level(old).title, chapter_name(PACK, new))


def test_a_level_that_was_replaced_twice_lists_its_oldest_version_last():
    assert PACK.versions("bad-sensor") == ("bad-sensor", "flight-computers", "autopilot")


def test_a_chapter_stays_complete():
    chapter = PACK.chapter_of("half-the-army")
    assert not complete(chapter, Progress())
    assert complete(chapter, Progress(_stars={"half-the-army": 1}))


def test_a_released_path_of_retired_levels_completes_a_chapter_that_has_grown():
    chapter, old = PACK.chapter_of("treaty"), ("paymaster", "group-chat", "granary")
    assert complete(chapter, Progress(_stars=dict.fromkeys(old, 1)))
    assert not complete(chapter, Progress(_stars={PACK.successors.get(id, id): 1 for id in old}))


@pytest.mark.soak
async def test_a_saved_game_resumes_from_the_entry_of_the_successor(tmp_path):
    async with player(tmp_path) as you:
        await you.play("paymaster")
        await you.press("enter")
    async with player(tmp_path) as you:
        assert you.screen.road.card.id == "payday"
        await you.press("enter")
        assert you.session.level.id == "paymaster"


@pytest.mark.soak
async def test_leaving_it_selects_the_successor(tmp_path):
    async with player(tmp_path) as you:
        await you.play("three-tents")
        await you.press("escape")
        assert you.screen.road.card.id == "three-worlds"


async def test_its_stars_are_shown_under_the_successor(tmp_path, monkeypatch):
    monkeypatch.setattr("levels.store.home.Home.progress", lambda *_: Progress(_stars={"urn": 2}))
    async with player(tmp_path) as you:
        you.app.show_campaign("the-urn")
        await you.settled()
        assert "◆◆◇  in its earlier version" in you.shown()


@pytest.mark.soak
async def test_its_last_game_is_replayed_from_the_entry_of_the_successor(tmp_path):
    follow(open_session(PACK.level("last-word"), home=Home(tmp_path)))
    async with player(tmp_path) as you:
        you.app.show_campaign("one-last-letter")
        await you.settled()
        assert "replay" not in you.screen.inactive_commands()
        you.screen.do_replay()
        await you.settled()
        assert isinstance(you.screen, ReplayScreen)


async def test_the_stars_of_a_retired_page_are_shown_in_its_track(tmp_path, monkeypatch):
    progress = Progress(_stars={"two-signatures": 2})
    monkeypatch.setattr("levels.store.home.Home.progress", lambda *_: progress)
    async with player(tmp_path) as you:
        you.app.show_campaign("signed-update")
        await you.settled()
        assert "◆◆◇ in the old version" in you.shown()


async def test_a_retired_level_names_its_successor_and_help_shows_its_id(tmp_path):
    async with player(tmp_path, start="sealing-wax") as you:
        assert you.says("This level is retired. Its successor is “Sealed with wax”, with the ID last-spring.")
        await you.press("?")
        assert "sealing-wax" in you.shown()


async def test_a_win_of_a_retired_level_still_counts_on_the_path(tmp_path):
    follow(open_session(PACK.level("one-of-three"), home=Home(tmp_path)))
    async with player(tmp_path) as you:
        assert "The lecture 1/15" in you.shown()
