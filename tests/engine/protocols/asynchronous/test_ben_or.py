"""Ben-Or: every schedule of three generals, and runs that never decide.

Three methods share no code: the engine; a search over all schedules that uses only the machine's `step`; and a
model of sets and numbers, phase by phase, without any machine.
"""

from collections import deque
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from functools import cache
from itertools import permutations, product
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Agent, Seeded, Silent
from engine.model.configuration import Choice, Configuration
from engine.model.events import Answer, Ask, Decide, Message, Receive, Send, Start
from engine.model.faults import Faults
from engine.model.peer_properties import uniformity
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.protocol_spec import InvalidParameters
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.model.verdict import PropertyVerdict
from engine.protocols import PROTOCOLS, machine
from engine.protocols.asynchronous.ben_or import DONE, TOSSING, UNSURE, BenOr, BenOrState, Vote, ben_or
from tests.engine.protocols.asynchronous.ben_or_helpers import (
    A,
    R,
    TestTheEndlessRun,
    Vector,
    deliver,
    next_vectors,
)
from tests.engine.worlds import decided, merged_ends
from tests.soak import scaled, soak, soak_except

ORDER = (R, A)
MIXED = [(R, R, A), (R, A, R), (A, R, R)]


# A minimal scheduler that explores all schedules quickly.


Letter = tuple[int, int, Vote]
"""Sender, receiver, vote."""

Instant = tuple[tuple[BenOrState, ...], frozenset[Letter], tuple[str, ...], frozenset[int]]
"""States, messages in transit, the decision of each process or "", and the crashed processes."""


class Walk:
    """Every schedule of a machine with a fixed coin rule: what is decided, and how soon.

    Messages without any effect are dropped.

    Args:
        crashes: the most crashes, at any time.
        alike: permutations of processes with equal inputs. States that differ only by one of them count as one.
        stop: whether to stop at a first decision, and to end when both decisions have been found.

    Attributes:
        first: value -> the fewest steps after which it is decided.
        finals: the decisions when no messages are left.
        apart: whether two processes ever decide differently, even just before a crash.
        states: the number of states.
    """

    def __init__(
        self,
        army: BenOr,
        inputs: tuple[str, ...],
        crashes: int = 0,
        alike: tuple[tuple[int, ...], ...] = (),
        stop: bool = False,
    ) -> None:
        self.army, self.crashes, self.alike = army, crashes, alike or (tuple(range(len(inputs))),)
        self._step, self._rename = cache(self._react), cache(self._renamed)
        self.first: dict[str, int] = {}
        self.finals: set[tuple[str, ...]] = set()
        self.apart = False
        waking = tuple(army.begin(p) for p in range(len(inputs)))
        start: Instant = (waking, frozenset(), ("",) * len(inputs), frozenset())
        for p, value in enumerate(inputs):
            start = self._after(start, p, Start(value))
        depth = {self._same(start): 0}
        queue = deque([(start, 0)])
        while queue and not (stop and len(self.first) == 2):
            now, steps = queue.popleft()
            made = {value for value in now[2] if value}
            for value in made:
                self.first.setdefault(value, steps)
            self.apart = self.apart or len(made) > 1
            if stop and made:
                continue
            if not now[1]:
                self.finals.add(now[2])
            for after in self._moves(now):
                key = self._same(after)
                if key not in depth:
                    depth[key] = steps + 1
                    queue.append((after, steps + 1))
        self.states = len(depth)

    def _moves(self, now: Instant) -> Iterator[Instant]:
        states, road, made, down = now
        for letter in road:
            sender, receiver, vote = letter
            rest = (states, road - {letter}, made, down)
            yield self._after(rest, receiver, Receive(Message(0, sender, receiver, vote, 0)))
        for p in range(len(states)) if len(down) < self.crashes else ():
            if p not in down:
                left = frozenset(letter for letter in road if letter[1] != p)
                yield states, left, made, down | {p}

    def _after(self, now: Instant, process: int, event: Any) -> Instant:
        states, road, made, down = now
        state, sends, values = self._step(process, states[process], event)
        states = (*states[:process], state, *states[process + 1 :])
        for value in values:
            assert made[process] in ("", value)
            made = (*made[:process], value, *made[process + 1 :])
        road = frozenset(x for x in road | sends if x[1] not in down and self._matters(states[x[1]], x[2]))
        return states, road, made, down

    def _react(
        self, process: int, state: BenOrState, event: Any
    ) -> tuple[BenOrState, frozenset[Letter], list[str]]:
        after, commands = self.army.step(process, state, event)
        assert not any(isinstance(command, Ask) for command in commands)
        sends = frozenset((process, c.receiver, c.payload) for c in commands if isinstance(c, Send))
        return after, sends, [c.value for c in commands if isinstance(c, Decide)]

    @staticmethod
    def _matters(state: BenOrState, vote: Vote) -> bool:
        awake = state.round == 0 or state.phase != DONE
        return awake and (vote.round, vote.phase) >= (state.round, state.phase)

    def _same(self, now: Instant) -> Any:
        """The same key for all states that differ only by a permutation of processes with equal inputs."""
        states, road, made, down = now
        names = []
        for to in self.alike:
            renamed: list[Any] = [None] * len(to)
            for p, new in enumerate(to):
                renamed[new] = (self._rename(states[p], to), made[p], p in down)
            names.append((tuple(renamed), tuple(sorted([(to[s], to[r], v) for s, r, v in road]))))
        return min(names)

    @staticmethod
    def _renamed(state: BenOrState, to: tuple[int, ...]) -> tuple[Any, ...]:
        seen = tuple(sorted((r, phase, to[who], v) for r, phase, who, v in state.seen))
        return state.round, state.phase, state.x, seen, state.decided


