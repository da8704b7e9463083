"""The fewest lies that explain one general's view in oral messages, for a given set of traitors.

Given the value delivered to each receiver, the relays of a message are independent of each other.
What the general heard is known; what others heard from a traitor is unconstrained. So for each node of
the path tree it is enough to know the fewest lies below it, for either order that its last general may hold. If
the decision of another general (the *watched* one) matters, this is computed for each of that general's
results. The answer is exact. Messages that have not been sent yet count as honest.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from engine.model.configuration import Configuration
from engine.model.eig_tree import Path
from engine.model.faults import Faults
from engine.model.orders import ATTACK, ORDERS, RETREAT, Order, received, winning_order
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.oracle.epistemic.possible_traitors import Heard, sets_explaining
from engine.oracle.question import DEFAULT_LIMITS, SearchLimitExceeded, SearchLimits
from engine.protocols.oral.interactive_consistency import InteractiveConsistency
from engine.protocols.oral.oral_messages import OralMessages

TraitorMessages = Mapping[tuple[int, Path, int], Order | None]
"""(speaker, path by which the speaker heard it, receiver) -> the order sent; None for silence."""

_Table = Mapping[int, tuple[int, Any]]
"""The watched general's result at a node -> (fewest lies, back pointer).

The result is 1 for ATTACK and 0 for RETREAT; it is 0 if nobody is watched.
"""

_ATTACKS = {ATTACK: 1, RETREAT: 0}
_HONEST: tuple[int, Any] = (0, None)


@dataclass(frozen=True, slots=True)
class LieExplanation:
    """An explanation of a general's view: the traitors (ascending), all inputs, the lies and their count."""

    traitors: tuple[int, ...]
    inputs: tuple[Order | None, ...]
    lies: int
    words: TraitorMessages

    def replay(self, machine: OralMessages | InteractiveConsistency, rounds: int) -> Run[Configuration]:
        """Replay this explanation to the end of `rounds` rounds, or to the first choice after them."""
        run: Run[Configuration] = Run(Rounds(machine, self.inputs, Faults(self.traitors)))
        while (choice := run.pending) is not None and run.now.round <= rounds:
            subject = choice.subject
            key = (subject.process, subject.path, subject.receiver)
            label = (self.words[key] or "silence") if key in self.words else None
            pick = choice.honest if label is None else choice.index(label)
            assert pick is not None
            run.extend(pick)
        return run


