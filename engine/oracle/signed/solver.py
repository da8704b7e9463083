"""The signed-messages solver: an attack with the fewest lies, or a proof that no attack exists.

Source: Lamport, Shostak, Pease 1982, Theorem 2, with traitors who share their keys. The search abstracts from
individual signatures (`signed.position`, `signed.search`). Its result is then replayed in the question's model,
with the real signatures.
"""

from engine.model.agents import agent_for
from engine.model.configuration import Choice, Configuration, Phase
from engine.model.network_faults import PERFECT
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.scripted_agents import ScriptError
from engine.oracle.answers import finish_run, gave_up, impossible, not_applicable, reported_cost
from engine.oracle.question import DEFAULT_LIMITS, Answer, Explanation, Question, SearchLimits, Unanswerable
from engine.oracle.seatings import seatings
from engine.oracle.signed.explanations import attack_hint, reasons
from engine.oracle.signed.final_orders import goal_outcomes
from engine.oracle.signed.position import LABELS, check_predictable, position_of, roles_of, signed_machine
from engine.oracle.signed.round_moves import Lies
from engine.oracle.signed.search import SignedSearch
from engine.util.fast_replace import replace
from engine.util.grammar import join_names


def answer(question: Question, patience: SearchLimits = DEFAULT_LIMITS) -> Answer:
    """The fewest lies that give a property of SM(m) the wanted value, or an impossibility proof.

    Raises:
        Unanswerable: the protocol is different or the graph is incomplete; there are faults besides lies, or
            another cost measure; or a traitor in the cast cannot be predicted.
    """
    _check(question)
    if question.start.now.phase is Phase.SEAT:
        return _choose_seats(question, patience)
    now = question.start.now
    verdict = find_property(question.model, question.about).judge(question.model, now)
    if not verdict.stated:
        return not_applicable(verdict.why)
    if now.phase is Phase.OVER:
        text = f"The run is over: {verdict.why}."
        if not question.reached(now):
            return impossible("over", text)
        return Answer("winnable", Explanation("over", text), reported_cost(question, 0), question.start)
    roles = roles_of(question, now)
    order = None if roles.commands else question.model.inputs[0]
    wanted = goal_outcomes(signed_machine(question), roles.loyal, question.about, question.wanted, order)
    begin = position_of(question, roles, now)
    search = SignedSearch(roles, begin, wanted)
    if search.hopeless():
        rule, proof = reasons(question, roles, begin.out, wanted)
        return impossible(rule, *proof)
    check_predictable(roles)
    found = search.cheapest(patience)
    if found.ended:
        return gave_up(found.states)
    if found.cost is None:
        rule, proof = reasons(question, roles, begin.out | search.forced(), wanted, max(1, found.states))
        return impossible(rule, *proof, states=found.states)
    line = _attack_run(question, found.lies)
    because = Explanation("fewest lies", attack_hint(question, roles, found.cost))
    return Answer("winnable", because, reported_cost(question, found.cost), line, states=found.states)


def _check(question: Question) -> None:
    machine = signed_machine(question)
    faults = question.model.faults
    if any(len(neighbours) < machine.processes - 1 for neighbours in machine.neighbours):
        raise Unanswerable("the graph is not complete")
    if question.model.held or faults.captures != 0 or faults.crashes or faults.roads != PERFECT:
        raise Unanswerable("network faults and crashes are not supported, only lies")
    if question.measure not in (None, "none", "lies"):
        raise Unanswerable(f"lies are counted, not {question.measure}")
    if machine.has_scripted_signers:
        raise Unanswerable("a script names the seals on its letters")


def _choose_seats(question: Question, limits: SearchLimits) -> Answer:
    """The answer before the seats are taken: the best choice of seats, or a proof for each of them."""
    start, model = question.start, question.model
    pending = start.pending
    assert pending is not None
    if not question.owns_choice(pending):
        taken = agent_for(question.cast, pending.owner).pick(start, pending)
        return answer(question.at(start.then(taken)), limits)
    faults = model.faults
    mine = all(question.owns(f"traitor:{p}") for p in (*faults.traitors, *faults.seats))
    names: list[str] = []
    answers: list[Answer] = []
    states = 0
    # There can be thousands of multi-seat sets, so try one of each kind and share one budget of states.
    kind = (lambda p: p == 0) if mine and faults.takes > 1 else None
    for seating in seatings(model, start.now, kind):
        budget = limits if faults.takes == 1 else replace(limits, states=limits.states - states)
        answers.append(answer(question.at(start.then(*seating.picks)), budget))
        names.append(" with ".join(model.name(p) for p in seating.seats))
        states += answers[-1].states
    won = [each for each in answers if each.line is not None]
    if any(each.verdict == "unknown" for each in answers):
        return gave_up(states)
    if won:
        best = min(won, key=lambda each: each.cost or 0)
        return Answer("winnable", best.because, best.cost, best.line, states=states)
    lost = [each for each in answers if each.verdict == "impossible"]
    if not lost:
        return answers[0]
    seats: dict[tuple[str, ...], list[str]] = {}
    for name, each in zip(names, answers, strict=True):
        seats.setdefault(each.proof or (each.because.text,), []).append(name)
    left = model.seats_to_take(start.now)
    which = "" if left == 1 else f", whichever {left} you take"
    proof = [f"None of these seats helps{which}: {join_names([option.label for option in pending.options])}."]
    if kind is not None:
        proof[0] += " One lieutenant is as good as another."
    for lines, labels in seats.items():
        proof += [f"{join_names(labels)}: {line}" for line in lines]
    return impossible(lost[0].because.rule, *proof, states=states)


def _attack_run(question: Question, lies: Lies) -> Run[Configuration]:
    """The finished run in which the owners tell these lies and are otherwise honest."""

    def pick(run: Run[Configuration], choice: Choice) -> int:
        said = lies.get((choice.subject.round, choice.subject.process, choice.subject.receiver))
        found = choice.honest if said is None else choice.index(LABELS[said])
        assert found is not None
        return found

    try:
        return finish_run(pick, question)
    except ScriptError as refused:
        raise Unanswerable(str(refused)) from refused
