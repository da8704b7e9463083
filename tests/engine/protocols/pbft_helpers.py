"""What `test_pbft.py` shares with other tests."""

from collections import Counter
from collections.abc import Hashable
from dataclasses import replace
from functools import cache
from itertools import combinations
from random import Random
from typing import Any

from engine.model.agents import Agent
from engine.model.configuration import Choice, Configuration
from engine.model.events import Message, Receive
from engine.model.faults import Faults
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.model.verdict import PropertyVerdict
from engine.protocols import machine
from engine.protocols.pbft.messages import (
    Commit,
    PrePrepare,
    ViewChange,
    proposals,
)
from tests.engine.schedules import Survey, happened, survey


class Chatter(Agent):
    """A seeded traitor that mostly equivocates between even and odd receivers, and injects some messages."""

    def __init__(self, seed: int) -> None:
        self.dice = Random(seed)

    def pick(self, run: Run[Any], choice: Choice) -> int:
        if choice.subject.kind == "utterance" and self.dice.random() < 0.85:
            return 0
        if choice.subject.kind == "word" and self.dice.random() < 0.8:
            return min(choice.subject.receiver % 2, len(choice.options) - 1)
        return self.dice.randrange(len(choice.options))


def army(faults: Faults | None = None, **parameters: Any) -> Asynchronous:
    built = machine("pbft", **{"generals": 4, **parameters})
    return Asynchronous(built, (None,) * built.processes, faults)


def held(run: Run[Configuration], what: str) -> list[str]:
    """The value of one fact for every replica."""
    model: Any = run.model
    return [dict(model.machine.facts(p, state))[what] for p, state in enumerate(run.now.states)]


def verdict(run: Run[Configuration], name: str) -> PropertyVerdict:
    model: Any = run.model
    return find_property(model, name).judge(model, run.now)


@cache
def first_view(told: tuple[str, str, str], mutant: str) -> Survey:
    """All schedules of view 0 in which R0 gives the others these requests as number 1, with commits for all.

    R0 is a traitor that is silent after these messages. The search stops when somebody commits a request that
    view 1 need not repeat: one that follows from no quorum of reports in which R0 claims to have prepared
    nothing.

    Reports need not arrive, since a replica's report is fixed when it leaves the view. Commits may arrive at
    once: they only make replicas commit more.
    """
    model = army(Faults(crashes=1), mutant=mutant)
    run = happened(Run(model), "crash 0")
    letters = [
        Message(0, 0, p, PrePrepare(0, 1, request), 0) for p, request in zip((1, 2, 3), told, strict=True)
    ]
    letters += [Message(0, 0, p, Commit(0, 1, request), 0) for request in set(told) for p in (1, 2, 3)]
    wire = tuple(replace(letter, serial=serial) for serial, letter in enumerate(letters, run.now.sent + 1))
    run.now = model._schedule(replace(run.now, wire=wire, sent=run.now.sent + len(wire)))
    built = model.machine

    def heed(now: Configuration, message: Message) -> bool:
        state = now.states[message.receiver]
        heard = built.step(message.receiver, state, Receive(message))
        return type(message.payload) is not ViewChange and heard != (state, ())

    def essence(now: Configuration) -> Hashable:
        road = Counter((m.sender, m.receiver, m.payload) for m in now.wire if heed(now, m))
        return now.states, frozenset(road.items()), frozenset(now.timers)

    def lost(now: Configuration) -> bool:
        states: Any = now.states[1:]
        committed = {each for state in states for each in state.committed}
        if len(committed) > 1 or not committed or any(state.active for state in states):
            return len(committed) > 1
        changes = [(p, held) for p, state in enumerate(states, 1) for _, q, held in state.changes if p == q]
        quorums = combinations([(0, ()), *changes], 3)
        return any(not committed <= set(proposals(quorum)) for quorum in quorums)

    return survey(model, lost, run, essence, heed, eager=lambda message: type(message.payload) is Commit)
