"""The read-only viewer for the solution that a false claim missed."""

import json
import re
from typing import Any

import pytest

from engine.model.machine import LEVEL_RULES
from engine.oracle.question import DEFAULT_LIMITS
from levels.format.load import loads
from levels.game.move_rules import MOVES, Refused
from levels.game.moves import Forge, Hint, Redo, Restart
from levels.game.opening import replay
from levels.game.position import Viewing
from levels.game.session import LevelSession, Session
from levels.game.viewing import labels_along, view_solution
from levels.stage.playable import PlayableStage
from levels.store.transcript import FORMAT, transcript_of
from tests.earlier_levels import number_claim_pack
from tests.levels.game.asking import watch
from tests.levels.samples import TWO_ROUNDS
from tui.view.board.model import Panel
from tui.view.draw.chronicle import Chronicle
from tui.view.draw.timeline import Timeline
from tui.view.game_board import board_of

PACK = number_claim_pack()


def claimed(session: LevelSession) -> LevelSession:
    """The match after it was falsely claimed to be impossible."""
    session.claim()
    session.argue(2)
    assert session.status == "playing"
    assert session.feedback.startswith("It can be done")
    return session


def two_rounds(**given: Any) -> LevelSession:
    return LevelSession(loads(TWO_ROUNDS, "two-rounds.toml"), **given)


def seats(**given: Any) -> LevelSession:
    return LevelSession(PACK.level("retreat-to-be-safe"), **given)


def stand(session: LevelSession) -> tuple[Any, ...]:
    """All of a match that a player could tell apart."""
    return (
        session.run.picks,
        dict(session.drafts),
        session.status,
        session.stage,
        session.steps,
        session.step.position.notes,
    )


@pytest.mark.parametrize("make", [two_rounds, seats])
def test_the_missed_solution_steps_through_to_a_win(make: Any) -> None:
    session = claimed(make())
    before = stand(session)
    watching = watch(session)
    assert watching.run.picks == session.playing.begin().picks
    steps = 0
    while watching.refusal("redo") is None:
        assert board_of(watching).panels
        watching.play(Redo())
        steps += 1
    assert steps == len(list(labels_along(session.playing, session.solution_of(0).run)))
    assert watching.run.over
    assert watching.turns.judge(watching.run).reached
    assert watching.turns.spent(watching.run) == session.tables.goal.par
    assert watching.refusal("redo") == "This is the last step."
    for _ in range(steps):
        watching.undo()
    assert watching.refusal("undo") == "This is the first step."
    watching.goto(steps)
    assert watching.run.over
    assert stand(session) == before


def test_the_solution_always_starts_from_the_beginning() -> None:
    session = two_rounds()
    session.set(1, "silence")
    session.dispatch()
    claimed(session)
    watching = watch(session)
    assert watching.run.picks == session.playing.begin().picks
    assert session.run.picks != watching.run.picks


def test_the_viewer_is_read_only() -> None:
    watching = watch(claimed(seats()))
    everything = set(MOVES)
    assert watching.never == everything - {"undo", "redo"} | {"finish"}
    for move in sorted(watching.never):
        assert watching.refusal(move) == Viewing.READ_ONLY
    assert watching.moves == {"redo"}
    for act in (
        lambda: watching.set(0, "L1"),
        watching.dispatch,
        lambda: watching.play(Hint()),
        watching.consult,
        watching.claim,
        lambda: watching.play(Restart()),
        lambda: watching.bet(0),
        lambda: watching.play(Forge(0)),
        watching.next_stage,
    ):
        with pytest.raises(Refused):
            act()
    assert watching.batch == watching.turns.batch(watching.run)
    assert watching.title == "the solution you missed"
    assert board_of(watching).header.title == "the solution you missed"


def places(panel: Panel) -> list[int]:
    """Where something can be set in a panel."""
    lines = getattr(panel.body, "rows", ())
    every = [each for line in lines for each in (line, *getattr(line, "cells", ()))]
    return [each.place for each in every if getattr(each, "place", None) is not None]


@pytest.mark.parametrize("make", [two_rounds, seats])
def test_its_board_offers_no_moves(make: Any) -> None:
    watching = watch(claimed(make()))
    offered = [panel for panel in board_of(make()).panels if places(panel)]
    while True:
        board = board_of(watching)
        assert board is board_of(watching)
        assert (board.status, board.describe[-1], board.letters, board.act) == (
            Viewing.READ_ONLY,
            Viewing.READ_ONLY,
            (),
            "",
        )
        for panel in board.panels:
            assert places(panel) == []
            assert "etter key" not in panel.help
        if watching.refusal("redo"):
            break
        watching.play(Redo())
    watching.goto(0)
    helps = {panel.id: panel.help for panel in board_of(watching).panels}
    assert offered
    assert all(helps[panel.id].endswith(Viewing.READ_ONLY) for panel in offered)


