"""Replaying a saved game: its steps, the losing move, and the oracle's verdicts."""

from typing import Any

import pytest

from levels.certification.reference_play import follow
from levels.game.move_rules import Refused
from levels.game.moves import AskLosingMove, AskVerdict, AskVerdictAt, Hint, Redo, Restart
from levels.game.recording import UNTOLD, RecordedLevel
from levels.game.session import LevelSession
from levels.stage.advice import solver_cache
from levels.war_room import Sandbox, example
from levels.war_room.opening import RecordedSandbox
from tests.earlier_levels import earlier_level
from tui.view.draw.body import RenderContext, drawn
from tui.view.draw.chronicle import Course, PastMove
from tui.view.draw.lines import plain
from tui.view.game_board import PANEL, board_of


def captured(*fates: str, id: str = "last-word") -> tuple[LevelSession, list[Any]]:
    """A play in which letter after letter is let through or captured, and its moves; "back" takes one back."""
    moves: list[Any] = []
    session = LevelSession(earlier_level(id), record=moves.append)
    session.bet(0)
    for fate in fates:
        if fate == "back":
            session.undo()
        else:
            session.set(0, fate)
            session.dispatch()
    return session, moves


def recorded(moves: list[Any], id: str = "last-word", quiet: bool = False) -> RecordedLevel:
    return RecordedLevel(LevelSession(earlier_level(id)), moves, quiet)


def course(play: RecordedLevel | RecordedSandbox) -> Course:
    body = next(panel.body for panel in board_of(play).panels if panel.id == PANEL)
    assert isinstance(body, Course)
    return body


LOST = ("let through", "capture", "back", "let through", "let through", "let through")


def test_every_move_is_a_step_including_undone_ones() -> None:
    session, moves = captured(*LOST)
    assert session.status == "lost"
    play = recorded(moves)
    assert [step.title for step in course(play).steps] == [
        "the beginning",
        "letter 1: let through",
        "letter 2: capture",
        "goes back",
        "letter 2: let through",
        "letter 3: let through",
        "letter 4: let through",
    ]
    assert play.feedback == "Step 1 of 7: the beginning. The bet: “the first”."
    seen = [play.run.picks]
    while play.refusal("redo") is None:
        play.play(Redo())
        seen.append(play.run.picks)
    assert seen == [(), (0,), (0, 1), (0,), (0, 0), (0, 0, 0), (0, 0, 0, 0)]
    assert play.feedback == "Step 7 of 7: letter 4: let through. Lost."
    play.undo()
    assert play.run.picks == (0, 0, 0)


def test_the_oracle_marks_winnable_steps_and_the_losing_move() -> None:
    play = recorded(captured(*LOST)[1])
    assert play.oracle == ()
    while (at := play.unrated) is not None:
        play.play(AskVerdictAt(at))
    needs = "needs 1 capture"
    assert [step.verdict for step in course(play).steps] == [needs, needs, "lost", needs, needs, needs, "lost"]
    assert [line.text for line in course(play).below] == ["It would win with letter 4: capture."]
    play.play(AskLosingMove())
    assert play.step.position.loss == 6
    play.goto(5)
    assert play.oracle == ("winnable, 1 more capture",)
    assert [step.loses for step in course(play).steps] == [False] * 6 + [True]
    play.consult()
    assert play.oracle is None
    assert {step.verdict for step in course(play).steps} == {""}


