"""The crash board (one row per general, one column per letter), and labels from older games."""

import pytest

from levels.game.move_rules import Refused
from tests.levels.stages import at_stage
from tests.sessions import previewed
from tests.tui.view.generals.panels.reading import opened, opened_earlier, table
from tui.view.game_board import board_of


def turned(session, row: int, column: int) -> None:
    """Space on a letter."""
    body = next(panel.body for panel in board_of(session).panels if panel.id == "dispatches")
    here = body.choices()[(row, column)]
    session.set(here.place, here.turns)


def test_a_crash_stops_some_letters_and_their_only_receiver_crashes_next() -> None:
    session = at_stage("dominoes", 2)
    assert table(board_of(session), "dispatches")[3].split() == [
        "G4",
        "RETREAT",
        "stays",
        "up",
        "sent",
        "sent",
        "sent",
    ]
    turned(session, 3, 2)
    turned(session, 3, 3)
    assert session.drafts == {3: "crashes, reaching G3"}
    assert table(board_of(session), "dispatches")[3].split() == [
        "G4",
        "RETREAT",
        "crashes",
        "stopped",
        "stopped",
        "sent",
    ]
    # What comes of it is seen when the round is played, not by turning.
    assert previewed(session).holds is None
    session.dispatch()
    # The fallen has no letters any more, and gets none.
    assert table(board_of(session), "dispatches")[3].split() == ["G4", "RETREAT", "crashed"]
    assert session.batch[2].options[-1].label == "crashes, reaching G1, G2"
    turned(session, 2, 3)
    session.dispatch()
    assert previewed(session).holds
    # What a crashed general has not decided yet, he never will.
    assert [line.split()[-1] for line in table(board_of(session), "facts")] == ["2", "2", "never", "never"]


def test_toggling_a_letter_twice_restores_it() -> None:
    session = opened("one-may-fall")
    turned(session, 0, 3)
    assert session.drafts == {0: "crashes, reaching G3"}
    turned(session, 0, 3)
    assert session.drafts == {0: "crashes, reaching G2, G3"}


def test_crash_labels_from_older_games_are_converted() -> None:
    session = opened_earlier("dominoes")
    session.set(3, "crashes, reaching P2")
    assert session.drafts == {3: "crashes, reaching G3"}
    session.dispatch()
    session.set(2, "crashes, reaching P0, P3")
    assert session.drafts == {2: "crashes, reaching G1"}
    session.set(2, "crashes, reaching P3")
    assert session.drafts == {2: "crashes, reaching nobody"}
    with pytest.raises(Refused):
        session.set(2, "crashes, by P3")
