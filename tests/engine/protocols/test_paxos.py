"""Single-decree Paxos: all schedules of two ballots, each broken rule, competing proposers, and restarts."""

from collections import Counter
from collections.abc import Hashable, Iterator
from dataclasses import replace
from itertools import combinations
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Seeded
from engine.model.configuration import Configuration
from engine.model.events import Message, Receive, Restart, Start
from engine.model.faults import Faults
from engine.model.orders import ATTACK, RETREAT
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.protocol_spec import InvalidParameters
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.model.verdict import PropertyVerdict
from engine.protocols import PROTOCOLS, machine
from engine.protocols.paxos.machine import MUTANTS, RETRY_TIMER, Paxos
from engine.protocols.paxos.messages import (
    Accept,
    Accepted,
    Acceptor,
    Prepare,
    Promise,
    Proposer,
    chosen,
    normalize_ballots,
)
from tests.engine.schedules import Survey, delivered, happened, survey
from tests.engine.tables import bounds, differing, required, taken
from tests.soak import scaled, soak

TWO = (ATTACK, RETREAT)


def paxos(
    inputs: tuple[str, ...] = TWO, faults: Faults | None = None, **parameters: Any
) -> tuple[Asynchronous, Paxos]:
    built = machine("paxos", proposers=len(inputs), **parameters)
    assert isinstance(built, Paxos)
    return Asynchronous(built, (*inputs, *(None for _ in built.acceptors)), faults), built


def matters(built: Paxos, now: Configuration, message: Message) -> bool:
    """Whether a message can still affect what is chosen.

    `accepted` only reports to proposers. A message that a process ignores now is ignored forever, since ballots
    and promises only grow. The mutants for which this is wrong are not searched this way.
    """
    if type(message.payload) is Accepted:
        return False
    state = now.states[message.receiver]
    return built.step(message.receiver, state, Receive(message)) != (state, ())


def essence(built: Paxos, now: Configuration) -> Hashable:
    """A key for merging: the states, and the relevant messages, with everything about each acceptor sorted.

    Acceptors are interchangeable, since nothing depends on their numbers.
    """
    proposers: list[Any] = [now.states[p] for p in built.proposers]
    road: dict[int, list[str]] = {a: [] for a in built.acceptors}
    for message in now.wire:
        if matters(built, now, message):
            acceptor = max(message.sender, message.receiver)
            road[acceptor].append(f"{min(message.sender, message.receiver)} {message.payload}")
    bundles = [
        (
            repr(now.states[a]),
            sorted(road[a]),
            [[row[1:] for row in state.promises if row[0] == a] for state in proposers],
            a in now.crashed,
        )
        for a in built.acceptors
    ]
    bare = tuple(replace(state, promises=(), votes=()) for state in proposers)
    return repr(sorted(bundles)), bare, frozenset(now.timers), now.restarts


def walked(
    names: tuple[str, ...], inputs: tuple[str, ...] = TWO, faults: Faults | None = None, **parameters: Any
) -> Survey:
    """Search all schedules for one that violates one of these properties."""
    model, built = paxos(inputs, faults, **parameters)
    rules = [find_property(model, name) for name in names]
    return survey(
        model,
        lambda now: not all(rule.judge(model, now).holds for rule in rules),
        merge=lambda now: essence(built, now),
        heed=lambda now, message: matters(built, now, message),
    )


def why(run: Run[Configuration] | None, name: str = "agreement") -> str:
    assert run is not None
    model: Any = run.model
    verdict = find_property(model, name).judge(model, run.now)
    assert verdict.holds is False
    return verdict.why


