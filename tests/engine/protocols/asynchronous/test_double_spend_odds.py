"""Both double-spend formulas, compared with published numbers and with slower computations."""

from fractions import Fraction
from math import exp, factorial

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.protocols.asynchronous.longest_chain import FORMULAS, catch_up, exact, nakamoto, percent
from tests.soak import scaled

TENTH = Fraction(1, 10)
THOUSANDTH = Fraction(1, 1000)


class TestTheFormulas:
    def test_nakamotos_table(self) -> None:
        """q = 0.1, as printed in the paper."""
        printed = [
            1, 0.2045873, 0.0509779, 0.0131722, 0.0034552, 0.0009137,
            0.0002428, 0.0000647, 0.0000173, 0.0000046, 0.0000012,
        ]  # fmt: skip
        assert [round(nakamoto(TENTH, z), 7) for z in range(11)] == printed

    def test_the_exact_values(self) -> None:
        found = [float(exact(TENTH, z)) for z in range(1, 7)]
        assert found == pytest.approx([0.2, 0.056, 0.01712, 0.005456, 0.0017818, 0.0005914], abs=5e-8)
        assert exact(TENTH, 0) == 1
        assert exact(TENTH, 1) == 2 * TENTH

    @pytest.mark.soak
    def test_confirmations_needed_for_a_risk_below_a_thousandth(self) -> None:
        """The two published lists differ from the first entry on."""
        shares = [percent(share) for share in (10, 15, 20, 25, 30, 35, 40)]
        assert [confirmations_for(nakamoto, q, THOUSANDTH) for q in shares] == [5, 8, 11, 15, 24, 41, 89]
        assert [confirmations_for(exact, q, THOUSANDTH) for q in shares] == [6, 9, 13, 20, 32, 58, 133]
        assert confirmations_for(nakamoto, percent(45), THOUSANDTH) == 340
        assert confirmations_for(nakamoto, percent(50), THOUSANDTH) is None

    @pytest.mark.parametrize("q", [TENTH, Fraction(3, 10), Fraction(2, 5)])
    def test_nakamotos_formula_as_published(self, q: Fraction) -> None:
        """1 - sum of Poisson(k) * (1 - (q/p)^(z-k)) equals the code's result, which avoids the subtraction."""
        ratio = float(q / (1 - q))
        for z in range(1, 12):
            mean = z * ratio
            kept = sum(exp(-mean) * mean**k / factorial(k) * (1 - ratio ** (z - k)) for k in range(z + 1))
            assert nakamoto(q, z) == pytest.approx(1 - kept, abs=1e-12)

    @pytest.mark.parametrize("q", [TENTH, Fraction(3, 10), Fraction(9, 20)])
    def test_the_exact_formula_is_the_sum_over_all_races(self, q: Fraction) -> None:
        """The attacker has k blocks at the miners' block z with probability C(k+z-1, k) p^z q^k."""
        p = 1 - q
        for z in range(1, 8):
            ahead, chance = Fraction(0), p**z
            total = Fraction(0)
            for k in range(z):
                total += chance * catch_up(q, z - k)
                ahead += chance
                chance = chance * (k + z) * q / (k + 1)
            assert exact(q, z) == total + 1 - ahead

    @settings(max_examples=scaled(40))
    @given(st.integers(1, 49), st.integers(0, 30))
    def test_risk_falls_with_confirmations_and_rises_with_attacker_share(self, share: int, z: int) -> None:
        q = percent(share)
        for _, formula in FORMULAS.values():
            assert 0 <= formula(q, z + 1) <= formula(q, z) <= 1
            assert formula(q, z) <= formula(percent(share + 1), z)

    def test_an_attacker_with_half_the_work_always_catches_up(self) -> None:
        for q in (Fraction(1, 2), Fraction(3, 5)):
            assert nakamoto(q, 50) == exact(q, 50) == catch_up(q, 50) == 1
        assert catch_up(TENTH, 3) == Fraction(1, 729)
        assert catch_up(TENTH, 0) == catch_up(TENTH, -2) == 1
        assert nakamoto(Fraction(0), 1) == exact(Fraction(0), 1) == 0

    def test_tiny_probabilities_keep_their_precision(self) -> None:
        """Small results keep their digits, even where 1 - (1 - x) would be 0 in floating point."""
        assert 0 < nakamoto(TENTH, 30) < 1e-15
        assert nakamoto(TENTH, 30) < exact(TENTH, 30)
        assert 0 < nakamoto(Fraction(49, 100), 1000) < 1

    def test_the_search_includes_its_upper_bound(self) -> None:
        assert confirmations_for(nakamoto, TENTH, THOUSANDTH, most=5) == 5
        assert confirmations_for(nakamoto, TENTH, THOUSANDTH, most=4) is None
        assert confirmations_for(exact, TENTH, exact(TENTH, 3)) == 4

    def test_each_formula_has_a_label_with_its_source(self) -> None:
        assert list(FORMULAS) == ["nakamoto", "exact"]
        assert [formula for _, formula in FORMULAS.values()] == [nakamoto, exact]
        assert [label.split(",")[0] for label, _ in FORMULAS.values()] == ["Nakamoto 2008", "Rosenfeld 2014"]


def confirmations_for(formula, share, risk, most=1000):
    """The fewest confirmations with a probability below `risk`, or None if `most` are not enough."""
    return next((z for z in range(most + 1) if formula(share, z) < risk), None)
