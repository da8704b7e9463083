"""Plan assessment with cold caches: changing one parameter in a level with six to eight generals."""

from collections.abc import Iterator
from functools import partial

from benchmarks.report import Figure, timed
from engine.oracle.oral import knapsack
from engine.oracle.plans import assessment
from engine.oracle.plans import plan as plans
from engine.oracle.plans.adversary import Adversary
from engine.oracle.plans.assessment import Assessment, assess, cheapest
from engine.oracle.plans.plan import Plan, Price

TWO = Adversary(traitors=2)
WORST = 45.0


def figures() -> Iterator[Figure]:
    """The level's slowest plan with cold caches, and choosing the cheapest of three protocols."""
    board = [Plan.of("oral-messages", generals=n, depth=m) for n in (6, 7, 8) for m in (1, 2, 3)]
    taken = {plan: timed(partial(_cold, plan, TWO), 5) for plan in board}
    worst = max(taken, key=taken.__getitem__)
    n, m = worst.value("generals"), worst.value("depth")
    yield Figure("the-price, slowest change of a setting", taken[worst], WORST, "ms", f"OM({m}), {n} generals")
    three = [
        Plan.of("oral-messages", generals=10, depth=3),
        Plan.of("phase-king", generals=10, faults=3),
        Plan.of("signed-messages", generals=10, depth=3),
    ]

    def ledger() -> object:
        assessment._CACHE.clear()
        return cheapest(three, Adversary(traitors=3), Price.of(values=1, keys=50))

    yield Figure("3 protocols, 10 generals, 3 traitors", timed(ledger, 5), 100, "ms")


def _cold(plan: Plan, enemy: Adversary) -> Assessment:
    assessment._CACHE.clear()
    knapsack.costs.cache_clear()
    plans._build.cache_clear()
    return assess(plan, enemy)
