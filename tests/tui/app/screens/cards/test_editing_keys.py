"""Space, enter and the arrows do what a new player expects."""

import pytest

from tests.tui.app.screens.hands import routes
from tests.tui.app.screens.player import player

pytestmark = pytest.mark.slow


async def test_a_second_enter_only_skips_the_animation_and_a_third_runs_again(tmp_path):
    async with player(tmp_path, start="the-pedlar") as you:
        you.screen.animator.manual = True
        await you.press("enter")
        assert you.screen.animator.running
        picks = you.session.run.picks
        await you.press("enter")
        assert (you.session.run.picks, you.screen.animator.running) == (picks, False)
        await you.press("enter")
        assert you.screen.animator.running


async def test_space_offers_the_opposite_order_first_and_arrows_change_nothing(tmp_path):
    async with player(tmp_path, start="three-all") as you:
        for label in ("attack", "silence", "retreat"):
            await you.press("space")
            assert you.panel.value == label
        before = dict(you.session.drafts)
        for key in ("left", "right"):
            await you.press(key)
            assert you.session.drafts == before


async def test_enter_submits_what_is_set_if_there_are_several_choices(tmp_path):
    async with player(tmp_path, start="columns-of-truth") as you:
        await you.press("enter")
        assert you.sentence == you.session.step.position.obstacle
        for place in you.session.undecided:
            you.session.set(place, "attack")
        you.screen.redraw()
        await you.press("enter")
        assert you.session.step.position.tried


@pytest.mark.soak
async def test_undo_and_redo_select_what_they_change(tmp_path):
    async with player(tmp_path, start="seven-tents") as you:
        changed = []
        for tent in "35":
            await you.press(f"{tent} space")
            changed.append(you.chosen)
        for keys, expected in (("1 u", changed[1]), ("u", changed[0]), ("1 U", changed[0]), ("U", changed[1])):
            await you.press(keys)
            assert you.chosen == expected
        await you.press("1 enter u")
        assert you.chosen == changed[1], "undoing a round selects its last change"


@pytest.mark.soak
async def test_undoing_a_fault_selects_its_letter(tmp_path):
    async with player(tmp_path, start="duelling-proposers") as you:
        start = you.chosen
        faulty = next(keys for at, keys in routes(you.panel) if keys and you.panel.choices[at].keys)
        await you.strike(*faulty)
        letter = you.chosen
        await you.press("z home")
        assert you.session.run.picks
        assert you.chosen != letter
        await you.press("u")
        assert you.chosen == letter != start
