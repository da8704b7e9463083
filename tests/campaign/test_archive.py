"""Every archived level can be won, and an unlisted one is offered nowhere but opens by its ID."""

import io
import re

import pytest

from levels.certification.reference_play import follow
from levels.codex import entries
from levels.format.campaign import ARCHIVE, shipped
from levels.format.tracks import listings
from levels.game.opening import open_session
from levels.game.session import LevelSession
from levels.store.home import Home
from tests.docs.pages import text
from tests.quick_wins import quick_wins
from tests.soak import soak
from tests.tui.app.screens.player import player
from tui.cli.entry import run
from tui.view.campaign.cards import title_of
from tui.view.campaign.search import find_levels
from tui.view.game_board import board_of

PACK = shipped()
NOTICE = "No longer listed. A better level is “The voting urn” (the-voting-urn)."


def test_the_index_names_every_file_of_the_archive_and_points_to_listed_levels():
    for folder, index in (("unlisted", PACK.unlisted), ("retired", PACK.successors)):
        assert {file.stem for file in (ARCHIVE / folder).iterdir()} == index.keys()
        assert set(index.values()) <= set(PACK.ids)
    assert len(set(PACK.all_ids)) == len(PACK.all_ids)


@pytest.mark.slow
@pytest.mark.usefixtures("shared_answers")
@pytest.mark.parametrize("id", [*PACK.unlisted, *map(soak, PACK.successors)])
@quick_wins()
def test_an_archived_level_is_drawn_and_won(id):
    session = LevelSession(PACK.level(id))
    assert board_of(session).story
    follow(session)
    assert session.status == "won"
    assert board_of(session).status


def test_no_list_has_an_unlisted_level(capsys):
    assert run(["levels", "--json"]) == 0
    named = set(re.findall(r'"id": ?"([\w-]+)"', capsys.readouterr().out))
    assert named == set(PACK.ids)
    named |= {card.id for id in PACK.unlisted for card in find_levels(PACK, id)}
    named |= {id for entry in entries() for id in (*entry.levels, *entry.after)}
    named |= {id for each in listings().values() for id in (each.prepared_by, each.leads_to)}
    named |= {id for chapter in PACK.chapters if chapter.closing for id, _ in chapter.closing.rows}
    for page in ("README.md", "docs/playing.md", "docs/course-plan.md", "docs/lecture.md", "docs/classroom.md"):
        named |= set(re.findall(r"`([\w-]+)`", text(page)))
    assert named.isdisjoint(PACK.unlisted)


def test_the_codex_names_no_unlisted_level_in_its_texts():
    titles = "|".join(re.escape(title_of(PACK, id)) for id in PACK.unlisted)
    assert [entry.id for entry in entries() if re.search(rf"(\(|, )({titles})[,)]", entry.text)] == []


def test_plain_mode_opens_an_unlisted_level_and_names_the_better_one(tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path))
    monkeypatch.setattr("sys.stdin", io.StringIO("quit\n"))
    run(["play", "the-order", "--plain"])
    said = " ".join(capsys.readouterr().out.split())
    assert NOTICE in said
    assert PACK.level("the-order").title in said


async def test_the_screen_opens_an_unlisted_level_and_leads_back_to_the_better_one(tmp_path):
    async with player(tmp_path, start="the-order") as you:
        assert you.session.level.id == "the-order"
        assert you.says(NOTICE)
        await you.press("escape")
        assert you.screen.road.card.id == "the-voting-urn"


@pytest.mark.slow
async def test_its_unfinished_game_resumes_from_the_title_screen(tmp_path):
    async with player(tmp_path, start="the-pedlar") as you:
        await you.press("space")
    async with player(tmp_path) as you:
        assert you.says("A plan with a proof is unfinished")
        await you.press(you.app.keyring.key("go-on"))
        assert you.session.level.id == "the-pedlar"


@pytest.mark.slow
async def test_its_stars_are_kept_and_do_not_count_for_the_better_level(tmp_path):
    follow(open_session(PACK.level("the-order"), home=Home(tmp_path)))
    async with player(tmp_path) as you:
        assert you.home.progress().stars("the-order") == 3
        assert "The lecture 0/" in you.shown()
