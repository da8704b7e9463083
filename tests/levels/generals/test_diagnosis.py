"""The argument "diagnosis", against a rule that needs no runs."""

from itertools import combinations, product

import pytest

from levels.format.campaign import FOLDER
from levels.format.io.errors import LevelErrors
from levels.format.load import loads
from levels.generals.arguments.diagnosis import DiagnosisArgument

TEXT = next(FOLDER.glob("0*/four-computers.toml")).read_text("utf-8")


def diagnosis(computers: int) -> DiagnosisArgument:
    stages = TEXT[: TEXT.rindex("scenario =")]
    dock = f"""
        scenario = {{ protocol = "majority-vote", generals = {computers + 1}, order = "attack" }}
        player = {{ role = "student" }}
        task = {{ kind = "cases", play = "diagnosis" }}
        goal = {{ make = "cases" }}
        reference = {{}}
    """
    return DiagnosisArgument(loads(stages + dock, "four-computers.toml").stages[-1])


@pytest.mark.parametrize("computers", [3, 4, 5])
def test_the_suspects_are_a_lone_stray_and_a_source_that_could_cause_the_split(computers: int) -> None:
    argument, seen = diagnosis(computers), set()
    answers = [set(each) for size in range(computers + 2) for each in combinations(range(computers + 1), size)]
    for series, number in product(range(6), range(3)):
        case = argument.case(series, number)
        strays = {p for p, did in enumerate(case.steering, 1) if did != case.order}
        expected = strays if len(strays) == 1 else set()
        if not case.agreeing or len(strays) == computers:
            expected = expected | {0}
        assert [marks for marks in answers if not case.objection(frozenset(marks))] == [expected]
        seen.add((case.agreeing, case.order, case.steering))
    assert len(seen) >= 6


def test_each_series_needs_three_kinds_of_answer() -> None:
    argument = diagnosis(4)
    for series in range(6):
        answers = [argument.case(series, number).answer for number in range(3)]
        assert sorted((0 in answer, len(answer)) for answer in answers) == [(False, 1), (True, 1), (True, 2)]


@pytest.mark.parametrize("computers", [2, 6])
def test_other_ships_are_refused(computers: int) -> None:
    with pytest.raises(LevelErrors, match="three to five computers"):
        diagnosis(computers)
