"""The scribe's board: an exact copy of slide 28, the crosses and a lieutenant's ballot."""

from pathlib import Path

from levels.format.load import load
from levels.format.upgrade.archived_levels import FOLDER
from levels.game.session import LevelSession
from tests.tui.view.generals.panels.reading import cells, events, grid, ids, opened_earlier, panel, rows, table
from tui.view.draw.body import Prose, Row
from tui.view.draw.goal import Goal
from tui.view.draw.timeline import Timeline
from tui.view.game_board import board_of

WHOLE = FOLDER / "columns-of-truth.3a1d86e1b90c8d4d.toml"
"""The level in which every majority was to be filled in."""
BALLOTS = FOLDER / "count-the-notes.b5644b649431f628.toml"
"""The level in which every vote was."""

DEALT = [
    "L1 says . any† any† any† any† any† any† traitor",
    "L2 says A . A A R R R",
    "L3 says A A . A R R R",
    "L4 says A A A . R R R",
    "L5 says R A A A . R R himself",
    "L6 says R A A A R . R",
    "L7 says R A A A R R .",
]
RIGHT = ("tie", "attack", "attack", "attack", "retreat", "retreat", "retreat")


def whole(file: Path) -> LevelSession:
    session = LevelSession(load(file))
    session.bet(0)
    return session


def fill(session: LevelSession, labels: tuple[str, ...]) -> None:
    for place, label in enumerate(labels, 1):
        session.set(place, label)


def column(session: LevelSession) -> tuple[str, list[str]]:
    found = panel(board_of(session), "column")
    assert isinstance(found.body, Prose)
    return found.title, [line.text for line in found.body.lines]


def test_table_matches_slide_28() -> None:
    session = whole(WHOLE)
    made = board_of(session)
    assert ids(made)[:4] == ["table", "column", "crosses", "goal"]
    assert grid(made, "table").columns == ("L1", "L2", "L3", "L4", "L5", "L6", "L7")
    assert table(made, "table") == [*DEALT, "majority _ _ _ _ (R) _ _ (R) his own order", "he does _"]
    majority = grid(made, "table").rows[7]
    assert [cell.place for cell in majority.cells] == [1, 2, 3, 4, None, 5, 6]
    assert majority.cells[0].options == ("attack", "retreat", "tie")
    assert majority.cells[0].why == "What do most reports say about L1?"
    assert majority.cells[4].why == "What the commander told L5 himself: RETREAT. It is his own vote."
    assert grid(made, "table").rows[8].cells[0].place == 7
    assert made.header.seat == "you: the scribe of L5"
    assert made.header.spent == "cells 0 of 7"
    assert [(key.key, key.label, key.place) for key in made.letters] == [
        ("a", "attack", None),
        ("r", "retreat", None),
        ("=", "tie", None),
        ("x", "", 0),
    ]
    assert made.act == ""


def test_table_of_l2_has_a_different_row_but_the_same_majorities() -> None:
    session = whole(WHOLE)
    fill(session, RIGHT)
    session.dispatch()
    session.next_stage()
    lines = table(board_of(session), "table")
    assert lines[1] == "L2 says A . A A R R R himself"
    assert lines[4] == "L5 says R A A A . R R"
    assert lines[7] == "majority _ (A) _ _ _ _ _ (A) his own order"
    fill(session, ("tie", "attack", "attack", "retreat", "retreat", "retreat", "retreat"))
    session.dispatch()
    assert session.status == "won"
    assert table(board_of(session), "table")[7:] == [
        "majority =✓ (A) A✓ A✓ R✓ R✓ R✓ (A) his own order",
        "he does R✓",
    ]


def test_the_first_blank_column_is_listed_beside_the_table() -> None:
    session = whole(WHOLE)
    assert column(session) == (
        "Column L1",
        ["L2 A   L3 A   L4 A   L5 R   L6 R   L7 R"],
    )
    assert board_of(session).status == "Seven cells are still blank."
    session.set(1, "tie")
    assert column(session) == (
        "Column L2",
        ["L1 any   L3 A   L4 A   L5 A   L6 A   L7 A"],
    )
    fill(session, RIGHT)
    assert column(session)[0] == "The bottom row"
    assert board_of(session).status == "Every cell is filled: enter checks them."


def test_x_cycles_the_row_of_crosses_without_changing_a_majority() -> None:
    session = whole(WHOLE)
    seen = []
    for _ in range(4):
        seen.append(table(board_of(session), "table")[0])
        session.set(0, "")
    assert seen == [
        "L1 says . any† any† any† any† any† any† traitor",
        "L1 says . A† A† A† A† A† A† traitor",
        "L1 says . R† R† R† R† R† R† traitor",
        "L1 says . –† –† –† –† –† –† traitor",
    ]
    row = rows(board_of(session), "crosses").rows[0]
    assert isinstance(row, Row)
    assert (row.cells, row.place, row.value) == (("L1's row says", "anything"), 0, "x")
    assert row.options == ("x", "attack", "retreat", "silence")
    fill(session, RIGHT)
    session.set(0, "attack")
    assert not any("3 A" in line.text for line in rows(board_of(session), "crosses").below)
    session.dispatch()
    assert session.status == "between"
    assert "L1 3 A, 3 R    L2 6 A, 0 R" in [line.text for line in rows(board_of(session), "crosses").below]


