"""The oral-messages solver: an attack with the fewest lies, or a proof that no attack exists.

The lies are counted by `knapsack` (from the parameters alone) and `count_by_path` (from any
position). This module validates the question, tries every available seating, and writes the explanation.
"""

from collections.abc import Callable, Hashable, Mapping
from dataclasses import dataclass
from typing import Final, Literal
from weakref import WeakKeyDictionary

from engine.model.agents import Agent, Cast, agent_for
from engine.model.configuration import Configuration, Owner, Phase
from engine.model.network_faults import PERFECT
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.scripted_agents import Says, Script
from engine.model.transitions import Model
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
from engine.oracle.oral.count_by_path import CostTables, strategy_of
from engine.oracle.oral.knapsack import Condition
from engine.oracle.oral.lemmas import LemmaProof, ProofStep, prove
from engine.oracle.question import (
    DEFAULT_LIMITS,
    Answer,
    Explanation,
    Question,
    SearchLimitExceeded,
    SearchLimits,
    Unanswerable,
)
from engine.protocols.oral.oral_messages import OralMessages
from engine.util.fast_dataclasses import replace

CONDITIONS: Final[tuple[Condition, ...]] = ("agreement", "validity", "consistency")


@dataclass(frozen=True, slots=True)
class MinimalLies:
    """The fewest lies that violate a condition from a position.

    `verdict` and `states` are as in `Answer`; `says` and `watched` are as in `count_by_path.Breach`.

    Attributes:
        lies: the number of additional lies; None unless winnable.
        seat: the seat to take first, or a tuple of several; None if there is no choice.
    """

    verdict: Literal["winnable", "impossible", "vacuous", "unknown"]
    lies: int | None = None
    says: tuple[Says, ...] = ()
    seat: int | tuple[int, ...] | None = None
    watched: tuple[int, ...] = ()
    states: int = 0


def answer(question: Question, limits: SearchLimits = DEFAULT_LIMITS) -> Answer:
    """The fewest additional lies that violate a condition, with a witness, or an impossibility proof.

    Raises:
        Unanswerable: the protocol is different, there are faults besides lies, the goal is not a violation, or
            the messages of a traitor in the cast cannot be predicted.
    """
    start, model = _after_other_seats(question)
    condition = _condition(question, model)
    found = _fewest(model, start.now, condition, question.owns, question.cast, limits)
    match found.verdict:
        case "vacuous":
            return not_applicable(
                find_property(model, question.about).judge(model, start.now).why, found.states
            )
        case "unknown":
            return gave_up(found.states)
        case "winnable":
            because = Explanation("fewest lies", _summary(model, found))
            line = LazyRun(lambda: finish_run(Script.of(found.says, seat=found.seat).pick, question.at(start)))
            cost = reported_cost(question, found.lies)
            turn = first_lie(found.says) if start.now.phase is not Phase.SEAT else None
            return Answer("winnable", because, cost, line, (), found.states, found.watched, turn)
    proof = lemma_proofs(question, start.now)
    lines = tuple(step.text for step in proof.steps) if proof.proves else _proof_by_search(question, start.now)
    return impossible("two lemmas" if proof.proves else "every behaviour covered", *lines, states=found.states)


def attack_hint(question: Question) -> str | None:
    """The first proof step whose inequality fails, as a hint about where to attack.

    None if all of them hold, so that no attack exists. Raises `Unanswerable` as `answer` does.
    """
    start, model = _after_other_seats(question)
    _condition(question, model)
    return next((step.text for step in lemma_proofs(question, start.now).steps if not step.holds), None)


def fewest_lies(
    model: Model,
    configuration: Configuration | None = None,
    condition: Condition = "agreement",
    seats: tuple[int, ...] | None = None,
    cast: Cast | None = None,
    limits: SearchLimits = DEFAULT_LIMITS,
) -> MinimalLies:
    """The fewest additional lies with which the player's traitors violate a condition, from any position.

    Args:
        model: oral messages without captures, crashes or held generals.
        configuration: the position; by default, the initial one.
        seats: the player's traitors (by default, all), besides any seats still to be taken.
        cast: the agents of the other traitors: always honest, silent, contradicting, or a script.
        limits: the search limits; each table counts as one state.

    Raises:
        Unanswerable: the model is not supported, or an agent's messages cannot be predicted.
    """
    oral_machine(model)
    now = model.initial() if configuration is None else configuration
    chosen = () if now.phase is not Phase.SEAT else model.faults.seats

    def owns(owner: str) -> bool:
        seat = Owner.of(owner).seat
        return seats is None or seat in seats or seat in chosen

    return _fewest(model, now, condition, owns, cast or {}, limits)


