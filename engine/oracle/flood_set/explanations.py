"""Explanations for the player: why crashes cannot violate a property, or how a minimal attack does.

The main argument: if there are more rounds than crashes, some round is free of crashes. After that round all
live processes hold the same orders (Lynch 1996, section 6.2).
"""

from dataclasses import dataclass
from typing import Final

from engine.model.actions import CrashSending
from engine.model.configuration import Configuration
from engine.model.orders import Order
from engine.model.properties import find_property
from engine.model.run import Run
from engine.oracle.question import Explanation, Question
from engine.protocols.synchronous.flood_set import FloodSet, FloodSetState
from engine.util.grammar import join_names, quantity, upper

INVARIANTS: Final = ("validity", "termination", "promptness")
"""The properties that no crash can violate."""


def number(count: int, what: str) -> str:
    return quantity(count, what)


def explain_invariant(about: str, machine: FloodSet, order: Order) -> tuple[Explanation, tuple[str, ...]]:
    """Why a property in `INVARIANTS` holds, and the proof. `order` is everyone's input (validity only)."""
    if about == "validity":
        rule = "one order"
        first = f"All began with {order.upper()}, and letters only name orders that their sender knows."
        second = "So nobody ever hears of another order, and everybody decides on this one."
    elif about == "termination":
        rule = "the last round"
        first = f"Every survivor decides by the end of round {machine.rounds}, the last one."
        second = "A crash only removes a general who would have decided."
    else:
        rule = "each round of waiting is a crash"
        first = "A general who stays undecided hears from fewer generals each round, and that takes a crash."
        second = "So with t crashes nobody waits beyond round t + 1."
    return Explanation(rule, first), (first, second)


def explain_attack(question: Question, machine: FloodSet, cost: int, line: Run[Configuration]) -> Explanation:
    """Explain a minimal crash attack on the property."""
    why = find_property(question.model, question.about).judge(question.model, line.now).why
    if not cost:
        return Explanation("no crash needed", f"Without another crash: {why}.")
    does = "does" if cost == 1 else "do"
    text = f"{upper(number(cost, 'crash'))} {does} it: {why}."
    left = machine.rounds - question.start.now.round + 1
    if question.wanted:
        return Explanation("fewest crashes", text)
    if any(line.now.decisions[p] is not None for p in line.now.crashed):
        detail = "A general decides early and crashes, and the others decide otherwise."
    elif cost == left > 1:
        detail = f"One crash in each of the {left} remaining rounds hides an order from one tent to the end."
    elif cost == left:
        detail = "A general who crashes while speaking in the last round is heard by some and not by others."
    elif cost == left - 1 + _holders(question, machine):
        default = machine.defaults[0].upper()
        detail = f"All who hold {default}, the default, crash in this round, and one tent never hears of it."
    else:
        return Explanation("fewest crashes", text)
    return Explanation("fewest crashes", f"{text} {detail}")


@dataclass(frozen=True, slots=True)
class Case:
    """A question and its starting position.

    Attributes:
        left: the remaining crash budget.
        up: the number of live processes.
        fallen: whether a process has already crashed in the current round.
    """

    question: Question
    machine: FloodSet
    left: int
    up: int
    fallen: bool


def explain_impossible(case: Case, states: int) -> tuple[Explanation, tuple[str, ...]]:
    """Why the goal is unreachable, and the proof. `states` counts the positions searched, up to symmetry."""
    question, machine, now = case.question, case.machine, case.question.start.now
    if question.wanted:
        return _explain_exhaustive_search(states)
    loyal = question.model.loyal(now)
    if all(now.decisions[p] is not None for p in loyal):
        text = "The survivors have already agreed, so a crash comes too late."
        return Explanation("all have decided", text), (text,)
    held = {order for p in loyal for order in _orders(now, p)}
    if len(held) == 1 and held.issuperset({*now.decisions} - {None}):
        text = f"The survivors know only {held.pop().upper()}, so nobody can hear of another order."
        return Explanation("one order", text), (text,)
    if len(set(machine.defaults)) > 1:
        return _explain_exhaustive_search(states)
    if machine.early and question.about != "agreement":
        lone = now.round == 1 and not case.fallen and case.left == 1 < machine.rounds
        return _single_crash(machine) if lone else _explain_exhaustive_search(states)
    remaining = machine.rounds - now.round + (0 if case.fallen else 1)
    if remaining > case.left:
        return (_crash_free_round_early if machine.early else _crash_free_round)(remaining, case.left)
    needs = _holders(question, machine) + remaining - 1
    if case.fallen or (needs <= case.left and case.up - needs > 1):
        return _explain_exhaustive_search(states)
    return _default(case, remaining - 1)


