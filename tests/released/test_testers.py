"""The random testers and the verdicts of 40c156d8, which the simulator has replaced, still answer."""

from importlib import import_module

import pytest

from engine.checker.world.transitions import World
from engine.oracle.question import SearchLimits
from tests.engine.checker.simulated import weathers_of
from tests.levels.page.doorbell import COUNTS_RINGS, RINGS, STARTER, doorbell
from tests.levels.page.samples import page_for, text_of
from tests.levels.page.test_protocols import assert_is_real
from tests.soak import soak

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")
SEARCH = "engine.standing_orders.search"


@pytest.mark.usefixtures("short_attacks")
@pytest.mark.parametrize(
    ("function", "text", "passed", "holds"),
    [
        ("judge", f"{RINGS}host, on RING():\n    open()\n", 2, True),
        ("judge_roughly", STARTER, 1, False),
        soak("judge", COUNTS_RINGS, 1, None),
    ],
    ids=["proved", "fails", "tested"],
)
def test_only_a_proof_holds(function, text, passed, holds):
    judge = getattr(import_module(f"{SEARCH}.weathers"), function)
    found = judge(*weathers_of(doorbell(), text), SearchLimits(states=200))
    assert (found[0], found[1].holds) == (passed, holds)


@pytest.mark.parametrize(
    ("name", "method", "arguments"),
    [
        ("first-page-wrong-no-memory", "short_attack", [25]),
        soak("road-wrong-ballots-collide-after-refusals", "duel_attack", []),
        soak("road-wrong-ballots-as-text", "text_attack", []),
    ],
)
def test_an_old_tester_finds_a_real_run(name, method, arguments):
    weathers, orders = weathers_of(page_for(name), text_of(name))
    storm = import_module(f"{SEARCH}.asynchronous.typed_search").Storm
    search = storm(World(weathers[1][0], orders), SearchLimits(), 0)
    assert_is_real(search.trace(getattr(search, method)(*arguments)))