def test_verdicts_for_a_long_game_stay_cached(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(solver_cache, "MAX_CACHED", 2)
    play = recorded(captured(*LOST)[1])
    asked = 0
    while (at := play.unrated) is not None:
        play.play(AskVerdictAt(at))
        asked += 1
    # Where the play went back to, it had stood before.
    assert asked == play.length - 1


@pytest.mark.soak
def test_a_won_game_shows_its_result_and_stages() -> None:
    moves: list[Any] = []
    follow(LevelSession(earlier_level("three-all"), record=moves.append))
    play = recorded(moves, "three-all")
    titles = [step.title for step in course(play).steps]
    assert titles == ["the beginning", "claims impossible: 4", "stage 2", "the draft", "round 2"]
    while (at := play.unrated) is not None:
        play.play(AskVerdictAt(at))
    verdicts = [step.verdict for step in course(play).steps]
    assert verdicts == ["impossible", "impossible", "needs 3 lies", "needs 3 lies", "won"]
    assert play.stage == 0
    play.goto(3)
    assert (play.stage, len(play.drafts)) == (1, 3)
    assert [step.title for step in play.steps] == ["stage 2", "round 2"]
    play.goto(4)
    assert play.feedback.endswith("Won, with 3 stars.")
    play.play(AskLosingMove())
    assert play.step.position.loss is None


def test_a_replay_is_read_only_and_costs_no_star() -> None:
    play = recorded(captured(*LOST)[1])
    assert play.moves == {"redo", "consult"}
    for act in (
        play.dispatch,
        lambda: play.play(Restart()),
        lambda: play.play(Hint()),
        play.claim,
        lambda: play.set(0, "capture"),
    ):
        with pytest.raises(Refused, match="This is a replay"):
            act()
    with pytest.raises(Refused, match="no such step"):
        play.goto(7)
    assert not play.asking_costs


def test_a_replay_of_an_unsolved_level_reveals_no_more_than_the_debrief() -> None:
    play = recorded(captured(*LOST)[1], quiet=True)
    with pytest.raises(Refused, match=UNTOLD):
        play.consult()
    assert (play.oracle, course(play).below) == (None, ())
    play.play(AskLosingMove())
    assert play.step.position.loss == 6


@pytest.mark.soak
def test_an_unwinnable_level_shows_a_losing_move_only_in_quiet_mode() -> None:
    moves: list[Any] = []
    session = LevelSession(earlier_level("three-all"), record=moves.append)
    session.bet(0)
    session.dispatch()
    assert session.status == "lost"
    for quiet, loss in ((True, 1), (False, None)):
        play = recorded(moves, "three-all", quiet)
        play.play(AskLosingMove())
        assert play.step.position.loss == loss


def test_an_illegal_move_ends_the_replay_with_a_message() -> None:
    moves = [*captured("let through")[1], {"move": "redo"}, {"move": "dispatch"}]
    play = recorded(moves)
    play.play(Redo())
    assert play.refusal("redo") == "This is the last step."
    assert "Move 4 of the file cannot be made: There is nothing to redo." in play.feedback


def test_a_war_room_game_has_steps_but_no_verdicts() -> None:
    found = example("signed-messages")
    assert found is not None
    moves: list[Any] = []
    session = Sandbox(found.setting, record=moves.append)
    session.dispatch()
    session.set(0, "retreat")
    session.dispatch()
    play = RecordedSandbox(Sandbox(found.setting), moves)
    assert [step.verdict for step in course(play).steps] == [""] * play.length
    assert play.unrated is None
    assert play.oracle == ()
    play.play(AskVerdict())
    assert play.oracle
    play.consult()
    assert play.oracle is None
    play.goto(play.length - 1)
    assert play.run.picks == session.run.picks


def test_the_current_step_is_always_visible() -> None:
    play = recorded(captured(*LOST)[1])
    for at in range(play.length):
        play.goto(at)
        drawing = drawn(course(play), RenderContext(40, 3))
        lines = [plain(line).rstrip() for line in drawing.lines]
        assert len(lines) == 3
        (here,) = (line for line in lines if line.startswith("›"))
        assert here.startswith(f"› {at + 1} ")
        assert drawing.spots[lines.index(here)].node == at


def test_the_choice_stays_readable_in_a_narrow_panel() -> None:
    steps = (PastMove(0, "messengers on the long road: 2", "needs 1 capture"),)
    assert plain(Course(steps).draw(RenderContext(38, 1)).lines[0]) == "› 1 messengers on…: 2  needs 1 capture"
