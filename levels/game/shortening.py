"""The star for short orders in a level of cards: counts their lines, and reopens a night to shorten them."""

from dataclasses import replace

from levels.cards.task import StandingOrders
from levels.format.level import Level
from levels.format.orders.stages import stage_of
from levels.game.position import Position


def lines_written(position: Position) -> int:
    """The length of the orders on the board."""
    task = position.turns.model
    assert isinstance(task, StandingOrders)
    return task.night.length(position.run.now.orders)


def reopened(position: Position, stage: int) -> Level:
    """The level in which a night that has been won begins with the orders that won it last."""
    level = position.level
    assert level is not None
    night, orders = next(
        (run.model.night, run.now.orders)
        for run in reversed(position.endings)
        if isinstance(run.model, StandingOrders) and run.model.night.number == stage + 1
    )
    again = stage_of(night, orders, shortening=True)
    return replace(level, stages=(*level.stages[:stage], again, *level.stages[stage + 1 :]))
