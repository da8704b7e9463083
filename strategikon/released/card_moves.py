"""Helpers for the moves of cards that the menus of the frame no longer need."""

from collections.abc import Sequence

from engine.checker.setup import Orders
from engine.checker.world.trace import Trace
from levels.cards.edits import Edit
from levels.cards.tricks import Trick
from levels.format.orders.night import Night


def next_setting(changes: Sequence[Edit], orders: Orders) -> Edit:
    """Choose among the changes to one line the one that cycles to its next setting."""
    return min(changes, key=lambda each: each.line.setting < orders[each.block][each.at].setting)


def crash_before_text(night: Night, trace: Trace, trick: Trick) -> str:
    reaction = trace.world.reaction(trace.states[trick.at], trick.move)
    assert reaction is not None
    who = night.name(trace.world.machine.names[reaction.process])
    return f"Make {who} {night.words.crash} while waiting, right after step {trick.at + 1}"