# The question.


def _condition(question: Question, model: Model) -> Condition:
    condition = next((name for name in CONDITIONS if name == question.about), None)
    if condition is None or question.wanted:
        raise Unanswerable("the condition must be one that is to be broken")
    if question.measure not in (None, "lies"):
        raise Unanswerable(f"lies are counted, not {question.measure}")
    for traitor in {*model.faults.traitors, *model.faults.seats}:
        if not question.owns(f"traitor:{traitor}"):
            strategy_of(agent_for(question.cast, f"traitor:{traitor}"), oral_machine(model).defaults)
    return condition


def _after_other_seats(question: Question) -> tuple[Run[Configuration], Model]:
    """The question's run and model, after the agents who choose seats before the player have done so."""
    start, model = question.start, question.start.model
    if not isinstance(model, Model):
        raise Unanswerable("only oral messages can be answered by counting lies")
    machine = oral_machine(model)
    while (pending := start.pending) is not None and pending.subject.kind == "seat":
        if question.owns_choice(pending):
            break
        agent = agent_for(question.cast, pending.owner)
        strategy_of(agent, machine.defaults)
        start = start.then(agent.pick(start, pending))
    return start, model


# The answer.

_Cache = dict[tuple[tuple[int, ...], frozenset[int]], tuple[Mapping[int, Agent], CostTables]]

_CACHES: WeakKeyDictionary[Model, _Cache] = WeakKeyDictionary()
"""Cached tables by model. An entry is removed while it is in use."""


def _fewest(
    model: Model,
    now: Configuration,
    condition: Condition,
    owns: Callable[[str], bool],
    cast: Cast,
    limits: SearchLimits,
) -> MinimalLies:
    cache = _CACHES.pop(model, {})
    if now.phase is not Phase.SEAT:
        found = _solve_seating(model, now, condition, owns, cast, limits, cache)
    else:
        answers: list[tuple[MinimalLies, tuple[int, ...]]] = []
        states = 0
        for seating in seatings(model, now, _kind(model, owns)):
            # There can be thousands of multi-seat sets, so they share one budget of states.
            budget = limits if model.faults.takes == 1 else replace(limits, states=limits.states - states)
            seated = seating.taken(model, now)
            answers.append((_solve_seating(model, seated, condition, owns, cast, budget, cache), seating.seats))
            states += answers[-1][0].states
            if answers[-1][0].verdict == "unknown":
                break
        found = _cheapest(answers)
    _CACHES[model] = cache
    return found


def _kind(model: Model, owns: Callable[[str], bool]) -> Callable[[int], Hashable] | None:
    """A symmetry key for seats; None if other traitors may distinguish between them."""
    defaults = oral_machine(model).defaults
    traitors = (*model.faults.traitors, *model.faults.seats)
    return (lambda p: (p == 0, defaults[p])) if all(owns(f"traitor:{p}") for p in traitors) else None


def _cheapest(answers: list[tuple[MinimalLies, tuple[int, ...]]]) -> MinimalLies:
    states = sum(found.states for found, _ in answers)
    if any(found.verdict == "unknown" for found, _ in answers):
        return MinimalLies("unknown", states=states)
    won = [(found.lies, i) for i, (found, _) in enumerate(answers) if found.lies is not None]
    if won:
        best, seats = answers[min(won)[1]]
        seat = seats[0] if len(seats) == 1 else seats
        return MinimalLies("winnable", best.lies, best.says, seat, best.watched, states)
    vacuous = all(found.verdict == "vacuous" for found, _ in answers)
    return MinimalLies("vacuous" if vacuous else "impossible", states=states)


def _solve_seating(
    model: Model,
    now: Configuration,
    condition: Condition,
    owns: Callable[[str], bool],
    cast: Cast,
    limits: SearchLimits,
    cache: _Cache,
) -> MinimalLies:
    if now.phase is Phase.OVER:
        verdict = find_property(model, condition).judge(model, now)
        if not verdict.stated:
            return MinimalLies("vacuous")
        return MinimalLies("impossible") if verdict.holds else MinimalLies("winnable", 0)
    tables = _tables(model, now.traitors, owns, cast, cache)
    tables.at(now)
    parts = [part for part in (False, True) if condition != ("agreement" if part else "validity")]
    if not any(tables.applies(validity) for validity in parts):
        return MinimalLies("vacuous")
    try:
        breaches = [tables.cheapest_violation(validity, limits) for validity in parts]
    except SearchLimitExceeded:
        return MinimalLies("unknown", states=tables.states)
    best = min(filter(None, breaches), key=lambda breach: breach.lies, default=None)
    if best is None:
        return MinimalLies("impossible", states=tables.states)
    return MinimalLies("winnable", best.lies, best.says, None, best.watched, tables.states)


