"""The interface to whatever runs the simulator's JavaScript: Deno in a terminal, Web Workers in a browser."""

from pathlib import Path
from typing import Final, Protocol

SCRIPTS: Final = Path(__file__).with_name("js")
WORKER_BYTES: Final = 400 * 2**20
"""The most memory that a worker needs."""
JUDGE_BYTES: Final = WORKER_BYTES + 300 * 2**20
"""The memory to allow for a Python process that judges protocols, together with its one worker."""
MAX_WORKERS: Final = 16


class SimulatorUnavailableError(Exception):
    """The simulator cannot start, or has stopped. The message gives the cause and the fix.

    It says nothing about the player's protocol.
    """

    @property
    def in_one_line(self) -> str:
        return " ".join(str(self).split())


Reply = tuple[int, str | SimulatorUnavailableError]
"""A worker's number, with its reply as JSON or the reason why it has ended."""


class Host(Protocol):
    """Starts workers, each of which passes its messages to `handle` in js/worker.js, one at a time."""

    def capacity(self) -> int:
        """How many workers this machine can run at once."""

    def start(self) -> int:
        """Start a worker and return its number, or raise `SimulatorUnavailableError`."""

    def send(self, worker: int, message: str) -> None:
        """Queue one line of JSON for a worker, without waiting."""

    def receive(self, seconds: float) -> list[Reply]:
        """The replies that have arrived. Wait at most `seconds` for the first."""

    def close(self) -> None:
        """End all workers, even in the middle of a job."""


def workers_for(cores: int, memory: int) -> int:
    """The number of workers: one per core, within half of `memory` bytes, and from 1 to `MAX_WORKERS`."""
    return max(1, min(cores, memory // 2 // WORKER_BYTES, MAX_WORKERS))


def simulator_bug(details: str) -> SimulatorUnavailableError:
    """The error for an exception in the JavaScript."""
    return SimulatorUnavailableError(
        "The enemy's simulator failed. This is a bug in Strategikon, not in the protocol: "
        f"please report it, with the protocol and this text.\n{details}"
    )
