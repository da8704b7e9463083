"""Group communication with crashes: what each property costs, and the schedules that violate it.

For three members, every schedule is tried, including false suspicions. The numbers of states are regression
tests.
"""

from dataclasses import replace
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from engine.model.agents import Seeded
from engine.model.configuration import Phase
from engine.model.events import Message, Receive, Send, SetTimer, Start, Timeout
from engine.model.faults import Faults
from engine.model.machine import Machine
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.scripted_agents import Script, ScriptStep
from engine.model.timing.asynchronous import Asynchronous
from engine.oracle.explore import explore
from engine.protocols import PROTOCOLS, machine
from engine.protocols.middleware.group.messages import (
    Copy,
    Flush,
    GoOn,
    Member,
    Missing,
    News,
    Submission,
    ordinal,
)
from tests.engine.schedules import Survey, survey
from tests.soak import soak


def group(
    multicast: str = "best-effort",
    ordering: str = "fifo",
    senders: tuple[int, ...] = (0,),
    generals: int = 3,
    **faults: Any,
) -> Asynchronous:
    choir = machine(
        "group-communication", generals=generals, senders=senders, multicast=multicast, ordering=ordering
    )
    return Asynchronous(choir, (None,) * generals, Faults(**faults))


def breaking(model: Asynchronous, promise: str) -> Survey:
    """Search all schedules for one with the fewest steps that violates a property."""
    judge = find_property(model, promise).judge
    return survey(model, lambda now: not judge(model, now).holds)


def line(found: Survey) -> list[str]:
    """The labels that the scheduler picked."""
    assert found.found is not None
    run = found.found
    return [choice.options[pick].label for choice, pick in zip(run.choices, run.picks, strict=True)]


def why(run: Run[Any], promise: str) -> str:
    assert isinstance(run.model, Asynchronous)
    verdict = find_property(run.model, promise).judge(run.model, run.now)
    return verdict.why if not verdict.holds else ""


def scripted(model: Asynchronous, *steps: str, lost: tuple[int, ...] = ()) -> Run[Any]:
    """The run with these steps, such as "deliver 3" or "crash 0", then with a fair scheduler."""
    rows = [ScriptStep(what, int(number)) for what, number in (step.split() for step in steps)]
    return play(model, {"scheduler": Script.of(steps=rows), "network": Script.of(capture=lost)})


def delivered(run: Run[Any], process: int) -> list[tuple[int, int]]:
    return [(copy.author, copy.piece) for copy in run.now.states[process].delivered]


def copies(run: Run[Any]) -> int:
    """The number of messages sent to others."""
    return sum(entry.kind == "sent" and entry.process != entry.peer for entry in run.journal)


class TestSenderCrashesMidMulticast:
    """P0 sends m only to P1, then crashes."""

    @pytest.mark.parametrize(
        ("multicast", "p2_gets_it"), [("best-effort", False), ("reliable", True), ("view-synchronous", True)]
    )
    def test_which_members_deliver(self, multicast: str, p2_gets_it: bool) -> None:
        run = scripted(group(multicast, crashes=1), "crash 0")
        assert delivered(run, 1) == [(0, 1)]
        assert delivered(run, 2) == ([(0, 1)] if p2_gets_it else [])
        assert bool(why(run, "agreement")) is not p2_gets_it

    def test_p1_relays_before_anybody_suspects(self) -> None:
        run = scripted(group("reliable", crashes=1), "crash 0", "deliver 1")
        relay = next(entry for entry in run.journal if entry.kind == "sent" and entry.process == 1)
        assert (relay.peer, relay.payload) == (2, Copy(0, 1, 0, 1, 1))
        assert run.now.states[2].views == ((0, 1, 2),), "it lacks nothing, so nobody suspects P0"

    def test_the_explanation_names_the_member_and_the_missing_message(self) -> None:
        run = scripted(group(crashes=1), "crash 0")
        assert why(run, "agreement") == "P1 delivered P0's 1st message, P2 never does"
        holds = find_property(run.model, "delivery").judge(run.model, run.now)
        assert holds.why == "every survivor's messages were delivered to everyone in its view"

    def test_agreement_holds_if_no_survivor_delivers(self) -> None:
        """Uniform agreement is not promised.

        Crashed members may have delivered something that nobody else has.
        """
        run = scripted(group("reliable", crashes=1, captures=1), "crash 0", lost=(1,))
        assert [delivered(run, p) for p in range(3)] == [[(0, 1)], [], []]
        assert not why(run, "agreement")


