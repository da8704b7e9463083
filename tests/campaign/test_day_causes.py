"""The cause that a failed day shows is true of it, for every set of faults in every stage of the campaign.

Each sentence must match a pattern in `CHECKS`, whose function reads the journal instead of the narrator.
"""

import re
from collections import Counter
from itertools import islice

import pytest

from engine.protocols.paxos.messages import Accept, Accepted, Prepare, Promise
from engine.protocols.raft.state import Appended, AppendEntries, RequestVote, Vote
from levels.format.campaign import shipped
from levels.generals.tasks.day import DayTask
from levels.stage.playable import PlayableStage
from tests.soak import soak
from tui.view.generals.tasks.day_narrator import narrator

SAMPLE = 40
"""How many days of each stage are checked outside `make soak`, fewest faults first."""
CHECKS = {}


class Day:
    def __init__(self, model, day):
        self.model, self.machine, self.lines, self.run = model, model.machine, day.lines, day.run
        self.states, self.crashed = day.run.now.states, day.run.now.crashed

    def who(self, text):
        """The process with this name."""
        (process,) = self.everyone(text)
        return process

    def everyone(self, text):
        return {p for p in range(self.machine.processes) if re.search(rf"\b{self.model.name(p)}\b", text)}

    def letters(self, event, kind=None, by=None, to=None):
        """The journal entries for an event. A `kind` is a payload's class, or its `what`."""
        return [
            entry
            for entry in self.run.journal
            if entry.kind == event
            and kind in (None, type(entry.payload), getattr(entry.payload, "what", None))
            and by in (None, entry.process)
            and to in (None, entry.peer)
        ]

    def sent(self, *kind, **ends):
        return self.letters("sent", *kind, **ends)

    def got(self, *kind, **ends):
        return self.letters("delivered", *kind, **ends)

    def ever(self, process):
        return [each.states[process] for each in self.run.configurations]


def says(pattern):
    return lambda check: CHECKS.setdefault(pattern, check)


# Paxos.


def chosen(day):
    """Each (ballot, order) that two scribes voted for, with the step of the second vote."""
    votes, found = Counter(), {}
    for entry in day.sent(Accepted):
        vote = entry.payload.ballot, entry.payload.value.upper()
        votes[vote] += 1
        if votes[vote] == 2:
            found[vote] = entry.round
    return found


@says(r"(.+) remembered voting for (\w+) and told (\w+), who had to propose it too")
def adopted(day, scribe, order, proposer):
    scribe, proposer, order = day.who(scribe), day.who(proposer), order.lower()
    asked = {e.payload.ballot: e.round for e in day.sent(Accept, by=proposer) if e.payload.value == order}
    reports = (e for e in day.got(Promise, by=scribe, to=proposer) if e.payload.value == order)
    assert day.model.inputs[proposer] != order
    assert any(e.round <= asked.get(e.payload.ballot, -1) for e in reports)
    assert {value for _, value in chosen(day)} == {order.upper()}


@says(r"only (\w+) ever got enough votes")
def unopposed(day, order):
    assert {value for _, value in chosen(day)} == {order}


@says(r"(\w+)'s call to vote in ballot (\d) arrived before any higher ballot, so (\w+) won")
def in_time(day, proposer, ballot, order):
    calls = [e for e in day.got(Accept, by=day.who(proposer)) if e.payload.ballot == int(ballot)]
    higher = [e for e in day.got(Prepare) if e.payload.ballot > int(ballot)]
    assert next(iter(chosen(day))) == (int(ballot), order)
    assert sum(all(e.round > call.round for e in higher if e.peer == call.peer) for call in calls) >= 2


@says(r"the late letters of ballots (\d) and (\d) piled up, .* ballot (\d) chose (\w+)")
def piled_up(day, first, second, ballot, order):
    step = chosen(day)[int(ballot), order]
    waiting = next(each for each in day.run.configurations if each.steps == step).wire
    assert {int(first), int(second)} <= {message.payload.ballot for message in waiting}
    assert int(first) < int(second) < int(ballot)


# Raft.


def leaders(day):
    """Those who led, in the order of their terms."""
    return [p for _, p in sorted({(e.payload.term, e.process) for e in day.sent(AppendEntries)})]


def commands(entries):
    return [entry.command for entry in entries]


def committed(day):
    states = (state for p in range(day.machine.processes) for state in day.ever(p))
    return {command for state in states for command in commands(state.log[: state.commit_index])}


@says(r"the copy of (\w+) reached (\w+) in time, so the new leader's log kept it")
def kept(day, order, server):
    server = day.who(server)
    assert server == leaders(day)[-1] != leaders(day)[0]
    assert order in commands(day.states[server].log)


@says(r"only (\w+) was ever elected, so no later leader could overwrite (\w+)")
def only_leader(day, server, order):
    assert leaders(day) == [day.who(server)]
    assert commands(day.states[day.who(server)].log) == [order]


