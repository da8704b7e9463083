"""The exact minimum number of lies that break Phase King, by search with symmetry reduction.

What traitors send to one process does not affect the others in that round, so each process's round is
independent. Processes that are never king differ only in their state, so a configuration counts the processes
of each kind in each state. For each result at a process, only the cheapest lies that produce it matter.

Silence never helps a traitor. It counts as the default order or as no proposal, and a traitor can send either
of those explicitly.
"""

from dataclasses import dataclass
from itertools import combinations_with_replacement, product
from typing import Any, Literal

from engine.model.events import Message, RoundEnd, Start
from engine.model.orders import ORDERS, Order
from engine.model.scripted_agents import Tells
from engine.oracle.explore import BestFirst
from engine.oracle.question import SearchLimits
from engine.protocols.synchronous.phase_king import NOTHING, PROPOSES, RULES, PhaseKing, PhaseKingState, Voice

SentLies = tuple[tuple[int, Voice], ...]
"""The lies sent to one process, as (sender index, value)."""

Outcome = tuple[int, SentLies]
"""The cost of driving a process to a result, and the lies that do it."""

GlobalState = tuple[PhaseKingState, ...]
"""Every process's state. Processes of one kind are sorted by `_rank`."""


@dataclass(frozen=True, slots=True)
class SearchResult:
    """The result of a search, with the cheapest attack if there is one.

    Attributes:
        verdict: broken, holds, vacuous, or unknown (a limit was reached).
        lies: the minimum number of lies.
        condition: the violated condition: agreement or validity.
        tells: the lies, round by round.
    """

    verdict: Literal["broken", "holds", "vacuous", "unknown"]
    lies: int | None = None
    condition: str = ""
    inputs: tuple[Order, ...] = ()
    tells: tuple[Tells, ...] = ()
    states: int = 0


def cheapest_attack(
    machine: PhaseKing,
    traitors: tuple[int, ...],
    conditions: tuple[str, ...],
    limits: SearchLimits,
    orders: tuple[Order, ...] = ORDERS,
) -> SearchResult:
    """The fewest lies with which these traitors violate one of `conditions`, for any inputs from `orders`.

    The conditions may be agreement and validity.
    """
    return _Search(machine, traitors, conditions, orders).search(limits)


def is_provably_safe(machine: PhaseKing, traitors: int) -> bool:
    """Whether a theorem rules out attacks by this many traitors: n > 3f, or n > 4f with two-round phases.

    Sources: Berman, Garay 1989; Berman, Garay, Perry 1989. If False, the theorems say nothing.
    """
    bound = 4 if machine.variant == 2 else 3
    return machine.processes > bound * machine.faults and traitors <= machine.faults


_Key = tuple[int, Order | None, GlobalState]
"""(completed rounds, the loyal processes' common input or None, every process's state)."""


