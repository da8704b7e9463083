"""Every sentence about a running Paxos cluster, checked against a history that is kept apart from the view."""

from collections import defaultdict
from itertools import islice, pairwise

import pytest

from engine.model.cluster.clock import poke
from engine.model.cluster.moment import Poke, TimedPoke
from engine.oracle.question import DEFAULT_LIMITS
from engine.protocols.paxos.machine import MUTANTS
from engine.protocols.paxos.messages import Accept, Accepted, Prepare, Promise
from levels.format.clock_table import parse_poke
from levels.war_room.bugs import find_bug
from levels.war_room.cluster import ClusterGame
from levels.war_room.ready_made import situation
from tests.engine.model.cluster.clocks import clock_for, play
from tests.soak import soak
from tests.tui.view.protocols.runs import calm_steps, check_run, random_run
from tui.view.draw.lines import plain
from tui.view.protocols.paxos import PaxosSentence
from tui.view.war_room import details, panels
from tui.view.war_room.details import details_of

SHAPES = (
    {},
    {"acceptors": 5, "proposers": 3, "inputs": ["attack", "retreat", "attack"]},
    {"acceptors": 4, "quorum": [2, 3]},
)


class History:
    """Who received, promised and accepted what. It reads neither the acceptors' logs nor what is `noted`.

    Each kind of claim has a method of the same name. `told` has, for each step, the events that it justifies.
    """

    def __init__(self, clock, run):
        self.clock, self.run, self.machine = clock, run, clock.model.machine
        self.total = len(self.machine.acceptors)
        self.voters, self.promised = defaultdict(set), defaultdict(int)
        self.reports, self.votes = defaultdict(dict), defaultdict(set)
        self.told, self.chosen = [[]], [set()]
        for before, after in pairwise(run):
            self.told.append(list(self._step(before.now, after)))
            self.chosen.append({value for (_, value), who in self.voters.items() if 2 * len(who) > self.total})

    def _step(self, before, moment):
        entries = [entry for _, entry in moment.events if entry.round == moment.now.steps > before.steps]
        for entry in entries:
            if entry.kind == "restarted" and entry.process in self.machine.acceptors:
                old, new = before.states[entry.process], moment.now.states[entry.process]
                if not new.promised and not new.accepted[0]:
                    yield PaxosSentence.FORGOT, {"who": entry.process, "promised": old.promised}
            elif entry.kind == "delivered":
                old, new = before.states[entry.peer], moment.now.states[entry.peer]
                for kind, facts in self._receipt(entry.process, entry.peer, entry.payload, old, new):
                    yield kind, {"who": entry.peer} | facts

    def _receipt(self, sender, who, payload, old, new):
        match payload:
            case Prepare(ballot) if new.promised == ballot:
                if ballot < old.promised:
                    yield PaxosSentence.LOWERED, {"promised": old.promised, "ballot": ballot}
                for (earlier, value), voters in self.voters.items():
                    if who in voters and old.accepted[0] < earlier < ballot:
                        yield PaxosSentence.HID, {"promised": ballot, "ballot": earlier, "value": value.upper()}
                self.promised[who] = max(self.promised[who], ballot)
            case Accept(ballot, value) if new.accepted == (ballot, value):
                voters, facts = self.voters[ballot, value], {"ballot": ballot, "value": value.upper()}
                voters.add(who)
                yield PaxosSentence.VOTED, facts
                if ballot < self.promised[who]:
                    yield PaxosSentence.BROKE, facts | {"promised": self.promised[who]}
                if len(voters) == self.total // 2 + 1:
                    yield PaxosSentence.CHOSE, facts | {"who": tuple(sorted(voters))}
            case Promise(ballot, accepted, value) if (old.ballot, old.phase) == (ballot, "prepare"):
                self.reports[ballot][sender] = accepted, value
                yield from self._proposal(self.reports[ballot], new) if new.value else ()
            case Accepted(ballot, value) if (old.ballot, old.phase) == (ballot, "accept"):
                self.votes[ballot].add(sender)
                if new.phase == "learned" and 2 * (count := len(self.votes[ballot])) <= self.total:
                    yield PaxosSentence.FEW_VOTES, {"value": value.upper(), "count": count, "total": self.total}

    def _proposal(self, reports, state):
        facts, (ballot, other) = {"value": state.value.upper()}, max(reports.values())
        if 2 * len(reports) <= self.total:
            yield PaxosSentence.FEW_PROMISES, {"count": len(reports), "total": self.total}
        if not ballot and state.value == state.own:
            yield PaxosSentence.OWN, facts
        for whom in (a for a in reports if reports[a][0] == ballot > 0):
            assert whom in self.voters[ballot, other]
            kind = PaxosSentence.ADOPTED if other == state.value else PaxosSentence.IGNORED
            yield kind, facts | {"whom": whom, "ballot": ballot, "other": other.upper()}

    def holds(self, claim, at):
        if check := getattr(self, claim.kind.name.lower(), None):
            return check(self.run[at], at, **claim.facts)
        recent = (step for step in range(at + 1) if self.run[at].time - self.run[step].time < details.NEWS)
        events = (facts for step in recent for kind, facts in self.told[step] if kind is claim.kind)
        return any(facts.items() <= claim.facts.items() for facts in events)

    def _reach(self, moment, who, among):
        return [p for p in among if moment.sides[p] == moment.sides[who] and p not in moment.now.crashed]

    def _is_at(self, moment, who, ballot, *phases):
        state = moment.now.states[who]
        return who not in moment.now.crashed and state.ballot == ballot and state.phase in phases

    def _retry(self, moment, who, kind):
        """The new ballot that a poke starts, and the proposer's states after it if nobody else interferes."""
        after = poke(self.clock, moment, Poke(kind, who))
        ballot = after.now.states[who].ballot
        assert ballot > moment.now.states[who].ballot
        return (each.now.states[who] for each in islice(calm_steps(self.clock, after, after.time + 100), 30))

    def no_quorums(self, moment, at, sides):
        for side in sides:
            who = self.machine.names.index(side.split(" + ")[0])
            proposers = self._reach(moment, who, self.machine.proposers)
            needed = min(map(self.machine.quorum_size, proposers), default=self.total // 2 + 1)
            if len(self._reach(moment, who, self.machine.acceptors)) >= needed:
                return False
        return True

    def no_proposer(self, moment, at, who):
        return not any(self._reach(moment, each, self.machine.proposers) for each in who)

    def cut_off(self, moment, at, who, needed, count, **_):
        fails = all(state.phase == "prepare" for state in self._retry(moment, who, "timeout"))
        reached = len(self._reach(moment, who, self.machine.acceptors))
        return fails and reached == count < needed == self.machine.quorum_size(who)

    def overtaken(self, moment, at, who, whom, ballot, **_):
        self._retry(moment, who, "timeout")
        higher = whom and all(moment.now.states[a].promised > ballot for a in whom)
        return higher and self._is_at(moment, who, ballot, "prepare", "accept")

    def prepares(self, moment, at, who, ballot, **_):
        return self._is_at(moment, who, ballot, "prepare")

    def proposes(self, moment, at, who, ballot, **_):
        return self._is_at(moment, who, ballot, "accept")

    def unaware(self, moment, at, who, value, **_):
        return value.lower() in self.chosen[at] and moment.now.decisions[who] is None

    def knows(self, moment, at, who, ballot, value, **_):
        proof = 2 * len(self.votes[ballot] & self.voters[ballot, value.lower()]) > self.total
        return proof and value.lower() in self.chosen[at] and self._is_at(moment, who, ballot, "learned")

    def lost(self, moment, at, who, ballot, value, other):
        return (
            self.knows(moment, at, who, ballot, value)
            and self.clock.model.inputs[who].upper() == other != value
        )

    def believes(self, moment, at, who, ballot, value, **_):
        unproven = 2 * len(self.votes[ballot]) <= self.total
        learned = self._is_at(moment, who, ballot, "learned") and moment.now.states[who].value == value.lower()
        return unproven and learned

    def idle(self, moment, at, who):
        return next(self._retry(moment, who, "request")).ballot > moment.now.states[who].ballot

    def check_writes(self):
        """A write is settled once. Its note says where the history differs from what its client was told."""
        seen, settled = set(), {}
        for at, moment in enumerate(self.run):
            view = details_of(self.clock.model, moment)
            for who, (name, status, note) in zip(self.machine.proposers, view.writes(), strict=True):
                own, state = self.clock.model.inputs[who], moment.now.states[who]
                if state.phase == "learned":
                    settled.setdefault(who, "confirmed" if state.value == own else "lost")
                assert (name, status) == (f"P{who + 1}'s {own.upper()}", settled.get(who, "waiting"))
                assert bool(note) == ((status == "confirmed") != (own in self.chosen[at]))
                assert status != "lost" or own not in self.chosen[-1] or self.run[-1].violations
                seen.add((status, note))
            assert {each for each in ("attack", "retreat") if each.upper() in view.legend()} == self.chosen[at]
        return seen


def checked(clock, **options):
    run = random_run(clock, **options)
    history = History(clock, run)
    return check_run(clock, run, history.holds) | history.check_writes()


def seen_in_random_runs(mutant, seeds):
    clocks = (clock_for("paxos", seed, mutant=mutant, **SHAPES[seed % len(SHAPES)]) for seed in seeds)
    return set().union(*(checked(clock, end=1_000, gap=25) for clock in clocks))


def seen_with_planted_bug(mutant):
    game = ClusterGame(find_bug(situation("paxos-cluster").setting, mutant, DEFAULT_LIMITS).setting)
    options = {"script": game.script, "end": max((cue.time for cue in game.script), default=0) + 1_000}
    assert random_run(game.clock, **options)[-1].violations
    return checked(game.clock, **options)


@pytest.mark.parametrize("mutant", MUTANTS)
def test_every_claim_holds_in_random_runs(mutant):
    assert {PaxosSentence.OWN, PaxosSentence.PREPARES, PaxosSentence.CHOSE} <= seen_in_random_runs(
        mutant, range(2)
    )


@pytest.mark.soak
@pytest.mark.parametrize(
    ("mutant", "kind"),
    [
        ("ignore-accepted", PaxosSentence.IGNORED),
        ("accept-below-promise", PaxosSentence.BROKE),
        soak("lowest-accepted", PaxosSentence.IGNORED),
        soak("small-quorum", PaxosSentence.FEW_PROMISES),
        soak("forget-at-restart", PaxosSentence.FORGOT),
        soak("lower-promise", PaxosSentence.LOWERED),
    ],
)
def test_the_run_that_exposes_a_planted_bug_tells_what_it_did(mutant, kind):
    assert kind in seen_with_planted_bug(mutant)


@pytest.mark.soak
def test_every_kind_of_claim_is_seen_in_many_runs():
    seen = set().union(*(seen_in_random_runs(mutant, range(2, 32)) for mutant in MUTANTS))
    assert set(PaxosSentence) <= seen
    assert {("waiting", "but chosen"), ("confirmed", "but not chosen"), ("lost", "")} <= seen


def kinds_of(view, change):
    return {claim.kind for claim in view.events(change)}


def test_a_value_is_chosen_before_its_proposer_knows():
    clock = clock_for("paxos", proposers=1, inputs=["retreat"])
    chosen = next(moment for moment in random_run(clock, script=()) if moment.now.noted)
    view = details_of(clock.model, chosen)
    assert [claim.kind for claim in view.sentences()][-2:] == [PaxosSentence.CHOSE, PaxosSentence.UNAWARE]
    assert [change for change in chosen.changes if PaxosSentence.CHOSE in kinds_of(view, change)] == [
        chosen.changes[-1]
    ]
    assert view.writes() == [("P1's RETREAT", "waiting", "but chosen")]
    assert details_of(clock.model, play(clock, 500)).writes() == [("P1's RETREAT", "confirmed", "")]


def test_a_proposer_that_is_cut_off_cannot_finish():
    clock = clock_for("paxos")
    script = [TimedPoke(0, parse_poke("split P1 A1", clock.model.machine.names))]
    assert {PaxosSentence.CUT_OFF, PaxosSentence.KNOWS} <= checked(clock, script=script, end=500)


def test_the_votes_panel_has_each_accepted_value_and_its_ballot():
    clock = clock_for("paxos", proposers=1, inputs=["retreat"])
    rows = panels.votes(details_of(clock.model, play(clock, 500))).body.rows
    assert [[cell.text for cell in row.cells[-2:]] for row in rows[1:]] == [["RETREAT", "1"]] * 3


def test_the_table_and_the_votes_panel_agree_on_a_small_quorum():
    clock = clock_for("paxos", mutant="small-quorum")
    view = details_of(clock.model, clock.start())
    assert view.facts(0)["heard from"] == "0 of 1"
    assert "0 of 1 promises" in plain(view.row(0))
