"""The fewest lies that break interactive consistency (Pease, Shostak, Lamport 1980).

Each general broadcasts its order with its own instance of OM(m), acting as the commander. The instances are
independent, so the cheapest attack on the whole is the cheapest attack on any one instance. Each instance has
its own set of oral-messages tables (`count_by_path`):

- For a loyal general's order it is enough for one other loyal general to hold a different value. The general
  itself holds its true order, so this violates agreement and validity.
- For a traitor's order two loyal generals must hold different orders. This violates agreement.

Within an instance the commander is process 0, and the others keep their relative order.
"""

from collections.abc import Callable, Hashable, Sequence
from dataclasses import dataclass

from engine.model.agents import Agent, agent_for
from engine.model.configuration import Configuration, Phase, Slot
from engine.model.eig_tree import Saying
from engine.model.network_faults import PERFECT
from engine.model.properties import find_property
from engine.model.scripted_agents import Says, Script
from engine.oracle.answers import (
    LazyRun,
    finish_run,
    first_lie,
    gave_up,
    impossible,
    not_applicable,
    reported_cost,
    seatings,
)
from engine.oracle.oral.count_by_path import CheapestViolation, CostTables, strategy_of
from engine.oracle.oral.lemmas import ProofStep, prove
from engine.oracle.question import (
    DEFAULT_LIMITS,
    Answer,
    Explanation,
    Question,
    SearchLimitExceeded,
    SearchLimits,
    Unanswerable,
)
from engine.protocols.oral.interactive_consistency import InteractiveConsistency
from engine.protocols.oral.oral_messages import OralMessages
from engine.util.fast_dataclasses import replace


def answer(question: Question, limits: SearchLimits = DEFAULT_LIMITS) -> Answer:
    """The fewest additional lies that violate a condition, with a witness, or an impossibility proof.

    Raises:
        Unanswerable: the protocol is different, there are faults besides lies, the goal is not a violation, or
            the messages of a traitor in the cast cannot be predicted.
    """
    model, now = question.model, question.start.now
    machine = _check(question)
    if now.phase is Phase.OVER:
        return _answer_finished_run(question)
    if now.phase is not Phase.SEAT:
        return _solve_seating(question, machine, now, limits).answer()
    pending = question.start.pending
    if pending is None or not question.owns_choice(pending):
        raise Unanswerable("somebody else takes a seat first")
    found: list[_Result] = []
    for seating in seatings(model, now, _kind(question, machine)):
        # There can be thousands of multi-seat sets, so they share one budget of states.
        used = 0 if model.faults.takes == 1 else sum(each.states for each in found)
        budget = replace(limits, states=limits.states - used)
        result = _solve_seating(question, machine, seating.taken(model, now), budget)
        found.append(replace(result, seats=seating.seats))
        if result.unknown:
            break
    costs = [each.breach.lies for each in found if each.breach is not None]
    if any(each.unknown for each in found) or not costs:
        # If any search was stopped, the answer is unknown. If no seating wins, the proof covers them all.
        first = next((each for each in found if each.unknown), found[0])
        if not first.unknown and not first.vacuous:
            steps = tuple(dict.fromkeys(step for each in found for step in each.steps))
            first = replace(first, steps=steps, words=max(each.words for each in found))
        return first.answer()
    return min(found, key=lambda each: each.breach.lies if each.breach else max(costs) + 1).answer()


def _kind(question: Question, machine: InteractiveConsistency) -> Callable[[int], Hashable] | None:
    """A symmetry key for seats; None if other traitors may distinguish between them."""
    faults, inputs = question.model.faults, question.model.inputs
    mine = all(question.owns(f"traitor:{p}") for p in (*faults.traitors, *faults.seats))
    return (lambda p: (inputs[p], machine.defaults[p])) if mine else None


def _check(question: Question) -> InteractiveConsistency:
    model = question.model
    machine, faults = model.machine, model.faults
    if not isinstance(machine, InteractiveConsistency) or model.held or question.wanted:
        raise Unanswerable("only breaking a property of interactive consistency is answered here")
    if faults.crashes or faults.captures != 0 or faults.roads != PERFECT:
        raise Unanswerable("network faults and crashes are not supported, only lies")
    if question.about not in ("agreement", "validity") or question.measure not in (None, "lies"):
        raise Unanswerable("only agreement and validity are examined here, and only lies are counted")
    for traitor in {*faults.traitors, *faults.seats}:
        if not question.owns(f"traitor:{traitor}"):
            strategy_of(agent_for(question.cast, f"traitor:{traitor}"), machine.defaults)
    return machine


