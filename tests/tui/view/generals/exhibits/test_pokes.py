"""The scene of the task "cluster"."""

import pytest

from levels.game.moves import Dispatch, Draft
from tests.levels.stages import at_stage
from tests.tui.view.generals.exhibits.look import picture
from tui.view.draw.lines import plain
from tui.view.game_board import board_of

CUT = "cut off S1 S2"


def played(level, *moves, stage=1):
    session = at_stage(level, stage)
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
    assert played("split-brain", CUT).scene.narration.story == (
        "S5 wins term 2 with the votes of S3, S4 and S5. "
        "S1 still acts as leader, but cannot commit anything with 2 of 5 servers."
    )


def test_the_attack_on_an_old_entry_does_not_give_away_its_defence():
    assert played("figure-eight", "restart S4").scene.narration.story == "You played “restart S4”."
    assert (
        played("figure-eight", "restart S5").scene.narration.story
        == "S5 overwrites E2, which nobody has committed."
    )


def test_a_settled_cluster_has_no_page_of_messages():
    assert [panel.id for panel in played("split-brain", CUT).panels] == ["cluster", "facts", "outcome", "goal"]


def test_a_client_gets_no_reply_if_a_later_leader_commits_its_write():
    scene = played("split-brain", "write to S5", "cut off S5", "write to S1", stage=2).scene
    assert "S1's client: D4 committed    S5's client: E2 committed, but no reply" in picture(scene, 80, 15)


def test_the_story_tells_of_an_election_that_failed_before_the_one_that_was_won():
    assert played("split-brain", "write to S5", "cut off S5", stage=2).scene.narration.story == (
        "An election fails. S1 has 2 of the 3 votes needed: S4 has a newer last entry. "
        "S4 wins term 4 with the votes of S1, S2 and S4."
    )
    assert played("split-brain", "cut off S5", stage=2).scene.narration.story == (
        "S1 saw term 2 and stepped down. S1 wins term 3 with the votes of S1, S2 and S4."
    )


@pytest.mark.parametrize("move", ["write to S1", "cut off S1", "cut off S5", "cut off S4 S5"])
def test_no_label_covers_another_beside_the_drawer(move):
    scene = played("split-brain", move, stage=2).scene
    shown, nodes = picture(scene, 40, 16), scene.exhibit.picture.nodes
    assert all(f"{node.name} {node.look.role}" in shown for node in nodes), shown
    assert shown.count("term ") == len(nodes), shown
    assert shown.count("empty log") == sum(not plain(node.row) for node in nodes), shown
