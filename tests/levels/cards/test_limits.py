"""No orders can hang the game, or fill the memory."""

import subprocess
import sys
from pathlib import Path

import pytest

from engine.language.parse.syntax import (
    CodeError,
    Vocabulary,
    parse_expression,
    parse_statements,
    parse_template,
)
from engine.language.run.interpreter import Meter, evaluate, execute, fill
from engine.language.setup import Handlers
from levels.cards.explain.diagnosis import explain
from levels.cards.text.file import text_of
from levels.cards.text.program import check
from levels.format.campaign import shipped
from levels.format.io.errors import LevelErrors
from levels.format.orders.stages import nights_of
from tests.levels.cards.examples import supper
from tests.soak import times_scale

WORDS = Vocabulary({"me"}, variables={"x", "y"}, messages={"PING": ("value",)})


@pytest.mark.soak
@pytest.mark.skipif(sys.platform != "linux", reason="only Linux enforces a limit on memory")
@pytest.mark.parametrize(
    ("first", "count", "states"), [(0, 20, 300), (100, times_scale(80), 2_000), (120, times_scale(30), 240_000)]
)
def test_values_that_grow_for_ever_end_in_a_result_within_the_caps(first, count, states):
    command = [
        sys.executable,
        "-m",
        "tests.levels.cards.growing",
        str(first),
        str(count),
        str(states),
    ]
    done = subprocess.run(command, cwd=Path(__file__).parents[3], capture_output=True, text=True, check=False)
    last = done.stdout.splitlines()[-1]
    assert done.returncode == 0, last + done.stderr
    assert {"refused", "fails"} <= set(last.split()) <= {"refused", "fails", "holds", "undecided"}


def work(source, size):
    """The operations that code takes if x and y have this many items, two levels down."""
    meter, value = Meter(), frozenset([tuple(range(size))])
    names = {"me": "Anna", "x": value, "y": (value,)}
    if "{" in source:
        fill(parse_template(source, WORDS), names, meter)
    else:
        execute(parse_statements(source, WORDS), names, meter)
    return meter.used


@pytest.mark.parametrize(
    "source",
    [
        "x = x == x",
        "x = y < y",
        "x = x in y",
        "x = 1 in y",
        "x = x - x",
        "x = count(y, 1)",
        "x = len(x)",
        "x = [1 for each in x]",
        "send(me, PING, value=x)",
        "send(x, PING, value=1)",
        "printed: {y}",
    ],
)
def test_work_is_charged_by_the_size_of_nested_values(source):
    assert work(source, 180) - work(source, 20) >= 20


def test_a_statement_without_expressions_is_charged():
    assert work("start_timer()\n" * 50, 1) == 50


def test_deep_sets_are_refused_and_deep_tuples_are_sorted_and_printed():
    names = {"x": -1, "y": -2}
    for _ in range(8):
        execute(nest := parse_statements("x = {x}; y = {y}", WORDS), names)
    with pytest.raises(CodeError, match="nested more than 8 deep"):
        execute(nest, names)
    names = {"x": -1, "y": -2}
    for _ in range(95):
        execute(parse_statements("x = (x,); y = (y,)", WORDS), names)
    names["x"] = evaluate(parse_expression("{x, y}", WORDS), names)
    assert fill(parse_template("{x}", WORDS), names) == "-2, -1"


@pytest.mark.soak
def test_the_diagnoses_of_a_run_share_a_limit():
    costly = (
        "[[diagnosis]]\ngoal = ['worried']\nsays = 'No.'\nwhen = '[1 for a in \"%s\" for b in \"%s\" if 0]'\n"
    )
    night = nights_of(supper("[[diagnosis]]", (costly % ("a" * 90, "b" * 90)) * 60 + "[[diagnosis]]"))[0]
    attack = night.verdict(night.opening(Handlers())).attack
    assert "too much work" in explain(night, attack).cause


@pytest.mark.parametrize("undo", ["opened += -1", "change = -1; opened += change", "opened |= -2"])
def test_what_has_happened_cannot_be_taken_back(undo):
    text = f"""\
keeper, memory:
    change = 0
keeper, on OPEN:
    opened += 1
    if Caesar not in seals: {undo}
commander, on start:
    send((GATE, Spy), OPEN, text='', seals=(me,))
    start_timer()
"""
    with pytest.raises(LevelErrors, match=r"orders.txt:5:5: “opened” records what has happened"):
        check(shipped().level("open-sesame"), text_of(text, "orders.txt"), 1)
