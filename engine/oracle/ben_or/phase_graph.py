"""An exact abstraction of Ben-Or (crashes, n > 2f): a few hundred nodes give the reachable decisions.

A node omits everything irrelevant:

- A message only matters while its receiver has not finished the phase, and a vote is sent to all. So a node
  stores the votes cast in each phase, and for each process its phase and the votes that it has heard.
- The slowest process may always go first. No slower process can add a vote that it could receive. If it decides
  v, agreement says that only v could have been decided. So a run is a sequence of phases, and in each of them
  the processes finish independently of each other.
- Rounds are counted from the slowest process. Only the parity of its round is stored, if the coin depends on
  it.
- Symmetry: processes with equal states are interchangeable, and so are votes for the same value.
- The first decision determines all the others.

A process that begins a phase late, when votes of that phase have already arrived, may hear more than n-f of
them, and hears them at once. Which processes can be late together is not tracked through all phases. Instead
there are two graphs. In the *sure* graph (an under-approximation) a process is late at most in every other
phase, and never at the beginning of a round that all begin together. Each of its paths is a real schedule. In
the *generous* graph (an over-approximation) anyone may be late in any phase, as long as somebody is on time.
Each real schedule is one of its paths. If both graphs give the same answer, it is exact.
"""

from collections import Counter
from collections.abc import Iterator
from functools import cached_property, lru_cache
from itertools import combinations_with_replacement, product
from typing import Final, NamedTuple

from engine.model.orders import ORDERS, Order

# The outcomes of one Ben-Or phase for a process, as a function of the vote counts it receives.

Counts = tuple[int, int, int]
"""The number of ATTACK, RETREAT and unsure votes."""

NONE: Final[Counts] = (0, 0, 0)
_UNSURE: Final = 2

Outcomes = dict[int, Counts]
"""Maps each outcome (0 ATTACK, 1 RETREAT, 2 unsure) to the additional votes that produce it."""


class Rules(NamedTuple):
    """The numeric parameters of `engine.protocols.asynchronous.ben_or.BenOr`."""

    generals: int
    wait: int
    half: int
    few: int
    coin: str


def parity_after(odd: int, rounds: int) -> int:
    """The parity of the round that comes `rounds` later; -1 if it does not matter."""
    return odd if odd < 0 else odd ^ (rounds & 1)


def add_counts(counts: Counts, vote: int) -> Counts:
    attack, retreat, unsure = counts
    return attack + (vote == 0), retreat + (vote == 1), unsure + (vote == _UNSURE)


@lru_cache(maxsize=65_536)
def first_phase(rules: Rules, heard: Counts, cast: Counts, late: bool) -> Outcomes:
    """A process's possible phase 2 votes, given the phase 1 votes `cast` and those it has already `heard`.

    A `late` process can receive more than a quorum, because votes arrived before it began the phase.
    """
    found: Outcomes = {}
    for more in _receivable(rules, heard, cast, late):
        counts = heard[0] + more[0], heard[1] + more[1]
        most = max(counts)
        found.setdefault(counts.index(most) if most > rules.half else _UNSURE, more)
    return found


@lru_cache(maxsize=65_536)
def second_phase(
    rules: Rules, heard: Counts, cast: Counts, late: bool, x: int, odd: int
) -> tuple[Outcomes, Outcomes]:
    """The values that a process can decide at the end of a round, and those it can adopt without deciding."""
    decided: Outcomes = {}
    held: Outcomes = {}
    for more in _receivable(rules, heard, cast, late):
        counts = heard[0] + more[0], heard[1] + more[1]
        most = max(counts)
        leading = counts.index(most)
        if most > rules.few:
            decided.setdefault(leading, more)
        elif most:
            held.setdefault(leading, more)
        else:
            coins = {"fair": (0, 1), "zero": (1,), "parity": (1 - odd,), "keep": (x,)}[rules.coin]
            for order in coins:
                held.setdefault(order, more)
    return decided, held