class LieExplainer:
    """Finds the explanations of a general's view, for a given set of traitors.

    Args:
        general: the loyal general who heard `told`.
        own: the general's own order, or None.
        rounds: the number of rounds that `told` covers.
        traitors: a set of traitors that explains it (`possible_traitors.consistent`).
        limits: the search limits; each table counts as one state.
        states: the number of states already counted.

    The methods raise `SearchLimitExceeded` when a limit is reached.
    """

    def __init__(
        self,
        machine: OralMessages | InteractiveConsistency,
        general: int,
        own: Order | None,
        told: Heard,
        rounds: int,
        traitors: Iterable[int],
        limits: SearchLimits = DEFAULT_LIMITS,
        states: int = 0,
    ) -> None:
        self.machine, self.general, self.own = machine, general, own
        self.heard, self.rounds = told, rounds
        self.traitors = tuple(sorted(traitors))
        self.limits = limits
        self.states = states
        self._tables: dict[tuple[Path, Order, int], _Table] = {}
        self._alike = _unanimous(told)

    def fewest(self, order: Order | None = None) -> LieExplanation | None:
        """The explanation with the fewest lies, or None. If `order` is given, it must be general 0's input."""
        return self._cheapest(-1, None, order)

    def fewest_with(self, watched: int, decision: Order) -> LieExplanation | None:
        """The explanation with the fewest lies in which another loyal general makes this decision, or None."""
        return self._cheapest(watched, decision, None)

    # Combining the trees.

    def _cheapest(self, watched: int, decision: Order | None, order: Order | None) -> LieExplanation | None:
        tallies: dict[int, tuple[int, Any]] = {0: _HONEST}
        roots = self.machine.tree.roots
        for root in roots:
            extended: dict[int, tuple[int, Any]] = {}
            for attacks, (cost, trail) in tallies.items():
                for held, result, lies in self._root(root, watched, order if root == 0 else None):
                    key = attacks + result
                    if key not in extended or cost + lies < extended[key][0]:
                        extended[key] = (cost + lies, (trail, root, held, result))
            tallies = extended
        wanted = [
            entry
            for attacks, entry in tallies.items()
            if decision is None or self._majority(watched, attacks, len(roots)) == _ATTACKS[decision]
        ]
        return self._story(watched, min(wanted, key=lambda entry: entry[0])) if wanted else None

    def _root(self, root: int, watched: int, order: Order | None) -> Iterator[tuple[Order, int, int]]:
        """Yield each order that the root's general may hold, with the watched general's result and the lies."""
        for held in (self.own,) if root == self.general else ORDERS:
            if held is None or (order is not None and held != order):
                continue
            for result, (lies, _) in self._table((root,), held, watched).items():
                own = watched == root
                yield held, _ATTACKS[held] if own else result, lies

    def _story(self, watched: int, entry: tuple[int, Any]) -> LieExplanation:
        lies, trail = entry
        inputs: list[Order | None] = [None] * self.machine.processes
        words: dict[tuple[int, Path, int], Order | None] = {}
        while trail is not None:
            trail, root, held, result = trail
            inputs[root] = held
            self._add_lies((root,), held, watched, 0 if watched == root else result, words)
        return LieExplanation(self.traitors, tuple(inputs), lies, words)

    # One tree.

    def _options(self, node: Path, k: int, holds: Order) -> tuple[tuple[Order | None, int], ...]:
        """The orders that a node's last general may have sent to receiver `k`, each with its cost in lies."""
        free = node[-1] in self.traitors and len(node) <= self.rounds
        if k == self.general and len(node) <= self.rounds:
            said = self.heard[node]
            return ((said, int(said != holds)),) if free or said == holds else ()
        return tuple((order, int(order != holds)) for order in ORDERS) if free else ((holds, 0),)

    def _settled(self, node: Path, holds: Order, watched: int) -> bool:
        """Whether no lie is needed at or below a node, because everyone gets its last general's order."""
        if len(node) > self.rounds:
            return True
        if watched < 0 and self._alike[node] == holds:
            return True
        heard = self.general in node or self.heard[node] == holds
        return heard and node[-1] not in self.traitors and all(t in node for t in self.traitors)

    def _table(self, node: Path, holds: Order, watched: int) -> _Table:
        if watched in node:
            watched = -1
        if watched < 0 and self.general in node:
            return {0: _HONEST}
        key = (node, holds, watched)
        known = self._tables.get(key)
        if known is None:
            self.states += 1
            if self.limits.should_stop(self.states):
                raise SearchLimitExceeded
            known = self._tables[key] = self._results(node, holds, watched)
        return known

    def _results(self, node: Path, holds: Order, watched: int) -> _Table:
        if self._settled(node, holds, watched):
            return {_ATTACKS[holds] if watched >= 0 else 0: _HONEST}
        leaf = len(node) == self.machine.rounds
        tallies: dict[int, tuple[int, Any]] = {0: _HONEST}
        # Start with the general, since what it heard prunes impossible orders soonest.
        for k in (self.general, *(p for p in range(self.machine.processes) if p != self.general)):
            if k in node:
                continue
            entries = self._entries(node, k, holds, watched, leaf)
            extended: dict[int, tuple[int, Any]] = {}
            for attacks, (cost, trail) in tallies.items():
                for add, (lies, how) in entries.items():
                    key = attacks + add
                    if key not in extended or cost + lies < extended[key][0]:
                        extended[key] = (cost + lies, (trail, k, how))
            if not extended:
                return {}
            tallies = extended
        if watched < 0 or leaf:
            return tallies
        results: dict[int, tuple[int, Any]] = {}
        for attacks, entry in tallies.items():
            result = self._majority(watched, attacks, self.machine.processes - len(node))
            if result not in results or entry[0] < results[result][0]:
                results[result] = entry
        return results

    def _majority(self, watched: int, attacks: int, votes: int) -> int:
        return _ATTACKS[winning_order(attacks, votes, self.machine.defaults[watched])]

    def _entries(self, node: Path, k: int, holds: Order, watched: int, leaf: bool) -> _Table:
        """One receiver's contribution to the watched general's tally: its own vote, or its relay's result."""
        entries: dict[int, tuple[int, Any]] = {}
        for said, cost in self._options(node, k, holds):
            value = received(said, self.machine.defaults[k])
            below: _Table = {0: _HONEST} if leaf else self._table((*node, k), value, watched)
            for result, (lies, _) in below.items():
                add = _ATTACKS[value] if k == watched else result
                if add not in entries or cost + lies < entries[add][0]:
                    entries[add] = (cost + lies, (said, value, result))
        return entries

    def _add_lies(
        self, node: Path, holds: Order, watched: int, wanted: int, words: dict[tuple[int, Path, int], Any]
    ) -> None:
        """Add to `words` the cheapest lies at and below a node that produce the `wanted` result."""
        if watched in node:
            watched = -1
        _, trail = self._table(node, holds, watched)[wanted]
        while trail is not None:
            trail, k, (said, value, result) = trail
            if said != holds:
                words[node[-1], node[:-1], k] = said
            if len(node) < self.machine.rounds:
                self._add_lies((*node, k), value, watched, result, words)


def _unanimous(told: Heard) -> dict[Path, Order | None]:
    """Map each path to the order received on it and on all its extensions, or to None if they differ."""
    alike: dict[Path, Order | None] = dict(told)
    for path in sorted(told, key=len, reverse=True):
        if len(path) > 1 and alike[path] != told[path[:-1]]:
            alike[path[:-1]] = None
    return alike


# Reconstruct a run from only the messages that one general received.


def reconstruct_run(
    machine: OralMessages, general: int, told: Heard, most: int, limits: SearchLimits = DEFAULT_LIMITS
) -> Run[Configuration] | None:
    """The run with the fewest traitors (up to `most`), then the fewest lies, that fits a loyal general's view.

    Indistinguishable runs give the same result, so it reveals nothing more about the real run. `told` covers
    all rounds; `limits` counts sets and tables.

    Returns:
        The finished run; None if that many traitors cannot explain the messages.

    Raises:
        SearchLimitExceeded: a limit was reached.
    """
    for traitors in sets_explaining(told, machine.processes, general, most, limits) or ():
        story = LieExplainer(machine, general, None, told, machine.rounds, traitors, limits).fewest()
        if story is not None:
            return story.replay(machine, machine.rounds)
    return None
