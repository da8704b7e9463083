"""Gives the runs of a plan, which the oracle builds without the level, the level's display names."""

from copy import copy
from typing import Any

from engine.model.run import Run
from levels.format.level import Stage


def with_display_names(stage: Stage, run: Run[Any]) -> Run[Any]:
    """Replay a run with the level's names.

    The level names the processes of its own scenario. If a plan changes the protocol, they are matched by
    position.
    """
    if not (names := stage.names):
        return run
    machine = copy(run.protocol.machine)
    if machine.id != stage.scenario.machine.id:
        pairs = zip(machine.names, stage.scenario.default_names, strict=False)
        names = {name: names[usual] for name, usual in pairs if usual in names}
    machine.names = tuple(names.get(name, name) for name in machine.names)
    machine.titles = {name: names[name] for name in machine.titled() if name in names}
    return Run(run.protocol.with_machine(machine), run.picks)
