"""The general's board shows the letters received, the votes and the decision, and leaks nothing else."""

from dataclasses import replace
from typing import Any

import pytest

from engine.model.run import Run
from engine.protocols.oral.oral_messages import OralMessages
from levels.game.session import LevelSession
from levels.generals.tasks.dawn import Dawn
from levels.stage.playable import PlayableStage
from levels.stage.snapshot import NOTES, Snapshot
from tests.sessions import previewed
from tests.tui.view.generals.panels.general_helpers import L2_LIES, TWINS, army, say
from tests.tui.view.generals.panels.reading import (
    cells,
    events,
    grid,
    ids,
    of_text,
    opened,
    opened_earlier,
    panel,
    rows,
    strings,
    table,
)
from tui.view.board.model import Board
from tui.view.draw.body import Prose
from tui.view.draw.field import Field
from tui.view.draw.goal import Goal
from tui.view.draw.pair import Pair
from tui.view.draw.timeline import Timeline
from tui.view.game_board import board_of
from tui.view.snapshot_board import board


def reasons(session: LevelSession) -> list[tuple[str, ...]]:
    """The options of the decision, as the forecast shows them."""
    return cells(board(replace(previewed(session), forecast=True)), "decision")


def test_the_order_with_three_loyal_generals() -> None:
    session = opened_earlier("the-order")
    made = board_of(session)
    assert ids(made) == [
        "inbox",
        "votes",
        "decision",
        "goal",
        "field",
        "timeline",
        "chronicle",
        "messages",
        "outcome",
    ]
    assert cells(made, "inbox") == [
        ("round 1", "from C", "“ATTACK”"),
        ("round 2", "from L2", "“C told me ATTACK”"),
        ("round 2", "to L2", "“C told me ATTACK”"),
    ]
    assert table(made, "votes") == ["from C ATTACK", "from L2 ATTACK", "ATTACK 2", "RETREAT 0"]
    assert cells(made, "decision") == [("ATTACK", ""), ("RETREAT", "")]
    assert reasons(session) == [
        ("ATTACK", "obey what the commander told me, which every note confirms"),
        ("RETREAT", "nobody told me to"),
    ]
    goal = panel(made, "goal").body
    assert isinstance(goal, Goal)
    assert (goal.holds, goal.why) == (None, "unknown until dawn")
    assert made.header.seat == "you: L1, loyal"
    assert made.act == ""
    session.set(0, "attack")
    timeline = panel(board_of(session), "timeline").body
    assert isinstance(timeline, Timeline)
    assert timeline.decisions == ("", "?attack", "")
    session.dispatch()
    assert session.status == "won"
    assert cells(board_of(session), "decision") == [("L1", "ATTACK")]
    assert events(board_of(session)) == [
        "round 1: C told you to ATTACK.",
        "round 2: You told L2 that C said ATTACK.",
        "round 2: L2 told you that C said ATTACK.",
        "dawn: You attack.",
    ]


def test_three_tents_matches_the_mockup() -> None:
    session = opened_earlier("three-tents")
    made = board_of(session)
    assert ids(made)[:5] == ["inbox", "votes", "suspects", "decision", "goal"]
    assert cells(made, "inbox") == [
        ("round 1", "from C", "“ATTACK”"),
        ("round 2", "from L2", "“C told me RETREAT”"),
        ("round 2", "to L2", "“C told me ATTACK”"),
    ]
    assert table(made, "votes") == ["from C ATTACK", "from L2 RETREAT", "ATTACK 1", "RETREAT 1"]
    assert grid(made, "votes").below == ()
    assert reasons(session) == [
        ("ATTACK", "obey what the commander told me"),
        ("RETREAT", "the orders disagree, so play it safe"),
    ]
    assert [row.place for row in rows(made, "suspects").rows] == [NOTES, NOTES + 2]
    assert made.status == "Attack or retreat? At dawn you will see who lied."
    assert (made.header.clock, made.header.spent) == ("try 1 of 5", "worlds seen 0 of 2")
    session.set(NOTES + 2, "traitor")
    assert rows(board_of(session), "suspects").rows[1].value == "traitor"


