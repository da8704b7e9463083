"""Ben-Or schedules that avoid a decision: replay by `apply`, cycles, and message delays."""

from collections import Counter
from dataclasses import replace
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.configuration import Configuration, Phase
from engine.model import Faults
from engine.oracle.ben_or.phase_graph import Graph
from engine.oracle.ben_or.phase_votes import Rules
from engine.oracle.ben_or.position import InTransit, apply_events
from engine.oracle.possible_decisions import valences
from engine.oracle.question import SearchLimits, Unanswerable
from engine.orders import ATTACK, ORDERS, RETREAT
from engine.protocols.asynchronous.ben_or import BenOr, Coin, ben_or
from engine.run import Run
from engine.timing.asynchronous import Asynchronous
from strategikon.released.ben_or_non_termination import Cycle, cycle
from strategikon.released.ben_or_schedules import keep_guessing, witness
from tests.engine.oracle.ben_or.test_valency import COINS, POSITIONS, SIZES, army, two_tosses_in_a_row, wandered
from tests.engine.protocols.asynchronous.test_ben_or import endless as endless_by_sets
from tests.engine.schedules import happened
from tests.soak import scaled, soak

A, R = ATTACK, RETREAT


def essence_less(now: Configuration, model: Asynchronous, rounds: int) -> Any:
    """A configuration with its rounds shifted back, ignoring its history and message order."""
    states: Any = now.states
    earlier = replace(
        now,
        states=tuple(
            s
            if p in now.crashed
            else replace(
                s, round=s.round - rounds, seen=tuple((r - rounds, ph, who, v) for r, ph, who, v in s.seen)
            )
            for p, s in enumerate(states)
        ),
        wire=tuple(replace(m, payload=replace(m.payload, round=m.payload.round - rounds)) for m in now.wire),
        agenda=(),
    )
    return model.search_key(earlier)


class TestTheLoop:
    """Three generals with R, R, A; the coin is the parity of the round."""

    def loop(self) -> Cycle:
        found = cycle(Run(army("RRA", rounds=None)))
        assert found is not None
        return found

    def test_12_of_its_24_deliveries_have_an_effect(self) -> None:
        loop = self.loop()
        assert (len(loop.lap), loop.matter, loop.rounds, loop.waits, loop.coins) == (24, 12, 2, 10, False)
        assert loop.before.picks == ()

    def test_it_returns_to_the_initial_state(self) -> None:
        loop = self.loop()
        model: Any = loop.before.model
        begun = essence_less(model.initial(), model, 0)
        for laps in (1, 2, 3):
            run = loop.again(laps)
            assert essence_less(run.now, model, 2 * laps) == begun
            assert run.now.decisions == (None,) * 3
            assert len(run.picks) == 24 * laps

    def test_both_decisions_stay_possible_after_every_single_delivery(self) -> None:
        loop = self.loop()
        model: Any = loop.before.model
        for now in loop.again(2).configurations:
            assert valences(model, now).bivalent

    def test_no_message_waits_longer_than_reported(self) -> None:
        """A scheduler with a fairness bound of ten picks can play the loop; nine are too few."""
        events = self.loop().lap
        run = self.loop().again(3)
        for fair, fits in ((10, True), (9, False)):
            demanding = Asynchronous(BenOr(3, 1, "parity", rounds=None), (R, R, A), Faults(fair=fair))
            start = Run(demanding)
            serials = [entry.serial for entry in run.journal if entry.kind == "delivered"]
            assert len(serials) == 3 * len(events)
            assert follows(start, serials) is fits

    def test_the_text_of_the_proof(self) -> None:
        assert self.loop().lines() == (
            "Round 1 begins with G1 RETREAT, G2 RETREAT and G3 ATTACK, and nobody has decided.",
            "24 deliveries later, of which 12 matter, round 3 begins with G1 RETREAT, G2 RETREAT and G3"
            " ATTACK again. Nobody has decided, and no older letter is left.",
            "Only the round number has changed, so the same can happen again and again.",
            "Nobody crashes, and no letter ever waits for more than 10 picks.",
        )
        tired = cycle(Run(army("RRA", rounds=4)))
        assert tired is not None
        assert tired.lines()[-1] == "It only ends because the generals give up after round 4."
        with pytest.raises(ValueError, match="cannot happen"):
            tired.again(3)

    def test_with_a_limit_of_two_rounds_the_run_ends_there(self) -> None:
        """All 24 messages are delivered, and all three generals give up holding their initial orders."""
        found = cycle(Run(army("RRA", rounds=2)))
        assert found is not None
        run = found.again()
        states: Any = run.now.states
        assert run.over
        assert [state.x for state in states] == [R, R, A]
        assert run.now.decisions == (None,) * 3


