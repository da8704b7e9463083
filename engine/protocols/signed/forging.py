"""Lets a traitor really send a forgery, for its receiver to check and reject.

Usually a traitor's choices leave forgeries out, since they have the effect of silence.
"""

from copy import copy
from typing import Any

from engine.model.machine import Machine
from engine.protocols.signed.traitor_moves import CollusionMachine


def with_forgeries(machine: Machine) -> Machine:
    """A copy in which a traitor can also write the other order over a letter with a loyal signature."""
    if isinstance(clone := copy(machine), CollusionMachine):
        clone._sends_forgeries = True
    return clone


def is_forgery(machine: Machine, payload: Any) -> bool:
    letters = machine.parts(payload) if payload is not None else ()
    return isinstance(machine, CollusionMachine) and any(map(machine._broken, letters))
