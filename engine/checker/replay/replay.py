"""Follows a plan in the `World`, and says how it ends."""

from collections.abc import Callable

from engine.checker.replay.harassment import harassed
from engine.checker.replay.plans import Plan, follow
from engine.checker.replay.recovery import Recovery
from engine.checker.replay.run import AbandonedRunError, FailingRunError, Run, RunEnd
from engine.checker.search.asynchronous.progress import PATIENCE
from engine.checker.world.transitions import World


class ConfirmedPlan(Plan):
    """A failing plan that keeps its replay, since a stall takes thousands of steps to confirm."""

    def __init__(self, plan: Plan, run: Run, outcome: RunEnd) -> None:
        super().__init__(plan)
        self.run, self.outcome = run, outcome


def replayed_once(world: World, plan: Plan) -> tuple[Run, RunEnd]:
    """The run of a plan, and how it ends. A `ConfirmedPlan` returns its saved run, in that run's own world."""
    return (plan.run, plan.outcome) if isinstance(plan, ConfirmedPlan) else replayed(world, plan)


def replayed(world: World, plan: Plan) -> tuple[Run, RunEnd]:
    """The run of a plan, and how it ends. If its recovery breaks a goal, that is part of the run."""
    run = Run(world)
    return run, outcome_of(run, plan, [], lambda: recovery_of(run))


def recovery_of(run: Run) -> RunEnd:
    return RunEnd.ENDLESS if harassed(run) else Recovery().outcome(run, PATIENCE)


def outcome_of(run: Run, plan: Plan, taken: Plan, recover: Callable[[], RunEnd]) -> RunEnd:
    try:
        follow(run, plan, taken)
        return recover()
    except FailingRunError:
        return RunEnd.VIOLATION
    except AbandonedRunError:
        return RunEnd.FINISHES
