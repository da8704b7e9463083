"""The title screen's two tracks, the scores of blank pages, search, and where a win leads."""

import io
import shutil
from pathlib import Path

import pytest

from engine.oracle.question import SearchLimits
from levels.format.campaign import FIRST_LESSON, page_topics, shipped
from levels.format.page.page import page_of
from levels.player_data.home import Home
from levels.session import moves, opening
from levels.session.best_scores import Best, best_scores
from levels.session.move_rules import Refused
from tests.levels.page.ids import PAGES
from tests.tui.keyboard_input import Typed
from tests.tui.stories.player import player
from tests.tui.stories.test_blank_page import open_editor, run
from tui.capture.screenshots import MemoryHome
from tui.plain import Ended, PlainGame, campaign
from tui.screens.path_end import PathEnd
from tui.view.campaign.cards import card_of, main_path
from tui.view.campaign.search import find_levels
from tui.view.campaign.tracks import choose_track, level_after_win

PACK = shipped()
MAIN = main_path(PACK)
RELEASED = Path(__file__).parents[2] / "released" / "data-40c156d8" / "games"


def solution(id):
    return page_of(PACK.level(id)).solutions[0]


def with_released_game(folder, id):
    (folder / "transcripts").mkdir(exist_ok=True)
    shutil.copy(RELEASED / f"{id}-0001.jsonl", folder / "transcripts")


def test_the_track_lists_every_blank_page_and_no_subtitle_gives_its_topic_away():
    assert sorted(page_topics()) == sorted(PAGES)
    kinds = {(card.subtitle, card.role) for card in (card_of(PACK, id) for id in PAGES)}
    assert kinds == {("A blank page", "commander"), ("Break it, then fix it", "repairer")}


@pytest.mark.parametrize(
    "ids",
    [
        "expired-lease one-gate",
        "two-signatures sealed-orders",
        "stale-read archive",
        "high-watermark catching-up lost-entry chronicle",
        "forked-chain fast-track senate",
    ],
)
def test_a_page_with_an_attack_comes_just_before_the_page_that_it_prepares_for(ids):
    assert ids in " ".join(page_topics())


async def test_a_key_or_a_click_switches_tracks_and_leaving_a_page_returns_to_its_track(tmp_path):
    async with player(tmp_path, size=(60, 20)) as you:
        assert you.says(f"The lecture 0/{len(MAIN)} Write protocols 0/{len(PAGES)}")
        assert list(you.footer) == ["enter", "tab", "/", "q", "?"]
        assert you.screen.road.card.id == FIRST_LESSON[0]
        await you.press("right")
        assert you.says("The first page next Every bill")
        assert not you.says("Exactly-once")
        row = next(y for y, line in enumerate(you.shown().split("\n")) if "The lecture" in line)
        await you.pilot.click(offset=(10, row))
        await you.settled()
        assert you.screen.road.card.id == FIRST_LESSON[0]
        await you.press("tab enter enter")
        assert you.match.level.id == "first-page"
        you.screen.do_leave()
        await you.settled()
        assert you.says("The ticket office")
        assert you.screen.road.card.id == "first-page"


async def test_a_game_of_the_last_release_shows_its_topic_scores_and_verdict(tmp_path):
    with_released_game(tmp_path, "first-page")
    async with player(tmp_path) as you:
        await you.press("tab")
        await you.app.workers.wait_for_complete()
        await you.settled()
        assert you.says("The first page ◆◆◆ Exactly-once processing proved for 6 inputs letters 2/2 hours 2/2")
        assert you.screen.road.card.id == "ticket-office"


def test_scores_are_unchecked_until_the_search_is_made(tmp_path):
    with_released_game(tmp_path, "road")
    home = Home(tmp_path)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("levels.page.rulings._searched", {})
        best = best_scores(PACK.level("road"), home.plays(), home.verdicts, SearchLimits(stop=lambda: True))
    assert best == Best({"letters": 3, "hours": 2}, "unchecked")


@pytest.mark.soak
def test_a_win_without_a_proof_is_listed_as_tested(tmp_path):
    home, level = Home(tmp_path), PACK.level("ticket-office")
    match = opening.open_match(level, home=home)
    match.play(moves.Write(solution(level.id)))
    match.play(moves.Dispatch())
    assert match.run.now.last.tested
    assert best_scores(level, home.plays(), home.verdicts) == Best(match.run.now.last.scores, "tested")


