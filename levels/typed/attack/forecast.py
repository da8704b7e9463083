"""Plays out an attack in which the traitor only sends each receiver one number, in the first round."""

from collections.abc import Mapping

from engine.checker.by_hand import naming
from engine.checker.by_hand.decisions import Decision
from engine.checker.by_hand.position import Position
from engine.checker.by_hand.rules import follow
from engine.language.setup import Letter


def lies_in(now: Position, kind: str) -> dict[int, int]:
    """Map each receiver to the last number that the traitor has sent it in the first round."""
    events = (each.act.event for each in now.steps if each.before.round == 1)
    return {
        receiver: letter.values[0]
        for sender, receiver, letter in (now.world.envelope(each) for each in events if isinstance(each, int))
        if sender in now.world.traitors and letter.kind == kind and type(letter.values[0]) is int
    }


def with_lies(now: Position, kind: str, lies: Mapping[int, int]) -> Position:
    """The position after only these lies."""
    start, (traitor,) = now.path[0], now.world.traitors
    return follow(start, (naming.lie(start, traitor, [to], Letter(kind, (n,))) for to, n in lies.items()))


def played_out(now: Position, kind: str) -> Position:
    """The end of the run, if the traitor sends nothing but the numbers chosen so far."""
    if now.is_over:
        return now
    return follow(with_lies(now, kind, lies_in(now, kind)), [Decision("round")] * now.setup.rounds)
