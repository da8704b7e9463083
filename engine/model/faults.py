"""The fault model of a built-in protocol."""

from dataclasses import dataclass

from engine.model.network_faults import PERFECT, NetworkFaults


@dataclass(frozen=True, slots=True)
class Faults:
    """Which faults may happen.

    Attributes:
        traitors: the processes that are traitors from the start.
        seats: the processes from which the player picks `takes` to control as traitors, before round 1.
        captures: the maximum number of messages captured in a run; None means no limit.
        crashes: the maximum number of crashes in a run.
        restarts: the maximum number of restarts in a run (ASYNC).
        roads: the network's properties, and its faults other than captures.
        fair: how many scheduler steps a message may wait before it must be delivered next (ASYNC); None means
            no limit.
        fifo: whether messages from one process to another arrive in the order they were sent (ASYNC).
        takes: how many of the seats the player takes over.
    """

    traitors: tuple[int, ...] = ()
    seats: tuple[int, ...] = ()
    captures: int | None = 0
    crashes: int = 0
    restarts: int = 0
    fair: int | None = None
    roads: NetworkFaults = PERFECT
    fifo: bool = False
    takes: int = 1

    @property
    def max_traitors(self) -> int:
        """The number of traitors once the player has picked their seats."""
        return len(self.traitors) + (self.takes if self.seats else 0)
