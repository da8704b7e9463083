"""Display texts for group messages and states, and the report of a run."""

from typing import Any, cast

from engine.model.configuration import Configuration
from engine.model.machine import Machine
from engine.model.properties import Property
from engine.model.transitions import Model
from engine.protocols.middleware.group.messages import (
    Copy,
    Flush,
    GoOn,
    Member,
    Missing,
    News,
    Submission,
    ordinal,
)
from engine.protocols.middleware.group.properties import PROPERTY_NAMES, group_properties


class GroupDisplay(Machine):
    """The display methods and properties of `GroupCommunication`.

    Attributes:
        programme: how many messages each member multicasts.
        ordering: none, fifo or total. Sequence numbers are shown only with total order.
        multicast: the kind of multicast. A copy's view is shown only with view synchrony.
    """

    programme: tuple[int, ...]
    ordering: str
    multicast: str = ""
    reported_names = PROPERTY_NAMES

    def timeout_text(self, process: int, key: Any) -> str:
        return f"has waited long enough for {key}"

    def words(self, payload: Any) -> str:
        match payload:
            case GoOn():
                return "writes the next copy"
            case Submission(author, piece):
                return f"to be numbered: {self.names[author]}'s {ordinal(piece)}"
            case Missing(number):
                return f"number {number} is missing"
            case News(suspects):
                return f"without {self._names(suspects)}"
            case Flush(view, suspects, copies):
                has = ", ".join(self._copy_text(copy) for copy in copies) or "nothing"
                return f"view {view} without {self._names(suspects)}; I have {has}"
            case _:
                return self._copy_text(payload)

    def message_text(self, payload: Any) -> str:
        match payload:
            case News(suspects):
                return f"I suspect {self._names(suspects)}"
            case Flush():
                return f"flush {self.words(payload)}"
            case Copy() if self.multicast == "view-synchronous":
                return f"{self.words(payload)}, view {payload.view}"
        return self.words(payload)

    def _copy_text(self, copy: Copy) -> str:
        name = f"{self.names[copy.author]}'s {ordinal(copy.piece)}"
        return f"number {copy.number}, {name}" if self.ordering == "total" else name

    def _names(self, members: tuple[int, ...]) -> str:
        return " ".join(self.names[p] for p in members)

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        heard = [f"{self.names[copy.author]}'s {ordinal(copy.piece)}" for copy in state.delivered]
        view_size = len(state.views[state.log[-1][0] - 1]) if state.log else 0
        return (
            ("view", f"{state.view}, ends" if state.flushing else str(state.view)),
            ("members", self._names(state.members)),
            ("heard last", heard[-1] if heard else "nothing"),
            ("in all", str(len(heard))),
            ("among", f"{view_size} members" if view_size else "-"),
            ("held back", str(len(state.held) or "-")),
        )

    def properties(self) -> tuple[Property, ...]:
        return group_properties(self.programme)

    def report(self, model: Model, configuration: Configuration) -> dict[str, Any]:
        states = cast("tuple[Member, ...]", configuration.states)
        return {
            "delivered": {
                str(p): [[copy.author, copy.piece] for copy in state.delivered]
                for p, state in enumerate(states)
            },
            "views": {str(p): [list(view) for view in state.views] for p, state in enumerate(states)},
        }
