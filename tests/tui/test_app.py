"""The screens on three small levels: keyboard and mouse actions, and the messages when they have no effect."""

from collections.abc import Callable
from pathlib import Path

import pytest

from levels.format.campaign import shipped
from levels.store.home import Home
from tests.tui.app.screens.player import Player
from tests.tui.app_helpers import LARGE, SMALL, match_of, settled, status
from tests.tui.small_pack import PACK, leave_unfinished
from tui.app.input.keymap import BY_ID
from tui.app.main import StrategikonApp
from tui.app.screens.board.briefing import BriefingScreen
from tui.app.screens.board.play import PlayScreen
from tui.app.screens.campaign.command_palette import Commands, Palette
from tui.app.screens.campaign.screen import CampaignScreen
from tui.app.screens.dialogs import Argue
from tui.app.screens.help import HelpScreen, help_lines
from tui.app.screens.too_small import SmallScreen
from tui.app.widgets.board import BoardView
from tui.app.widgets.choice_list import Choices
from tui.app.widgets.clickable_footer import KeyLine
from tui.capture.screenshots import MemoryHome

Make = Callable[..., StrategikonApp]

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("unpainted", "ordered_keys")]


def footer(app: StrategikonApp) -> dict[str, str]:
    """The footer: key -> words."""
    return dict(app.screen.query_one(KeyLine)._keys)


# The campaign.


async def test_a_new_player_is_offered_the_first_lesson(small_app: Make) -> None:
    app = small_app()
    async with app.run_test(size=SMALL) as pilot:
        assert isinstance(app.screen, CampaignScreen)
        assert "Press enter for the first lesson" in status(app)
        await pilot.press("l")
        assert app.screen.session.level.id == "last-word"


async def test_nothing_is_locked_and_arrows_and_enter_open_any_level(small_app: Make) -> None:
    app = small_app()
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("down", "down", "down", "down", "enter", "enter")
        assert match_of(app).level.id == "the-order"


async def test_unfinished_game_can_be_resumed(small_app: Make, tmp_path: Path) -> None:
    home = leave_unfinished(Home(tmp_path), "lies")
    app = small_app(home=home)
    async with app.run_test(size=SMALL) as pilot:
        assert "Three lies is unfinished: enter resumes" in status(app)
        await pilot.press("g")
        await settled(app, pilot)
        assert isinstance(app.screen, PlayScreen)
        assert match_of(app).drafts[0] == "retreat"


async def test_enter_resumes_an_unfinished_level_and_n_restarts_it(small_app: Make, tmp_path: Path) -> None:
    home = leave_unfinished(Home(tmp_path), "lies")
    for key, words, screen in (("enter", "resume", PlayScreen), ("n", "start over", BriefingScreen)):
        app = small_app(home=home)
        async with app.run_test(size=SMALL) as pilot:
            assert footer(app)[key] == words
            await pilot.press(key)
            await settled(app, pilot)
            assert isinstance(app.screen, screen)
            assert app.screen.session.level.id == "lies"
    app = small_app(home=home)
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("up")
        assert footer(app)["enter"] == "play"
        assert "n" not in footer(app)


async def test_storage_warning_is_shown(small_app: Make) -> None:
    app = small_app()
    app.home._warn("Nothing can be kept: the disk is full.")
    async with app.run_test(size=SMALL):
        assert status(app) == "Nothing can be kept: the disk is full."


# The briefing and the bet.


@pytest.mark.soak
async def test_enter_places_the_selected_bet(small_app: Make) -> None:
    app = small_app(start="lies")
    async with app.run_test(size=SMALL) as pilot:
        assert footer(app)["enter"] == "bet and begin"
        await pilot.press("down", "down", "down", "up", "enter")
        assert match_of(app).step.position.bet == 1


@pytest.mark.soak
async def test_bet_is_picked_and_confirmed_with_the_mouse(small_app: Make) -> None:
    app = small_app(start="lies")
    async with app.run_test(size=SMALL) as pilot:
        await pilot.click(Choices, offset=(4, 2))
        await pilot.click(KeyLine, offset=(2, 0))
        assert match_of(app).step.position.bet == 2


# Playing.


@pytest.mark.soak
async def test_letter_keys_set_the_selected_value_and_enter_dispatches(small_app: Make) -> None:
    app = small_app(start="lies")
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("enter", "3", "r")
        assert match_of(app).drafts == {1: "retreat"}
        assert "‹RETREAT›" in Player(app, pilot).shown()
        await pilot.press("enter")
        await settled(app, pilot)
        assert app.screen.result.debrief


async def test_space_cycles_values_with_undo_and_redo(small_app: Make) -> None:
    app = small_app(start="lies")
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("enter", "space")
        assert match_of(app).drafts[0] == "retreat"
        await pilot.press("space", "u")
        assert match_of(app).drafts[0] == "retreat"
        await pilot.press("U")
        assert match_of(app).drafts[0] == "silence"


