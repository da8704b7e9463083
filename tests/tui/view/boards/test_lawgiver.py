"""The lawgiver's board: the law, the chosen world and the laws already broken."""

from levels.session.level_session import LevelSession
from tests.tui.view.boards.reading import cells, events, grid, ids, opened, panel, rows, table
from tui.view.game_board import board_of
from tui.view.panels.field import Field
from tui.view.panels.timeline import Timeline


def strike(match: LevelSession, law: str, traitor: str, first: str, second: str) -> None:
    words = {"A": "attack", "R": "retreat"}
    for place, letter in enumerate(law):
        match.set(place, words[letter])
    for place, label in ((8, traitor), (9, words[first]), (10, words[second])):
        match.set(place, label)


def test_the_forge_before_the_first_strike() -> None:
    match = opened("rule-forge")
    made = board_of(match)
    assert ids(made) == ["law", "world", "fallen", "goal", "field", "timeline", "chronicle"]
    assert grid(made, "law").columns == ("other says", "L1 does", "L2 does")
    assert table(made, "law") == ["A A A A", "A R R R", "R A R R", "R R R R"]
    assert [cell.place for row in grid(made, "law").rows for cell in row.cells] == [
        None, 0, 4, None, 1, 5, None, 2, 6, None, 3, 7,
    ]  # fmt: skip
    assert made.header.spent == "standing 256 of 256"
    assert made.act == ""  # this world breaks nothing yet: enter would be refused
    assert made.status == "This law survives that world. Change the world until the law breaks."


def test_forge_after_one_strike_matches_the_mockup() -> None:
    match = opened("rule-forge")
    strike(match, "ARRRARRR", "L2", "A", "R")
    assert cells(board_of(match), "world") == [
        ("traitor", "L2"),
        ("C tells both", "ATTACK"),
        ("he says C said", "RETREAT"),
    ]
    outcome = [line.text for line in rows(board_of(match), "world").below]
    assert outcome == ["L1 sees A, R: retreats.", "L1 disobeys C: this breaks it."]
    match.dispatch()
    assert board_of(match).header.spent == "standing 128 of 256"
    assert board_of(match).status == "World 1 already breaks this law. Change the law so that it survives."
    assert table(board_of(match), "law")[1] == "A R R× R"
    strike(match, "AARRAARR", "C", "A", "R")
    made = board_of(match)
    assert table(made, "law") == ["A A A A", "A R A! A", "R A R R", "R R R R"]
    assert [line.text for line in grid(made, "law").below] == [
        "This law: each obeys C.",
        "! settled by world 1.",
    ]
    outcome = [line.text for line in rows(made, "world").below]
    assert outcome == ["L1 sees A, R: attacks.", "L2 sees R, A: retreats.", "They split: this breaks it."]
    assert cells(made, "fallen") == [
        ("world 1", "L2 lies: order A, he says R", "majority, ties retreat", "128"),
        ("world 2", "C lies: A to L1, R to L2", "not used yet", "?"),
    ]
    assert rows(made, "fallen").meter == (128, 256)
    free, fixed = grid(made, "law").rows[2].cells[2], grid(made, "law").rows[1].cells[1]
    assert free.why == "If C says RETREAT and L1 says ATTACK, L2 retreats. Space changes that."
    assert fixed.why == "If C says ATTACK and L2 says RETREAT, L1 attacks. World 1 requires ATTACK."
    assert made.status == "Enter strikes down every law that this world breaks."


def test_three_worlds_break_every_law_and_end_the_level() -> None:
    match = opened("rule-forge")
    strike(match, "ARRRARRR", "L2", "A", "R")
    match.dispatch()
    strike(match, "AARRAARR", "C", "A", "R")
    match.dispatch()
    strike(match, "AARRAAAR", "L1", "R", "A")
    match.dispatch()
    assert match.status == "won"
    made = board_of(match)
    assert rows(made, "fallen").meter == (256, 256)
    assert [row[-1] for row in cells(made, "fallen")] == ["128", "64", "64"]
    assert events(made) == [
        "world 1: L2 lies: order A, he says R. 128 laws fell.",
        "world 2: C lies: A to L1, R to L2. 64 laws fell.",
        "world 3: L1 lies: order R, he says A. 64 laws fell.",
    ]
    assert made.letters == ()


def test_chosen_world_is_shown_on_the_map_under_the_drafted_law() -> None:
    match = opened("rule-forge")
    strike(match, "AARRAARR", "C", "A", "R")
    field = panel(board_of(match), "field").body
    assert isinstance(field, Field)
    assert [(camp.kind, camp.order) for camp in field.camps] == [
        ("traitor", ""),
        ("loyal", "ATTACK"),
        ("loyal", "RETREAT"),
    ]
    assert [(r.sender, r.receiver, r.order, r.lie) for r in field.roads] == [
        (0, 1, "ATTACK", False),
        (0, 2, "RETREAT", True),
        (1, 2, "ATTACK", False),
        (2, 1, "RETREAT", False),
    ]
    timeline = panel(board_of(match), "timeline").body
    assert isinstance(timeline, Timeline)
    assert timeline.decisions == ("", "attack", "retreat")
