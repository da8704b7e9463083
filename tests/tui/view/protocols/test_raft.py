"""Every sentence and every write's status in a Raft cluster, against a history that is kept here."""

import pytest

from engine.model.cluster.moment import TimedPoke
from engine.oracle.question import DEFAULT_LIMITS
from engine.protocols.raft.machine import MUTANTS
from levels.format.clock_table import parse_poke
from levels.war_room.bugs import find_bug
from levels.war_room.cluster import ClusterGame
from levels.war_room.ready_made import situation
from tests.engine.model.cluster.clocks import clock_for
from tests.soak import soak, times_scale
from tests.tui.view.protocols.runs import calm_steps, check_run, random_run, recent_steps
from tui.view.protocols.raft import RaftSentence
from tui.view.war_room.details import details_of


def names(log):
    return [entry.command for entry in log]


def recency(log):
    return (log[-1].term, len(log)) if log else (0, 0)


def known(state):
    """What a server knows to be committed."""
    return set(names(state.log[: state.commit_index]))


class History:
    """A run, with what had been committed and confirmed at each of its moments."""

    def __init__(self, clock, run):
        self.clock, self.run, self.committed, self.confirmed = clock, run, [], []
        self.majority = clock.model.machine.processes // 2 + 1
        committed, confirmed = set(), set()
        for moment in run:
            for state in moment.now.states:
                committed |= known(state)
                own = (entry for entry in state.log[: state.commit_index] if entry.term == state.term)
                confirmed |= set(names(own)) if state.role == "leader" else set()
            self.committed.append(set(committed))
            self.confirmed.append(set(confirmed))

    def holds(self, claim, at):
        facts = dict(claim.facts)
        if check := getattr(self, f"step_{claim.kind.name.lower()}", None):
            who = facts.pop("who")
            steps = ((a.now.states[who], b.now.states[who], b) for a, b in recent_steps(self.run, at))
            return any(old != new and check(old, new, moment, at, **facts) for old, new, moment in steps)
        return getattr(self, claim.kind.name.lower())(self.run[at], at, **facts)

    # Events. Each gets the states around a step, its moment, and the index of the moment that tells of it.

    def step_wins(self, old, new, moment, at, term, whom):
        return old.role == "candidate" and (new.role, new.term, new.votes) == ("leader", term, set(whom))

    def step_steps_down(self, old, new, moment, at, term):
        return (old.role, new.role, new.term) == ("leader", "follower", term) and old.term < term

    def step_forgets(self, old, new, moment, at, whom):
        restarted = moment.last_poke.poke.kind == "restart" and moment.last_poke.time == moment.time
        return restarted and (old.voted_for, new.voted_for) == (whom, None)

    def step_votes_behind(self, old, new, moment, at, whom):
        asking = (s for each in self.run if (s := each.now.states[whom]).term == new.term)
        return new.voted_for == whom and recency(next(asking).log) < recency(new.log)

    def step_commits(self, old, new, moment, at, entries, copies):
        heard = sum(index >= new.commit_index for index in new.match_index)
        return self._commits_first(old, new, moment, entries) and heard == copies >= self.majority

    def step_commits_old(self, old, new, moment, at, entries):
        return self._commits_first(old, new, moment, entries) and new.log[new.commit_index - 1].term < new.term

    def _commits_first(self, old, new, moment, entries):
        """Nobody had committed them, unless the servers already disagree."""
        before = self.committed[next(i for i, each in enumerate(self.run) if each is moment) - 1]
        first = moment.violations or not before & set(entries)
        return new.role == "leader" and set(entries) <= known(new) - known(old) and first

    def step_learns(self, old, new, moment, at, entries):
        return set(entries) <= known(new) and new.commit_index > old.commit_index

    def step_appends(self, old, new, moment, at, entries):
        return names(new.log) == [*names(old.log), *entries]

    def step_overwrites(self, old, new, moment, at, entries):
        return set(entries) <= set(names(old.log)) - set(names(new.log)) - self.committed[at]

    def step_overwrites_committed(self, old, new, moment, at, entries):
        return set(entries) <= (set(names(old.log)) - set(names(new.log))) & self.committed[at]

    # The situation. A prediction is checked by letting the run go on without pokes.

    def _future(self, moment, at):
        """Only a sample of the predictions is played out, since each is repeated at many moments."""
        return [] if at % 7 else list(calm_steps(self.clock, moment, moment.time + 350))

    def _side(self, moment, who):
        return moment.running(moment.side_of(who))

    def cannot_commit(self, moment, at, who, entries, up, total):
        state = moment.now.states[who]
        stuck = all(
            each.now.states[who].commit_index == state.commit_index for each in self._future(moment, at)
        )
        is_open = self._is_open(moment, at, who, set(entries) - {"anything"})
        return is_open and len(self._side(moment, who)) == up <= total / 2 and stuck

    def cannot_elect(self, moment, at, who, up, total):
        states = (each.now.states[p] for each in (moment, *self._future(moment, at)) for p in who)
        return (
            tuple(self._side(moment, who[0])) == who
            and len(who) == up <= total / 2
            and all(each.role != "leader" for each in states)
        )

    def no_quorums(self, moment, at, sides):
        groups = {" + ".join(f"S{p + 1}" for p in moment.running(side)): side for side in moment.groups}
        return all(len(moment.running(groups[each])) < self.majority for each in sides)

    def still_leads(self, moment, at, sides, who):
        return self.no_quorums(moment, at, sides) and all(self._leads(moment, p) for p in who)

    def no_leader(self, moment, at, who):
        side = self._side(moment, who[0])
        return tuple(side) == who and all(each.role == "follower" for each in side.values())

    def asks(self, moment, at, who, votes, needed):
        state = self._side(moment, who)[who]
        return (state.role, len(state.votes), needed) == ("candidate", votes, self.majority)

    def _was_forced(self, at, who):
        term = self.run[at].now.states[who].term
        began = next(i for i, each in enumerate(self.run) if each.now.states[who].term == term)
        return self.run[began].pokes is not self.run[began - 1].pokes

    def asks_forced(self, moment, at, **facts):
        return self.asks(moment, at, **facts) and self._was_forced(at, facts["who"])

    def asks_unheard(self, moment, at, **facts):
        return self.asks(moment, at, **facts) and not self._was_forced(at, facts["who"])

    def withholds(self, moment, at, who, whom):
        states = moment.now.states
        return all(
            recency(states[p].log) > recency(states[whom].log) and p not in states[whom].votes for p in who
        )

    def competes(self, moment, at, whom, term, **facts):
        rivals = {(moment.now.states[p].role, moment.now.states[p].term) for p in whom}
        return len(whom) > 1 and rivals == {("candidate", term)} and self.asks(moment, at, **facts)

    def _leads(self, moment, who):
        return who not in moment.now.crashed and moment.now.states[who].role == "leader"

    def leads(self, moment, at, who, term):
        return self._leads(moment, who) and moment.now.states[who].term == term

    def rivals(self, moment, at, who, term, whom):
        return self.leads(moment, at, who, term) and all(self._leads(moment, p) for p in whom)

    def _is_open(self, moment, at, who, entries):
        return (
            self._leads(moment, who)
            and set(entries) <= set(names(moment.now.states[who].log)) - self.committed[at]
        )

    def copies(self, moment, at, who, entries, copies, needed):
        state = moment.now.states[who]
        heard = state.match_index.count(len(state.log))
        later = (each.now.states[who] for each in self._future(moment, at))
        enough = (
            s for s in later if s.log == state.log and s.match_index.count(len(s.log)) > max(heard, needed - 1)
        )
        commits = all(set(entries) <= known(each) for each in enough if each.term == state.term)
        return (
            self._is_open(moment, at, who, entries) and (heard, needed) == (copies, self.majority) and commits
        )

    def needs_write(self, moment, at, who, entries):
        later = (each.now.states[who] for each in self._future(moment, at))
        stuck = not any(known(each) & set(entries) for each in later if each.role == "leader")
        return self._is_open(moment, at, who, entries) and stuck

    def unaware(self, moment, at, who, entries):
        return self._leads(moment, who) and set(entries) <= self.committed[at] - known(moment.now.states[who])

    def holds_extra(self, moment, at, who, whom, entries):
        own, theirs = (set(names(moment.now.states[p].log)) for p in (who, whom))
        return self._leads(moment, who) and set(entries) <= theirs - own

    # The client.

    def check_writes(self):
        """A confirmed write was committed by its own leader, and a lost one is never committed afterwards."""
        seen = set()
        for at, moment in enumerate(self.run):
            for name, status, note in details_of(self.clock.model, moment).writes():
                assert (status == "confirmed") == (name in self.confirmed[at]), (self.clock.seed, at, name)
                if not self.run[-1].violations:
                    assert status != "lost" or name not in self.committed[-1]
                    assert bool(note) == (name in self.committed[at] - self.confirmed[at])
                seen.add(status)
        return seen


