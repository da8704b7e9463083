"""PBFT: normal operation, primaries that equivocate or stay silent, view changes, and one traitor too many."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import product
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Agent, Seeded, Silent
from engine.model.configuration import Choice, Configuration, Phase
from engine.model.events import Message, Receive, Send, SetTimer, Timeout
from engine.model.faults import Faults
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.protocol_spec import InvalidParameters
from engine.model.run import Run
from engine.model.verdict import PropertyVerdict
from engine.protocols import machine
from engine.protocols.pbft.machine import Pbft, requests_text
from engine.protocols.pbft.messages import (
    Commit,
    NewView,
    Prepare,
    PrePrepare,
    Replica,
    ViewChange,
    executed,
    proposals,
)
from tests.engine.protocols.pbft_helpers import Chatter, army, first_view, held, verdict
from tests.engine.schedules import happened
from tests.engine.tables import bounds, differing, required, taken
from tests.soak import scaled, soak

pytestmark = pytest.mark.slow


class Liar(Agent):
    """Replaces messages using a table of (receiver, honest text) -> text, or None for silence.

    It injects the messages in a list as soon as it can, in order.
    """

    def __init__(self, words: Mapping[tuple[int, str], str | None], unasked: Sequence[str] = ()) -> None:
        self.words = words
        self.unasked = unasked

    def pick(self, run: Run[Any], choice: Choice) -> int:
        if choice.subject.kind == "utterance":
            found = [choice.index(label) for label in self.unasked]
            return next((index for index in found if index is not None), choice.honest)
        honest = choice.options[choice.honest].label
        key = (choice.subject.receiver, honest)
        if key not in self.words:
            return choice.honest
        index = choice.index(self.words[key] or "silence")
        assert index is not None, f"he cannot say {self.words[key]}"
        return index


def quiet(run: Run[Configuration], cast: Mapping[str, Agent] | None = None) -> Run[Configuration]:
    """The run continued with the oldest message first, until only timers are left."""
    run = run.then()
    while run.now.wire or run.now.phase is not Phase.SCHEDULE:
        if run.pending is None:
            break
        agent = (cast or {}).get(run.pending.owner.partition(":")[0])
        run.extend(agent.pick(run, run.pending) if agent else run.pending.honest)
    return run


class TestTheNormalCase:
    @pytest.mark.parametrize(
        ("generals", "requests", "letters"), [(4, 1, 24), (4, 2, 48), (4, 3, 72), (7, 2, 168)]
    )
    def test_three_phases(self, generals: int, requests: int, letters: int) -> None:
        """For each request n-1 messages of the primary, (n-1)(n-1) prepares and n(n-1) commits."""
        run = Run(army(generals=generals, requests=requests)).finish_honestly()
        n = generals
        assert letters == requests * ((n - 1) + (n - 1) ** 2 + n * (n - 1)) == run.now.sent
        row = " ".join(f"r{k}" for k in range(1, requests + 1))
        assert set(run.now.decisions) == {row}
        assert held(run, "committed") == [row] * n
        assert {state.view for state in run.now.states} == {0}
        for name in ("agreement", "validity", "answered", "termination"):
            assert verdict(run, name).holds

    def test_numbers_are_executed_without_a_gap(self) -> None:
        assert executed(((1, "r2"), (3, "r1"))) == ("r2",)
        assert executed(((1, "null"), (2, "r1"), (3, "r1"), (4, "r2"))) == ("r1", "r2")
        assert executed(()) == ()

    def test_with_f_crashed_the_others_make_progress(self) -> None:
        run = happened(Run(army(Faults(crashes=1))), "crash 3").finish_honestly()
        assert run.now.decisions == ("r1 r2", "r1 r2", "r1 r2", None)
        assert verdict(run, "termination").holds


EQUIVOCATION = {
    (3, "view 0: number 1 is r1"): "view 0: number 1 is r2",
    **{(p, "view 0: number 2 is r2"): None for p in (1, 2, 3)},
}
MUTE_COMMITS = {(p, "view 0: commit r1 as 1"): None for p in (1, 2, 3)}


class TestAnEquivocatingPrimary:
    def test_only_one_of_the_two_requests_is_prepared(self) -> None:
        """The primary sends r1 as number 1 to R1 and R2, and r2 to R3. A backup counts its own prepare."""
        cast = {"traitor": Liar({**EQUIVOCATION, **MUTE_COMMITS})}
        run = quiet(Run(army(Faults((0,)))), cast)
        assert held(run, "prepared")[1:] == ["r1", "r1", "nothing"]
        assert held(run, "committed")[1:] == ["nothing"] * 3, "two commits are not 2f + 1"

    def test_it_commits_only_if_the_primary_says_commit_as_well(self) -> None:
        run = quiet(Run(army(Faults((0,)))), {"traitor": Liar(EQUIVOCATION)})
        assert held(run, "committed")[1:] == ["r1", "r1", "nothing"]
        assert verdict(run, "agreement").why == "the logs agree: 1 is r1"

    def test_the_next_view_brings_everyone_into_agreement(self) -> None:
        run = play(army(Faults((0,))), {"traitor": Liar(EQUIVOCATION)})
        assert run.now.decisions[1:] == ("r1 r2",) * 3
        assert held(run, "view")[1:] == ["1", "1", "1"]
        assert verdict(run, "termination").holds

    @pytest.mark.parametrize("told", list(product(("r1", "r2", None), repeat=3)))
    def test_every_equivocation_about_number_1(self, told: tuple[str | None, ...]) -> None:
        """All 27 cases, by a formula: a request is committed by those who got it, if at least two did.

        The primary sends commits for both requests to everybody. Within a view, more messages only make a
        replica do more. So a primary that sends less cannot make anybody commit anything else.
        """
        words: dict[tuple[int, str], str | None] = {(p, "view 0: number 2 is r2"): None for p in (1, 2, 3)}
        for backup, request in zip((1, 2, 3), told, strict=True):
            words[backup, "view 0: number 1 is r1"] = request and f"view 0: number 1 is {request}"
        unasked = [f"view 0: commit {r} as 1 to R{p}" for r in ("r1", "r2") for p in (1, 2, 3)]
        run = quiet(Run(army(Faults((0,)), views=1)), {"traitor": Liar(words, unasked)})
        expected = [request if request and told.count(request) >= 2 else "nothing" for request in told]
        assert held(run, "committed")[1:] == expected
        assert verdict(run, "agreement").holds

    def test_a_request_is_executed_once_however_often_it_is_numbered(self) -> None:
        twice = {(p, "view 0: number 2 is r2"): "view 0: number 2 is r1" for p in (1, 2, 3)}
        run = quiet(
            Run(army(Faults((0,)), views=1)), {"traitor": Liar(twice, ["view 0: commit r1 as 2 to R1"])}
        )
        assert held(run, "committed")[1:] == ["r1 r1", "r1 r1", "r1 r1"]
        assert run.now.decisions[1] is None, "r2 is still to come"
        assert "r2, but its client needs 2 matching replies" in verdict(run, "answered").why


class TestIgnoredMessages:
    """A backup R3 in view 0, message by message."""

    def heard(self, state: Replica, sender: int, payload: Any) -> tuple[Replica, tuple[Any, ...]]:
        built: Any = machine("pbft", generals=4)
        after, commands = built.step(3, state, Receive(Message(0, sender, 3, payload, 0)))
        return after, commands

    def test_a_second_request_for_one_number_is_ignored(self) -> None:
        """Only the primary's first message for a number counts. For another number, a further one does."""
        state, commands = self.heard(Replica(), 0, PrePrepare(0, 1, "r1"))
        assert commands == tuple(Send(p, Prepare(0, 1, "r1")) for p in (0, 1, 2))
        assert self.heard(state, 0, PrePrepare(0, 1, "r2")) == (state, ())
        assert self.heard(state, 0, PrePrepare(0, 1, "r1")) == (state, ())
        assert self.heard(state, 0, PrePrepare(0, 2, "r2"))[0].proposed == {(0, 1, "r1"), (0, 2, "r2")}

    @pytest.mark.parametrize(
        ("sender", "payload"),
        [
            (1, PrePrepare(0, 1, "r1")),
            (0, PrePrepare(1, 1, "r1")),
            (0, PrePrepare(0, 1, "r9")),
            (0, Prepare(0, 1, "r1")),
            (1, ViewChange(0, ())),
        ],
    )
    def test_unauthorised_messages_are_ignored(self, sender: int, payload: Any) -> None:
        """Only the primary of a view numbers requests, only those of clients; and nobody changes to view 0."""
        assert self.heard(Replica(), sender, payload) == (Replica(), ())

    def test_a_replica_asks_for_a_view_only_once(self) -> None:
        """A second report for the same view could contradict the first."""
        state, _ = self.heard(Replica(), 1, ViewChange(1, ((1, 0, "r1"),)))
        assert state.changes == {(1, 1, ((1, 0, "r1"),))}
        assert self.heard(state, 1, ViewChange(1, ())) == (state, ())

    def test_a_replica_that_leaves_a_view_announces_it_and_stops_working(self) -> None:
        built: Any = machine("pbft", generals=4, views=3)
        state, commands = built.step(3, Replica(prepared=frozenset({(0, 1, "r1")})), Timeout("view 0"))
        held = ((1, 0, "r1"),)
        assert commands == (*(Send(p, ViewChange(1, held)) for p in (0, 1, 2)), SetTimer("view 1"))
        assert (state.view, state.active, state.changes) == (1, False, {(1, 3, held)})
        assert built.step(3, state, Timeout("view 0")) == (state, ())
        last = Replica(view=2)
        assert built.step(3, last, Timeout("view 2")) == (last, ()), "there is no view to ask for"