class TestTwoBallots:
    def test_no_schedule_violates_safety(self) -> None:
        """Every order of delivery.

        This includes losses and crashes of acceptors, as messages that never arrive.
        """
        result = walked(("agreement", "validity", "promises-kept", "proposals-safe"), ballots=1)
        assert result.found is None
        assert (result.states, result.transitions) == (500, 1581), (
            "acceptors interchanged; 2,608 and 8,052 else"
        )

    @pytest.mark.soak
    def test_the_reachable_logs_match_the_paper(self) -> None:
        """A second model of the paper, with sets of messages that are never consumed, reaches the same logs."""
        model, built = paxos(ballots=1)
        logs: set[tuple[tuple[tuple[int, str], ...], ...]] = set()

        def note(now: Configuration) -> bool:
            states: Any = now.states
            logs.add(tuple(sorted(states[a].log for a in built.acceptors)))
            return False

        survey(model, note, merge=lambda now: essence(built, now), heed=lambda n, m: matters(built, n, m))
        paper = papers_logs({1: ATTACK, 2: RETREAT}, 3)
        assert logs == {tuple(sorted(each)) for each in paper}
        assert any(((2, ATTACK),) in each for each in logs), "the second takes up what the first began"

    def test_without_losses_some_proposer_learns(self) -> None:
        model, _ = paxos(ballots=1)
        run = Run(model).finish_honestly()
        assert run.now.decisions[:2] in ((ATTACK, None), (None, RETREAT), (ATTACK, ATTACK), (None, ATTACK))
        assert chosen(run.now, range(2, 5), 2)


def papers_logs(own: dict[int, str], acceptors: int) -> set[tuple[tuple[tuple[int, str], ...], ...]]:
    """The logs that ballots with these values can lead to, by phases 1b, 2a and 2b in any order."""
    start: Any = (((0, ()),) * acceptors, frozenset(), frozenset())
    seen, pending = {start}, [start]
    majority = acceptors // 2 + 1

    def moves(state: Any) -> Iterator[Any]:
        voters, promises, proposed = state
        for b in own:
            for a, (bound, log) in enumerate(voters):
                if b > bound:
                    after = (*voters[:a], (b, log), *voters[a + 1 :])
                    yield after, promises | {(b, a, max(log, default=()))}, proposed
                for ballot, value in proposed:
                    if ballot == b >= bound and (b, value) not in log:
                        yield (*voters[:a], (b, (*log, (b, value))), *voters[a + 1 :]), promises, proposed
            if all(ballot != b for ballot, _ in proposed):
                told = [(a, last) for ballot, a, last in promises if ballot == b]
                for quorum in combinations(told, majority):
                    last = max((last for _, last in quorum), default=())
                    yield voters, promises, proposed | {(b, last[1] if last else own[b])}

    while pending:
        for after in moves(pending.pop()):
            if after not in seen:
                seen.add(after)
                pending.append(after)
    return {tuple(log for _, log in voters) for voters, _, _ in seen}