class TestAgreement:
    def test_best_effort_breaks_in_five_steps(self) -> None:
        found = breaking(group(crashes=1), "agreement")
        assert len(line(found)) == 5
        assert "crash 0" in line(found)

    def test_the_cheapest_violation_needs_one_crash(self) -> None:
        model = group(crashes=2)
        judge = find_property(model, "agreement").judge
        found = explore(Run(model), lambda now: not judge(model, now).holds)
        assert found.cost == 5
        assert found.witness is not None
        assert len(found.witness.now.crashed) == 1

    @pytest.mark.parametrize(
        ("multicast", "crashes", "states"),
        [
            ("best-effort", 0, 52),
            ("reliable", 1, 433),
            soak("reliable", 2, 599),
            ("view-synchronous", 2, 657),
        ],
    )
    def test_the_other_modes_keep_agreement_on_every_schedule(
        self, multicast: str, crashes: int, states: int
    ) -> None:
        found = breaking(group(multicast, crashes=crashes), "agreement")
        assert found.found is None
        assert found.states == states

    @pytest.mark.soak
    def test_relaying_needs_lossless_links(self) -> None:
        """A crash and one lost message together break reliable multicast."""
        found = breaking(group("reliable", crashes=1, captures=1), "agreement")
        assert found.found is not None
        assert found.found.now.steps == 6
        assert {"crash 0", "capture"} <= set(line(found))


class TestViews:
    """The view changes while a message is in transit."""

    @pytest.mark.parametrize("multicast", ["best-effort", "reliable"])
    def test_without_view_synchrony_survivors_differ_in_three_steps(self, multicast: str) -> None:
        """This happens even without a crash, when a slow member is suspected."""
        found = breaking(group(multicast), "view-synchrony")
        assert len(line(found)) == 3
        assert found.found is not None
        assert why(found.found, "view-synchrony") == (
            "P1 and P2 both remain, but in view 1 only P1 heard P0's 1st message, not P2"
        )

    @pytest.mark.parametrize(("crashes", "states"), [(0, 145), (1, 451), soak(2, 657)])
    def test_with_view_synchrony_no_schedule_differs(self, crashes: int, states: int) -> None:
        found = breaking(group("view-synchronous", crashes=crashes), "view-synchrony")
        assert found.found is None
        assert found.states == states

    @pytest.mark.soak
    def test_two_messages_in_flight(self) -> None:
        model = group("view-synchronous", senders=(0, 0), crashes=1)
        judges = [
            find_property(model, promise).judge
            for promise in ("view-synchrony", "agreement", "fifo", "delivery")
        ]
        found = survey(model, lambda now: not all(judge(model, now).holds for judge in judges))
        assert found.found is None
        assert found.states == 4659

    def test_the_flush_carries_what_the_sender_could_not_send(self) -> None:
        """P1 has m, P2 suspects P0. Both go on with m, and the late copy has no effect."""
        run = scripted(group("view-synchronous"), "deliver 1", "deliver 2", "timeout 2")
        for p in (1, 2):
            state = run.now.states[p]
            assert state.views == ((0, 1, 2), (1, 2))
            assert state.log == ((1, Copy(0, 1, 0, 1, 1)),)
        assert run.now.states[0].views == ((0, 1, 2),), "P0 is up, and was left behind"

    def test_a_falsely_suspected_member_ends_up_alone(self) -> None:
        """P0 and P1 suspect each other. P2 joins the one it hears from first, and P1 waits forever."""
        model = group("view-synchronous", senders=(0, 1))
        run = scripted(model, "timeout 0", "timeout 1")
        assert [run.now.states[p].views[-1] for p in range(3)] == [(0, 2), (1,), (0, 2)]
        assert not why(run, "view-synchrony")

    def test_a_second_crash_during_the_flush(self) -> None:
        """P0 has crashed, and P1 crashes after its flush. P2 and P3 go on without both."""
        model = group("view-synchronous", generals=4, crashes=2)
        run = scripted(model, "deliver 1", "crash 0", "timeout 2", "crash 1")
        assert run.now.states[2].views[-1] == (2, 3)
        assert run.now.states[2].log == run.now.states[3].log == ()
        assert not why(run, "view-synchrony")

    @pytest.mark.soak
    @given(st.integers(0, 10**6), st.sampled_from([(0,), (0, 1), (1, 1, 2)]), st.integers(2, 5))
    def test_random_schedules_of_larger_groups(
        self, seed: int, senders: tuple[int, ...], generals: int
    ) -> None:
        singers = tuple(min(sender, generals - 1) for sender in senders)
        for ordering in ("fifo", "total"):
            model = group("view-synchronous", ordering, singers, generals, crashes=generals - 1)
            run = play(model, {"scheduler": Seeded(seed)})
            assert not why(run, "view-synchrony")
            assert not why(run, "agreement")
            assert not why(run, "total-order" if ordering == "total" else "fifo")

    @pytest.mark.soak
    def test_random_schedules_break_the_weaker_modes(self) -> None:
        runs = [play(group("reliable", generals=4), {"scheduler": Seeded(seed)}) for seed in range(100)]
        assert 0 < sum(bool(why(run, "view-synchrony")) for run in runs) < 100