# A model of sets and numbers, phase by phase, without a machine.


def coin_of(rule: str, round_: int) -> int | None:
    return {"zero": 0, "parity": round_ % 2, "keep": None}[rule]


def valence(x: Vector, f: int, rule: str, round_: int = 1) -> frozenset[int]:
    """The first decisions that can be reached: a fixed point over (orders, parity of the round)."""
    reach: dict[tuple[Vector, int], frozenset[int]] = {}
    places = [(y, parity) for y in product((0, 1), repeat=len(x)) for parity in (0, 1)]
    while True:
        after = {}
        for y, parity in places:
            found: frozenset[int] = frozenset()
            for z, made in next_vectors(y, f, coin_of(rule, parity)):
                found |= made or reach.get((z, 1 - parity), frozenset())
            after[y, parity] = found
        if after == reach:
            return reach[x, round_ % 2]
        reach = after


def endless(x: Vector, f: int, rule: str, round_: int = 1) -> bool:
    """Whether a scheduler can prevent a decision forever: the largest set of states it need never leave."""
    safe = {(y, parity) for y in product((0, 1), repeat=len(x)) for parity in (0, 1)}
    while True:
        kept = {
            (y, parity)
            for y, parity in safe
            if any(
                not made and (z, 1 - parity) in safe for z, made in next_vectors(y, f, coin_of(rule, parity))
            )
        }
        if kept == safe:
            return (x, round_ % 2) in safe
        safe = kept


def bits(inputs: Iterable[str]) -> Vector:
    return tuple(int(value == A) for value in inputs)


class TestUnanimity:
    @pytest.mark.parametrize("order", [A, R])
    def test_all_decide_in_round_1_under_every_schedule(self, order: str) -> None:
        """Three generals, no crash: every schedule of round 1, up to permutations."""
        walk = Walk(BenOr(3, 1, "parity", rounds=1), (order,) * 3, alike=tuple(permutations(range(3))))
        assert walk.finals == {(order,) * 3}
        assert walk.first == {order: 3}
        assert walk.states == 18

    def test_a_crash_at_any_moment_changes_nothing_for_the_others(self) -> None:
        walk = Walk(BenOr(3, 1, "parity", rounds=1), (A, A, A), 1, tuple(permutations(range(3))))
        assert all(made.count("") <= 1 for made in walk.finals)
        assert set(walk.first) == {A}

    @pytest.mark.soak
    def test_the_engine_reaches_the_same_final_states(self) -> None:
        """All schedules by `choice` and `apply`, starting after two processes have exchanged everything."""
        run = Run(Asynchronous(BenOr(3, 1, "parity", rounds=1), (A, A, A)))
        run = deliver(run, [(0, 1), (1, 0)], Vote(1, 1, A))
        ends, _ = merged_ends(Continued(run))
        assert {decided(now) for now in ends} == {"AAA"}
        assert {state.decided for now in ends for state in now.states} == {1}

    @settings(max_examples=scaled(20))
    @given(st.integers(0, 10**6), st.sampled_from([(4, 1), (5, 2), (6, 2)]), st.sampled_from([A, R]))
    def test_larger_models_decide_in_round_1_too(self, seed: int, size: tuple[int, int], order: str) -> None:
        n, f = size
        run = play(Asynchronous(ben_or(n, f), (order,) * n), {"scheduler": Seeded(seed)})
        assert run.now.decisions == (order,) * n
        assert {state.decided for state in run.now.states} == {1}