class TestASilentPrimary:
    def test_a_timeout_leads_to_view_1_which_does_the_work(self) -> None:
        run = play(army(Faults((0,))), {"traitor": Silent()})
        assert held(run, "view")[1:] == ["1", "1", "1"]
        assert run.now.decisions[1:] == ("r1 r2",) * 3
        assert verdict(run, "answered").holds

    def test_f_plus_1_view_changes_make_the_others_follow(self) -> None:
        """R3's timer has not run out, but of two others who ask, at least one is loyal."""
        run = happened(Run(army(Faults(crashes=1))), "crash 0")
        run = happened(run, "timeout 1", "timeout 2")
        assert held(run, "view")[1:] == ["waits for 1", "waits for 1", "0"]
        run = quiet(run)
        assert held(run, "view")[1:] == ["1", "1", "1"]
        assert [entry.process for entry in run.journal if entry.kind == "timeout"] == [1, 2]

    def test_two_silent_primaries_in_a_row(self) -> None:
        run = play(army(Faults((0, 1)), generals=7, views=3), {"traitor": Silent()})
        assert held(run, "view")[2:] == ["2"] * 5
        assert run.now.decisions[2:] == ("r1 r2",) * 5

    def test_two_faulty_of_four_are_stuck_but_safe(self) -> None:
        run = play(army(Faults((0, 3)), views=4), {"traitor": Silent()})
        assert held(run, "committed")[1:3] == ["nothing", "nothing"]
        assert verdict(run, "agreement").why == "nobody has committed anything"
        assert verdict(run, "termination").why == "R1 and R2 have not executed every request"
        assert not verdict(run, "answered").holds

    def test_the_last_view_has_no_timer(self) -> None:
        run = play(army(Faults((0,)), views=1), {"traitor": Silent()})
        assert run.now.timers == ()
        assert run.over


