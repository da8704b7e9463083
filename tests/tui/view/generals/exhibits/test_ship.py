"""The picture of the argument "diagnosis"."""

import pytest

from levels.format.campaign import shipped
from levels.generals.arguments.diagnosis import DiagnosisArgument
from tui.view.draw.body import RenderContext
from tui.view.draw.lines import plain
from tui.view.generals.arguments.diagnosis import ShipView

CASES = [DiagnosisArgument(shipped().level("four-computers").stages[2]).case(0, number) for number in range(3)]


def picture(view: ShipView) -> str:
    return "\n".join(map(plain, view.draw(RenderContext(80, 15)).lines))


@pytest.mark.parametrize("case", CASES)
def test_a_right_answer_shows_its_suspects_and_a_flight_that_really_happens(case) -> None:
    shown = picture(ShipView(case, case.answer, "right", ()))
    assert shown.count("←") + shown.count("→") == len(case.answer)
    assert ("or this" in shown) == (len(case.answer) == 2)
    assert "would" not in shown


def test_the_note_on_the_last_computer_fits() -> None:
    assert "if broken →" in picture(ShipView(CASES[0], frozenset({4}), "wrong", ()))
