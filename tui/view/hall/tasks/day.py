"""The slides of a day."""

from collections.abc import Iterator

from levels.game.position import Position
from levels.generals.tasks.day import FaultInjectionTask
from levels.stage.solution import Solution, batch_along
from tui.view.draw.rows import Rows
from tui.view.hall.evidence import board_facts, dispatched, evidence_pages, move_pages, playable
from tui.view.hall.pages import HallSlide
from tui.view.hall.task_view import HallView


def situation_facts(position: Position, task: FaultInjectionTask, voted: bool) -> list[str]:
    """None: the solution shows the day as it went."""
    return []


def panel_facts(position: Position, task: FaultInjectionTask, body: Rows) -> list[str]:
    return [_event(*row.cells) for row in body.rows]


def _event(number: str, sender: str, receiver: str, text: str, fate: str) -> str:
    """A letter or an action of a day. As columns, these would be too wide."""
    who = f"{sender} to {receiver}" if receiver else sender
    return f"{number:>2} {who}: {text}" + ("" if fate in ("", "arrives", "guarded") else f" - {fate.upper()}")


def winning_pages(position: Position, task: FaultInjectionTask, solution: Solution) -> Iterator[HallSlide]:
    """The day comes first, because the moves name letters by their numbers, which depend on the faults."""
    assert solution.run is not None
    playing, end = playable(position), position
    while end.batch:
        end = dispatched(end, dict(enumerate(batch_along(playing, end.run, solution.run))))
    yield from evidence_pages(board_facts(end), "The day as it goes")
    yield from move_pages(position, solution)


VIEW = HallView(situation_facts=situation_facts, panel_facts=panel_facts, winning_pages=winning_pages)
