"""Compiled code does exactly what the reference interpreter does, and no input becomes part of its source."""

import re
from collections import Counter
from random import Random

import pytest

from engine.language.parse.sharing.lowering import Lowered
from engine.language.parse.syntax import CodeError, Vocabulary, parse_expression, parse_statements
from engine.language.run import function_writer, interpreter
from engine.language.run.call_frame import MAX_WORK, Meter
from engine.language.run.interpreter import _Watched
from engine.language.values import FrozenDict, Record, _sort_key, items_of, nesting, set_depth, size_of
from tests.engine.language.harness import GIVEN, parsed, protocol
from tests.engine.language.parse.fuzz_helpers import FIRST, GROWTH
from tests.engine.language.parse.language_helpers import HABITS, HELPERS, MEMORY, STATEMENTS, WITH_HELPERS
from tests.engine.language.programs import program
from tests.engine.language.run import reference_interpreter as reference
from tests.engine.language.run.compiler_helpers import DEEP, OTHER_CODE
from tests.soak import soak, times_scale

pytestmark = pytest.mark.slow

LATER_CONSTRUCTS = (
    r"isinstance|\*[\w(\[{]|:\] =|del \w\[\d*:|\.sort\(\w|\(k for k in \(|items\(\) [-<]|\(\)\.sort"
)
ODD_VALUES = (
    None, True, 0, -1, 10**9, "", "Bruno", "long" * 40, (), (1, "a"), ((1,),) * 90, frozenset({1, "a", (2,)}),
    FrozenDict({0: (1,), 1: None}),
)  # fmt: skip


@pytest.fixture(autouse=True)
def _without_cells(monkeypatch):
    """The reference knows no cells. `test_sharing` compares those with Python itself."""
    monkeypatch.setattr(
        "engine.language.program.with_cells",
        lambda first_values, disk, handlers: Lowered([each.body for each in handlers], None),
    )


def outcome(engine, code, names, limit):
    """All that a verdict can depend on. The values are compared as text too, which tells `True` from `1`."""
    watched, meter = _Watched(names), Meter(limit)
    log, error = engine.logged(code, watched, meter)
    return {
        "log": (log, repr(log)),
        "work": meter.used,
        "read": watched.read,
        "names": dict(watched),
        "error": error and (error.line, str(error)),
    }


def compare(code, names, random):
    """With enough work, and then with so little that it runs out at various points."""
    full = outcome(reference, code, names, MAX_WORK)
    assert outcome(interpreter, code, names, MAX_WORK) == full
    limits = range(min(full["work"], 2_000))
    for limit in {*random.sample(limits, min(12, len(limits))), *limits[-3:]}:
        assert outcome(interpreter, code, names, limit) == outcome(reference, code, names, limit), limit
    return full


def compare_protocol(text, random):
    """Runs the handlers in turn, and again with odd values in some variables. Returns their errors."""
    found, names, errors = parsed(text), {**GIVEN, "OTHERS": ("Bruno", "Carla"), ".value": 1}, []
    for name in found.variables["city"]:
        names[name] = interpreter.evaluate(found.roles["city"].variables[name], names)
    for [code] in found.cards.values():
        odd = {name: random.choice(ODD_VALUES) for name in random.sample(sorted(names), 3)}
        errors.append(compare(code, names | odd, random)["error"])
        result = compare(code, names, random)
        errors.append(result["error"])
        names |= {name: value for name, value in result["names"].items() if name in names}
    return errors


@pytest.mark.parametrize("seeds", [range(6), soak(range(6, times_scale(150)))], ids=str)
def test_random_programs(seeds):
    outcomes = Counter()
    for seed in seeds:
        errors = compare_protocol(protocol(*program(seed)), Random(seed))
        outcomes.update("error" if each else "done" for each in errors)
    assert min(outcomes["done"], outcomes["error"]) > len(seeds) / 2


@pytest.mark.parametrize("part", range(8))
def test_habits_and_mistakes(part):
    compared, top = 0, f"on PING(value):\n    x = value\n{HELPERS}"
    for code in [*HABITS, *WITH_HELPERS, *STATEMENTS, *OTHER_CODE][part::8]:
        if not re.search(LATER_CONSTRUCTS, code):
            try:
                compared += bool(compare_protocol(protocol(MEMORY, code, top=top), Random(code)))
            except CodeError:
                assert code in STATEMENTS
    assert compared > 8


