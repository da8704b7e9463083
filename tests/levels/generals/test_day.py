"""Day tasks: names on screen, and replaying the same faults under a better rule."""

from typing import Any

import pytest

from engine.model.day import Fault
from engine.oracle.question import DEFAULT_LIMITS
from levels.format.io.errors import LevelErrors
from levels.format.load import loads
from levels.game.moves import NextStage
from levels.game.session import LevelSession
from levels.generals.tasks.day import DayState, FaultInjectionTask
from levels.stage.task import Repaired
from tests.sessions import previewed
from tests.soak import soak
from tests.tui.view.generals.panels.reading import cells, grid, opened
from tui.plain.game import interlude
from tui.view.draw.body import TextTable
from tui.view.game_board import board_of
from tui.view.results.review import review_of

HEAD = """
format = 1
id = "the-letter"
title = "The letter"
source = "slide 37"
idea = "An answer can be read before its question."
theorem = "None."
text = { before = "Hold back a letter.", won = "So it can." }
"""
STAGE = """
[[stage]]
player = { role = "scheduler" }
names = { Broker = "the crier", P1 = "Anna", P2 = "Bruno", S1 = "the guard", you = "the road" }
goal = { break = "causal-order", measure = "mishaps", par = 1 }
reference = { steps = [{ delay = 3 }] }
task = { kind = "day", mishaps = { delays = 1 } }
repair = { scenario = { ordering = "causal" }, says = "The answer says what Bruno had read." }
[stage.scenario]
protocol = "publish-subscribe"
publishers = 2
subscribers = 1
answers = true
ordering = "fifo"
"""


def played(stages: int = 1) -> LevelSession:
    session = LevelSession(loads(HEAD + STAGE * stages))
    session.set(0, "delay 3")
    session.dispatch()
    session.set(0, "end the day")
    session.dispatch()
    return session


def test_the_same_fault_is_harmless_under_the_better_rule() -> None:
    session = played()
    assert session.status == "won"
    says, before, after = session.debrief.repaired
    assert says == "The answer says what Bruno had read."
    assert before == "Your moves: the guard reads the answer before its question."
    assert after == "The same moves now: nobody reads the answer before its question."


def test_the_repair_is_also_shown_between_stages() -> None:
    session = played(stages=2)
    assert session.status == "between"
    assert "The answer says what Bruno had read." in interlude(session)[1]


def test_names_appear_on_the_board() -> None:
    board = board_of(LevelSession(loads(HEAD + STAGE)))
    assert board.header.seat == "you: the road"
    rows: Any = board.panels[0].body
    assert ("Anna", "the crier") in {row.cells[1:3] for row in rows.rows}


def test_the_remaining_probability_is_shown_during_the_day() -> None:
    session = opened("toss-a-coin")
    chances = []
    for step in ("delay 1", "delay 3"):
        chances.append(previewed(session).why)
        session.set(0, step)
        session.dispatch()
    chances.append(previewed(session).why)
    assert [why.split()[-1] for why in chances] == ["1", "1/2", "1/4"]


@pytest.mark.parametrize(
    ("right", "wrong", "why"),
    [
        ("Broker =", "Breaker =", "nobody is called “Breaker” here: Broker, P1, P2 and S1, and “you”"),
        ('ordering = "causal"', 'ordering = "casual"', "casual"),
        ('ordering = "causal"', "order = 3", "order"),
    ],
)
def test_invalid_tables_are_reported(right: str, wrong: str, why: str) -> None:
    with pytest.raises(LevelErrors, match=why):
        loads(HEAD + STAGE.replace(right, wrong))


def test_messages_can_have_titles_of_their_own() -> None:
    titled = STAGE.replace('you = "the road"', 'you = "the road", question = "“Shall we?”"')
    session = LevelSession(loads(HEAD + titled))
    session.set(0, "end the day")
    session.dispatch()
    assert board_of(session).panels[1].body.text() == [
        TextTable([["Bruno", "“Shall we?”"], ["the guard", "“Shall we?”, answer"]], ("", "in this order"))
    ]


