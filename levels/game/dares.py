"""Dares a friend to break the orders on the board, or a typed protocol."""

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.cards.orders_code import code_of, is_built_in
from levels.cards.puzzle import NoPuzzleError, survive_calm
from levels.cards.task import StandingOrders
from levels.format.level import Level
from levels.game.fooled import FriendMessage
from levels.game.move_rules import Refused
from levels.game.position import Position
from levels.typed.attack.dare import dare_code, why_no_dare
from levels.typed.rulings import Ruling


def may_dare(position: Position) -> bool:
    """Whether the run on the board breaks these orders, which work in calm weather. It never searches."""
    level, task, now = position.level, position.turns.model, position.run.now
    if not (level and isinstance(task, StandingOrders) and now.phase == "writing" and now.trace):
        return False
    is_broken = now.trace.failure is not None and now.trace.world.handlers == now.orders
    return is_broken and survive_calm(task.night, now.orders) and is_built_in(level)


def dare(position: Position, limits: SearchLimits = DEFAULT_LIMITS) -> FriendMessage:
    """Searches, unless the verdict is known. Raises `Refused` with the reason, or `Stopped`."""
    level, task = position.level, position.turns.model
    assert level is not None
    assert isinstance(task, StandingOrders)
    try:
        code = code_of(level, task.night, position.run.now.orders, limits)
    except NoPuzzleError as error:
        raise Refused(f"You cannot dare a friend: {error}.") from None
    return FriendMessage(
        "orders", code.line, "These orders work as long as nobody interferes. Can you break them?"
    )


def may_dare_with(level: Level, ruling: Ruling) -> bool:
    """Like `may_dare`, for a protocol on a blank page."""
    return not why_no_dare(ruling) and is_built_in(level)


def dare_with(level: Level, ruling: Ruling) -> FriendMessage:
    """Like `dare`, for a protocol on a page, whose `ruling` has the failing run."""
    try:
        line = dare_code(level, ruling).line
    except NoPuzzleError as error:
        raise Refused(f"You cannot dare a friend: {error}.") from None
    return FriendMessage(
        "protocol", line, "This protocol works as long as nobody interferes. Can you break it?"
    )