def test_its_board_matches_the_board_of_a_game() -> None:
    session = claimed(two_rounds())
    watching = watch(session)
    bodies = [panel.body for panel in board_of(watching).panels]
    assert any(isinstance(body, Chronicle) for body in bodies)
    timeline = next(body for body in bodies if isinstance(body, Timeline))
    assert [step.title for step in timeline.steps] == ["the beginning", "round 2", "round 3"]
    assert watching.stage == session.stage
    assert watching.part == session.part


def test_only_watching_the_solution_costs_the_third_star() -> None:
    for watched in (False, True):
        session = claimed(seats())
        if watched:
            watch(session)
        session.set(0, "L1")
        session.dispatch()
        session.set(0, "retreat")
        session.dispatch()
        assert [star.earned for star in session.stars] == [True, False, not watched]
        assert (session.stars[2].why == "you watched the solution") is watched


def test_there_is_nothing_to_watch_without_a_missed_solution() -> None:
    session = two_rounds()
    assert session.missed is None
    with pytest.raises(Refused, match="There is no solution to watch"):
        watch(session)
    claimed(session)
    assert session.missed is not None
    session.set(0, "retreat")
    session.dispatch()
    session.set(0, "retreat")
    assert session.missed is not None
    right = LevelSession(PACK.level("the-fourth-general"))
    right.claim()
    right.argue(1)
    # A wrong number of a right claim missed no line.
    assert right.missed is None


def test_a_missed_solution_belongs_to_its_stage() -> None:
    session = LevelSession(PACK.level("three-all"))
    session.claim()
    session.argue(4)
    session.next_stage()
    assert session.missed is None
    claimed(session)
    watching = watch(session)
    assert watching.stage == 1
    while watching.refusal("redo") is None:
        watching.play(Redo())
    assert watching.turns.judge(watching.run).reached


def twice() -> str:
    """The same stage two times, one after the other."""
    head, rest = TWO_ROUNDS.split("[scenario]\n")
    stage, words = f"[scenario]\n{rest}".split("[text]\n")
    stages = re.sub(r"^\[(?=\w)", "[stage.", stage, flags=re.M)
    return f"{head}[text]\n{words}[[stage]]\n{stages}[[stage]]\n{stages}"


def test_a_missed_solution_does_not_reveal_the_next_stage() -> None:
    session = claimed(LevelSession(loads(twice(), "twice.toml")))
    for _ in range(2):
        for pick in session.cache.oracle(0).ask(session.run, DEFAULT_LIMITS).line:
            texts = [choice.subject.text for choice in session.batch]
            if pick.subject in texts:
                session.set(texts.index(pick.subject), pick.pick)
        session.dispatch()
    assert session.status == "between"
    assert session.missed is None
    session.next_stage()
    assert session.missed is None
    with pytest.raises(Refused, match="There is no solution to watch"):
        watch(session)
    assert watch(claimed(session)).stage == 1


def test_a_solution_from_another_copy_of_the_stage_is_replayed() -> None:
    session = two_rounds()
    other = PlayableStage(session.level.stages[0])
    line = other.dispatch(other.begin(), {0: "retreat"})
    watching = Session(position=view_solution(session.step.position, line, "a line", DEFAULT_LIMITS))
    assert watching.run.model is not line.model
    watching.play(Redo())
    assert watching.run.picks == line.picks


def test_a_transcript_with_watching_replays_to_the_same_result() -> None:
    moves: list[dict[str, Any]] = []
    session = seats(record=moves.append)
    watch(claimed(session))
    session.set(0, "L1")
    session.dispatch()
    session.set(0, "retreat")
    session.dispatch()
    assert {"move": "watch"} in moves
    level = PACK.level("retreat-to-be-safe")
    header = {
        "format": FORMAT, "engine": LEVEL_RULES, "level": level.id, "digest": level.digest, "seed": 0,
        "student": "",
    }  # fmt: skip
    end = {"move": "end", "won": True, "stars": 1}
    raw = "".join(json.dumps(record) + "\n" for record in (header, *moves, end)).encode()
    replayed = replay(transcript_of(raw, "play.jsonl"), level)
    assert (replayed.line, replayed.won, replayed.stars) == (0, True, 1)
    assert isinstance(replayed.session, LevelSession)
    assert replayed.session.shown_line


def test_watching_again_restarts_the_solution() -> None:
    session = LevelSession(PACK.level("retreat-to-be-safe"))
    session.claim()
    session.argue(1)
    watching = watch(session)
    watching.play(Redo())
    assert watching.run.picks
    assert watch(session).run.picks == ()