def test_a_guarded_letter_arrives_in_time() -> None:
    guarded = STAGE.replace("delays = 1 }", "delays = 1 }, guarded = [[0, 3]]").replace(
        "delay = 3", "delay = 2"
    )
    with pytest.raises(LevelErrors, match="the last process of this scenario is 3"):
        loads(HEAD + guarded.replace("[[0, 3]]", "[[0, 4]]"))
    session = LevelSession(loads(HEAD + guarded))
    rows: Any = board_of(session).panels[0].body
    assert [(row.cells[-1], bool(row.keys)) for row in rows.rows if row.cells[2] == "the guard"] == [
        ("guarded", False),
        ("arrives", True),
    ]


def duel() -> LevelSession:
    """The stage with two proposers."""
    session = opened("duelling-proposers")
    for label in ("delay 3", "delay 6", "end the day"):
        session.set(0, label)
        session.dispatch()
    session.play(NextStage())
    return session


@pytest.mark.soak
@pytest.mark.parametrize(("second", "like"), [(8, 3), soak(9, 9)])
def test_an_endless_duel_shows_no_chosen_order(second: int, like: int) -> None:
    """The day is shown up to the point where it starts to repeat."""
    session = duel()
    for letter in (6, second):
        session.set(0, f"delay {letter}")
        session.dispatch()
    before = board_of(session)
    session.set(0, "end the day")
    session.dispatch()
    assert session.status == "won"
    assert cells(board_of(session), "day")[-1][1:4] == (
        "all",
        "",
        "are back where they were, with higher numbers",
    )
    assert not any("back where they were" in line for line in before.describe)
    for board in (before, board_of(session)):
        assert not any("voted RETREAT" in row[3] for row in cells(board, "day"))
    assert "You see this when the day is over." in before.describe
    held = [row.cells for row in grid(board_of(session), "facts").rows]
    assert {cell.text for row in held for cell in row}.isdisjoint({"learned", "RETREAT"})
    assert session.debrief.why == f"Everyone is back where they were after step {like}."
    assert (
        review_of(session.debrief)
        .trace[-1][0]
        .startswith(f"Now everyone is back where they were after step {like}, ")
    )
    assert not any("retreats" in event for event, _ in review_of(session.debrief).trace)


@pytest.mark.soak
def test_a_finished_duel_shows_the_chosen_order() -> None:
    session = duel()
    session.set(0, "end the day")
    session.dispatch()
    assert session.status == "lost"
    assert any("retreats" in event for event, _ in review_of(session.debrief).trace)


@pytest.mark.soak
def test_a_solution_is_playable_when_one_delay_renumbers_the_letter_of_a_crash() -> None:
    stage = """
player = { role = "scheduler" }
goal = { break = "agreement", measure = "mishaps" }
task = { kind = "day", frail = [3], mishaps = { crashes = 1, restarts = 1, delays = 2 } }
scenario = { protocol = "paxos", mutant = "forget-at-restart", inputs = ["attack", "retreat"], ballots = 2 }
"""
    session = LevelSession(loads(HEAD + stage))
    session.set(0, "delay 5")
    session.dispatch()
    picks = [step.pick for step in session.cache.oracle(0).ask(session.run, DEFAULT_LIMITS).line]
    assert picks == ["crash 3 before 13", "delay 6"]
    for pick in (*picks, "end the day"):
        session.set(0, pick)
        session.dispatch()
    assert session.status == "won"


def test_a_repair_captures_the_same_couriers() -> None:
    """Courier 2 carries all of P2's requests, whereas letter 2 is one of P1's."""
    text = """
player = { role = "scheduler" }
goal = { break = "agreement", measure = "mishaps" }
task = { kind = "day", couriers = true, mishaps = { captures = 1 } }
scenario = { protocol = "paxos", mutant = "forget-at-restart", inputs = ["attack", "retreat"], ballots = 1 }
repair = { scenario = { mutant = "none" }, says = "Saved." }
"""
    stage: Any = loads(HEAD + text).stages[0]
    repaired = FaultInjectionTask(stage, stage.task).repaired(DayState((Fault(2, "capture"),)))
    outcome = "A1, A2 and A3 accepted ATTACK at 1"
    assert repaired == Repaired("Saved.", outcome, outcome)
