"""`play` is pure: it depends only on its arguments, and changes none of them."""

from contextlib import suppress
from dataclasses import FrozenInstanceError, replace
from itertools import count
from random import Random

import pytest

import levels.game.level_cache
from engine.oracle.agent import Oracle
from engine.oracle.question import SearchLimits
from levels.format.campaign import shipped
from levels.format.load import loads
from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.play import play, play_record, start
from levels.game.position import Position, Step
from levels.game.session import Session
from levels.stage.turns import Stopped, Turns
from levels.war_room import Sandbox, Setting, example
from tests.levels.cast_oracle_helpers import BESIDE
from tests.levels.samples import TWO_ROUNDS
from tui.view.game_board import board_of

RECORDS = {
    moves.Draft(0): {"move": "set", "place": 0, "label": ""},
    moves.Dispatch(): {"move": "dispatch"},
    moves.DeliverOld(): {"move": "empty"},
    moves.Finish(): {"move": "finish"},
    moves.Forge(0): {"move": "forge", "place": 0},
    moves.Undo(): {"move": "undo"},
    moves.Redo(): {"move": "redo"},
    moves.Goto(1): {"move": "goto", "node": 1},
    moves.Restart(): {"move": "restart"},
    moves.Bet(0): {"move": "bet", "option": 0},
    moves.Hint(): {"move": "hint"},
    moves.ToggleOracle(): {"move": "consult"},
    moves.Claim(): {"move": "claim"},
    moves.Withdraw(): {"move": "withdraw"},
    moves.Argue(2): {"move": "argue", "number": 2},
    moves.Watch(): {"move": "watch"},
    moves.NextStage(): {"move": "next"},
}
QUERIES = [moves.AskVerdict(), moves.AskHints(), moves.AskDebrief(), moves.LookThrough(1), moves.AskWorlds()]


def first(id: str = "two-rounds") -> Position:
    if id == "war-room":
        return Sandbox(example("oral-messages").setting).step.position
    return start(loads(TWO_ROUNDS, "two-rounds.toml") if id == "two-rounds" else shipped().level(id))


def after(position: Position, *made: moves.Move) -> Position:
    for move in made:
        position = play(position, move).position
    return position


def state(position: Position) -> object:
    return (
        position.key,
        dict(position.drafts),
        position.steps,
        position.moves,
        position.score,
        position.feedback,
    )


def seen(step: Step) -> object:
    uncached = Step(replace(step.position))
    return state(step.position), board_of(uncached).describe, step.record, step.hints, step.debrief


def test_moves_convert_to_and_from_transcript_records() -> None:
    for move, record in RECORDS.items():
        assert (move.record, moves.from_record({**record, "at": 3})) == (record, move)
    assert {query.record for query in QUERIES} == {None}


@pytest.mark.parametrize("record", [{}, {"move": "fly"}, {"move": ""}, {"move": []}, {"move": "set"}])
def test_other_records_are_refused(record: dict[str, object]) -> None:
    with pytest.raises(Refused, match="not a valid move"):
        play_record(first(), record)


@pytest.mark.parametrize("id", ["two-rounds", "last-word", "the-order", "war-room"])
def test_old_positions_stay_valid_and_give_the_same_steps(id: str) -> None:
    random, position, log = Random(1), first(id), []
    while len(log) < 25:
        move = random.choice([*RECORDS, *QUERIES, moves.Draft(0), moves.Dispatch()])
        with suppress(Refused):
            step = play(position, move)
            log.append((position, move, step, seen(step)))
            position = step.position
    for before, move, step, expected in reversed(log):
        assert seen(step) == seen(play(before, move)) == expected
    replayed = first(id)
    for record in filter(None, (step.record for _, _, step, _ in log)):
        replayed = play_record(replayed, record).position
    assert state(replayed) == state(position)


def test_moves_positions_and_steps_are_frozen() -> None:
    position = first()
    for value, name in (
        (moves.Bet(0), "option"),
        (position, "stage"),
        (position.tree, "now"),
        (Step(position), "record"),
    ):
        with pytest.raises(FrozenInstanceError):
            setattr(value, name, None)


def test_only_a_commit_records() -> None:
    saved = []
    session = Session(record=saved.append, position=first())
    step = play(session.step.position, moves.Draft(0))
    assert (saved, session.drafts) == ([], {})
    session.commit(step)
    session.play(moves.AskVerdict())
    assert saved == [{"move": "set", "place": 0, "label": "retreat"}]


def test_a_cancelled_agent_does_not_cache_its_fallback(monkeypatch: pytest.MonkeyPatch) -> None:
    scenario = {"protocol": "oral-messages", "generals": 3, "depth": 1, "order": "attack", "traitors": [2]}
    model = Sandbox(Setting(scenario, {"traitor:2": "you"})).model
    turns = Turns(model, (), {"traitor": Oracle()})
    with monkeypatch.context() as patch:
        # This search is too short to notice a cancellation, so give it the result of a cancelled one.
        patch.setattr(Oracle, "_ask_line", lambda agent, run, _: agent._honest_end(run))
        with pytest.raises(Stopped), turns.limited(SearchLimits(stop=lambda: True)):
            turns.begin()
    assert turns.begin().now.decisions[1] == "retreat"


def test_a_cancelled_move_changes_nothing() -> None:
    level, saved, calls = loads(BESIDE.format(mine=0, his=6), "beside.toml"), [], count()
    session = Session(record=saved.append, position=start(level))
    before = session.step
    with pytest.raises(Stopped):
        session.play(moves.Dispatch(), SearchLimits(stop=lambda: next(calls) > 0))
    assert (session.step, saved) == (before, [])
    assert seen(session.play(moves.Dispatch())) == seen(play(start(level), moves.Dispatch()))


def test_reading_a_position_and_replaying_a_hint_solve_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(levels.game.level_cache, "solve", lambda *_: pytest.fail("the oracle ran"))
    position = first()
    for name in ("consult", "hint", "dispatch", "dispatch"):
        step = play_record(position, {"move": name})
        position = step.position
        assert not position.cache
        properties = [name for name, member in vars(Position).items() if isinstance(member, property)]
        read = {name: getattr(position, name) for name in properties}
        assert read["oracle"] == ()
    assert position.status == "lost"


def test_answers_come_back_in_the_step() -> None:
    waiting = after(first(), moves.ToggleOracle())
    assert play(waiting, moves.AskVerdict(), SearchLimits(states=0)).position.oracle == (
        "winnable, 2 more lies",
    )
    assert waiting.oracle == ()
    lost = after(waiting, moves.Dispatch(), moves.Dispatch())
    assert play(lost, moves.AskDebrief()).debrief.fatal == 0
    solution = play(after(waiting, moves.Claim(), moves.Argue(2)), moves.Watch()).solution
    assert solution.moves == {"redo"}
    assert play(solution, moves.Redo()).record is None
    assert after(solution, moves.Redo(), moves.Redo()).snapshot.holds


def test_a_board_is_built_once_for_each_position() -> None:
    position = first()
    board = board_of(position)
    assert board_of(Step(position)) is board_of(Session(position=position)) is board
    assert board_of(after(position, moves.Dispatch())) != board
