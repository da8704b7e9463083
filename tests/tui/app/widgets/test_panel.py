"""A panel and its cursor, with keyboard and mouse."""

from dataclasses import replace

import pytest
from textual.events import MouseScrollUp

from levels.format.load import load
from levels.format.upgrade.archived_levels import FOLDER
from levels.game.session import LevelSession
from levels.stage.snapshot import NOTES
from tests.tui.app.widgets.bench import BoardApp
from tests.tui.boards import BOARDS, seven_tents
from tui.app.widgets.panel import PanelView
from tui.view.board.model import Board, Header, Panel
from tui.view.draw.body import Prose, Row
from tui.view.draw.chronicle import Chronicle, Event
from tui.view.draw.lines import Line as BoardLine
from tui.view.draw.lines import plain
from tui.view.draw.rows import Rows
from tui.view.game_board import board_of

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("ring")]


def board(*panels):
    return Board(Header("", "", "Test", ""), panels)


def without_scene(level):
    """A scene covers its list or table. A task without one shows the panel itself."""
    return replace(BOARDS[level](), build_scene=None)


def pressed(app):
    return [
        (event.panel_id, event.place, event.sets) for event in app.heard if isinstance(event, PanelView.Pressed)
    ]


async def test_the_cursor_starts_on_the_first_open_choice():
    app = BoardApp(BOARDS["last-word"]())
    async with app.run_test(size=(80, 24)):
        panel = app.panel("scene")
        assert (panel.place, panel.value) == (0, "let through")
        assert panel.options == ("let through", "capture")


async def test_cursor_describes_settled_rows():
    app = BoardApp(without_scene("last-word"))
    async with app.run_test(size=(80, 24)) as pilot:
        panel = app.panel("dispatches")
        await pilot.pause()
        app.heard.clear()
        assert panel.move(0, -1)
        await pilot.pause()
        assert panel.place is None
        assert app.heard == [
            PanelView.Pointed("dispatches", None, "Letter 1 already arrived; u goes back to it.")
        ]


async def test_table_cursor_skips_unselectable_cells():
    partly_filled = LevelSession(load(FOLDER / "columns-of-truth.6fa5f52c235ed4c5.toml"))
    app = BoardApp(replace(board_of(partly_filled), build_scene=None))
    async with app.run_test(size=(80, 24)):
        panel = app.panel("table")
        assert panel.cursor == (6, 0)
        panel.move(1, 0)
        panel.move(0, 1)
        assert (panel.cursor, panel.place) == ((7, 0), 3)
        panel.move(0, -1)
        assert panel.cursor == (6, 0)
        assert panel.point_at(2)
        assert panel.cursor == (6, 2)
        assert not panel.point_at(99)


async def test_cursor_keeps_its_position_on_a_new_board():
    app = BoardApp(seven_tents())
    async with app.run_test(size=(80, 24)) as pilot:
        panel = await app.page("dispatches", pilot)
        panel.move(0, 1)
        panel.move(0, 1)
        assert panel.place == 2
        app.view.show(seven_tents("attack"))
        assert panel.place == 2
        shown = app.board.panels[0]
        shorter = replace(shown, body=replace(shown.body, rows=shown.body.rows[2:]))
        panel.show(shorter, 1)
        assert (panel.cursor, panel.place) == ((0, 0), 2)
        panel.show(replace(shown, body=replace(shown.body, rows=shown.body.rows[:2])), 1)
        assert panel.place == 0


async def test_options_that_share_a_choice_keep_their_own_rows():
    decision = next(panel for panel in BOARDS["three-tents"]().panels if panel.id == "decision")
    app = BoardApp(board(replace(decision, slot="main")))
    async with app.run_test(size=(80, 24)):
        panel = app.panel("decision")
        assert (panel.cursor, panel.sets) == ((0, 0), "attack")
        panel.move(0, 1)
        panel.show(decision, 4)
        assert (panel.cursor, panel.sets) == ((1, 0), "retreat")


async def test_only_changed_lines_are_repainted():
    app = BoardApp(seven_tents())
    async with app.run_test(size=(80, 24)) as pilot:
        await pilot.pause()
        panel = await app.page("votes", pilot)
        painted = []
        panel.refresh_lines_at = painted.append
        app.view.show(seven_tents("attack"))
        assert painted == [7, 9, 10, 11]  # L6's vote, the two totals, and the decision
        painted.clear()
        app.view.show(seven_tents("attack"))
        assert painted == []


async def test_first_click_selects_and_second_click_activates():
    app = BoardApp(seven_tents())
    async with app.run_test(size=(80, 24)) as pilot:
        await pilot.pause()
        panel = await app.page("dispatches", pilot)
        assert await pilot.click(panel, offset=(6, 5))
        await pilot.pause()
        row = panel.cursor
        assert row is not None
        assert row != (0, 0)
        assert pressed(app) == []
        await pilot.click(panel, offset=(6, 5))
        await pilot.pause()
        assert pressed(app) == [("dispatches", row[0], "")]


