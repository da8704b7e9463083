"""Forged letters: the traitor sees them, and the owner of the seal does not."""

import pytest

from levels.war_room import Sandbox, Setting
from tests.tui.view.generals.panels.reading import cells, events, opened, rows, table
from tui.view.game_board import board_of

SCENARIO = {
    "protocol": "signed-messages",
    "generals": 4,
    "depth": 2,
    "order": "attack",
    "traitors": [0],
    "stolen": [1],
}
LIE = {"agent": "script", "says": [{"general": 1, "round": 2, "to": 2, "orders": ["retreat"]}]}


def seen_by(general: int) -> list[str]:
    """What a loyal general hears of the lie, in his own view."""
    plays = {"traitor:0": "script", f"general:{general}": "you"}
    session = Sandbox(Setting(SCENARIO, plays, {"traitor:0": LIE}, sees="own-view"))
    return [line for line in events(board_of(session)) if "RETREAT" in line]


@pytest.mark.usefixtures("forecast")
def test_outbox_shows_the_claimed_sender() -> None:
    session = opened("the-stolen-seal")
    session.dispatch()
    assert cells(board_of(session), "dispatches") == [("to L2 as L1", "silence"), ("to L3 as L1", "silence")]
    session.set(0, "attack and retreat")
    row = rows(board_of(session), "dispatches").rows[0]
    assert row.cells == ("to L2 as L1", "BOTH", "C L1")
    assert row.lie
    assert row.why == "C, in the name of L1, to L2: ATTACK and RETREAT."
    assert table(board_of(session), "facts") == [
        "L1 C - ATTACK",
        "L2 C - RETREAT",
        "L3 C - RETREAT",
    ]


def test_only_the_recipient_sees_the_forged_letter() -> None:
    assert seen_by(1) == []
    assert seen_by(2)[0].endswith("L2 receives a letter from L1: “RETREAT, sealed by C and L1”.")
    session = opened("the-stolen-seal")
    session.dispatch()
    session.set(0, "retreat")
    session.dispatch()
    assert any(
        "C, in the name of L1, to L2: “RETREAT, sealed by C and L1”." in line
        for line in events(board_of(session))
    )
