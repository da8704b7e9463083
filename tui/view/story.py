"""The story of a stage, for a player who wants to read it again."""

from levels.format.level import Level
from tui.view.board.model import Board
from tui.view.draw.goal import Goal
from tui.view.draw.prose import Prose
from tui.view.stages.scenes.orders.scene import OrdersScene


def story_text(board: Board, level: Level) -> list[str]:
    """The story, then the goal and the rules. A stage without a story of its own has the level's."""
    bodies = {panel.id: panel.body for panel in board.panels}
    lines = [board.story or " ".join(level.text.before.split()), ""]
    scene = board.scene
    if isinstance(scene, OrdersScene) and scene.now.phase == "attacking" and scene.night.attack:
        lines[1:1] = [] if scene.night.attack in lines[0] else [scene.night.attack]
    if isinstance(goal := bodies.get("goal"), Goal):
        lines.append(f"Goal: {goal.sentence}")
    if board.rules:
        lines += f"Rule: {board.rules}".splitlines()
    if isinstance(details := bodies.get("story"), Prose):
        lines += [each for each in details.text() if each not in board.story and each not in board.rules]
    return lines