class TestFifo:
    def test_without_sequence_numbers_the_second_overtakes_the_first(self) -> None:
        found = breaking(group(ordering="none", senders=(0, 0)), "fifo")
        assert len(line(found)) == 3
        assert found.found is not None
        assert why(found.found, "fifo") == "P1 delivered P0's 2nd message before its 1st"

    def test_with_sequence_numbers_nothing_overtakes(self) -> None:
        found = breaking(group(senders=(0, 0)), "fifo")
        assert found.found is None
        assert found.states == 413

    def test_the_second_is_held_until_the_first_has_come(self) -> None:
        start = Run(group(senders=(0, 0)))
        early = start.then(*picks(start, "deliver 2", "deliver 4", "deliver 5"))
        assert delivered(early, 1) == []
        assert [copy.piece for copy in early.now.states[1].held] == [2]
        assert delivered(early.finish_honestly(), 1) == [(0, 1), (0, 2)]


class TestTotalOrder:
    def test_two_senders_need_a_sequencer(self) -> None:
        """With separate numbers for each sender, two steps are enough to deliver in two different orders."""
        found = breaking(group(senders=(0, 1)), "total-order")
        assert len(line(found)) == 2
        assert found.found is not None
        assert why(found.found, "total-order") == (
            "P0 delivered P0's 1st message before P1's 1st message, P1 the other way round"
        )

    @pytest.mark.soak
    @pytest.mark.parametrize(("senders", "states"), [((0, 1), 928), soak((1, 2), 1863)])
    def test_with_a_sequencer_no_schedule_differs(self, senders: tuple[int, ...], states: int) -> None:
        found = breaking(group(ordering="total", senders=senders), "total-order")
        assert found.found is None
        assert found.states == states

    @pytest.mark.parametrize("generals", [2, 3, 4, 5])
    def test_a_multicast_costs_n_messages(self, generals: int) -> None:
        run = play(group(ordering="total", senders=(1,), generals=generals), {})
        assert copies(run) == generals, "one to the sequencer, n-1 from it"
        assert all(delivered(run, p) == [(1, 1)] for p in range(generals))

    def test_the_sequencer_does_not_keep_the_order_of_one_sender(self) -> None:
        """Total order is not FIFO order: submissions can overtake each other."""
        found = breaking(group(ordering="total", senders=(1, 1)), "fifo")
        assert line(found) == ["deliver 2"]

    def test_a_gap_holds_back_later_messages(self) -> None:
        """P1 gets number 1, then 3. It stores 3 and asks for 2. When 2 arrives, it delivers both."""
        start = Run(group(ordering="total", senders=(0, 0, 0), generals=2))
        run = start.then(*picks(start, "deliver 1", "deliver 2", "deliver 4"))
        run = run.then(*picks(run, "deliver 5"))
        state = run.now.states[1]
        assert [copy.number for copy in state.delivered] == [1]
        assert [copy.number for copy in state.held] == [3]
        assert run.now.wire[-1].payload == Missing(2)
        assert delivered(run.finish_honestly(), 1) == [(0, 1), (0, 2), (0, 3)]

    def test_a_lost_number_is_asked_for_and_sent_again(self) -> None:
        model = group(ordering="total", senders=(0, 0, 0), generals=2, captures=1)
        run = scripted(model, lost=(3,))
        asked = [entry for entry in run.journal if entry.kind == "sent" and entry.payload == Missing(2)]
        assert len(asked) == 1
        assert delivered(run, 1) == [(0, 1), (0, 2), (0, 3)]
        assert copies(run) == 5

    def test_the_sequencer_crashes_and_nobody_delivers(self) -> None:
        run = scripted(group(ordering="total", senders=(1, 2), crashes=1), "crash 0")
        assert [delivered(run, p) for p in (1, 2)] == [[], []]
        assert why(run, "delivery") == "P1 and P2 have not delivered P1's 1st message"

    def test_a_flush_saves_only_numbered_messages(self) -> None:
        run = scripted(
            group("view-synchronous", "total", (1, 2), crashes=1), "deliver 1", "deliver 3", "crash 0"
        )
        assert delivered(run, 1) == delivered(run, 2) == [(1, 1)]
        assert why(run, "delivery") == "P1 and P2 have not delivered P2's 1st message"


