"""A Paxos run as what each process did, and the first step in it that breaks a rule of Paxos."""

from collections import defaultdict
from collections.abc import Iterator
from typing import Any, NamedTuple

from engine.model import Model
from engine.protocols.paxos.machine import Paxos
from engine.protocols.paxos.messages import Accept, Accepted, Prepare, Promise
from engine.run import Run
from levels.phrases import plural, shown, upper


class Action(NamedTuple):
    """`mistake` says how the action breaks a rule, as a clause about the process; "" if it does not."""

    process: int
    text: str
    mistake: str = ""


def histories(run: Run[Any], paxos: Paxos) -> tuple[tuple[tuple[str, ...], ...], str]:
    """Each process's actions, and the first mistake ("" if none), whose action is marked with a cross."""
    assert isinstance(run.model, Model)
    actions = list(_actions(run, paxos))
    wrong = next((action for action in actions if action.mistake), None)
    texts = tuple(
        tuple("× " * (action is wrong) + action.text for action in actions if action.process == p)
        for p in range(paxos.processes)
    )
    return texts, f"{upper(run.model.name(wrong.process))} {wrong.mistake}" if wrong else ""


def _actions(run: Run[Any], paxos: Paxos) -> Iterator[Action]:
    assert isinstance(run.model, Model)
    answered, opened = defaultdict[int, int](int), defaultdict[int, int](int)
    replies, proposed = defaultdict[int, list[Any]](list), set[int]()
    for entry in run.journal:
        p, payload = entry.process, entry.payload
        match entry.kind, payload:
            case "delivered", Promise(ballot) | Accepted(ballot):
                replies[ballot].append(payload)
            case "sent", Prepare(ballot) if ballot != opened[p]:
                opened[p] = ballot
                yield Action(p, f"opens ballot {ballot}")
            case "sent", Promise(ballot):
                late = f"answers ballot {ballot} after ballot {answered[p]}" * (ballot < answered[p])
                yield Action(p, f"answers {run.model.name(entry.peer)}", late)
                answered[p] = ballot
            case "sent", Accepted(ballot, order):
                late = f"votes in ballot {ballot} after answering ballot {answered[p]}" * (ballot < answered[p])
                yield Action(p, f"votes {shown(order)}", late)
            case "sent", Accept(ballot, order) if ballot not in proposed:
                proposed.add(ballot)
                yield from _proposal(p, order, replies[ballot], paxos.majority)
            case "decided", order:
                votes = sum(isinstance(reply, Accepted) for reply in replies[opened[p]])
                hasty = f"decides after only {plural(votes, 'vote')}" * (votes < paxos.majority)
                yield Action(p, f"decides {shown(order)}", hasty)


def _proposal(p: int, order: str, answers: list[Promise], majority: int) -> Iterator[Action]:
    ballot, heard = max(((each.accepted, each.value) for each in answers), default=(0, ""))
    mistake = f"proposes after only {plural(len(answers), 'answer')}" * (len(answers) < majority)
    if ballot:
        yield Action(p, f"hears {shown(heard)}")
        if heard != order:
            mistake = f"hears of a vote for {shown(heard)} but proposes {shown(order)}"
    yield Action(p, f"proposes {shown(order)}", mistake)