class _Search:
    def __init__(
        self,
        machine: PhaseKing,
        traitors: tuple[int, ...],
        conditions: tuple[str, ...],
        orders: tuple[Order, ...],
    ) -> None:
        self.machine, self.conditions, self.orders = machine, conditions, orders
        self.traitors = frozenset(traitors)
        self.loyal = [p for p in range(machine.processes) if p not in self.traitors]
        kinds: dict[Any, list[int]] = {}
        for p in range(machine.processes):
            kind = (min(p, machine.faults + 1), machine.defaults[p], p in self.traitors)
            kinds.setdefault(kind, []).append(p)
        self.kinds = list(kinds.values())
        self.plain: dict[PhaseKingState, PhaseKingState] = {}
        self.known: dict[Any, dict[PhaseKingState, Outcome]] = {}

    def search(self, limits: SearchLimits) -> SearchResult:
        asked = [c for c in self.conditions if len(self.loyal) >= (2 if c == "agreement" else 1)]
        if not asked:
            return SearchResult("vacuous")
        # The root is a dummy node from which the inputs are chosen. It is not counted.
        found = BestFirst[_Key]((-1, None, ()), lambda key: key)
        states = 0
        for _, cost, number, key in found:
            done, common_input, system = key
            if done < 0:
                for inputs in product(self.orders, repeat=self.machine.processes):
                    found.add(self._initial_key(inputs), 0, number, inputs)
                continue
            states += 1
            if limits.should_stop(states):
                return SearchResult("unknown", states=states)
            if done < self.machine.rounds:
                for after, (more, _) in self._round(done + 1, system).items():
                    found.add((done + 1, common_input, after), cost + more, number, after)
            else:
                broken = next((c for c in asked if self._violates(c, common_input, system)), None)
                if broken is not None:
                    inputs, *systems = found.picks(number)
                    return SearchResult("broken", cost, broken, inputs, self._witness(inputs, systems), states)
        return SearchResult("holds", states=states)

    def _violates(self, condition: str, common_input: Order | None, system: GlobalState) -> bool:
        held = {system[p].order for p in self.loyal}
        if condition == "agreement":
            return len(held) > 1
        return common_input is not None and held != {common_input}

    # Configurations.

    def _initial_states(self, inputs: tuple[Order, ...]) -> list[PhaseKingState]:
        machine = self.machine
        states = (machine.step(p, machine.begin(p), Start(order))[0] for p, order in enumerate(inputs))
        return [self._essential(state, 0) for state in states]

    def _initial_key(self, inputs: tuple[Order, ...]) -> _Key:
        orders = {inputs[p] for p in self.loyal}
        system, _ = self._sorted(self._initial_states(inputs))
        return 0, orders.pop() if len(orders) == 1 else None, system

    def _essential(self, state: PhaseKingState, done: int) -> PhaseKingState:
        """Abstract a state to what affects later rounds: whether the vote count was high enough."""
        machine = self.machine
        kind = machine.kind(done) if done else RULES
        plain = PhaseKingState(state.order)
        if kind != RULES:
            rules_next = machine.kind(done + 1) == RULES
            support = machine.processes if rules_next and machine.ignores_king(state) else 0
            plain = PhaseKingState(
                state.order, proposal=NOTHING if rules_next else state.proposal, support=support
            )
        # Intern states, because they are compared very often.
        return self.plain.setdefault(plain, plain)

    def _sorted(self, states: list[PhaseKingState]) -> tuple[GlobalState, list[int]]:
        """The states in canonical order, and the process at each index."""
        system, who = list(states), list(range(len(states)))
        for places in self.kinds:
            ranked = sorted(places, key=lambda p: (_rank(states[p]), p))
            for place, p in zip(places, ranked, strict=True):
                system[place], who[place] = states[p], p
        return tuple(system), who

    # One round.

    def _round(self, round_: int, system: GlobalState) -> dict[GlobalState, tuple[int, tuple[SentLies, ...]]]:
        """All successor configurations, each with the fewest lies that reach it and each process's lies."""
        machine = self.machine
        voices: list[Voice | None] = []
        for p, state in enumerate(system):
            sends = machine.outgoing(p, state, round_)
            voices.append(sends[0].payload if sends else None)
        found: list[tuple[tuple[PhaseKingState, ...], int, tuple[SentLies, ...]]] = [((), 0, ())]
        for places in self.kinds:
            groups = self._results_of_kind(round_, system, places, voices)
            found = [
                (states + more, cost + extra, told + words)
                for states, cost, told in found
                for more, (extra, words) in groups.items()
            ]
        order = [place for places in self.kinds for place in places]
        where = sorted(range(len(order)), key=order.__getitem__)
        return {
            tuple(states[i] for i in where): (cost, tuple(told[i] for i in where))
            for states, cost, told in found
        }

    def _results_of_kind(
        self, round_: int, system: GlobalState, places: list[int], voices: list[Voice | None]
    ) -> dict[tuple[PhaseKingState, ...], tuple[int, tuple[SentLies, ...]]]:
        """The successor states of one kind of process, each with its cost and lies.

        The lies for a process are stored at its index before sorting.
        """
        ways: list[list[tuple[tuple[int, PhaseKingState, Outcome], ...]]] = []
        for state in sorted({system[p] for p in places}, key=_rank):
            members = [p for p in places if system[p] == state]
            outcomes = self._outcomes(round_, system, members[0], voices)
            choices = sorted(outcomes, key=_rank)
            ways.append(
                [
                    tuple((p, after, outcomes[after]) for p, after in zip(members, results, strict=True))
                    for results in combinations_with_replacement(choices, len(members))
                ]
            )
        found: dict[tuple[PhaseKingState, ...], tuple[int, tuple[SentLies, ...]]] = {}
        for combination in product(*ways):
            rows = sorted((row for way in combination for row in way), key=lambda row: (_rank(row[1]), row[0]))
            cost = sum(row[2][0] for row in rows)
            states = tuple(row[1] for row in rows)
            if states not in found or cost < found[states][0]:
                told = {p: words for p, _, (_, words) in rows}
                found[states] = (cost, tuple(told[p] for p in places))
        return found

    def _outcomes(
        self, round_: int, system: GlobalState, p: int, voices: list[Voice | None]
    ) -> dict[PhaseKingState, Outcome]:
        """One process's possible states after a round, each with the cheapest lies that lead there.

        Loyal senders are only counted; traitors are distinguished by identity.
        """
        machine = self.machine
        honest = [(k, voice) for k, voice in enumerate(voices) if voice is not None and k != p]
        speakers = tuple((k, voice) for k, voice in honest if k in self.traitors)
        loyal = tuple((k, voice) for k, voice in honest if k not in self.traitors)
        key = round_, p, system[p], tuple(sorted(voice.order for _, voice in loyal)), speakers
        known = self.known.get(key)
        if known is not None:
            return known
        kind = machine.kind(round_)
        words = (*ORDERS, NOTHING) if kind == PROPOSES else ORDERS
        heard = [Message(0, k, p, voice, round_) for k, voice in loyal]
        found: dict[PhaseKingState, Outcome] = {}
        for said in product(words, repeat=len(speakers)):
            spoken = [(k, Voice(kind, word), voice) for (k, voice), word in zip(speakers, said, strict=True)]
            lies = tuple((k, voice) for k, voice, own in spoken if voice != own)
            inbox = (*heard, *(Message(0, k, p, voice, round_) for k, voice, _ in spoken))
            state, _ = machine.step(p, system[p], RoundEnd(round_, inbox))
            after = self._essential(state, round_)
            if after not in found or len(lies) < found[after][0]:
                found[after] = (len(lies), lies)
        self.known[key] = found
        return found

    # The witness.

    def _witness(self, inputs: tuple[Order, ...], systems: list[GlobalState]) -> tuple[Tells, ...]:
        """The lies that lead from these inputs through these configurations, using real process numbers."""
        held = self._initial_states(inputs)
        tells: list[Tells] = []
        for round_, after in enumerate(systems, 1):
            system, who = self._sorted(held)
            _, told = self._round(round_, system)[after]
            for place, words in enumerate(told):
                tells += [Tells(who[k], round_, who[place], voice.order) for k, voice in words]
            held = self._after_round(round_, held, tells)
        return tuple(tells)

    def _after_round(self, round_: int, held: list[PhaseKingState], tells: list[Tells]) -> list[PhaseKingState]:
        """Every process's state after a round with these lies and no others."""
        machine = self.machine
        lies = {(line.general, line.to): line.words for line in tells if line.round == round_}
        kind = machine.kind(round_)
        inboxes: list[list[Message]] = [[] for _ in held]
        for p, state in enumerate(held):
            for send in machine.outgoing(p, state, round_):
                word = lies.get((p, send.receiver))
                said = send.payload if word is None else Voice(kind, word)
                inboxes[send.receiver].append(Message(0, p, send.receiver, said, round_))
        return [
            self._essential(machine.step(p, state, RoundEnd(round_, tuple(inboxes[p])))[0], round_)
            for p, state in enumerate(held)
        ]


def _rank(state: PhaseKingState) -> tuple[Any, ...]:
    return state.order, state.proposal, state.support