class TestMember:
    def test_it_lists_its_messages_of_the_current_view(self) -> None:
        """What it has delivered and stored in this view, without later or earlier views."""
        old, new, held, later = (
            Copy(0, 1, 0, 1, 1),
            Copy(1, 1, 1, 1, 2),
            Copy(0, 3, 0, 3, 2),
            Copy(1, 2, 1, 2, 3),
        )
        member = Member(((0, 1, 2), (0, 1)), log=((1, old), (2, new)), held=(held, later))
        assert member.current_copies() == (held, new)
        assert member.view == 2
        assert member.delivered == (old, new)
        assert (member.delivered_count(0), member.delivered_count(1), member.delivered_count(2)) == (1, 1, 0)
        assert member.has(held)
        assert member.has(old)
        assert not member.has(Copy(2, 1, 2, 1, 2))

    def test_a_flush_replaces_an_earlier_one_of_the_same_view(self) -> None:
        first, second, ahead = Flush(1, (2,), ()), Flush(1, (2, 3), ()), Flush(2, (2,), ())
        member = Member(((0, 1, 2, 3),), suspects=(2, 3)).with_flush(1, first).with_flush(0, first)
        assert member.flush_from(1) is None, "it said so of fewer suspects"
        member = member.with_flush(1, second).with_flush(1, ahead)
        assert member.words == ((0, first), (1, second), (1, ahead))
        assert member.flush_from(1) == second
        assert member.flush_from(0) is None

    def test_a_delivery_is_tagged_with_the_current_view(self) -> None:
        late = Copy(0, 1, 0, 1, 1)
        assert Member(((0, 1), (1,))).delivers(late).log == ((2, late),)


