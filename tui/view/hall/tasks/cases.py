"""The slides of a series of cases."""

from collections.abc import Iterator

from engine.util.grammar import join_names
from levels.game.position import Position
from levels.generals.tasks.cases import Cases
from levels.stage.solution import Solution
from tui.view.draw.rows import Rows
from tui.view.hall.evidence import board_facts, dispatched, evidence_pages
from tui.view.hall.pages import HallSlide, for_audience
from tui.view.hall.task_view import HallView


def situation_facts(position: Position, task: Cases, voted: bool) -> list[str]:
    """None: the solution shows each case."""
    return []


def panel_facts(position: Position, task: Cases, body: Rows) -> list[str]:
    """The facts of a case, followed by its story, which asks the question."""
    lines = [*(line.text for line in body.above), task.case(position.run.now).story]
    return list(map(for_audience, lines))


def winning_pages(position: Position, task: Cases, solution: Solution) -> Iterator[HallSlide]:
    """Each case of a series, followed by its answer."""
    for number in range(1, task.length + 1):
        case, head = task.case(position.run.now), f"Case {number} of {task.length}"
        yield from evidence_pages(board_facts(position), head)
        answer = join_names([case.targets[at] for at in sorted(case.answer)]) or "none"
        yield HallSlide("text", head, lines=(f"Answer: {answer}.", for_audience(case.lesson)), right=True)
        position = dispatched(position, task.labels(position.run.now, case.answer))
        if position.batch:
            position = dispatched(position, {0: position.batch[0].options[0].label})


VIEW = HallView(situation_facts=situation_facts, panel_facts=panel_facts, winning_pages=winning_pages)
