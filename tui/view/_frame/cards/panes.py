"""The Votes and Outcome panels of a run of cards."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import lru_cache

from engine.checker.parse.syntax import CodeError
from engine.grammar import upper
from levels.cards._tally import Tally, tally
from levels.cards.outcome_table import Cell as TableCell
from levels.cards.portraits import Portrait
from levels.tasks.orders import OrdersState
from tui.view._frame.cells import Cell, Cells
from tui.view._frame.description import Pane, waiting
from tui.view.panels.drawing import Line
from tui.view.panels.lines import tone_of
from tui.view.panels.prose import Prose
from tui.view.scenes.orders.picture import Picture
from tui.view.scenes.orders.run import Run

_Row = tuple[str, tuple[TableCell, ...]]
_LONGEST_CELL = 6
_SIGNS = {"-": "- no vote = RETREAT", ")": "( ) own", "!": "! traitor"}
"""How a cell of Votes ends -> its entry in the legend."""
_LABELLED = re.compile(r"[\w ]+:")
_ORDER = re.compile(r" ?\b(A)TTACK\b| ?\b(R)ETREAT\b")


@lru_cache(maxsize=64)
def _tally(run: Run, steps: int | None) -> Tally | None:
    """The night's table after so many steps; None if it has none, or `check` would report a mistake in it."""
    with suppress(CodeError):
        return tally(run.night, run.trace, steps)
    return None


def _section(found: Tally, *titles: str) -> list[_Row]:
    return [row for row, title in zip(found.table.rows, found.sections, strict=True) if title in titles]


def _text(cell: TableCell) -> str:
    return " ".join((*(each.text + ("!" if each.is_lie else "") for each in cell.marks), cell.says)).strip()


def votes_pane(picture: Picture, run: Run | None, steps: int | None, has_votes: bool) -> Pane:
    """The votes in the night's table. If nobody votes, it shows that table, or else what each process holds.

    `steps` is how many of the run's steps have happened; None if all have.
    """
    title = ("Votes" if has_votes else "State") + ("" if steps is None else " so far")
    if run and (found := _tally(run, steps)):
        headings, rows = found.table.headings, _section(found, "Votes", "")
        if grid := _grid(headings, rows):
            texts = [_text(cell) for _, cells in rows for cell in cells]
            signs = [meaning for sign, meaning in _SIGNS.items() if any(e.endswith(sign) for e in texts)]
            legend = (Line("  ".join(signs), "muted"),) if signs else ()
            return Pane(title, (grid, Prose(legend)), grid.width)
        return Pane(title, (Prose(tuple(_listed(headings, rows))),))
    if has_votes:
        return waiting(title, "None counted yet.")
    return Pane(title, (Prose(tuple(line for each in picture.people if each.process for line in _held(each))),))


def _held(person: Portrait) -> Iterator[Line]:
    """What a process has written down, and then the rest of its notes. The scene shows if its timer runs."""
    name, notes = (
        upper(person.name.removeprefix("the ")),
        [e for e in person.notes if not e.endswith(" running")],
    )
    yield from (Line(f"{name}'s {each}") for each in notes if _LABELLED.match(each))
    if rest := [each for each in notes if not _LABELLED.match(each)]:
        yield Line(f"{name}: {', '.join(rest)}")


def _grid(headings: Sequence[str], rows: Sequence[_Row]) -> Cells | None:
    """A line for each heading, with A and R for the orders; None if a cell is too long for that."""
    columns = [[_ORDER.sub(r"\1\2", _text(cell)) for cell in cells] for _, cells in rows]
    if any(len(text) > _LONGEST_CELL for column in columns for text in column):
        return None
    heads = []
    for (label, _), column in zip(rows, columns, strict=True):
        names = (label, label.rpartition(" ")[2], label[:1])
        width = max(1, *map(len, column)) if rows[1:] else len(label)
        heads.append(Cell(next(each for each in names if len(each) <= width), "muted"))
    lines = (
        (Cell(heading), *(Cell(text, f"{tone_of(text)} bold") for text in texts))
        for heading, *texts in zip(headings, *columns, strict=True)
        if any(texts)
    )
    return Cells(((Cell("from" if rows[1:] else "", "muted"), *heads), *lines))


def _listed(headings: Sequence[str], rows: Sequence[_Row]) -> Iterator[Line]:
    for at, heading in enumerate(headings):
        if texts := [(label, text) for label, cells in rows if (text := _text(cells[at]))]:
            yield Line(upper(heading), "muted")
            yield from (Line(f"{label}: {text}" if rows[1:] else text) for label, text in texts)


def outcome_pane(run: Run | None, now: OrdersState) -> Pane:
    if run is None:
        return waiting("Outcome", "Not run yet.")
    lines = []
    if now.phase == "attacking":
        lines.append(Line("As it stands:", "muted"))
    elif now.phase == "writing" and run.trace.world.orders != now.orders:
        lines.append(Line("Before your edit:", "muted"))
    if not run.explanation:
        lines += _decisions(run)
    return Pane("Outcome", (Prose((*lines, verdict_of(run, now))),))


def _decisions(run: Run) -> Iterator[Line]:
    if found := _tally(run, None):
        for _, cells in _section(found, "Outcome"):
            for heading, text in zip(found.table.headings, map(_text, cells), strict=True):
                if not text.startswith("("):
                    yield Line(f"{heading} {text}")


def verdict_of(run: Run, now: OrdersState) -> Line:
    """How a run ends. Pink always means that the protocol has failed, and green that it has held."""
    night, tricks = run.night, run.trace.tricks
    if run.explanation:
        is_example = now.phase == "won" and run.trace is not now.trace
        return Line(run.explanation.consequence, "gold" if is_example else "lie")
    if run.trace.ending == "cut":
        return Line("This run goes on and on.", "muted")
    if night.attack_wins or now.phase == "attacking":
        return Line("Goal not reached.", "muted")
    if now.phase != "won" or night.impossible or not tricks:
        return Line("This run ends well.", "loyal")
    return Line(f"{upper(night.words.enemy)} interferes, in vain.", "loyal")