class TestStepByStep:
    """One member, and how it handles each message."""

    def member(
        self, process: int, generals: int, senders: tuple[int, ...], multicast: str = "view-synchronous"
    ) -> Alone:
        return Alone(
            machine("group-communication", generals=generals, senders=senders, multicast=multicast), process
        )

    def test_flushes_for_a_future_view_are_buffered(self) -> None:
        """P1 is in view 2 and suspects P2 there, while P3 still waits for P2's flush of view 1."""
        three = self.member(3, 4, (0,))
        assert three.receives(1, Flush(1, (0,), ())) == (
            Send(1, Flush(1, (0,), ())),
            Send(2, Flush(1, (0,), ())),
            SetTimer("P2"),
        )
        assert three.receives(1, Flush(2, (0, 2), ())) == ()
        assert three.state.flushing
        assert three.receives(2, Flush(1, (0,), ())) == (Send(1, Flush(2, (0, 2), ())),)
        assert three.state.views == ((0, 1, 2, 3), (1, 2, 3), (1, 3))
        assert not three.state.flushing
        assert three.receives(2, Flush(2, (0, 1), ())) == (), "P2 is no member any more"

    def test_a_message_for_a_future_view_is_buffered(self) -> None:
        """Stored copies of the old view that nobody can deliver in order are dropped."""
        three = self.member(3, 4, (0, 0, 1))
        gap, new = Copy(0, 2, 0, 2, 1), Copy(1, 1, 1, 1, 2)
        three.receives(0, gap)
        assert three.receives(1, Flush(1, (0,), ()))[0] == Send(1, Flush(1, (0,), (gap,)))
        assert three.receives(1, new) == ()
        assert three.receives(0, Copy(0, 1, 0, 1, 1)) == (), "it has said what it has: too late"
        assert three.state.held == (gap, new)
        assert three.receives(2, Flush(1, (0,), ())) == (), "and P1 owes it nothing more"
        assert three.state.log == ((2, new),)
        assert three.state.held == ()

    def test_in_the_next_view_it_waits_for_that_views_flushes(self) -> None:
        two = self.member(2, 3, (0, 1))
        assert two.receives(1, Flush(1, (0,), ())) == (Send(1, Flush(1, (0,), ())), SetTimer("P1"))
        assert two.receives(1, Copy(1, 1, 1, 1, 2)) == ()
        assert two.state.log == ((2, Copy(1, 1, 1, 1, 2)),)

    def test_it_resumes_multicasting_in_the_next_view(self) -> None:
        """P1's second message waits until the flush is over, since its message to itself arrived during it."""
        one = self.member(1, 4, (1, 1))
        assert one.start == (Send(0, Copy(1, 1, 1, 1, 1)), Send(1, GoOn()))
        own = (Copy(1, 1, 1, 1, 1),)
        one.receives(2, Flush(1, (0,), ()))
        assert one.receives(1, GoOn()) == ()
        assert one.receives(3, Flush(1, (0,), ())) == (Send(2, Copy(1, 2, 1, 2, 2)), Send(1, GoOn()))
        assert one.state.log == ((1, *own), (2, Copy(1, 2, 1, 2, 2)))
        assert one.receives(1, GoOn()) == (Send(3, Copy(1, 2, 1, 2, 2)),)
        assert one.receives(1, GoOn()) == ()

    def test_it_resumes_when_its_message_to_itself_arrives(self) -> None:
        one = self.member(1, 4, (1, 1))
        one.receives(2, Flush(1, (0,), ()))
        assert one.receives(3, Flush(1, (0,), ())) == ()
        assert one.state.view == 2
        assert one.receives(1, GoOn()) == (Send(2, Copy(1, 2, 1, 2, 2)), Send(1, GoOn()))

    def test_no_copies_go_to_suspected_members(self) -> None:
        nothing_left = self.member(0, 3, (0,), "best-effort")
        assert nothing_left.receives(1, News((2,))) == (Send(1, News((2,))),)
        assert nothing_left.state.queue == ()
        assert nothing_left.receives(0, GoOn()) == ()
        one_left = self.member(0, 3, (0,), "best-effort")
        assert one_left.receives(2, News((1,))) == (Send(2, News((1,))),)
        assert one_left.receives(0, GoOn()) == (Send(2, Copy(0, 1, 0, 1, 1)),)

    def test_a_repeated_message_is_ignored(self) -> None:
        two = self.member(2, 4, (0,), "reliable")
        assert two.start == (SetTimer("P0"),)
        assert two.receives(1, News((0,))) == (Send(1, News((0,))), Send(3, News((0,))))
        assert two.receives(3, News((0,))) == ()
        assert two.receives(0, News((1,))) == (), "nobody listens to a suspect"
        assert two.state.views == ((0, 1, 2, 3), (1, 2, 3))

    def test_a_timeout_for_a_member_that_owes_nothing(self) -> None:
        two = self.member(2, 3, (0,), "best-effort")
        two.receives(0, Copy(0, 1, 0, 1, 1))
        assert two.runs_out("P0") == ()
        assert two.runs_out("P1") == ()
        late = self.member(2, 3, (0,), "best-effort")
        assert late.runs_out("P0") == (Send(1, News((0,))),)
        assert late.runs_out("P0") == ()

    def test_a_relay_goes_to_all_but_the_author(self) -> None:
        two = self.member(2, 4, (0,), "reliable")
        copy = Copy(0, 1, 0, 1, 1)
        assert two.receives(3, copy) == (Send(1, copy), Send(2, GoOn()))
        assert two.receives(0, copy) == ()
        assert two.receives(2, GoOn()) == (Send(3, copy),)

    def test_one_message_to_itself_at_a_time(self) -> None:
        two = self.member(2, 4, (0, 1), "reliable")
        first, second = Copy(0, 1, 0, 1, 1), Copy(1, 1, 1, 1, 1)
        assert two.receives(0, first) == (Send(1, first), Send(2, GoOn()))
        assert two.receives(1, second) == ()
        assert two.receives(2, GoOn()) == (Send(3, first), Send(2, GoOn()))
        assert two.receives(2, GoOn()) == (Send(0, second), Send(2, GoOn()))
        assert two.receives(2, GoOn()) == (Send(3, second),)
        assert two.receives(2, GoOn()) == ()

    def test_only_the_copies_of_its_own_view_are_delivered(self) -> None:
        three = self.member(3, 4, (0, 1))
        later, now = Copy(0, 1, 0, 1, 2), Copy(1, 1, 1, 1, 1)
        three.receives(0, later)
        three.receives(1, now)
        assert (three.state.log, three.state.held) == (((1, now),), (later,))

    def test_gaps_in_a_senders_numbers_are_not_requested(self) -> None:
        """Only the sequencer sends messages again."""
        two = self.member(2, 3, (0, 0), "best-effort")
        assert two.receives(0, Copy(0, 2, 0, 2, 1)) == ()

    def test_the_sequencer_cannot_resend_an_unnumbered_message(self) -> None:
        choir = machine(
            "group-communication", generals=3, senders=(0,), multicast="best-effort", ordering="total"
        )
        sequencer = Alone(choir, 0)
        assert sequencer.receives(1, Missing(2)) == ()
        assert sequencer.receives(1, Missing(1)) == (Send(1, Copy(0, 1, 0, 1, 1)),)


