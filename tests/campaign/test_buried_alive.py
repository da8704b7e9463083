"""What `buried-alive` says about churn is true of every run of its last two stages."""

from functools import cache

import pytest

from engine.model.properties import find_property
from engine.model.run import Run
from engine.protocols.middleware.gossip_membership import DEAD
from levels.format.build_model import build
from levels.format.campaign import shipped
from levels.game.moves import Dispatch, Draft
from levels.stage.playable import PlayableStage
from tests.campaign.lines import ends
from tests.levels.stages import at_stage
from tui.view.game_board import board_of

ANNA, BRUNO, DORA, EMIL = range(4)
NEWCOMER, GOODBYE = 3, 4


def tables(stage):
    return shipped().level("buried-alive").stages[stage - 1]


@cache
def wins(stage):
    return [end.run for end in ends(PlayableStage(tables(stage))) if end.won]


def captured(run):
    return [(each.payload.kind, each.process, each.peer) for each in run.journal if each.kind == "captured"]


def listing_emil(run):
    return {friend for friend in (ANNA, BRUNO, DORA) if EMIL in run.now.states[friend].listed}


def test_the_only_single_capture_that_wins_makes_emil_join_late():
    assert [captured(run) for run in wins(NEWCOMER) if len(captured(run)) == 1] == [[("join", EMIL, ANNA)]]


def test_the_best_attack_on_the_goodbye_lets_only_anna_hear_it():
    assert [captured(run) for run in wins(GOODBYE) if len(captured(run)) < 3] == [
        [("leave", EMIL, BRUNO), ("leave", EMIL, DORA)]
    ]


@pytest.mark.parametrize("stage", [NEWCOMER, GOODBYE])
def test_every_win_is_about_emil_and_buries_nobody(stage):
    assert len(wins(stage)) > 10
    for run in wins(stage):
        assert 0 < len(listing_emil(run)) < 3
        assert not any(state.having(DEAD) for state in run.now.states)


@pytest.mark.parametrize("stage", [NEWCOMER, GOODBYE])
def test_the_lists_match_again_once_enough_letters_get_through(stage):
    longer = build(tables(stage).scenario.with_keys({"periods": 6}))
    for won in wins(stage):
        run = Run(longer, won.picks).finish_honestly()
        assert captured(run) == captured(won)
        assert find_property(longer, "same-members").judge(longer, run.now).holds
        assert len(listing_emil(run)) == (3 if stage == NEWCOMER else 0)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("stage", "letters", "cause"),
    [
        (NEWCOMER, (), "Bruno learned from Emil on day 2 that Emil had joined."),
        (NEWCOMER, (4, 11), "Nobody heard of the change, so all kept the same list."),
        (GOODBYE, (5,), "Bruno learned from Dora on day 1 that Emil had left."),
        (GOODBYE, (4, 5, 6), "Nobody heard of the change, so all kept the same list."),
    ],
)
def test_a_failed_try_says_how_the_news_spread(stage, letters, cause):
    session = at_stage("buried-alive", stage)
    while session.status == "playing":
        for place, choice in enumerate(session.batch):
            session.play(Draft(place, choice.options[choice.subject.path[0] in letters].label))
        session.play(Dispatch())
    assert board_of(session).scene.narration.cause == cause
