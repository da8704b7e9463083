"""Explanations for the player: how captures make one general march alone, or why they cannot."""

from collections.abc import Sequence

from engine.model.configuration import Configuration
from engine.model.orders import ATTACK
from engine.model.run import Run
from engine.oracle.question import Explanation, Question
from engine.protocols.two_generals.messengers import Messengers
from engine.util.grammar import quantity


def captures(number: int) -> str:
    return quantity(number, "capture")


def explain_safe_plan(question: Question, end: Run[Configuration], safe: bool) -> Explanation | None:
    """Why no captures can make one general attack alone; None if they can.

    `end` is the run without further captures, in which nobody attacks alone. `safe` says whether both generals
    already have the messages that they need.
    """
    if ATTACK not in end.now.decisions:
        when = "Even if every letter from now on" if question.start.picks else "Even when every letter"
        return Explanation("never attacks", f"{when} arrives, nobody marches, so nobody marches alone.")
    if safe:
        return Explanation("always attacks", "Both march whatever arrives, so nobody marches alone.")
    return None


def explain_no_captures(question: Question, why: str) -> Explanation:
    """Why no further capture is needed. `why` describes the outcome without one."""
    if question.about == "agreement" and not question.wanted and not question.start.picks:
        text = f"Even when every letter arrives, {why}: the plan fails on its own."
        return Explanation("breaks itself", text)
    return Explanation("as it stands", f"If nothing more is captured, {why}.")


def explain_captures(
    question: Question, machine: Messengers, cost: int, line: Run[Configuration]
) -> Explanation:
    """Explain a minimal attack, and why the attacking general cannot detect it."""
    does = "does" if cost == 1 else "do"
    generals = [_describe_general(question, machine, p, line.now) for p in (0, 1)]
    text = f"{captures(cost)} {does} it: {generals[0]}, {generals[1]}."
    before = len(question.start.journal)
    taken = {entry.payload.bundle for entry in line.journal[before:] if entry.kind == "captured"}
    answered = {bundle.after for bundle in machine.bundles}
    senders = {machine.bundles[bundle].sender for bundle in taken}
    if not question.wanted and not taken & answered and len(senders) == 1:
        what = "the letter that is taken" if cost == 1 else "any of the letters that are taken"
        text += f" Nobody answers {what}: {question.model.name(senders.pop())} cannot notice."
    return Explanation("fewest captures", text)


def _describe_general(question: Question, machine: Messengers, process: int, now: Configuration) -> str:
    """Describe a general's received messages, threshold and resulting decision."""
    state = now.states[process]
    assert isinstance(state, tuple)
    name, needs, held = question.model.name(process), machine.marches[process], sum(state[1])
    messages = quantity(held, "letter")
    if now.decisions[process] != ATTACK:
        return f"{name} holds {messages} of the {needs} he needs and stays"
    if needs <= 0:
        return f"{name} needs none and marches"
    return f"{name} holds {messages}, needs {needs} and marches"


def explain_budget(
    question: Question, machine: Messengers, costs: Sequence[int | None], left: int | None, sure: bool
) -> tuple[Explanation, tuple[str, ...]]:
    """Why the network has too few captures, or why captures do not help.

    Args:
        costs: the captures it takes for general 0 to march alone, and for general 1; or the captures it takes
            to keep both from marching (a single number). None if it is impossible.
        left: the remaining capture budget, or None if unlimited.
        sure: whether None in `costs` is certain. If not, it may also mean a higher cost than the others.
    """
    city = "" if left is None else f"; the city has {left}"
    model = question.model
    if question.wanted:
        (cost,) = costs
        first = "Captures never add a letter: a general who stays when all arrive cannot be made to march."
        price = "is impossible" if cost is None else f"takes {captures(cost)}{city}"
        return Explanation("too few captures", first), (first, f"Keeping the other from marching {price}.")
    fewest = min(cost for cost in costs if cost is not None)
    first = f"Making one march alone takes {captures(fewest)}{city}."
    lines = [first]
    for marching, cost in enumerate(costs):
        alone, other = model.name(marching), model.name(1 - marching)
        needs = machine.marches[1 - marching]
        if needs <= 0:
            lines.append(f"{alone} never marches alone: {other} marches in any case.")
        elif cost is None and sure:
            lines.append(
                f"{alone} never marches alone: whatever keeps {other} from marching stops {alone} too."
            )
        elif cost is None:
            lines.append(f"Making {alone} march alone takes more captures, or cannot be done.")
        else:
            few = f"{other} must hold {'no letter' if needs == 1 else f'fewer than {needs} letters'}"
            lines.append(f"For {alone} to march alone, {few}: {captures(cost)}.")
    return Explanation("too few captures", first), tuple(lines)
