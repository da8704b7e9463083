"""Code does the same in JavaScript as in Python: the same lines, values, errors and work."""

import re
from random import Random

import pytest

from engine.simulator.translation.program import translated
from tests.engine.language import programs, student_programs
from tests.engine.language.harness import protocol
from tests.engine.language.parse.fuzz_helpers import FIRST, GROWTH
from tests.engine.language.parse.language_helpers import HABITS, HELPERS, MEMORY, STATEMENTS, WITH_HELPERS
from tests.engine.language.run.compiler_helpers import DEEP, OTHER_CODE
from tests.engine.language.run.sharing_helpers import SHARED
from tests.engine.simulator.same_code_helpers import compare, machine_for
from tests.soak import soak, times_scale

pytestmark = pytest.mark.slow

TOP = f"on PING(value):\n    x = value\n{HELPERS}"


@pytest.mark.parametrize("part", range(4))
def test_habits_and_mistakes(part):
    codes = [*HABITS, *WITH_HELPERS, *STATEMENTS, *OTHER_CODE, *SHARED][part::4]
    assert compare(protocol(MEMORY, code, top=TOP) for code in codes) > len(codes) / 2


def chunks(total):
    return [range(8), *(soak(range(start, start + 250)) for start in range(8, times_scale(total), 250))]


@pytest.mark.parametrize("seeds", chunks(500), ids=str)
def test_random_programs(seeds):
    assert compare(protocol(*programs.program(seed, has_stars=seed % 2)) for seed in seeds) == len(seeds)


@pytest.mark.parametrize("seeds", chunks(750), ids=str)
def test_programs_in_the_style_of_a_student(seeds):
    assert compare(protocol(*student_programs.program(seed)) for seed in seeds) == len(seeds)


@pytest.mark.parametrize("seeds", chunks(250), ids=str)
def test_programs_with_match_classes_and_collections(seeds):
    assert compare(protocol(*student_programs.program(seed, modern=True)) for seed in seeds) == len(seeds)


@pytest.mark.parametrize("seeds", chunks(250), ids=str)
def test_values_that_grow(seeds):
    def text(random):
        loop = "for _ in range(12):\n    " + "\n".join(random.choices(GROWTH, k=2)).replace("\n", "\n    ")
        return protocol(f"x = {random.choice(FIRST)}; y = {random.choice(FIRST)}", loop, top="on PING(value):")

    assert compare(texts := set(map(text, map(Random, seeds)))) == len(texts)


ODD = [
    "None", "True", "False", "0", "1", "-3", "7", "1000000000", "''", "'ab'", "'12'", "[]", "[1, True]",
    "[2, 'a']", "[[1], [0, 2]]", "[(1, 2)]", "set()", "{1, 'a'}", "{True}", "{}", "{1: 2, 'a': None}",
]  # fmt: skip
OPERATIONS = {
    "x = a # b": "+ - * // % & | ^ ** << >> < <= == in is",
    "x = a; x #= b": "+ - * | ** <<",
    "x = #(a)": "abs all any bool dict int len list max min reversed set sorted str sum",
    "x = #(a, b)": "count enumerate int max range sum zip",
    "x = a; n = x.#(b)": "add append count difference discard extend get index intersection isdisjoint "
    "issubset issuperset pop remove setdefault symmetric_difference union update",
    "x = a; n = x.#()": "clear copy items keys pop reverse sort values",
    "x = #": "-a ~a a[b] a[b:c] a[::b] {a,b,c} sorted([a,b,c]) range(a,b,c) f'{a}' [*a,*b]",
    "x = a; #": "x[b]=c x[b:]=c x.insert(b,c) x,*n=a",
}
FORMS = [form.replace("#", each) for form, own in OPERATIONS.items() for each in own.split()]


@pytest.mark.parametrize(
    "seeds", [range(60), soak(range(60, 1_500)), soak(range(1_500, times_scale(3_000)))], ids=str
)
def test_every_operation_with_odd_values(seeds):
    """`str` in the timer makes True differ from 1 in the comparison."""

    def text(random):
        code = random.choice(FORMS)
        values = "; ".join(f"{name} = {random.choice(ODD)}" for name in "abc")
        return protocol(f"x = 0; n = 0; {values}", code, "n = str(1)")

    assert compare(texts := set(map(text, map(Random, seeds)))) == len(texts)


@pytest.mark.soak
def test_deeply_nested_code():
    assert compare(protocol("x = 1", code(depth)) for code in DEEP.values() for depth in (20, 40)) >= len(DEEP)


def test_no_name_or_string_of_the_player_is_in_the_generated_code():
    code = """\
        mine_a, mine_b = helper_mine("'); mine(", mine_p=7), {"mine": [k_mine for k_mine in mine_l]}
        for mine_k in sorted(mine_b, key=lambda mine_x: mine_x):
            mine_own = mine_l
            mine_own.append(f"mine {mine_k}")
            mine_l = MINE_EMPTY
            send(OTHERS, MINE, mine_a)
    """
    top = "MINE_EMPTY = []\ndef helper_mine(mine_o, mine_p): return mine_o, mine_p\non MINE(mine_v): pass"
    generated = translated(machine_for(protocol("mine_l = []", code, top=top))).data["code"]
    assert "cells.load" in generated
    assert not re.search("(?i)mine|OTHERS|Anna|willing|refuse", generated)
