"""Every sentence about a running reliable broadcast, checked against the messages that were delivered."""

from collections import defaultdict
from dataclasses import replace
from itertools import pairwise, product

import pytest

from engine.model.agents import Seeded
from engine.model.cluster.moment import Poke, TimedPoke
from tests.engine.model.cluster.clocks import clock_for
from tests.tui.view.protocols.runs import check_run, random_run
from tui.view.protocols.reliable_broadcast import BroadcastSentence
from tui.view.war_room import details
from tui.view.war_room.board import story_of
from tui.view.war_room.details import details_of
from tui.view.war_room.picture import ClusterPicture

ARMIES = {
    "loyal": {"traitors": []},
    "lying commander": {"traitors": [0]},
    "lying commander who speaks in turn": {"traitors": [0], "whispers": False},
    "lying lieutenant": {"traitors": [2]},
    "too many traitors": {"traitors": [0, 3]},
    "no tolerance": {"faults": 0},
    "seven": {"generals": 7, "faults": 2, "traitors": [0, 4], "whispers": False},
}


def clock_with(army, seed):
    clock = clock_for("reliable-broadcast", seed, **ARMIES[army])
    return replace(clock, cast={f"traitor:{p}": Seeded(seed) for p in ARMIES[army].get("traitors", [0])})


class History:
    """Applies Bracha's rules to the delivered messages, and reads no process's state.

    For each step, `told` has the events that it justifies, and `stages` what each general has done so far.
    """

    def __init__(self, clock, run):
        self.run, self.loyal = run, set(clock.model.loyal(run[0].now))
        self.n, self.f = clock.model.machine.processes, clock.model.machine.faults
        self.heard, self.done = defaultdict(set), {}
        self._send(0, "echo", clock.model.inputs[0])
        self.told, self.stages = [[]], [dict(self.done)]
        for before, after in pairwise(run):
            gone = [m for m in before.now.wire if m.serial not in after.flights]
            arrived = [m for m in gone if m.serial not in before.lost and m.receiver not in after.now.crashed]
            self.told.append([event for message in arrived for event in self._receive(message)])
            for who in set(before.now.crashed) - set(after.now.crashed):
                self.told[-1].append(
                    (BroadcastSentence.RETURNED, {"who": who, "order": self.done.get((who, "deliver"))})
                )
            self.stages.append(dict(self.done))

    def _send(self, who, kind, order):
        self.done[who, kind] = order.upper()
        self.heard[who, kind, order].add(who)

    def _receive(self, message):
        who, kind, order = message.receiver, message.payload.kind, message.payload.order
        facts = {"who": who, "order": order.upper()}
        echoes, readies = self.heard[who, "echo", order], self.heard[who, "ready", order]
        self.heard[who, kind, order].add(message.sender)
        enough = 2 * len(echoes) > self.n + self.f or len(readies) > self.f
        if (who, "echo") not in self.done and (enough or kind == "send"):
            self._send(who, "echo", order)
            yield from [(BroadcastSentence.TOLD, facts)] if (kind, message.sender) == ("send", 0) else ()
        if (who, "ready") not in self.done and len(readies) > self.f:
            yield BroadcastSentence.JOINED, facts | {"whom": tuple(sorted(readies))}
            self._send(who, "ready", order)
        if (who, "ready") not in self.done and 2 * len(echoes) > self.n + self.f:
            yield BroadcastSentence.ECHO_QUORUM, facts | {"echoes": len(echoes)}
            self._send(who, "ready", order)
        if (who, "deliver") not in self.done and len(readies) > 2 * self.f:
            yield BroadcastSentence.READY_QUORUM, facts | {"whom": tuple(sorted(readies))}
            self._send(who, "deliver", order)

    def holds(self, claim, at):
        if claim.kind is details.CommonSentence.NO_QUORUMS:
            return all(2 * len(side.split(" + ")) <= self.n + self.f for side in claim.facts["sides"])
        moment, done, who = self.run[at], self.stages[at], claim.facts["who"]
        if isinstance(who, int):
            recent = (step for step in range(at + 1) if moment.time - self.run[step].time < details.NEWS)
            events = (facts for step in recent for kind, facts in self.told[step] if kind is claim.kind)
            return who in self.loyal and any(facts.items() <= claim.facts.items() for facts in events)
        if not set(who) <= self.loyal - set(moment.now.crashed):
            return False
        if claim.kind is BroadcastSentence.STUCK:
            coming = {m.receiver for m in moment.now.wire if m.serial not in moment.lost}
            return all(p not in coming and moment.now.decisions[p] is None for p in who)
        stage = {BroadcastSentence.READY: "ready", BroadcastSentence.DELIVERED: "deliver"}.get(
            claim.kind, "echo"
        )
        return all(done.get((p, stage)) == claim.facts.get("order") for p in who)


def checked(clock, **options):
    run = random_run(clock, end=120, **options)
    return check_run(clock, run, History(clock, run).holds)


@pytest.mark.parametrize("army", ARMIES)
def test_every_claim_holds_in_random_runs(army):
    seen = set().union(*(checked(clock_with(army, seed), gap=30) for seed in range(3)))
    assert {BroadcastSentence.TOLD, BroadcastSentence.ECHOED} <= seen


@pytest.mark.soak
def test_every_kind_of_claim_is_seen_in_many_runs():
    runs = product(ARMIES, range(3, 60))
    seen = set().union(*(checked(clock_with(army, seed), gap=10 + seed % 3 * 20) for army, seed in runs))
    assert set(BroadcastSentence) - {BroadcastSentence.RETURNED} <= seen


def test_a_restart_that_reveals_a_disagreement_is_told():
    clock = next(
        clock
        for clock in (clock_with("too many traitors", seed) for seed in range(50))
        if random_run(clock, script=())[-1].violations
    )
    first = next(each for each in random_run(clock, script=()) if any(each.now.decisions[1:3]))
    who = 1 if first.now.decisions[1] else 2
    script = [TimedPoke(first.time, Poke("crash", who)), TimedPoke(119, Poke("restart", who))]
    run = random_run(clock, end=120, script=script)
    at = next(at for at, moment in enumerate(run) if moment.violations)
    view = details_of(clock.model, run[at])
    (claim,) = view.news()
    assert (claim.kind, claim.facts["who"]) == (BroadcastSentence.RETURNED, who)
    assert History(clock, run).holds(claim, at)
    assert claim in story_of(view)


def test_the_picture_says_delivered_and_shows_no_state_of_a_traitor():
    clock = clock_with("lying lieutenant", 0)
    view = details_of(clock.model, random_run(clock, script=())[-1])
    nodes = ClusterPicture.of(view).nodes
    assert view.states[2].delivered
    assert [node.look[:2] for node in nodes[1:3]] == [("delivered", "ATTACK"), ("traitor", "")]
    assert (nodes[2].row, view.facts(2)) == ((("can send anything", "muted"),), {})
    assert ("ready for: ", "muted") in nodes[1].row


def test_a_partition_with_many_sides_is_told_briefly():
    script = [TimedPoke(0, Poke("split", groups=((1,), (2,), (3,))))]
    assert {BroadcastSentence.STUCK, details.CommonSentence.NO_QUORUMS} <= checked(
        clock_with("loyal", 0), script=script
    )
