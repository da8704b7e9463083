"""The cases of "evenings", against rules applied directly to the letters of each evening."""

from itertools import pairwise, product

import pytest

from levels.format.campaign import shipped
from levels.generals.arguments.evenings import DEPTHS, Evenings, WrongEvening, changed
from levels.generals.judges.letters import MARCH, LettersJudge
from tests.earlier_levels import earlier_level

STAGE = shipped().level("chain-of-worlds").stages[0]


def with_scenario(**keys):
    return STAGE.model_copy(update={"scenario": STAGE.scenario.with_keys(keys)})


def wrong_evenings(case: WrongEvening, rule: tuple[str, ...]) -> list[int]:
    """Each general's boxes run from all his letters down to none; Belisarius's last is for no attack."""
    depth = len(case.judge.worlds) - 2
    first, second = rule[: depth // 2 + 2], rule[depth // 2 + 2 :]
    actions = [(first[-2 - arrived // 2], second[-1 - (arrived + 1) // 2]) for arrived in range(depth, -1, -1)]
    actions.append((first[-1], second[-1]))
    allowed = [{2}, *[{0, 2}] * depth, {0}]
    return [evening for evening, both in enumerate(actions) if both.count(MARCH) not in allowed[evening]]


@pytest.mark.parametrize("depth", DEPTHS)
def test_only_the_answer_moves_the_mistake_on_until_it_reaches_the_end(depth: int) -> None:
    argument = Evenings(with_scenario(depth=depth))
    for series, way in enumerate((1, -1) * 3):
        cases = [argument.case(series, number) for number in range(argument.length)]
        for case, box in product(cases, range(len(cases[0].targets))):
            assert wrong_evenings(case, case.rule) == [case.evening]
            moved = wrong_evenings(case, changed(case.rule, frozenset({box}))) == [case.evening + way]
            assert moved == (not case.objection(frozenset({box})))
        assert all(changed(one.rule, one.answer) == other.rule for one, other in pairwise(cases))
        assert cases[-1].evening + way in (0, len(cases[-1].judge.worlds) - 1)


def test_the_first_series_starts_from_the_rule_on_the_board_and_later_ones_differ() -> None:
    argument = Evenings(STAGE)
    cases = [argument.case(*at) for at in product(range(6), range(3))]
    assert cases[0].rule == tuple(knob.start for knob in cases[0].judge.knobs())
    assert len({(case.rule, case.answer) for case in cases}) == len(cases)


def test_a_chain_that_does_not_fit_is_refused() -> None:
    assert [bool(Evenings.mismatch(with_scenario(depth=depth))) for depth in (1, 2, 6, 7)] == [1, 0, 0, 1]


def test_an_older_file_can_still_ask_for_the_number_of_changes() -> None:
    stage = earlier_level("chain-of-worlds").stages[0]
    assert LettersJudge(stage, stage.task).claim_answer("fault") == 3
