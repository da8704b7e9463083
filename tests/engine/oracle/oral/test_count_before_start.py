"""Counting by symmetry agrees with the explicit tree, the closed form and the two lemmas."""

from random import Random

import pytest

from engine.model.orders import ATTACK, RETREAT
from engine.oracle.oral.knapsack import Condition
from engine.oracle.oral.lemmas import prove
from tests.engine.oracle.armies import Setting, army, seated, settings_of
from tests.engine.oracle.oral.count_before_start_helpers import path_by_path
from tests.engine.oracle.oral.instance import OralInstance
from tests.soak import soak_except


def numbers(setting: Setting) -> tuple[OralInstance, Condition]:
    n, m, t, order, loyal, condition = setting
    return OralInstance(n, m, t, loyal, order), condition


ALL = list(settings_of(10, 3))


def test_there_are_840_settings_up_to_ten_generals_and_depth_three() -> None:
    assert len(ALL) == 840


@pytest.mark.parametrize("n", soak_except(range(3, 11), *range(3, 6)))
def test_counting_agrees_with_the_explicit_tree(n: int) -> None:
    for setting in ALL:
        if setting[0] == n:
            counted, condition = numbers(setting)
            model = army(n, setting[1], seated(n, setting[2], setting[4]), setting[3])
            assert counted.fewest_lies(condition) == path_by_path(model, condition), setting


@pytest.mark.parametrize("n", [3, 4, 5, 6])
def test_swapping_the_default_mirrors_the_result(n: int) -> None:
    for n_, m, t, order, loyal, condition in ALL:
        if n_ == n:
            other = RETREAT if order == ATTACK else ATTACK
            mirrored = OralInstance(n, m, t, loyal, other, default=ATTACK)
            assert mirrored.fewest_lies(condition) == OralInstance(n, m, t, loyal, order).fewest_lies(condition)
            model = army(n, m, seated(n, t, loyal), other, default=ATTACK)
            assert mirrored.fewest_lies(condition) == path_by_path(model, condition)
            if mirrored.applies(condition):
                proved = prove(n, m, t, loyal, other, tie=ATTACK).proves
                assert proved == (mirrored.fewest_lies(condition) is None)


@pytest.mark.soak
def test_the_lemmas_stay_sound_with_mixed_defaults() -> None:
    random, proved = Random(1), 0
    for n, m, t, order, loyal, condition in settings_of(7, 2):
        default = tuple(random.choice((ATTACK, RETREAT)) for _ in range(n))
        least = path_by_path(army(n, m, seated(n, t, loyal), order, default), condition)
        if prove(n, m, t, loyal, order, tie=None).proves:
            proved += 1
            assert least is None
    assert proved > 50


def closed_form(n: int, m: int, t: int, order: str, loyal: bool) -> bool:
    """Whether an attack is impossible, assuming that the condition applies."""
    depth = min(m, n - 2)
    if not loyal:
        return t <= depth and n >= 2 * t + depth - 1
    return depth == 0 or (n > 2 * t + depth if order == ATTACK else n >= 2 * t + depth)


@pytest.mark.soak
def test_the_closed_form_and_the_lemmas_agree_on_2688_settings() -> None:
    proved = breakable = unstated = 0
    for n, m, t, order, loyal, condition in settings_of(14, 5):
        counted = OralInstance(n, m, t, loyal, order)
        if not counted.applies(condition):
            unstated += 1
            assert counted.fewest_lies(condition) is None
            continue
        impossible = counted.fewest_lies(condition) is None
        assert impossible == closed_form(n, m, t, order, loyal), (n, m, t, order, loyal, condition)
        assert prove(n, m, t, loyal, order).proves == impossible, (n, m, t, order, loyal, condition)
        proved += impossible
        breakable += not impossible
    assert (proved, breakable, unstated) == (1067, 1497, 124)


def test_depth_beyond_n_minus_2_changes_nothing() -> None:
    for n in range(3, 8):
        for m in range(n - 2, n + 3):
            for t in range(1, n - 1):
                assert OralInstance(n, m, t, True).fewest_lies("validity") == OralInstance(
                    n, n - 2, t, True
                ).fewest_lies("validity")
                assert prove(n, m, t, True, ATTACK) == prove(n, n - 2, t, True, ATTACK)


def test_consistency_is_the_cheaper_of_the_two() -> None:
    for n, m, t, order, loyal, _ in settings_of(8, 2):
        counted = OralInstance(n, m, t, loyal, order)
        parts = [counted.fewest_lies(part) for part in ("agreement", "validity")]
        known = [part for part in parts if part is not None]
        assert counted.fewest_lies("consistency") == min(known, default=None)
        assert counted.applies("consistency") == (counted.applies("agreement") or counted.applies("validity"))


def test_known_results_for_large_models() -> None:
    """Regression values from the counting solver. The closed form says which are impossible."""
    assert OralInstance(13, 4, 4, False).fewest_lies("agreement") is None
    assert OralInstance(13, 4, 5, False).fewest_lies("agreement") == 19
    assert OralInstance(25, 7, 7, False).fewest_lies("agreement") is None
    assert OralInstance(25, 7, 8, False).fewest_lies("agreement") == 69
    assert OralInstance(25, 7, 9, True).fewest_lies("validity") == 9396


def test_the_proofs_are_short() -> None:
    assert len(prove(7, 2, 2, False, ATTACK).steps) == 5
    assert len(prove(10, 3, 3, False, ATTACK).steps) == 9


def test_the_hint_is_the_first_failing_proof_step() -> None:
    steps = prove(6, 2, 2, True, ATTACK).steps
    assert [step.holds for step in steps] == [True, False]
    assert steps[1].text == (
        "A loyal lieutenant says ATTACK. Each loyal tent counts 4 votes on it: 2 honest,"
        " which you cannot change, and 2 yours; a tie, which counts as RETREAT: lies can win."
    )
    theirs = prove(6, 2, 2, True, ATTACK, yours=False).steps
    assert theirs[1].text == (
        "A loyal lieutenant says ATTACK. Each loyal tent counts 4 votes on it: 2 honest, which the"
        " traitors cannot change, and 2 theirs; a tie, which counts as RETREAT: lies can win."
    )


def test_the_proof_fails_where_tie_breaks_differ() -> None:
    alike, mixed = prove(5, 1, 1, False, ATTACK), prove(5, 1, 1, False, ATTACK, tie=None)
    assert alike.proves
    assert not mixed.proves
    assert mixed.steps[-1].text == "All loyal tents count the same 4 votes, but they count a tie differently."
    model = army(5, 1, (0,), default=("retreat", "attack", "retreat", "retreat", "retreat"))
    assert path_by_path(model, "agreement") == 2
