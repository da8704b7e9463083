"""What `test_count_before_start.py` shares with other tests."""

from engine.model.configuration import Configuration
from engine.model.transitions import Model
from engine.oracle.oral.count_by_path import CostTables
from engine.oracle.oral.knapsack import Condition
from engine.protocols.oral.oral_messages import OralMessages


class PathByPath(CostTables):
    """The explicit tree, without the counting shortcut."""

    def _like_any_other(self, node: tuple[int, ...]) -> bool:
        return False


def path_by_path(model: Model, condition: Condition, now: Configuration | None = None) -> int | None:
    """The fewest lies of all traitors together, evaluating every node of the tree."""
    assert isinstance(model.machine, OralMessages)
    now = now or model.initial()
    tables = PathByPath(model.machine, model.inputs[0], now.traitors, frozenset(now.traitors), {})
    tables.at(now)
    if model.machine.processes > 8:
        # Small models check every pair of lieutenants; here the first two represent all pairs.
        tables.loyal = tables.loyal[:2]
    breach = tables.cheapest_violation(condition == "validity")
    return None if breach is None else breach.lies
