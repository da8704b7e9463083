"""The Messages panel and the headline agree with the scene."""

from collections import Counter

import pytest

from levels.format.campaign import shipped
from levels.game.level_session import LevelSession
from levels.game.moves import Dispatch, Draft
from levels.stage.playable import PlayableStage
from tests.campaign.lines import ends
from tests.soak import soak_except
from tests.tui.view.stages.scenes.look import boards, picture
from tui.view.draw.queues import STATES
from tui.view.game_board import board_of
from tui.view.stages.scenes.schedule.chart import Chart


def counted(board, state):
    queues = next(panel.body for panel in board.panels if panel.id == "messages")
    return +Counter({name: row[list(STATES).index(state)].size for name, row in queues.recipients})


def drawn(chart, fate):
    past = (end for event in chart.events for end in event.targets if end.at is None)
    return Counter(f"G{end.lane + 1}" for end in past if end.fate == fate)


def test_every_crash_in_one_round_is_counted_as_it_is_drawn():
    level = shipped().level("one-may-fall")
    for end in ends(PlayableStage(level.stages[0])):
        session = LevelSession(level)
        for place, (choice, pick) in enumerate(zip(end.run.choices, end.run.picks, strict=True)):
            if pick != choice.honest:
                session.play(Draft(place, choice.options[pick].label))
        board = board_of(session.play(Dispatch()))
        assert counted(board, "delivered") == drawn(board.scene, "arrives")
        assert counted(board, "lost") == drawn(board.scene, "lost")


@pytest.mark.parametrize("id", soak_except(("dominoes", "dead-mans-order"), "dominoes"))
def test_no_letter_is_drawn_as_delivered_and_counted_as_lost(id):
    charts = [board for move, board in boards(id) if move == "dispatch" and isinstance(board.scene, Chart)]
    assert charts
    for board in charts:
        assert counted(board, "delivered") == drawn(board.scene, "arrives")
        # The chart leaves out letters to generals who crashed in an earlier round.
        assert counted(board, "lost") >= drawn(board.scene, "lost")


def test_letters_to_the_empty_camp_are_counted_as_lost():
    board = board_of(LevelSession(shipped().level("the-directory")).play(Dispatch()))
    crosses = sum(track.days.count("x") for track in board.scene.view.tracks)
    assert counted(board, "lost") == {"Old camp": crosses} == {"Old camp": 11}, picture(board.scene)


def test_a_ship_withstands_only_as_many_faults_as_it_was_tested_with():
    headlines = (board.scene.headline for _, board in boards("four-computers"))
    assert "Your 3 computers withstand any one fault." in headlines
