"""Python's shorthands and rarer operators mean the same in Python, in the game and in JavaScript."""

from itertools import product
from random import Random

import pytest

from engine.language.parse.syntax import CodeError
from tests.engine.language.harness import in_python, in_the_game, protocol
from tests.engine.simulator.same_code_helpers import compare
from tests.levels.typed.doorbell import RINGS, judged
from tests.soak import soak

pytestmark = pytest.mark.slow

MEMORY = "x = 5; l = []; d = {'b': 1}"
TOP = """\
def find(wanted):
    for k in (1, 2):
        if k == wanted:
            break
    else:
        return None
    return k
"""
SHORTHANDS = [
    "l = [find(2), find(3), find(1)]",
    "for k in []:\n    break\nelse:\n    x = 1",
    "while x:\n    x -= 1\n    if x == 2:\n        break\nelse:\n    l.append(x)",
    "for k in (1, 2):\n    for j in (1, 2):\n        break\nelse:\n    x = 1",
    "for k in (1, 2, 3):\n    for j in (1,):\n        if j == k:\n            break\n    else:\n        break\n"
    "    l.append(k)\nelse:\n    x = 1",
    "for k in (1, 2):\n    for j in (2,):\n        if j == k: break\n    else:\n        continue\n    x = k",
    "d = dict(a=l, c=x); l.append(1)",
    "d = dict(d, a=2, **{'c': 3})",
    "d.update([('a', 1)], b=x)",
    "x = int('11', base=2) + sum([1], start=x)",
    "[l.append(x) for x in range(x) if x if x != 2]",
    "k = 7\n[l.append((k, j)) for k in (1, 2) for j in range(k)]\nx = k",
    "[([l.append(k) for k in range(k)], l.append(k)) for k in (2, 3)]",
    "{l.append(max([1, k], key=lambda k: -k)) if k else None for k in (0, 2)}",
    "list(d.pop(k) for k in list(d))",
    "l = [[1], [2]]\n[row.append(0) for row in l]",
    "x and l and l.append(1)\nl or l.append(2)",
    "x &= ~(1 << 2); x <<= 3; x **= 2; x >>= 4",
]


@pytest.mark.parametrize("code", SHORTHANDS)
def test_a_shorthand_means_what_it_does_in_python(code):
    assert in_the_game(MEMORY, code, code, TOP) == in_python(MEMORY, code, code, TOP)


def test_shorthands_in_javascript():
    assert compare(protocol(MEMORY, code, code, TOP) for code in SHORTHANDS) == len(SHORTHANDS)


def test_letters_and_deeds_in_shorthands():
    rings = RINGS.replace("send(Bruno, RING)", "_ = [send(each, RING) for each in [Bruno]]")
    assert judged(f"{rings}host, on RING():\n    sender == Anna and open()").verdict.holds


def agree(expressions):
    """Returns how many of them have a value. The game refuses those that Python does, and large numbers."""
    valid = 0
    for each in expressions:
        try:
            value = eval(each)
        except ValueError, TypeError, ZeroDivisionError:
            value = None
        if value is None or isinstance(value, float) or (isinstance(value, int) and abs(value) > 10**9):
            with pytest.raises(CodeError):
                in_the_game("x = 0", f"x = {each}")
        else:
            assert in_the_game("x = 0", f"x = {each}") == {"x": value}, each
            valid += 1
    assert compare(protocol("x = 0", f"x = {each}") for each in expressions) == len(expressions)
    return valid


def test_powers_and_shifts():
    cases = product((-3, -1, 0, 10), ("**", "<<", ">>"), (-1, 0, 9, 32, 65))
    assert agree({f"({left}) {operator} {right}" for left, operator, right in cases}) > 30


@pytest.mark.parametrize("total", [100, soak(1_000)])
def test_int_reads_a_string_as_python_does(total):
    random = Random(total)

    def call():
        sign = random.choice(["", "", "", " ", "-", " +", "- "])
        prefix = random.choice(["", "", "", "", "0x", "0X_", "0b", "0o", "0", "\u0660x"])
        digits = random.choices("000111179fZ__ \u0661\uff11\U0001d7d9\u00b2", k=random.randint(0, 4))
        base = random.choice(
            ["", "", *(f", {each}" for each in (0, 0, 0, 2, 8, 16, 16, 36, 1, 37, False, None))]
        )
        return f"int({sign + prefix + ''.join(digits)!r}{base})"

    assert agree({call() for _ in range(total)}) > total / 10


def test_int_of_very_many_digits():
    code = "for _ in range(44):\n    x += '{}'\nx = int(x, {})"
    cases = product("01", (0, 10, 16))
    assert compare(protocol("x = ''", code.format(digit * 100, base)) for digit, base in cases) == 6


@pytest.mark.parametrize("total", [15, soak(100)])
def test_strings_are_ordered_by_code_point(total):
    random, letters = Random(total), "aZ\u00e9\ud7a3\uff01\uff71\U0001f642\U0001f643\U00020000"

    def expression():
        words = ["".join(random.choices(letters, k=random.randint(0, 3))) for _ in range(6)]
        return f"(*sorted({words}), max({words}), {words[:2]} <= {words[2:]}, frozenset({words}))", words

    expressions, lists = zip(*(expression() for _ in range(total)), strict=True)
    assert agree(expressions) == total
    assert compare(protocol("x = 0", f"x = list(set({words}))") for words in lists) == total
