"""The simulator finds real failures, and agrees with the exact search wherever that ends."""

from functools import cache
from random import Random

import pytest

from engine.checker.liveness.progress import Outcome, Progress
from engine.checker.liveness.recovery import RecoveryCheck, possible_deaths
from engine.checker.replay.counterexample import (
    replayed,
    simulated_world,
    trace_of,
    translated,
)
from engine.checker.replay.run import LONG_RUN, FailingRunError
from engine.checker.search.asynchronous.failing_runs import performed
from engine.checker.search.asynchronous.steps import Steps
from engine.checker.search.prover import GaveUp, Proved, Prover
from engine.checker.world.acts import DEATH, Act
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.oracle.question import SearchLimits
from engine.simulator.schedule import JOB_STEPS
from tests.engine.checker.search.reductions_helpers import mutated, no_limit
from tests.engine.simulator.simulated import attacked_by, random_run, short_runs, weathers_of, with_playbook
from tests.levels.typed.doorbell import RINGS, doorbell, judged
from tests.levels.typed.protocols_helpers import assert_is_real
from tests.levels.typed.samples import page_for, text_of
from tests.soak import soak, soak_except, times_scale

pytestmark = pytest.mark.slow

MISTAKES = (
    "first-page-wrong-no-memory",
    "treaty-wrong-signs-then-writes",
    "treaty-wrong-no-timer-after-restart",
    "same-page-wrong-fifo-only",
    "archive-wrong-no-write-back",
    "road-wrong-lowest-report",
    "road-wrong-one-letter-name",
    "road-wrong-waits-for-all",
    "council-wrong-longer-list",
    "council-wrong-second-order",
)
QUICK = ("first-page-wrong-no-memory", "treaty-wrong-signs-then-writes")


@cache
def found_without_a_playbook(name):
    weathers, orders = weathers_of(page_for(name), text_of(name))
    setups = [with_playbook(each, ()) for each in weathers[-1]]
    return short_runs(orders, setups, 120_000, shortened=True), orders


@pytest.mark.parametrize("name", soak_except(MISTAKES, *QUICK))
def test_the_simulator_alone_finds_a_mistake_and_the_world_allows_its_run(name):
    found, orders = found_without_a_playbook(name)
    assert_is_real(trace_of(found, orders))


@pytest.mark.parametrize(
    "name",
    ["road-wrong-lowest-report", soak("road-wrong-learns-by-value"), soak("road-wrong-promise-in-memory")],
)
def test_the_playbook_finds_a_mistake_in_a_few_steps(name):
    weathers, orders = weathers_of(page_for(name), text_of(name))
    assert_is_real(trace_of(attacked_by("playbook", orders, weathers[-1][0], steps=2_000), orders))


def mutations(name, count):
    """Each has one input of the hardest weather."""
    rng, page = Random(f"{name} {count}"), page_for(name)
    for _ in range(count):
        try:
            weathers, orders = weathers_of(page, mutated(text_of(name), rng))
        except CodeError:
            continue
        yield rng.choice(weathers[-1]), orders


@pytest.mark.parametrize(
    ("name", "count"), [("first-page-right-stop-and-wait", 12), soak("treaty-right-two-phase", times_scale(12))]
)
def test_the_simulator_refutes_just_the_mutations_that_the_exact_search_refutes(name, count):
    verdicts = set()
    for setup, orders in mutations(name, count):
        exact = Prover(orders, SearchLimits(states=20_000)).full_search([setup], may_stop_early=True)
        if not isinstance(exact, GaveUp):
            found = short_runs(orders, [setup], 3_000)
            assert (found is None) == isinstance(exact, Proved)
            verdicts.add(type(exact))
    assert len(verdicts) == 2


