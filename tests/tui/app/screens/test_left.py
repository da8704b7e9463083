"""An unfinished game resumes at the same move in another instance that uses the same folder."""

from pathlib import Path

import pytest

from levels.format import campaign
from levels.store.home import Home
from levels.store.records import Students
from tests.sessions import hints_shown
from tests.tui.app.screens.player import CampaignScreen, PlayScreen, player
from tests.tui.app.screens.reference_keys import win_stage
from tui.view.game_board import board_of


@pytest.mark.soak
@pytest.mark.usefixtures("ring")
async def test_game_resumes_with_its_drafts(tmp_path: Path) -> None:
    async with player(tmp_path, start="three-all") as traitor:
        traitor.skip_stage()
        await traitor.press("3 enter 5 a 6 a h y")
        left = traitor.session
        assert left.drafts == {3: "attack", 4: "attack"}
        # The game ends at once, the window is closed: nobody says goodbye.

    async with player(tmp_path) as again:
        title = campaign.shipped().level("three-all").title
        assert again.sentence == f"{title} is unfinished: enter resumes where you left off."
        assert again.footer["enter"] == "resume"
        assert "g" not in again.footer
        await again.press("g")
        assert isinstance(again.screen, PlayScreen)
        assert again.session.stage == 1
        assert again.session.drafts == left.drafts
        assert again.session.run.picks == left.run.picks
        assert board_of(again.session) == board_of(left)
        assert hints_shown(again.session) == hints_shown(left)
        # Undo reaches back over the night.
        await again.press("u")
        assert again.session.drafts == {3: "attack"}
        await again.press("escape")
        assert isinstance(again.screen, CampaignScreen)
        assert f"{title} is unfinished" in again.sentence
        await again.press("q")

    async with player(tmp_path) as third:
        await third.press("g U 7 a enter")
        await third.skip_to_result()
        # The hint of the first evening is remembered.
        assert [star.earned for star in third.screen.result.debrief.stars] == [True, True, False]
        await third.press("escape g")
        assert third.sentence == "There is no game to resume."


@pytest.mark.soak
@pytest.mark.usefixtures("ring")
async def test_game_resumes_between_stages_after_a_loss_or_during_a_claim(tmp_path: Path) -> None:
    async with player(tmp_path) as city:
        await city.play("last-word")
        await city.press("x enter")
        assert city.session.status == "between"
    async with player(tmp_path) as city:
        await city.press("g")
        assert "Stage 1 of 3 won" in city.shown()
        await city.onwards()
        await city.press("x enter")
        assert city.is_over
        predicted = city.session.step.position.predicted
    async with player(tmp_path) as city:
        await city.press("g")
        assert city.is_over
        assert "Not yet" in city.shown()
        assert city.session.step.position.predicted == predicted != {}
        await city.press("R escape")
        await city.play("the-fourth-general")
        await city.hands.claim()
    async with player(tmp_path) as traitor:
        await traitor.press("g")
        assert "Find the flaw in this attack" in traitor.shown()
        await win_stage(traitor)
        assert traitor.session.status == "won"


@pytest.mark.soak
async def test_two_instances_sharing_a_folder_do_not_interfere(tmp_path: Path) -> None:
    async with player(tmp_path, start="three-tents") as first:
        await first.press("a enter")
        async with player(tmp_path) as second:
            # What the first has open is not offered here.
            await second.press("g")
            assert second.sentence == "There is no game to resume."
            await second.play("the-order")
            await second.press("a enter")
            assert second.stars == 3
        await first.onwards()
        await first.press("a enter r enter")
        await first.onwards()
        await win_stage(first)
        assert first.stars == 3
    assert first.home.progress().stars("the-order") == 3
    assert first.home.progress().stars("three-tents") == 3


@pytest.mark.soak
async def test_unfinished_game_is_not_offered_to_another_student(tmp_path: Path) -> None:
    async with player(tmp_path) as nobody:
        assert "Many generals, one decision" in nobody.shown()
        await nobody.play("three-tents")
        await nobody.press("a enter")
    async with player(tmp_path, student="ada") as ada:
        told = "If the games without an ID are yours: q, then strategikon whoami ada --mine"
        assert ada.sentence == told
    Home(tmp_path).save_students(Students("ada", "ada"))
    async with player(tmp_path) as ada:
        assert "Playing as ada." in ada.shown()
        assert "is unfinished" in ada.sentence
    Home(tmp_path).save_students(Students("emil"))
    async with player(tmp_path) as emil:
        assert "Playing as emil." in emil.shown()
        await emil.press("g")
        assert emil.sentence == "There is no game to resume."
        await emil.play("the-order")
        await emil.press("a enter")
    (tmp_path / "student.json").unlink()
    (tmp_path / "transcripts" / "three-tents-0001.jsonl").unlink()
    async with player(tmp_path) as newcomer:
        assert newcomer.sentence == "emil has played here. If that is you: q, then strategikon whoami emil"
