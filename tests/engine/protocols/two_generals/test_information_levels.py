"""The randomised Two Generals.

Every pattern of losses with every key, and levels computed without the machine.
"""

from dataclasses import replace
from fractions import Fraction
from itertools import product
from typing import Any

import pytest

from engine.model.agents import Seeded
from engine.model.faults import Faults
from engine.model.orders import ATTACK, RETREAT
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.oracle.two_generals.odds import Odds, exact_odds, simulate
from engine.protocols import PROTOCOLS, machine
from engine.protocols.two_generals.information_levels import InformationLevels, InformationState, Notice
from tests.engine.worlds import decided, entries
from tests.soak import soak

A, R = ATTACK, RETREAT
Pattern = tuple[tuple[bool, bool], ...]
"""For each round, whether the first and the second general's message arrives."""


def coin(rounds: int, inputs: tuple[str, str] = (A, A), captures: int | None = None) -> Rounds:
    return Rounds(InformationLevels(rounds), inputs, Faults(captures=captures))


def finished(model: Rounds, key: int, pattern: Pattern) -> Run[Any]:
    """The run in which nature draws this key and these messages arrive."""
    run: Run[Any] = Run(model).then(key - 1)
    while (choice := run.pending) is not None:
        sender, round_ = choice.subject.process, choice.subject.round
        run.extend(int(not pattern[round_ - 1][sender]))
    return run


def patterns(rounds: int) -> list[Pattern]:
    return list(product(product((True, False), repeat=2), repeat=rounds))


def levels(pattern: Pattern) -> tuple[int, int]:
    """The information levels by the deliveries (Lynch 5.2.1): highest[i][j] is what i knows of j's level.

    A level is 0 until a general has heard from the other, directly or not. Then it is one more than the highest
    level that it knows the other to have.
    """
    known: list[list[int | None]] = [[0, None], [None, 0]]
    for round_ in pattern:
        before = [list(row) for row in known]
        for sender, arrives in enumerate(round_):
            if arrives:
                for j in (0, 1):
                    heard = [x for x in (known[1 - sender][j], before[sender][j]) if x is not None]
                    known[1 - sender][j] = max(heard, default=None)
        for i in (0, 1):
            other = known[i][1 - i]
            known[i][i] = 0 if other is None else other + 1
    return known[0][0] or 0, known[1][1] or 0


class TestTheOddsOfDisaster:
    @pytest.mark.parametrize("rounds", [1, 2, 3, soak(4)])
    def test_every_pattern_and_every_key(self, rounds: int) -> None:
        """For each pattern, the probability that only one attacks is at most 1/r, and 1/r in the worst case."""
        model = coin(rounds)
        worst = Fraction(0)
        for pattern in patterns(rounds):
            runs = [finished(model, key, pattern) for key in range(1, rounds + 1)]
            alone = [decided(run.now) in ("AR", "RA") for run in runs]
            low, high = sorted(levels(pattern))
            assert {tuple(state.level for state in run.now.states) for run in runs} == {levels(pattern)}
            assert high - low <= 1
            assert sum(alone) == high - low
            assert sum(decided(run.now) == "AA" for run in runs) == low
            chance = Fraction(sum(alone), rounds)
            assert {model.machine.danger(run.now) for run in runs} == {chance}
            worst = max(worst, chance)
        assert worst == Fraction(1, rounds)

    @pytest.mark.parametrize("rounds", [1, 2, 3, 4])
    def test_if_every_message_arrives_both_attack_for_certain(self, rounds: int) -> None:
        assert exact_odds(coin(rounds, captures=0), Fraction(0)) == {(A, A): 1}
        run = finished(coin(rounds), rounds, ((True, True),) * rounds)
        assert [state.level for state in run.now.states] == [rounds, rounds]
        assert model_says(run, "validity") == (True, "both wanted to attack, and every message arrived")

    @pytest.mark.parametrize("rounds", [2, 3])
    def test_a_network_that_knows_the_key_can_always_split_them(self, rounds: int) -> None:
        """The bound only holds for losses chosen without knowing the key."""
        for key in range(1, rounds + 1):
            ends = {decided(finished(coin(rounds), key, pattern).now) for pattern in patterns(rounds)}
            assert ends & {"AR", "RA"}

    def test_more_rounds_are_safer_than_any_chain(self) -> None:
        """With independent losses (p = 1/4) too, more rounds make it less likely that only one attacks."""
        alone = [Odds.of(exact_odds(coin(rounds), Fraction(1, 4))).alone for rounds in (1, 2, 3)]
        assert alone == sorted(alone, reverse=True)
        assert all(chance <= Fraction(1, rounds) for rounds, chance in enumerate(alone, 1))

    def test_seeded_runs_fall_within_their_interval(self) -> None:
        found = simulate(coin(2), Fraction(1, 4), matches=500, seed=11)
        truth = exact_odds(coin(2), Fraction(1, 4))
        assert sum(truth.values()) == 1
        assert all(found.contains(decisions, chance) for decisions, chance in truth.items())


