"""Counting arguments for impossibility: how many rounds, signatures or votes no fault can affect."""

from engine.model.transitions import Model
from engine.oracle.question import Unanswerable


def guaranteed_count(model: Model) -> int:
    """How many of the deciding rounds, signatures or votes are guaranteed to be fault-free.

    Raises:
        Unanswerable: there is no such number for the protocol.
    """
    count = model.machine.fault_free_count(model.faults)
    if count is None:
        raise Unanswerable("this protocol does not support this kind of claim")
    return count