class TestMutants:
    @pytest.mark.soak
    @pytest.mark.parametrize(
        ("mutant", "steps"), [("ignore-accepted", 12), ("accept-below-promise", 12), ("small-quorum", 8)]
    )
    def test_the_shortest_schedule_that_chooses_two_values(self, mutant: str, steps: int) -> None:
        found = walked(("agreement",), ballots=1, mutant=mutant).found
        assert found is not None
        assert found.now.steps == steps
        assert why(found) == "ATTACK is chosen in ballot 1, RETREAT in ballot 2"

    @pytest.mark.soak
    def test_one_proposer_with_a_quorum_of_one(self) -> None:
        """The fifth fallacy: only P2 has another configuration."""
        found = walked(("agreement",), ballots=1, quorum=(2, 1)).found
        assert found is not None
        assert found.now.steps == 10
        assert why(found) == "ATTACK is chosen in ballot 1, RETREAT in ballot 2"

    @pytest.mark.soak
    def test_one_acceptor_that_breaks_its_promise_is_enough(self) -> None:
        found = walked(("agreement",), ballots=1, mutant="accept-below-promise", mutants=(3,)).found
        assert found is not None
        assert found.now.steps == 12

    @pytest.mark.soak
    @pytest.mark.parametrize(
        ("mutant", "mutants", "broken"),
        [
            ("ignore-accepted", (1,), "proposals-safe"),
            soak("small-quorum", (1,), "proposals-safe"),
            ("accept-below-promise", (2,), "promises-kept"),
        ],
    )
    def test_the_first_property_that_each_mutant_violates(
        self, mutant: str, mutants: tuple[int], broken: str
    ) -> None:
        found = walked((broken,), ballots=1, mutant=mutant, mutants=mutants).found
        assert (
            why(found, broken)
            == {
                "proposals-safe": "no majority allows RETREAT to be proposed at 2",
                "promises-kept": "A1 promised 2 and then accepted ATTACK at 1",
            }[broken]
        )
        assert found is not None
        assert found.now.steps < 12
        model: Any = found.model
        assert find_property(model, "agreement").judge(model, found.now).holds, "nothing is chosen twice yet"

    @pytest.mark.soak
    def test_a_mutant_in_the_wrong_place_is_harmless(self) -> None:
        """P1 ignores what was accepted, but has the lower ballot."""
        assert walked(("agreement",), ballots=1, mutant="ignore-accepted", mutants=(0,)).found is None

    def test_answering_an_outdated_prepare_keeps_the_promise(self) -> None:
        """P1 gets its answers, but not A2's vote (Lamport 2001, section 2.2)."""
        run = Run(paxos(ballots=1, mutant="promise-below-promise")[0])
        run = prepared(run, "P2", 2, ("A2", "A3"))
        run = accepted(run, "P2", 2, RETREAT, ("A2", "A3"))
        run = prepared(run, "P1", 1, ("A1", "A2"))
        states: Any = accepted(run, "P1", 1, ATTACK, ("A1", "A2")).now.states
        assert [state.accepted for state in states[2:]] == [(1, ATTACK), (2, RETREAT), (2, RETREAT)]

    def test_lowering_a_promise(self) -> None:
        """A2 promises 2 to one proposer, then 1 to the other, so that both can go on."""
        run = Run(paxos(ballots=1, mutant="lower-promise", mutants=(3,))[0])
        run = prepared(run, "P2", 2, ("A2", "A3"))
        run = prepared(run, "P1", 1, ("A1", "A2"))
        run = accepted(run, "P1", 1, ATTACK, ("A1", "A2"))
        run = accepted(run, "P2", 2, RETREAT, ("A2", "A3"))
        assert why(run) == "ATTACK is chosen in ballot 1, RETREAT in ballot 2"
        assert run.now.steps == 12

    def test_the_lowest_accepted_instead_of_the_highest(self) -> None:
        """Three ballots: the third hears of two values, and adopts the one that was not chosen."""
        run = Run(paxos(ballots=(2, 1), mutant="lowest-accepted")[0])
        run = prepared(run, "P1", 1, ("A1", "A2"))
        run = accepted(run, "P1", 1, ATTACK, ("A1",))
        run = prepared(run, "P2", 2, ("A2", "A3"))
        run = accepted(run, "P2", 2, RETREAT, ("A2", "A3"))
        run = happened(run, "timeout 0")
        run = prepared(run, "P1", 3, ("A1", "A2"))
        run = accepted(run, "P1", 3, ATTACK, ("A1", "A2"))
        assert why(run) == "ATTACK is chosen in ballot 3, RETREAT in ballot 2"
        assert why(run, "proposals-safe") == "no majority allows ATTACK to be proposed at 3"

    def test_an_acceptor_without_stable_storage(self) -> None:
        """A2 has accepted ATTACK, forgets it in a crash, and makes a new promise to P2."""
        run = Run(paxos(ballots=(1, 2), mutant="forget-at-restart", faults=Faults(crashes=1, restarts=1))[0])
        run = accepted(prepared(run, "P1", 1, ("A1", "A2")), "P1", 1, ATTACK, ("A1", "A2"))
        run = happened(run, "crash 3", "restart 3")
        assert run.now.states[3] == Acceptor(log=((1, ATTACK),), sworn=1), "what it did is done"
        run = happened(run, "timeout 1")
        run = accepted(prepared(run, "P2", 4, ("A2", "A3")), "P2", 4, RETREAT, ("A2", "A3"))
        assert why(run) == "ATTACK is chosen in ballot 1, RETREAT in ballot 4"
        assert why(run, "promises-kept") == "A2 promised 4 and did not say that it had accepted ATTACK at 1"

    def test_a_broken_promise_counts_even_if_nobody_relies_on_it(self) -> None:
        """P2 gives up ballot 2 before A1, who promised it, accepts ballot 1; or A1 forgets the promise."""
        model = paxos(ballots=(1, 2), mutant="accept-below-promise")[0]
        run = prepared(Run(model), "P1", 1, ("A1", "A2"))
        run = delivered(run, "P2", "A1", "prepare 2")
        run = delivered(happened(run, "timeout 1"), "P1", "A1", "accept ATTACK at 1")
        assert why(run, "promises-kept") == "A1 promised 2 and then accepted ATTACK at 1"
        model = paxos(ballots=1, mutant="forget-at-restart", faults=Faults(crashes=1, restarts=1))[0]
        run = delivered(Run(model), "P2", "A1", "prepare 2")
        run = happened(run, "crash 2", "restart 2")
        run = prepared(run, "P1", 1, ("A2", "A3"))
        run = delivered(run, "P1", "A1", "accept ATTACK at 1")
        assert why(run, "promises-kept") == "A1 promised 2 and then accepted ATTACK at 1"

    @pytest.mark.soak
    @pytest.mark.parametrize("mutant", ["lowest-accepted", soak("forget-at-restart")])
    def test_some_mutants_need_a_crash_or_a_third_ballot(self, mutant: str) -> None:
        """With one accepted value, the highest is also the lowest. Without a crash, nobody forgets."""
        assert walked(("agreement",), ballots=1, mutant=mutant).found is None