def _answer_finished_run(question: Question) -> Answer:
    verdict = find_property(question.model, question.about).judge(question.model, question.start.now)
    if not verdict.stated:
        return not_applicable(verdict.why)
    if verdict.holds:
        return impossible("it is over", "All letters have been sent, and the guarantee holds.")
    because = Explanation("it is over", "The goal has already been reached.")
    return Answer("winnable", because, reported_cost(question, 0), question.start)


@dataclass(frozen=True, slots=True)
class Instance:
    """One OM(m) instance within interactive consistency, renumbered so that its commander is process 0.

    Attributes:
        order: instance number -> general; the commander is first.
        numbers: general -> instance number.
    """

    order: tuple[int, ...]
    numbers: tuple[int, ...]

    @classmethod
    def of(cls, root: int, processes: int) -> Instance:
        """The instance whose commander is `root`."""
        order = (root, *(p for p in range(processes) if p != root))
        return cls(order, tuple(order.index(p) for p in range(processes)))

    def to_local(self, people: Sequence[int]) -> tuple[int, ...]:
        """Map generals to their numbers in this instance."""
        return tuple(self.numbers[p] for p in people)

    def to_global(self, numbers: Sequence[int]) -> tuple[int, ...]:
        """Map numbers in this instance back to generals."""
        return tuple(self.order[number] for number in numbers)

    def agent(self, agent: Agent) -> Agent:
        """Renumber the generals in an agent's script for this instance."""
        if not isinstance(agent, Script):
            return agent
        says = [
            Says(self.numbers[general], self.to_local(heard), self.numbers[to], words)
            for (general, heard, to), words in agent.says.items()
            if (*heard, general)[0] == self.order[0]
        ]
        tells = {(self.numbers[p], k, self.numbers[to]): words for (p, k, to), words in agent.tells.items()}
        return replace(Script.of(says), tells=tells)

    def at(self, machine: InteractiveConsistency, om: OralMessages, now: Configuration) -> Configuration:
        """Project an IC(m) configuration onto this OM(m) instance."""
        states = []
        for number, general in enumerate(self.order):
            levels = now.states[general][1]
            rows = []
            for level in range(len(levels)):
                paths = [self.to_global(path) for path in om.tree.levels[level] if number not in path]
                rows.append(tuple(machine.tree.value_at(general, levels, path) for path in paths))
            states.append(tuple(rows))
        agenda, picked = [], []
        for slot, pick in zip(now.agenda, now.picked, strict=False):
            if (*slot.honest.path, slot.sender)[0] == self.order[0]:
                honest = Saying(self.to_local(slot.honest.path), slot.honest.order)
                sender, receiver = self.to_local((slot.sender, slot.receiver))
                agenda.append(Slot(sender, receiver, honest, slot.payloads))
                picked.append(pick)
        return replace(now, states=tuple(states), agenda=tuple(agenda), picked=tuple(picked))