@pytest.mark.parametrize("seeds", [range(1), soak(range(1, times_scale(100)))], ids=str)
def test_values_that_grow(seeds):
    for seed in seeds:
        random = Random(seed)
        steps = "\n".join(
            random.choices([each for each in GROWTH if not re.search(LATER_CONSTRUCTS, each)], k=2)
        )
        loop = "for _ in range(12):\n    " + steps.replace("\n", "\n    ")
        memory = f"x = {random.choice(FIRST)}; y = {random.choice(FIRST)}"
        assert compare_protocol(protocol(memory, loop, top="on PING(value):"), random)


CARDS = [
    "send(s, PING, value=x, rank=n + 1); start_timer()",
    "send(x, PING, rank=1, value=[k for k in s if k != x])",
    "if n > 0 and x in s:\n    stop()\nn += x; s.add(n)",
    "n = max(n, x, s) if count(s, 1) else len(s) * -n",
    "x = sorted(s)[n:], tuple(x), x is None",
    "n = max(x, n) + min(n, x) + len((x, [x, x]))",
    "n = x + n",
    "n = -n - x",
]


@pytest.mark.parametrize("source", CARDS)
def test_cards(source):
    code = parse_statements(source, Vocabulary((), ("n", "s", "x"), messages={"PING": ("value", "rank")}))
    random = Random(source)
    for value in ODD_VALUES:
        compare(code, {"n": 1, "s": frozenset({1, 2}), "x": value}, random)


def evaluated(engine, code, names, limit):
    meter = Meter(limit)
    try:
        return engine.evaluate(code, names, meter), meter.used
    except CodeError as error:
        return str(error), meter.used


@pytest.mark.parametrize("source", ["a.x", "any(k.x == a.x for k in both)", "{k.x for k in both} - {a.x.x}"])
def test_goals(source):
    code = parse_expression(source, Vocabulary(("a", "both"), attributes=("x",)))
    for value in ODD_VALUES:
        names = {"a": Record("Anna", {"x": value}), "both": (Record("Bruno", {}), Record("Carla", {"x": 0}))}
        for limit in (*range(12), MAX_WORK):
            assert evaluated(interpreter, code, names, limit) == evaluated(reference, code, names, limit)


def random_value(random, depth):
    if not depth or random.random() < 0.3:
        return random.choice(ODD_VALUES[:8])
    items = [random_value(random, depth - 1) for _ in range(random.randrange(4))]
    return random.choice([tuple(items), frozenset(items), FrozenDict(zip(items, items[::-1], strict=True))])


def test_cached_sizes_and_the_order_of_items():
    """The values are freed at once, so their addresses are used again."""
    random = Random(0)
    for _ in range(1_500):
        value = random_value(random, 4)
        assert (size_of(value), set_depth(value)) == (reference.size_of(value), reference.set_depth(value))
        assert nesting(value) == reference.nesting(value)
        if isinstance(value, frozenset | dict):
            assert list(items_of(value)) == sorted(value, key=_sort_key)


def test_no_name_string_or_number_of_the_player_is_in_the_generated_source(monkeypatch):
    sources, compiled = [], function_writer._compiled
    monkeypatch.setattr(function_writer, "_compiled", lambda text: sources.append(text) or compiled(text))
    code = """\
        mine_a, mine_b = helper_mine("'); mine(", mine_p=7707), {"mine": [k_mine for k_mine in mine_l]}
        for mine_k in sorted(mine_b, key=lambda mine_x: mine_x):
            mine_l.append(f"mine {mine_k}")
            send(OTHERS, MINE, mine_a)
    """
    top = "def helper_mine(mine_o, mine_p): return mine_o, mine_p\non MINE(mine_v): mine_l += [mine_v]"
    assert compare_protocol(protocol("mine_l = []", code, top=top), Random(0))
    assert "frame.note" in "".join(sources)
    assert not re.search("(?i)mine|7707|OTHERS|append\\(f|sorted", "".join(sources))


@pytest.mark.parametrize("name", DEEP)
def test_the_deepest_code_that_is_accepted_compiles(name):
    for depth in range(51, 20, -1):
        try:
            [code], *_ = parsed(protocol("x = 1", DEEP[name](depth))).cards.values()
        except CodeError:
            continue
        found = outcome(interpreter, code, {"x": 1}, MAX_WORK)
        assert (found, found["error"]) == (outcome(reference, code, {"x": 1}, MAX_WORK), None)
        return
    pytest.fail("no depth is accepted")
