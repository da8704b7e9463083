"""A panel that appears mid-game is drawn immediately, as are the panels that make room for it."""

from pathlib import Path

from levels.format.campaign import shipped
from levels.store.home import Home
from tui.app.main import StrategikonApp
from tui.app.widgets.panel import PanelView
from tui.view.draw.lines import plain


async def test_votes_panel_is_drawn_after_a_seat_is_chosen(tmp_path: Path, ring: None) -> None:
    level = shipped().level("retreat-to-be-safe")
    app = StrategikonApp(home=Home(tmp_path), pack=shipped(), level=level)
    app.animation_level = "none"
    async with app.run_test(size=(120, 36)) as pilot:
        await pilot.pause()
        assert app.screen.view.panel_view("votes").panel.title == "Votes"
        await pilot.press("enter")
        await app.workers.wait_for_complete()
        await pilot.pause()
        await pilot.pause()
        views = {view.panel.id: view for view in app.screen.query(PanelView) if view.region.area}
        assert plain(views["votes"].lines[1]).startswith("from C")
        for view in views.values():
            assert view._key is not None
            assert view._key[:2] == view._room