def test_two_dawns_put_two_worlds_side_by_side() -> None:
    session = opened_earlier("three-tents")
    assert isinstance(panel(board_of(session), "worlds").body, Prose)
    session.set(0, "attack")
    session.dispatch()
    first = panel(board_of(session), "worlds").body
    assert isinstance(first, Pair)
    assert (first.viewer, first.left, first.right) == ("L1", "C is the traitor", "another world")
    assert board_of(session).status == "Dawn: C is the traitor. L1 attacks, L2 retreats. Decide again."
    session.set(0, "retreat")
    session.dispatch()
    pair = panel(board_of(session), "worlds").body
    assert isinstance(pair, Pair)
    assert (pair.left, pair.right) == ("C is the traitor", "L2 is the traitor")
    assert [(line.left, line.right, line.same, line.hidden) for line in pair.lines] == [
        ("C tells L1 ATTACK", "C tells L1 ATTACK", True, False),
        ("C tells L2 RETREAT (a lie)", "C tells L2 ATTACK", False, True),
        ("L1 tells L2: C said ATTACK", "L1 tells L2: C said ATTACK", True, False),
        ("L2 tells L1: C said RETREAT", "L2 tells L1: C said RETREAT", True, False),
    ]
    assert [line.text for line in pair.below] == [
        "Night 1, you chose ATTACK: L1 attacks, L2 retreats.",
        "Night 2, you chose RETREAT: L1 retreats though the loyal commander said ATTACK.",
        "You chose first. Until then, either world was possible.",
    ]
    assert events(board_of(session))[3:] == [
        "night 1: You chose ATTACK.",
        "dawn 1: Dawn: C is the traitor. L1 attacks, L2 retreats.",
        "night 2: You chose RETREAT.",
        "dawn 2: Dawn: L2 is the traitor. L1 retreats though the loyal commander said ATTACK.",
    ]


def unlabelled(made: Board) -> Board:
    """A board without what the level file says of itself."""
    return replace(made, header=replace(made.header, title="", level=""))


@pytest.mark.parametrize("name", TWINS)
def test_indistinguishable_runs_look_the_same(name: str) -> None:
    one, other = (of_text(text) for text in TWINS[name])
    dealt = [getattr(session.playing.model, "dealt", session.run) for session in (one, other)]
    assert dealt[0].view(1) == dealt[1].view(1)
    assert dealt[0].journal != dealt[1].journal
    assert unlabelled(board_of(one)) == unlabelled(board_of(other))
    one.set(0, "retreat")
    other.set(0, "retreat")
    assert unlabelled(board_of(one)) == unlabelled(board_of(other))


def test_board_hides_secrets_even_if_the_match_exposes_them() -> None:
    """The scene includes a preview and a verdict that the general must not see."""
    scenes: list[Snapshot] = []
    for text in TWINS["four tents"]:
        session = of_text(text)
        scene = previewed(session)
        told = session.run.finish_honestly()
        scenes.append(replace(scene, preview=told, holds=True, why=f"{text.count('traitor')} secrets"))
    left, right = (unlabelled(board(scene)) for scene in scenes)
    assert left == right
    assert not any("secret" in text for text in strings(left))


def test_the_other_camps_are_unknown() -> None:
    session = opened_earlier("three-tents")
    field = panel(board_of(session), "field").body
    assert isinstance(field, Field)
    assert [(camp.kind, camp.mine, camp.order) for camp in field.camps] == [
        ("unknown", False, ""),
        ("loyal", True, ""),
        ("unknown", False, ""),
    ]
    timeline = panel(board_of(session), "timeline").body
    assert isinstance(timeline, Timeline)
    assert {1} <= set.intersection(*({arrow.sender, arrow.receiver} for arrow in timeline.arrows))
    assert timeline.marks == ("", "you", "")


def test_missing_letter_is_shown_as_silence() -> None:
    session = of_text(army(3, [2], say(2, [0], 1, "silence")))
    inbox = rows(board_of(session), "inbox")
    assert inbox.rows[1].cells == ("round 2", "from L2", "silence")
    assert inbox.rows[1].why == "No letter had arrived by the end of the round."
    assert not any("L2" in text for text in events(board_of(session)) if "told you" in text)
    assert table(board_of(session), "votes") == ["from C ATTACK", "from L2 RETREAT", "ATTACK 1", "RETREAT 1"]


def test_suspects_panel_with_four_generals() -> None:
    session = of_text(army(4, [2], L2_LIES))
    assert cells(board_of(session), "suspects") == [("C",), ("L2",), ("L3",)]
    assert reasons(session) == [
        ("ATTACK", "obey what the commander told me"),
        ("RETREAT", "believe L2"),
    ]
    assert "suspects" not in ids(board_of(opened("the-order")))


def test_decision_options_show_their_reasons() -> None:
    lies = ", ".join((say(0, [], 2, "retreat"), say(0, [], 3, "retreat")))
    session = of_text(army(4, [0], lies))
    assert reasons(session) == [
        ("ATTACK", "obey what the commander told me"),
        ("RETREAT", "the notes outvote it, 2 to 1"),
    ]


def test_dealt_run_does_not_affect_the_board() -> None:
    session = opened_earlier("three-tents")
    task: Any = session.playing.model
    assert isinstance(task, Dawn)
    dealt: Run[Any] = task.dealt
    assert isinstance(dealt.model.machine, OralMessages)
    assert dealt.now.decisions[1] == "retreat"
    timeline = panel(board_of(session), "timeline").body
    assert isinstance(timeline, Timeline)
    assert timeline.decisions == ("", "", "")
    assert isinstance(session.playing, PlayableStage)