def _receivable(rules: Rules, heard: Counts, cast: Counts, late: bool) -> Iterator[Counts]:
    """The combinations of votes that a process can still receive before its phase ends."""
    need = max(0, rules.wait - sum(heard))
    attack, retreat, unsure = (total - received for total, received in zip(cast, heard, strict=True))
    for a in range(attack + 1):
        for r in range(retreat + 1):
            if late:
                for u in range(max(0, need - a - r), unsure + 1):
                    yield a, r, u
            elif 0 <= need - a - r <= unsure:
                yield a, r, need - a - r


def subtract_counts(counts: Counts, vote: int) -> Counts:
    attack, retreat, unsure = counts
    return attack - (vote == 0), retreat - (vote == 1), unsure - (vote == _UNSURE)


# The graph of phases.

Valence = frozenset[Order]
"""The decisions that have been made or can still be made: none, one, or both."""

BOTH: Final[Valence] = frozenset(ORDERS)


class ActiveProcess(NamedTuple):
    """A process that has not finished.

    Attributes:
        level: its phase, counted from phase 1 of the slowest process's round.
        x: its preference, if the coin mode is `keep`; else 0.
        own: its own vote in this phase if it may have begun the phase late; else -1.
        known: the votes that may have arrived before it began the phase, if it began it in the same step as the
            previous phase; else ().
        heard: the votes that it has heard, its own included, in this phase and in each later one.
    """

    level: int
    x: int
    own: int
    known: tuple[int, ...]
    heard: tuple[Counts, ...]


class GraphNode(NamedTuple):
    """A node of the graph: an abstract configuration.

    Attributes:
        odd: the parity of the slowest process's round, if the coin depends on it; else -1.
        left: the number of rounds left, including that one; None if there are too many to matter.
        votes: the votes cast in each phase, from phase 1 of that round on.
        waiting: the processes that have neither crashed nor finished, sorted.
    """

    odd: int
    left: int | None
    votes: tuple[Counts, ...]
    waiting: tuple[ActiveProcess, ...]

    @property
    def level(self) -> int:
        return min(waiter.level for waiter in self.waiting)

    def without(self, waiter: ActiveProcess) -> GraphNode | None:
        """The node after this process crashes; None if no process is left."""
        waiting = list(self.waiting)
        waiting.remove(waiter)
        return instant(self.odd, self.left, self.votes, waiting) if waiting else None

    @property
    def fresh(self) -> bool:
        """Whether every process has just begun a round and no other messages are in transit."""
        if len(self.votes) > 1 or sum(self.votes[0]) != len(self.waiting):
            return False
        return all(not w.level and len(w.heard) == 1 and sum(w.heard[0]) == 1 for w in self.waiting)


