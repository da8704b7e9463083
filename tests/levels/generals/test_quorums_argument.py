"""The cases of `quorums`, checked by handing their letters to the real protocols."""

from itertools import combinations

import pytest

from engine.model.events import Message, Receive, Send, Start
from engine.protocols.asynchronous.reliable_broadcast import Word, reliable_broadcast
from engine.protocols.pbft.machine import Pbft
from engine.protocols.pbft.messages import Commit, Prepare, PrePrepare
from levels.format.campaign import shipped
from levels.generals.arguments.quorums import Quorums
from tests.earlier_levels import earlier_level


def dealt(id, number):
    argument = Quorums(shipped().level(id).stages[1])
    return [argument.case(series, number) for series in range(4)]


def after(machine, process, letters):
    """A process's state after these (sender, payload) pairs, and the payloads that it has sent."""
    state, sent = machine.step(process, machine.begin(process), Start(None))[0], []
    for sender, payload in letters:
        state, commands = machine.step(process, state, Receive(Message(0, sender, process, payload, 0)))
        sent += [command.payload for command in commands if isinstance(command, Send)]
    return state, sent


def voters(case, row=0):
    return {vote.member for vote in case.votes if vote.row == row}


@pytest.mark.parametrize("number", [0, 2])
def test_the_marked_letters_are_the_only_smallest_loyal_set_that_makes_a_general_ready(number):
    for case in dealt("echo-ready", number):
        machine = reliable_broadcast(len(case.names))
        outsider = max(set(range(len(case.names))) - voters(case) - voters(case, 1))
        letters = [(vote.member, Word(vote.text, "attack")) for vote in case.votes]
        assert after(machine, outsider, letters)[0].delivered

        loyal = [at for at, vote in enumerate(case.votes) if vote.member not in case.traitors]
        sets = (set(marks) for size in range(len(case.answer) + 1) for marks in combinations(loyal, size))
        enough = [marks for marks in sets if after(machine, outsider, [letters[at] for at in marks])[0].readied]
        assert enough == [case.answer]

        everyone = [(p, Word("ready", "attack")) for p in range(len(case.names)) if p not in case.traitors]
        assert after(machine, outsider, everyone)[0].delivered


def test_those_who_can_echo_a_second_order_make_nobody_ready():
    for case in dealt("echo-ready", 1):
        machine = reliable_broadcast(len(case.names))
        assert case.answer == set(range(len(case.names))) - (voters(case) - case.traitors)
        for echoes, ready in ((voters(case), "attack"), (case.answer, None)):
            assert after(machine, 1, [(p, Word("echo", "attack")) for p in echoes])[0].readied == ready


@pytest.mark.parametrize("number", [0, 2])
def test_those_who_can_back_a_second_request_cannot_prepare_it(number):
    argument = Quorums(earlier_level("change-of-view").stages[0])
    for case in (argument.case(series, number) for series in range(4)):
        machine = Pbft(len(case.names))
        assert case.answer == set(range(len(case.names))) - (voters(case) - case.traitors)
        for group, prepared in ((voters(case), True), (case.answer, False)):
            # Only the size matters: the group becomes the primary 0, the receiver 1, and the rest.
            prepares = [(p, Prepare(0, 1, "r1")) for p in range(2, len(group))]
            _, sent = after(machine, 1, [(0, PrePrepare(0, 1, "r1")), *prepares])
            assert any(isinstance(payload, Commit) for payload in sent) == prepared


@pytest.mark.parametrize("number", [0, 1])
def test_a_new_leader_hears_from_a_loyal_member_of_both_quorums(number):
    for case in dealt("change-of-view", number):
        assert len(voters(case)) == len(voters(case, 1)) == Pbft(len(case.names)).quorum
        witnesses = {case.votes[at].member for at in case.answer}
        assert witnesses == voters(case) & voters(case, 1) - case.traitors != set()


@pytest.mark.parametrize("id", ["echo-ready", "change-of-view"])
def test_every_other_answer_gets_an_objection(id):
    cases = [case for number in range(3) for case in dealt(id, number)]
    assert len(set(cases)) >= 6
    for case in cases:
        assert not case.objection(case.answer)
        assert all(case.objection(case.answer ^ {at}) for at in range(len(case.targets)))