class Alone:
    """A single member: its state and its answers."""

    def __init__(self, choir: Machine, process: int) -> None:
        self.choir = choir
        self.process = process
        self.state: Any
        self.state, self.start = choir.step(process, choir.begin(process), Start(None))

    def receives(self, sender: int, payload: Any) -> tuple[Any, ...]:
        return self._does(Receive(Message(0, sender, self.process, payload, 0)))

    def runs_out(self, key: str) -> tuple[Any, ...]:
        return self._does(Timeout(key))

    def _does(self, event: Any) -> tuple[Any, ...]:
        self.state, commands = self.choir.step(self.process, self.state, event)
        return commands


class TestVerdicts:
    """The properties, judged on states that were constructed directly."""

    ALL, XY, YZ, Y, Z = (0, 1, 2), (0, 1), (1, 2), (1,), (2,)
    A, B = Copy(0, 1, 0, 1, 1), Copy(1, 1, 1, 1, 1)

    def verdict(
        self, promise: str, *members: Member, over: bool = True, crashed: tuple[int, ...] = ()
    ) -> tuple[bool, str]:
        model = group(senders=(0, 1), crashes=3)
        phase = Phase.OVER if over else Phase.SCHEDULE
        now = replace(model.initial(), states=members, phase=phase, crashed=crashed)
        judged = find_property(model, promise).judge(model, now)
        assert judged.stated
        return judged.holds, judged.why

    def test_agreement_names_who_has_the_message_and_who_lacks_it(self) -> None:
        has, lacks = Member((self.ALL,), log=((1, self.A),)), Member((self.ALL,))
        what = "delivered P0's 1st message"
        assert self.verdict("agreement", has, lacks, has) == (False, f"P0 {what}, P1 never does")
        assert self.verdict("agreement", lacks, lacks, has) == (False, f"P2 {what}, P0 never does")
        ok = "P0, P1 and P2 survived, and members of the same view delivered the same messages"
        assert self.verdict("agreement", has, has, has) == (True, ok)
        assert self.verdict("agreement", has, lacks, has, over=False) == (
            True,
            "some messages are still on the way",
        )

    def test_agreement_covers_live_members_of_the_same_view(self) -> None:
        has, lacks = Member((self.ALL, self.XY), log=((1, self.A),)), Member((self.ALL, self.YZ))
        assert self.verdict("agreement", has, lacks, lacks)[0]
        other = Member((self.ALL, self.YZ), log=((1, self.B),))
        assert self.verdict("agreement", has, lacks, other) == (
            False,
            "P2 delivered P1's 1st message, P1 never does",
        )
        assert self.verdict("agreement", has, lacks, other, crashed=(1,))[1].startswith("P0 and P2 survived")
        gone = self.verdict("agreement", has, lacks, other, crashed=(0, 1, 2))
        assert gone == (True, "nobody survived, and members of the same view delivered the same messages")

    def test_view_synchrony_compares_the_views_that_members_left_together(self) -> None:
        why = "both remain, but in view 1 only"
        has = Member((self.ALL, self.YZ), log=((1, self.A),))
        late = Member((self.ALL, self.YZ), log=((2, self.A),))
        off = Member((self.ALL, self.XY))
        assert self.verdict("view-synchrony", off, has, late) == (
            False,
            f"P1 and P2 {why} P1 heard P0's 1st message, not P2",
        )
        assert self.verdict("view-synchrony", off, late, has) == (
            False,
            f"P1 and P2 {why} P2 heard P0's 1st message, not P1",
        )
        assert self.verdict("view-synchrony", late, off, has, over=False)[0] is False

    def test_view_synchrony_ignores_the_current_view(self) -> None:
        one = Member((self.ALL, self.YZ), log=((1, self.A), (2, self.B)))
        other = Member((self.ALL, self.YZ), log=((1, self.A),))
        ok = "members who stay in the group hear the same messages in each view"
        assert self.verdict("view-synchrony", Member((self.ALL,)), one, other) == (True, ok)

    def test_view_synchrony_applies_when_one_member_is_further_ahead(self) -> None:
        one, further = Member((self.ALL, self.YZ), log=((1, self.A),)), Member((self.ALL, self.YZ, self.Z))
        assert not self.verdict("view-synchrony", Member((self.ALL,)), one, further)[0]
        assert not self.verdict("view-synchrony", Member((self.ALL,)), further, one)[0]

    def test_view_synchrony_applies_when_members_split_earlier(self) -> None:
        one = Member((self.ALL, self.XY, self.Y, self.Z), log=((3, self.A),))
        other = Member((self.ALL, self.YZ, self.Y, self.Z))
        holds, why_ = self.verdict("view-synchrony", Member((self.ALL,)), one, other)
        assert (holds, why_.partition(" only")[0]) == (False, "P1 and P2 both remain, but in view 3")

    def test_fifo_and_total_order(self) -> None:
        second = Copy(0, 2, 0, 2, 1)
        skips = Member((self.ALL,), log=((1, self.B), (1, second)))
        empty = Member((self.ALL,))
        fifo = self.verdict("fifo", empty, empty, skips, over=False)
        assert fifo == (False, "P2 delivered P0's 2nd message before its 1st")
        one, other = (
            Member((self.ALL,), log=((1, x), (1, y))) for x, y in ((self.A, self.B), (self.B, self.A))
        )
        assert self.verdict("total-order", one, empty, one, over=False)[0] is True
        total = self.verdict("total-order", empty, one, other, over=False)
        assert total == (
            False,
            "P1 delivered P0's 1st message before P1's 1st message, P2 the other way round",
        )

    def test_delivery_covers_survivors_messages_in_the_same_view(self) -> None:
        nothing, all_ = Member((self.ALL,)), Member((self.ALL,), log=((1, self.A), (1, self.B)))
        assert self.verdict("delivery", all_, all_, nothing) == (False, "P2 has not delivered P0's 1st message")
        assert self.verdict("delivery", all_, nothing, nothing) == (
            False,
            "P1 and P2 have not delivered P0's 1st message",
        )
        assert self.verdict("delivery", all_, nothing, nothing, over=False) == (
            True,
            "some messages are still on the way",
        )
        alone = Member((self.ALL, self.Z))
        assert self.verdict("delivery", all_, all_, alone)[0] is True
        assert self.verdict("delivery", nothing, nothing, nothing, crashed=(0, 1))[0] is True


