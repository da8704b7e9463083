"""The ring's causes of failure, checked against a recount from the journal of seeded random runs."""

import re
from contextlib import suppress
from random import Random

import pytest

from levels.format import campaign
from levels.game.move_rules import Refused
from levels.game.moves import Dispatch, Draft, NextStage, SkipPrediction
from levels.game.session import LevelSession
from tests.levels.stages import at_stage
from tests.soak import scaled, soak
from tests.tui.snapshots.states import solved
from tui.view.draw.body import RenderContext
from tui.view.draw.lines import plain
from tui.view.game_board import board_of

NUMBERS = ["none", "one", "two", "three", "four", "five", "six", "seven"]
SCORE = rf"({'|'.join(NUMBERS)}) to ({'|'.join(NUMBERS)})"

pytestmark = pytest.mark.usefixtures("ring")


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


def is_score(cause, votes, winner):
    """Whether the cause gives the score of these votes, or calls them a tie."""
    won = list(votes.values()).count(winner)
    if score := re.search(SCORE, cause):
        return [NUMBERS.index(word) for word in score.groups()] == [won, len(votes) - won]
    return "a tie means RETREAT" in cause and 2 * won == len(votes) and winner == "retreat"


def check_votes(cause, run, tent):
    order, votes = run.decisions[tent], run.votes(tent)
    if found := re.match(r"(\w+) compares your (?:note|report about (\w+)).*: .*(ATTACK|RETREAT)", cause):
        (about,) = run.named(found[2]) if found[2] else run.seats[-1:]
        assert run.named(found[1]) == {tent}
        assert is_score(cause, run.votes(tent, (0, about)), found[3].lower())
    elif found := re.match(r"The split is (\w+) against (\w+): only (.*) counted", cause):
        few = {p for p in run.loyal if run.decisions[p] != order}
        assert run.named(found[3]) == few
        assert [NUMBERS.index(found[1]), NUMBERS.index(found[2])] == [len(run.loyal) - len(few), len(few)]
    elif "in every loyal tent" in cause:
        assert order.upper() in cause
        assert all(is_score(cause, run.votes(p), order) for p in run.loyal)
    else:
        start, reason = cause.split(": ")
        assert f"{run.model.name(tent)} {order}s" in start
        assert {run.decisions[p] for p in run.loyal} == {order}
        assert is_score(reason, votes, order)
        winners, _, losers = reason.replace(" beat ", " outvote ").partition(" outvote ")
        if losers and "the late letter" not in losers:
            assert run.named(losers) == {p for p in votes if votes[p] != order}
        if losers and "the votes for" not in winners:
            assert run.named(winners) == {p for p in votes if votes[p] == order}


def check_seals(cause, run, tent):
    holdings = re.findall(r"(\w+) holds (?:only (\w+)|(both)|no order)", cause)
    assert holdings
    for name, only, both in holdings:
        held = {"attack", "retreat"} if both else {only.lower()} - {""}
        assert all(run.orders(p) == held for p in run.named(name) or run.loyal)
    assert cause.endswith(f"{run.decisions[tent]}s.")
    if cause.startswith("No different order"):
        assert {e.payload.order for e in run.on_time if e.peer in run.loyal} == {run.model.inputs[0]}
    if found := re.search(r"(\w+) forwards (\w+) to (\w+)", cause):
        assert run.named(found[3]) == {tent}
        senders = {e.process for e in run.on_time if e.peer == tent and e.payload.order == found[2].lower()}
        assert run.named(found[1]) <= senders & set(run.loyal)


def check_kings(cause, run, tent):
    order, king = run.decisions[tent], 1
    support = {p: len(run.backing(p, order, "holds", 3)) for p in run.loyal if p != king}
    told = next((e.payload.order for e in run.sent if e.round == 4 and e.peer == tent), "retreat")
    if found := re.search(r"ignores you: he counted (\w+) votes", cause):
        assert (NUMBERS.index(found[1]), told != order) == (support[tent], True)
    elif "obeys you" in cause:
        assert (support[tent] < 4, told) == (True, order)
    elif "is loyal" in cause:
        assert tent == king in run.loyal
        assert {e.payload.order for e in run.sent if e.round == 4} == {order}
    else:
        assert re.search("all count (the same|enough) votes", cause)
        assert min(support.values()) >= 4


