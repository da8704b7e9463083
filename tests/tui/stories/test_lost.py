"""Levels that are lost, and what one key does about it."""

from pathlib import Path

import pytest

from tests.tui.stories.player import PlayScreen, player
from tui.screens.dialogs import Argue


@pytest.mark.soak
async def test_the_city_takes_the_wrong_letter_goes_back_one_key_and_wins(tmp_path: Path) -> None:
    async with player(tmp_path) as city:
        await city.play("last-word", bet="the first")
        # Letter 2 is taken: letters 3 and 4 are never written, and nobody marches.
        await city.press("cx")
        assert city.is_over
        assert "Defeat" in city.shown()
        assert city.sentence == "Trying again is free."
        assert city.footer["u"] == "undo"

        await city.press("u")
        assert isinstance(city.screen, PlayScreen)
        assert city.sentence == "You are back at an earlier move. Choose again, or step forward with ]."
        assert city.match.run.picks == (0,)

        await city.press("ccx enter*2 ccccx")
        assert city.match.status == "won"
        # The goal and the par are there; the bet was wrong.
        assert city.stars == 2


@pytest.mark.soak
async def test_an_honest_traitor_loses_and_one_lie_later_wins(tmp_path: Path) -> None:
    async with player(tmp_path) as traitor:
        await traitor.play("retreat-to-be-safe", bet="only from a lieutenant")
        await traitor.press("down enter")
        assert traitor.panel.value == "attack"
        await traitor.press("enter")
        assert traitor.is_over
        assert "Defeat" in traitor.shown()

        await traitor.press("u")
        assert isinstance(traitor.screen, PlayScreen)
        assert traitor.panel.panel is not None
        assert traitor.panel.panel.id == "scene"
        assert traitor.footer["enter"] == "send"
        await traitor.press("r enter")
        assert traitor.match.status == "won"
        assert traitor.stars == 3
        await traitor.press("escape")
    assert traitor.home.progress().stars("retreat-to-be-safe") == 3


async def test_a_stage_without_undo_is_lost_and_begun_again(tmp_path: Path) -> None:
    async with player(tmp_path, start="last-word") as city:
        await city.bet("the last")
        await city.press("cccx enter*2")
        assert city.match.stage == 1
        # Here nothing is taken back, and the game says so.
        await city.press("c u")
        assert city.sentence == "Moves cannot be undone in this stage."
        assert "u" not in city.footer
        await city.press("x")
        assert city.is_over
        assert "u" not in city.footer
        assert city.footer["R"] == "restart"
        await city.press("u")
        assert city.sentence == "Moves cannot be undone in this stage."

        await city.press("R")
        assert isinstance(city.screen, PlayScreen)
        assert city.match.stage == 1
        assert city.sentence == "Letter 1 is at your gate."
        await city.press("ccccx")
        assert city.match.status == "won"
        assert city.stars == 3


@pytest.mark.soak
async def test_whoever_loses_may_still_say_that_it_cannot_be_done(tmp_path: Path) -> None:
    async with player(tmp_path) as traitor:
        await traitor.play("the-fourth-general", bet="from none")
        await traitor.press("3 enter r 2 r enter")
        assert traitor.is_over
        assert "Defeat" in traitor.shown()
        await traitor.press("u i")
        assert isinstance(traitor.screen, Argue)
        await traitor.press("3 enter")
        # A wrong number is answered, and costs a star, not the match.
        assert isinstance(traitor.screen, PlayScreen)
        assert traitor.sentence.startswith("Not 3.")
        await traitor.press("i escape")
        assert traitor.sentence == "You took the claim back. Play on."
        await traitor.press("i 2 enter")
        assert traitor.match.status == "won"
        assert [star.earned for star in traitor.screen.result.debrief.stars] == [True, False, True]