async def test_a_key_that_does_nothing_says_why(small_app: Make) -> None:
    app = small_app(start="lies")
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("enter", "u")
        assert status(app) == match_of(app).refusal("undo")
        await pilot.press("x")
        assert status(app) == "x does nothing now. Space changes the selection."
        await pilot.press("9")
        assert status(app) == "9 does nothing here. Press ? for a list of keys."
        await pilot.press("f")
        assert status(app) == match_of(app).refusal("forge")


@pytest.mark.soak
async def test_a_table_has_no_worlds_to_compare(small_app: Make) -> None:
    app = small_app(level=shipped().level("count-the-notes"))
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("enter", "w")
        assert status(app) == "There are no two worlds to compare here."


@pytest.mark.soak
async def test_each_stage_ends_with_a_result(small_app: Make) -> None:
    app = small_app(start="last-word")
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("x", "enter")
        assert app.screen.result.ending.title == "Stage 1 of 3 won"
        await Player(app, pilot).onwards()
        assert match_of(app).stage == 1
        await Player(app, pilot).press("enter x enter")
        await Player(app, pilot).onwards()
        await pilot.press("enter", "enter", "x", "enter")
        await settled(app, pilot)
        assert app.screen.result.debrief


async def test_enter_confirms_the_selected_option(small_app: Make) -> None:
    app = small_app(start="the-order")
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("space", "space")
        assert "‹RETREAT›" in Player(app, pilot).shown()
        assert footer(app)["enter"] == "run"
        await pilot.press("enter")
        assert match_of(app).status == "lost"


async def test_stepping_back_and_forward_through_history(small_app: Make) -> None:
    app = small_app(start="last-word")
    async with app.run_test(size=SMALL) as pilot:
        Player(app, pilot).skip_stage()
        await pilot.press("enter", "enter", "u", "f2")
        assert match_of(app).step.position.node.number == 0
        await pilot.press("left_square_bracket")
        assert status(app) == "This is the beginning."
        await pilot.press("f3", "right_square_bracket", "right_square_bracket")
        assert match_of(app).run.picks == (0, 0)
        assert status(app) == "This is as far as you have played."


@pytest.mark.usefixtures("ring")
async def test_tab_but_no_digit_switches_panels_and_f1_explains_the_focused_one(small_app: Make) -> None:
    app = small_app(start="lies")
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("enter", "tab", "tab", "1")
        view = app.screen.query_one(BoardView).focused_panel
        assert view is not None
        assert view.panel is not None
        assert view.panel.id == "votes"
        await pilot.press("f1")
        assert isinstance(app.screen, HelpScreen)
        await pilot.press("f1", "tab", "question_mark")
        assert isinstance(app.screen, HelpScreen)
        assert app.screen._panel is not None
        assert app.screen._panel.id == "outcome"


async def test_leaving_saves_the_game_and_returns_to_the_campaign(small_app: Make) -> None:
    app = small_app(start="lies")
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("enter", "r", "escape")
        assert isinstance(app.screen, CampaignScreen)
        assert app.screen.road.ids[app.screen.road.cursor] == "lies"


@pytest.mark.soak
async def test_mouse_selects_and_changes_values(small_app: Make) -> None:
    app = small_app(start="lies")
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("enter")
        await Player(app, pilot).click("scene", place=1)
        assert match_of(app).drafts == {1: "retreat"}


@pytest.mark.soak
async def test_stray_keys_change_nothing(small_app: Make) -> None:
    app = small_app(start="lies")
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("enter", *"zkjmpncobe9UU[]", "tab", "shift+tab")
        assert match_of(app).drafts == {}


# Losing and winning.


@pytest.mark.soak
@pytest.mark.usefixtures("ring")
async def test_enter_after_a_loss_goes_back_instead_of_to_the_next_level(small_app: Make) -> None:
    app = small_app(start="lies")
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("enter", "enter")
        await settled(app, pilot)
        assert "next level" not in footer(app).values()
        assert footer(app)["enter"] == "try again"
        await pilot.press("enter")
        assert isinstance(app.screen, PlayScreen)
        assert match_of(app).level.id == "lies"
        assert match_of(app).status == "playing"


@pytest.mark.soak
async def test_enter_after_the_last_level_returns_to_the_campaign(small_app: Make) -> None:
    home = MemoryHome(dict.fromkeys(PACK.ids, 2), **{"lesson-end": True})
    app = small_app(start="lies", home=home)
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("enter", "r", "enter")
        await settled(app, pilot)
        assert status(app) == "You have won every level."
        assert footer(app)["enter"] == "campaign"
        await pilot.press("enter")
        assert isinstance(app.screen, CampaignScreen)
        assert app.screen.road.ids[app.screen.road.cursor] == "lies"


@pytest.mark.soak
async def test_enter_goes_to_the_next_level_and_t_to_the_twin(small_app: Make) -> None:
    home = MemoryHome({"last-word": 2})
    app = small_app(start="lies", home=home)
    async with app.run_test(size=LARGE) as pilot:
        await pilot.press("enter", "r", "enter")
        await settled(app, pilot)
        await pilot.press("t")
        assert app.screen.session.level.id == "the-order"
        app.start_level("lies")
        await pilot.press("enter", "r", "enter")
        assert footer(app)["enter"] == "next level"
        await pilot.press("enter")
        assert app.screen.session.level.id == "the-order"