@pytest.mark.parametrize("keys", ["tab enter", ""])
async def test_enter_on_a_won_page_leads_to_the_next_page(tmp_path, keys):
    async with player(tmp_path, start=None if keys else "first-page") as you:
        await you.press(f"{keys} enter")
        await run(you, solution("first-page"))
        assert you.says("enter next level")
        await you.press("enter")
        assert you.match.level.id == "ticket-office"


@pytest.mark.parametrize(
    ("on_pages", "won", "then"),
    [
        (False, ["road"], "high-watermark"),
        (True, ["road"], "high-watermark"),
        (True, ["chronicle"], "five-scribes"),
        (True, ["five-scribes", "chronicle", "lost-entry"], "forked-chain"),
        (True, ["senate", "fast-track", "forked-chain"], "five-scribes"),
        (True, ["ticket-office", "first-page"], "nine-towns"),
        (False, ["ticket-office"], "nine-towns"),
        (False, ["treaty"], "bad-sensor"),
        (True, list(page_topics()), "one-last-letter"),
    ],
)
def test_a_page_leads_to_a_level_that_is_not_won(on_pages, won, then):
    home = MemoryHome(dict.fromkeys(won, 1))
    choose_track(PACK, home, on_pages)
    assert level_after_win(PACK, home, FIRST_LESSON, won[-1]) == then


async def test_the_end_of_the_main_path_leads_to_the_next_page(tmp_path):
    with_released_game(tmp_path, "road")
    async with player(tmp_path) as you:
        await you.app.push_screen(PathEnd())
        await you.settled()
        assert you.says("n next: The high watermark")
        await you.press("n")
        assert you.match.level.id == "high-watermark"


@pytest.mark.parametrize(
    ("query", "first"),
    [
        ("blank", [id for id in page_topics() if card_of(PACK, id).role == "commander"]),
        ("FLP", ["dead-or-slow", "hung-vote"]),
        ("kafka", ["high-watermark"]),
        ("zookeeper", ["catching-up"]),
        ("Raft", ["lost-entry", "chronicle"]),
        ("paxos", ["road", "three-scribes"]),
        ("CRDTs", ["head-count"]),
        ("mutual exclusion", ["one-gate"]),
        ("snapshot", ["the-audit"]),
        ("byzantine", ["the-voting-urn", "council"]),
        ("gossip", ["nine-towns", "buried-alive"]),
        ("two-phase commit", ["treaty"]),
        ("idempotent", ["pay-once", "first-page"]),
        ("road", ["road"]),
    ],
)
def test_search_puts_the_best_hits_first(query, first):
    assert [card.id for card in find_levels(PACK, query)][: len(first)] == first


def test_search_finds_each_level_by_its_id_and_nothing_for_no_words():
    assert all(find_levels(PACK, id)[0].id == id for id in PACK.ids[::9])
    assert {"watchtowers", "keep-them-guessing"} <= {card.id for card in find_levels(PACK, "flp")}
    assert find_levels(PACK, " [ ") == find_levels(PACK, "zebra") == []


@pytest.mark.parametrize("key", ["/", "f5"])
async def test_search_and_the_palette_open_a_level_by_its_topic(tmp_path, key):
    async with player(tmp_path) as you:
        await you.press(key)
        await you.press("raft")
        await you.app.workers.wait_for_complete()
        await you.press("enter")
        await you.settled()
        assert you.match.level.id == "lost-entry"


def test_plain_mode_lists_the_pages_for_a_person_but_not_for_a_script(tmp_path):
    def dialogue(lines):
        out = io.StringIO()
        with pytest.raises(Ended):
            campaign(PlainGame(lines, out, Refused), opening, Home(tmp_path), PACK, "")
        return " ".join(out.getvalue().split())

    with_released_game(tmp_path, "first-page")
    typed = dialogue(Typed("pages\nback\npages\n2\n"))
    assert (
        "The first page: Exactly-once processing. Won, 3 of 3 stars, "
        "proved for 6 inputs: letters 2/2, hours 2/2" in typed
    )
    assert "2 The ticket office (next): No two clients" in typed
    assert "Three offices sell numbered tickets" in typed
    scripted = dialogue(io.StringIO("pages\n"))
    assert "type pages" not in scripted
    assert "Which page?" not in scripted


@pytest.mark.soak
async def test_a_page_that_completes_a_chapter_leads_through_its_summary(tmp_path):
    async with player(tmp_path, start="bad-sensor") as you:
        await open_editor(you)
        await run(you, solution("bad-sensor"))
        await you.press("n")
        assert you.says("Machines that Vote: summary")
        await you.press("enter")
        assert you.match.level.id == MAIN[MAIN.index("bad-sensor") + 1]