def follows(run: Run[Configuration], serials: list[int]) -> bool:
    """Whether these messages can be delivered in this order."""
    for serial in serials:
        choice = run.pending
        option = None if choice is None else choice.index(f"deliver {serial}")
        if option is None:
            return False
        run.extend(option)
    return True


class TestLoops:
    @pytest.mark.parametrize("coin", COINS)
    def test_a_loop_exists_exactly_where_expected(self, coin: Coin) -> None:
        """Checked against the set-based model, for three generals. A fair coin counts as both rules."""
        for inputs in ("RRR", "RRA", "RAA", "AAA"):
            found = cycle(Run(army(inputs, coin)))
            bits = tuple(int(letter == "A") for letter in inputs)
            if coin == "fair":
                assert (found is not None) == (0 < sum(bits) < 3)
            else:
                assert (found is not None) == endless_by_sets(bits, 1, coin)
            if found is None:
                continue
            run = found.again(2)
            assert run.now.decisions == (None,) * 3
            assert found.coins == (coin == "fair")
            assert ("The coins must keep landing the right way" in "".join(found.lines())) == (coin == "fair")

    @pytest.mark.parametrize(("n", "f"), [soak(n, f) if n > 5 else (n, f) for n, f in SIZES])
    @pytest.mark.filterwarnings("ignore::DeprecationWarning")
    def test_both_graphs_agree_on_the_endless_rounds(self, n: int, f: int) -> None:
        for coin in COINS:
            rules = Rules(n, n - f, n // 2, f, coin)
            for bivalent in (True, False):
                sure, generous = (Graph(rules, late).non_terminating(n, bivalent) for late in (False, True))
                assert sure == generous

    def test_the_keep_rule_stalls_without_bivalence(self) -> None:
        model = army("RRA", "keep")
        found = cycle(Run(model))
        assert found is not None
        assert found.rounds == 1
        assert all(not valences(model, now).bivalent for now in found.again().configurations)
        assert keep_guessing(Run(model), 2) is None
        assert keep_guessing(Run(model), 2, bivalent=False) is not None

    @pytest.mark.soak
    def test_larger_armies(self) -> None:
        for inputs, letters in (("RRARR", 80), ("RRARRRR", 168)):
            found = cycle(Run(army(inputs, rounds=None)))
            assert found is not None
            assert (len(found.lap), found.matter, found.rounds) == (letters, letters // 2, 2)
            again = found.again(2)
            model: Any = again.model
            assert essence_less(again.now, model, 4) == essence_less(model.initial(), model, 0)

    def test_the_search_limit_is_respected(self) -> None:
        assert cycle(Run(army("RRA")), SearchLimits(0)) is None
        assert keep_guessing(Run(army("RRA")), 3, patience=SearchLimits(5)) is None


class TestStayingBivalent:
    @pytest.mark.soak
    def test_a_hundred_rounds(self) -> None:
        run = Run(army("RRA", rounds=None))
        events = keep_guessing(run, 100)
        assert events is not None
        assert len(events) == 1200
        ended = apply_events(run, events)
        states: Any = ended.now.states
        assert {state.round for state in states} == {101}
        assert valences(ended.model, ended.now).bivalent

    def test_not_beyond_the_last_round(self) -> None:
        run = Run(army("RRA", rounds=5))
        assert keep_guessing(run, 4) is not None
        assert keep_guessing(run, 5) is None

    def test_every_message_arrives(self) -> None:
        """No message arrives twice, and none is left over from a finished round."""
        run = Run(army("RRA", rounds=None))
        events = keep_guessing(run, 6) or ()
        assert set(Counter(events).values()) == {1}
        assert {m.payload.round for m in apply_events(run, events).now.wire} == {7}

    @pytest.mark.soak
    @settings(max_examples=scaled(40))
    @given(
        st.text("AR", min_size=3, max_size=5),
        st.sampled_from(COINS),
        st.lists(st.integers(0, 2**16), max_size=30),
        st.integers(0, 1),
    )
    def test_it_works_from_any_position(self, inputs: str, coin: Coin, picks: list[int], crashes: int) -> None:
        run = wandered(inputs, coin, crashes, picks)
        model: Any = run.model
        if run.now.phase is not Phase.SCHEDULE:
            return
        now = valences(model, run.now)
        events = keep_guessing(run, 3)
        if events is not None:
            assert now.bivalent
            for reached in apply_events(run, events).configurations[len(run.picks) :]:
                assert valences(model, reached).bivalent
        loop = cycle(run)
        # Lemma 3: a bivalent position can be kept bivalent, while the protocol must still tolerate a crash.
        if not run.now.crashed:
            assert (events is not None) == now.bivalent
        if loop is not None:
            twice = loop.again(2)
            start = loop.before.now
            assert essence_less(twice.now, model, 2 * loop.rounds) == essence_less(start, model, 0)
            assert loop.before.picks[: len(run.picks)] == run.picks


def test_bivalence_may_end_once_the_one_tolerated_crash_has_happened() -> None:
    """Only the crashed general's messages in transit still leave the scheduler a choice."""
    run = wandered("AAAR", "zero", 1, [0, 11])
    assert run.now.crashed == (0,)
    assert valences(run.model, run.now).bivalent
    assert keep_guessing(run, 1) is None


def test_there_is_no_schedule_after_a_decision() -> None:
    run = Run(army("AAA")).finish_honestly()
    assert cycle(run) is None
    assert keep_guessing(run, 1) is None
    assert witness(run, R) is None
    shows = witness(run, A)
    assert shows is not None
    assert shows.picks == run.picks


def test_unsupported_models_are_refused() -> None:
    byzantine = Asynchronous(ben_or(6, model="byzantine"), (A,) * 6)
    beyond = Asynchronous(BenOr(4, 2, "keep"), (A,) * 4)
    fair = Asynchronous(ben_or(3), (R, R, A), Faults(fair=5))
    captures = Asynchronous(ben_or(3), (R, R, A), Faults(captures=1))
    for model in (byzantine, beyond, fair, captures):
        with pytest.raises(Unanswerable):
            cycle(Run(model))


def test_an_impossible_event_is_reported() -> None:
    run = Run(army("RRA"))
    letter = next(iter(keep_guessing(run, 1) or ()))
    assert isinstance(letter, InTransit)
    after = apply_events(run, [letter])
    with pytest.raises(ValueError, match="cannot happen here"):
        apply_events(after, [letter])
    with pytest.raises(ValueError, match="attack cannot happen here"):
        apply_events(run, [A])
    assert apply_events(Run(army("RRA", crashes=1)), [2]).now.crashed == (2,)


@pytest.mark.soak
@settings(max_examples=scaled(40))
@given(POSITIONS)
def test_every_reachable_decision_has_a_witness(run: Run[Configuration]) -> None:
    """A bivalent position has two witnesses, and each replays from its picks."""
    found = valences(run.model, run.now).now
    if run.now.phase is Phase.QUESTIONS or found is None:
        return
    for value in ORDERS:
        shows = witness(run, value)
        if value not in found:
            assert shows is None
            continue
        assert shows is not None
        assert value in shows.now.decisions
        assert shows.picks[: len(run.picks)] == run.picks
        assert Run(run.model, shows.picks).now == shows.now


def test_a_witness_can_use_a_late_start() -> None:
    run = happened(Run(army("RAR", "keep", crashes=1)), "deliver 3", "deliver 8", "deliver 7", "crash 0")
    shows = witness(run, R)
    assert shows is not None
    assert R in shows.now.decisions


@pytest.mark.parametrize("value", ORDERS)
def test_a_witness_chooses_two_coin_tosses_in_a_row(value: str) -> None:
    shows = witness(apply_events(Run(army("RRA", "fair")), two_tosses_in_a_row()[:-1]), value)
    assert shows is not None
    assert value in shows.now.decisions
