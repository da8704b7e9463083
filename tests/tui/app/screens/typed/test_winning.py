"""The picture while the enemy is still trying, and the first screen of a win. The verdicts are scripted."""

from threading import Event

import pytest
from textual import events
from textual.containers import VerticalScroll

from engine.checker.search.verdicts import Verdict
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from tests.levels.typed import treaty
from tests.tui.app.screens.player import player
from tests.tui.app.screens.typed.blank_page_helpers import paste, run
from tests.tui.app.screens.typed.page_verdicts_helpers import answer as answer
from tui.app.screens.dialogs import Notice
from tui.app.screens.typed.blank_page import PageScreen
from tui.app.screens.typed.dialogs import Victory
from tui.app.screens.typed.editor.search import Contender
from tui.app.screens.typed.run import FailureScreen

pytestmark = pytest.mark.slow

SOLUTION = treaty.PAGE.solutions[0]
PAGES = [each.id for each in shipped().levels if each.is_page and not page_of(each).target]


def only_tested(weathers):
    return weathers, Verdict(True, 0, results=("tested",) * weathers, simulated=1_000_000)


@pytest.fixture
def long_attack(answer):
    """A first attack finds nothing, and the long one waits for `ends`. Without a `verdict`, it is real."""

    class LongAttack:
        ends, stopped, verdict = Event(), Event(), None

    def check(limits, options):
        for number in range(len(treaty.PAGE.weathers)) if limits.on_result else ():
            limits.on_result(number, "tested")
        while not LongAttack.ends.wait(0.01):
            if limits.stopped:
                LongAttack.stopped.set()
                return 0, Verdict(None, 0)
        return LongAttack.verdict

    answer(check)
    yield LongAttack
    LongAttack.ends.set()


async def until_the_picture(you, text):
    await you.press("enter")
    page = you.screen
    await paste(you, text)
    you.app.post_message(events.Key("f2", None))
    while not (isinstance(you.screen, Contender) and you.screen._storm.is_ready):
        await you.pilot.pause()
    assert you.says("The enemy is still trying")
    assert not page.session.run.now.winners
    return page


async def test_the_win_is_recorded_only_when_the_long_attack_ends(tmp_path, long_attack):
    long_attack.verdict = only_tested(len(treaty.PAGE.weathers))
    async with player(tmp_path, start="treaty") as you:
        page = await until_the_picture(you, SOLUTION)
        await you.pilot.pause()
        assert you.says("A sample run of your protocol in")
        assert you.says("If it holds, you have built:")
        assert you.says("Score: ")
        long_attack.ends.set()
        await you.settled()
        assert you.app.screen_stack[-2:] == [page, you.screen]
        assert isinstance(you.screen, Victory)
        assert page.session.run.now.winners


async def test_a_failing_run_takes_over(tmp_path, long_attack):
    async with player(tmp_path, start="treaty") as you:
        page = await until_the_picture(you, treaty.NO_DISK)
        long_attack.ends.set()
        await you.settled()
        assert you.app.screen_stack[-2:] == [page, you.screen]
        assert isinstance(you.screen, FailureScreen)


async def test_the_picture_does_not_outlast_the_attack_under_another_dialog(tmp_path, long_attack):
    async with player(tmp_path, start="treaty") as you:
        page = await until_the_picture(you, treaty.NO_DISK)
        await you.app.push_screen(Notice("On top", ["Anything."]))
        long_attack.ends.set()
        await you.settled()
        await you.press("escape")
        assert you.screen is page


async def test_leaving_the_picture_stops_the_attack(tmp_path, long_attack):
    async with player(tmp_path, start="treaty") as you:
        page = await until_the_picture(you, SOLUTION)
        await you.press("escape")
        assert long_attack.stopped.wait(60)
        assert isinstance(you.screen, PageScreen)
        assert (page.session.run.now.last, page.editor.text) == (None, SOLUTION)


@pytest.mark.parametrize("id", PAGES)
async def test_a_win_fits_one_screen_and_its_limits_are_one_key_away(tmp_path, answer, id):
    page = page_of(shipped().level(id))
    answer(lambda *_: only_tested(len(page.weathers)))
    async with player(tmp_path, start=id) as you:
        await you.press("enter")
        await run(you, page.solutions[0])
        assert not you.screen.query_one(VerticalScroll).max_scroll_y
        assert all(map(you.says, ("Score: ", "of 3 stars", "Tested, not proved", "A sample run")))
        assert not you.says("simulated steps")
        await you.press("d")
        assert you.says("1,000,000 simulated steps")
