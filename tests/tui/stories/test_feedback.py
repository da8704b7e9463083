"""Feedback during a level: previews, refusals and no spoilers."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest

from tests.soak import soak_except
from tests.tui.stories.player import Player, player
from tests.tui.stories.reference_keys import assert_shows, win_stage

# "level" or "level/stage" -> (keys, a text that is then on the screen), in order.
FEEDBACK = {
    "last-word": [("", "Letter 1"), ("x", "Stage 1 of 2 won")],
    "twenty-envoys": [("enter", "Not yet."), ("", "Nobody gets through on 10% of evenings.")],
    "the-tired-city": [("enter", "The city captures 1 letter from Narses")],
    "three-tents/2": [("a enter", "Caesar was the traitor"), ("r enter", "You disobeyed a loyal commander")],
    "retreat-to-be-safe": [("down enter r", "RETREAT † lie")],
    "twin-worlds/3": [("r enter enter", "knows that C lied: L2, L3, L4 and L5 contradict him")],
    "cowards-not-liars": [("enter right*2 space enter", "C writes ATTACK to L1 only and runs away")],
    "columns-of-truth": [("right*4 a", "What the commander told L5 himself: RETREAT. It is his own vote.")],
    "seven-tents/2": [("enter", "C and L1 break it with 3 lies: L3 attacks, L2 retreats.")],
    "twenty-five-notes": [("", "L5 tells L3 and L4"), ("enter shift+tab*3", "L5 tells L3 and L4")],
    "who-lied": [
        ("enter*3", "Mark every general first"),
        ("space down space down space enter", "C may be loyal: if L3 lied, every letter fits."),
    ],
    "crashed-or-slow": [("enter", "the rider arrived")],
    "one-may-fall": [("down*2 left space", "is stopped, since he crashes before he sends it.")],
    "broken-wax": [("down*2 enter", "L1 throws it away: the seal of C does not match this letter.")],
    "broken-wax/2": [("down*3 enter", "L1 throws it away: it is from an earlier day.")],
    "the-stolen-seal": [("enter r", "as L1: you send RETREAT")],
    "the-stolen-seal/2": [("down enter*2", "112 of 1,024 cases: C tells L1 RETREAT.")],
    "four-computers/3": [("right*2 enter", "K1 attacks, K6 retreats.")],
    "two-towers/2": [("enter", "Two planes get slot 1:"), ("space*2 enter", "2 planes are left circling:")],
    "live-with-it": [("down*4 space down space down space", "Total: 3 gold")],
    "honest-for-profit": [("enter*3 right enter", "3 blocks behind earns 2.2 gold on average.")],
    "instant": [("enter", "Decide first"), ("zzz enter", "At most 2 of these can be delayed.")],
    "endless": [("down*2 right*2", "loses 2 of 4 letters"), ("right", "The army breaks")],
    "secure": [("space*2", "old letter: RETREAT, sealed by C")],
    "never-changing": [("down*2 space enter", "is cut in round")],
    "free/2": [("", "6 gold left"), ("b", "5 gold left")],
    "the-last-hand": [("enter", "Bruno does not read the news"), ("down enter", "Bruno reads the news twice")],
    "the-directory": [("left*3 enter", "Four letters go to the empty camp.")],
    "one-bad-day": [("space enter", "the bank survived a lost letter")],
}
PLANS = {
    "twenty-envoys": "enter space right enter right enter",
    "chain-of-worlds": "enter space enter down space",
    "the-tired-city": "enter right enter down left enter",
    "cowards-not-liars": "enter right*2 space enter space enter",
    "the-price": "enter right left*2",
    "the-long-road": "enter space enter down space",
}
SPOILERS = {"the-price": "156", "seal-and-wax": "L1 attacks"}


@asynccontextmanager
async def playing(where: str, home: Path) -> AsyncIterator[Player]:
    id, _, stage = where.partition("/")
    async with player(home, start=id) as someone:
        for _ in range(1, int(stage or 1)):
            someone.skip_stage()
        await someone.settled()
        yield someone


@pytest.mark.parametrize("where", soak_except(FEEDBACK, "who-lied", "instant", "free/2"))
async def test_the_screen_says_what_a_move_does(where: str, tmp_path: Path) -> None:
    async with playing(where, tmp_path) as someone:
        for pressed, text in FEEDBACK[where]:
            await someone.press(pressed)
            assert_shows(someone, text)


@pytest.mark.parametrize("id", soak_except(SPOILERS, "seal-and-wax"))
async def test_the_first_board_does_not_show_the_answer(id: str, tmp_path: Path) -> None:
    async with playing(id, tmp_path) as someone:
        assert SPOILERS[id] not in someone.shown()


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
        assert someone.sentence.startswith("Not yet.")
        assert_shows(someone, "The plan fails even though no letter is lost: ATTACK is chosen in ballot 1")
        assert all(f"{line} " in someone.shown() for line in ("1 Scribes never", "5 Proposers wait"))
        await win_stage(someone)
        assert someone.stars == 3
