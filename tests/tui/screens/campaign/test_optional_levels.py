"""The title screen lists the main path, and folds the other levels away."""

import io
from dataclasses import replace
from pathlib import Path

import pytest

from levels.format.campaign import Pack, page_topics, shipped
from levels.format.exam_file import EXAM
from levels.player_data.progress import Progress
from levels.session import opening
from tests.tui.screens.player import player
from tui.capture.screenshots import MemoryHome
from tui.input.keymap import KeyBindings
from tui.input.own_keys import validate_bindings
from tui.plain import Ended, PlainGame, campaign
from tui.screens.campaign.level_list import Road, foldable_ids
from tui.view.campaign.cards import complete, main_ids, main_path
from tui.web.page.buttons import buttons_of


def test_the_cursor_visits_the_main_path_and_then_the_exam() -> None:
    road, visited = Road(shipped(), Progress((), {}), "", False), []
    for _ in range(len(main_path(shipped())) + 1):
        visited.append(road.card.id)
        road.move_cursor(1)
    assert visited == [*main_path(shipped()), EXAM]


async def test_a_key_or_its_button_shows_and_hides_the_optional_levels(tmp_path: Path) -> None:
    async with player(tmp_path) as you:
        road = you.screen.road
        assert "7 optional levels" in you.shown()
        assert "Twenty messengers" not in you.shown()
        assert ("o", "optional") in buttons_of(you.app).actions
        await you.press("o")
        assert road.card.id == "one-more-receipt"
        await you.press("up")
        assert "Twenty messengers" in you.shown()
        assert "4 more levels" in you.shown()
        assert "revision" not in you.shown()
        await you.press("o")
        assert road.card.id == "the-pedlar"
        await you.press("down down")
        assert "revision" in you.shown()
        assert "Optional: revisits" in you.shown()
        await you.press("o")
        assert road.card.id == "one-last-letter"
        assert "Twenty messengers" not in you.shown()


@pytest.mark.soak
async def test_an_unfinished_optional_level_is_listed_and_selected(tmp_path: Path) -> None:
    async with player(tmp_path, start="the-pedlar") as you:
        await you.press("x")
    async with player(tmp_path) as you:
        assert you.screen.road.card.id == "the-pedlar"
        assert "Twenty messengers" in you.shown()


@pytest.mark.parametrize("chapter", shipped().chapters, ids=lambda chapter: chapter.title)
def test_a_chapter_features_two_or_three_optional_levels_that_do_not_repeat_the_path(chapter) -> None:
    repeats, optional = dict(chapter.repeats), chapter.curious - chapter.exercises - set(page_topics())
    assert len(chapter.featured) in (2, 3)
    assert chapter.featured <= optional - set(repeats)
    assert set(repeats) <= optional
    assert set(repeats.values()) <= set(main_path(shipped()))


def test_hiding_a_chapter_of_optional_levels_selects_the_last_level_of_the_path() -> None:
    road = Road(shipped(), Progress(), "", False)
    road.cursor = road.ids.index("senate")
    road.show_optional(False)
    assert road.card.id == main_path(shipped())[-1]


def test_small_packs_and_chapters_without_a_main_path_hide_nothing() -> None:
    first, *others = shipped().chapters
    assert not foldable_ids(Pack((first,)))
    assert foldable_ids(Pack((replace(first, curious=frozenset(first.names)), *others))).isdisjoint(first.names)


def test_a_custom_binding_of_the_key_is_kept() -> None:
    changed, error = validate_bindings({"open": "o"})
    assert (changed, error) == ({"open": "o"}, "")
    assert KeyBindings(changed).key("optional") == "O"


@pytest.mark.parametrize("typed", [False, True])
def test_plain_mode_marks_optional_levels_except_for_scripts(typed: bool) -> None:
    out, home = io.StringIO(), MemoryHome()
    game = PlainGame(io.StringIO(), out, opening.Refused, home=home)
    game.scripted = not typed
    with pytest.raises(Ended):
        campaign(game, opening, home, shipped(), "")
    assert f"  4  The tired city{' (optional)' * typed}\n  5  " in out.getvalue()
    assert f"  1  {'One last letter' if typed else 'The last word'}\n" in out.getvalue()


RELEASED = (
    "last-word chain-of-worlds the-pedlar the-tired-city three-tents retreat-to-be-safe rule-forge "
    "the-fourth-general who-lied one-bridge-burns seven-tents the-price crashed-or-slow dominoes "
    "dead-mans-order keep-them-guessing seal-and-wax shared-seals the-long-road four-computers live-with-it "
    "reliable instant endless secure one-administrator free by-hand never-changing the-receipt the-directory "
    "buried-alive the-crier the-last-hand the-bridge one-bad-day duelling-proposers the-scribe-who-slept "
    "echo-ready split-brain written-in-pencil"
)
"""The main path of release e05eec07."""


@pytest.mark.parametrize("chapter", shipped().chapters, ids=lambda chapter: chapter.title)
def test_a_chapter_is_completed_by_its_main_path_or_by_the_released_one(chapter) -> None:
    path = main_ids(chapter) or chapter.names[:2]
    assert complete(chapter, Progress((), dict.fromkeys(path, 1)))
    assert complete(chapter, Progress((), dict.fromkeys(RELEASED.split(), 1)))
    for missing in path:
        assert not complete(chapter, Progress((), {id: 1 for id in path if id != missing}))