def deliver_all(run: Run[Configuration], payload: Any, to: Sequence[int]) -> Run[Configuration]:
    """Deliver these messages from everybody to these receivers."""
    while True:
        options = [
            option
            for option, happening in enumerate(run.now.agenda[0])
            if hasattr(happening, "messages")
            and happening.messages[0].payload == payload
            and happening.messages[0].receiver in to
        ]
        if not options:
            return run
        run = run.then(options[0])
        while run.pending is not None and run.now.phase is not Phase.SCHEDULE:
            run.extend(run.pending.honest)


class TestViewChange:
    def test_what_one_replica_committed_is_proposed_again(self) -> None:
        """Only R2 commits r1 in view 0, and the three who change the view have not heard of it."""
        run = Run(army())
        run = deliver_all(run, PrePrepare(0, 1, "r1"), (1, 2, 3))
        run = deliver_all(run, Prepare(0, 1, "r1"), (0, 1, 2, 3))
        run = deliver_all(run, Commit(0, 1, "r1"), (2,))
        assert held(run, "committed") == ["nothing", "nothing", "r1", "nothing"]
        run = happened(run, "timeout 0", "timeout 1", "timeout 3")
        asked = ViewChange(1, ((1, 0, "r1"),))
        run = deliver_all(run, asked, (1,))
        word = next(m.payload for m in run.now.wire if type(m.payload) is NewView)
        assert word == NewView(1, ((0, asked.prepared), (1, asked.prepared), (3, asked.prepared)), ((1, "r1"),))
        assert {m.payload for m in run.now.wire} >= {PrePrepare(1, 2, "r2")}
        done = quiet(run)
        assert held(done, "committed") == ["r1 r2"] * 4
        assert held(done, "view") == ["1"] * 4

    def test_the_highest_view_wins_and_gaps_are_null(self) -> None:
        changes = [(0, ((3, 0, "r1"),)), (1, ((1, 0, "r2"), (3, 1, "r2"))), (2, ())]
        assert proposals(changes) == ((1, "r2"), (2, "null"), (3, "r2"))
        assert proposals([(0, ()), (1, ())]) == ()
        late, early = (0, ((1, 1, "r2"),)), (1, ((1, 0, "r1"),))
        assert proposals([late, early]) == proposals([early, late]) == ((1, "r2"),)

    def test_a_gap_is_filled_in_a_run(self) -> None:
        """The first primary numbers only r2, as 2. The next one puts null before it and r1 after it."""
        words = {(p, "view 0: number 1 is r1"): None for p in (1, 2, 3)}
        run = play(army(Faults((0,))), {"traitor": Liar(words)})
        assert held(run, "committed")[1:] == ["empty r2 r1"] * 3
        assert run.now.decisions[1:] == ("r2 r1",) * 3

    def test_a_new_view_that_omits_a_prepared_request_is_refused(self) -> None:
        built: Any = machine("pbft", generals=4)
        changes = ((0, ((1, 0, "r1"),)), (1, ()), (2, ()))
        state = Replica(view=1, active=False)

        def heard(word: NewView, sender: int = 1) -> Any:
            return built.step(3, state, Receive(Message(0, sender, 3, word, 0)))[0]

        assert heard(NewView(1, changes, ((1, "r1"),))).active
        assert heard(NewView(1, changes, ())) == state
        assert heard(NewView(1, changes, ((1, "r2"),))) == state
        assert heard(NewView(1, changes[:2], ((1, "r1"),))) == state, "two are too few"
        assert heard(NewView(1, changes, ((1, "r1"),)), sender=2) == state, "he is not its primary"

    def test_a_second_new_view_message_is_ignored(self) -> None:
        """It is based on other reports and would be valid too, but the replica has already entered the view."""
        built: Any = machine("pbft", generals=4)
        full = NewView(1, ((0, ((1, 0, "r1"),)), (1, ()), (2, ())), ((1, "r1"),))
        bare = NewView(1, ((0, ()), (1, ()), (2, ())), ())
        state = built.step(3, Replica(), Receive(Message(0, 1, 3, full, 0)))[0]
        assert (state.view, state.active) == (1, True)
        assert built.step(3, state, Receive(Message(0, 1, 3, bare, 0))) == (state, ())
        other = built.step(3, Replica(), Receive(Message(0, 1, 3, bare, 0)))[0]
        numbered = built.step(3, other, Receive(Message(0, 1, 3, PrePrepare(1, 1, "r2"), 0)))[0]
        assert built.step(3, numbered, Receive(Message(0, 1, 3, full, 0))) == (numbered, ())
        assert built.step(3, Replica(view=2), Receive(Message(0, 1, 3, full, 0))) == (Replica(view=2), ())

    def test_a_new_view_overrides_its_primarys_earlier_assignments(self) -> None:
        """Assignments for other numbers and other views are kept."""
        built: Any = machine("pbft", generals=4, views=3, requests=3)
        early = {(0, 1, "r2"), (1, 1, "r2"), (1, 2, "r3"), (2, 1, "r2"), (2, 2, "r1")}
        word = NewView(1, ((0, ((1, 0, "r1"),)), (1, ()), (2, ())), ((1, "r1"),))
        state, _ = built.step(3, Replica(proposed=frozenset(early)), Receive(Message(0, 1, 3, word, 0)))
        assert state.proposed == early - {(1, 1, "r2")} | {(1, 1, "r1")}

    def test_a_new_primary_sends_to_the_others_and_not_itself(self) -> None:
        built: Any = machine("pbft", generals=4)
        asked = frozenset({(1, 0, ((1, 0, "r1"),)), (1, 2, ())})
        waiting = Replica(view=1, active=False, changes=asked)
        last = Receive(Message(0, 3, 1, ViewChange(1, ()), 0))
        state, commands = built.step(1, waiting, last)
        word = NewView(1, ((0, ((1, 0, "r1"),)), (2, ()), (3, ())), ((1, "r1"),))
        rest = PrePrepare(1, 2, "r2")
        assert commands == tuple(Send(p, payload) for payload in (word, rest) for p in (0, 2, 3))
        assert (state.active, state.proposed) == (True, {(1, 1, "r1"), (1, 2, "r2")})

    def test_one_view_change_makes_nobody_follow(self) -> None:
        """It may be the traitor."""
        run = quiet(happened(Run(army(views=3)), "timeout 3"))
        assert held(run, "view") == ["0", "0", "0", "waits for 1"]
        assert held(run, "committed") == ["r1 r2"] * 3 + ["nothing"]
        assert verdict(run, "termination").why == "R3 has not executed every request"
        assert verdict(run, "answered").holds

    def test_two_view_changes_make_others_follow_to_the_earliest_view(self) -> None:
        """Several requests of one replica count as one, for the last view that it asked for."""
        built: Any = machine("pbft", generals=4, views=5)

        def after(*asked: tuple[int, int]) -> int:
            state = Replica(view=1)
            for sender, view in asked:
                state, _ = built.step(3, state, Receive(Message(0, sender, 3, ViewChange(view, ()), 0)))
            return int(state.view)

        assert after((0, 2), (0, 4)) == 1
        assert after((0, 4), (1, 3)) == after((1, 3), (0, 4)) == 3
        assert after((0, 2), (0, 4), (1, 3)) == 3
        assert after((0, 3), (1, 1)) == 1, "view 1 is no later view"

    def test_a_replica_that_follows_sets_a_timer_while_it_has_work(self) -> None:
        built: Any = machine("pbft", generals=4, views=3)
        word = Receive(Message(0, 1, 3, NewView(1, ((0, ()), (1, ()), (2, ())), ()), 0))
        assert built.step(3, Replica(), word)[1] == (SetTimer("view 1"),)
        assert built.step(3, Replica(view=1, active=False), word)[1] == (), "he set it when he asked"
        assert built.step(3, Replica(committed=((1, "r1"), (2, "r2"))), word)[1] == ()
        late = Receive(Message(0, 2, 3, NewView(2, ((0, ()), (1, ()), (2, ())), ()), 0))
        assert built.step(3, Replica(), late)[1] == (), "there is no view after it"

    def test_messages_for_the_next_view_are_buffered(self) -> None:
        """A prepare of view 1 overtakes the new primary's message."""
        run = happened(Run(army(Faults(crashes=1))), "crash 0", "timeout 1", "timeout 2", "timeout 3")
        run = deliver_all(run, ViewChange(1, ()), (1,))
        word = next(m.payload for m in run.now.wire if type(m.payload) is NewView)
        run = deliver_all(run, word, (2,))
        run = deliver_all(run, PrePrepare(1, 1, "r1"), (2, 3))
        run = deliver_all(run, Prepare(1, 1, "r1"), (3,))
        assert held(run, "view")[3] == "waits for 1"
        run = deliver_all(run, word, (3,))
        assert held(run, "prepared")[3] == "r1"

    def test_a_replica_prepares_nothing_in_a_view_that_it_left(self) -> None:
        run = happened(Run(army()), "timeout 3")
        run = deliver_all(run, PrePrepare(0, 1, "r1"), (3,))
        state: Any = run.now.states[3]
        assert state.proposed == frozenset()


