"""Safety of Ben-Or with Byzantine faults, proved from its thresholds (Ben-Or 1983, protocol B).

There are n generals, t of them traitors. A general waits for w votes in each phase. It reports a majority if it
has more than h votes for one order. It adopts an order after e such reports, and decides after more than h.

*One majority.* If 2(h+1) - n > t, two majorities in the same round share a loyal general, who votes only once.
So all loyal reports of a round name the same order.

*One decision.* A general who decides has heard h+1 reports, at least h+1-t of them loyal. The others miss at
most n-w generals. If h+1-t - (n-w) is at least e and more than t, every general adopts this order.

*Persistence.* If w - t > h and all loyal generals hold the same order, they all see a majority for it, and
decide it in the same round. Nothing else can be decided.

These proofs hold for every schedule, all coins, every behaviour of the traitors and every position.
"""

from typing import Final

from engine.model.faults import Faults
from engine.model.network_faults import PERFECT
from engine.model.orders import ORDERS
from engine.model.properties import find_property
from engine.model.transitions import Model
from engine.oracle.answers import impossible
from engine.oracle.question import DEFAULT_LIMITS, Answer, Question, SearchLimits, Unanswerable
from engine.protocols.asynchronous.ben_or import BenOr
from engine.util.grammar import quantity

ONE_MAJORITY: Final = "one majority"
"""The rule name: two majorities in one round would share a loyal general."""

_SAFE: Final = ("agreement", "validity")


def answer(question: Question, limits: SearchLimits = DEFAULT_LIMITS) -> Answer:
    """An "impossible" answer, with the inequalities that prove it."""
    model = question.model
    if not isinstance(model.machine, BenOr) or question.wanted or model.held or question.about not in _SAFE:
        raise Unanswerable("only breaking a property of Ben-Or's agreement is answered here")
    if not find_property(model, question.about).judge(model, question.start.now).stated:
        raise Unanswerable("the property does not apply here")
    lines = proof(model.machine, question.about, model.faults) or _forced(model)
    if not lines:
        raise Unanswerable("the thresholds do not prove the property")
    return impossible(ONE_MAJORITY, *lines)


def proof(machine: BenOr, about: str, faults: Faults) -> tuple[str, ...]:
    """The proof that a property always holds, conclusion first; () if there is none."""
    n, t = machine.processes, faults.max_traitors
    wait, votes, enough = machine.wait, machine.half + 1, machine.enough
    if about not in _SAFE or faults.roads != PERFECT:
        return ()
    if wait - t < votes or wait - t <= machine.few:
        return ()
    who = quantity(t, "traitor")
    persistence = (
        f"Of the {wait} votes that a general waits for, at least {wait - t} are loyal, and {votes} make a"
        " majority. So once all loyal generals hold the same order, they decide on it in that round."
    )
    if about == "validity":
        return ("If all loyal generals start with the same order, they decide on it.", persistence)
    shared, heard = 2 * votes - n, machine.few + 1 - t
    left = heard - (n - wait)
    if shared <= t or left < enough or left <= t:
        return ()
    return (
        "All loyal generals who decide choose the same order.",
        f"Two majorities of {votes} among {n} generals share at least {shared}. At most {who} can be among"
        " those, so one is loyal and votes only once. So all loyal reports of a round name the same order.",
        f"A general who decides has heard at least {heard} loyal reports. Everybody else hears at least {left}"
        f" of them. That is enough to adopt the order, and too many for {who} to outvote.",
        persistence,
    )


def _forced(model: Model) -> tuple[str, ...]:
    """The proof that the inputs allow only one decision; () if they allow both."""
    machine, faults = model.machine, model.faults
    assert isinstance(machine, BenOr)
    loyal = [order for p, order in enumerate(model.inputs) if p not in faults.traitors]
    fewer, t = min(map(loyal.count, ORDERS)), len(faults.traitors)
    sure = machine.wait - t - fewer
    if faults.seats or faults.roads != PERFECT or sure <= machine.half or machine.wait - t <= machine.few:
        return ()
    order = max(ORDERS, key=loyal.count)
    return (
        f"All loyal generals who decide choose {order.upper()}.",
        f"Each waits for {machine.wait} votes in the first round. At least {sure} of them are for"
        f" {order.upper()}, and {machine.half + 1} make a majority. So they all see it and decide so.",
    )