def check_broadcast(cause, run, tent):
    if found := re.match(r"Nobody (acts|gets ready): that takes three .* (?:more than (\w+)|any)\.", cause):
        kind = "ready" if found[1] == "acts" else "echo"
        counts = {p: max(len(run.backing(p, o, kind)) for o in ("attack", "retreat")) for p in run.loyal}
        assert counts[tent] == max(counts.values()) == NUMBERS.index(found[2] or "none") < 3
    else:
        ready = run.backing(tent, run.decisions[tent], "ready")
        assert len(ready) >= 3
        assert "everyone hears" in cause or run.named(cause) == ready


def check_computers(cause, run, tent):
    attacks = {e.peer for e in run.sent if e.process == 0 and e.payload.order == "attack"}
    told = {p: p in attacks for p in run.loyal}
    if "vote out" in cause:
        assert run.named(cause.split("vote out")[1]) == {tent} == {p for p in told if told[p] == told[tent]}
        assert "three to one" in cause
    else:
        assert set(told.values()) == {"ATTACK" in cause}


def check_vectors(cause, run, tent):
    others = {0, 1, 2} - {tent}
    reports = {p: [*run.votes(tent, (p,)).values()] for p in others}
    assert f"{run.decisions[tent]} together" in cause
    if "conflicting" in cause:
        (voter,) = run.named(cause.split("reports on")[1].replace("your", "you"))
        assert sorted(reports[voter]) == ["attack", "retreat"]
    else:
        assert all(len(set(each)) == 1 for each in reports.values())
        votes = [run.model.inputs[tent], *(each[0] for each in reports.values())]
        won = votes.count(run.decisions[tent])
        assert f"{NUMBERS[won]} to {NUMBERS[3 - won]}" in cause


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


@pytest.mark.parametrize(
    ("level", "stage", "check"),
    [
        ("the-three-tents", 3, check_vectors),
        ("the-fourth-general", 1, check_votes),
        ("seven-tents", 1, check_votes),
        ("ask-them-twice", 1, check_votes),
        ("shared-seals", 1, check_seals),
        ("all-the-kings", 1, check_kings),
        ("echo-ready", 1, check_broadcast),
        ("four-computers", 1, check_computers),
        soak("the-three-tents", 2, check_vectors),
        soak("retreat-to-be-safe", 1, check_votes),
        soak("seven-tents", 3, check_votes),
        soak("another-round", 1, check_votes),
        soak("three-all", 1, check_votes),
        soak("three-all", 2, check_votes),
        soak("twenty-five-notes", 1, check_votes),
        soak("instant", 1, check_votes),
        soak("secure", 1, check_seals),
        soak("broken-wax", 2, check_seals),
        soak("shared-seals", 2, check_seals),
        soak("the-stolen-seal", 1, check_seals),
        soak("free", 2, check_seals),
        soak("all-the-kings", 2, check_kings),
        soak("echo-ready", 2, check_broadcast),
    ],
)
def test_a_cause_agrees_with_a_recount(level, stage, check):
    checked = 0
    for session in losses(level, stage, scaled(60)):
        scene = board_of(session).scene
        # A split that took too many lies is explained by the goal.
        if "may be spent" not in scene.narration.cause:
            (tent,) = (p for p, each in enumerate(scene.exhibit.tents) if each.marked)
            check(scene.narration.cause, Recount(session.run, scene.exhibit.mine), tent)
            checked += 1
    assert checked


def tents_after(stage, *rounds):
    """The board of `the-three-tents` after these picks, as text, and its cause."""
    session = at_stage("the-three-tents", stage)
    for picks in rounds:
        for place, label in enumerate(picks.split()):
            session.play(Draft(place, label))
        session.play(Dispatch())
    scene = board_of(session).scene
    return "\n".join(map(plain, scene.draw(RenderContext(80, 17)).lines)), scene.narration.cause


def test_a_vote_that_was_never_sent_is_shown_as_silence():
    waiting, _ = tents_after(3, "silence attack")
    assert "silence counts as RETREAT" in waiting
    assert "L1 passes on RETREAT" in waiting
    text, cause = tents_after(3, "silence attack", "")
    assert "RETREAT from you (silent)" in text
    assert "Silence counts as RETREAT." in cause
    assert "you (silent)" in tents_after(2, "L3", "silence retreat")[0]
    assert "ilen" not in "".join(tents_after(3, "retreat attack", ""))
