"""The scene of the task "cluster"."""

import pytest

from levels.session.moves import Dispatch, Draft
from tests.levels.stages import at_stage
from tests.tui.view.scenes.look import picture
from tui.view.game_board import board_of

CUT = "cut off S1 S2"


def played(level, *moves):
    session = at_stage(level, 1)
    for move in moves:
        session.play(Draft(0, move))
        session.play(Dispatch())
    return board_of(session)


@pytest.mark.parametrize(
    ("moves", "first", "second"),
    [
        (("write to S1",), "A1 committed", "no write yet"),
        ((CUT, "write to S1", "write to S5"), "waiting for A1", "E2 committed"),
        ((CUT, "write to S1", "write to S5", "heal"), "A1 is gone", "E2 committed"),
    ],
)
def test_the_picture_follows_each_clients_write(moves, first, second):
    shown = picture(played("split-brain", *moves).scene, 80, 15)
    assert f"S1's client: {first}    S5's client: {second}" in shown


def test_the_story_tells_of_both_leaders_and_not_of_heartbeats():
    assert played("split-brain", CUT).scene.story == (
        "S5 wins term 2 with the votes of S3, S4 and S5. "
        "S1 still acts as leader, but cannot commit anything with 2 of 5 servers."
    )


def test_the_attack_on_an_old_entry_does_not_give_away_its_defence():
    assert played("figure-eight", "restart S4").scene.story == "You played “restart S4”."
    assert played("figure-eight", "restart S5").scene.story == "S5 overwrites E2, which nobody has committed."


def test_a_settled_cluster_has_no_page_of_messages():
    assert [panel.id for panel in played("split-brain", CUT).panels] == ["cluster", "facts", "outcome", "goal"]
