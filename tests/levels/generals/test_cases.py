"""A claim that is played: its cases win only in a row, and replay like any other moves."""

import io
from contextlib import suppress

import pytest

from levels.certification.reference_play import follow
from levels.format.io.errors import LevelErrors
from levels.format.load import loads
from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.play import play
from levels.game.recording import replay_steps, view_recording
from levels.game.session import LevelSession
from tui.plain import Ended, PlainGame
from tui.view.game_board import board_of

LEVEL = """
format = 1
id = "two-readies"
title = "Two readies"
source = "Bracha 1987"
idea = "Everybody acts, or nobody."
theorem = "Totality"
score = {{ free = true }}
text = {{ before = "You are Caesar.", won = "They pass it on." }}
player = {{ role = "traitor", seats = [0] }}
cast = {{ scheduler = {{ agent = "loyal" }} }}
goal = {{ {goal} }}
claim = {{ {claim} }}
reference = {{ {reference} }}

[scenario]
protocol = "reliable-broadcast"
generals = 4
whispers = false
order = "attack"
traitors = [0]
"""


def level(claim='play = "quorums", cases = 2', reference='claim = "impossible"', goal=None):
    goal = goal or 'break = "totality", expect = "impossible"'
    return loads(LEVEL.format(claim=claim, reference=reference, goal=goal))


def claimed():
    saved = []
    session = LevelSession(level(), record=saved.append)
    session.play(moves.Claim())
    return session, saved


def answer(session, right=True):
    """Submit an answer, and after a right one go on to the next case."""
    task, now = session.playing.model, session.run.now
    case = task.case(now)
    wrong = (frozenset({at}) for at in range(len(case.targets)) if case.objection(frozenset({at})))
    for place, label in task.labels(now, case.answer if right else next(wrong)).items():
        session.play(moves.Draft(place, label))
    session.play(moves.Dispatch())
    if right and session.status == "playing":
        session.play(moves.Dispatch())


def test_right_answers_in_a_row_win_with_the_oracles_proof():
    session, _ = claimed()
    answer(session)
    assert session.status == "playing"
    answer(session)
    assert (session.status, session.step.position.argued) == ("won", True)
    assert session.stars[0].why == "shown to be impossible"
    assert session.play(moves.AskDebrief()).debrief.proof


def test_a_mistake_is_explained_and_starts_a_new_series():
    session, _ = claimed()
    answer(session)
    answer(session, right=False)
    assert session.feedback
    assert board_of(session).scene.narration.cause == session.feedback
    answer(session)
    assert session.run.now.series > session.run.now.number == 0
    answer(session)
    assert session.status == "playing"
    answer(session)
    assert sum(star.earned for star in session.stars) == 3


@pytest.mark.parametrize("move", [moves.Undo(), moves.Goto(0), moves.Restart(), moves.Claim(), moves.Argue(2)])
def test_a_mistake_cannot_be_taken_back(move):
    session, _ = claimed()
    answer(session, right=False)
    with pytest.raises(Refused):
        session.play(move)


def test_a_false_claim_costs_a_star_and_deals_no_cases():
    session = LevelSession(level(reference="", goal='keep = "totality"'))
    position = session.play(moves.Claim()).position
    assert (position.status, position.claimant, position.score.false_claims) == ("playing", None, 1)
    assert position.missed is not None


def test_the_cases_replay_and_every_step_can_be_viewed():
    session, saved = claimed()
    for right in (False, True, True, True):
        answer(session, right)
    again = LevelSession(level())
    steps = replay_steps(again, [each for each in saved if each["move"] != "end"])
    assert (again.status, again.stars) == ("won", session.stars)
    view = view_recording(again.step.position, steps)
    for index, step in enumerate(steps):
        view = play(play(view, moves.Goto(index)).position, moves.AskVerdictAt(index)).position
        assert view.turns.model is step.run.model
        assert board_of(view).scene
        assert view.viewing.verdict(view, index)[0] == "impossible"
    assert play(view, moves.AskLosingMove()).position.loss is None


def test_the_reference_needs_no_answers():
    session = LevelSession(level())
    follow(session)
    assert session.status == "won"


@pytest.mark.parametrize(("reply", "made"), [("yes", True), ("no", False)])
def test_plain_mode_asks_before_it_claims(reply, made):
    session, out = LevelSession(level()), io.StringIO()
    with suppress(Ended):
        PlainGame(io.StringIO(f"impossible\n{reply}\n"), out, Refused).play(session)
    assert (session.step.position.claimant is not None) is made
    assert board_of(session).scene.narration.story.split(".")[0] in " ".join(out.getvalue().split())


@pytest.mark.parametrize(
    ("given", "message"),
    [
        ({"claim": ""}, "needs either “play”"),
        ({"claim": 'play = "quorums", asks = "sure"'}, "needs either “play”"),
        ({"claim": 'play = "quorum"'}, "quorums"),
        ({"claim": 'asks = "sure", question = "How many?", cases = 2'}, "“cases” only works with “play”"),
        ({"reference": 'claim = "impossible", number = 2'}, "has no number"),
    ],
)
def test_a_mistake_in_the_file_is_explained(given, message):
    with pytest.raises(LevelErrors, match=message):
        level(**given)
