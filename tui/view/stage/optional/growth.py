"""The message count panel, on boards where that number matters."""

from engine.model.transitions import Model
from levels.stage.snapshot import Snapshot
from tui.view.board.model import Panel
from tui.view.stage.optional import growth_charts as growth
from tui.view.stage.presenter import presenter_of
from tui.view.stage.visibility import Visibility


def panels(snapshot: Snapshot, sight: Visibility | None) -> list[Panel]:
    """Show the panel in the war room, and in the levels of a protocol whose point is its low message count."""
    if sight is None or snapshot.task or not isinstance(snapshot.model, Model):
        return []
    machine = snapshot.model.machine
    presenter = presenter_of(machine)
    compared = growth.NAMES if snapshot.goal is None else presenter.compared
    if machine.id not in compared:
        return []
    roads = getattr(machine, "neighbours", ())
    if any(len(near) < machine.processes - 1 for near in roads):
        # The formula assumes a complete graph.
        return []
    id, size = machine.id, (machine.processes, *presenter.growth())
    charts = (growth.by_traitors(compared), growth.by_generals(id, *size), growth.by_rounds(id, *size))
    return [growth.panel(charts)]
