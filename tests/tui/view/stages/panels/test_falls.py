"""The crash board (one row per general, one column per letter), and labels from older games."""

import pytest

from levels.game.move_rules import Refused
from tests.levels.stages import at_stage
from tests.tui.view.stages.panels.reading import opened, opened_earlier, table
from tui.view.game_board import board_of


def turned(match, row: int, column: int) -> None:
    """Space on a letter."""
    body = next(panel.body for panel in board_of(match).panels if panel.id == "dispatches")
    here = body.choices()[(row, column)]
    match.set(here.place, here.turns)


def test_a_crash_stops_some_letters_and_their_only_receiver_crashes_next() -> None:
    match = at_stage("dominoes", 2)
    assert table(board_of(match), "dispatches")[3].split() == [
        "G4",
        "RETREAT",
        "stays",
        "up",
        "sent",
        "sent",
        "sent",
    ]
    turned(match, 3, 2)
    turned(match, 3, 3)
    assert match.drafts == {3: "crashes, reaching G3"}
    assert table(board_of(match), "dispatches")[3].split() == [
        "G4",
        "RETREAT",
        "crashes",
        "stopped",
        "stopped",
        "sent",
    ]
    # What comes of it is seen when the round is played, not by turning.
    assert match.snapshot.holds is None
    match.dispatch()
    # The fallen has no letters any more, and gets none.
    assert table(board_of(match), "dispatches")[3].split() == ["G4", "RETREAT", "crashed"]
    assert match.batch[2].options[-1].label == "crashes, reaching G1, G2"
    turned(match, 2, 3)
    match.dispatch()
    assert match.snapshot.holds
    # What a crashed general has not decided yet, he never will.
    assert [line.split()[-1] for line in table(board_of(match), "facts")] == ["2", "2", "never", "never"]


def test_toggling_a_letter_twice_restores_it() -> None:
    match = opened("one-may-fall")
    turned(match, 0, 3)
    assert match.drafts == {0: "crashes, reaching G3"}
    turned(match, 0, 3)
    assert match.drafts == {0: "crashes, reaching G2, G3"}


def test_crash_labels_from_older_games_are_converted() -> None:
    match = opened_earlier("dominoes")
    match.set(3, "crashes, reaching P2")
    assert match.drafts == {3: "crashes, reaching G3"}
    match.dispatch()
    match.set(2, "crashes, reaching P0, P3")
    assert match.drafts == {2: "crashes, reaching G1"}
    match.set(2, "crashes, reaching P3")
    assert match.drafts == {2: "crashes, reaching nobody"}
    with pytest.raises(Refused):
        match.set(2, "crashes, by P3")
