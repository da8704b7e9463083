"""Every sample protocol gets the verdict in its name, and every failing run is real and truly explained."""

import re

import pytest

from engine.checker.replay.counterexample import Counterexample
from engine.checker.search.asynchronous import exact_search
from engine.checker.search.prover import Proved, Prover
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.explain.story import Story
from levels.typed.certify import summary
from levels.typed.rulings import rule, tidied
from tests.engine.checker.live.protocols_helpers import assert_plays_as_told
from tests.levels.typed.protocols_helpers import assert_is_real
from tests.levels.typed.samples import NAMES, page_for, text_of
from tests.levels.typed.sentences import assert_is_true
from tests.levels.typed.treaty import COUNTS_COPIES, PAGE
from tests.soak import soak, soak_except
from tui.view.typed.results import narrator_of

pytestmark = pytest.mark.slow

QUICK = (
    "road-wrong-counts-copies",
    "road-wrong-cheats-after-the-bound",
    "treaty-right-lecture",
    "treaty-wrong-signs-then-writes",
    "first-page-right-textbook",
    "first-page-wrong-no-memory",
    "first-page-wrong-by-contents",
)
ONLY_TESTED = ("road-right-keeps-old-ballots", "road-right-learners", "same-page-right-clock-ticks-on-copies")
"""They have too many states for a proof. Every other right sample is proved."""
ONLY_SIMULATED = ("same-page-wrong-shared-tray", "treaty-wrong-tires-much-later")
"""They fail only for a generated input, or after a long outage."""
SMALL = [
    name
    for name in NAMES
    if re.match("first-page|treaty|same-page", name) and name not in (*ONLY_TESTED, *ONLY_SIMULATED)
]


@pytest.mark.parametrize("name", soak_except(NAMES, *QUICK))
def test_a_sample_gets_the_verdict_in_its_name(name, request):
    if name not in SMALL:  # The next test needs their result in every weather.
        request.getfixturevalue("first_failure")
    limits = SearchLimits(states=1_000) if name in ONLY_TESTED else DEFAULT_LIMITS
    ruling = rule(page_for(name), tidied(text_of(name)), limits)
    assert ruling.mistake is None
    assert ruling.verdict.holds is ("-right-" in name), summary(ruling)
    if ruling.verdict.holds:
        assert bool(ruling.tested) is (name in ONLY_TESTED)
        assert ("different values" in ruling.verdict.grew) is (name in ONLY_TESTED)
    else:
        assert_is_real(ruling.verdict.attack)
        assert_is_true(narrator_of(ruling))
        if "road" not in name:
            assert_plays_as_told(ruling.page, Story(ruling.program, ruling.verdict.attack))


@pytest.mark.parametrize("name", soak_except(SMALL, "first-page-right-textbook"))
def test_the_search_with_all_reductions_agrees_with_the_small_one_and_the_simulator(name, monkeypatch):
    ruling = rule(page_for(name), tidied(text_of(name)))
    monkeypatch.setattr(exact_search, "SMALL_SEARCH", 0)
    for weather, result in list(ruling.results.items())[1:]:
        prover = Prover(ruling.program.handlers, SearchLimits())
        found = prover.full_search(list(map(ruling.program.within, weather.setups)), may_stop_early=False)
        assert isinstance(found, Counterexample if result == "fails" else Proved), weather.title


def test_a_failing_run_has_only_the_steps_that_matter():
    attack = rule(PAGE, tidied(COUNTS_COPIES)).verdict.attack
    assert sum(map(bool, map(attack.world.reaction, attack.states, attack.moves, strict=False))) == 5


@pytest.mark.parametrize(
    ("name", "weather"),
    [
        ("treaty-wrong-one-ack-is-enough", "Storm"),
        ("treaty-wrong-no-disk", "Fever"),
        soak("treaty-wrong-no-timer-after-restart", "Fever"),
    ],
)
def test_a_failure_is_shown_in_the_mildest_weather(name, weather):
    ruling = rule(PAGE, tidied(text_of(name)))
    assert ruling.weather.title == weather
    assert ruling.verdict.attack.world.faults == ruling.weather.setups[0].faults


def test_letters_that_never_stop_get_no_score():
    page = page_for("first-page")
    endless, batching = (rule(page, text) for text in page.solutions)
    assert (endless.scores, endless.name.title) == ({"hours": 2}, "Idempotent requests")
    assert batching.scores == {"letters": 2, "hours": 2}
