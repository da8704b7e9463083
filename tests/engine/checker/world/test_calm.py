"""A calm run is a proof only if it ends or repeats itself, and a goal for the end must stay met."""

import pytest

from engine.checker.search.prover import GaveUp
from engine.judge import driver
from engine.simulator.compiled import CompiledAttacker
from levels.explain.narrator import Narrator
from levels.explain.story import Story
from levels.format.load import loads
from levels.format.page.page import page_of
from levels.typed.proofs import under_rule
from levels.typed.rulings import rule, tidied
from levels.typed.saved_tries import SavedTry, saved_ruling
from tests.engine.checker.world.calm_helpers import WATCH
from tests.levels.typed.doorbell import COUNTS_RINGS, RINGS, STORM, judged
from tests.levels.typed.protocols_helpers import assert_is_real
from tests.levels.typed.samples import page_for
from tests.levels.typed.saved_tries_helpers import result_of
from tests.levels.typed.sentences import assert_is_true
from tests.soak import soak
from tui.view.typed.report import paragraphs

pytestmark = pytest.mark.usefixtures("short_attacks")

ANSWERS = f"{RINGS}host, on RING():\n    open()\n"


def explained(ruling):
    """The explanation of a failing run, which must be real, be told truthfully, and survive saving."""
    attack = ruling.verdict.attack
    assert_is_real(attack)
    assert_is_true(narrator := Narrator(ruling.page, Story(ruling.program, attack)))
    saved = saved_ruling(ruling.page, SavedTry(0, ruling.text, result_of(ruling)))
    assert saved.verdict.attack.moves == attack.moves
    return narrator.text


# Runs that are cut.


def counts_letters(then="pass"):
    start = "host, on start():\n    open()\n    send(me, TICK, 0)\n"
    return f"{start}host, on TICK(n):\n    send(me, TICK, n + 1)\n    if n == 400:\n        {then}\n"


@pytest.mark.parametrize("goal", ["never", soak("at_the_end")])
def test_a_goal_that_breaks_after_many_letters_fails_in_calm_weather(goal):
    ruling = judged(counts_letters("close()"), **{goal: "Bruno.close"})
    assert ruling.verdict.results == ("fails",)
    explained(ruling)


@pytest.mark.soak
def test_letters_that_neither_end_nor_repeat_are_only_tested():
    assert judged(counts_letters(), weather='links = "fifo"').verdict.results == ("tested", "tested")


def test_timers_that_repeat_themselves_are_proved():
    assert judged(ANSWERS).verdict.results == ("proved", "proved")


def test_an_endless_counter_still_wins_homework_that_needs_proofs():
    ruling = judged(COUNTS_RINGS, weather=f"{STORM}\nbounds = {{ visitor = 2 }}")
    assert under_rule("required", ruling.passed, ruling.verdict)[1].holds


def test_a_timer_that_breaks_a_goal_after_the_work_is_done_is_not_proved():
    assert judged(ANSWERS, never="len(Bruno.open) > 1").verdict.results == ("tested", "fails")


def test_that_run_is_shown_if_the_second_weather_misses_it(monkeypatch):
    monkeypatch.setattr(CompiledAttacker, "_first_failure", lambda *_, **__: None)
    monkeypatch.setattr(driver.Prover, "_for_each_input", lambda *_: GaveUp())
    ruling = judged(ANSWERS, never="len(Bruno.open) > 2")
    assert ruling.verdict.results == ("fails",)
    explained(ruling)


# A road that is never empty.

SPINS = "guard, on start():\n    send(me, SPIN, 0)\nguard, on SPIN(n):\n    send(me, SPIN, {})\n"
TOKEN_RING = """\
guard, memory:
    cart = None
def pass_on():
    send(GUARDS[(GUARDS.index(me) + 1) % 4], TOKEN)
guard, on start():
    if me == North:
        pass_on()
guard, on request(ticket):
    cart = ticket
guard, on TOKEN():
    if cart is None:
        pass_on()
    else:
        reply(cart)
        cart = None
guard, on done(ticket):
    pass_on()
"""