def broken(run: Run[Configuration]) -> str:
    found = verdict(run, "agreement")
    assert not found.holds
    return found.why


class TestOneTooMany:
    def test_two_traitors_of_four_make_two_replicas_commit_differently(self) -> None:
        """R0 and R1 equivocate between R2 and R3."""
        table = {
            (3, f"view 0: {honest}"): f"view 0: {lie}"
            for honest, lie in (
                ("number 1 is r1", "number 1 is r2"),
                ("prepare r1 as 1", "prepare r2 as 1"),
                ("commit r1 as 1", "commit r2 as 1"),
            )
        }
        run = quiet(Run(army(Faults((0, 1)))), {"traitor": Liar(table)})
        assert broken(run) == "R2 committed r1 as 1, R3 committed r2"
        assert verdict(run, "validity").holds

    def test_a_quorum_too_small_breaks_with_a_single_traitor(self) -> None:
        """With f prepares and f + 1 commits, two quorums need not share a loyal replica."""
        table = {
            (2, "view 0: number 1 is r1"): "view 0: number 1 is r2",
            (2, "view 0: commit r1 as 1"): "view 0: commit r2 as 1",
        }
        run = quiet(Run(army(Faults((0,)), mutant="small-quorum")), {"traitor": Liar(table)})
        assert broken(run) == "R1 committed r1 as 1, R2 committed r2"
        kept = quiet(Run(army(Faults((0,)))), {"traitor": Liar(table)})
        assert verdict(kept, "agreement").holds

    @pytest.mark.parametrize("mutant", ["none", "forget-prepared"])
    def test_a_view_change_must_carry_what_was_prepared(self, mutant: str) -> None:
        """R0 numbers r2 first, and only R2 commits it. If nobody reports it, R1 numbers r1 first."""
        swapped = {(p, "view 0: number 1 is r1"): "view 0: number 1 is r2" for p in (1, 2, 3)}
        cast = {"traitor": Liar(swapped, ["view 0: commit r2 as 1 to R2"])}
        run = Run(army(Faults((0,)), mutant=mutant))
        while run.now.phase is not Phase.SCHEDULE:
            assert run.pending is not None
            run.extend(cast["traitor"].pick(run, run.pending))
        run = deliver_all(run, PrePrepare(0, 1, "r2"), (1, 2, 3))
        run = deliver_all(run, Prepare(0, 1, "r2"), (1, 2, 3))
        run = deliver_all(run, Commit(0, 1, "r2"), (2,))
        assert held(run, "committed")[1:] == ["nothing", "r2", "nothing"]
        run = quiet(happened(run, "timeout 1", "timeout 3", "timeout 2"))
        if mutant == "none":
            assert held(run, "committed")[1:] == ["r2 r1"] * 3
        else:
            assert broken(run) == "R1 committed r1 as 1, R2 committed r2"


