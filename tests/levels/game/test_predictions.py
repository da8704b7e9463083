"""Predictions and free tries."""

from pathlib import Path
from typing import Any

import pytest

from levels.certification.reference_play import follow
from levels.format.load import LevelErrors
from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.opening import open_session, replay
from levels.store.home import Home
from levels.store.transcript import read_transcripts
from tests.levels.game.predictions_helpers import level_of
from tui.view.game_board import board_of
from tui.view.hall.show import Show
from tui.view.reports.certification import certify


@pytest.mark.parametrize(("after", "move"), [("first-change", "set"), ("first-try", "dispatch"), (1, "next")])
def test_a_prediction_opens_on_time_and_blocks_nothing(after: int | str, move: str) -> None:
    seen = []
    session = open_session(level_of(after=after))
    session._record = lambda record: seen.append((record["move"], "predict" in session.moves))
    with pytest.raises(Refused, match="nothing to predict"):
        session.play(moves.Predict(0))
    follow(session)
    assert [is_open for _, is_open in seen].index(True) == [name for name, _ in seen].index(move)
    assert session.status == "won"
    assert session.step.position.prediction is None


@pytest.mark.parametrize(
    ("move", "right"), [(moves.Predict(1), True), (moves.Predict(0), False), (moves.SkipPrediction(), False)]
)
def test_the_small_star_is_saved_and_not_graded(move: moves.Move, right: bool, tmp_path: Path) -> None:
    level = level_of()
    session = open_session(level, home=Home(tmp_path))
    session.set(0, "capture")
    with pytest.raises(Refused, match="no such option"):
        session.play(moves.Predict(2))
    session.play(move)
    session.undo()
    assert session.step.position.prediction is session.step.position.small_star is None
    follow(session)
    assert session.debrief.small_star.earned is right
    assert "“never”" in session.debrief.small_star.why
    for _ in ("from the transcript", "from the cache"):
        progress = Home(tmp_path).progress()
        assert (progress.stars(level.id), progress.small_star(level.id)) == (3, right)
    replayed = replay(next(iter(read_transcripts(progress.best(level.id)))), level)
    assert (replayed.reason, replayed.stars) == ("", 3)


@pytest.mark.parametrize(
    ("free", "terms", "stars"),
    [(True, "Trying is free", 3), ("except-decisions", "A wrong decision costs a star", 2), (False, "", 2)],
)
def test_the_board_says_what_a_wrong_decision_costs(free: Any, terms: str, stars: int) -> None:
    session = open_session(level_of("hold-the-line", free))
    assert board_of(session).terms == terms
    session.set(0, "retreat" if session.tables.reference.picks[0] == "attack" else "attack")
    session.dispatch()
    session.play(moves.Restart())
    follow(session)
    assert sum(star.earned for star in session.stars) == stars


def test_the_digest_covers_the_rules_but_not_the_wording() -> None:
    levels = level_of(), level_of(answer="yes"), level_of(after=1), level_of(free=False)
    assert len({level.play_digest for level in levels}) == len(levels)
    assert level_of(question="Snow?").play_digest == levels[0].play_digest


@pytest.mark.parametrize(
    ("wrong", "message"),
    [
        ({"after": 2}, "a stage before the last"),
        ({"after": "first"}, "must be a stage number"),
        ({"answer": "maybe"}, "maybe"),
        ({"free": "yes"}, "must be true, false or"),
    ],
)
def test_invalid_predictions_are_reported(wrong: dict[str, Any], message: str) -> None:
    with pytest.raises(LevelErrors, match=message):
        level_of(**wrong)


def test_check_reports_a_prediction_that_does_not_fit() -> None:
    level = level_of(options=["never", *(f"{'word ' * 18}{n}" for n in range(4))])
    assert [each.path for each in certify(level, plays=3).findings] == [("predict", 0, "question")]


def test_an_audience_votes_on_a_prediction() -> None:
    show = Show(level_of(), "0 p0=2,5")
    vote = next(page for page in show._pages if page.kind == "vote")
    assert vote.ballot.question == "Will it rain?"
    tally = show._guess_result(vote.vote)
    assert (tally.head, tally.big, tally.of) == ("“never”", "5", "of 7 of you")