@says(r"(\w+) got too few votes, so nobody could overwrite (\w+)")
def too_few_votes(day, server, order):
    (leader,), term = leaders(day), day.sent(RequestVote, by=day.who(server))[-1].payload.term
    assert commands(day.states[leader].log) == [order]
    assert Vote(term, True) not in [e.payload for e in day.got(Vote, to=day.who(server))]


@says(r"(.+) refused to elect (\w+), whose log lacks (\w+)(?:, and too few other votes came)?")
def refused(day, voters, server, order):
    refusals = {e.process: e.round for e in day.sent(Vote, to=day.who(server)) if not e.payload.granted}
    standing = [state for state in day.ever(day.who(server)) if state.role == "candidate"]
    assert day.everyone(voters) <= refusals.keys()
    assert all(order in commands(day.states[p].log) for p in day.everyone(voters))
    assert order not in commands(standing[0].log)
    assert day.who(server) not in leaders(day)


@says(r"(\w+) was never committed, because (\w+) heard of no second copy")
def uncommitted(day, order, server):
    term = day.sent(AppendEntries, by=day.who(server))[0].payload.term
    replies = [e.payload for e in day.got(Appended, to=day.who(server))]
    assert order not in committed(day)
    assert not any(reply.success and reply.term == term for reply in replies)


@says(r"(\w+) heard of no second copy of the new order, so it was never committed")
def new_uncommitted(day, server):
    assert day.who(server) == leaders(day)[-1]
    assert day.states[day.who(server)].log[-1].command not in committed(day)
    assert not any(e.payload.success for e in day.got(Appended, to=day.who(server)))


@says(r"(\w+) won without (\w+), but \1's log never reached (\w+)")
def never_copied(day, new, order, old):
    assert leaders(day) == [day.who(old), day.who(new)]
    assert order not in commands(day.states[day.who(new)].log)
    assert not day.got(AppendEntries, by=day.who(new), to=day.who(old))


# Remote calls. The treasury is process 0, and the clerk is process 1.


@says("the clerk paid once and his receipt came in time, so the treasury never asked again")
def one_request(day):
    assert [len(day.sent(by=0)), len(day.got(to=0)), len(day.states[1].debits)] == [1, 1, 1]


@says("the clerk had not acted on the first request, so the second was new and he paid once")
def second_request(day):
    assert day.got(to=1)[0].serial == day.sent(by=0)[1].serial
    assert len(day.states[1].debits) == 1


@says("the clerk found the repeated request on his list, so he paid only once")
def on_the_list(day):
    last = day.got(to=1)[-1]
    assert len(day.sent(by=0)) > 1
    assert next(each for each in day.run.configurations if each.steps == last.round - 1).states[1].table
    assert len(day.states[1].debits) == 1


@says("the clerk has no record of paying, but the treasury had its receipt and never asked again")
def no_record(day):
    assert not day.states[1].table
    one_request(day)


# Publish-subscribe. The crier is process 0.


def news(day, reader):
    return [day.machine.title(e.payload.ident) for e in day.got("news", to=day.who(reader))]


def read(day, reader):
    return [day.machine.title(ident) for ident in day.states[day.who(reader)].read]


@says(r"(.+) reached (.+) before (.+), so they were (?:read|numbered) in the right order")
def in_order(day, first, receiver, second):
    for order in (news(day, receiver), read(day, "the guard")):
        assert order.index(first) < order.index(second)


@says(r"(.+) cannot answer before he gets (.+), so your delay held up (.+) as well")
def answer_held_up(day, answerer, question, answer):
    (late,) = (line for line in day.lines if line.fate == "late")
    assert day.machine.title(late.message.payload.ident) == question
    assert day.sent("news", by=day.who(answerer))[0].round >= late.step
    in_order(day, question, "the guard", answer)


@says(r"(.+) already had its number, so (.+) waited for it")
def waited_for_number(day, letter, reader):
    (late,) = (line.message for line in day.lines if line.fate == "late")
    assert (day.machine.title(late.payload.ident), late.receiver) == (letter, day.who(reader))
    assert news(day, reader).index(letter) > read(day, reader).index(letter) == late.payload.rank - 1


@says(r"(.+) had to wait only for (.+), so (.+) could read it")
def unblocked(day, answer, needs, reader):
    assert set(needs.split(" and ")) <= set(read(day, reader)[: read(day, reader).index(answer)])


@says(r"(.+) must get the question too, but (.+) never arrived")
def no_question(day, reader, question):
    assert question not in news(day, reader)


@says(r"(.+) never reached (.+), so there was nothing to hold back")
def no_answer(day, answer, reader):
    assert answer not in news(day, reader)


