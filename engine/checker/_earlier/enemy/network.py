"""The messages of a simulated run. Each is the number of its envelope in the `World`."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field


@dataclass
class Network:
    """An unordered network that may lose and duplicate: any message that was ever sent can still arrive.

    Attributes:
        in_flight: the messages that are neither delivered nor delayed yet, oldest first.
        delayed: batches of messages that were passed over, oldest first.
        unheard: process -> its latest messages, if they were all delayed.
        stalled: the messages that a play has held back one by one.
        sent: all messages so far. A dictionary keeps their order.
    """

    in_flight: list[int] = field(default_factory=list)
    delayed: list[list[int]] = field(default_factory=list)
    unheard: dict[int, list[int]] = field(default_factory=dict)
    stalled: list[int] = field(default_factory=list)
    sent: dict[int, None] = field(default_factory=dict)

    def copy(self) -> "Network":
        return Network(
            self.in_flight.copy(),
            self.delayed.copy(),
            self.unheard.copy(),
            self.stalled.copy(),
            self.sent.copy(),
        )

    def post(self, messages: Iterable[int]) -> None:
        for message in messages:
            self.in_flight.append(message)
            self.sent[message] = None

    def take(self, wanted: Callable[[int], bool] | None = None) -> list[int]:
        """Remove the wanted messages from those in flight, or all, and return them."""
        if wanted is None:
            taken, self.in_flight = self.in_flight, []
        else:
            taken = list(filter(wanted, self.in_flight))
            self.in_flight = [each for each in self.in_flight if not wanted(each)]
        return taken

    def delay(self, messages: list[int]) -> None:
        if messages:
            self.delayed.append(messages)