class TestEverySchedule:
    @pytest.mark.soak
    @pytest.mark.parametrize(("told", "states"), [(("r1", "r1", "r1"), 4687), soak(("r1", "r1", "r2"), 2326)])
    def test_what_is_committed_is_carried_into_the_next_view(
        self, told: tuple[str, str, str], states: int
    ) -> None:
        """PBFT's theorem for n = 4 and one number, over all orders of messages and all timeouts."""
        result = first_view(told, "none")
        assert result.found is None
        assert result.states == states

    @pytest.mark.soak
    def test_forgetful_view_changes_lose_it(self) -> None:
        result = first_view(("r1", "r1", "r1"), "forget-prepared")
        assert result.found is not None
        states: Any = result.found.now.states
        assert [state.committed for state in states[1:]].count(((1, "r1"),)) == 1


class TestRandomSchedules:
    @settings(max_examples=scaled(25), deadline=None, derandomize=True)
    @given(st.integers(0, 10**6), st.integers(0, 3), st.sampled_from([1, 2, 3]), st.booleans())
    def test_one_traitor_of_four_never_breaks_agreement(
        self, seed: int, traitor: int, views: int, fair: bool
    ) -> None:
        model = army(Faults((traitor,), fair=12 if fair else None), views=views)
        run = play(model, {"traitor": Chatter(seed), "scheduler": Seeded(seed)})
        assert verdict(run, "agreement").holds, broken(run)
        assert verdict(run, "validity").holds

    @pytest.mark.soak
    @settings(max_examples=scaled(3), deadline=None, derandomize=True)
    @given(st.integers(0, 10**6), st.sampled_from([(0, 1), (0, 4), (1, 5)]))
    def test_two_traitors_of_seven_never_break_agreement(self, seed: int, traitors: tuple[int, ...]) -> None:
        model = army(Faults(traitors), generals=7, requests=2)
        run = play(model, {"traitor": Chatter(seed), "scheduler": Seeded(seed)})
        assert verdict(run, "agreement").holds, broken(run)

    @settings(max_examples=scaled(20), deadline=None, derandomize=True)
    @given(st.integers(0, 10**6))
    def test_a_crash_and_early_timeouts_never_break_agreement(self, seed: int) -> None:
        dice = Seeded(seed)
        run = play(army(Faults(crashes=1), views=3), {"scheduler": dice})
        assert verdict(run, "agreement").holds
        assert verdict(run, "validity").holds

    def test_random_runs_break_agreement_with_two_traitors_of_four(self) -> None:
        """The same random runs do find violations if there is one traitor too many."""
        assert any(
            not verdict(
                play(army(Faults((0, 1)), views=1), {"traitor": Chatter(seed), "scheduler": Seeded(seed)}),
                "agreement",
            ).holds
            for seed in range(200)
        )