def prepared(run: Run[Any], proposer: str, ballot: int, by: tuple[str, ...]) -> Run[Any]:
    """Phase 1 with these acceptors, until their promises have arrived."""
    for name in by:
        run = delivered(run, proposer, name, f"prepare {ballot}")
    model: Any = run.model
    for name in by:
        promise = next(
            m.payload for m in run.now.wire
            if type(m.payload) is Promise and m.payload.ballot == ballot and model.name(m.sender) == name
        )  # fmt: skip
        run = delivered(run, name, proposer, model.machine.words(promise))
    return run


def accepted(run: Run[Any], proposer: str, ballot: int, value: str, by: tuple[str, ...]) -> Run[Any]:
    """Deliver the proposal of phase 2 to these acceptors."""
    for name in by:
        run = delivered(run, proposer, name, f"accept {value.upper()} at {ballot}")
    return run


class TestTheDuel:
    def test_two_proposers_can_block_each_other_forever(self) -> None:
        """Each proposer asks for promises before the other's proposal arrives. Every message is delivered.

        After both have had their turn, the state is the same with ballots higher by two. So the schedule can be
        repeated as long as there are ballots left.
        """
        run = Run(paxos(ballots=20)[0])
        everybody = ("A1", "A2", "A3")
        run = prepared(run, "P1", 1, everybody)
        patterns = []
        for k in range(9):
            low, high = 2 * k + 1, 2 * k + 2
            run = prepared(run, "P2", high, everybody)
            run = accepted(run, "P1", low, ATTACK, everybody)
            run = happened(run, "timeout 0")
            run = prepared(run, "P1", high + 1, everybody)
            run = accepted(run, "P2", high, RETREAT, everybody)
            run = happened(run, "timeout 1")
            patterns.append(normalize_ballots(run.now, 2))
            assert all(m.payload.ballot > high for m in run.now.wire), "nothing old is left on the road"
        assert len(set(patterns)) == 1
        assert run.now.decisions == (None,) * 5
        assert chosen(run.now, range(2, 5), 2) == []
        last: Any = run.now.states
        assert all(not state.log for state in last[2:])

    def test_a_pattern_preserves_differences(self) -> None:
        model, built = paxos(ballots=3)
        rested = Run(model)
        one = prepared(rested, "P1", 1, ("A1", "A2"))
        assert len({normalize_ballots(run.now, 2) for run in (rested, one, happened(one, "timeout 0"))}) == 3
        both = happened(rested, "timeout 0", "timeout 1")
        assert normalize_ballots(both.now, 2) != normalize_ballots(rested.now, 2), (
            "the old letters are still on the road"
        )
        older: Any = rested.now
        shifted = replace(
            older,
            states=tuple(
                replace(state, opened=state.opened + 4, ballot=state.ballot + 8)
                if isinstance(state, Proposer)
                else state
                for state in older.states
            ),
            wire=tuple(replace(m, payload=Prepare(m.payload.ballot + 8)) for m in older.wire),
        )
        assert normalize_ballots(shifted, 2) == normalize_ballots(older, 2)
        assert built.ballots_of == (3, 3)

    def test_a_pattern_ignores_a_uniform_ballot_shift(self) -> None:
        """With all ballots shifted by two rounds the pattern is the same; with all but one it is not."""
        run = prepared(Run(paxos(ballots=9)[0]), "P1", 1, ("A1", "A2"))
        run = accepted(run, "P1", 1, ATTACK, ("A2",))
        run = prepared(run, "P2", 2, ("A2",))
        run = delivered(run, "P2", "A3", "prepare 2")
        now = run.now
        kinds = {type(m.payload) for m in now.wire}
        assert kinds == {Prepare, Promise, Accept, Accepted}

        def higher(ballot: int) -> int:
            return ballot + 4 if ballot else 0

        def moved(thing: Any) -> Any:
            match thing:
                case Proposer(_, opened, ballot, _, _, promises):
                    later = tuple((a, higher(told), value) for a, told, value in promises)
                    return replace(thing, opened=opened + 2, ballot=higher(ballot), promises=later)
                case Acceptor(promised, (at, value), log):
                    later = tuple((higher(ballot), order) for ballot, order in log)
                    return Acceptor(higher(promised), (higher(at), value), later)
                case Promise(ballot, at, value):
                    return Promise(higher(ballot), higher(at), value)
            return replace(thing, ballot=higher(thing.ballot))

        states: Any = tuple(moved(state) for state in now.states)
        wire = tuple(replace(m, payload=moved(m.payload)) for m in now.wire)
        same = normalize_ballots(now, 2)
        assert normalize_ballots(replace(now, states=states, wire=wire), 2) == same

        def odd(place: int, **fields: Any) -> Any:
            return replace(
                now,
                states=(*now.states[:place], replace(now.states[place], **fields), *now.states[place + 1 :]),
            )

        told: Any = now.states[1]
        assert [row[1:] for row in told.promises] == [(1, ATTACK)]
        others = [
            odd(1, opened=2),
            odd(1, ballot=4),
            odd(1, promises=((3, 3, ATTACK),)),
            odd(1, promises=((4, 1, ATTACK),)),
            odd(3, promised=4),
            odd(3, accepted=(3, ATTACK)),
            odd(3, log=((3, ATTACK),)),
            odd(3, log=((1, RETREAT),)),
        ]
        for k, message in enumerate(now.wire):
            instead: list[Any] = [replace(message.payload, ballot=message.payload.ballot + 2)]
            match message.payload:
                case Promise(ballot, 0, _):
                    instead += [Promise(ballot, 1, ATTACK), Prepare(ballot)]
                case Accept(ballot, value) | Accepted(ballot, value):
                    instead += [replace(message.payload, value=RETREAT), Promise(ballot, 0, value)]
            others += [
                replace(now, wire=(*now.wire[:k], replace(message, payload=payload), *now.wire[k + 1 :]))
                for payload in instead
            ]
        assert all(normalize_ballots(other, 2) != same for other in others)

    def test_a_proposer_succeeds_once_left_alone(self) -> None:
        """As soon as P2 stops, P1's next ballot is chosen."""
        run = Run(paxos(ballots=3)[0])
        run = prepared(run, "P1", 1, ("A1", "A2"))
        run = prepared(run, "P2", 2, ("A2", "A3"))
        run = happened(accepted(run, "P1", 1, ATTACK, ("A2",)), "timeout 0")
        run = accepted(prepared(run, "P1", 3, ("A1", "A2")), "P1", 3, ATTACK, ("A1", "A2")).finish_honestly()
        assert run.now.decisions[:2] == (ATTACK, ATTACK)