def instant(odd: int, left: int | None, votes: tuple[Counts, ...], waiting: list[ActiveProcess]) -> GraphNode:
    """Build a node, counting phases from the round of its slowest process."""
    past = 2 * (min(waiter.level for waiter in waiting) // 2)
    if past:
        votes = votes[past:]
        waiting = [waiter._replace(level=waiter.level - past) for waiter in waiting]
        left = None if left is None else left - past // 2
        odd = parity_after(odd, past // 2)
    if all(waiter.level for waiter in waiting):
        votes = (NONE, *votes[1:])
    return GraphNode(odd, left, votes, tuple(sorted(waiting)))


class PhaseResult(NamedTuple):
    """The value with which a process ends its phase, and whether that requires a late start."""

    waiter: ActiveProcess
    value: int
    late: bool = False


class OpenPhase(NamedTuple):
    """The possible outcomes of the earliest unfinished phase.

    Attributes:
        decided: the possible decisions: 0 for ATTACK, 1 for RETREAT.
        after: the nodes that can follow without a decision.
    """

    decided: frozenset[int]
    after: tuple[GraphNode, ...]


class PhaseGraph:
    """The phase graph for one set of rules. See the module docstring for `generous`."""

    def __init__(self, rules: Rules, generous: bool) -> None:
        self.rules = rules
        self.generous = generous
        self._valences: dict[GraphNode, Valence] = {}
        self._tables: dict[int, list[dict[tuple[int, int], Valence]]] = {}
        self._rounds: dict[int, dict[tuple[int, int], tuple[Valence, frozenset[int]]]] = {}

    # One phase.

    def outcomes(
        self, now: GraphNode, waiter: ActiveProcess, late: bool = False, cast: Counts | None = None
    ) -> tuple[Outcomes, Outcomes]:
        """The values that a slowest process can decide at the end of its phase, and those it can adopt.

        Args:
            late: whether it may have begun the phase late.
            cast: the votes that it can receive; None means all of them.
        """
        level = waiter.level
        if cast is None:
            cast = now.votes[level]
            if late and waiter.known:
                attack, retreat, unsure = waiter.known
                cast = add_counts((attack, retreat, unsure), waiter.own)
        if level % 2 == 0:
            return {}, first_phase(self.rules, waiter.heard[0], cast, late)
        odd = parity_after(now.odd, level // 2)
        return second_phase(self.rules, waiter.heard[0], cast, late, waiter.x, odd)

    def blocked(self, now: GraphNode) -> bool:
        """Whether too few processes are left to finish the slowest phase, and so any phase."""
        return not now.waiting or sum(now.votes[now.level]) < self.rules.wait

    def phase(self, now: GraphNode) -> OpenPhase:
        """All outcomes of the earliest unfinished phase."""
        if self.blocked(now):
            return OpenPhase(frozenset(), ())
        level = now.level
        slow = Counter(waiter for waiter in now.waiting if waiter.level == level)
        decided: set[int] = set()
        options: list[list[tuple[PhaseResult, ...]]] = []
        for waiter, count in sorted(slow.items()):
            decisions, held = self.outcomes(now, waiter)
            ends = [PhaseResult(waiter, value) for value in sorted(held)]
            decided.update(decisions)
            if waiter.own >= 0:
                all_decisions, all_held = self.outcomes(now, waiter, late=True)
                ends += [
                    PhaseResult(waiter, value, late=True) for value in sorted(all_held.keys() - held.keys())
                ]
                decided.update(all_decisions)
            options.append(list(combinations_with_replacement(ends, count)))
        found: dict[GraphNode, None] = {}
        for parts in product(*options):
            together = [end for part in parts for end in part]
            if self._can_begin_in_order(now, together):
                after = self._after(now, together)
                if after is not None:
                    found[after] = None
        return OpenPhase(frozenset(decided), tuple(found))

    def _can_begin_in_order(self, now: GraphNode, ends: list[PhaseResult]) -> bool:
        """Whether the late processes can begin in an order in which each hears only those before it."""
        late = [end for end in ends if end.late and not end.waiter.known]
        begun = now.votes[now.level]
        for end in late:
            begun = subtract_counts(begun, end.waiter.own)
        while late:
            for end in late:
                available = add_counts(begun, end.waiter.own)
                if end.value in self.outcomes(now, end.waiter, True, available)[1]:
                    late.remove(end)
                    begun = available
                    break
            else:
                return False
        return True

    def _after(self, now: GraphNode, ends: list[PhaseResult]) -> GraphNode | None:
        """The node after the slowest processes advance with their values; None if all have finished."""
        level = now.level + 1
        votes = list(now.votes)
        waiting = [waiter for waiter in now.waiting if waiter.level >= level]
        if now.left is None or level // 2 < now.left:
            while len(votes) <= level:
                votes.append(NONE)
            ahead = votes[level]
            for place, (waiter, value, late) in enumerate(ends):
                known: tuple[int, ...] = ()
                if late or sum(waiter.heard[0]) >= self.rules.wait:
                    others = (*ends[:place], *ends[place + 1 :]) if self.generous else ()
                    known = self._votes_before(now, waiter, others, ahead)
                early = waiter.heard[1] if len(waiter.heard) > 1 else NONE
                x = value if level % 2 == 0 and self.rules.coin == "keep" else waiter.x
                waiting.append(
                    ActiveProcess(level, x, value, known, (add_counts(early, value), *waiter.heard[2:]))
                )
                votes[level] = add_counts(votes[level], value)
        return instant(now.odd, now.left, tuple(votes), waiting) if waiting else None

    def _votes_before(
        self, now: GraphNode, waiter: ActiveProcess, others: tuple[PhaseResult, ...], ahead: Counts
    ) -> Counts:
        """The next phase's votes that may have arrived before a process sent its vote in this phase.

        The process began both phases in the same step. So these are the votes of processes that are ahead
        already, and at most those of others who could have ended this phase without its vote.
        """
        if waiter.own < 0:
            return ahead
        cast = subtract_counts(now.votes[now.level], waiter.own)
        for end in others:
            if end.value in self.outcomes(now, end.waiter, end.late, cast)[1]:
                ahead = add_counts(ahead, end.value)
        return ahead

    # Reachable decisions.

    def valence(self, now: GraphNode) -> Valence:
        """The decisions reachable from an undecided node."""
        # Far from the last round, the number of rounds left changes nothing, so all such instants count as one.
        spread = len(now.votes) // 2 + 1
        if now.left is not None and now.left > spread + self.horizon:
            now = now._replace(left=None)
        return self._valence(now)

    def _valence(self, now: GraphNode) -> Valence:
        if not now.waiting:
            return frozenset()
        if now.fresh:
            table = self.table(len(now.waiting))
            row = table[-1] if now.left is None else table[min(now.left, len(table) - 1)]
            return row[now.odd, now.votes[0][0]]
        known = self._valences.get(now)
        if known is None:
            if len(self._valences) >= _MAX_CACHED:
                self._valences.clear()
            decided, after = self.phase(now)
            known = frozenset(ORDERS[value] for value in decided)
            for successor in after:
                if known == BOTH:
                    break
                known |= self._valence(successor)
            self._valences[now] = known
        return known

    @cached_property
    def horizon(self) -> int:
        """The number of remaining rounds beyond which the round limit does not affect the valence."""
        living = range(self.rules.wait, self.rules.generals + 1)
        return max(len(self.table(number)) for number in living)

    def round_start(self, living: int, odd: int, attackers: int) -> GraphNode:
        """The node where all live processes have just begun a round and `attackers` prefer ATTACK."""
        keep = self.rules.coin == "keep"
        waiting = [
            ActiveProcess(
                0, value if keep else 0, value if self.generous else -1, (), (add_counts(NONE, value),)
            )
            for value in (0,) * attackers + (1,) * (living - attackers)
        ]
        return instant(odd, None, ((attackers, living - attackers, 0),), waiting)

    def rounds(self, living: int) -> dict[tuple[int, int], tuple[Valence, frozenset[int]]]:
        """Map (parity, attackers) to the round's possible decisions and the attacker counts after it."""
        known = self._rounds.get(living)
        if known is not None:
            return known
        parities = (0, 1) if self.rules.coin == "parity" else (-1,)
        known = {}
        for odd, attackers in product(parities, range(living + 1)):
            decided: set[int] = set()
            after: set[int] = set()
            for successor in self.phase(self.round_start(living, odd, attackers)).after:
                end = self.phase(successor)
                decided |= end.decided
                after |= {last.votes[0][0] for last in end.after}
            known[odd, attackers] = frozenset(ORDERS[v] for v in decided), frozenset(after)
        self._rounds[living] = known
        return known

    def table(self, living: int) -> list[dict[tuple[int, int], Valence]]:
        """The valence of a fresh round with 0, 1, 2... rounds left. The last row covers all larger numbers."""
        known = self._tables.get(living)
        if known is not None:
            return known
        rounds = self.rounds(living)
        table: list[dict[tuple[int, int], Valence]] = [dict.fromkeys(rounds, frozenset())]
        while True:
            row = {}
            for state, (decided, after) in rounds.items():
                odd = parity_after(state[0], 1)
                row[state] = decided.union(*(table[-1][odd, attackers] for attackers in after))
            if row == table[-1]:
                break
            table.append(row)
        self._tables[living] = table
        return table


_MAX_CACHED: Final = 200_000


@lru_cache(maxsize=64)
def graph(rules: Rules, generous: bool = False) -> PhaseGraph:
    """The graph for these rules, cached so that its tables are reused."""
    return PhaseGraph(rules, generous)
