"""In plain mode, every undo that is offered changes the board, and one undo per move returns to the start."""

from functools import partial
from random import Random

import pytest

from levels.game.moves import Dispatch, Draft
from levels.game.session import LevelSession
from tests.campaign.plain_player import STAGES, Lines, PlainPlayer, opened
from tests.campaign.undo_helpers import seen
from tests.soak import seeds_for, soak_except
from tui.view.game_board import board_of

SAMPLE = (
    ("one-last-letter", 1),
    ("seven-tents", 1),
    ("the-receipt", 2),
    ("payday", 1),
    ("payday", 4),
    ("honest-for-profit", 1),
    ("figure-eight", 1),
)


def test_the_board_tells_two_moments_of_a_crash_apart():
    session = opened("pay-once", 2)
    for label in ("run", "step 2: deliver 0, crash after 0"):
        session.play(Draft(0, label))
        session.play(Dispatch())
    assert "who faints while opening the letter" in str(seen(session))
    session.play(Draft(0, "step 2: deliver 0, crash after 1"))
    session.play(Dispatch())
    assert "who faints before line 2" in str(seen(session))


def moves_and_undos(player: PlainPlayer, random: Random) -> Lines:
    session = player.session
    start, count = seen(session), 0
    for _ in range(random.choice((1, 2, 4, 8))):
        yield player.random_line(random)
        count += 1
        if session.status == "lost":
            yield "again"
    end, undone = seen(session), 0
    while "undo" in board_of(session).moves:
        before, rejected = seen(session), session.step.position.rejected
        yield "undo"
        undone += 1
        assert seen(session) != before or rejected, player.log
        assert player.reply.count("\n") > 1, player.log
        assert undone <= count, player.log
    if session.step.position.may_go_back and not any(
        each.sealed for each in session.step.position.node.ancestors()
    ):
        assert seen(session) == start, player.log
    if "again" not in player.log:
        for _ in range(undone):
            yield "redo"
        assert seen(session) == end, player.log


@pytest.mark.parametrize("stage", soak_except(STAGES, *SAMPLE), ids="{0[0]}-{0[1]}".format)
@pytest.mark.usefixtures("shared_answers")
def test_every_undo_undoes_something(stage):
    for seed in seeds_for(stage):
        player = PlainPlayer(opened(*stage))
        player.play(partial(moves_and_undos, player, Random(seed)))


def test_a_saved_undo_that_changed_nothing_visible_replays_as_it_was_played():
    """Earlier releases saved an undo that only went back to the hidden draft."""
    session = opened("figure-eight", 1)
    move = [{"move": "set", "place": 0, "label": "crash S1"}, {"move": "dispatch"}]
    second = [{"move": "set", "place": 0, "label": "restart S5"}, {"move": "dispatch"}]
    for record in (*move, *second, {"move": "undo"}, {"move": "undo"}):
        session.move(record)
    assert session.run.now.picks == ("crash S1",)


@pytest.mark.soak
def test_a_game_with_undos_replays_to_the_same_position():
    records = []
    level = opened("figure-eight", 1).level
    player = PlainPlayer(LevelSession(level, record=records.append))
    player.play(lambda: iter(["3", "2", "undo", "undo", "redo"]))
    again = LevelSession(level)
    for record in records:
        again.move(record)
    assert len(again.run.picks) == 1
    assert again.step.position.node.number == player.session.step.position.node.number