class TestRestarts:
    def test_a_proposer_adopts_the_value_of_the_highest_accepted_ballot(self) -> None:
        """P1's ATTACK is chosen by A1 and A2. Then P1 and A1 crash, and P2 must learn it from A2."""
        run = Run(paxos(ballots=2, faults=Faults(crashes=3, restarts=1))[0])
        run = accepted(prepared(run, "P1", 1, ("A1", "A2")), "P1", 1, ATTACK, ("A1", "A2"))
        run = happened(run, "crash 0", "crash 2")
        run = delivered(run, "P2", "A3", "prepare 2")
        run = delivered(run, "P2", "A2", "prepare 2")
        run = delivered(run, "A2", "P2", "promise 2, accepted ATTACK at 1")
        run = delivered(run, "A3", "P2", "promise 2, accepted nothing")
        assert {m.payload for m in run.now.wire} >= {Accept(2, ATTACK)}
        run = run.finish_honestly()
        assert run.now.decisions[1] == ATTACK
        assert (
            find_property(run.model, "agreement").judge(run.model, run.now).why
            == "A1 and A2 accepted ATTACK at 1"
        )

    def test_a_restarted_proposer_opens_a_new_ballot(self) -> None:
        """It has forgotten its promises, but not how many ballots it has opened. So no ballot is used twice."""
        run = Run(paxos(ballots=2, faults=Faults(crashes=1, restarts=1))[0])
        run = prepared(run, "P1", 1, ("A1", "A2"))
        run = happened(run, "crash 0", "restart 0")
        assert run.now.states[0] == Proposer(ATTACK, 2, 3, "prepare")
        assert (0, "patience") not in run.now.timers, "his last one"

    def test_an_acceptor_keeps_everything(self) -> None:
        _, built = paxos()
        state = Acceptor(4, (3, ATTACK), ((1, RETREAT), (3, ATTACK)))
        assert built.step(2, state, Restart()) == (state, ())

    def test_with_a_majority_of_acceptors_down_nothing_is_chosen_and_safety_holds(self) -> None:
        model, _ = paxos(faults=Faults(crashes=2))
        run = happened(Run(model), "crash 2", "crash 3").finish_honestly()
        assert run.now.decisions[:2] == (None, None)
        assert not find_property(model, "termination").judge(model, run.now).holds
        assert find_property(model, "agreement").judge(model, run.now).why == "nothing is chosen yet"
        assert find_property(model, "validity").judge(model, run.now).why == "nothing is chosen yet"


