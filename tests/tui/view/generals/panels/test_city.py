"""The city's board: the letters and their fates, the ladder, dawn."""

import pytest

from tests.tui.view.generals.panels.reading import (
    cells,
    events,
    ids,
    of_text,
    opened,
    opened_earlier,
    panel,
    rows,
)
from tui.view.draw.goal import Goal
from tui.view.draw.pair import Ladder
from tui.view.draw.timeline import Timeline
from tui.view.game_board import board_of
from tui.view.snapshot_board import board

FATES = ["arrived", "arrived", "arrived", "at the gate", "not yet sent"]

PLAN = """\
format = 1
id = "a-plan"
title = "A plan"
source = "slide 5"
idea = "Many at once."
theorem = "Two generals"
[scenario]
protocol = "act-on-acknowledgement"
copies = 3
acks = 2
order = "attack"
captures = 4
[player]
role = "city"
[goal]
break = "agreement"
measure = "captures"
[text]
before = "You are the city."
won = "So it went."
"""


def test_five_letters_with_the_fourth_at_the_gate() -> None:
    session = opened_earlier("last-word")
    for label in ("let through",) * 3 + ("capture",):
        session.set(0, label)
        session.dispatch()
    session.next_stage()
    for _ in range(3):
        session.set(0, "let through")
        session.dispatch()
    made = board_of(session)
    assert ids(made) == [
        "dispatches",
        "knowledge",
        "dawn",
        "goal",
        "field",
        "timeline",
        "chronicle",
        "messages",
        "outcome",
    ]
    title = "Gate: five letters, each sent only if the one before it arrived"
    assert panel(made, "dispatches").title == title
    assert [row[-1] for row in cells(made, "dispatches")] == FATES
    assert cells(made, "dispatches")[3] == ("4", "Narses", "Belisarius", "“Got letter 3”", "at the gate")
    letters = rows(made, "dispatches")
    assert [row.state for row in letters.rows] == ["sealed"] * 3 + ["open", "waiting"]
    assert letters.rows[3].options == ("let through", "capture")
    assert letters.rows[2].why == "Letter 3 already arrived; that cannot be undone."
    assert letters.rows[4].why == "Letter 5 is sent only if letter 4 arrives."
    terms = "Belisarius marches if he gets letter 4.  Narses, if he gets letter 5."
    assert [line.text for line in letters.below] == [terms]
    assert made.status == "Letter 4 is at your gate."
    assert [(key.key, key.label, key.immediate) for key in made.letters] == [
        ("x", "capture", True),
        ("c", "let through", True),
    ]
    assert made.header.seat == "you: the city"
    assert (made.header.clock, made.header.spent) == ("stage 2 of 2", "captures left 1 of 1")


def test_delivered_letter_can_be_revisited() -> None:
    session = opened("last-word")
    session.set(0, "let through")
    session.dispatch()
    assert rows(board_of(session), "dispatches").rows[0].why == "Letter 1 already arrived; u goes back to it."


def test_ladder_gains_a_rung_per_letter_but_never_reaches_common_knowledge() -> None:
    session = opened_earlier("last-word")
    reached = []
    for _ in range(4):
        body = panel(board_of(session), "knowledge").body
        assert isinstance(body, Ladder)
        reached.append([rung.reached for rung in body.rungs])
        session.set(0, "let through")
        session.dispatch()
    assert reached == [[i < done for i in range(4)] + [None] for done in range(4)]
    body = panel(board_of(session), "knowledge").body
    assert isinstance(body, Ladder)
    assert [(rung.text, rung.note) for rung in body.rungs] == [
        ("N knows the plan", "by letter 1"),
        ("B knows 1 arrived", "by letter 2"),
        ("N knows 2 arrived", "by letter 3"),
        ("B knows 3 arrived", "by letter 4"),
        ("common knowledge", "never"),
    ]


def test_ladder_has_one_rung_per_delivered_letter() -> None:
    # The oracle's knowledge, over all runs of the plan, and the count of a chain's letters are the same.
    for taken in range(4):
        session = opened_earlier("last-word")
        for _ in range(taken):
            session.set(0, "let through")
            session.dispatch()
        session.set(0, "capture")
        session.dispatch()
        body = panel(board_of(session), "knowledge").body
        assert isinstance(body, Ladder)
        assert sum(rung.reached is True for rung in body.rungs) == taken
        assert body.rungs[taken].note == f"letter {taken + 1} taken"


