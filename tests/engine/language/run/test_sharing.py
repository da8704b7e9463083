"""Two names can hold the same list, as in Python, in a handler and from one event to the next."""

import ast
from collections import Counter

import pytest

from engine.language.parse.sharing.nodes import SHARING, CellCall
from engine.language.parse.syntax import CodeError
from engine.language.run.prints import printed
from engine.language.values import brief
from tests.engine.language import student_programs
from tests.engine.language.harness import in_python, in_the_game, parsed, protocol
from tests.engine.language.parse.language_helpers import HELPERS, MEMORY
from tests.engine.language.run.sharing_helpers import SHARED, machine_for
from tests.levels.typed.doorbell import STORM, judged
from tests.soak import soak, times_scale
from tui.view.typed.report import paragraphs

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("code", SHARED)
def test_a_shared_value_changes_as_in_python(code):
    parts = MEMORY, code, "pass", HELPERS
    assert in_the_game(*parts) == in_python(*parts)


@pytest.mark.parametrize(
    ("memory", "start", "timer"),
    [
        (MEMORY, "x = l", "l.append(1)"),
        (MEMORY, "x = l; x = []", "l.append(1)"),
        (MEMORY, "x = []; d[1] = d[2] = x", "d[1].append(1); x = [7]; d[2].append(2)"),
        (MEMORY, "l = [[1], [2]]; x = l[1]; l.pop(0)", "x.append(3)"),
        ("a = []; b = a; c = []", "pass", "a.append(1); c.append(2)"),
        ("rows = [[]] * 2", "pass", "rows[0].append(1)"),
    ],
)
def test_a_value_stays_shared_from_one_event_to_the_next(memory, start, timer):
    assert in_the_game(memory, start, timer) == in_python(memory, start, timer)


@pytest.mark.parametrize(("memory", "start"), [("x = OTHERS", "pass"), ("x = 0", "x = [OTHERS][0]")])
def test_a_constant_cannot_be_changed_in_a_later_event(memory, start):
    with pytest.raises(CodeError, match="this would change “OTHERS”, which is a constant"):
        in_the_game(memory, start, "x.remove(Bruno)")


REFUSALS = "this loop changes what it reads", "can be read only once", "does not remember what came first"


def assigns_in_an_iterable(code):
    """Python does not compile := after the `in` of a comprehension, so there is nothing to compare with."""
    loops = (each for each in ast.walk(ast.parse(code)) if isinstance(each, ast.comprehension))
    return any(isinstance(each, ast.NamedExpr) for loop in loops for each in ast.walk(loop.iter))


@pytest.mark.parametrize(
    ("seeds", "modern"),
    [
        *((range(40), each) for each in (False, True)),
        soak(range(40, times_scale(2_000)), False),
        soak(range(40, times_scale(600)), True),
    ],
    ids=str,
)
def test_a_program_in_the_style_of_a_student_does_what_it_does_in_python_or_says_why_not(seeds, modern):
    outcomes = Counter()
    for seed in seeds:
        parts = student_programs.program(seed, modern)
        if any(map(assigns_in_an_iterable, parts[1:3])):
            continue
        try:
            found = in_the_game(*parts)
        except CodeError as error:
            if not any(each in str(error) for each in (*REFUSALS, "grows beyond", "too much work")):
                with pytest.raises((LookupError, ValueError)):
                    in_python(*parts)
            outcomes["refused"] += 1
        else:
            assert found == in_python(*parts), f"seed {seed}:\n{protocol(*parts)}"
            outcomes["same"] += 1
    assert outcomes["same"] > 5 * outcomes["refused"]


@pytest.mark.parametrize(
    "code",
    [
        "d.setdefault(1, set()).add(me); x = len(d[1]) > 1",
        "s.add(1); x = is_quorum(s); send(OTHERS, PING, (n, s))",
        "l.append((1, 2)); l = l[:1] + [(3, 4)]\nfor term, word in l: n += term",
        "n += len(l); x = n; d[1] = n",
    ],
)
def test_code_that_shares_nothing_needs_no_cells(code):
    program = parsed(protocol(MEMORY, code, top=f"on PING(value):\n{HELPERS}"))
    assert SHARING not in program.roles["city"].variables
    assert not any(isinstance(node, CellCall) for [each] in program.cards.values() for node in each.nodes)


def test_each_change_through_a_local_name_is_a_line_after_which_a_crash_can_come():
    code = "on start():\n    own = d[1]\n    own.append(1)\n    sign()\n    own.append(2)"
    machine, names = machine_for(f"disk:\n    d = {{1: []}}\n{code}")
    lines = machine.run_handler(0, machine.begin(0), "start", {})
    assert [brief(each.variables[names.index("d")]) for each in lines] == [
        "{1: [1]}",
        "{1: [1]}",
        "{1: [1, 2]}",
    ]
    assert machine.outcome(0, machine.begin(0), "start", {})[0] == lines[-1].variables


def test_memory_that_begins_as_a_disk_variable_shares_it_again_after_a_crash():
    machine, names = machine_for(
        "disk:\n    kept = []\nmemory:\n    own = kept\non start():\n    own.append(1)"
    )
    state = machine.begin(0)
    for _ in range(2):
        state = machine.after_crash(0, machine.outcome(0, state, "start", {})[0])
    assert state[names.index("kept")] == (1, 1)


def test_a_letter_holds_a_copy():
    visitor = "visitor, on start():\n    a = []\n    b = a\n    send(Bruno, RING, a, b)\n    b.append(1)\n"
    host = "host, on RING(x, y):\n    z = x\n    z.append(2)\n    note((x, y))\n"
    assert judged(
        visitor + host, never="Bruno.note not in ((), (((2,), ()),))", at_the_end="False"
    ).verdict.holds


def test_the_enemy_sees_what_is_shared():
    """The two states after RING have equal values, and differ only in what they share."""
    text = """\
visitor, on start():
    send(Bruno, RING, False)
    send(Bruno, RING, True)
    send(Bruno, RING, False)
    send(Bruno, GO)
host, memory:
    a = []
    b = []
host, on RING(shares):
    b = a if shares else []
host, on GO():
    a.append(1)
    assert not b
    a.pop()
"""
    ruling = judged(text, at_the_end="False", weather=STORM)
    assert (ruling.passed, str(ruling.error)) == (1, "this assertion is false")
    text = " ".join(paragraphs(ruling))
    assert SHARING not in text
    assert "Then: no value changes, only which variables share one." in text


def test_print_shows_shared_values_and_uses_no_iterator_up():
    code = "own = l; own.append(1); pairs = zip(l, l); print(own, l, list(pairs)); x = list(pairs); print(x)"
    machine, _ = machine_for(protocol(MEMORY, code))
    assert [each.text for each in printed(machine, 0, machine.begin(0), "start", {})] == [
        "[1] [1] [[1, 1]]",
        "[[1, 1]]",
    ]


def test_print_does_not_let_a_value_that_is_too_large_pass():
    code = "a = []; b = [a] * 200; a += range(200); print(b); print(b)"
    machine, _ = machine_for(protocol(MEMORY, code))
    first, second = (each.text for each in printed(machine, 0, machine.begin(0), "start", {}))
    assert first == second
    assert first.startswith("(error in print")
