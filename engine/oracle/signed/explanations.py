"""Explanations for the player: why lies cannot break signed messages, or why they can."""

from engine.model.properties import find_property
from engine.oracle.question import Question
from engine.oracle.signed.final_orders import BOTH, GoalOutcomes, Mask, orders_in
from engine.oracle.signed.position import Roles, signed_machine
from engine.util.grammar import join_names


def reasons(
    question: Question, army: Roles, out: Mask, wanted: GoalOutcomes, tried: int = 0
) -> tuple[str, tuple[str, ...]]:
    """Why the goal is impossible: the name of the rule, and the lines of the proof.

    Args:
        out: the orders that loyal generals already relay, or will after this round whatever the player does.
        tried: how many positions were searched; 0 if it is impossible whatever the other traitors do.
    """
    goal = _goal(question)
    if not army.loyal:
        return "nobody", (f"There is no loyal lieutenant, so it is impossible that {goal}.",)
    if not army.seals:
        return "unforgeable", _unforgeable(question, army)
    lines = [_describe_revealed(out)] if out else []
    late = army.seals < army.last
    if out != BOTH and late:
        lines += _theorem(army)
    rule = "theorem 2" if out != BOTH and late else "passed on"
    if out == BOTH or late:
        same = f"So in the end all {len(army.loyal)} loyal tents hold the same orders"
        if _always_agree(question, army, wanted, {0, 1, 2, BOTH} if late else {BOTH}):
            return rule, (*lines, f"{same} and make the same decision.")
        if not tried:
            return rule, (*lines, f"{same}, and it is impossible that {goal}.")
    elif out and _always_agree(question, army, wanted, {out, BOTH}, one=True):
        (word,) = orders_in(out)
        line = (
            f"A loyal general does the same with {word.upper()} alone as with both orders, so they all agree."
        )
        return rule, (*lines, line)
    if question.about == "split" and question.wanted and len(army.loyal) % 2:
        return "odd", (
            f"There are {len(army.loyal)} loyal lieutenants, an odd number: they cannot split in half.",
        )
    if not tried:
        return rule, (f"Whichever orders the loyal tents hold in the end, it is impossible that {goal}.",)
    positions = "1 position" if tried == 1 else f"{tried:,} positions"
    line = f"Every letter that can still be sent was tried, in {positions}: it is impossible that {goal}."
    return "every behaviour covered", (line,)


def _always_agree(
    question: Question, army: Roles, wanted: GoalOutcomes, masks: set[Mask], one: bool = False
) -> bool:
    """Whether generals who hold the same one of these order sets always agree, ruling out the goal.

    With `one`, the decision must also be the same across the sets.
    """
    unanimous = question.about == "agreement" or (question.about == "consistency" and army.commands)
    if question.wanted != (question.about == "split") or not (unanimous or question.wanted):
        return False
    marks = [{row[mask] for row in wanted.marked} for mask in sorted(masks)]
    return all(len(each) == 1 for each in marks) and (not one or len(set().union(*marks)) == 1)


def attack_hint(question: Question, army: Roles, cost: int) -> str:
    """A one-sentence hint about why the property can be violated."""
    if cost == 0:
        return f"No further lie is needed: as things stand, {_goal(question)}."
    commander = signed_machine(question).names[0]
    if not army.commands and army.seals:
        return f"Letters from earlier days are accepted, and {commander} once sealed the other order too."
    if question.about == "proof":
        return f"{commander} is a traitor and can seal both orders."
    if army.last == 1:
        return f"There is only one round: nobody passes on what {commander} says, and each tent obeys it."
    if army.seals >= army.last:
        return (
            f"{army.last} traitors can keep an order to themselves until the last round: a letter needs"
            f" {army.last} seals then, and they have that many."
        )
    return "The loyal generals can reach different decisions from the same orders."


def _goal(question: Question) -> str:
    promise = find_property(question.model, question.about)
    return promise.kept if question.wanted else promise.broken


def _unforgeable(question: Question, army: Roles) -> tuple[str, ...]:
    machine = signed_machine(question)
    (order,) = orders_in(army.order)
    commander, many = machine.names[0], len(army.loyal) > 1
    tents = f"Each of the {len(army.loyal)} loyal tents" if many else "The only loyal tent"
    return (
        f"{commander} is loyal and seals only {order.upper()}, and no traitor can forge the seal of"
        f" {commander}.",
        f"{tents} gets this letter from {commander} himself.",
        f"A letter with another order lacks {commander}'s seal and is never accepted, so"
        f" {'all loyal tents' if many else 'the tent'} {machine.decision_text(order, many)}.",
    )


def _theorem(army: Roles) -> tuple[str, ...]:
    traitors = "is only 1 traitor" if army.seals == 1 else f"are only {army.seals} traitors"
    return (
        f"A letter needs {army.last} seals in the last round, and there {traitors}. So a loyal general has"
        " sealed it, and has told all the others.",
        "A loyal general who accepts an order before the last round seals it and passes it on, so all loyal"
        " generals hold it one round later.",
    )


def _describe_revealed(out: Mask) -> str:
    words = join_names([order.upper() for order in orders_in(out)])
    if out == BOTH:
        return f"{words} both reach loyal generals, who pass them on. In the end all loyal tents hold both."
    return f"{words} reaches a loyal general, who passes it on. In the end all loyal tents hold it."
