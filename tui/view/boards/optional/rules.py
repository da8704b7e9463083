"""The Rules panel: what the player needs to know throughout, such as the generals' protocol."""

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
    """The rules have their own place below the picture."""
    return panel


def lines(scene: Snapshot) -> tuple[Line, ...]:
    return tuple(Line(line) for line in scene.rules.splitlines())