class TestRandomSchedules:
    @pytest.mark.soak
    @settings(max_examples=scaled(60), deadline=None, derandomize=True)
    @given(
        st.integers(0, 10**6),
        st.sampled_from([3, 4, 5]),
        st.lists(st.sampled_from(TWO), min_size=1, max_size=3),
        st.booleans(),
    )
    def test_every_property_holds_in_every_state(
        self, seed: int, acceptors: int, inputs: list[str], lossy: bool
    ) -> None:
        """P1a, P2c, agreement and validity, with losses, crashes and restarts, and three ballots each."""
        faults = Faults(captures=None if lossy else 3, crashes=4, restarts=3)
        model, built = paxos(tuple(inputs), faults, acceptors=acceptors, ballots=3)
        rules = [p for p in built.properties() if p.kind == "always"]
        dice = Seeded(seed)
        run = Run(model)
        while run.pending is not None:
            run.extend(dice.pick(run, run.pending))
            if run.choices[-1].measure == "steps":
                for rule in rules:
                    assert rule.judge(model, run.now).holds, rule.judge(model, run.now).why

    @pytest.mark.soak
    @pytest.mark.parametrize("mutant", ["ignore-accepted", soak("accept-below-promise"), soak("small-quorum")])
    def test_random_runs_find_the_mutants_too(self, mutant: str) -> None:
        broken = 0
        for seed in range(60):
            model, _ = paxos(faults=Faults(), ballots=3, mutant=mutant)
            run = play(model, {"scheduler": Seeded(seed)})
            broken += not find_property(model, "agreement").judge(model, run.now).holds
        assert broken

    def test_a_run_without_faults_decides(self) -> None:
        for proposers in range(1, 5):
            model, _ = paxos((RETREAT,) * proposers, ballots=4)
            run = Run(model).finish_honestly()
            assert set(run.now.decisions[:proposers]) == {RETREAT}
            assert find_property(model, "termination").judge(model, run.now).holds


