"""A page's goals and other code are checked as protocols are."""

import pytest

from levels.format.io.errors import LevelErrors
from levels.typed.rulings import rule
from tests.levels.typed.doorbell import doorbell, judged

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("short_attacks")]


@pytest.mark.parametrize(
    ("never", "safe", "unsafe"),
    [
        ("any(not isinstance(x, int) for x in Bruno.note)", "1", "'one'"),
        ("any(a != b for a, b in Bruno.note)", "(1, 1)", "(1, 2)"),
        ("any(x.get('k') is None for x in Bruno.note)", "{'k': 1}", "{}"),
        ("any(x.items() - {'k': 1}.items() for x in Bruno.note)", "{'k': 1}", "{'k': 2}"),
        ("max(Bruno.note, key=lambda x: -x, default=0) < 0", "1", "-1"),
        ("next(Bruno.note, 0) == 2", "1", "2"),
        ("any(tuple(x)[0] == 1 for x in Bruno.note)", "{3: 0, 2: 0}", "{2: 0, 1: 0}"),
    ],
)
def test_a_goal_can_use_the_expressions_of_a_protocol(never, safe, unsafe):
    rulings = [
        judged(f"host, on start():\n    note({e})", never=never, at_the_end="False") for e in (safe, unsafe)
    ]
    assert [each.verdict.holds for each in rulings] == [True, False]


@pytest.mark.parametrize(
    ("never", "advice"),
    [
        ("Bruno.note.pop()", "cannot change a value with .pop"),
        ("str(Bruno.note) == '1'", "cannot tell True from 1"),
        ("isinstance(Bruno.note, bool)", "cannot tell True from 1"),
        ("Bruno.notes", "did you mean “note”?"),
        ("Brunno.note", "did you mean “Bruno”?"),
        ("len(Bruno.note) / 2", "write //"),
    ],
)
def test_a_mistake_in_a_goal_gets_advice(never, advice):
    with pytest.raises(LevelErrors) as errors:
        doorbell(never=never)
    assert advice in str(errors.value)


def test_code_that_cannot_see_processes_is_told_what_it_can_read():
    with pytest.raises(LevelErrors, match=r"only a goal can read \.name: here, use Anna, Bruno"):
        doorbell(page='constants = { FIRST = "Anna.name" }')


def test_a_constant_can_be_a_dictionary():
    page = """constants = { PRICES = "{'tea': 2}" }"""
    assert judged(
        "host, on start():\n    assert PRICES['tea'] == 2", page=page, at_the_end="False"
    ).verdict.holds


def test_an_author_is_told_where_others_comes_from():
    assert "under “knows”" in str(rule(doorbell(), "host, on start():\n    note(OTHERS)").mistake)
