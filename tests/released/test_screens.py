"""The methods, handlers and base classes that screens had in earlier releases."""

from importlib import import_module
from pathlib import Path

import pytest

from levels.certification.reference_play import follow
from levels.format.campaign import FIRST_LESSON, shipped
from levels.session.level_session import LevelSession
from strategikon.released.debriefs import DebriefScreen
from tests.tui.screens.player import player
from tests.tui.small_pack import PACK
from tests.tui.test_first_frame import BEGIN, python
from tui.app import StrategikonApp
from tui.screens.dialogs import Find, Hint
from tui.screens.generals.play import PlayScreen
from tui.screens.window import ClosesOnce, Reading
from tui.screens.worker import Wait

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


async def test_the_methods_of_earlier_releases_still_make_moves(tmp_path: Path) -> None:
    async with player(tmp_path, pack=PACK, lesson=()) as traitor:
        await traitor.play("lies")
        screen, match, done = traitor.screen, traitor.match, []
        assert not screen.attempt("undo", match.undo)
        assert screen.attempt("set", lambda: match.set(0, "retreat"))
        assert traitor.panel.value == "retreat"
        screen.think(match.ponder, lambda: done.append("answered"), judging=True)
        screen.in_turn(lambda: done.append("queued"))
        await traitor.settled()
        assert done == ["answered", "queued"]
        screen.make("dispatch", match.dispatch)
        await traitor.settled()
        assert traitor.is_over


async def test_the_released_debrief_screen_shows_the_result(tmp_path):
    follow(session := LevelSession(shipped().level("last-word")))
    async with player(tmp_path) as you:
        await you.app.push_screen(DebriefScreen(session))
        await you.settled()
        assert "Belisarius marches alone" in you.shown()
        you.screen.do_next_level()
        await you.settled()
        assert you.match.level.id == FIRST_LESSON[1]


async def test_a_subclass_receives_job_progress(tmp_path, monkeypatch):
    monkeypatch.setattr("tui.screens.worker.PROGRESS_SECONDS", 0)
    seen = []

    class Progress(PlayScreen):
        def told(self, states):
            seen.append(states)

        def on_pondering_told(self, event):
            seen.append(-event.states)

    async with player(tmp_path, pack=PACK, lesson=()) as you:
        await you.play("lies")
        await you.app.push_screen(screen := Progress(you.match))
        await you.settled()
        screen._worker.start(lambda limits: limits.on_progress(7), lambda _: None, Wait())
        await you.settled()
        assert seen == [7, -7]
        assert not screen.thinking


def test_dialogs_are_instances_of_their_former_base_classes():
    hint = Hint("Hint", [], lambda: None)
    assert isinstance(hint, Reading)
    assert isinstance(hint, ClosesOnce)
    assert not isinstance(Find(), Reading)
    assert not isinstance(hint, import_module("tui.screens.watch").WatchScreen)


def test_an_app_can_override_a_renamed_method_under_its_old_name():
    class Own(StrategikonApp):
        def go_to(self, id):
            return id

    assert Own.select_level(None, "lies") == "lies"


@pytest.mark.soak
def test_playing_loads_nothing_but_the_hook(tmp_path):
    code = f"""{BEGIN}
async def play():
    app = StrategikonApp(home=Home.default(), pack=packs.shipped(), lesson=packs.LESSON)
    async with app.run_test(size=(120, 36)) as pilot:
        for key in ("enter", "enter", "space", "u", "tab", "question_mark", "escape"):
            await pilot.press(key)
            await app.workers.wait_for_complete()
        assert type(app.screen).__name__ == "PlayScreen", app.screen_stack
asyncio.run(play())
loaded = {{name.rpartition(".")[2] for name in sys.modules if name.startswith("strategikon.released.")}}
assert loaded == {{"_listing", "_spellings", "_warn", "members", "mocking", "modules", "moved"}}, loaded
"""
    python(code, tmp_path)


async def test_a_screen_can_override_its_footer_under_the_old_name(tmp_path):
    class Own(PlayScreen):
        def keys_now(self):
            return [("z", "tutor"), *super().keys_now()]

    async with player(tmp_path, pack=PACK, lesson=()) as you:
        await you.play("lies")
        await you.app.push_screen(Own(you.match))
        await you.settled()
        assert "z tutor" in you.shown()
