"""The traitor's board: the outbox with its lies, the live votes, what is sealed."""

import pytest

from tests.levels.stages import at_stage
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
    table,
)
from tui.view.draw.field import Field
from tui.view.draw.goal import Goal
from tui.view.draw.timeline import Timeline
from tui.view.game_board import board_of

SEVEN = """\
format = 1
id = "seven-tents"
title = "Seven tents"
source = "slides 19-24"
idea = "A traitor who is believed by half the army needs no more friends."
theorem = "Theorem 1"
[scenario]
protocol = "oral-messages"
generals = 7
depth = 1
order = "attack"
traitors = [0, 6]
[player]
role = "traitor"
seats = [0, 6]
[goal]
break = "agreement"
measure = "lies"
par = 3
[claim]
asks = "sure-votes"
inside = 1
[text]
before = "You are C and L6."
won = "Three lies."
"""
TWO_LIARS = SEVEN.replace("[0, 6]", "[5, 6]")
VECTORS = (
    SEVEN.replace('protocol = "oral-messages"', 'protocol = "interactive-consistency"')
    .replace("[0, 6]", "[6]")
    .replace('[claim]\nasks = "sure-votes"\ninside = 1\n', "")
)


@pytest.mark.usefixtures("forecast")
def test_seven_tents_matches_the_mockup() -> None:
    session = of_text(SEVEN)
    assert cells(board_of(session), "dispatches")[0] == ("to L1", "ATTACK")
    assert panel(board_of(session), "dispatches").title == "Outbox of C, round 1 of 2"
    session.set(3, "retreat")
    session.set(4, "retreat")
    session.dispatch()
    session.set(0, "retreat")
    made = board_of(session)
    assert ids(made) == [
        "dispatches",
        "votes",
        "goal",
        "inbox",
        "field",
        "timeline",
        "chronicle",
        "messages",
        "outcome",
    ]
    assert panel(made, "dispatches").title == "Outbox of L6, round 2 of 2"
    outbox = rows(made, "dispatches")
    assert cells(made, "dispatches") == [
        ("to L1", "“C said”", "RETREAT"),
        *((f"to L{i}", "“C said”", "ATTACK") for i in range(2, 6)),
    ]
    assert [row.lie for row in outbox.rows] == [True, False, False, False, False]
    assert [row.value for row in outbox.rows] == ["retreat"] + ["attack"] * 4
    assert outbox.rows[0].why == "L6, to L1: RETREAT is a lie (C told L6 ATTACK)."
    assert outbox.rows[1].why == "L6, to L2: ATTACK is what L6 was told."
    assert [line.text for line in outbox.above] == ["heard from C: A    honest: A to all"]
    assert [line.text for line in outbox.below] == [
        "Round 1, sent by C:",
        "L1 A  L2 A  L3 A  L4 R (a lie)  L5 R (a lie)  L6 A",
    ]
    assert table(made, "votes") == [
        "from C A A A R† R†",
        "from L1  A A A A",
        "from L2 A  A A A",
        "from L3 A A  A A",
        "from L4 R R R  R",
        "from L5 R R R R",
        "from L6 R† A A A A",
        "ATTACK 3 4 4 4 4",
        "RETREAT 3 2 2 2 2",
        "decides R A A A A",
    ]
    assert [line.text for line in grid(made, "votes").below] == [
        "C gives different orders.",
        "L6 lies to L1.",
        "A is ATTACK, R is RETREAT.",
    ]
    goal = panel(made, "goal").body
    assert isinstance(goal, Goal)
    assert (goal.holds, goal.why) == (True, "L2 attacks, L1 retreats")
    assert goal.facts == (
        ("lies", "3"),
        ("validity", "does not apply: the commander is a traitor"),
    )
    assert made.header.seat == "you: C and L6, traitors"
    assert (made.header.clock, made.header.spent, made.header.par) == ("round 2 of 2", "lies 3", "")
    assert made.status == "L6 writes five letters. Choose what to say, then press enter to send."
    assert [key.key for key in made.letters] == ["a", "r", "s"]


