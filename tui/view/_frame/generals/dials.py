"""Turns a stage's choices into dials, which space changes and enter never does."""

from collections.abc import Iterable
from dataclasses import replace

from levels.phrases import shown, upper
from tui.view._frame.cells import Cell, Cells
from tui.view._frame.layout import ORDERS_TEXT_WIDTH
from tui.view.panels.body import Row
from tui.view.panels.lines import Place, tone_of
from tui.view.scenes.knobs import Dial


def one_dial(alternatives: Iterable[Row], why: str = "") -> Row:
    """One row for a choice that a list shows as several alternatives. Its value is "" until one is drafted."""
    rows = list(alternatives)
    value = next((each.sets for each in rows if each.chosen), "")
    return Row((), rows[0].place, value, options=tuple(each.sets for each in rows), state="open", why=why)


def switch(alternative: Row, why: str = "") -> Row:
    """A row that drafts one alternative at space or a click. The cursor alone chooses nothing."""
    return Row(alternative.cells, alternative.place, turns=alternative.sets, state="open", why=why)


def question(text: str, row: Row, at: Place) -> Cells:
    answer = Cell(shown(row.value) or "choose", f"{tone_of(row.value, 'plain')} bold", at, True)
    asked = Cell(text, "gold")
    fits = len(f"{text} [{answer.text}]") <= ORDERS_TEXT_WIDTH
    return Cells(((asked, answer),) if fits else ((asked,), (answer,)))


def of_plan(dials: Iterable[Dial]) -> tuple[Cells, dict[Place, Row]]:
    """A line for each setting of a plan, and the rows of those that can be changed."""
    placed = {(each.place, 0): each for each in dials}
    cells = (
        (Cell(upper(dial.title), "gold"), Cell(shown(dial.value), "plain bold", at, dial.open))
        for at, dial in placed.items()
    )
    return Cells(tuple(cells)), {
        at: replace(dial.row, why=dial.text) for at, dial in placed.items() if dial.open
    }