def test_wrong_cells_stay_marked_until_changed() -> None:
    session = whole(WHOLE)
    fill(session, ("tie", "attack", "attack", "retreat", "retreat", "retreat", "retreat"))
    session.dispatch()
    assert table(board_of(session), "table")[7] == "majority =✓ A✓ A✓ R× (R) R✓ R✓ (R) his own order"
    assert board_of(session).status == "One cell is wrong. Fix the marked cells and check again."
    assert column(session) == ("Column L4", ["L1 any   L2 A   L3 A   L5 A   L6 A   L7 A"])
    assert (
        board_of(session).scene.narration.cause == "The six reports in column L4 have no majority for RETREAT."
    )
    assert events(board_of(session))[-1] == "check 1: One cell was wrong."
    session.set(4, "attack")
    assert table(board_of(session), "table")[7] == "majority =✓ A✓ A✓ A (R) R✓ R✓ (R) his own order"
    session.dispatch()
    assert session.status == "between"
    assert board_of(session).letters == ()
    assert column(session)[1][0] == "L1   3 A, 3 R, of 6: you wrote ="


def test_decision_is_hidden_until_checked() -> None:
    session = whole(WHOLE)
    timeline = panel(board_of(session), "timeline").body
    assert isinstance(timeline, Timeline)
    assert set(timeline.decisions) == {""}
    assert not any(text.startswith("round 3: L1 ") for text in events(board_of(session)))
    assert not any("dawn" in text for text in events(board_of(session)))


def test_the_ballot_of_l1_among_four() -> None:
    session = whole(BALLOTS)
    made = board_of(session)
    assert ids(made) == ["table", "inbox", "goal", "field", "timeline", "chronicle", "messages", "outcome"]
    assert panel(made, "table").title == "L1's three votes"
    assert table(made, "table") == ["votes _ _ _", "he does _"]
    assert cells(made, "inbox") == [
        ("round 1", "from C", "“ATTACK”"),
        ("round 2", "from L2", "“C told me ATTACK”"),
        ("round 2", "from L3", "“C told me RETREAT”"),
    ]
    cell = grid(made, "table").rows[0].cells[0]
    assert cell.why == "L1's own vote: what did the commander tell him?"
    assert [key.key for key in made.letters] == ["a", "r"]
    for place, label in enumerate(("attack", "attack", "retreat")):
        session.set(place, label)
    assert table(board_of(session), "table") == ["votes (A) A R", "he does _"]
    goal = panel(board_of(session), "goal").body
    assert isinstance(goal, Goal)
    assert goal.facts[0] == ("filled", "3 of 4")
    session.set(3, "attack")
    session.dispatch()
    assert session.status == "between"
    session.next_stage()
    assert grid(board_of(session), "table").columns == ("L1", "L2", "L3", "L4", "L5", "L6", "L7")
    assert len(cells(board_of(session), "inbox")) == 7


def test_only_the_deciding_cells_are_asked_for() -> None:
    session = opened_earlier("columns-of-truth")
    assert table(board_of(session), "table")[7:] == ["majority _ A A A (R) R R (R) his own order", "he does _"]
    assert board_of(session).header.spent == "cells 0 of 2"
    # The crosses may say anything: no majority moves.
    for crosses in ("attack", "retreat", "silence"):
        session.set(0, crosses)
        assert table(board_of(session), "table")[7] == "majority _ A A A (R) R R (R) his own order"
    session.set(1, "attack")
    session.set(2, "attack")
    session.dispatch()
    assert session.feedback == "Not yet: 2 cells are wrong."
    session.set(1, "tie")
    session.set(2, "retreat")
    session.dispatch()
    assert session.status == "between"


def test_player_predicts_another_tents_decision() -> None:
    session = opened_earlier("count-the-notes")
    assert table(board_of(session), "table") == ["votes _ A R", "he does _"]
    session.set(0, "attack")
    session.set(1, "attack")
    session.dispatch()
    session.next_stage()
    assert table(board_of(session), "table") == ["votes R A A A (R) R R", "L5 does _", "L2 does _"]
    assert grid(board_of(session), "table").below[0].text == "L1 told L2 ATTACK."
    assert session.step.position.snapshot.sentence == "Say what L5 and L2 will do"
    session.set(0, "retreat")
    session.set(1, "retreat")
    session.dispatch()
    assert session.feedback == "Not yet: 1 cell is wrong."
    assert (
        board_of(session).scene.narration.cause
        == "L2's seven votes, counting his own, have no majority for RETREAT."
    )
    assert board_of(session).scene.exhibit.others == (("attack",) * 4 + ("retreat",) * 3,)
    session.set(1, "attack")
    session.dispatch()
    assert session.status == "won"
