"""Lecture hall pages: large text, fitting the screen, and a stable layout while numbers are typed."""

from typing import Any

import pytest

from levels.lecture.hall.ballot import Ballot, Option
from tui.app.look.block_letters import block_letters
from tui.app.widgets.wall import render_slide
from tui.view.hall.pages import HallSlide

ALONE = HallSlide(
    "answer", "ATTACK", "61", "of 80 of you", "marched alone", ("C is the traitor.",), right=False
)


def lines(page: HallSlide, width: int, height: int, ascii: bool = False, **given: Any) -> list[str]:
    return [line.rstrip() for line in render_slide(page, width, height, ascii, **given).plain.split("\n")]


def test_block_letters_fill_the_available_space() -> None:
    assert block_letters("61", 20, 3) == ["█▀▀ ▄█ ", "█▀█  █ ", "▀▀▀ ▀▀▀"]
    assert block_letters("61", 20, 5)[0] == "██████    ██  "
    assert block_letters("61", 20, 5, ascii=True)[0] == "######    ##  "
    assert block_letters("61", 20, 3, ascii=True) == []
    assert block_letters("no €", 80, 24) == []


@pytest.mark.parametrize(("width", "height"), [(60, 17), (80, 21), (120, 33)])
@pytest.mark.parametrize("ascii", [False, True])
def test_a_page_fits(width: int, height: int, ascii: bool) -> None:
    drawn = lines(ALONE, width, height, ascii)
    assert len(drawn) <= height
    assert max(map(len, drawn)) <= width
    assert {"ATTACK", "of 80 of you", "C is the traitor."} <= {line.strip() for line in drawn}


def test_capitals_are_used_when_block_letters_do_not_fit() -> None:
    page = HallSlide("answer", "RETREAT", "19", "of 80 of you", "disobeyed a loyal commander", ("One.", "Two."))
    assert "DISOBEYED A LOYAL COMMANDER" in {line.strip() for line in lines(page, 60, 17)}


@pytest.mark.parametrize("options", [("ATTACK", "RETREAT"), ("obey what C told you, whatever it is", "stay")])
def test_nothing_moves_while_a_number_is_typed(options: tuple[str, ...]) -> None:
    page = HallSlide("vote", ballot=Ballot("What do you do?", tuple(map(Option, options))))
    before = lines(page, 80, 21, counts=(None, None), field=0)
    after = lines(page, 80, 21, counts=(123, None), field=0)
    assert len(before) == len(after)
    changed = [(old, new) for old, new in zip(before, after, strict=True) if old != new]
    assert changed
    for old, new in changed:
        assert len(old) - len(old.lstrip()) == len(new) - len(new.lstrip())
