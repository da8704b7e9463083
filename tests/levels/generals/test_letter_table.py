"""Showing a day with many letters as a table."""

from tests.tui.view.generals.panels.reading import grid, opened_earlier
from tui.view.draw.body import Row
from tui.view.game_board import board_of
from tui.view.stage.messages import table

NAMES = ("Anna", "Bruno", "Dora")


def letter(number: str, sender: str, reader: str, words: str, fate: str = "arrives", lie: bool = False) -> Row:
    return Row((number, sender, reader, words, fate), 0, lie=lie, keys=(("x", f"delay {number}"),))


def test_identical_messages_to_several_receivers_share_a_row() -> None:
    body = table(
        [
            letter("1", "Anna", "Bruno", "go", "late"),
            letter("2", "Anna", "Dora", "go"),
            letter("3", "Anna", "Bruno", "go"),
            letter("4", "Anna", "Dora", "stay", lie=True),
            Row(("", "Bruno", "", "waits no longer", ""), 0),
            letter("5", "Dora", "", "rests"),
        ],
        NAMES,
    )
    assert [(row.label, *(cell.text for cell in row.cells), row.note) for row in body.rows] == [
        ("Anna to", "", "late", "2", "go"),
        ("Anna to", "", "3", "", "go"),
        ("Anna to", "", "", "4", "stay (a lie)"),
        ("Bruno", "", "", "", "waits no longer"),
        ("Dora", "", "", "5", "rests"),
    ]
    assert {place: row.keys for place, row in body.choices().items()} == {
        (0, 1): (("x", "delay 1"),),
        (0, 2): (("x", "delay 2"),),
        (1, 1): (("x", "delay 3"),),
        (2, 2): (("x", "delay 4"),),
        (4, 2): (("x", "delay 5"),),
    }


def test_many_letters_are_shown_as_a_table() -> None:
    session = opened_earlier("change-of-view")
    rows = grid(board_of(session), "day").rows
    assert len(rows) == 8
    assert [cell.text for cell in rows[0].cells] == ["", "1", "2", "3"]
    (key, label), *_ = grid(board_of(session), "day").choices()[0, 2].keys
    session.set(0, label)
    session.dispatch()
    assert key == "z"
    assert [cell.text for cell in grid(board_of(session), "day").rows[0].cells] == ["", "1", "late", "3"]


def test_a_lost_day_says_who_asked_for_another_leader() -> None:
    session = opened_earlier("change-of-view")
    for label in ("delay 1", "end the day"):
        session.set(0, label)
        session.dispatch()
    assert session.status == "lost"
    assert session.debrief.why == "Only Bruno asked for another leader."
