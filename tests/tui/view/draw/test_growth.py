"""The message cost panel: its drawing, its text and the boards that have it."""

import pytest

from levels.format.campaign import shipped
from levels.game.session import LevelSession
from levels.war_room import example, open_war_room
from tui.view.board.model import Board
from tui.view.draw.body import RenderContext, TextTable, drawn
from tui.view.draw.glyphs import ASCII
from tui.view.draw.growth import Growth
from tui.view.draw.lines import plain
from tui.view.game_board import board_of
from tui.view.stage.optional.growth_charts import by_generals, by_rounds, by_traitors

ARMY = Growth((by_generals("oral-messages", 7, 2), by_rounds("oral-messages", 7, 2)))

NARROW = [
    "by generals",
    "  5 ## 40",
    "  6 #### 85",
    "> 7 ######## 156",
    "  8 ############## 259",
    "  9 ###################### 400",
    "",
    "by rounds of notes",
    "  1 # 36",
    "> 2 ## 156",
    "  3 ######## 516",
    "  4 #################### 1,236",
]


def lines(width: int) -> list[str]:
    return [plain(line) for line in drawn(ARMY, RenderContext(width, 0, ASCII)).lines]


def test_charts_are_stacked_in_a_narrow_panel() -> None:
    assert lines(30) == NARROW


def test_charts_are_side_by_side_in_a_wide_panel() -> None:
    wide = lines(80)
    assert len(wide) == 6
    assert wide[0].split("  ")[0] == "by generals"
    assert wide[0].endswith("by rounds of notes")
    assert max(map(len, wide)) <= 80


def test_text_marks_the_current_value() -> None:
    table = ARMY.text()[0]
    assert isinstance(table, TextTable)
    assert table.heads == ("generals", "letters")
    assert ("7 (now)", "156") in table.rows


def test_message_counts_grow_with_an_extra_traitor() -> None:
    chart = by_traitors(["oral-messages", "signed-messages", "phase-king"])
    assert [bar.count for bar in chart.bars] == [9, 4, 48, 156, 9, 240, 3609, 16, 672]


def growth(board: Board) -> Growth | None:
    bodies = [panel.body for panel in board.panels if panel.id == "growth"]
    return bodies[0] if bodies and isinstance(bodies[0], Growth) else None


@pytest.mark.parametrize(
    ("level", "charts"),
    [
        ("the-price", ["by generals", "by rounds of notes"]),
        ("all-the-kings", ["by traitors", "by generals", "by kings"]),
        ("another-round", []),
        ("two-towers", []),
    ],
)
def test_levels_about_message_cost_have_the_panel(level: str, charts: list[str]) -> None:
    found = growth(board_of(LevelSession(shipped().level(level))))
    assert [chart.title for chart in (found.charts if found else ())] == charts


def test_panel_follows_the_parameters() -> None:
    session = LevelSession(shipped().level("the-price"))
    session.set(0, "7")
    found = growth(board_of(session))
    assert found is not None
    assert [(bar.name, bar.count) for chart in found.charts for bar in chart.bars if bar.here] == [
        ("7", 156),
        ("2", 156),
    ]


@pytest.mark.parametrize("protocol", ["oral-messages", "signed-messages", "phase-king", "paxos"])
def test_war_room_has_the_panel_for_protocols_with_a_formula(protocol: str) -> None:
    found = example(protocol)
    assert found is not None
    assert (growth(board_of(open_war_room(found.setting))) is not None) == (protocol != "paxos")
