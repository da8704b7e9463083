"""Boards of the levels about seals: what must be visible, and what must not be revealed early."""

import pytest

from levels.game.session import LevelSession
from tests.tui.view.generals.panels.reading import cells, ids, opened, opened_earlier, panel
from tui.view.game_board import board_of


def title(session: LevelSession, id: str) -> str:
    return panel(board_of(session), id).title


def test_decision_stays_visible_after_dawn() -> None:
    session = opened("late-letter")
    for order, world in (("attack", "C is the traitor. L3 attacks"), ("retreat", "C and L2 are the traitors")):
        assert ids(board_of(session))[:4] == ["inbox", "decision", "goal", "dawn"]
        session.set(0, order)
        session.dispatch()
        assert world in str(panel(board_of(session), "dawn").body.text())
    assert session.status == "between"


def test_rules_do_not_give_away_the_second_evening() -> None:
    session = opened("seal-and-wax")
    session.set(0, "attack")
    session.dispatch()
    session.next_stage()
    assert "L2 retreats" not in session.step.position.snapshot.rules
    assert "L2 retreats" not in str([panel.body.text() for panel in board_of(session).panels])


def test_title_names_the_round_for_every_sender() -> None:
    session = opened("shared-seals")
    assert title(session, "dispatches") == "Outbox of C, round 1 of 3"
    session.dispatch()
    assert title(session, "dispatches") == "Outbox, round 2 of 3"
    assert cells(board_of(session), "dispatches")[:2] == [("L1 writes",), ("to L2", "ATTACK", "C L1")]


@pytest.mark.usefixtures("forecast")
def test_successful_plan_says_how_to_continue() -> None:
    session = opened_earlier("the-long-road")
    assert title(session, "comes") == "Outcome: it breaks"
    assert panel(board_of(session), "comes").body.text() == [
        "C breaks it with 1 lie (sending RETREAT to L5): L1 attacks, L2 retreats."
    ]
    assert board_of(session).status == "Space changes your choice; you see the result at once."
    session.set(5, "yes")
    assert title(session, "comes") == "Outcome: it holds"
    assert "open: it holds, so submit it" in panel(board_of(session), "goal").body.text()
    session.set(6, "yes")
    assert title(session, "comes") == "Outcome: too expensive"
    assert "A road takes one of your 4 nights." in board_of(session).rules


def test_debrief_states_its_idea_once() -> None:
    session = opened_earlier("broken-wax")
    session.set(0, "retreat")
    session.dispatch()
    session.next_stage()
    session.claim()
    session.argue(1)
    assert session.level.idea in session.debrief.text
    assert session.debrief.idea == ""
