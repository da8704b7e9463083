"""A blank page, played with keys."""

import re

import pytest

from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.store.home import Home
from tests.levels.typed.ids import PAGES
from tests.levels.typed.service_runs import ONE_SCRIBE
from tests.levels.typed.treaty import ALL_TO_ALL, STARTER, TWO_PHASE
from tests.quick_wins import quick_wins
from tests.tui.app.screens.player import player
from tests.tui.app.screens.typed.blank_page_helpers import open_editor, run, screen_text, treaty, type_in
from tui.app.screens.campaign.screen import CampaignScreen
from tui.app.screens.typed.blank_page import PageScreen

pytestmark = pytest.mark.slow

TYPED = """\
memory:
yes = set()
disk:
vote = False
on start():
if willing: vote = True
if not vote: refuse()
start_timer()
on timer():
send(OTHERS, VOTE, vote)
start_timer()
on VOTE(agrees):
if agrees:
yes.add(sender)
else:
refuse()
\bif vote and len(yes) == 2: sign()"""
"""It has no indentation: the editor supplies that."""


async def test_treaty_is_won_by_keys_and_ends_with_the_players_own_protocol_blocking(tmp_path):
    async with treaty(tmp_path) as you:
        assert "They sign only if all three were willing" in screen_text(you)
        await you.press("enter f2")
        assert "Storm (message loss): your protocol fails" in screen_text(you)
        assert "never arrive, and are not sent again" in screen_text(you)
        await you.press("enter")
        assert you.screen.editor.cursor_location == (8, 4)

        await you.strike("ctrl+a", "backspace")
        await type_in(you, TYPED)
        await you.press("f2")
        assert "Proved: no run" in screen_text(you)
        assert "It has no score" in screen_text(you)
        assert you.home.progress().stars("treaty") == 1

        await you.press("enter x")
        assert re.search(r"never signs or refuses\..* Anna stops for good", screen_text(you))
        await you.press("enter")
        assert "cannot tell a dead city from a slow one" in screen_text(you)
        await you.press("enter n")
        assert not isinstance(you.screen, PageScreen)


async def test_a_service_shows_its_board_then_the_code_and_then_its_clients(tmp_path):
    async with player(tmp_path, start="chronicle") as you:
        await you.press("enter")
        await run(you, ONE_SCRIBE)
        await you.press("home")
        for faces, label, following in (
            (3, "State", "code"),
            (1, "State", "clients"),
            (0, "the clients", "board"),
        ):
            assert len(re.findall(r"\(._.\)", screen_text(you))) == faces
            assert re.search(f"{label}.* step 1 of 2", screen_text(you))
            assert you.footer["t"] == following
            await you.press("t")


@pytest.mark.soak
async def test_records_add_up_over_protocols_and_visits(tmp_path):
    async with treaty(tmp_path) as you:
        await you.press("enter")
        await run(you, TWO_PHASE)
        assert "Two-phase commit, as cheap as presumed abort" in screen_text(you)
        assert you.home.progress().stars("treaty") == 2
    async with treaty(tmp_path) as you:
        assert you.says("Your protocol holds in every fault model: 4 messages, 2 hours, 1 write")
        await run(you, f"# Shouting\n{ALL_TO_ALL}")
        assert you.home.progress().stars("treaty") == 3
        await you.press("c")
        assert "This run is scored: 1 hour, 3 writes" in screen_text(you)  # Its letters never stop.
        await you.press("escape escape")
        await you.strike("ctrl+o")
        assert you.screen.options[0].startswith("Shouting: 1 hour")
        await you.press("down enter")
        assert you.screen.editor.text == TWO_PHASE


@pytest.mark.soak
async def test_hints_are_free_and_the_menu_leads_out(tmp_path):
    async with treaty(tmp_path) as you:
        await you.press("enter f8 enter f8")
        assert "Hint (4 more)" in screen_text(you)
        assert "Earlier hints: A message can be lost" in screen_text(you)
        await you.press("enter")
        await you.strike("f9")
        assert you.says("first. Then you can bring your solution")
        await run(you, TWO_PHASE)
        assert you.home.progress().stars("treaty") == 2
        await you.press("escape escape end enter")
        assert isinstance(you.screen, CampaignScreen)


@pytest.mark.soak
async def test_one_key_brings_the_orders_that_won_the_level_with_cards(tmp_path):
    from levels.format.campaign import shipped
    from levels.game.opening import open_session
    from tests.levels.stages import win

    win(open_session(shipped().level("paymaster"), home=Home(tmp_path)))
    async with treaty(tmp_path) as you:
        await you.press("enter")
        await you.strike("f9")
        added = you.screen.editor.text.removeprefix(STARTER).strip().split("\n")
        assert any("on PAY(" in line for line in added)
        assert all(line.startswith("#") for line in added)


ALWAYS_PROVED = ("first-page", "council", "treaty", "same-page", "road", "archive")


@pytest.mark.soak
@pytest.mark.parametrize("id", PAGES)
@pytest.mark.usefixtures("first_failure")
async def test_the_solutions_of_each_page_earn_three_stars(id, tmp_path, monkeypatch):
    if id not in ALWAYS_PROVED:
        monkeypatch.setattr("tui.app.screens.typed.editor.search.awaits_proof", lambda win: False)
    async with player(tmp_path, start=id) as you:
        await open_editor(you)
        await you.press("f2")
        assert re.match(r"(.*\): (your protocol )?|Your protocol )fails", you.shown()), "as long as fits"
        for text in page_of(shipped().level(id)).solutions:
            await you.press("escape")
            with quick_wins():
                await run(you, text)
            is_tested = you.screen.ruling.tested  # After the proof in the background.
            won = "passed every test" if is_tested else "survived every run" if id == "road" else "holds"
            assert "You win!" in screen_text(you)
            assert ("Tested, not proved" if is_tested else "Proved") in screen_text(you)
            assert not you.screen.query_one("VerticalScroll").max_scroll_y
            assert not is_tested or id not in ALWAYS_PROVED
        assert you.home.progress().stars(id) == 3
        await you.press("escape")
        assert you.says(f"Your protocol {won}")


@pytest.mark.soak
async def test_the_last_level_alone_does_not_lead_to_the_ending(tmp_path):
    async with player(tmp_path, start="first-page") as you:
        await you.press("enter")
        await run(you, page_of(shipped().level("first-page")).solutions[0])
        assert "enter next level" in screen_text(you)