@says("each copy was confirmed in time, so nobody sent it again")
def no_copy(day):
    assert sorted(e.peer for e in day.sent("news")) == [0, 2]


@says(r"the second copy reached (.+) before “release”, so it was ignored")
def copy_ignored(day, receiver):
    receiver = day.who(receiver)
    assert day.got("news", to=receiver)[1].round < day.got("release", to=receiver)[0].round
    assert len(read(day, "Bruno")) == 1


# Locks, groups and towers.


@says(r"(\w+) had the lock first and returned it, so nobody was left waiting")
def returned(day, holder):
    assert day.sent("grant")[0].peer == day.got("release")[0].process == day.who(holder)
    assert len(day.sent("grant")) == 2


@says(r"(\w+)'s request arrived first, so \1 did not have to wait")
def first_in_line(day, holder):
    assert day.got(to=day.machine.lock)[0].process == day.got("grant")[0].peer == day.who(holder)


@says(r"(\w+) had the older token and wrote first, so (\w+)'s newer entry stayed")
def wrote_first(day, old, new):
    writers = [day.who(old), day.who(new)]
    assert [e.peer for e in day.sent("grant")] == [e.process for e in day.got("write")] == writers


@says(r"“stop” reached (\w+) in time, so the old entry was never written")
def stopped(day, client):
    assert day.got("expired", to=day.who(client))
    assert not day.sent("write", by=day.who(client))


@says("nobody crashed, so even the last in line got every reply")
def all_replied(day):
    assert not day.crashed
    assert len(day.got("reply")) == day.machine.processes * (day.machine.processes - 1)


@says(r"(\w+) had replied to everybody before the crash, so nobody was left waiting")
def replied_first(day, friend):
    assert list(day.crashed) == [day.who(friend)]
    assert len({e.peer for e in day.got("reply", by=day.who(friend))}) == day.machine.processes - 1


@says(r"(.+) got the message (before|after) the list changed, so the shares match")
def same_shares(day, members, when):
    among = {dict(day.machine.facts(p, day.states[p]))["among"] for p in day.everyone(members)}
    assert among == {"3 members" if when == "before" else "2 members"}


@says(r"(.+) got the message in time, so no list changed, and the shares match")
def same_lists(day, members):
    everybody = day.everyone(members)
    assert {len(day.states[p].views) for p in everybody} == {1}
    assert {dict(day.machine.facts(p, day.states[p]))["among"] for p in everybody} == {"3 members"}


@says(r"“slot (\d) is taken” reached (\w+) before its next plane called, so it skipped that slot")
def skipped(day, slot, tower):
    assert int(slot) in [e.payload.slot for e in day.got(to=day.who(tower))]
    assert int(slot) not in day.states[day.who(tower)].given


@says(r"(\w+) had no more planes to place, so it did not need “slot (\d) is taken”")
def no_planes(day, tower, slot):
    assert max(day.states[day.who(tower)].given) < int(slot)


FIXTURES = ("two-towers", "the-crier", "the-bridge", "no-keeper", "the-scribe-who-slept", "written-in-pencil")
"""Archived levels, for the causes that no listed level shows."""

# Ben-Or's days have a scene of their own.
STAGES = [
    (level.id, number)
    for level in map(shipped().level, (*shipped().ids, *FIXTURES))
    for number, stage in enumerate(level.stages, 1)
    if isinstance(stage.task, DayTask) and stage.scenario.protocol != "ben-or"
]


def failures(level, stage, most=None):
    """Each failed day with its cause. Without a cause, the screen quotes the goal's own verdict."""
    task = PlayableStage(shipped().level(level).stages[stage - 1]).model
    for faults in islice(task._solver.fault_sets(task.initial()), most):
        if not task.reached(faults)[0] and (cause := narrator(task, task.day(faults)).failure()):
            yield faults, Day(task.protocol, task.day(faults)), cause.text


@pytest.mark.parametrize("most", [SAMPLE, soak(None)])
@pytest.mark.parametrize(("level", "stage"), STAGES)
def test_a_cause_is_true_of_its_day(level, stage, most):
    found = list(failures(level, stage, most))
    assert found
    for faults, day, cause in found:
        matches = [
            (check, match) for pattern, check in CHECKS.items() if (match := re.fullmatch(pattern, cause))
        ]
        assert len(matches) == 1, f"Add a check for “{cause}”"
        [(check, match)] = matches
        try:
            check(day, *match.groups())
        except AssertionError as error:
            raise AssertionError(f"“{cause}” is false of {sorted(faults)}") from error


def test_a_pattern_whose_late_letters_pile_up_is_told_why_it_does_not_count():
    causes = {
        tuple(sorted(f.line for f in faults)): cause for faults, _, cause in failures("duelling-proposers", 1)
    }
    assert [lines for lines, cause in causes.items() if "piled up" in cause] == [(1, 2)]