class Continued(Asynchronous):
    """A model whose initial configuration is the end of another run."""

    def __init__(self, run: Run[Configuration]) -> None:
        model = run.model
        assert isinstance(model, Asynchronous)
        super().__init__(model.machine, model.inputs, model.faults)
        self._opening = run.now, ()


class TestValency:
    """The decisions that a scheduler can still reach, by the number of ATTACK inputs of three generals."""

    RULES = {
        "zero": ["0", "0", "01", "1"],
        "parity": ["0", "01", "1", "1"],
        "keep": ["0", "0", "1", "1"],
    }

    @pytest.mark.parametrize("rule", RULES)
    def test_the_valency_table(self, rule: str) -> None:
        for x in product((0, 1), repeat=3):
            assert "".join(map(str, sorted(valence(x, 1, rule)))) == self.RULES[rule][sum(x)]

    @pytest.mark.soak
    @pytest.mark.parametrize("rule", soak_except(RULES, "parity"))
    def test_an_exhaustive_search_of_two_rounds_gives_the_same_table(self, rule: str) -> None:
        """Every schedule of the machine up to the first decision gives the same table."""
        for ones in range(3):
            inputs = (R,) * (3 - ones) + (A,) * ones
            swap = {0: tuple(permutations(range(3))), 1: ((0, 1, 2), (1, 0, 2)), 2: ((0, 1, 2), (0, 2, 1))}[
                ones
            ]
            walk = Walk(BenOr(3, 1, rule, rounds=2), inputs, alike=swap, stop=True)
            assert {str(ORDER.index(v)) for v in walk.first} == set(self.RULES[rule][ones])

    def test_even_rounds_mirror_odd_rounds(self) -> None:
        for x in product((0, 1), repeat=3):
            mirror = tuple(1 - bit for bit in x)
            flipped = {1 - value for value in valence(mirror, 1, "parity", 2)}
            assert valence(x, 1, "parity", 1) == flipped

    @pytest.mark.parametrize("inputs", MIXED)
    def test_bivalent_inputs_admit_an_endless_run(self, inputs: tuple[str, ...]) -> None:
        assert valence(bits(inputs), 1, "parity") == {0, 1}
        assert endless(bits(inputs), 1, "parity")

    def test_the_keep_rule_is_never_bivalent_but_can_stall(self) -> None:
        for x in product((0, 1), repeat=3):
            assert len(valence(x, 1, "keep")) == 1
            assert endless(x, 1, "keep") == (0 < sum(x) < 3)

    def test_unanimous_inputs_always_terminate(self) -> None:
        for rule in ("zero", "parity", "keep"):
            assert not endless((0, 0, 0), 1, rule)
            assert not endless((1, 1, 1), 1, rule)

    @pytest.mark.soak
    def test_the_shortest_path_to_each_decision(self) -> None:
        """Inputs (0,0,1), rule `parity`: RETREAT takes at least 3 deliveries, ATTACK at least 7."""
        walk = Walk(BenOr(3, 1, "parity", rounds=3), (R, R, A), alike=((0, 1, 2), (1, 0, 2)), stop=True)
        assert walk.first == {R: 3, A: 7}

    @pytest.mark.soak
    @pytest.mark.parametrize(
        ("coin", "crashes", "states"),
        [soak("parity", 0, 4503), soak("parity", 1, 17429), ("zero", 0, 3177), soak("keep", 0, 3556)],
    )
    def test_agreement_is_never_broken(self, coin: str, crashes: int, states: int) -> None:
        """Inputs (0,0,1), every schedule of two full rounds."""
        army = BenOr(3, 1, coin, rounds=2)
        walk = Walk(army, (R, R, A), crashes, alike=((0, 1, 2), (1, 0, 2)))
        assert not walk.apart
        assert walk.states == states

    def test_both_decisions_are_reachable_in_the_engine(self) -> None:
        start = Run(Asynchronous(BenOr(3, 1, "parity"), (R, R, A)))
        retreats = deliver(deliver(start, [(0, 1), (1, 0)], Vote(1, 1, R)), [(0, 1)], Vote(1, 2, R))
        assert decided(retreats.now) == "-R-"
        assert retreats.spent() == {"steps": 3}
        attacks = deliver(start, [(2, 0), (1, 2)])
        attacks = deliver(attacks, [(0, 2), (2, 0)], Vote(1, 2, UNSURE))
        attacks = deliver(attacks, [(0, 2), (2, 0)], Vote(2, 1, A))
        attacks = deliver(attacks, [(0, 2)], Vote(2, 2, A))
        assert decided(attacks.now) == "--A"
        assert attacks.spent() == {"steps": 7}


