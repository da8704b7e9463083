"""The Messages panel and the headline agree with the scene."""

import re
from collections import Counter

import pytest

from levels.format.campaign import shipped
from levels.game.moves import Dispatch, Draft
from levels.game.session import LevelSession
from levels.stage.playable import PlayableStage
from tests.campaign.lines import ends
from tests.soak import soak_except
from tests.tui.view.generals.exhibits.look import boards, picture
from tui.view.draw.chronicle import STATES
from tui.view.game_board import board_of


def counted(board, state):
    queues = next(panel.body for panel in board.panels if panel.id == "messages")
    return +Counter({name: row[list(STATES).index(state)].size for name, row in queues.recipients})


def drawn(scene, fate):
    """The letters of past rounds that have a row, or else those that the row of a crash names."""
    rows = [row for row in scene.content.worlds[0].messages if not row.stops]
    if fate == "arrives":
        return Counter(f"G{each.column + 1}" for row in rows if row.sender is not None for each in row.letters)
    return Counter(name for row in rows for name in re.findall(r"G\d", row.letters[0].text))


def test_every_crash_in_one_round_is_counted_as_it_is_drawn():
    level = shipped().level("one-may-fall")
    for end in ends(PlayableStage(level.stages[0])):
        session = LevelSession(level)
        for place, (choice, pick) in enumerate(zip(end.run.choices, end.run.picks, strict=True)):
            if pick != choice.honest:
                session.play(Draft(place, choice.options[pick].label))
        board = board_of(session.play(Dispatch()))
        assert counted(board, "delivered") == drawn(board.scene, "arrives")
        down = {f"G{each + 1}" for each in session.run.now.crashed}
        assert all(
            count == drawn(board.scene, "lost")[name]
            for name, count in counted(board, "lost").items()
            if name not in down
        )
        sent = counted(board, "delivered") + drawn(board.scene, "lost")
        assert all(sent[f"G{each}"] == 2 for each in (1, 2, 3) if f"G{each}" not in down)


@pytest.mark.parametrize("id", soak_except(("dominoes", "dead-mans-order"), "dominoes"))
def test_no_letter_is_drawn_as_delivered_and_counted_as_lost(id):
    charts = [board for move, board in boards(id) if move == "dispatch" and not board.scene.exhibit]
    assert charts
    for board in charts:
        assert counted(board, "delivered") == drawn(board.scene, "arrives")
        # The board leaves out letters to generals who have crashed.
        assert counted(board, "lost") >= drawn(board.scene, "lost")


def test_letters_to_the_empty_camp_are_counted_as_lost():
    board = board_of(LevelSession(shipped().level("the-directory")).play(Dispatch()))
    crosses = sum(track.days.count("x") for track in board.scene.exhibit.tracks)
    assert counted(board, "lost") == {"Old camp": crosses} == {"Old camp": 11}, picture(board.scene)


def test_a_ship_withstands_only_as_many_faults_as_it_was_tested_with():
    headlines = (board.scene.narration.headline for _, board in boards("four-computers"))
    assert "Your 3 computers withstand any one fault." in headlines
