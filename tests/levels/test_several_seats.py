"""A level in which the player takes two seats, one after the other."""

from typing import Any

import pytest

from engine.oracle.question import guaranteed_count
from levels.format.load import loads
from levels.game.move_rules import Refused
from levels.game.session import LevelSession
from levels.stage.advice import claims
from tests.levels.samples import TWO_SEATS
from tests.sessions import hints_shown, take_hint
from tests.tui.view.generals.panels.reading import cells, panel
from tui.view.game_board import board_of
from tui.view.reports.certification import certify

LIEUTENANTS = (
    TWO_SEATS.replace("choose = [0, 1,", "choose = [1,")
    .replace("par = 3", 'expect = "impossible"')
    .replace("seat = [0, 6]", 'claim = "impossible"\nnumber = 4')
    .replace('{ general = 0, heard = [], to = 1, order = "retreat" },', "")
    .replace('{ general = 0, heard = [], to = 2, order = "retreat" },', "")
)
"""Without the commander's seat nothing can be broken."""


def opened(text: str = TWO_SEATS, **given: Any) -> LevelSession:
    return LevelSession(loads(text), **given)


def took(*seats: str, text: str = TWO_SEATS) -> LevelSession:
    """After these seats were taken."""
    session = opened(text)
    for seat in seats:
        session.set(0, seat)
        session.dispatch()
    return session


@pytest.mark.parametrize(
    ("text", "verdict", "par"),
    [(TWO_SEATS, "winnable", 3), (LIEUTENANTS, "impossible", None)],
    ids=["winnable", "impossible"],
)
def test_it_is_certified(text: str, verdict: str, par: int | None) -> None:
    certificate = certify(loads(text), plays=12)
    assert certificate.findings == ()
    assert [(found.verdict, found.par) for found in certificate.verdicts] == [(verdict, par)]
    assert certificate.stars == 3


def test_the_seats_are_taken_one_after_the_other() -> None:
    session = opened()
    with pytest.raises(Refused, match="Choose your general first"):
        session.dispatch()
    assert board_of(session).header.seat == "you: the traitor"
    assert board_of(session).status == "You control 2 traitors. Choose their tents, one at a time."
    session.set(0, "L6")
    assert board_of(session).status == "Press enter to take L6's tent."
    assert board_of(session).header.seat == "you: the traitor"
    session.dispatch()
    assert board_of(session).header.seat == "you: L6, traitor"
    assert board_of(session).status == "You are L6: choose the next tent."
    assert panel(board_of(session), "seat").title == "Seat 2 of 2: whose tent?"
    assert [row[0] for row in cells(board_of(session), "seat")] == ["C", "L1", "L2", "L3", "L4", "L5"]
    with pytest.raises(Refused, match="choose C, L1, L2, L3, L4 or L5"):
        session.set(0, "L6")
    session.set(0, "C")
    session.dispatch()
    assert board_of(session).header.seat == "you: C and L6, traitors"
    assert session.run.now.traitors == (0, 6)
    assert panel(board_of(session), "dispatches").title == "Outbox of C, round 1 of 2"


def test_each_seat_is_undone_separately() -> None:
    session = took("L6", "C")
    session.undo()
    session.undo()
    assert session.run.now.traitors == (6,)
    session.set(0, "L5")
    session.dispatch()
    assert session.run.now.traitors == (5, 6)
    assert took("L5", "L6").run.now == session.run.now


def test_a_transcript_replays_to_the_same_result() -> None:
    moves: list[dict[str, Any]] = []
    session = opened(record=moves.append)
    for seat in ("L6", "C"):
        session.set(0, seat)
        session.dispatch()
    session.set(0, "retreat")
    session.set(1, "retreat")
    session.dispatch()
    session.set(0, "retreat")
    session.dispatch()
    assert session.status == "won"
    assert [star.earned for star in session.stars] == [True] * 3
    again = opened()
    for move in moves:
        again.move(move)
    assert (again.status, again.run.picks) == ("won", session.run.picks)


def test_hints_lead_through_both_seats() -> None:
    session = opened()
    for _ in range(3):
        take_hint(session)
    assert hints_shown(session)[-1] == "Seat 1 of 2: C."
    lost = took("L1", "L2")
    take_hint(lost)
    assert "At the start you could" in hints_shown(lost)[-1]
    second = took("L4")
    for _ in range(3):
        take_hint(second)
    assert hints_shown(second)[-1] == "Seat 2 of 2: C."


@pytest.mark.parametrize(
    ("choose", "takes", "seats", "number"),
    [
        ("[0, 1, 2, 3, 4, 5, 6]", 2, (5, 6), 4),
        ("[0, 2, 3, 4]", 3, (2, 3, 4), 3),
        ("[6, 0]", 2, (0, 6), 4),
        ("[0, 1, 2, 6]", 1, (6,), 5),
    ],
)
def test_the_question_of_a_claim_names_its_seats(
    choose: str, takes: int, seats: tuple[int, ...], number: int
) -> None:
    text = TWO_SEATS.replace("[0, 1, 2, 3, 4, 5, 6]", choose).replace("takes = 2", f"takes = {takes}")
    text = text[: text.index("[reference]")] + text[text.index("[text]") :]
    session = opened(text)
    claim = session.tables.claim
    assert claim is not None
    assert claims.argued_seats(session.playing) == seats
    assert claims.answer(session.playing, claim) == number
    names = " and ".join(", ".join(session.playing.model.name(p) for p in seats).rsplit(", ", 1))
    assert claims.question(session.playing, claim) == (
        f"Suppose you are {names}: of the votes that L1 counts about C, how many can you not change?"
    )


def test_seals_are_counted_for_every_seat() -> None:
    text = TWO_SEATS.replace("oral-messages", "signed-messages").replace("depth = 1", "depth = 2")
    text = text[: text.index("[claim]")] + text[text.index("[text]") :]
    model = opened(text.replace('break = "consistency"', 'break = "agreement"')).playing.model
    assert guaranteed_count(model) == 1
