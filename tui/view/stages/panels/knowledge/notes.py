"""The panel for the player's private notes on the other generals. They don't affect the game."""

from levels.stage.snapshot import NOTES, SUSPICIONS
from tui.view.board.model import Panel
from tui.view.draw.body import Row
from tui.view.draw.rows import Rows
from tui.view.stages.panels.visibility import Visibility

HELP = "Your own notes: whom you trust. They have no effect, and nobody else reads them."


def panel(sight: Visibility) -> Panel:
    rows = tuple(_row(sight, p) for p in sight.processes if p not in sight.seats)
    return Panel("suspects", "Suspects", Rows((), rows), "low", HELP)


def _row(sight: Visibility, process: int) -> Row:
    name = sight.name(process)
    value = sight.scene.notes.get(process, SUSPICIONS[-1])
    if sight.scene.over:
        return Row((name, value), why=f"Your note on {name}.")
    why = f"Your note on {name}; nobody else reads it."
    return Row((name,), place=NOTES + process, value=value, options=SUSPICIONS, state="open", why=why)
