"""The language of cards: it agrees with Python, and refuses everything outside its limits."""

import tracemalloc
from random import Random

import pytest

from engine.language.parse.syntax import (
    CodeError,
    Vocabulary,
    parse_expression,
    parse_statements,
    parse_template,
)
from engine.language.run.interpreter import Meter, evaluate, execute, fill
from tests.soak import soak, times_scale

pytestmark = pytest.mark.slow

WORDS = Vocabulary({"me"}, variables={"n", "t", "s"}, messages={"PAY": ("number",)})
VALUES = {"me": "Anna", "n": 3, "t": (2, 1, 2), "s": frozenset({1, 4})}

GRAMMAR = {
    "N": ["n", "0", "2", "7", "(N + N)", "(N - N)", "(N * N)", "(N // N)", "(N % N)", "(-N)", "abs(N)",
          "len(T)", "len(S)", "sum(T)", "max(T)", "min(N, N)", "T[N]", "(N if B else N)",
          "(N or N)", "(N and N)"],
    "T": ["t", "()", "(N, N)", "(T + T)", "T[N:]", "T[:N]", "tuple(x + N for x in T if B)",
          "tuple(x * y for x in T for y in t)", "tuple(sorted(S))"],
    "S": ["s", "{N, N}", "set(T)", "(S | S)", "(S & S)", "(S - S)", "{x % 3 for x in S}"],
    "B": ["True", "(N < N <= N)", "(N != N)", "(N in T)", "(N not in S)", "(not B)", "(B and B)", "(B or B)",
          "(S <= S)", "(T == T)", "any(x > 1 for x in T)", "all(T)"],
}  # fmt: skip
WORDS_AND_SYMBOLS = """
    n t s me x PAY send stop() start_timer() if else for in not and lambda import while def del __class__
    ( ) [ ] { } , : ; . = += |= == + * ** << % @ := 1 0 1.5 999999999 'a' f'{n}' b'' ... len( sum( number= # é
"""
TOKENS = [*WORDS_AND_SYMBOLS.split(), "\n", "\n    ", "\\", "\0", "\ud800"]


def expression(rng, kind, depth):
    rules = GRAMMAR[kind]
    rule = rng.choice(rules) if depth else rules[0]
    if rule == "True":
        return rule
    return "".join(expression(rng, each, depth - 1) if each in GRAMMAR else each for each in rule)


def run(source):
    names = dict(VALUES)
    return names, execute(parse_statements(source, WORDS), names)


@pytest.mark.parametrize("count", [500, soak(times_scale(10_000))])
def test_random_expressions_have_the_value_that_python_gives_them(count):
    rng, agreed, refused = Random(count), 0, []
    for _ in range(count):
        source = expression(rng, rng.choice("NTSB"), 4)
        code = parse_expression(source, WORDS)
        try:
            expected = eval(source, dict(VALUES))
        except ArithmeticError, LookupError, ValueError:
            with pytest.raises(CodeError):
                evaluate(code, VALUES)
        else:
            try:
                assert evaluate(code, VALUES) == expected, source
                agreed += 1
            except CodeError as error:
                refused.append(str(error))
    assert agreed > count // 2
    assert len(refused) <= count // 1000
    assert all("grows beyond" in message for message in refused)


@pytest.mark.parametrize("count", [1_000, soak(times_scale(20_000))])
def test_damaged_code_runs_or_raises_a_code_error(count):
    rng, ran = Random(count), 0
    for _ in range(count):
        parts = f"if {expression(rng, 'B', 2)} : n = {expression(rng, rng.choice('NTS'), 3)}".split()
        for _ in range(rng.randrange(3)):
            at = rng.randrange(len(parts))
            parts[at : at + rng.randrange(2)] = [rng.choice(TOKENS)]
        try:
            run(" ".join(parts))
            ran += 1
        except CodeError:
            pass
    assert count // 10 < ran < count


@pytest.mark.parametrize(
    ("source", "message"),
    [
        ("import os", "imports are not allowed"),
        ("n = __import__('os')", "there is no function “__import__”"),
        ("n = eval('1')", "there is no function “eval”"),
        ("n = t.__class__", "there is no .__class__ here"),
        ("n = t.count(1)", "this method is not allowed"),
        ("n = f'{t.__class__}'", "not part of the cards' language"),
        ("n = (lambda: 1)", "not part of the cards' language"),
        ("n = (t := 1)", "not part of the cards' language"),
        ("while True: pass", "loops are not allowed"),
        ("n = 9 ** 9 ** 9", "not part of the cards' language"),
        ("n <<= 999999999", "not part of the cards' language"),
        ("n = 'a' * 999999999", "do not work on these values"),
        ("n = '%999999999d' % 1", "do not work on these values"),
        ("n = 999999999 * 999999999", "a number grows beyond"),
        ("t = t + t\n" * 40, "a value grows beyond"),
        ("t = (t, t)\n" * 40, "a value grows beyond"),
        ("n = [1 " + "for a in t " * 16 + "if False]", "too much work"),
        ("n = " + "-" * 100 + "1", "nested more than"),
        ("n = 1 + " + "-" * 500 + "1", "write it more simply"),
        ("n = " + "(" * 900 + ")" * 900, "write this line as in Python"),
        ("n = 1\n" * 1000, "at most 2,000 characters"),
        ("n = '\\x1b[2J'", "printable characters"),
        ("me = 'Clerk'", "there is no variable “me”"),
        ("send(me, PAY)", r"write send\(RECEIVER, PAY, number=...\)"),
        ("start_timr()", "did you mean “start_timer”"),
        ("n = 1 // 0", "check the values first with if"),
    ],
    ids=lambda value: value[:24],
)
def test_dangerous_or_wrong_code_is_refused_in_little_memory(source, message):
    tracemalloc.start()
    try:
        with pytest.raises(CodeError, match=message):
            run(source)
        assert tracemalloc.get_traced_memory()[1] < 5_000_000
    finally:
        tracemalloc.stop()


@pytest.mark.parametrize("mistake", ["n = nn", "n = t[9]"])
def test_a_mistake_has_its_line_whether_it_is_found_when_reading_or_running(mistake):
    with pytest.raises(CodeError) as caught:
        run(f"n = 1\nif n:\n    {mistake}")
    assert caught.value.line == 3


def test_commands_take_effect_in_order_until_stop():
    names, effects = run("start_timer()\nsend(('B', 'C'), PAY, number=n)\nif n: n += 1; stop()\ncancel_timer()")
    assert (names["n"], effects.timer, effects.stopped) == (4, True, True)
    assert effects.sent == [(("B", "C"), "PAY", {"number": 3})]


def test_a_shared_meter_limits_the_work_of_many_runs():
    code, meter = parse_expression("n + n", WORDS), Meter(10)
    assert [evaluate(code, VALUES, meter), evaluate(code, VALUES, meter)] == [6, 6]
    with pytest.raises(CodeError, match="too much work"):
        evaluate(code, VALUES, meter)


def test_a_template_shows_sets_in_order():
    assert fill(parse_template("{me} holds {s}, and {t[:0]}", WORDS), VALUES) == "Anna holds 1, 4, and nothing"
