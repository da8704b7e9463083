"""Decides whether the replies of a service could have come from one machine (Herlihy and Wing 1990).

That is so if the operations can be put in one order in which each gets its reply, and none comes before another
that was answered before it began. The search is that of Wing and Gong (1993), with the cache of Lowe (2017).
"""

from collections import deque
from collections.abc import Callable, Hashable, Sequence
from sys import maxsize
from typing import Any, Final, NamedTuple

CONFLICT_NODES: Final = 3_000
"""The most nodes that `conflict` visits to find out whether one reply is needed."""


class Operation(NamedTuple):
    """A request and its reply, with the times at which it was `asked` and `answered`.

    One without an answer may take effect at any later time, or never.
    """

    request: Any
    asked: int
    answered: int | None = None
    reply: Any = None


Apply = Callable[[Any, Any], tuple[Hashable, Any]]
"""The service on one machine: (state, request) -> (next state, reply)."""


def is_linearizable(operations: Sequence[Operation], initial: Hashable, apply: Apply) -> bool:
    """Whether the operations are linearizable to the sequential model given by `initial` and `apply`.

    The work can grow with the factorial of the number of unanswered operations.
    """
    return _may_be_linearizable(operations, initial, apply, maxsize)


def _may_be_linearizable(operations: Sequence[Operation], initial: Hashable, apply: Apply, nodes: int) -> bool:
    """Searches for a linearization. Returns True if it finds one, or gives up after this many `nodes`.

    Orders that need few of the unanswered operations are tried first, since those fit anywhere.
    """
    answered = {1 << at: each.answered for at, each in enumerate(operations) if each.answered is not None}
    earlier = [sum(bit for bit, time in answered.items() if time < each.asked) for each in operations]
    needed = sum(answered)
    # A node is a state of the machine, and the operations that have led to it, as bits.
    queue, seen = deque([(initial, 0)]), set[tuple[Hashable, int]]()
    while queue:
        state, done = queue.pop()
        if not needed & ~done or len(seen) > nodes:
            return True
        for at, operation in enumerate(operations):
            if done >> at & 1 or earlier[at] & ~done:
                continue
            after, reply = apply(state, operation.request)
            node = after, done | 1 << at
            if node in seen:
                continue
            if operation.answered is None and after != state:
                seen.add(node)
                queue.appendleft(node)
            elif operation.answered is not None and reply == operation.reply:
                seen.add(node)
                queue.append(node)
    return False


def conflict(operations: Sequence[Operation], initial: Hashable, apply: Apply) -> list[Operation]:
    """Answered operations that cannot be linearized together; empty if the operations are linearizable.

    A reply that is not needed for that is forgotten, but its request may still have taken effect. Each one
    multiplies the possible orders, so a long history keeps some replies that may not be needed.
    """
    if is_linearizable(operations, initial, apply):
        return []
    kept = list(operations)
    for at, operation in enumerate(operations):
        fewer = [*kept[:at], Operation(operation.request, operation.asked), *kept[at + 1 :]]
        if operation.answered is not None and not _may_be_linearizable(fewer, initial, apply, CONFLICT_NODES):
            kept = fewer
    return [each for each in kept if each.answered is not None]