def checked(clock, **options):
    run = random_run(clock, **options)
    # Once safety is broken, an entry can be at two indices, so its name no longer identifies it.
    run = run[: next((at + 1 for at, each in enumerate(run) if each.violations), None)]
    history = History(clock, run)
    return check_run(clock, run, history.holds) | history.check_writes()


@pytest.mark.parametrize("seeds", [range(2), soak(range(2, times_scale(14)))], ids=["few", "many"])
@pytest.mark.parametrize("mutant", MUTANTS)
def test_every_claim_holds_in_random_runs(mutant, seeds):
    seen = set()
    for seed in seeds:
        seen |= checked(clock_for("raft", seed, servers=3 + 2 * (seed % 2), mutant=mutant), gap=50)
    assert {RaftSentence.WINS, RaftSentence.ASKS_UNHEARD, RaftSentence.LEADS} <= seen


def scripted(clock, *cues):
    script = [TimedPoke(time, parse_poke(text, clock.model.machine.names)) for time, text in cues]
    return checked(clock, script=script, end=script[-1].time + 50)


def test_a_leader_among_several_minorities_is_named():
    assert RaftSentence.STILL_LEADS in scripted(clock_for("raft", servers=5), (500, "split leader | S1 | S2"))


def test_a_write_that_was_committed_is_not_called_open_when_its_leader_crashes():
    clock = clock_for("raft", servers=3)
    written = random_run(clock, 600, script=[TimedPoke(500, parse_poke("write leader", ()))])
    time = next(each.time for each in written if any(map(known, each.now.states)))
    seen = scripted(clock, (500, "write leader"), (time, "crash leader"), (time + 600, "heal"))
    assert {RaftSentence.COMMITS, RaftSentence.UNAWARE} <= seen
    assert RaftSentence.NEEDS_WRITE not in seen


