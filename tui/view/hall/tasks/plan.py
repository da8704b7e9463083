"""The slides of a plan."""

from levels.game.position import Position
from levels.generals.tasks.plan import Plan
from tui.view.board.as_text import body_lines
from tui.view.game_board import board_of
from tui.view.generals.judges import known_facts
from tui.view.hall.evidence import main_panel, without_controls
from tui.view.hall.task_view import HallView


def situation_facts(position: Position, task: Plan, voted: bool) -> list[str]:
    panels = {panel.id: panel for panel in board_of(position).panels}
    roads = [f"Roads: {line}" for line in body_lines(panels["roads"].body)] if "roads" in panels else []
    if voted:
        return [*roads, *known_facts(task.judge_)]
    table = without_controls(main_panel(position), "The choices, before any change:")
    listed = " ".join(" ".join(table).split())
    return [*roads, *(fact for fact in known_facts(task.judge_) if fact not in listed), *table]


VIEW = HallView(situation_facts=situation_facts)