@pytest.mark.parametrize(
    "name",
    ["treaty-wrong-one-ack-is-enough", soak("road-wrong-waits-for-all"), soak("same-page-wrong-stops-asking")],
)
def test_recovery_agrees_with_the_exact_search_on_which_states_are_stuck(name):
    weathers, orders = weathers_of(page_for(name), text_of(name))
    world, steps = simulated_world(weathers[-1][0], orders), Steps(World(weathers[-1][0], orders), {})
    progress, recovery, seen = Progress(steps, no_limit), RecoveryCheck(), set()
    assert set(possible_deaths(world)) == set(progress.deaths(steps.initial))
    for seed in range(20):
        run = random_run(world, seed, steps=seed % 5 * 6)
        acts, locals = performed(steps, translated(run.acts, world, steps.world))
        assert len(acts) == len(run.acts)
        for dead in progress.deaths(locals):
            rest = run.fork()
            try:
                for process in sorted(dead):
                    rest.do(Act(process, DEATH))
                finishes = not recovery.outcome(rest, factor=1)
            except FailingRunError:
                finishes = False
            assert finishes == (progress.outcome(locals, dead) is Outcome.FINISHES), (seed, dead)
            seen.add(finishes)
    assert seen == {True, False}


@pytest.mark.parametrize("name", soak_except([each for each in MISTAKES if "council" not in each], *QUICK))
def test_a_shrunk_run_needs_each_of_its_steps_and_crashes(name):
    found, orders = found_without_a_playbook(name)
    world = simulated_world(found.setup, orders)
    plan = list(found.path)
    run, outcome = replayed(world, plan)
    assert outcome > 0
    for at, step in enumerate(plan):
        fewer, weaker = replayed(world, plan[:at] + plan[at + 1 :])
        assert weaker < outcome or len(fewer.acts) >= len(run.acts), step  # A start cannot be left out.
        if step.crash is not None:
            assert replayed(world, [*plan[:at], step._replace(crash=None), *plan[at + 1 :]])[1] < outcome


# Long runs.

LOGS = """\
visitor, memory:
    log = []
visitor, on start():
    send(Bruno, RING)
    start_timer()
visitor, on timer():
    log.extend([0] * {items})
    assert log
    {retry}
    start_timer()
host, on RING():
    open()
"""


@pytest.mark.usefixtures("short_attacks")
def test_a_log_that_a_short_run_fills_is_an_error():
    ruling = judged(LOGS.format(items=1_000, retry="send(Bruno, RING)"))
    assert (ruling.verdict.results, ruling.wrong_line) == (("tested", "fails"), 7)
    assert "5,000" in str(ruling.error)
    assert_is_real(ruling.verdict.attack)


@pytest.mark.soak
def test_a_log_that_only_a_long_outage_fills_is_no_failure():
    text = LOGS.format(items=10, retry="send(Bruno, RING)")
    weathers, orders = weathers_of(doorbell(), text)
    world = World(weathers[-1][0], orders)
    steps = Steps(world, {})
    acts, locals = performed(steps, [Act(0, "start"), *[Act(0, "timer")] * 600])
    assert steps.violation(locals)
    assert len(acts) > LONG_RUN
    assert judged(text).verdict.results == ("tested", "tested")


@pytest.mark.soak
def test_a_log_that_fills_up_does_not_hide_that_the_work_is_never_done():
    attack = judged(LOGS.format(items=10, retry="pass")).verdict.attack
    assert attack.failure.goal == "waits"
    assert_is_real(attack)


CATCHES_UP = """\
visitor, memory:
    tries = 0
    is_heard = False
visitor, on start():
    send(Bruno, RING)
    start_timer()
visitor, on timer():
    if is_heard:
        send(Bruno, STEP, tries)
    else:
        tries += 1
        send(Bruno, RING)
    start_timer()
host, on RING():
    send(Anna, HEARD)
visitor, on HEARD():
    is_heard = True
host, on STEP(left):
    if left:
        send(Anna, BACK, left - 1)
    else:
        note(0)
visitor, on BACK(left):
    send(Bruno, STEP, left)
"""


@pytest.mark.soak
def test_a_recovery_may_take_a_round_trip_for_each_timeout_of_a_long_outage():
    assert judged(CATCHES_UP, at_the_end="not Bruno.note").verdict.holds


@pytest.mark.soak
def test_an_outage_reaches_a_limit_that_short_runs_do_not():
    text = RINGS.replace("on timer():", "on timer():\n    tries += 1\n    if tries > 900: stop()")
    text += "visitor, memory:\n    tries = 0\nhost, on RING():\n    open()\n"
    weathers, orders = weathers_of(doorbell(), text)
    assert short_runs(orders, weathers[-1], 3_000) is None
    assert_is_real(trace_of(attacked_by("outages", orders, weathers[-1][0], steps=JOB_STEPS), orders))
