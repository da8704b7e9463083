"""What `test_ring_causes.py` shares with other tests."""

import re
from contextlib import suppress
from random import Random

from levels.format import campaign
from levels.game.move_rules import Refused
from levels.game.moves import Dispatch, Draft, NextStage, SkipPrediction
from levels.game.session import LevelSession
from tests.tui.snapshots.states import solved


class Recount:
    """A lost run as its journal tells it, without the states of the processes."""

    def __init__(self, run, seats):
        self.model, self.seats, self.decisions = run.model, seats, run.now.decisions
        self.loyal = [p for p in self.model.loyal(run.now) if p or self.model.name(0) == "G1"]
        arrived = {entry.serial: entry.round for entry in run.journal if entry.kind == "delivered"}
        self.sent = [entry for entry in run.journal if entry.kind == "sent"]
        self.delivered = [entry for entry in self.sent if entry.serial in arrived]
        self.on_time = [entry for entry in self.delivered if arrived[entry.serial] == entry.round]

    def named(self, text):
        words = re.findall(r"\w+", text)
        group = {p for p in range(self.model.machine.processes) if self.model.name(p) in words}
        return group | set(self.seats[:1] if "you" in words else ())

    def heard(self, receiver, chain):
        """What the last general of the chain told the receiver about the order that came along it."""
        letters = (e for e in self.on_time if e.peer == receiver)
        path, missing = self.model.machine.path, self.model.machine.defaults[receiver]
        return next((e.payload.order for e in letters if (*path(e.payload), e.process) == chain), missing)

    def votes(self, receiver, chain=(0,)):
        """The recursion of the oral messages algorithm: sender -> the vote that is counted for them."""
        votes = {chain[-1]: self.heard(receiver, chain)}
        if len(chain) < self.model.machine.rounds:
            for other in set(range(self.model.machine.processes)) - {*chain, receiver}:
                inner = list(self.votes(receiver, (*chain, other)).values())
                votes[other] = "attack" if 2 * inner.count("attack") > len(inner) else "retreat"
        return votes

    def orders(self, receiver):
        return {entry.payload.order for entry in self.on_time if entry.peer == receiver}

    def backing(self, receiver, order, kind, round_=None):
        """Who sent the receiver this kind of message for this order. His own message counts."""
        letters = (e for e in self.sent if (e.payload.kind, e.payload.order) == (kind, order))
        return {e.process for e in letters if receiver in (e.process, e.peer) and round_ in (None, e.round)}


def losses(level, stage, tries):
    """The sessions of those random tries that lose. Some change few letters, and some change all."""
    session = LevelSession(campaign.shipped().level(level))
    for _ in range(1, stage):
        solved(session)
        session.play(NextStage())
    if session.step.position.prediction:
        session.play(SkipPrediction())
    first = session.step
    for seed in range(tries):
        session.commit(first)
        random, share = Random(seed), (0.1, 0.3, 1)[seed % 3]
        with suppress(Refused):
            while session.status == "playing":
                for place, choice in enumerate(session.batch):
                    if random.random() < share or choice.subject.kind == "seat":
                        session.play(Draft(place, random.choice(choice.options).label))
                session.play(Dispatch())
        if session.status == "lost":
            yield session
