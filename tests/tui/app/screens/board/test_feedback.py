"""Feedback during a level: failed tries, refusals and no spoilers."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest

from tests.soak import soak_except
from tests.tui.app.screens.player import Player, player
from tests.tui.app.screens.reference_keys import assert_shows, win_stage
from tui.view.game_board import board_of

pytestmark = pytest.mark.slow

# "level" or "level/stage" -> the keys of a try that fails. The scenes' own tests check what the causes say.
FAILURES = {
    **dict.fromkeys(
        (
            "twenty-envoys", "the-tired-city", "cowards-not-liars", "seven-tents/2", "crashed-or-slow",
            "one-may-fall", "broken-wax", "broken-wax/2", "four-computers/2", "two-towers/2", "never-changing",
            "the-last-hand", "the-directory", "one-bad-day", "endless", "the-receipt",
        ),
        "enter",
    ),
    "the-order": "r enter",
    "retreat-to-be-safe": "enter",
    "who-lied": "space 2 space 3 space enter",
    "secure": "enter",
}  # fmt: skip
PLANS = {
    "twenty-envoys": "enter space right enter right enter",
    "chain-of-worlds": "enter space enter down space",
    "the-tired-city": "enter right enter down left enter",
    "cowards-not-liars": "enter right*2 space enter space enter",
    "the-price": "enter right left*2",
    "the-long-road": "enter space enter down space",
}
SPOILERS = {"the-price": "3,609", "seal-and-wax": "L1 attacks"}


@asynccontextmanager
async def playing(where: str, home: Path) -> AsyncIterator[Player]:
    id, _, stage = where.partition("/")
    async with player(home, start=id) as someone:
        for _ in range(1, int(stage or 1)):
            someone.skip_stage()
        await someone.settled()
        yield someone


@pytest.mark.parametrize("where", soak_except(FAILURES, "broken-wax/2"))
@pytest.mark.usefixtures("shared_answers")
async def test_a_failed_try_is_labelled_and_explained_above_the_rule(where: str, tmp_path: Path) -> None:
    async with playing(where, tmp_path) as someone:
        await someone.press(FAILURES[where])
        board, result = board_of(someone.session), someone.screen.result
        assert_shows(someone, "── Not yet ──")
        assert_shows(
            someone, result.ending.headline if result else board.scene.narration.cause or someone.sentence
        )
        assert someone.sentence != board.story
        rule = board.rules[:20] if someone.screen.is_on_scene else board.rules
        assert someone.says(rule) if rule else "Rule:" not in someone.shown()


async def test_the_player_cannot_exceed_their_budget(tmp_path: Path) -> None:
    async with playing("instant", tmp_path) as someone:
        await someone.press("z right z right z")
        assert someone.shown().count("║") == 1, "a delay too many replaces the earlier ones"


@pytest.mark.parametrize(("where", "keys"), [("four-computers/3", "enter"), ("secure/2", "space enter")])
async def test_unfinished_marks_are_not_submitted(where: str, keys: str, tmp_path: Path) -> None:
    async with playing(where, tmp_path) as someone:
        assert_shows(someone, "space mark")
        await someone.press(keys)
        assert someone.sentence == board_of(someone.session).scene.unfinished != ""
        assert not someone.session.run.now.missed


@pytest.mark.parametrize("id", soak_except(SPOILERS, "seal-and-wax"))
async def test_the_first_board_does_not_show_the_answer(id: str, tmp_path: Path) -> None:
    async with playing(id, tmp_path) as someone:
        assert SPOILERS[id] not in someone.shown()


@pytest.mark.soak
@pytest.mark.parametrize("id", soak_except(PLANS, "twenty-envoys"))
async def test_the_picture_stays_in_place_while_plans_are_tried(id: str, tmp_path: Path) -> None:
    async with playing(id, tmp_path) as someone:
        before = someone.board.stage.region
        for key in PLANS[id].split():
            await someone.press(key)
            assert someone.board.stage.region == before


@pytest.mark.soak
async def test_rejected_plan_costs_no_star(tmp_path: Path) -> None:
    async with playing("spot-the-mutant", tmp_path) as someone:
        await someone.press("enter")
        assert someone.session.step.position.rejected
        await win_stage(someone)
        assert someone.stars == 3