@pytest.mark.parametrize("counter", ["n", soak("n + 1")])
def test_clients_come_although_the_road_is_never_empty(counter):
    ruling = rule(page_for("one-gate"), SPINS.format(counter))
    assert ruling.verdict.results == ("fails",)
    assert "waits at East forever" in explained(ruling)


@pytest.mark.soak
def test_a_token_that_never_rests_serves_the_whole_script():
    ruling = rule(page_for("one-gate"), TOKEN_RING)
    assert ruling.verdict.results == ("proved", "tested", "tested", "tested")
    assert len(ruling.calm.states[-1].history.done) == 14
    assert "no score, because even without faults its messages never stop" in " ".join(paragraphs(ruling))


# Goals that are met, and then unmet again.

PINGS = """\
watcher, memory:
    heard = True
    silences = 0
watcher, on start():
    start_timer()
watcher, on request(ticket):
    reply(ticket)
watcher, on timer():
    silences = 0 if heard else silences + 1
    report({})
    heard = False
    send(Bruno, PING)
    start_timer()
sleeper, on PING():
    send(sender, PONG)
watcher, on PONG():
    heard = True
"""
WEATHERS = [soak('links = "reliable"'), soak(STORM), "clients = true"]


def watched(text, weather=STORM):
    return rule(page_of(loads(WATCH.format(weather=weather), "watch.toml")), tidied(text))


@pytest.mark.parametrize("weather", WEATHERS)
def test_a_failure_detector_wins(weather):
    assert watched(PINGS.format("heard"), weather).verdict.results == ("proved", "tested")


@pytest.mark.parametrize("weather", WEATHERS)
@pytest.mark.parametrize("period", [soak(2), 50])
def test_a_report_that_is_right_only_now_and_then_after_a_death_fails(weather, period):
    ruling = watched(PINGS.format(f"silences % {period} == 0"), weather)
    assert ruling.verdict.results == ("proved", "fails")
    assert "but they do not stay met" in explained(ruling)


@pytest.mark.parametrize(("event", "again"), [("timer", "start_timer()"), soak("TICK", "send(me, TICK)")])
def test_guessing_in_turn_fails_in_calm_weather(event, again):
    start = f"watcher, memory:\n    n = 0\nwatcher, on start():\n    {again}\n"
    ruling = watched(f"{start}watcher, on {event}():\n    n = (n + 1) % 7\n    report(n > 0)\n    {again}\n")
    assert ruling.verdict.results == ("fails",)
    assert "but they do not stay met" in explained(ruling)


CLOSES = """\
host, memory:
    rings = 0
host, on RING():
    rings = min(rings + 1, 3)
    if rings == 1:
        open()
        start_timer()
        send(sender, OPENED)
host, on timer():
    if {}:
        close()
visitor, on OPENED():
    cancel_timer()
"""
STAYS_OPEN = "not Bruno.open or Bruno.close"


def test_work_that_a_later_timer_undoes_fails_in_calm_weather():
    ruling = judged(RINGS + CLOSES.format("True"), at_the_end=STAYS_OPEN)
    assert ruling.verdict.results == ("fails",)
    explained(ruling)


@pytest.mark.parametrize("weather", [STORM, 'links = "fifo"'])
def test_the_exact_searches_see_work_that_is_undone(weather, monkeypatch):
    monkeypatch.setattr(CompiledAttacker, "_first_failure", lambda *_, **__: None)
    rings = "visitor, on start():\n    send(Bruno, RING)\n    start_timer()\n"
    rings = RINGS if weather == STORM else f"{rings}visitor, on timer():\n    send(Bruno, RING)\n"
    ruling = judged(rings + CLOSES.format("rings > 1"), at_the_end=STAYS_OPEN, weather=weather)
    assert ruling.verdict.results == ("proved", "fails")
    explained(ruling)
