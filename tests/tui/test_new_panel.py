"""A panel that is added to every board is drawn, responds to keys and mouse, and works in plain mode."""

import io
from contextlib import suppress
from pathlib import Path

import pytest

from levels.format.campaign import shipped
from levels.game.move_rules import Refused
from levels.game.session import LevelSession
from tests.tui.added import dial
from tests.tui.app.screens.player import player
from tui.plain import Ended, PlainGame
from tui.view.stage import optional

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def added(monkeypatch):
    monkeypatch.setattr(optional, "MODULES", (dial, *optional.MODULES))


async def test_new_panel_is_drawn_and_responds_to_keys_and_mouse(unpainted: None, tmp_path: Path) -> None:
    async with player(tmp_path, start="last-word") as city:
        await city.open("dial")
        assert "● let through" in city.shown()
        assert city.sentence == "Space turns the needle."
        await city.press("space")
        assert city.session.drafts == {0: "capture"}
        assert "● capture" in city.shown()
        await city.click("dial", place=0)
        assert city.session.drafts == {0: "let through"}
        await city.press("d")
        pages = [city.shown()]
        for _ in range(3):
            await city.press("pagedown")
            pages.append(city.shown())
        assert any("It points to let through." in page for page in pages)


def test_plain_mode_prints_the_new_panel_and_accepts_its_input() -> None:
    session = LevelSession(shipped().level("last-word"))
    out = io.StringIO()
    with suppress(Ended):
        PlainGame(io.StringIO("describe\n"), out, Refused).play(session)
    assert "\nDial\n  it points to let through\n" in out.getvalue()
    assert "\nIt points to let through.\n" in out.getvalue()
