"""Helpers for the moves of cards that the menus of the frame no longer need."""

from collections.abc import Collection, Sequence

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


def crash_before(trace: Trace, at: int, possible: Collection[object]) -> Trick | None:
    """A crash while the process of a step waits for it. That is a crash at the end of its previous step."""
    reactions = [
        trace.world.reaction(state, move)
        for state, move in zip(trace.states, trace.moves[: at + 1], strict=False)
    ]
    if (here := reactions.pop()) is None:
        return None
    own = [
        (step, len(each.lines)) for step, each in enumerate(reactions) if each and each.process == here.process
    ]
    tricks = (Trick(step, trace.moves[step]._replace(crash=lines)) for step, lines in own[-1:])
    return next((each for each in tricks if each in possible), None)
