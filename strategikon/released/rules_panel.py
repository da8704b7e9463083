"""The Rules panel, from before the rules had their own place below the picture."""

from dataclasses import replace

from levels.stage.snapshot import Snapshot
from tui.view.board import Panel
from tui.view.boards.visibility import Visibility
from tui.view.panels.drawing import Line
from tui.view.panels.grid import Grid
from tui.view.panels.prose import Prose
from tui.view.panels.rows import Rows

HELP = "The rules of this level."


def panels(scene: Snapshot, sight: Visibility | None) -> list[Panel]:
    return [Panel("rules", "Rules", Prose(lines(scene)), "low", HELP)] if scene.rules else []


def append_rules(scene: Snapshot, panel: Panel | None) -> Panel | None:
    """Append the rules to a list or table panel, so that they need no panel of their own."""
    if panel is None or not scene.rules or not isinstance(panel.body, Rows | Grid):
        return panel
    return replace(panel, body=replace(panel.body, below=(*panel.body.below, *lines(scene))))


def lines(scene: Snapshot) -> tuple[Line, ...]:
    return tuple(Line(line) for line in scene.rules.splitlines())
