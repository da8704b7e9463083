"""The tree of relayed values, known as exponential information gathering.

A node is a path of different processes, beginning with the one whose value it is. Each process stores a value
for every path that it is not on: at (0, 2, 5) it stores 0's value as relayed by 2 and then 5. Oral messages use
one such tree, interactive consistency uses one for each process.

Sources: Lamport, Shostak, Pease 1982 (OM); Bar-Noy, Dolev, Dwork, Strong 1987 (the tree).
"""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property, lru_cache
from typing import Any

from engine.model.events import Message, Payload, Send
from engine.model.machine import Machine, Timing, note_round
from engine.model.orders import ATTACK, ORDERS, RETREAT, Ballot, Order, winning_order

Path = tuple[int, ...]
Levels = tuple[tuple[Order, ...], ...]


@dataclass(frozen=True, slots=True, order=True)
class Saying:
    """A relayed order, and the path it has taken. An empty path means the sender's own order."""

    path: Path
    order: Order


def values_sent(processes: int, depth: int) -> int:
    """The number of values that OM(depth) sends among n processes: (n-1) + (n-1)(n-2) + ..."""
    total, term = 0, 1
    for k in range(1, min(depth, max(processes - 2, 0)) + 2):
        term *= processes - k
        total += term
    return total


@lru_cache(maxsize=4096)
def possible_messages(path: Path) -> tuple[Saying, Saying]:
    """The two possible messages about a path. Cached, so that equal messages are the same object."""
    return Saying(path, ATTACK), Saying(path, RETREAT)


class Tree:
    """The paths of the tree, and the operations of a process on its values. Built once for each machine.

    Args:
        depth: m, the number of relay rounds.
        roots: the processes that send their own order in round 1.
        defaults: for each process, the order that it assumes for silence or a tie.
    """

    def __init__(self, processes: int, depth: int, roots: Sequence[int], defaults: Sequence[Order]) -> None:
        self.processes = processes
        self.depth = depth
        self.roots = tuple(roots)
        self.defaults = tuple(defaults)
        self.levels: list[list[Path]] = [[(root,) for root in roots]]
        for _ in range(depth):
            self.levels.append(
                [(*path, k) for path in self.levels[-1] for k in range(processes) if k not in path]
            )
        self._held = [
            [[path for path in level if p not in path] for level in self.levels] for p in range(processes)
        ]
        self._place = [[{path: i for i, path in enumerate(level)} for level in held] for held in self._held]
        self._relays = [[self._relay_table(p, r) for r in range(depth)] for p in range(processes)]
        self._children = [[self._child_table(p, r) for r in range(depth)] for p in range(processes)]
        # When the player changes a draft, the votes of most generals stay the same.
        self._counted = lru_cache(maxsize=32)(self._count)

    def _relay_table(self, process: int, level: int) -> list[tuple[tuple[Send, ...], tuple[Send, ...]]]:
        """For each path that a process stores, what it sends if the value is ATTACK, and if it is RETREAT."""
        table = []
        for path in self._held[process][level]:
            attack, retreat = possible_messages(path)
            others = [k for k in range(self.processes) if k != process and k not in path]
            table.append((tuple(Send(k, attack) for k in others), tuple(Send(k, retreat) for k in others)))
        return table

    def _child_table(self, process: int, level: int) -> list[tuple[int, ...]]:
        place = self._place[process][level + 1]
        return [
            tuple(place[(*path, k)] for k in range(self.processes) if k != process and k not in path)
            for path in self._held[process][level]
        ]

    def announce(self, process: int, order: Order) -> tuple[Send, ...]:
        """The messages of round 1, in which a root sends its own order."""
        saying = possible_messages(())[0 if order == ATTACK else 1]
        return tuple(Send(k, saying) for k in range(self.processes) if k != process)

    def store(self, process: int, round_: int, inbox: tuple[Message, ...]) -> tuple[Order, ...]:
        """The values received in a round. Missing and invalid ones are replaced by the default."""
        default = self.defaults[process]
        place = self._place[process][round_ - 1]
        values = [default] * len(place)
        for message in inbox:
            saying = message.payload
            where = place.get((*saying.path, message.sender))
            if where is not None:
                order = saying.order
                values[where] = order if order in ORDERS else default
        return tuple(values)

    def relay(self, process: int, round_: int, values: tuple[Order, ...]) -> tuple[Send, ...]:
        """The messages of the next round: each value of this round, to everyone who is not on its path."""
        table = self._relays[process][round_ - 1]
        return tuple(
            send
            for (attack, retreat), value in zip(table, values, strict=True)
            for send in (attack if value == ATTACK else retreat)
        )

    def resolve(self, process: int, levels: Levels) -> Levels:
        """The recursive majority: the value of each path after the votes below it.

        The vote on a path counts the value that the process itself received, and the result for each child.
        These are the n-1 votes of the paper. A single majority over all copies would be a different, wrong
        protocol. `levels` may be shorter than the tree; its last level then counts as the leaves.
        """
        default = self.defaults[process]
        resolved = [levels[-1]]
        for level in range(len(levels) - 2, -1, -1):
            below = resolved[-1]
            row = []
            for own, children in zip(levels[level], self._children[process][level], strict=True):
                attacks = (own == ATTACK) + sum(below[child] == ATTACK for child in children)
                row.append(winning_order(attacks, 1 + len(children), default))
            resolved.append(tuple(row))
        return tuple(reversed(resolved))

    def ballots(self, process: int, levels: Levels) -> tuple[Ballot, ...]:
        """All votes that a process takes, starting with those on the roots."""
        return self._counted(process, levels) if levels else ()

    def _count(self, process: int, levels: Levels) -> tuple[Ballot, ...]:
        resolved = self.resolve(process, levels)
        ballots = []
        for level in range(len(levels)):
            if level == len(levels) - 1:
                # A leaf has only the process's own vote.
                own = (process,)
                for path, vote in zip(self._held[process][level], levels[level], strict=True):
                    ballots.append(Ballot(path, own, (vote,), int(vote == ATTACK), False, vote))
                break
            for i, path in enumerate(self._held[process][level]):
                children = self._children[process][level][i]
                voters = [process, *(self._held[process][level + 1][child][-1] for child in children)]
                votes = [levels[level][i], *(resolved[level + 1][child] for child in children)]
                order = sorted(range(len(voters)), key=voters.__getitem__)
                attacks = votes.count(ATTACK)
                ballots.append(
                    Ballot(
                        path,
                        tuple(voters[j] for j in order),
                        tuple(votes[j] for j in order),
                        attacks,
                        2 * attacks == len(votes),
                        resolved[level][i],
                    )
                )
        return tuple(ballots)

    def value_at(self, process: int, levels: Levels, path: Path) -> Order | None:
        """The value that a process stores for a path, or None if it has not received it yet."""
        if process in path or len(path) > len(levels):
            return None
        where = self._place[process][len(path) - 1].get(path)
        return None if where is None else levels[len(path) - 1][where]