class TestCoins:
    @pytest.mark.soak
    def test_a_random_scheduler_cannot_delay_the_decision_for_long(self) -> None:
        """Fifty seeds: all decide alike, on average long before the five rounds of the best scheduler."""
        last = []
        for seed in range(50):
            cast = {"scheduler": Seeded(seed), "nature": Seeded(seed + 1000)}
            run = play(Asynchronous(ben_or(3), (R, R, A)), cast)
            assert len(set(run.now.decisions)) == 1
            assert None not in run.now.decisions
            last.append(max(state.decided for state in run.now.states))
        assert 1 < sum(last) / len(last) < 5


class Picks(Agent):
    """Picks from a list of numbers, each modulo the number of options."""

    def __init__(self, numbers: list[int]) -> None:
        self.numbers = numbers
        self.used = 0

    def pick(self, run: Run[Any], choice: Choice) -> int:
        if self.used >= len(self.numbers):
            return choice.honest
        self.used += 1
        return self.numbers[self.used - 1] % len(choice.options)


class TestSafety:
    @pytest.mark.soak
    @settings(max_examples=scaled(60))
    @given(
        st.lists(st.sampled_from([A, R]), min_size=3, max_size=5),
        st.lists(st.integers(0, 2**16), max_size=120),
        st.sampled_from(["fair", "zero", "parity", "keep"]),
        st.integers(0, 2),
    )
    def test_agreement_under_any_schedule_and_crash(
        self, inputs: list[str], picks: list[int], coin: str, crashes: int
    ) -> None:
        n = len(inputs)
        army = ben_or(n, coin=coin, rounds=6)
        cast = {"scheduler": Picks(picks), "nature": Seeded(sum(picks))}
        run = play(Asynchronous(army, tuple(inputs), Faults(crashes=min(crashes, (n - 1) // 2))), cast)
        assert find_property(run.model, "agreement").judge(run.model, run.now).holds
        assert find_property(run.model, "validity").judge(run.model, run.now).holds
        # This includes processes that decided and then crashed.
        assert uniformity(range(n)).judge(run.model, run.now).holds

    @settings(max_examples=scaled(10))
    @given(st.lists(st.sampled_from([A, R]), min_size=6, max_size=6), st.integers(0, 10**6))
    def test_one_traitor_among_six_is_tolerated(self, inputs: list[str], seed: int) -> None:
        """n > 5f: whatever the traitor sends, all loyal processes decide alike."""
        army = ben_or(6, model="byzantine")
        assert army.faults == 1
        cast = {"scheduler": Seeded(seed), "traitor": Seeded(seed + 1), "nature": Seeded(seed + 2)}
        run = play(Asynchronous(army, tuple(inputs), Faults((seed % 6,), fair=60)), cast)
        for name in ("agreement", "validity", "termination"):
            verdict = find_property(run.model, name).judge(run.model, run.now)
            assert verdict.holds, verdict.why

    def test_a_silent_traitor_is_a_crash(self) -> None:
        run = play(Asynchronous(ben_or(6, model="byzantine"), (A,) * 6, Faults((2,))), {"traitor": Silent()})
        assert [state.decided for p, state in enumerate(run.now.states) if p != 2] == [1] * 5

    def test_a_process_that_has_decided_helps_for_one_more_round(self) -> None:
        run = Run(Asynchronous(ben_or(3), (A, A, A))).finish_honestly()
        assert {(s.decided, s.round, s.phase, s.seen) for s in run.now.states} == {(1, 2, DONE, ())}
        assert run.model.machine.report(run.model, run.now) == {
            "decided_in": {"0": 1, "1": 1, "2": 1},
            "last_round": 2,
        }

    def test_duplicate_and_late_votes_are_ignored(self) -> None:
        army = BenOr(4, 1)
        state, _ = army.step(0, army.begin(0), Start(A))
        heard, _ = army.step(0, state, Receive(Message(0, 1, 0, Vote(1, 1, R), 0)))
        assert army.votes(heard) == (A, R)
        assert army.step(0, heard, Receive(Message(0, 1, 0, Vote(1, 1, A), 0))) == (heard, ())
        later, commands = army.step(0, heard, Receive(Message(0, 2, 0, Vote(1, 1, A), 0)))
        assert commands == tuple(Send(p, Vote(1, 2, UNSURE)) for p in (1, 2, 3))
        assert army.step(0, later, Receive(Message(0, 3, 0, Vote(1, 1, A), 0))) == (later, ())

    def test_votes_for_later_phases_are_buffered(self) -> None:
        army = BenOr(3, 1, "keep")
        state, _ = army.step(0, army.begin(0), Start(A))
        for vote in (Vote(2, 1, A), Vote(1, 2, A)):
            state, commands = army.step(0, state, Receive(Message(0, 1, 0, vote, 0)))
            assert commands == ()
        state, commands = army.step(0, state, Receive(Message(0, 2, 0, Vote(1, 1, A), 0)))
        assert [c.payload for c in commands if isinstance(c, Send)] == [
            *[Vote(1, 2, A)] * 2,
            *[Vote(2, 1, A)] * 2,
            *[Vote(2, 2, A)] * 2,
        ]
        assert Decide(A) in commands
        assert (state.round, state.phase, state.decided) == (2, 2, 1)

    def test_votes_are_buffered_during_a_coin_toss(self) -> None:
        """Votes that arrive while a process waits for the coin are stored.

        Unsolicited coin outcomes are ignored.
        """
        army = BenOr(3, 1)
        tossing = BenOrState(1, TOSSING, A)
        soon = Receive(Message(0, 1, 0, Vote(2, 1, R), 0))
        assert army.step(0, tossing, soon) == (BenOrState(1, TOSSING, A, ((2, 1, 1, R),)), ())
        asking = BenOrState(1, 2, A)
        assert army.step(0, asking, Answer("the coin of round 1", R)) == (asking, ())

    def test_nature_tosses_the_coin(self) -> None:
        army = BenOr(3, 1)
        unsure = ((1, 2, 0, UNSURE),)
        state = BenOrState(1, 2, A, unsure)
        state, commands = army.step(0, state, Receive(Message(0, 1, 0, Vote(1, 2, UNSURE), 0)))
        assert commands == (Ask("the coin of round 1", (A, R), "nature"),)
        state, commands = army.step(0, state, Answer("the coin of round 1", R))
        assert commands == (Send(1, Vote(2, 1, R)), Send(2, Vote(2, 1, R)))


def first_letters(run: Run[Any], wanted: Callable[[Message], int]) -> int:
    """The option that delivers the message with the lowest rank, the oldest of these."""
    letters = sorted(run.now.wire, key=lambda m: (wanted(m), m.serial))
    choice = run.pending
    assert choice is not None
    for letter in letters:
        index = choice.index(f"deliver {letter.serial}")
        if index is not None:
            return index
    raise AssertionError


class Rank(Agent):
    """A scheduler that delivers by rank."""

    def __init__(self, rank: Callable[[Message], int]) -> None:
        self.rank = rank

    def pick(self, run: Run[Any], choice: Choice) -> int:
        return first_letters(run, self.rank)


class Says(Agent):
    """A traitor, or nature, that picks the same option whenever it is available."""

    def __init__(self, label: str) -> None:
        self.label = label

    def pick(self, run: Run[Any], choice: Choice) -> int:
        index = choice.index(self.label)
        return choice.honest if index is None else index


class TestTheBoundsAreTight:
    def test_the_error_message_states_the_bounds(self) -> None:
        with pytest.raises(
            InvalidParameters, match=r"tolerating 2 crashes needs more than 4 generals \(n > 2f\), not 4"
        ) as caught:
            machine("ben-or", generals=4, faults=2)
        assert caught.value.place == ("faults",)
        with pytest.raises(
            InvalidParameters, match=r"tolerating 1 traitor needs more than 5 generals \(n > 5f\), not 5"
        ):
            machine("ben-or", generals=5, faults=1, model="byzantine")
        with pytest.raises(InvalidParameters, match=r"tolerating 2 traitors needs more than 10 generals"):
            machine("ben-or", generals=10, faults=2, model="byzantine")
        assert [ben_or(n).faults for n in (2, 3, 4, 5, 7)] == [0, 1, 1, 2, 3]
        assert [ben_or(n, model="byzantine").faults for n in (5, 6, 11)] == [0, 1, 2]

    def test_at_n_2f_two_halves_can_be_kept_apart_forever(self) -> None:
        """n=4, f=2, inputs ATTACK: each half hears only itself, so nobody ever sees a majority."""
        apart = Rank(lambda m: (m.sender < 2) != (m.receiver < 2))
        run = play(Asynchronous(BenOr(4, 2, "keep", rounds=8), (A,) * 4), {"scheduler": apart})
        assert run.now.decisions == (None,) * 4
        verdict = find_property(run.model, "termination").judge(run.model, run.now)
        assert verdict == PropertyVerdict(False, "G1, G2, G3 and G4 gave up undecided after 8 rounds")
        closer = play(Asynchronous(BenOr(5, 2, "keep", rounds=8), (A,) * 5), {"scheduler": apart})
        assert closer.now.decisions == (A,) * 5

    def test_one_crash_too_many_blocks_the_rest_forever(self) -> None:
        """n=5, f=2, but three processes crash at once: the others have two of the three votes they need."""
        run = play(Asynchronous(ben_or(5), (A,) * 5, Faults(crashes=3)), {"scheduler": Crashing()})
        assert run.now.crashed == (0, 1, 2)
        assert run.now.decisions == (None,) * 5
        # The messages of the crashed processes still arrive, which is enough for phase 1 but not for phase 2.
        assert [state.phase for state in run.now.states[3:]] == [2, 2]
        verdict = find_property(run.model, "termination").judge(run.model, run.now)
        assert verdict.why == "G4 and G5 have not decided: 3 votes are needed, and no more will come"
        run = play(Asynchronous(ben_or(5), (A,) * 5, Faults(crashes=2)), {"scheduler": Crashing()})
        assert run.now.decisions == (None, None, A, A, A)

    def test_at_n_5f_one_traitor_breaks_validity(self) -> None:
        """n=5, f=1, loyal inputs ATTACK: the traitor says RETREAT, and so do the coins. All retreat."""
        cast = {"traitor": Says(R), "nature": Says(R), "scheduler": Rank(lambda m: m.sender != 4)}
        run = play(Asynchronous(BenOr(5, 1, "fair", "byzantine"), (A,) * 5, Faults((4,))), cast)
        assert run.now.decisions[:4] == (R,) * 4
        verdict = find_property(run.model, "validity").judge(run.model, run.now)
        assert verdict.why == "G1 retreats though all started with ATTACK"
        one_more = {**cast, "scheduler": Rank(lambda m: m.sender != 5)}
        run = play(Asynchronous(ben_or(6, 1, "fair", "byzantine"), (A,) * 6, Faults((5,))), one_more)
        assert run.now.decisions[:5] == (A,) * 5

    def test_the_crash_variant_cannot_tolerate_a_traitor(self) -> None:
        """n=3, f=1: the traitor tells one process that most say ATTACK, and the other that most say RETREAT."""
        soon = Rank(lambda m: (m.sender != 2) + (m.sender != 2 and m.receiver != 2))
        cast = {"traitor": TwoFaced(), "scheduler": soon}
        run = play(Asynchronous(BenOr(3, 1), (A, R, A), Faults((2,))), cast)
        verdict = find_property(run.model, "agreement").judge(run.model, run.now)
        assert (verdict.holds, verdict.why) == (False, "G1 attacks, G2 retreats")


class Crashing(Agent):
    """A scheduler that crashes processes as long as it can, lowest number first; then it is fair."""

    def pick(self, run: Run[Any], choice: Choice) -> int:
        return next((i for i, o in enumerate(choice.options) if o.label.startswith("crash")), choice.honest)


class TwoFaced(Agent):
    """Says ATTACK to G1 and RETREAT to G2."""

    def pick(self, run: Run[Any], choice: Choice) -> int:
        if choice.subject.kind != "word":
            return choice.honest
        index = choice.index(A if choice.subject.receiver == 0 else R)
        return choice.honest if index is None else index


class TestDisplay:
    def test_message_and_state_texts(self) -> None:
        army = ben_or(3)
        votes = [Vote(1, 1, A), Vote(2, 2, R), Vote(2, 2, UNSURE)]
        assert [army.words(vote) for vote in votes] == [
            "round 1: I say ATTACK",
            "round 2: most say RETREAT",
            "round 2: no majority",
        ]
        assert [army.label(vote) for vote in (*votes, None)] == ["attack", "retreat", "unsure", "silence"]
        assert [army.recode(vote).value for vote in votes] == [R, A, UNSURE]
        run = Run(Asynchronous(army, (A, R, A)))
        assert army.facts(0, run.now.states[0]) == (
            ("round", "1"),
            ("phase", "orders"),
            ("order", "attack"),
            ("votes", "1A 0R 0?"),
        )
        ended = run.finish_honestly()
        assert dict(army.facts(0, ended.now.states[0]))["phase"] == "finished"
        heard = BenOrState(2, 2, R, ((2, 2, 0, R), (2, 2, 1, UNSURE), (2, 2, 2, UNSURE)))
        assert army.facts(0, heard)[1:] == (
            ("phase", "majorities"),
            ("order", "retreat"),
            ("votes", "0A 1R 2?"),
        )
        assert dict(army.facts(0, BenOrState(2, TOSSING, R)))["phase"] == "coin"

    def test_every_outcome_has_an_explanation(self) -> None:
        model = Asynchronous(ben_or(3), (A, R, A), Faults(crashes=2))

        def why(made: tuple[str | None, ...], **more: Any) -> tuple[bool, str]:
            verdict = find_property(model, "termination").judge(
                model, replace(model.initial(), decisions=made, **more)
            )
            return verdict.holds, verdict.why

        assert why((A, A, A)) == (True, "G1, G2 and G3 attack")
        assert why((A, None, A)) == (False, "G2 has not decided")
        assert why((None, A, None)) == (False, "G1 and G3 have not decided")
        assert why((None, A, A), agenda=()) == (
            False,
            "G1 has not decided: 2 votes are needed, and no more will come",
        )
        assert why((None, A, A), crashed=(0,)) == (True, "G2 and G3 attack")
        assert why((None, None, None), crashed=(0, 1, 2)) == (True, "no loyal process is left")

    def test_a_traitor_has_finitely_many_options(self) -> None:
        army = ben_or(6, model="byzantine")
        things = army.injectable_messages(5)
        assert len(things) == len(set(things)) == 5 * 3 * (2 + 3)
        assert {receiver for receiver, _ in things} == {0, 1, 2, 3, 4}
        assert {vote.phase for _, vote in things} == {1, 2}
        assert len(BenOr(6, 1, rounds=1).injectable_messages(5)) == 5 * (2 + 3)
        assert BenOr(6, 1, rounds=None).injectable_messages(5) == things, "three rounds, where they have no end"
        assert army.forgeries(5, Vote(1, 1, A), 0) == (Vote(1, 1, A), Vote(1, 1, R), None)
        assert len(army.forgeries(5, Vote(1, 2, A), 0)) == 4

    def test_it_is_registered_with_its_properties(self) -> None:
        protocol = PROTOCOLS["ben-or"]
        assert tuple(p.name for p in ben_or(3).properties()) == protocol.promises
        assert (*ben_or(3).reported(), "cycle") == protocol.promises
        goal = ben_or(3).properties()[0]
        assert (goal.kept, goal.broken) == (
            "all loyal generals agree",
            "two loyal generals decide differently",
        )

    def test_the_parameters_reach_the_machine(self) -> None:
        army = ben_or(7, coin="keep", model="byzantine", rounds=9)
        assert (army.coin, army.last) == ("keep", 9)
        assert (army.half, army.few, army.enough, army.wait) == (4, 4, 2, 6)

    def test_the_report_when_all_have_crashed(self) -> None:
        model = Asynchronous(ben_or(3), (A, R, A), Faults(crashes=3))
        everybody_down = replace(model.initial(), crashed=(0, 1, 2))
        assert model.machine.report(model, everybody_down) == {"decided_in": {}, "last_round": 0}


class TestCycle:
    """The property `cycle`: a state from which everything can happen again."""

    def why(self, run: Run[Any]) -> tuple[bool, str]:
        model = run.model
        assert isinstance(model, Asynchronous)
        verdict = find_property(model, "cycle").judge(model, run.now)
        return verdict.holds, verdict.why

    def test_it_holds_after_24_deliveries_and_not_before(self) -> None:
        start = Run(Asynchronous(BenOr(3, 1, "parity", rounds=2), (R, R, A)))
        run = TestTheEndlessRun().cycle(start, 1)
        assert run.over
        assert self.why(run) == (
            True,
            "after 2 rounds everybody is back at his starting order, and nobody has decided",
        )
        before = [start.then(*run.picks[:number]) for number in range(24)]
        assert not any(self.why(earlier)[0] for earlier in before)

    def test_it_holds_without_a_round_limit(self) -> None:
        start = Run(Asynchronous(BenOr(3, 1, "parity", rounds=None), (R, R, A)))
        run = TestTheEndlessRun().cycle(start, 1)
        assert self.why(run) == (
            True,
            "after 2 rounds everybody is back at his starting order, and nobody has decided",
        )
        assert self.why(TestTheEndlessRun().cycle(run, 3))[0]

    def test_every_other_state_has_an_explanation(self) -> None:
        start = Run(Asynchronous(BenOr(3, 1, "parity", rounds=4), (R, R, A), Faults(crashes=1)))
        assert self.why(start) == (False, "no round has ended yet")
        one = deliver(start, [(1, 0)])
        assert self.why(one) == (False, "the processes are not all at the start of the same round")
        assert self.why(start.then(len(start.pending.options) - 1 if start.pending else 0)) == (
            False,
            "G3 crashed",
        )
        assert self.why(start.finish_honestly())[0] is False
        model = Asynchronous(BenOr(3, 1, "parity", rounds=4), (R, R, A))

        def stands(round_: int, orders: tuple[str, ...], old: int = 0) -> str:
            states = tuple(BenOrState(round_, 1, x, ((round_, 1, p, x),)) for p, x in enumerate(orders))
            wire = tuple(Message(i, 0, 1, Vote(1, 1, R), 0) for i in range(old))
            now = replace(model.initial(), states=states, wire=wire)
            return find_property(model, "cycle").judge(model, now).why

        assert stands(2, (R, R, A)) == "the coin rule gives another result in round 2 than in round 1"
        assert stands(3, (R, A, A)) == "G2 holds ATTACK but began with RETREAT"
        assert stands(3, (R, R, A), 2) == "messages of earlier rounds are left: 2"
        assert (
            stands(3, (R, R, A))
            == "after 2 rounds everybody is back at his starting order, and nobody has decided"
        )
        kept = Asynchronous(BenOr(3, 1, "keep", rounds=1), (R, R, A))
        finished = replace(kept.initial(), states=tuple(BenOrState(1, DONE, x) for x in (R, R, A)), wire=())
        assert find_property(kept, "cycle").judge(kept, finished).why == (
            "after 1 round everybody is back at his starting order, and nobody has decided"
        )

    def test_it_does_not_apply_with_traitors(self) -> None:
        model = Asynchronous(ben_or(6, model="byzantine"), (A,) * 6, Faults((5,)))
        assert not find_property(model, "cycle").judge(model, model.initial()).stated
