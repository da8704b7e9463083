"""The depth of the two generals' nested knowledge under a message plan, without enumerating runs.

Level 1: general 1 knows that general 0 wants to attack. Level 2: general 0 knows that general 1 knows it, and
so on, alternating (Halpern, Moses 1984, 1990). A general's view is how many messages of each bundle arrived.

If every message can be captured, there is a closed form. Say that a message sent at the start has depth 1, a
reply to it depth 2, and so on. General 1 doubts the order if and only if no message arrived. If general 0 holds
no message deeper than 1, then as far as it knows, none of its replies reached general 1. So general 0 considers
it possible that general 1 is in doubt, and so on. Level k holds if and only if the general who should know it
holds a message of depth k or more.

If captures are limited, what one general holds says more about the other. Then all pairs of counts that can
occur are enumerated. Doubt spreads over them: from pairs in which general 1 doubts to everything that general 0
holds in these pairs, from there to what general 1 holds, and so on.
"""

from collections.abc import Iterator

from engine.model.network_faults import PERFECT
from engine.model.transitions import Model
from engine.protocols.two_generals.messengers import Messengers

Counts = tuple[int, ...]


def is_message_plan(model: Model) -> bool:
    """Whether a model is a message plan whose only faults are captures."""
    faults = model.faults
    plain = faults.roads == PERFECT and not (faults.crashes or faults.traitors or faults.seats or model.held)
    return plain and isinstance(model.machine, Messengers)


def knowledge_depth(
    machine: Messengers, captures: int | None, held: tuple[Counts, Counts], rounds: int, most: int
) -> int:
    """The depth of nested knowledge after `rounds` rounds, given that general 0 wants to attack.

    Args:
        captures: the capture budget, or None if unlimited.
        held: for each general, how many messages of each bundle have arrived.
        most: the result if every level holds.
    """
    messages = sum(b.copies for i, b in enumerate(machine.bundles) if machine.sent_in[i] <= rounds)
    if captures is None or captures >= messages:
        return _depth_with_unlimited_captures(machine, held, most)
    return _depth_with_limited_captures(machine, captures, held, rounds, most)


def _depth_with_unlimited_captures(machine: Messengers, held: tuple[Counts, Counts], most: int) -> int:
    """The depth of knowledge with unlimited captures."""
    furthest = [
        max((machine.sent_in[i] for i, count in enumerate(counts) if count), default=0) for counts in held
    ]
    return next((level for level in range(most) if furthest[1 - level % 2] <= level), most)


def _depth_with_limited_captures(
    machine: Messengers, captures: int, held: tuple[Counts, Counts], rounds: int, most: int
) -> int:
    """The depth of knowledge with a limited number of captures."""
    pairs = list(_pairs(machine, captures, rounds))
    # For each general, the views in which it considers the doubt possible. These sets only grow.
    doubts: list[set[Counts]] = [set(), {(0,) * len(machine.bundles)}]
    for level in range(most):
        knower = 1 - level % 2
        if level:
            before = len(doubts[knower])
            doubts[knower] |= {pair[knower] for pair in pairs if pair[1 - knower] in doubts[1 - knower]}
            if len(doubts[knower]) == before:
                return most
        if held[knower] in doubts[knower]:
            return level
    return most


def _pairs(machine: Messengers, captures: int, rounds: int) -> Iterator[tuple[Counts, Counts]]:
    """All pairs of views that are possible after these rounds, if general 0 wants to attack."""
    bundles = machine.bundles

    def walk(place: int, counts: Counts, left: int) -> Iterator[Counts]:
        if place == len(bundles):
            yield counts
            return
        bundle = bundles[place]
        sent = machine.sent_in[place] <= rounds and (bundle.after is None or counts[bundle.after] > 0)
        copies = bundle.copies if sent else 0
        for taken in range(min(copies, left) + 1):
            yield from walk(place + 1, (*counts, copies - taken), left - taken)

    for counts in walk(0, (), captures):
        yield (
            tuple(count if bundles[i].sender == 1 else 0 for i, count in enumerate(counts)),
            tuple(count if bundles[i].sender == 0 else 0 for i, count in enumerate(counts)),
        )
