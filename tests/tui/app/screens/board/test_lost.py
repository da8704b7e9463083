"""Losing a level, and recovering with one key."""

from pathlib import Path

import pytest

from levels.format.campaign import shipped
from tests.earlier_levels import earlier_level
from tests.tui.app.screens.player import PlayScreen, player
from tui.app.screens.board.replay import WatchScreen
from tui.app.screens.dialogs import Argue, Missed, Notice
from tui.view.game_board import board_of


@pytest.mark.soak
async def test_the_city_loses_undoes_with_one_key_and_wins(tmp_path: Path) -> None:
    async with player(tmp_path, start="last-word") as city:
        await city.press("x enter")
        await city.onwards()
        await city.press("enter*2")
        assert city.is_over
        assert "Not yet" in city.shown()
        assert city.footer["u"] == "undo"

        await city.press("u")
        assert isinstance(city.screen, PlayScreen)
        assert city.session.run.picks == (0,)

        await city.press("x enter")
        await city.onwards()
        await city.press("enter enter x enter")
        assert city.session.status == "won"
        assert city.stars == 3


@pytest.mark.soak
async def test_an_honest_traitor_loses_and_one_lie_later_wins(tmp_path: Path) -> None:
    async with player(tmp_path, start="retreat-to-be-safe") as traitor:
        await traitor.press("right space down")
        assert traitor.panel.value == "attack"
        await traitor.press("enter")
        assert traitor.is_over
        assert "Not yet" in traitor.shown()
        assert traitor.footer["enter"] == "run"
        await traitor.press("r enter")
        await traitor.skip_to_result()
        assert traitor.stars == 3
        await traitor.press("escape")
    assert traitor.home.progress().stars("retreat-to-be-safe") == 3


@pytest.mark.soak
async def test_a_stage_without_undo_is_lost_and_restarted(tmp_path: Path) -> None:
    async with player(tmp_path, level=earlier_level("last-word")) as city:
        await city.settled()
        await city.press("down*2 enter")
        await city.press("down*3 x enter")
        await city.onwards()
        assert city.session.stage == 1
        # Here nothing is taken back, and the game says so.
        await city.press("down x u")
        assert city.sentence == "Moves cannot be undone in this stage."
        assert "u" not in city.footer
        await city.press("enter")
        assert city.is_over
        assert "u" not in city.footer
        assert "restart" not in city.screen.inactive_commands()
        await city.press("u")
        assert city.sentence == "Moves cannot be undone in this stage."

        await city.press("R")
        assert isinstance(city.screen, PlayScreen)
        assert city.session.stage == 1
        assert city.sentence == board_of(city.session).story
        await city.press("end x enter")
        assert city.session.status == "won"
        assert city.stars == 3


async def test_a_failure_replaces_the_story_and_the_next_try_starts_at_the_last_change(tmp_path: Path) -> None:
    async with player(tmp_path, start="three-all") as you:
        board = board_of(you.session)
        await you.press("4 space")
        changed = you.chosen[:2]
        await you.press("enter")
        cause, picks = you.screen.board.scene.narration.cause, you.session.run.picks
        assert [you.says(text) for text in ("Not yet", cause, board.story)] == [True, True, False]
        assert "tried this before" not in you.shown()
        assert (you.says(board.rules), you.chosen[:2]) == (True, changed)
        await you.press("enter")
        assert ("Not yet: you have tried this before" in you.shown(), you.session.run.picks) == (True, picks)
        await you.press("d")
        assert "Your run" in you.result
        assert you.screen.result.page == 1


@pytest.mark.soak
async def test_a_failed_plan_looks_like_any_other_failure(tmp_path: Path) -> None:
    async with player(tmp_path, start="twenty-envoys") as you:
        board = board_of(you.session)
        await you.press("down")
        selected = you.chosen
        await you.press("enter")
        assert you.shown().count("Not yet") == 1
        assert (you.says(board.rules), you.says(board.story), you.chosen) == (True, False, selected)
        assert "tried this before" not in you.shown()
        await you.press("enter")
        assert "Not yet: you have tried this before" in you.shown()
        await you.press("space")
        assert "Not yet" not in you.shown()


@pytest.mark.soak
@pytest.mark.usefixtures("number_claims")
async def test_a_claim_can_follow_a_loss_and_a_wrong_number_leaves_it_open(tmp_path: Path) -> None:
    async with player(tmp_path, start="the-fourth-general") as traitor:
        await traitor.press("3 enter r 2 r enter")
        assert traitor.session.status == "lost"
        await traitor.press("i 3 enter")
        assert isinstance(traitor.screen, Argue)
        assert "Not 3." in traitor.shown()
        assert traitor.session.question[:30] in traitor.shown()
        await traitor.press("escape")
        assert traitor.sentence == "You took the claim back. Play on."
        await traitor.press("i enter 4 enter 2 enter")
        assert (traitor.session.status, traitor.session.step.position.score.wrong_numbers, traitor.stars) == (
            "won",
            2,
            3,
        )


@pytest.mark.soak
@pytest.mark.usefixtures("ring")
async def test_a_hint_and_a_false_claim_can_follow_a_loss(tmp_path: Path) -> None:
    homework = shipped().level("retreat-to-be-safe").as_homework()  # Elsewhere a false claim is free.
    async with player(tmp_path, level=homework) as traitor:
        await traitor.press("enter enter")
        assert traitor.footer["enter"] == "try again"
        await traitor.press("h y")
        assert isinstance(traitor.screen, Notice)
        await traitor.press("escape")
        assert traitor.session.status == "playing"
        await traitor.press("enter i enter")
        assert isinstance(traitor.screen, Missed)
        assert traitor.screen._text.endswith("There is a way that takes 1 lie.")
        await traitor.press("w")
        assert isinstance(traitor.screen, WatchScreen)
