"""What the exact search leaves out changes no verdict: unread variables, names of letters, endless work."""

from random import Random

import pytest

from engine.checker.replay.counterexample import Counterexample, trace_of
from engine.checker.search.asynchronous.exact_search import ExactSearch
from engine.checker.search.asynchronous.steps import Steps
from engine.checker.search.prover import Proved, Prover, has_endless_states
from engine.checker.search.slicing import sliced
from engine.checker.world.transitions import World
from engine.oracle.question import SearchLimits
from tests.engine.checker.search.reductions_helpers import plain_search
from tests.engine.simulator.simulated import weathers_of
from tests.levels.typed.doorbell import COUNTS_RINGS, RINGS, STORM, doorbell
from tests.levels.typed.protocols_helpers import assert_is_real
from tests.levels.typed.samples import page_for, text_of
from tests.soak import soak, times_scale

PAGE = doorbell()
FEVER = doorbell(never="Bruno.close", weather=f'{STORM}\ncrashes = "any"\nvictims = ["Bruno"]')


def hardest(page, text):
    weathers, orders = weathers_of(page, text)
    return weathers[-1][0], orders


def searched(setup, orders):
    return Prover(orders, SearchLimits()).full_search([setup], may_stop_early=False)


# Slicing.


@pytest.mark.parametrize(
    ("first", "lines", "is_unread"),
    [
        ("0", ["x += 1"], True),
        ("0", ["x = x + 1", "x -= 2", "x = 0"], True),
        ("0", ["x += 1", "print(x)"], True),
        ("None", ["x = sender", "x = 3"], True),
        ("[]", ["x.append(sender)", "x.extend([1])", "x = []"], True),
        ("set()", ["x.add(1)", "x |= {2}"], True),
        ("{Anna: 0}", ["x[sender] += 1"], True),
        ("0", ["x += 1", "if x > 3: open()"], False),
        ("0", ["x += 1", "note(x)"], False),
        ("0", ["x += 1", "assert x < 3"], False),
        ("0", ["x += 1", "y = x"], False),
        ("0", ["x += 1", "peek()"], False),
        ("1", ["x += x"], False),
        ("2", ["x *= 2"], False),
        ("0", ["x += 1", "x = None"], False),
        ("[1, 2]", ["x.pop()"], False),
        ("{1}", ["x.remove(1)"], False),
        ("{Anna: 0}", ["x[Anna] += 1", "x = {}"], False),
        ("{Anna: 0}", ["x[Anna] += 1", "x[Anna] = None"], False),
    ],
    ids=str,
)
def test_a_variable_is_unread_only_if_not_even_an_error_depends_on_it(first, lines, is_unread):
    text = f"host, memory:\n    x = {first}\n    y = 0\nhost, on RING():\n"
    text += "".join(f"    {each}\n" for each in lines)
    if "peek()" in lines:
        text += "def peek():\n    if x > 3: open()\n"
    assert ("x" in sliced(hardest(PAGE, text)[0]).roles["host"].unrecorded) is is_unread


def test_a_variable_that_a_restart_copies_is_read():
    text = "host, disk:\n    x = 0\nhost, memory:\n    y = x\nhost, on RING():\n    x += 1\n    note(y)\n"
    assert not sliced(hardest(FEVER, text)[0]).roles["host"].unrecorded


def test_an_error_in_changing_an_unread_variable_is_still_found():
    setup, orders = hardest(PAGE, f"{RINGS}host, memory:\n    x = 0\nhost, on RING():\n    x += sender\n")
    assert sliced(setup).roles["host"].unrecorded == {"x"}
    assert trace_of(searched(setup, orders), orders).failure.item == "Bruno"


TWO_WRITES = """\
host, disk:
    first = False
    second = False
    last = 0
host, on restart():
    if first and not second:
        close()
host, on RING():
"""
"""Bruno fails if he crashes after writing `first`, and before writing `second`. Nothing reads `last`."""