@dataclass(frozen=True, slots=True)
class _Result:
    """The combined result of all instances for one set of traitors.

    Attributes:
        breach: the cheapest violation in any instance, using the generals' real numbers; None if there is none.
        about: the general whose order it falsifies.
        steps: the proof steps for each kind of instance.
        words: the number of messages that the owners have yet to send.
        states: the number of tables computed.
        seats: the seats to take first.
    """

    question: Question
    breach: CheapestViolation | None = None
    about: int = -1
    steps: tuple[ProofStep, ...] = ()
    words: int = 0
    states: int = 0
    unknown: bool = False
    vacuous: bool = False
    seats: tuple[int, ...] = ()

    def answer(self) -> Answer:
        question, states = self.question, self.states
        if self.unknown:
            return gave_up(states)
        if self.vacuous:
            text = "It takes two loyal generals to disagree."
            return Answer("vacuous", Explanation("vacuous", text), states=states)
        if self.breach is None:
            return self._impossible()
        breach, model = self.breach, question.model
        name = model.name(self.about)
        where = " and ".join(model.name(p) for p in breach.watched)
        does = "no further lie is needed" if not breach.lies else f"{breach.lies} more will do"
        text = f"The order of {name} takes the fewest lies to falsify: {does}; look at {where}."
        turn = None if self.seats else first_lie(breach.says)
        cost = reported_cost(question, breach.lies)
        line = LazyRun(lambda: finish_run(Script.of(breach.says, seat=self.seats).pick, question))
        return Answer(
            "winnable", Explanation("fewest lies", text), cost, line, (), states, breach.watched, turn
        )

    def _impossible(self) -> Answer:
        question, machine = self.question, self.question.model.machine
        assert isinstance(machine, InteractiveConsistency)
        if self.steps and all(step.holds for step in self.steps):
            orders = f"of the {machine.processes} orders"
            if question.about == "validity":
                orders = "loyal general’s order"
            first = (
                f"Each {orders} is sent by an OM({machine.depth}) of its own, with its general as commander."
                " They do not affect each other, and none of them can be broken."
            )
            return impossible(
                "two lemmas", first, *dict.fromkeys(s.text for s in self.steps), states=self.states
            )
        text = f"All 3^{self.words} ways to write your {self.words} letters were checked: none breaks it."
        if self.words < 2:
            text = "All ways to write your remaining letters were checked: none breaks it."
        return impossible("every behaviour covered", text, states=self.states)


def _solve_seating(
    question: Question, machine: InteractiveConsistency, now: Configuration, limits: SearchLimits
) -> _Result:
    """Solve all instances for a known set of traitors."""
    traitors = now.traitors
    loyal = [p for p in range(machine.processes) if p not in traitors]
    if question.about == "agreement" and len(loyal) < 2:
        return _Result(question, vacuous=True)
    cheapest: CheapestViolation | None = None
    about, states, words = -1, 0, 0
    steps: dict[ProofStep, None] = {}
    for root in range(machine.processes):
        if root in traitors and question.about == "validity":
            continue
        steps.update(dict.fromkeys(_lemmas(question, machine, traitors, root)))
        instance = Instance.of(root, machine.processes)
        tables = _tables(question, machine, instance, now)
        words += tables.unsent_count()
        try:
            breach = tables.cheapest_violation(
                root not in traitors, replace(limits, states=limits.states - states)
            )
        except SearchLimitExceeded:
            return _Result(question, states=states + tables.states, unknown=True)
        states += tables.states
        if breach is not None and (cheapest is None or breach.lies < cheapest.lies):
            says = tuple(
                Says(instance.order[s.general], instance.to_global(s.heard), instance.order[s.to], s.order)
                for s in breach.says
            )
            cheapest, about = CheapestViolation(breach.lies, says, instance.to_global(breach.watched)), root
    return _Result(question, cheapest, about, tuple(steps), words, states)


def _tables(
    question: Question, machine: InteractiveConsistency, instance: Instance, now: Configuration
) -> CostTables:
    model, traitors = question.model, now.traitors
    om = OralMessages(machine.processes, machine.depth, tuple(machine.defaults[p] for p in instance.order))
    mine = [p for p in traitors if question.owns(f"traitor:{p}")]
    agents = {
        instance.numbers[p]: instance.agent(agent_for(question.cast, f"traitor:{p}"))
        for p in traitors
        if p not in mine
    }
    there = frozenset(instance.to_local(mine))
    order = model.inputs[instance.order[0]]
    tables = CostTables(om, order, tuple(sorted(instance.to_local(traitors))), there, agents)
    tables.at(instance.at(machine, om, now))
    return tables


def _lemmas(
    question: Question, machine: InteractiveConsistency, traitors: tuple[int, ...], root: int
) -> tuple[ProofStep, ...]:
    ties = {machine.defaults[p] for p in range(machine.processes) if p != root and p not in traitors}
    tie = ties.pop() if len(ties) == 1 else None
    yours = all(question.owns(f"traitor:{p}") for p in traitors)
    order = question.model.inputs[root]
    loyal = root not in traitors
    return prove(machine.processes, machine.depth, len(traitors), loyal, order, tie, yours).steps