def model_says(run: Run[Any], name: str) -> tuple[bool, str]:
    verdict = find_property(run.model, name).judge(run.model, run.now)
    return verdict.holds, verdict.why


class TestTheRule:
    @pytest.mark.parametrize("inputs", [(A, R), (R, A), (R, R)])
    def test_nobody_attacks_unless_both_want_to(self, inputs: tuple[str, str]) -> None:
        for key, pattern in product((1, 2), patterns(2)):
            run = finished(coin(2, inputs), key, pattern)
            assert decided(run.now) == "RR"
            assert model_says(run, "validity") == (True, "at least one did not want to attack, and nobody does")

    def test_more_keys_than_rounds_would_split_them(self) -> None:
        """The bound is tight: if the key could be r+1, both might not attack although everything arrives."""
        run = finished(coin(2), 2, ((True, True), (True, True)))
        states = [InformationLevels.verdict(InformationState(s.level, 3, s.wishes)) for s in run.now.states]
        assert states == [R, R]

    def test_a_lost_message_and_its_explanation(self) -> None:
        """r = 2, key 2: the last message to Belisarius is lost, and only Narses attacks."""
        run = finished(coin(2), 2, ((True, True), (True, False)))
        assert decided(run.now) == "RA"
        assert model_says(run, "agreement") == (False, "Narses attacks, Belisarius retreats")
        assert model_says(run, "validity") == (True, "a message was captured, so nothing is promised")
        assert run.model.machine.report(run.model, run.now) == {"key": 2, "levels": [1, 2], "danger": "1/2"}

    def test_nothing_arrives(self) -> None:
        run = finished(coin(3), 1, ((False, False),) * 3)
        assert decided(run.now) == "RR"
        assert run.spent() == {"captures": 6}

    def test_nature_draws_the_key(self) -> None:
        keys = {play(coin(3, captures=0), {"nature": Seeded(seed)}).now.states[0].key for seed in range(20)}
        assert keys == {1, 2, 3}
        start = Run(coin(3))
        assert start.pending is not None
        assert (start.pending.owner, [o.label for o in start.pending.options]) == ("nature", ["1", "2", "3"])

    def test_message_texts(self) -> None:
        run = Run(coin(4)).finish_honestly()
        assert len(entries(run, "sent")) == 8
        assert [entry.round for entry in entries(run, "sent")] == [1, 1, 2, 2, 3, 3, 4, 4]

    def test_message_texts_do_not_reveal_the_key(self) -> None:
        army = InformationLevels(3)
        assert army.words(Notice(0, 3, (A, ""))) == "level 0, the key under seal; Belisarius wishes ATTACK"
        assert army.words(Notice(0, 0, ("", R))) == "level 0, no key yet; Narses wishes RETREAT"
        assert "3" not in str(army.facts(0, InformationState(1, 3, (A, A))))
        assert army.facts(1, InformationState(0, 0, ("", A))) == (
            ("level", "0"),
            ("key", "unknown"),
            ("his wish", "unknown"),
        )
        assert army.label(Notice(2, 1, (A, A))) == "level 2"
        assert army.label(None) == "silence"
        assert army.recode(Notice(1, 1, (A, ""))) == Notice(1, 1, (R, ""))

    def test_every_verdict_has_an_explanation(self) -> None:
        """This includes final states that the protocol never reaches."""

        def why(inputs: tuple[str, str], made: tuple[str, str], **more: Any) -> tuple[bool, str, bool]:
            model = coin(2, inputs)
            end = replace(finished(model, 1, ((True, True),) * 2).now, decisions=made, **more)
            verdict = find_property(model, "validity").judge(model, end)
            return verdict.holds, verdict.why, verdict.stated

        assert why((A, R), (A, R)) == (False, "Belisarius attacks though at least one did not want to", True)
        assert why((A, R), (R, A)) == (False, "Narses attacks though at least one did not want to", True)
        idle = "retreats though both wanted to attack and every message arrived"
        assert why((A, A), (R, A)) == (False, f"Belisarius {idle}", True)
        assert why((A, A), (A, R)) == (False, f"Narses {idle}", True)
        assert why((A, A), (A, R), taken=1) == (True, "a message was captured, so nothing is promised", False)

    def test_the_keys_holder_is_shown_but_not_its_value(self) -> None:
        run = finished(coin(2), 2, ((False, False),) * 2)
        facts = [dict(run.model.machine.facts(p, run.now.states[p])) for p in (0, 1)]
        assert [each["key"] for each in facts] == ["under seal", "unknown"]
        assert run.model.machine.report(run.model, run.now)["key"] == 2

    def test_its_properties(self) -> None:
        army = machine("information-levels", rounds=3)
        assert tuple(p.name for p in army.properties()) == PROTOCOLS["information-levels"].promises
