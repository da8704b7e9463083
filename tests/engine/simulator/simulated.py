"""Helpers for tests of the simulator and the driver."""

from contextlib import suppress
from dataclasses import replace
from random import Random

from engine.checker.replay.run import AbandonedRunError, FailingRunError, ReplayedRun
from engine.checker.search.rounds.forgery import situations
from engine.checker.world.acts import Act
from engine.simulator import schedule
from engine.simulator.compiled import compiled_attacker
from levels.typed.rulings import read


def weathers_of(page, text):
    """The setups of each weather, and the orders."""
    program = read(page, text)
    return [situations(program, each.setups) for each in page.weathers], program.handlers


def random_run(world, seed, steps=40):
    """A run with timeouts, crashes, and late and repeated messages. It ends if it breaks a goal."""
    run, rng = ReplayedRun(world), Random(seed)
    with suppress(FailingRunError, AbandonedRunError):
        run.catch_up()
        for _ in range(steps):
            sent, in_flight = list(run.network.sent), run.network.in_flight
            if in_flight and rng.random() < 0.75:
                message = in_flight.pop(rng.randrange(len(in_flight)))
                act = Act(world.envelope(message).receiver, message)
            elif acts := [*run.timeouts() * 3, *(Act(world.envelope(e).receiver, e) for e in sent[-6:])]:
                act = rng.choice(acts)
            else:
                break
            run.do(act._replace(crash=0) if run.may_crash(act.process) and rng.random() < 0.1 else act)
            run.catch_up()
    return run


def first_failure(orders, jobs, shortened=False):
    """The failing run that the simulator finds in these jobs, if any."""
    with compiled_attacker(jobs[0].setup, orders, lambda: False, lambda _: None) as attacker:
        found = attacker._first_failure(jobs)
        return attacker.shortened(found) if found and shortened else found


def short_runs(orders, setups, steps, shortened=False):
    return first_failure(orders, schedule._short_runs(setups, steps), shortened)


def attacked_by(strategy, orders, *setups, steps=None):
    return first_failure(orders, [schedule.Job(e, strategy, steps or schedule.FIXED_JOB_STEPS) for e in setups])


def with_playbook(setup, plays):
    return replace(setup, simulation=replace(setup.simulation, playbook=plays))