async def test_focusing_click_does_not_activate():
    app = BoardApp(seven_tents())
    async with app.run_test(size=(120, 36)) as pilot:
        await pilot.pause()
        panel = await app.page("dispatches", pilot)
        app.view.begin()
        await pilot.pause()
        assert not panel.lit
        assert panel.cursor == (0, 0)
        await pilot.click(panel, offset=(6, 3))
        await pilot.pause()
        assert panel.lit
        assert app.view.focused_panel is panel
        assert pressed(app) == []


async def test_a_click_on_an_alternative_chooses_it_at_once():
    app = BoardApp(BOARDS["three-tents"]())
    async with app.run_test(size=(80, 24)) as pilot:
        await pilot.pause()
        await pilot.click(await app.page("suspects", pilot), offset=(10, 1))
        await pilot.pause()
        assert pressed(app) == [("suspects", NOTES, "loyal")]


async def test_clicking_a_timeline_node_requests_its_step():
    app = BoardApp(seven_tents())
    async with app.run_test(size=(120, 36)) as pilot:
        await pilot.pause()
        panel = await app.page("timeline", pilot)
        while panel.move(0, 1):
            pass
        await pilot.pause()
        y = next(y for y in range(panel.content_size.height) if panel.render_line(y).text.startswith("steps"))
        await pilot.click(panel, offset=(2 + len("steps "), y + 1))
        await pilot.pause()
        assert PanelView.Stepped("timeline", 0) in app.heard


async def test_overflow_is_counted_in_the_border_and_scrolls():
    many = Panel("column", "Many", Prose(tuple(BoardLine(f"line {n}") for n in range(40))), "more", "")
    app = BoardApp(board(replace(many, id="work", slot="main"), many))
    async with app.run_test(size=(80, 24)) as pilot:
        await pilot.pause()
        panel = await app.page("column", pilot)
        room = panel.content_size.height
        assert str(panel._border_subtitle) == f"↓{40 - room} more"
        shown = app.panel("work").content_size.height
        assert app.panel("work").render_line(shown - 1).text.endswith(f"↓{40 - shown} more")
        assert panel.move(0, 1)
        assert str(panel._border_subtitle) == f"↑1 ↓{39 - room} more"
        assert panel.render_line(0).text.startswith("line 1 ")
        await pilot._post_mouse_events([MouseScrollUp], panel, offset=(5, 5))
        await pilot.pause()
        assert panel.render_line(0).text.startswith("line 0 ")


async def test_cursor_is_always_visible():
    rows = Rows((), tuple(Row((f"row {n}",), place=n, options=("a", "b"), state="open") for n in range(40)))
    app = BoardApp(board(Panel("suspects", "Long", rows, "main", "")))
    async with app.run_test(size=(80, 24)) as pilot:
        await pilot.pause()
        panel = app.panel("suspects")
        for _ in range(39):
            panel.move(0, 1)
        height = panel.content_size.height
        assert "row 39" in panel.render_line(height - 1).text
        assert not panel.move(0, 1)
        await pilot.resize_terminal(70, 20)
        await pilot.pause()
        assert panel.place == 39
        assert any("row 39" in panel.render_line(y).text for y in range(panel.content_size.height))


async def test_log_shows_its_end_and_can_be_searched():
    tale = Chronicle(tuple(Event(f"round {n}", f"event {n}") for n in range(60)))
    app = BoardApp(board(Panel("chronicle", "Chronicle", tale, "main", "")))
    async with app.run_test(size=(80, 24)) as pilot:
        await pilot.pause()
        panel = app.panel("chronicle")
        assert "event 59" in panel.render_line(panel.content_size.height - 1).text
        panel.find("event 7")
        assert [plain(line).split("  ")[-1] for line in panel.lines] == ["event 7"]
        panel.find("")
        assert len(panel.lines) == 60


async def test_hostile_text_is_shown_literally():
    hostile = "[@click=app.quit]x[/] [/unbalanced"
    rows = Rows((hostile,), (Row((hostile,), why=hostile),))
    app = BoardApp(board(*(Panel(id, hostile, rows, "more", hostile) for id in ("work", "inbox"))))
    async with app.run_test(size=(160, 50)) as pilot:
        await pilot.pause()
        assert hostile in str((await app.page("inbox", pilot))._border_title)
        assert hostile in app.panel("inbox").render_line(1).text


async def test_the_cursor_follows_the_answer_to_another_alternative():
    def decision(chosen):
        labels = ("attack", "retreat")
        rows = tuple(
            Row((label,), place=0, options=labels, sets=label, chosen=chosen == label) for label in labels
        )
        return Panel("decision", "Your decision", Rows((), rows), "main", "")

    app = BoardApp(board(decision("")))
    async with app.run_test(size=(80, 24)):
        panel = app.panel("decision")
        assert panel.sets == "attack"
        panel.show(decision("retreat"), 1)
        assert panel.sets == "retreat"
        panel.move(0, -1)
        panel.show(decision("retreat"), 1)
        assert panel.sets == "attack"
        assert panel.point_at(0)
        assert panel.sets == "retreat"