def _tables(
    model: Model, traitors: tuple[int, ...], owns: Callable[[str], bool], cast: Cast, cache: _Cache
) -> CostTables:
    """The tables for these traitors, reused from an earlier question if possible."""
    mine = frozenset(p for p in traitors if owns(f"traitor:{p}"))
    agents = {p: agent_for(cast, f"traitor:{p}") for p in traitors if p not in mine}
    known = cache.get((traitors, mine))
    if known is not None and known[0] == agents:
        return known[1]
    tables = CostTables(oral_machine(model), model.inputs[0], traitors, mine, agents)
    cache[traitors, mine] = agents, tables
    return tables


# Wording.


def _summary(model: Model, found: MinimalLies) -> str:
    if not found.watched:
        return "The goal has already been reached."
    where = ", ".join(model.name(p) for p in found.watched)
    if not found.lies:
        return f"No further lie is needed; look at {where}."
    return f"{found.lies} {'lie does' if found.lies == 1 else 'lies do'} it; look at {where}."


def _proof_by_search(question: Question, now: Configuration) -> tuple[str, ...]:
    """The proof if the lemmas do not apply: how many behaviours the tables cover."""
    if now.phase is Phase.OVER:
        return ("All letters have been sent, and the guarantee holds.",)
    model, counts = question.model, []
    for seating in seatings(model, now, _kind(model, question.owns)):
        seated = seating.taken(model, now)
        tables = _tables(model, seated.traitors, question.owns, question.cast, {})
        tables.at(seated)
        counts.append(tables.unsent_count())
    most = max(counts)
    if most == 0:
        return ("You have no letters left to send, and the guarantee holds.",)
    if now.phase is Phase.SEAT:
        left = model.seats_to_take(now)
        seats = "seat" if left == 1 else f"{left} seats"
        return (
            f"You cannot break it from any {seats}: all ways to write your letters were tried, up to 3^{most}.",
        )
    if most == 1:
        return ("All 3 ways to write your last letter were checked: none breaks it.",)
    return (f"All 3^{most} ways to write your {most} letters were checked: none breaks it.",)


# Proofs that an instance of oral messages is safe for every possible set of traitors.


def oral_machine(model: Model) -> OralMessages:
    """The model's machine. Raises `Unanswerable` unless it is oral messages with lies as the only faults."""
    faults = model.faults
    if not isinstance(model.machine, OralMessages) or model.held or faults.crashes:
        raise Unanswerable("only oral messages without crashes can be answered by counting lies")
    if faults.captures != 0 or faults.roads != PERFECT:
        raise Unanswerable("network faults are not supported, only lies")
    return model.machine


def possible_traitor_sets(question: Question, now: Configuration) -> list[tuple[int, ...]]:
    """The traitor sets that are still possible, up to symmetry. Lieutenants differ only in their defaults."""
    defaults = oral_machine(question.model).defaults
    found = seatings(question.model, now, lambda p: (p == 0, defaults[p]))
    return [tuple(sorted({*now.traitors, *seating.seats})) for seating in found]


def lemma_proofs(question: Question, now: Configuration) -> LemmaProof:
    """Instantiate the two lemmas for this model, for each class of seatings that the player could take."""
    model, machine = question.model, oral_machine(question.model)
    steps: list[ProofStep] = []
    proves, seen = True, set()
    for traitors in possible_traitor_sets(question, now):
        ties = {machine.defaults[p] for p in range(1, machine.processes) if p not in traitors}
        tie = ties.pop() if len(ties) == 1 else None
        kind = len(traitors), 0 in traitors, tie
        if kind in seen:
            continue
        seen.add(kind)
        yours = all(question.owns(f"traitor:{p}") for p in traitors)
        proof = prove(
            machine.processes, machine.depth, len(traitors), 0 not in traitors, model.inputs[0], tie, yours
        )
        steps += proof.steps
        proves = proves and proof.proves
    return LemmaProof(proves, tuple(steps))
