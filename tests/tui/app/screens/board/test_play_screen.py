"""The play screen's focus, drawer and value keys, on real levels with a minimal scene."""

from contextlib import asynccontextmanager
from dataclasses import dataclass, replace
from threading import Event, current_thread
from unittest.mock import patch

import pytest
from textual import events

from levels.format import campaign
from levels.game import run_moves
from levels.game.session import LevelSession
from tests.earlier_levels import earlier_level
from tests.tui.app.screens.player import PlayScreen, player
from tui.app.screens.board.keys.board_keys import tab_labels
from tui.view.board.scene import allowed, numbers, scene_of
from tui.view.draw.body import Prose, Row
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.lines import Drawing, Line, Spot
from tui.view.game_board import board_of

pytestmark = pytest.mark.slow


@dataclass(frozen=True)
class Column(Exhibit):
    """One line for each choice, and a last one that stands for all of them."""

    rows: tuple[Row, ...]

    def choices(self):
        return {(y, 0): row for y, row in enumerate((*self.rows, Row((), value="all")))}

    def draw(self, room):
        rows = self.choices()
        lines = [
            ((f"  ‹{row.value}›" if at == room.cursor else f"   {row.value}", "loyal"),)
            for at, row in rows.items()
        ]
        return Drawing(lines, [Spot(at, at[0], 2, 9) for at in rows])

    def detail_pane(self, cursor):
        return Prose((Line(f"Holding {cursor[0]}"),))

    def numbered(self, digit):
        return (digit, 0) if digit == 3 else None


def column(snapshot, board, position):
    work = next(panel for panel in board.panels if panel.first)
    rows = tuple(row for row in work.body.choices().values() if row.place is not None)
    scene = scene_of(Column(rows), covers=(work.id,))
    return replace(scene, blocks={(len(rows), 0): tuple(each.place for each in rows)})


@pytest.fixture
def play(tmp_path, monkeypatch, unpainted, no_campaign):
    monkeypatch.setattr("tui.view.game_board.build", column)
    monkeypatch.setattr("tui.app.input.order.MAX_WAIT_SECONDS", 20.0)

    @asynccontextmanager
    async def opened(id="another-round", size=(80, 24), record=None, earlier=False):
        session = LevelSession(earlier_level(id) if earlier else campaign.shipped().level(id), record=record)
        if session.bet_options:
            session.bet(0)
        async with player(tmp_path, size) as you:
            await you.app.push_screen(PlayScreen(session))
            await you.settled()
            yield you

    return opened


async def test_the_hand_and_the_terminal_cursor_follow_keys_and_mouse(play):
    async with play() as you:
        assert you.shown().startswith("You are L1, traitor. Goal: ")
        assert you.board.stage.size == (80, 15)
        await you.press("up")
        assert you.panel.cursor == (0, 0)
        await you.press("3")
        assert "Holding 3" in you.shown()
        assert you.screen.cursor_screen_offset == (2, 4)
        await you.pilot.click(offset=(4, 2))
        await you.settled()
        assert "Holding 1" in you.shown()
        assert you.session.drafts == {1: "retreat"}
        await you.press("x")
        assert you.sentence == "x does nothing now. Space changes the selection."


async def test_the_drawer_is_one_key_away_and_always_open_on_a_large_screen(play):
    async with play() as you:
        assert len(you.footer) <= 7
        assert you.footer["tab"].startswith("Messages")
        assert "╭" not in you.shown()
        height = you.board.stage.size.height
        for key, page in (("tab", "messages"), ("tab", "votes"), ("tab", "outcome")):
            await you.press(key)
            assert you.chosen[0] == page
        assert you.board.stage.size == (40, height)
        await you.press("r escape")
        assert (you.chosen[0], you.session.drafts) == ("scene", {0: "retreat"})
        assert "╭" not in you.shown()
        await you.resize(120, 36)
        await you.press("tab escape")
        assert you.board.stage.size == (80, 27)
        assert all(f"─ {title}" in you.shown() for title in ("Messages", "Votes", "Outcome"))


@pytest.mark.parametrize("least", [24, 60])
async def test_news_opens_its_page_once_unless_that_would_cover_the_scene(play, monkeypatch, least):
    monkeypatch.setattr(Column, "MIN_WIDTH", least)
    async with play() as you:
        board = board_of(you.session)
        news = replace(board, panels=tuple(replace(p, news="n") if p.id == "goal" else p for p in board.panels))
        you.board.show(news)
        await you.press("down")
        assert you.chosen[0] == "scene"
        assert bool(you.board.panel_view("goal")) == (least == 24)
        assert tab_labels(you.board)[0].endswith("(new)") == (least == 60)
        await you.open("goal")
        await you.press("escape")
        you.board.show(news)
        assert you.board.panel_view("goal") is None


async def test_unread_news_is_dropped_when_the_next_board_has_none(play, monkeypatch):
    monkeypatch.setattr(Column, "MIN_WIDTH", 60)
    async with play() as you:
        board = board_of(you.session)
        news = replace(board, panels=tuple(replace(p, news="n") if p.id == "goal" else p for p in board.panels))
        you.board.show(news)
        assert you.board.drawer.unread == "goal"
        you.board.show(board)
        assert you.board.drawer.unread == ""