class TestDisplay:
    def test_message_texts_and_state_facts(self) -> None:
        built = machine("pbft", generals=4)
        assert isinstance(built, Pbft)
        assert [
            built.words(each)
            for each in (
                PrePrepare(0, 1, "r1"),
                Prepare(0, 1, "r1"),
                Commit(1, 2, "r2"),
                ViewChange(1, ()),
                ViewChange(1, ((1, 0, "r1"),)),
                ViewChange(2, ((1, 0, "r1"), (2, 1, "null"))),
                NewView(1, ((0, ()), (1, ()), (2, ())), ()),
                NewView(1, ((0, ()), (1, ()), (2, ())), ((1, "null"), (2, "r2"))),
            )
        ] == [
            "view 0: number 1 is r1",
            "view 0: prepare r1 as 1",
            "view 1: commit r2 as 2",
            "change to view 1, nothing prepared",
            "change to view 1, prepared r1 as 1 in view 0",
            "change to view 2, prepared r1 as 1 in view 0, null as 2 in view 1",
            "new view 1 by R0, R1, R2: nothing to repeat",
            "new view 1 by R0, R1, R2: number 1 is null, number 2 is r2",
        ]
        assert built.facts(0, Replica()) == (("view", "0"), ("prepared", "nothing"), ("committed", "nothing"))
        assert requests_text({1: "null", 3: "r2"}) == "empty - r2"
        built.names = ("Anna", "Bruno", "Dora", "Emil")
        begins = NewView(1, ((0, ()), (1, ()), (2, ())), ((1, "null"),))
        assert built.words(begins) == "new view 1 by Anna, Bruno, Dora: number 1 is null"
        assert [
            built.message_effect(each) for each in (begins, ViewChange(1, ()), Prepare(1, 1, "null"), "?")
        ] == [
            "begins view 1, as Anna, Bruno and Dora asked",
            "asks for view 1, which Bruno leads",
            "confirms what its sender was told: number 1 stays empty",
            "",
        ]
        assert built.decision_text("r1 r2") == "executes r1, then r2"
        assert built.decision_text("r2", plural=True) == "execute r2"
        assert built.verdicts == ("r1 r2", "r2 r1")
        assert built.rounds == 0
        assert [built.primary(v) for v in range(5)] == [0, 1, 2, 3, 0]

    def test_the_messages_that_a_traitor_can_inject(self) -> None:
        """Whatever it has received, it speaks only in its own name, and says each thing once."""
        built = machine("pbft", generals=4)
        sayings = built.injectable_messages(0)
        assert len(sayings) == len(set(sayings)) == 3 * (2 * 2 * 2 * 2 + 1)
        assert (1, PrePrepare(0, 1, "r2")) in sayings
        assert (1, Prepare(1, 1, "r2")) in sayings
        assert not any(type(payload) is Prepare and payload.view == 0 for _, payload in sayings)
        assert all(receiver != 0 for receiver, _ in sayings)

    def test_the_primary_of_a_view_numbers_and_the_others_prepare(self) -> None:
        """Primaries repeat: view 5 has R1 again."""
        for replica in range(4):
            sayings = machine("pbft", generals=4, views=6).injectable_messages(replica)
            for kind, views in (
                (PrePrepare, {v for v in range(6) if v % 4 == replica}),
                (Prepare, {v for v in range(6) if v % 4 != replica}),
            ):
                assert {said.view for _, said in sayings if type(said) is kind} == views

    def test_the_messages_that_a_traitor_can_substitute(self) -> None:
        built = machine("pbft", generals=4)
        hidden = ViewChange(1, ())
        assert built.forgeries(1, ViewChange(1, ((1, 0, "r1"),)), 2) == (
            ViewChange(1, ((1, 0, "r1"),)), hidden, None
        )  # fmt: skip
        assert built.forgeries(1, hidden, 2) == (hidden, None)
        word = NewView(1, ((0, ()), (1, ((1, 0, "r1"),)), (2, ())), ((1, "r1"),))
        bare = NewView(1, ((0, ()), (1, ()), (2, ())), ())
        false = NewView(1, word.changes, ())
        assert built.forgeries(1, word, 2) == (word, bare, false, None)
        assert built.forgeries(0, Prepare(0, 1, "null"), 2)[0] == Prepare(0, 1, "null")

    def test_a_false_new_view_can_hide_only_the_traitors_own_report(self) -> None:
        """It can hide only its own report, or leave out one proposal."""
        built = machine("pbft", generals=4)
        both = ((1, 0, "r1"), (2, 0, "r2"))
        word = NewView(1, ((0, both[:1]), (1, both), (2, ())), ((1, "r1"), (2, "r2")))
        bare = NewView(1, ((0, both[:1]), (1, ()), (2, ())), ((1, "r1"),))
        false = NewView(1, word.changes, ((1, "r1"),))
        assert built.forgeries(1, word, 2) == (word, bare, false, None)

    def test_impossible_configurations_are_refused(self) -> None:
        with pytest.raises(InvalidParameters, match="2 faults need 7 replicas, not 4"):
            machine("pbft", generals=4, faults=2)
        with pytest.raises(InvalidParameters, match="no mutant “deaf”"):
            machine("pbft", generals=4, mutant="deaf")
        sizes = {n: machine("pbft", generals=n).quorum for n in range(4, 11)}
        assert sizes == {4: 3, 5: 4, 6: 4, 7: 5, 8: 6, 9: 6, 10: 7}

    def test_the_report(self) -> None:
        run = play(army(Faults((0,))), {"traitor": Silent()})
        model: Any = run.model
        both = {"1": "r1", "2": "r2"}
        assert model.machine.report(model, run.now) == {
            "views": {"1": 1, "2": 1, "3": 1},
            "committed": {"1": both, "2": both, "3": both},
        }
        assert model.machine.reported() == tuple(p.name for p in model.machine.properties() if p.promised)


