"""Every sentence and every write's status in a PBFT cluster, against the messages of the run."""

from collections import Counter
from dataclasses import replace

import pytest

from engine.model.agents import Seeded
from engine.model.cluster.clock import poke
from engine.model.cluster.moment import ImpossiblePoke, Poke, TimedPoke
from engine.oracle.question import DEFAULT_LIMITS
from engine.protocols.pbft.machine import MUTANTS
from engine.protocols.pbft.messages import Commit, NewView, Prepare, ViewChange
from levels.format.clock_table import parse_poke
from levels.war_room.bugs import find_bug
from levels.war_room.cluster import ClusterGame
from levels.war_room.ready_made import situation
from tests.engine.model.cluster.clocks import clock_for, play
from tests.soak import soak, times_scale
from tests.tui.view.protocols.runs import calm_steps, check_run, random_run, recent_steps
from tui.view.protocols.pbft import PbftSentence
from tui.view.war_room.details import details_of


def order(state):
    """What a replica has executed."""
    log, done = dict(state.committed), []
    for number in range(1, len(log) + 1):
        if number not in log:
            break
        done.append(log[number])
    return [request for request in dict.fromkeys(done) if request != "null"]


def knows(state, request):
    return any(each == request for _, each in state.committed)


def loyal(moment):
    return {p: state for p, state in enumerate(moment.now.states) if p not in moment.now.traitors}


def sent(before, after, who):
    return [m.payload for m in after.now.wire if m.sender == who and m.serial not in before.flights]


