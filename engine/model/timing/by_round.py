"""Splits a finished run into rounds. A prefix of its picks would skip the rounds that have no choice."""

from collections.abc import Iterator
from typing import Any, cast

from engine.model.configuration import Choice, Configuration, Option, Phase, Subject
from engine.model.machine import Machine
from engine.model.owner import SCHEDULER
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.util.fast_replace import replace

_PAUSE = Choice(SCHEDULER, Subject("delivery"), (Option("next round", 0),), 0, "none")


class _StoppedEarly:
    """A machine that the model stops after `rounds`. Its processes still expect all rounds."""

    def __init__(self, machine: Machine, rounds: int) -> None:
        self._machine, self.rounds = machine, rounds

    def __getattr__(self, name: str) -> Any:
        return getattr(self._machine, name)


def by_round(run: Run[Configuration]) -> Iterator[Run[Configuration]]:
    """The run at its start and after each round. These are for display, and cannot be continued."""
    model = run.model
    assert isinstance(model, Rounds)
    for rounds in range(run.now.round):
        machine = cast("Machine", _StoppedEarly(model.machine, rounds))
        part, picks = Run(Rounds(machine, model.inputs, model.faults)), iter(run.picks)
        while not part.over:
            part.extend(next(picks))
        vars(part).update(model=model, now=replace(part.now, phase=Phase.BETWEEN), pending=_PAUSE)
        yield part
    yield run