@pytest.mark.usefixtures("forecast")
def test_drafts_are_drawn_as_drafts_and_not_logged() -> None:
    session = of_text(SEVEN)
    session.set(0, "retreat")
    session.set(1, "silence")
    assert events(board_of(session)) == ["round 1: C's true order is ATTACK."]
    field = panel(board_of(session), "field").body
    assert isinstance(field, Field)
    assert [(r.sender, r.receiver, r.order, r.state, r.lie) for r in field.roads] == [
        (0, 2, "", "silent", True),
        (0, 1, "RETREAT", "draft", True),
        *((0, i, "ATTACK", "draft", False) for i in range(3, 7)),
    ]
    session.dispatch()
    assert events(board_of(session))[1:4] == [
        "round 1: C told L1 to RETREAT: a lie, since the order was ATTACK.",
        "round 1: C told L2 nothing: a lie, since the order was ATTACK.",
        "round 1: C told L3, L4, L5 and L6 to ATTACK.",
    ]


def test_silence_shows_how_it_will_be_interpreted() -> None:
    session = of_text(SEVEN)
    session.set(1, "silence")
    row = rows(board_of(session), "dispatches").rows[1]
    assert row.why == "C, to L2: silence, but he should have written ATTACK; L2 will treat it as RETREAT."
    assert row.cells == ("to L2", "silence")


def test_two_seats_sending_in_one_round_form_two_groups() -> None:
    session = of_text(TWO_LIARS)
    outbox = rows(board_of(session), "dispatches")
    assert panel(board_of(session), "dispatches").title == "Outbox, round 2 of 2"
    assert [row.cells for row in outbox.rows if row.place is None] == [("L5 writes",), ("L6 writes",)]
    assert [row.place for row in outbox.rows if row.place is not None] == list(range(10))
    assert board_of(session).status.startswith("L5 and L6 write ten letters.")


def test_letters_are_shown_as_sent_after_the_game_ends() -> None:
    session = of_text(SEVEN)
    session.dispatch()
    session.set(0, "retreat")
    session.dispatch()
    outbox = rows(board_of(session), "dispatches")
    assert session.status == "lost"
    assert {row.state for row in outbox.rows} == {"sealed"}
    assert outbox.rows[0].why == "This letter was already sent; u goes back to it."
    assert cells(board_of(session), "dispatches")[0] == ("to L1", "“C said”", "RETREAT")
    assert board_of(session).letters == ()
    assert events(board_of(session))[-1] == "dawn: L1, L2, L3, L4 and L5 attack."


@pytest.mark.usefixtures("forecast")
@pytest.mark.usefixtures("number_claims")
def test_claim_locks_the_unsent_letters() -> None:
    session = opened("another-round")
    session.set(0, "retreat")
    session.claim()
    session.argue(5)
    assert session.status == "won"
    outbox = rows(board_of(session), "dispatches")
    assert {row.place for row in outbox.rows} == {None}
    assert outbox.rows[0].why == "The run is over: this letter can no longer be changed."


def test_tent_is_chosen_first() -> None:
    session = opened_earlier("retreat-to-be-safe")
    made = board_of(session)
    assert ids(made) == ["seat", "votes", "goal", "field", "timeline", "chronicle", "messages", "outcome"]
    assert cells(made, "seat") == [
        ("C", "the commander, who gives the order"),
        ("L1", "a lieutenant, who passes it on"),
        ("L2", "a lieutenant, who passes it on"),
    ]
    assert made.header.seat == "you: the traitor"
    assert made.act == ""
    session.set(0, "L1")
    assert [row.chosen for row in rows(board_of(session), "seat").rows] == [False, True, False]
    session.dispatch()
    assert table(board_of(session), "votes") == ["from C ATTACK", "from L1 ATTACK"]
    assert board_of(session).header.seat == "you: L1, traitor"
    assert cells(board_of(session), "dispatches") == [("to L2", "“C said”", "ATTACK")]
    assert events(board_of(session))[0] == ": You took L1's tent."