class History:
    """A run, with the commit messages that loyal replicas had sent at each of its moments."""

    def __init__(self, clock, run):
        self.clock, self.run, self.machine = clock, run, clock.model.machine
        self.size, self.faults = self.machine.processes, self.machine.faults
        self.needed = self.faults + 1 if self.machine.mutant == "small-quorum" else 2 * self.faults + 1
        self.votes, votes = [], set()
        for moment in run:
            wire = (m for m in moment.now.wire if m.sender not in moment.now.traitors)
            votes = votes | {(m.payload, m.sender) for m in wire if isinstance(m.payload, Commit)}
            self.votes.append(votes)

    def is_committed(self, at, request):
        """f + 1 loyal replicas have prepared it, as in the paper, or one believes that they have."""
        voters = Counter(vote for vote, _ in self.votes[at] if vote.request == request)
        believed = any(knows(state, request) for state in loyal(self.run[at]).values())
        return believed or any(count > self.faults for count in voters.values())

    def holds(self, claim, at):
        facts = dict(claim.facts)
        if check := getattr(self, f"step_{claim.kind.name.lower()}", None):
            who = facts["who"]
            steps = ((a, b) for a, b in recent_steps(self.run, at) if a.now.states[who] != b.now.states[who])
            return who in loyal(self.run[at]) and any(check(a, b, **facts) for a, b in steps)
        return getattr(self, claim.kind.name.lower())(self.run[at], at, **facts)

    # Events. Each gets the moments around a step.

    def step_prepares(self, a, b, who, request, number):
        return Commit(b.now.states[who].view, number, request) in sent(a, b, who)

    def step_commits(self, a, b, who, request, number, votes):
        old, new = a.now.states[who], b.now.states[who]
        voters = {p for key, p in new.commits if key == (new.view, number, request)}
        is_new = (number, request) in new.committed and (number, request) not in old.committed
        return is_new and len(voters) == votes >= self.needed

    def step_executes(self, a, b, who, entries):
        return order(b.now.states[who]) == [*order(a.now.states[who]), *entries]

    def _asks(self, a, b, who, view):
        """Its report, if it asks for this view for the first time."""
        reports = [each for each in sent(a, b, who) if isinstance(each, ViewChange) and each.view == view]
        if len(b.now.crashed) == self.size - 1:  # Messages to crashed replicas never reach the wire.
            reports = [ViewChange(v, held) for v, p, held in b.now.states[who].changes if (v, p) == (view, who)]
        return reports[0] if reports and a.now.states[who].view < view else None

    def step_leaves(self, a, b, who, view):
        return self._asks(a, b, who, view)

    def step_hides(self, a, b, who, view):
        has_prepared = any(p == who for _, p in self.votes[self.run.index(a)])
        return self._asks(a, b, who, view) == ViewChange(view, ()) and has_prepared

    def step_takes_over(self, a, b, who, view):
        return any(isinstance(each, NewView) and each.view == view for each in sent(a, b, who))

    # The situation. A prediction is checked by playing it out, at a sample of the moments that make it.

    def _side(self, moment, who):
        return moment.running(moment.side_of(who))

    def _poked(self, moment, kind, who):
        try:
            return poke(self.clock, moment, Poke(kind, who))
        except ImpossiblePoke:
            return None

    def no_quorum(self, moment, at, who, needed):
        if at % 29 == 0 and (written := self._poked(moment, "request", who[0])):
            request = written.now.states[who[0]].taken[-1]
            *_, end = written, *calm_steps(self.clock, written, moment.time + 600)
            assert not any(knows(state, request) for state in end.now.states)
        return tuple(self._side(moment, who[0])) == who and len(who) < needed == self.needed

    def no_quorums(self, moment, at, sides):
        groups = {" + ".join(f"R{p}" for p in moment.running(side)): side for side in moment.groups}
        return all(len(moment.running(groups[each])) < self.needed for each in sides)

    def _are_asking(self, moment, who, view, whom):
        """This also compares the sentence with the picture."""
        looks = {details_of(self.clock.model, moment).look(p)[:2] for p in who}
        running = set(who) <= self._side(moment, who[0]).keys() & loyal(moment).keys()
        return running and looks == {("waiting", f"for view {view}")} and whom == view % self.size

    def asks(self, moment, at, who, view, whom, votes, needed):
        askers = {p for asked, p, _ in self._side(moment, who[0])[whom].changes if asked == view}
        return self._are_asking(moment, who, view, whom) and len(askers) == votes < needed == self.needed

    def absent(self, moment, at, who, view, whom):
        return self._are_asking(moment, who, view, whom) and whom not in self._side(moment, who[0])

    def awaits(self, moment, at, who, view, whom):
        return self._are_asking(moment, who, view, whom) and whom not in who

    def told_apart(self, moment, at, who, whom, number):
        first, second = (moment.now.states[p].proposed for p in whom)
        pairs = ((a, b) for a in first for b in second if a[:2] == b[:2] and a != b)
        return who in moment.now.traitors and any((a[0] % self.size, a[1]) == (who, number) for a, _ in pairs)

    def _waiting(self, state):
        return {*self.machine.requests, *state.known} - {*order(state)}

    def unaware(self, moment, at, who, request):
        return self.is_committed(at, request) and not any(knows(moment.now.states[p], request) for p in who)

    def waits(self, moment, at, who, request):
        states = moment.now.states
        for p in who if at % 5 == 0 else ():
            if states[p].active and states[p].view % self.size != p:
                assert self._poked(moment, "timeout", p).now.states[p].view == states[p].view + 1
        return all(request in self._waiting(self._side(moment, who[0])[p]) for p in who)

    def _is_idle(self, moment, who, view, whom):
        states = [self._side(moment, whom[0])[p] for p in whom]
        latest = max(state.view for state in states)
        return not any(map(self._waiting, states)) and (latest, latest % self.size) == (view, who)

    def gone(self, moment, at, who, view, whom):
        return self._is_idle(moment, who, view, whom) and who not in self._side(moment, whom[0])

    def idle(self, moment, at, who, view, whom):
        look = details_of(self.clock.model, moment).look(who)
        agrees = look[:2] == ("primary", f"view {view}") or who in moment.now.traitors
        return self._is_idle(moment, who, view, whom) and who in self._side(moment, whom[0]) and agrees

    # The client.

    def _matching(self, moment, request):
        orders = [each for each in map(order, loyal(moment).values()) if request in each]
        replies = [each[: each.index(request)] for each in orders]
        return max(map(replies.count, replies), default=0)

    def check_writes(self):
        seen = set()
        for at, moment in enumerate(self.run):
            for name, status, note in details_of(self.clock.model, moment).writes():
                assert (status == "confirmed") == (self._matching(moment, name) > self.faults)
                assert status != "lost" or self._matching(self.run[-1], name) <= self.faults
                assert status != "waiting" or bool(note) == self.is_committed(at, name)
                seen.add(status)
        return seen

    def check_safety(self):
        """Without a bug, a request that was called committed is never left out of a later view."""
        for at, moment in enumerate(self.run[1:], 1):
            for message in moment.now.wire:
                if isinstance(vote := message.payload, Prepare) and message.sender in loyal(moment):
                    voters = Counter(v for v, _ in self.votes[at] if v.number == vote.number)
                    settled = (v for v, count in voters.items() if count > self.faults and v.view < vote.view)
                    assert all(each.request == vote.request for each in settled)