@pytest.mark.parametrize("earlier", [False, True], ids=["story", "briefing"])
async def test_the_rule_stays_and_the_picture_keeps_its_place(play, earlier):
    async with play("twenty-five-notes", earlier=earlier) as you:
        rules, picture = board_of(you.session).rules, you.board.stage.region
        for key in ("down", "space", "z", "u", "enter"):
            await you.press(key)
            assert you.says(rules)
            assert you.board.stage.region == picture


async def test_the_tallest_selection_has_its_room_from_the_start(play, monkeypatch):
    monkeypatch.setattr(Column, "detail_pane", lambda _, at: Prose((Line("More"),) * min(at[0], 4)))
    async with play("three-all") as you:
        picture = you.board.stage.region
        await you.press("end")
        assert (you.shown().count("More"), you.board.stage.region) == (4, picture)


@pytest.mark.parametrize("keys", ["end a", "end space"])
async def test_a_block_is_saved_as_single_drafts_and_undone_as_one(play, keys):
    records = []
    async with play("three-all", record=records.append) as you:
        await you.press(keys)
        assert records[-6:] == [{"move": "set", "place": place, "label": "attack"} for place in range(6)]
        await you.press("u")
        assert you.session.drafts == {}
        await you.press("U")
        replayed = LevelSession(you.session.level)
        for record in records:
            replayed.move(record)
        assert replayed.drafts == you.session.drafts == dict.fromkeys(range(6), "attack")
        await you.press("R")
        assert type(you.screen).__name__ == "BeginAgain"


async def test_a_scene_is_built_in_the_worker_also_on_the_timeline(play, monkeypatch):
    async with play() as you:
        threads = []

        def build(*args):
            threads.append(current_thread())
            return column(*args)

        monkeypatch.setattr("tui.view.game_board.build", build)
        await you.press("enter [")
        assert len(threads) >= 2
        assert current_thread() not in threads


async def test_space_wraps_around_the_words_and_arrows_leave_them(play):
    async with play() as you:
        first = you.panel.value
        await you.press("left right")
        assert you.session.drafts == {}
        await you.press(f"space*{len(you.panel.options)}")
        assert you.session.drafts == {0: first}


async def test_numbers_can_be_typed_and_are_clamped_to_their_range(play):
    async with play("twenty-envoys") as you:
        for keys, value in (
            ("10", "10"),
            ("backspace 2", "12"),
            ("down up 0", "0"),
            ("left", "0"),
            ("77", "7"),
        ):
            await you.press(keys)
            assert you.panel.value == value
        assert "‹77_›" in you.shown()
        assert you.sentence.startswith("Type a number from 0 to ")
        await you.press("enter")
        assert you.sentence == "That number is not allowed here. The value is still 7."
        assert not you.session.run.picks


def test_numbers_may_have_units_and_gaps():
    known = numbers(("1 hour", "2.5 hours", "1,000 hours", "never"))
    assert known == {"1": "1 hour", "2.5": "2.5 hours", "1000": "1,000 hours"}
    assert allowed(known) == "one of 1, 2.5, 1000"
    assert not numbers(("1 to L2", "1 to L3"))


async def test_a_slow_verdict_shows_each_new_value_and_greys_the_rest(play, monkeypatch):
    async with play("twenty-envoys") as you:
        await you.press("0")
        judged = Event()
        monkeypatch.setattr(run_moves, "judge_plan", lambda *_, **__: judged.wait(30))
        for value in "12":
            you.app.post_message(events.Key("right", None))
            while f"‹{value}›" not in you.shown():
                await you.pilot.pause()
            assert you.panel.value == "0"
            assert {style for line in you.panel.lines for _, style in line} == {"muted", "gold bold"}
        judged.set()
        await you.settled()
        assert you.panel.lines[0] == (("  ‹2›", "loyal"),)


async def test_a_film_frame_and_a_text_replace_the_scene_and_the_hand(play):
    async with play() as you:
        await you.press("down")
        before = you.shown()
        you.board.show_detail_text(Prose((Line("The end"),)))
        you.board.show_frame(Column((Row((), value="riding"),)))
        await you.settled()
        assert [text in you.shown() for text in ("riding", "The end", "‹")] == [True, False, False]
        you.board.show_frame(None)
        await you.settled()
        assert [text in you.shown() for text in ("riding", "The end", "‹")] == [False, True, False]
        you.board.show_detail_text(None)
        await you.settled()
        assert you.shown() == before


@pytest.mark.soak
async def test_selecting_a_choice_draws_the_scene_once_and_keeps_the_layout(play):
    async with play() as you:
        layout = you.board.laid
        with patch.object(Column, "draw", autospec=True, side_effect=Column.draw) as draw:
            await you.press("3")
            assert "Holding 3" in you.shown()
        assert draw.call_count == 1
        assert you.board.laid is layout