def _holders(question: Question, machine: FloodSet) -> int:
    """The number of live processes that hold the default order."""
    now = question.start.now
    return sum(machine.defaults[0] in _orders(now, p) for p in question.model.loyal(now))


def _default(case: Case, after: int) -> tuple[Explanation, tuple[str, ...]]:
    """Why the default order cannot be hidden from a single process, with `after` more rounds to come."""
    holders = _holders(case.question, case.machine)
    needs = holders + after
    default = case.machine.defaults[0].upper()
    who = "the one who holds it" if holders == 1 else f"all {holders} who hold it"
    later = f", and one more in each of the {number(after, 'round')} after" if after > 1 else ""
    later = ", and one more in the round after" if after == 1 else later
    few = f"only {case.left} can still happen" if case.left else "no more are allowed"
    if needs <= case.left:
        few = f"then fewer than two of the {case.up} generals are left to disagree"
    first = (
        f"Every tent that hears of {default}, the default, obeys it. For a split, one must never hear of it."
    )
    second = f"So {who} must crash in this round{later}. That takes {number(needs, 'crash')}, but {few}."
    return Explanation("the default is heard of", first), (first, second)


def _orders(now: Configuration, process: int) -> tuple[str, ...]:
    state = now.states[process]
    assert isinstance(state, FloodSetState)
    return state.orders


def _crash_free_round(rounds: int, left: int) -> tuple[Explanation, tuple[str, ...]]:
    """The proof by a crash-free round, with `rounds` rounds and `left` crashes remaining."""
    most = f"at most {number(left, 'crash')}" if left else "no crash"
    first = f"{upper(number(rounds, 'round'))} to go and {most}: there is a round in which nobody crashes."
    lines = (
        first,
        "In that round all survivors hear from each other, so they end up knowing the same orders.",
        "After that nobody hears anything new, so the survivors agree.",
    )
    return Explanation("a round without a crash", first), lines


def _crash_free_round_early(rounds: int, left: int) -> tuple[Explanation, tuple[str, ...]]:
    """The same proof when some processes decide before that round."""
    because, clean = _crash_free_round(rounds, left)
    lines = (
        *clean[:2],
        "A general decides early after hearing from the same generals in two rounds running, or from one who"
        " did. Such a general knows every order that any survivor knows, so all decide from the same "
        "orders.",
    )
    return because, lines


def _single_crash(machine: FloodSet) -> tuple[Explanation, tuple[str, ...]]:
    """The proof of uniform agreement in early deciding with a single crash."""
    first = "There is only 1 crash, in round 1 or later."
    lines = (
        first,
        "If it comes later, all hear from each other in round 1 and agree before the crash.",
        "If it comes in round 1, the general who crashes has decided nothing, and the others only differ if"
        f" somebody crashes in each of the {machine.rounds} rounds.",
    )
    return Explanation("one crash", first), lines


def _explain_exhaustive_search(states: int) -> tuple[Explanation, tuple[str, ...]]:
    text = f"All {states:,} kinds of positions that can follow were searched, and none leads to the goal."
    return Explanation("every behaviour covered", text), (text,)


def tightness_note(shorter: FloodSet, cost: int, line: Run[Configuration]) -> tuple[str, ...]:
    """The last line of a proof: the attack that would work with one round fewer."""
    steps = []
    for choice, pick in zip(line.choices, line.picks, strict=True):
        if isinstance(crash := choice.options[pick].action, CrashSending):
            reached = ", ".join(shorter.names[p] for p in crash.reached) or "nobody"
            who = shorter.names[choice.subject.process]
            steps.append(f"{who} crashes in round {choice.subject.round} reaching {reached}")
    does = "does" if cost == 1 else "do"
    fewer, price = number(shorter.rounds, "round"), number(cost, "crash")
    return (f"With {fewer} instead, {price} {does} it: {join_names(steps)}.",)