# Sizes.


async def test_terminal_below_60x20_shows_a_notice_and_keeps_the_game(small_app: Make) -> None:
    app = small_app(start="lies")
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("enter", "3", "r")
        await pilot.resize_terminal(59, 24)
        await pilot.pause()
        assert isinstance(app.screen, SmallScreen)
        lines = [strip.text.strip() for strip in app.screen._compositor.render_strips()]
        shown = " ".join(line for line in lines if line)
        assert shown == (
            "Strategikon needs 60 columns and 20 rows; "
            "this terminal has 59x24: enlarge it to continue, or quit with q."
        )
        await pilot.press("a", "enter")
        await pilot.resize_terminal(60, 20)
        await pilot.pause()
        assert isinstance(app.screen, PlayScreen)
        view = app.screen.query_one(BoardView).focused_panel
        assert view is not None
        assert view.place == 1
        assert match_of(app).drafts == {1: "retreat"}


@pytest.mark.soak
async def test_a_terminal_that_is_too_small_from_the_start_says_so(small_app: Make) -> None:
    app = small_app()
    async with app.run_test(size=(40, 10)) as pilot:
        await pilot.pause()
        assert isinstance(app.screen, SmallScreen)
        await pilot.resize_terminal(*LARGE)
        await pilot.pause()
        assert isinstance(app.screen, CampaignScreen)
        await pilot.resize_terminal(40, 10)
        await pilot.press("q")
        assert app.return_code == 0


# One table.


async def test_footer_help_and_palette_agree(small_app: Make) -> None:
    app = small_app(start="lies")
    async with app.run_test(size=LARGE) as pilot:
        await pilot.press("enter", "r")
        screen = app.screen
        assert isinstance(screen, PlayScreen)
        palette = {title for title, _, _ in Commands(screen)._entries()}
        helped = help_lines(app.keyring, "play", screen.letters(), None, 100)
        words = " ".join(" ".join(line.plain for line in helped).split())
        for key, said in screen.footer_keys():
            assert said
            ids = [id for id in BY_ID if app.keyring.key(id) == key and "play" in BY_ID[id].scopes]
            for id in ids[:1]:
                assert " ".join(BY_ID[id].help.split()) in words
                if BY_ID[id].letter:
                    assert f"{said.capitalize()}  ({key})" in palette
                else:
                    # The palette does not move the cursor.
                    assert any(title.startswith(BY_ID[id].title) for title in palette) == (key != "arrows")


async def test_palette_opens_levels_and_runs_commands(small_app: Make) -> None:
    app = small_app()
    async with app.run_test(size=SMALL) as pilot:
        entries = {hit.display: hit.command async for hit in Commands(app.screen).discover()}
        assert "Play: The order" in entries
        await pilot.press("f5")
        assert isinstance(app.screen, Palette)
        await pilot.press("escape")
        entries["Play: The order"]()
        await pilot.pause()
        assert app.screen.session.level.id == "the-order"


async def test_keys_can_be_changed_in_the_settings(small_app: Make) -> None:
    app = small_app(start="lies", home=MemoryHome(**{"key.undo": "z"}))
    async with app.run_test(size=LARGE) as pilot:
        await pilot.press("enter", "r")
        assert footer(app)["z"] == "undo"
        await pilot.press("z")
        assert match_of(app).step.position.node.number == 0


# Settings.


async def test_settings_apply_immediately_and_are_saved(small_app: Make) -> None:
    home = MemoryHome()
    app = small_app(start="lies", home=home)
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("enter", "f4", "enter", "down", "enter", "escape")
        assert app.theme == "strategikon-parchment"
        assert home.settings.items() >= {"theme": "parchment", "ascii": True}.items()
        await pilot.pause()
        lines = [strip.text for strip in app.screen._compositor.render_strips()]
        assert all(line.isascii() for line in lines)


@pytest.mark.parametrize("theme", ["night", "parchment", "contrast"])
async def test_every_bundled_theme_is_registered(small_app: Make, theme: str) -> None:
    app = small_app(home=MemoryHome(theme=theme))
    async with app.run_test(size=SMALL):
        assert app.theme == f"strategikon-{theme}"


# The footer, as wide as it is.


@pytest.mark.soak
@pytest.mark.usefixtures("ring")
async def test_footer_shows_only_dialog_keys_while_a_dialog_is_open(small_app: Make, monkeypatch) -> None:
    monkeypatch.setattr(PlayScreen, "_has_failed", True)
    app = small_app(start="lies")
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("enter")
        play = app.screen
        before = footer(app)
        await pilot.press("i")
        assert isinstance(app.screen, Argue)
        assert dict(play.query_one(KeyLine)._keys) == {"enter": "answer", "esc": "take it back"}
        await pilot.press("escape", "f1")
        assert dict(play.query_one(KeyLine)._keys)["esc"] == "close"
        await pilot.press("escape")
        await pilot.pause()
        assert footer(app) == before
