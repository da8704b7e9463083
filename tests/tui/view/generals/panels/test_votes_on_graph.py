"""Votes on a graph, where a general can count reports about someone who never wrote to them directly."""

from levels.war_room import Sandbox, Setting
from tests.tui.view.generals.panels.reading import panel
from tui.view.game_board import board_of

ARMY = {
    "protocol": "oral-messages-on-graph",
    "generals": 12,
    "depth": 2,
    "neighbours": 4,
    "order": "attack",
    "traitors": [2, 3],
}


def test_reports_about_a_general_are_shown_without_a_direct_link() -> None:
    session = Sandbox(Setting(ARMY, {"traitor:2": "you"}))
    session.set(0, "retreat")
    table = panel(board_of(session), "votes").body
    cells = dict(
        zip(table.columns, next(row for row in table.rows if row.label == "from L2").cells, strict=True)
    )
    # L1 hears it from L2 himself; L4 hears of L2 only from the others.
    for name in ("L1", "L4"):
        assert cells[name].why == f"{name} has three reports on what C told L2: 2 ATTACK, 1 RETREAT."