def checked(clock, **options):
    run = random_run(clock, **options)
    history = History(clock, run)
    if clock.model.machine.mutant == "none" and len(run[0].now.traitors) <= history.faults:
        history.check_safety()
    return check_run(clock, run, history.holds) | history.check_writes()


def pbft(seed=0, **keys):
    return replace(clock_for("pbft", seed, **keys), cast={"traitor": Seeded(0)})


@pytest.mark.parametrize("seeds", [[0], soak(range(1, times_scale(8)))], ids=["few", "many"])
@pytest.mark.parametrize("traitor", [False, True])
@pytest.mark.parametrize("mutant", MUTANTS)
def test_every_claim_holds_in_random_runs(mutant, traitor, seeds):
    seen = set()
    for seed in seeds:
        keys = {"traitors": [seed % 2] if traitor else [], "rules": 4 if seed % 5 == 4 else 5}
        clock = pbft(seed, mutant=mutant, generals=7 if seed % 8 == 7 else 4, **keys)
        seen |= checked(clock, end=2_000 if seed else 1_000, gap=70)
    assert {PbftSentence.PREPARES, PbftSentence.WAITS, "waiting"} <= seen


def scripted(clock, *cues):
    script = [TimedPoke(time, parse_poke(text, clock.model.machine.names)) for time, text in cues]
    return checked(clock, script=script, end=script[-1].time + 800)


def test_a_crashed_primary_is_missed_only_after_a_write():
    seen = scripted(pbft(traitors=[]), (200, "crash R0"), (400, "write R1"))
    assert {
        PbftSentence.GONE,
        PbftSentence.LEAVES,
        PbftSentence.ASKS,
        PbftSentence.TAKES_OVER,
        PbftSentence.IDLE,
        "confirmed",
    } <= seen


def test_a_write_is_committed_before_any_replica_knows_it():
    clock = replace(pbft(traitors=[], requests=1), latency=(20, 20))
    moments = [play(clock, time) for time in (39, 40, 60)]
    assert [details_of(clock.model, each).writes() for each in moments] == [
        [("r1", "waiting", "")],
        [("r1", "waiting", "but committed")],
        [("r1", "confirmed", "")],
    ]
    assert not any(state.committed for state in moments[1].now.states)


def test_the_latest_writes_are_shown_and_a_waiting_one_is_never_hidden():
    clock = pbft(traitors=[])
    writes = [(200 + 100 * number, f"write R{number % 3}") for number in range(5)]
    moment = play(clock, 800, (150, "split R3"), (150, "write R3"), *writes)
    assert [each.name for each in details_of(clock.model, moment).writes()] == ["c1", "a2", "b2", "d1"]


@pytest.mark.soak
def test_every_kind_of_claim_is_seen_and_every_planted_bug_is_told():
    seen = set()
    for mutant in MUTANTS[1:]:
        game = ClusterGame(find_bug(situation("pbft-traitor").setting, mutant, DEFAULT_LIMITS).setting)
        end = max((cue.time for cue in game.script), default=0) + 1_500
        assert random_run(game.clock, end, script=game.script)[-1].violations
        seen |= checked(game.clock, script=game.script, end=end)
    for seed in range(6):
        seen |= checked(pbft(seed, traitors=[]))
        seen |= checked(pbft(seed, traitors=[0, 1], mutant="small-quorum"), gap=500)
    assert {*PbftSentence, "waiting", "confirmed", "lost"} <= seen