@pytest.mark.usefixtures("forecast")
def test_lies_about_a_loyal_note_are_outvoted_with_an_extra_round() -> None:
    session = at_stage("another-round", 2)
    session.dispatch()
    outbox = rows(board_of(session), "dispatches")
    assert len(outbox.choices()) == 40
    assert outbox.rows[1].cells == ("to L2", "“L1: C said”", "ATTACK")
    assert outbox.rows[-1].cells == ("to L4", "“L5: C said”", "RETREAT")
    assert outbox.above[0].text == "L5 heard: L1 A  L2 R  L3 A  L4 A  L6 A"
    for place in range(4):
        session.set(place, "retreat")
    assert outbox.rows[1].why == "L5, to L2: ATTACK is what L5 was told."
    lying = rows(board_of(session), "dispatches").rows[1]
    assert lying.why == "L5, to L2: RETREAT is a lie (L1 told L5 ATTACK)."
    assert table(board_of(session), "votes") == [
        "from C A R† A A",
        "from L1  A A A",
        "from L2 R  R R",
        "from L3 A A  A",
        "from L4 A A A",
        "from L5 R R R R",
        "from L6 A A A A",
        "ATTACK 4 4 4 4",
        "RETREAT 2 2 2 2",
        "decides A A A A",
    ]
    legend = [line.text for line in grid(board_of(session), "votes").below]
    assert legend[-1] == "Each lieutenant's vote is the majority of all reports about him."


@pytest.mark.usefixtures("forecast")
def test_reports_are_listed_under_a_vote_if_there_are_few() -> None:
    session = opened("ask-them-twice")
    session.set(0, "retreat")
    session.dispatch()
    session.set(1, "retreat")
    assert table(board_of(session), "votes") == [
        "from C ATTACK ATTACK",
        "from L1  ATTACK",
        "reports  A A",
        "from L2 RETREAT",
        "reports A R",
        "from L3 RETREAT† RETREAT",
        "reports R A R A",
        "ATTACK 1 2",
        "RETREAT 2 1",
        "decides RETREAT ATTACK",
    ]
    choices = grid(board_of(session), "votes").choices()
    assert choices[3, 0].why == "L1 has two reports on what C told L2: 1 ATTACK, 1 RETREAT."


@pytest.mark.usefixtures("forecast")
def test_three_all_splits_the_army_from_the_swing_seat() -> None:
    session = at_stage("three-all", 2)
    session.set(0, "L3")
    session.dispatch()
    for place in (3, 4, 5):
        session.set(place, "attack")
    assert table(board_of(session), "votes") == [
        "from C A A A R† R† R†",
        "from L1  A A A A A",
        "from L2 A  A A A A",
        "from L3 R R R A† A† A†",
        "from L4 A A  A A A",
        "from L5 R R R  R R",
        "from L6 R R R R  R",
        "from L7 R R R R R",
        "ATTACK 3 3 3 4 4 4",
        "RETREAT 4 4 4 3 3 3",
        "decides R R R A A A",
    ]


@pytest.mark.usefixtures("forecast")
def test_multiple_notes_on_one_link_are_summarised() -> None:
    session = opened_earlier("another-round")
    session.dispatch()
    timeline = panel(board_of(session), "timeline").body
    assert isinstance(timeline, Timeline)
    assert timeline.columns == ("round 1", "round 2", "round 3")
    third = [arrow for arrow in timeline.arrows if arrow.column == 2]
    assert len(third) == 42
    assert {arrow.order for arrow in third} == {"notes"}
    assert timeline.marks == ("traitor", "traitor", "", "", "", "", "", "")
    assert timeline.now == 2
    session.set(0, "retreat")
    session.dispatch()
    told = [text for text in events(board_of(session)) if text.startswith("round 3: L1 told L3")]
    assert told == ["round 3: L1 told L3 what he had heard: L2 R (a lie), L4 A, L5 R, L6 R, L7 R."]
    honest = "round 3: L2 told all the others what he had heard: L1 A, L3 A, L4 A, L5 R, L6 R, L7 R."
    assert honest in events(board_of(session))


@pytest.mark.usefixtures("forecast")
def test_votes_show_the_vector_when_everyone_has_an_input() -> None:
    session = of_text(VECTORS)
    made = board_of(session)
    assert [row.cells[0].text for row in grid(made, "votes").rows] == [*"AAAAAAA", "7", "0", "A"]
    session.set(0, "retreat")
    assert rows(board_of(session), "dispatches").rows[0].lie


def test_before_a_tent_is_chosen_nobody_holds_an_order() -> None:
    session = opened("all-the-kings")
    assert [line.split() for line in table(board_of(session), "facts")] == [
        [f"G{n}", *"–––"] for n in range(1, 5)
    ]
    session.set(0, "G2")
    session.dispatch()
    assert all("ATTACK" in line for line in table(board_of(session), "facts"))
