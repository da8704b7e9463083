"""No text makes the parser or the interpreter crash or hang, and none silently differs from Python."""

import re
from collections import Counter
from random import Random

import pytest

from engine.language.parse.syntax import PROTOCOL_LIMITS, CodeError
from engine.language.run.call_frame import Meter
from engine.language.run.interpreter import logged
from engine.language.run.typed_machine import TypedMachine
from engine.language.values import brief, size_of
from levels.typed.rulings import fingerprint, tidied
from tests.engine.language.harness import first_values, in_python, in_the_game, parsed, protocol
from tests.engine.language.parse.fuzz_helpers import FIRST, GROWTH
from tests.engine.language.parse.language_helpers import HABITS, HELPERS, MEMORY, STATEMENTS
from tests.engine.language.programs import program
from tests.levels.typed.treaty import PAGE
from tests.soak import soak, times_scale

REFUSALS = re.compile("loop over a copy|grows beyond|too much work")


@pytest.mark.parametrize(
    ("seeds", "has_stars"),
    [
        (range(12), False),
        (range(30), True),
        soak(range(12, times_scale(500)), False),
        soak(range(30, times_scale(500)), True),
    ],
    ids=str,
)
def test_a_random_program_does_what_it_does_in_python_or_says_why_not(seeds, has_stars):
    outcomes = Counter()
    for seed in seeds:
        parts = program(seed, has_stars)
        try:
            found = in_the_game(*parts)
        except CodeError as error:
            if not REFUSALS.search(str(error)):
                with pytest.raises(TypeError if "with *" in str(error) else (LookupError, ValueError)):
                    in_python(*parts)
            outcomes["refused"] += 1
        else:
            assert found == in_python(*parts), f"seed {seed}:\n{protocol(*parts)}"
            outcomes["same"] += 1
    assert outcomes["same"] > 3 * outcomes["refused"]


TOKEN = re.compile(r"\w+|\n *|.")
ODD = [
    *"()[]{}:,.=*\\'\"\0\x0c\ud800²é", "lambda", "yield", "async ", "1e9", "b''", "9" * 5_000, "\nelse:",
    " in ",
]  # fmt: skip


def mutated(random, text, words):
    tokens = TOKEN.findall(text)
    for _ in range(random.randint(1, 2)):
        at, word = random.randint(0, len(tokens)), random.choice(random.choice([words, tokens or ODD, ODD]))
        tokens[at : at + random.randint(0, 2)] = random.choice([[word], [word], []])
    return "".join(tokens)


@pytest.mark.parametrize("seeds", [range(200), soak(range(200, times_scale(3_000)))], ids=str)
def test_a_mutated_protocol_runs_or_gets_a_message_at_one_of_its_lines(seeds):
    top = f"on PING(value):\n    x = value\n{HELPERS}"
    samples, words = [each.text for each in PAGE.file.protocol], TOKEN.findall("".join(STATEMENTS))
    for seed in seeds:
        random = Random(seed)
        if seed % 2:
            text = mutated(random, random.choice(samples), words)
        else:
            text = protocol(MEMORY, mutated(random, random.choice([*HABITS, *STATEMENTS]), words), top=top)
        assert _mistake_in(text) in range(1, tidied(text).count("\n") + 2), text


def _mistake_in(text):
    """Reads a text, and runs each handler once. Returns the line of its mistake, or else 1."""
    try:
        fingerprint(found := parsed(text))
    except CodeError as error:
        return error.line
    machine = TypedMachine(found.within(PAGE.scored), found.handlers)
    for _, event in found.headings:
        given = dict.fromkeys(("sender", *found.messages.get(event, ())), "Bruno")
        machine.run_handler(0, machine.begin(0), event, given)
    return 1


@pytest.mark.parametrize("seeds", [range(30), soak(range(30, times_scale(500)))], ids=str)
def test_values_that_grow_stay_within_the_limits(seeds):
    for seed in seeds:
        random = Random(seed)
        first = f"x = {random.choice(FIRST)}; y = {random.choice(FIRST)}"
        steps = "\n".join(random.choices(GROWTH, k=random.randint(1, 2)))
        found = parsed(protocol("x = 0; y = 0", first, steps, "on PING(value):"))
        start, timer = (found.cards[str(block)][0] for block in list(found.headings)[:2])
        names = {"OTHERS": ("Bruno", "Carla")} | first_values(found, {})
        for code in (start, *[timer] * (PROTOCOL_LIMITS.nesting + 1)):
            before, (_, error) = dict(names), logged(code, names, meter := Meter(10**9))
            assert meter.used < 2 * PROTOCOL_LIMITS.work
            assert max(size_of(names.get(each)) for each in "xy") <= PROTOCOL_LIMITS.size
            if error or names == before or meter.used > 2_000:
                break
        assert brief(names["x"])


def _doubling(count):
    helpers = "".join(f"def f{at}(): f{at + 1}(); f{at + 1}()\n" for at in range(count))
    return f"{helpers}def f{count}(): pass\n"


HUGE = {
    "brackets": protocol("x = 0", "x = " + "[" * 150 + "]" * 150),
    "more brackets": protocol("x = 0", "x = " + "(" * 5_000),
    "a sum": protocol("x = 0", "x = 1" + "+1" * 9_000),
    "signs": protocol("x = 0", "x = " + "-" * 15_000 + "1"),
    "indexes": protocol("x = 0", "x" + "[0]" * 900 + " = 1"),
    "an f-string": protocol("x = 0", "x = f'" + "{x}" * 3_000 + "'"),
    "targets": protocol("x = 0", "x = [1 for " + "(" * 90 + "a" + ",)" * 90 + " in []]"),
    "branches": protocol("x = 0", "if x: pass\n" + "elif x: pass\n" * 900),
    "conditions": protocol("x = 0", "pass\n" + "x if x else " * 900 + "x"),
    "stars": protocol("x = 0", "x = [0] * 150; x = [" + "*x, " * 4_000 + "]"),
    "types": protocol("x = 0", "x = isinstance(x, " + "int|" * 400 + "int)"),
    "a heading": "city" + " " * 19_000 + "on",
    "helpers": protocol("x = 0", "f0()", top=_doubling(20)),
    "handlers": "".join(f"on A{at}(): f0()\n" for at in range(900)) + _doubling(10),
    "loops": protocol(
        "x = []", "".join(f"{' ' * at}for a{at} in x:\n" for at in range(40)) + " " * 40 + "x = [x, a1]"
    ),
    "aliases": protocol(
        "x = []",
        "".join(f"a{at} = [x, a{at - 1}]; x.append(a{at})\n" for at in range(1, 300)).replace("a0", "x"),
    ),
}


@pytest.mark.parametrize(
    "name", [soak(each) if each in ("aliases", "loops", "helpers", "handlers") else each for each in HUGE]
)
def test_a_huge_text_is_read_or_refused(name):
    assert _mistake_in(HUGE[name])
