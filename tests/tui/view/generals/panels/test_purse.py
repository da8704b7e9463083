"""The panel that shows the army's gold when letters cost money."""

from levels.war_room import Sandbox, Setting
from tests.tui.view.generals.panels.reading import cells, events, ids, opened
from tui.view.game_board import board_of

ARMY = {"protocol": "oral-messages", "generals": 4, "depth": 1, "order": "attack"}


def test_traitor_sees_the_remaining_gold_and_who_went_unpaid() -> None:
    session = opened("free")
    assert cells(board_of(session), "purse")[1:] == [
        ("letters of C", "- 3"),
        ("left for other letters", "4 gold"),
    ]
    session.set(2, "attack and retreat")
    assert cells(board_of(session), "purse")[1:] == [
        ("letters of C", "- 4"),
        ("left for other letters", "3 gold"),
    ]
    session.dispatch()
    assert cells(board_of(session), "purse") == [
        ("the army has", "7 gold"),
        ("letters of C", "- 4"),
        ("letters of L1", "- 2"),
        ("letters of L2", "- 1, 1 not paid"),
        ("letters of L3", "- 0, 4 not paid"),
        ("left", "0 gold"),
    ]


def test_messengers_are_counted_when_paid_per_trip() -> None:
    network = {"price": 2, "purse": 30, "paid": "packet"}
    session = Sandbox(Setting({**ARMY, "depth": 2, "network": network}))
    assert cells(board_of(session), "purse")[1:] == [
        ("messengers of C", "- 6"),
        *((f"messengers of L{n}", "- 8") for n in (1, 2, 3)),
        ("left", "0 gold"),
    ]


def test_no_purse_panel_when_letters_are_free() -> None:
    assert "purse" not in ids(board_of(Sandbox(Setting(ARMY))))


def test_only_the_wrong_one_of_two_orders_is_called_a_lie() -> None:
    session = opened("free")
    session.set(0, "attack and retreat")
    session.dispatch()
    lines = [line for line in events(board_of(session)) if "C to L1" in line]
    assert lines == [
        "1 seal: C to L1: “ATTACK, sealed by C”.",
        "1 seal: C to L1: “RETREAT, sealed by C”; he should have written “ATTACK, sealed by C”.",
    ]