def test_overwriting_a_committed_entry_is_told_as_such():
    clock = clock_for("raft", servers=3, mutant="vote-for-any-log")
    cues = (0, "timeout S1"), (100, "split S3"), (100, "write S1"), (200, "heal"), (200, "timeout S3")
    script = [TimedPoke(time, parse_poke(text, clock.model.machine.names)) for time, text in cues]
    run = random_run(clock, 500, script=[*script, TimedPoke(300, parse_poke("write leader", ()))])
    history = History(clock, run)
    told = [(claim, at) for at, each in enumerate(run) for claim in details_of(clock.model, each).news()]
    overwritten = [each for each in told if each[0].kind is RaftSentence.OVERWRITES_COMMITTED]
    assert overwritten
    assert all(history.holds(*each) for each in overwritten)
    assert details_of(clock.model, run[-1]).writes()[0] == ("A1", "confirmed", "but erased everywhere")


@pytest.mark.soak
def test_every_kind_of_claim_is_seen_and_every_planted_bug_is_told():
    seen = {RaftSentence.STILL_LEADS, RaftSentence.OVERWRITES_COMMITTED}  # These two have tests of their own.
    for mutant in MUTANTS[1:]:
        game = ClusterGame(find_bug(situation("raft-cluster").setting, mutant, DEFAULT_LIMITS).setting)
        seen |= checked(game.clock, script=game.script, end=game.script[-1].time + 1_000)
        for seed in range(30):
            seen |= checked(clock_for("raft", seed, servers=3, mutant=mutant), gap=30)
    assert set(RaftSentence) <= seen