class TestCosts:
    @pytest.mark.parametrize("generals", [2, 3, 4, 5])
    def test_copies_of_a_message(self, generals: int) -> None:
        """Best effort: n-1 copies. Reliable: everybody but the author also relays: (n-1) + (n-1)(n-2)."""
        assert copies(play(group(generals=generals), {})) == generals - 1
        assert copies(play(group("view-synchronous", generals=generals), {})) == generals - 1
        relayed = copies(play(group("reliable", generals=generals), {}))
        assert relayed == (generals - 1) ** 2

    @pytest.mark.parametrize("multicast", ["best-effort", "reliable", "view-synchronous"])
    @pytest.mark.parametrize("ordering", ["none", "fifo", "total"])
    def test_a_fair_schedule_satisfies_every_property_but_total_order(
        self, multicast: str, ordering: str
    ) -> None:
        run = play(group(multicast, ordering, (0, 1, 0, 2), 4), {})
        for promise in ("agreement", "view-synchrony", "fifo", "delivery"):
            assert not why(run, promise)
        for p in range(4):
            assert sorted(delivered(run, p)) == [(0, 1), (0, 2), (1, 1), (2, 1)]
            assert run.now.states[p].views == ((0, 1, 2, 3),), "nobody is suspected"


class TestDisplay:
    def test_message_texts(self) -> None:
        choir = machine("group-communication", generals=3)
        copy = Copy(0, 1, 0, 1, 1)
        assert choir.words(copy) == "P0's 1st"
        assert choir.words(GoOn()) == "writes the next copy"
        assert choir.words(News((0, 2))) == "without P0 P2"
        assert choir.words(Flush(1, (0,), (copy,))) == "view 1 without P0; I have P0's 1st"
        assert choir.words(Flush(2, (0,), ())) == "view 2 without P0; I have nothing"
        numbered = machine("group-communication", generals=3, ordering="total")
        assert numbered.words(Copy(0, 2, 1, 1, 1)) == "number 2, P1's 1st"
        assert numbered.words(Submission(1, 2)) == "to be numbered: P1's 2nd"
        assert numbered.words(Missing(2)) == "number 2 is missing"
        assert [ordinal(n) for n in (1, 2, 3, 4)] == ["1st", "2nd", "3rd", "4th"]

    def test_state_facts(self) -> None:
        model = group("view-synchronous", senders=(0, 0, 0, 0))
        run = play(model, {})
        choir = model.machine
        assert dict(choir.facts(1, run.now.states[1])) == {
            "view": "1",
            "members": "P0 P1 P2",
            "heard last": "P0's 4th",
            "in all": "4",
            "among": "3 members",
            "held back": "-",
        }
        assert dict(choir.facts(1, choir.begin(1)))["heard last"] == "nothing"
        start = Run(group("view-synchronous"))
        flushing = start.then(*picks(start, "timeout 2"))
        assert dict(choir.facts(2, flushing.now.states[2]))["view"] == "1, ends"

    def test_report(self) -> None:
        run = scripted(group(crashes=1), "crash 0")
        assert isinstance(run.model, Asynchronous)
        assert run.model.machine.report(run.model, run.now) == {
            "delivered": {"0": [[0, 1]], "1": [[0, 1]], "2": []},
            "views": {"0": [[0, 1, 2]], "1": [[0, 1, 2], [1, 2]], "2": [[0, 1, 2], [1, 2]]},
        }

    def test_the_protocol_specification(self) -> None:
        protocol = PROTOCOLS["group-communication"]
        assert protocol.promises == machine("group-communication", generals=2).reported()
        assert protocol.built == ("generals", "senders", "multicast", "ordering")
        with pytest.raises(ValueError, match="member 3 cannot multicast: there are 3 members"):
            machine("group-communication", generals=3, senders=(0, 3))


def picks(run: Run[Any], *labels: str) -> list[int]:
    """The indices of the options with these labels, in successive choices."""
    found = []
    for label in labels:
        assert run.pending is not None
        index = run.pending.index(label)
        assert index is not None, [option.label for option in run.pending.options]
        found.append(index)
        run = run.then(index)
    return found