@pytest.mark.parametrize("count", [12, soak(times_scale(40))])
def test_a_sliced_search_agrees_with_the_whole_one_wherever_a_crash_comes(count):
    rng, verdicts = Random(count), set()
    for _ in range(count):
        lines = ["first = True", "second = True", "open()", "last = 1", "last = 2", "last = 3"]
        rng.shuffle(lines)
        setup, orders = hardest(FEVER, RINGS + TWO_WRITES + "".join(f"    {each}\n" for each in lines))
        assert sliced(setup).roles["host"].unrecorded == {"last"}
        holds = ExactSearch(World(setup, orders), SearchLimits(), 0).plain_attack() is None
        assert holds == (lines.index("second = True") < lines.index("first = True"))
        found = searched(setup, orders)
        assert isinstance(found, Proved if holds else Counterexample), lines
        if not holds:
            assert_is_real(trace_of(found, orders))
        verdicts.add(holds)
    assert verdicts == {True, False}


# Bounds.

TWO_KINDS = """\
visitor, memory:
    n = 0
visitor, on start():
    start_timer()
visitor, on timer():
    n += 1
    send(Bruno, {ask}, n)
    send(Bruno, {tell}, n)
    start_timer()
"""
TWO_NAMES = TWO_KINDS.format(ask="ASK", tell="TELL") + "host, on ASK(n):\n    note(n)\n"
TWO_NAMES += "host, on TELL(n):\n    note(-n)\n"
ONE_NAME = TWO_KINDS.format(ask="SAY, 'ask'", tell="SAY, 'tell'")
ONE_NAME += "host, on SAY(tag, n):\n    if tag == 'ask':\n        note(n)\n    else:\n        note(-n)\n"


@pytest.mark.parametrize("text", [TWO_NAMES, ONE_NAME], ids=["two names", "one name"])
def test_the_bounds_allow_as_many_attempts_if_the_letters_have_one_name(text):
    setup, orders = hardest(doorbell(weather=f"{STORM}\nbounds = {{ visitor = 2 }}"), text)
    world = World(setup, orders)
    steps = Steps(world, setup.bounds)
    at = list(setup.roles["host"].variables).index("note")
    states = plain_search(steps, 5_000)
    assert {n for each in states for n in world.values_of(steps.locals[each[1]].variables)[at]} == {
        -2,
        -1,
        1,
        2,
    }


@pytest.mark.soak
@pytest.mark.parametrize("name", ["road-wrong-learns-by-value", "road-wrong-one-letter-name"])
def test_the_exact_search_alone_refutes_a_learner_however_its_letters_are_named(name):
    weathers, orders = weathers_of(page_for(name), text_of(name))
    found = Prover(orders, SearchLimits()).full_search(weathers[1], may_stop_early=False)
    assert trace_of(found, orders).failure.goal in ("split", "torn")


# Proofs that are out of reach.

COUNTS_COPIES = f"{RINGS}host, memory:\n    seen = 0\nhost, on RING():\n    open()\n"


@pytest.mark.parametrize(
    ("text", "bounds", "is_endless"),
    [
        (COUNTS_RINGS, "", True),
        (COUNTS_RINGS, "bounds = { visitor = 2 }", False),
        (COUNTS_RINGS.replace("tries += 1", "tries = (tries + 1) % 50"), "", False),
        (f"{COUNTS_COPIES}    seen += 1\n    assert seen\n", "", True),
        (f"{COUNTS_COPIES}    seen = min(seen + 1, 50)\n", "", False),
        (f"{COUNTS_COPIES}    seen += 1\n", "", False),
    ],
    ids=["timeouts", "bounded", "wraps", "copies", "saturates", "unread"],
)
def test_states_are_endless_if_one_event_counts_without_a_limit(text, bounds, is_endless):
    setup, orders = hardest(doorbell(weather=f"{STORM}\n{bounds}"), text)
    assert has_endless_states(World(sliced(setup), orders)) is is_endless


@pytest.mark.soak
def test_a_search_stops_early_only_if_it_may():
    setup, orders = hardest(PAGE, COUNTS_RINGS)
    found = Prover(orders, SearchLimits(states=100)).full_search([setup], may_stop_early=True)
    assert "“tries” took 2,001 different values" in found.reason
    found = Prover(orders, SearchLimits(states=100)).full_search([setup], may_stop_early=False)
    assert "“tries” took" in found.reason
    assert "2,001" not in found.reason