@pytest.mark.usefixtures("forecast")
def test_dawn_forecast_assumes_no_more_captures() -> None:
    session = opened_earlier("last-word")
    assert panel(board_of(session), "dawn").title == "Dawn, if no more are taken"
    assert cells(board_of(session), "dawn") == [
        (" ", "stays", "stays", "no battle", " "),
        (" ", "stays", "marches", "one is beaten", " "),
        (" ", "marches", "stays", "one is beaten", " "),
        ("→", "marches", "marches", "city falls", " "),
    ]
    session.set(0, "capture")
    session.dispatch()
    assert panel(board_of(session), "dawn").title == "Dawn"
    assert cells(board_of(session), "dawn")[0] == ("→", "stays", "stays", "no battle", "seen")
    fates = [row[-1] for row in cells(board_of(session), "dispatches")]
    assert fates == ["taken", "never sent", "never sent", "never sent"]
    why = rows(board_of(session), "dispatches").rows[1].why
    assert why == "Letter 2 was never sent: letter 1 did not arrive."


def test_results_table_ticks_outcomes_from_any_attempt_or_stage() -> None:
    session = opened_earlier("last-word")

    def met() -> list[str]:
        return [row[3] for row in cells(board_of(session), "dawn") if row[4] == "seen"]

    def play(*labels: str) -> None:
        for label in labels:
            session.set(0, label)
            session.dispatch()

    play("capture")
    session.undo()
    play(*["let through"] * 4)
    assert met() == ["no battle", "city falls"]
    session.undo()
    assert met() == ["no battle", "city falls"]
    play("capture")
    assert session.status == "between"
    session.next_stage()
    assert met() == ["no battle", "one is beaten", "city falls"]
    play(*["let through"] * 4, "capture")
    assert met() == ["no battle", "one is beaten", "one is beaten", "city falls"]
    told = panel(board_of(session), "dawn").body.text()
    assert "Belisarius marches, Narses stays: one is beaten (the current forecast, seen)" in told


def test_capturing_the_last_letter_leaves_one_army_alone() -> None:
    session = opened_earlier("last-word")
    for label in ("let through",) * 3 + ("capture",):
        session.set(0, label)
        session.dispatch()
    assert cells(board_of(session), "dawn")[1] == ("→", "stays", "marches", "one is beaten", "seen")
    goal = panel(board_of(session), "goal").body
    assert isinstance(goal, Goal)
    assert (goal.holds, goal.why) == (True, "Narses marches, Belisarius stays")
    assert goal.facts[0] == ("captures left", "0 of 1")
    assert events(board_of(session))[-4:] == [
        "letter 4: Narses wrote letter 4: “Got letter 3”.",
        "letter 4: Letter 4 was taken at the gate.",
        "dawn: Belisarius stays.",
        "dawn: Narses marches.",
    ]
    timeline = panel(board_of(session), "timeline").body
    assert isinstance(timeline, Timeline)
    assert [arrow.state for arrow in timeline.arrows] == ["sent", "sent", "sent", "captured"]
    assert timeline.decisions == ("retreat", "attack")


def test_identical_letters_share_one_row() -> None:
    session = of_text(PLAN)
    assert cells(board_of(session), "dispatches") == [
        ("1-3", "Belisarius", "Narses", "“March at dawn”", "3 at the gate"),
        ("4-5", "Narses", "Belisarius", "“Got it”", "not yet sent"),
    ]
    row = rows(board_of(session), "dispatches").rows[0]
    assert row.options == ("let through", "capture 1 of 3", "capture 2 of 3", "capture 3 of 3")
    assert board_of(session).status == "Letters 1 to 3 are at your gate."
    assert [(key.key, key.label, key.immediate) for key in board_of(session).letters] == [
        ("x", "capture 3 of 3", False),
        ("c", "let through", False),
    ]
    assert "knowledge" not in ids(board_of(session))
    session.set(0, "capture 2 of 3")
    assert cells(board_of(session), "dispatches")[0][-1] == "capture 2 of 3"
    session.dispatch()
    assert [row[-1] for row in cells(board_of(session), "dispatches")] == ["2 of 3 taken", "2 at the gate"]
    assert "letters 1 to 3: Two of letters 1 to 3 were taken at the gate." in events(board_of(session))
    assert board(session.step.position.snapshot) == board_of(session)
