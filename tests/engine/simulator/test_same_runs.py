"""The simulator in JavaScript and the `World` agree on seeded random runs, state by state."""

from contextlib import suppress
from functools import cache
from random import Random

import pytest

from engine.checker.replay.counterexample import replayed, simulated_world
from engine.checker.replay.paths import follow
from engine.checker.replay.run import FailingRunError, ReplayedRun
from engine.checker.search.fault_models import is_fault_free
from engine.checker.world.linearizability import Operation, is_linearizable
from engine.language.run.typed_machine import TypedMachine
from engine.language.values import unboxed
from engine.simulator import schedule
from engine.simulator.compiled import greeting_for
from engine.simulator.translation.program import translated
from engine.simulator.wire import decoded, path_from, setup_data
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.format.tracks import page_topics
from levels.typed.rulings import read, situations, tidied
from tests.engine.simulator.observer import observed
from tests.levels.typed.samples import NAMES, page_for, text_of
from tests.soak import soak

QUICK = ("chronicle-0", "sealed-orders-0", "one-gate-0", "treaty-1", "senate-0")


@cache
def samples():
    """Each page's own protocols, and the other samples."""
    pages = {id: page_of(shipped().level(id)) for id in page_topics()}
    own = {
        f"{id}-{at}": (page, each.text)
        for id, page in pages.items()
        for at, each in enumerate(page.file.protocol)
    }
    return own | {name: (page_for(name), text_of(name)) for name in NAMES}


class _Recorded(ReplayedRun):
    """Describes each step as `observer.js` does."""

    def __init__(self, world):
        super().__init__(world)
        self.steps = []

    def do(self, act):
        self.steps.append({"isBroken": True})
        sent, world = super().do(act), self.world
        timers = self.state.timers
        self.steps[-1] = {
            "isBroken": False,
            "isUnmet": world.unmet(self.state) is not None,
            "variables": [unboxed(each) for each in world.variables(self.state)],
            "sent": list(map(self._envelope, sent)),
            "timers": [self._envelope(e) if world.setup.service else (e, e, ("timer", None)) for e in timers],
        }
        return sent

    def _envelope(self, number):
        sender, receiver, (kind, values) = self.world.envelope(number)
        return sender, receiver, (kind, *unboxed(values))


def as_values(step):
    if step["isBroken"]:
        return step
    envelopes = {key: [(*each[:2], decoded(each[2])) for each in step[key]] for key in ("sent", "timers")}
    return step | envelopes | {"variables": [tuple(map(decoded, each)) for each in step["variables"]]}


@pytest.mark.parametrize("name", [each if each in QUICK else soak(each) for each in samples()])
@pytest.mark.slow
def test_random_runs(name):
    page, text = samples()[name]
    program, random = read(page, tidied(text)), Random(name)
    weathers = [situations(program, each.setups) for each in page.weathers if not is_fault_free(each.setups[0])]
    machine, jobs = TypedMachine(weathers[0][0], program.handlers), []
    for weather in weathers:
        own = schedule.glance(weather)
        jobs += {each.strategy: each for each in random.sample(own, len(own))}.values()
    messages = [
        {"task": "runs", "setup": setup_data(each.setup), "strategy": each.strategy, "steps": 3_000, "seed": at}
        for at, each in enumerate(jobs)
    ]
    _, *replies = observed([greeting_for(translated(machine)), *({**each, "count": 4} for each in messages)])
    assert any(replies)
    for job, runs in zip(jobs, replies, strict=True):
        world = simulated_world(job.setup, program.handlers)
        for found in runs:
            plan, run, taken = path_from(found["plan"], machine), _Recorded(world), []
            with suppress(FailingRunError):
                follow(run, plan, taken)
            assert taken == plan, "a step is not possible in the World"
            assert list(map(as_values, found["steps"])) == run.steps[: len(plan)]
            assert found["fails"] == bool(replayed(world, plan)[1])


def random_history(random):
    times, operations = random.sample(range(100), 14), []
    for asked, answered in map(sorted, zip(times[::2], times[1::2], strict=True)):
        request = random.choice([None, 1, 2, 3])
        operations.append(
            Operation(request, asked, random.choice([answered] * 4 + [None]), random.randrange(4))
        )
    return [each._replace(reply=each.request or each.reply) for each in operations]


def test_both_find_the_same_histories_linearizable():
    histories = [random_history(Random(seed)) for seed in range(400)]
    expected = [is_linearizable(each, 0, lambda state, request: (request or state,) * 2) for each in histories]
    data = [
        [{**e._asdict(), "answered": -1 if e.answered is None else e.answered} for e in own]
        for own in histories
    ]
    assert observed([{"task": "histories", "histories": data}]) == [expected]
    assert 50 < sum(expected) < 350