class TestDisplay:
    def test_message_texts_and_state_facts(self) -> None:
        model, built = paxos()
        words = [
            Prepare(3), Promise(3, 0, ""), Promise(3, 1, ATTACK), Accept(3, ATTACK), Accepted(3, ATTACK)
        ]  # fmt: skip
        assert [built.words(each) for each in words] == [
            "prepare 3",
            "promise 3, accepted nothing",
            "promise 3, accepted ATTACK at 1",
            "accept ATTACK at 3",
            "accepted ATTACK at 3",
        ]
        assert built.forgeries(0, Accept(3, ATTACK), 2) == (Accept(3, ATTACK), Accept(3, RETREAT), None)
        assert built.forgeries(0, Prepare(3), 2) == (Prepare(3), None)
        asking = delivered(prepared(Run(model), "P1", 1, ("A1",)), "P2", "A2", "prepare 2").now.states
        assert built.facts(0, asking[0]) == (
            ("ballot", "1"), ("phase", "prepare"), ("value", "none yet"), ("heard from", "1 of 2")
        )  # fmt: skip
        assert built.facts(3, asking[3]) == (("promised", "2"), ("accepted", "nothing"))
        assert built.facts(0, built.begin(0))[0] == ("ballot", "none")
        assert built.facts(3, built.begin(3)) == (("promised", "nothing"), ("accepted", "nothing"))
        run = Run(model).finish_honestly()
        facts = [built.facts(p, run.now.states[p]) for p in range(5)]
        assert facts[0] == (
            ("ballot", "3"),
            ("phase", "learned"),
            ("value", "RETREAT"),
            ("heard from", "2 of 2"),
        )
        assert facts[2] == (("promised", "3"), ("accepted", "RETREAT at 3"))
        assert all(len(value) <= 14 for each in facts for _, value in each)
        assert [name for name, _ in built.facts(0, built.begin(0))] == [name for name, _ in facts[0]]
        assert built.report(model, run.now)["chosen"][0] == {"ballot": 2, "value": RETREAT}

    @pytest.mark.parametrize("what", ["quorum", "ballots"])
    def test_invalid_parameters_are_refused(self, what: str) -> None:
        with pytest.raises(
            InvalidParameters, match=f"“{what}” needs one number for each of 2 proposers, not 3"
        ) as caught:
            machine("paxos", **{what: (1, 2, 2)})
        assert caught.value.place == (what,)

    def test_impossible_configurations_are_refused(self) -> None:
        with pytest.raises(InvalidParameters, match="no mutant “deaf”") as caught:
            machine("paxos", mutant="deaf")
        assert caught.value.place == ("mutant",)
        assert machine("paxos", ballots=(7,)).ballots_of == (7, 7)

    def test_the_smallest_majority(self) -> None:
        """Any two majorities share an acceptor. Sets that are smaller by one need not."""
        for acceptors in range(1, 10):
            built: Any = machine("paxos", acceptors=acceptors)
            assert 2 * (built.majority - 1) <= acceptors < 2 * built.majority
            assert built.quorums == (built.majority,) * 2

    def test_the_highest_accepted_ballot_wins(self) -> None:
        """P1 hears of RETREAT in ballot 2 and ATTACK in ballot 4, in either order; then of nothing."""
        _, built = paxos((RETREAT, ATTACK), acceptors=5)
        rows = [(3, Promise(7, 2, RETREAT)), (4, Promise(7, 4, ATTACK)), (5, Promise(7, 0, ""))]
        for order in (rows, rows[1:] + rows[:1], rows[::-1]):
            state: Any = Proposer(RETREAT, 4, 7, "prepare")
            for acceptor, promise in order:
                state, commands = built.step(0, state, Receive(Message(0, acceptor, 0, promise, 0)))
            assert {c.payload for c in commands} == {Accept(7, ATTACK)}

    @pytest.mark.parametrize(("acceptors", "enough"), [(1, 1), (3, 1), (5, 2), (7, 3)])
    def test_a_small_quorum_is_one_fewer_than_a_majority(self, acceptors: int, enough: int) -> None:
        _, built = paxos(acceptors=acceptors, mutant="small-quorum")
        state: Any = Proposer(ATTACK, 1, 1, "prepare")
        for count in range(1, enough + 1):
            assert state.phase == "prepare"
            state, _ = built.step(0, state, Receive(Message(0, 1 + count, 0, Promise(1, 0, ""), 0)))
        assert state.phase == "accept"

    def test_only_a_proposer_with_a_ballot_left_sets_a_timer(self) -> None:
        assert paxos(ballots=2)[0].initial().timers == ((0, RETRY_TIMER), (1, RETRY_TIMER))
        assert paxos(ballots=(1, 2))[0].initial().timers == ((1, RETRY_TIMER),)

    def test_a_proposer_without_a_value_proposes_nothing(self) -> None:
        _, built = paxos()
        assert built.step(0, built.begin(0), Start(None)) == (Proposer(), ())

    def test_a_value_that_nobody_proposed_is_detected(self) -> None:
        """The properties can fail: checked on states that no run reaches."""
        model, built = paxos((RETREAT, RETREAT))
        now = model.initial()
        log = Acceptor(1, (1, ATTACK), ((1, ATTACK),))
        bad = replace(now, states=(*now.states[:2], log, log, now.states[4]))
        assert why_of(model, bad, "validity") == "ATTACK is chosen though no proposer started with it"
        assert why_of(model, replace(bad, decisions=(RETREAT, None, None, None, None)), "agreement") == (
            "A1 and A2 accepted ATTACK at 1, yet P1 retreats"
        )
        two = replace(now, decisions=(RETREAT, ATTACK, None, None, None))
        assert why_of(model, two, "agreement") == "P2 attacks, P1 retreats"
        assert built.reported()[:3] == ("agreement", "validity", "termination")
        sound = find_property(paxos((ATTACK, RETREAT))[0], "validity").judge(paxos((ATTACK, RETREAT))[0], bad)
        assert sound == PropertyVerdict(True, "a proposer started with ATTACK")

    def test_a_proposal_counts_before_anybody_has_accepted_it(self) -> None:
        """ATTACK is chosen in ballot 1.

        P2 has just proposed RETREAT in ballot 2, which nobody has received yet.
        """
        model, _ = paxos()
        now = model.initial()
        log = Acceptor(1, (1, ATTACK), ((1, ATTACK),))
        hasty = Proposer(RETREAT, 1, 2, "accept", RETREAT)
        said = replace(now, states=(now.states[0], hasty, log, log, now.states[4]))
        assert why_of(model, said, "proposals-safe") == "no majority allows RETREAT to be proposed at 2"
        heard = Acceptor(2, (2, RETREAT), ((2, RETREAT),))
        gone_on = replace(said, states=(*now.states[:2], log, log, heard))
        assert why_of(model, gone_on, "proposals-safe") == "no majority allows RETREAT to be proposed at 2"
        fits = replace(said, states=(now.states[0], replace(hasty, value=ATTACK), log, log, now.states[4]))
        assert find_property(model, "proposals-safe").judge(model, fits) == PropertyVerdict(
            True, "every proposal is allowed by a majority"
        )

    def test_a_duplicate_prepare_is_answered_once(self) -> None:
        """An acceptor answers the same prepare only once."""
        _, built = paxos()
        state, commands = built.step(2, Acceptor(), Receive(Message(0, 0, 2, Prepare(1), 0)))
        assert len(commands) == 1
        assert built.step(2, state, Receive(Message(0, 0, 2, Prepare(1), 0))) == (state, ())
        assert Counter(type(c).__name__ for c in commands) == {"Send": 1}


def why_of(model: Asynchronous, now: Configuration, name: str) -> str:
    verdict = find_property(model, name).judge(model, now)
    assert verdict.holds is False
    return verdict.why


class TestParameters:
    def test_bounds_and_defaults(self) -> None:
        assert bounds("paxos") == {
            "acceptors": (1, 9, 3),
            "proposers": (1, 5, 2),
            "ballots": (1, 20, 2),
            "mutant": (None, None, "none"),
            "mutants": (0, 29, None),
            "quorum": (1, 9, None),
        }
        assert differing("paxos") == []
        assert required("paxos") == ("inputs",)
        assert taken("paxos") == (
            "inputs", "order", "captures", "crashes", "restarts", "fair", "traitors", "seed", "rules"
        )  # fmt: skip

    def test_each_proposer_takes_an_input(self) -> None:
        rows = {row.name: row for row in PROTOCOLS["paxos"].parameters}
        assert rows["inputs"].required
        assert rows["inputs"].instead == "order"
        assert rows["mutant"].words == MUTANTS
        assert rows["traitors"].only == ()
        assert machine("paxos", proposers=3).input_count == 3