class TestProperties:
    """The four properties, judged on states that were constructed directly."""

    def judged(
        self, name: str, *committed: str, faults: Faults | None = None, crashed: tuple[int, ...] = ()
    ) -> PropertyVerdict:
        """Each text lists what one replica has committed from number 1 on; "." means nothing."""
        model = army(faults)
        states = tuple(
            Replica(committed=tuple(enumerate(word.replace(".", "").split(), 1))) for word in committed
        )
        now = replace(model.initial(), states=states, crashed=crashed)
        return find_property(model, name).judge(model, now)

    def test_agreement(self) -> None:
        assert self.judged("agreement", ".", "r1", "r1 r2", ".") == PropertyVerdict(
            True, "the logs agree: 1 is r1 and 2 is r2"
        )
        parted = PropertyVerdict(False, "R1 committed r1 as 1, R2 committed r2")
        assert self.judged("agreement", ".", "r1", "r2", ".") == parted
        assert self.judged("agreement", ".", "r1", "r2", ".", faults=Faults(crashes=1), crashed=(2,)) == parted
        assert self.judged("agreement", ".", "r1", "r2", ".", faults=Faults((2,))).holds, "a traitor's word"

    def test_validity(self) -> None:
        assert self.judged("validity", "r9", ".", ".", ".") == PropertyVerdict(
            False, "R0 executed r9, which no client asked for"
        )
        assert self.judged("validity", "r1 null r2 r1", ".", ".", ".") == PropertyVerdict(
            True, "only client requests were executed, once each"
        )

    def test_a_client_needs_f_plus_1_replies(self) -> None:
        """This is one reply more than there can be traitors."""
        waits = "but its client needs 2 matching replies"
        assert self.judged("answered", *["."] * 4) == PropertyVerdict(
            False, f"no loyal replica executed r1, {waits}"
        )
        assert self.judged("answered", "r1 r2", "r2", ".", ".") == PropertyVerdict(
            False, f"only R0 executed r1, {waits}"
        )
        assert self.judged("answered", "r1 r2", "r1", ".", ".") == PropertyVerdict(
            False, f"only R0 executed r2, {waits}"
        )
        assert self.judged("answered", "r1 r2", "r1 r2", ".", ".") == PropertyVerdict(
            True, "at least 2 loyal replicas executed each request"
        )
        assert not self.judged("answered", "r1 r2", "r1 r2", ".", ".", faults=Faults((0,))).holds

    def test_termination(self) -> None:
        done = "r1 r2"
        assert self.judged("termination", done, done, "r1", done) == PropertyVerdict(
            False, "R2 has not executed every request"
        )
        assert self.judged("termination", done, done, "r1", ".") == PropertyVerdict(
            False, "R2 and R3 have not executed every request"
        )
        excused = self.judged("termination", done, done, done, "r1", faults=Faults(crashes=1), crashed=(3,))
        assert excused == PropertyVerdict(True, "every loyal replica executed every request")


class TestParameters:
    def test_bounds_and_defaults(self) -> None:
        assert bounds("pbft") == {
            "generals": (4, 10, None),
            "faults": (0, 3, None),
            "requests": (1, 3, 2),
            "views": (1, 6, 2),
            "mutant": (None, None, "none"),
        }
        assert differing("pbft") == []
        assert required("pbft") == ("generals",)
        assert taken("pbft") == ("traitors", "crashes", "fair", "seed", "rules")