# The base of the protocols in which every process relays the values it receives.


class RelayingMachine(Machine):
    """A machine whose messages are `Saying`s. Each process stores them in a tree of paths.

    Args:
        generals: the number of processes, at least 2.
        depth: the number of relay rounds. Values above n-2 have the effect of n-2, since no receivers remain.
        default: the order assumed for silence or a tie, as one value or one per process.
        roots: the processes that send their own order in round 1.
    """

    timing = Timing.ROUNDS
    measures = ("lies",)
    relays_orders = True

    def __init__(
        self, generals: int, depth: int, default: Order | tuple[Order, ...], roots: tuple[int, ...]
    ) -> None:
        self.processes = generals
        self.depth = min(depth, max(generals - 2, 0))
        self.rounds = self.depth + 1
        self.defaults = (default,) * generals if isinstance(default, str) else tuple(default)
        self.roots = roots
        self.values = len(roots) * values_sent(generals, self.depth)

    @cached_property
    def tree(self) -> Tree:
        """The EIG tree. Built lazily, since that can take seconds with many generals."""
        return Tree(self.processes, self.depth, self.roots, self.defaults)

    def forgeries(self, process: int, payload: Payload, receiver: int) -> tuple[Saying | None, ...]:
        assert isinstance(payload, Saying)
        return (*possible_messages(payload.path), None)

    def words(self, payload: Any) -> str:
        order = str(payload.order).upper()
        if not payload.path:
            return order
        return f"{' said '.join(self.names[p] for p in reversed(payload.path))} said {order}"

    def round_name(self, round_: int) -> str:
        return note_round(round_, self.rounds)

    def label(self, payload: Any) -> str:
        return "silence" if payload is None else str(payload.order)

    def recode(self, payload: Any) -> Saying:
        attack, retreat = possible_messages(payload.path)
        return retreat if payload.order == attack.order else attack

    def path(self, payload: Any) -> tuple[int, ...]:
        return tuple(payload.path)
