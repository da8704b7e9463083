"""What the ring of a cluster said about a typed protocol, which now has a board of its own."""

from typing import Any, Final

from engine.checker._readable import has_seals, readable
from engine.checker.live.cards import Local
from engine.checker.run.booleans import unboxed
from tui.view.cluster.details import SMALL_RING, Look
from tui.view.panels.cells import cell_len
from tui.view.panels.lines import InkLine, Span
from tui.view.protocols.standing_orders import OrdersDetails
from tui.view.protocols.typed_protocol import _CELL, _start_of

_ROLE, _PAIR_ROLE = 14, 32
"""The most characters beside a name, and beside each of only two."""
_FRESH: Final = 40


def _end_of(text: str, length: int) -> str:
    """A log has its news at the end."""
    return text if len(text) <= length else f"{text[0]}…{text[2 - length :]}"


class ProtocolDetails:
    def look(self: Any, process: int) -> Look:
        """Beside the name are its deeds, or else a word or a true flag, such as a leader has."""
        look = OrdersDetails.look(self, process)
        if deeds := self._machine.deeds(process, self.states[process]):
            kinds = dict.fromkeys(each.partition("(")[0] for each in deeds)
            text, room = " ".join(deeds), _PAIR_ROLE if len(self.states) == 2 else _ROLE
            if len(kinds) == 1 and len(self.states) > SMALL_RING:
                text = f"{len(deeds)}× {next(iter(kinds))}"
            elif len(deeds) > 1 and len(text) > room:
                text = "+".join(kinds)
            return Look(_start_of(text, room), look.note, "plain" if self.moment.violations else "loyal")
        if self._machine.names[process] in self._machine.setup.away:
            return Look("away", tone="muted")
        if not self._machine.setup.service:
            return look if len(self._machine.setup.roles) > 1 else look._replace(role="")
        word, first = (_word(self, process, each) for each in (None, self._machine.begin(process)))
        return Look(_start_of(word, _ROLE), tone="gold" if word and word != first else "plain")

    def legend(self: Any) -> str:
        return "Variables (* just changed)" if OrdersDetails.legend(self) else ""

    def row(self: Any, process: int) -> InkLine:
        """The columns of one role line up."""
        if process in self.moment.now.traitors:
            return ()
        roles, spans = list(self._machine.setup.cast.values()), list[Span]()
        peers = [_cells(self, each) for each, role in enumerate(roles) if role == roles[process]]
        changed = _changed(self, process)
        for name, text in _cells(self, process).items():
            gap = " " * (max(cell_len(each[name]) for each in peers) - cell_len(text) + 1)
            if name in changed:
                spans += (f"{name}=", "gold"), (f"{text}*", "gold bold"), (gap, "plain")
            else:
                spans += (f"{name}=", "muted"), (f"{text} {gap}", "plain")
        return tuple(spans)


def _word(details: Any, process: int, state: Local | None) -> str:
    for name, value in details._variables(process, state).items():
        if unboxed(value) is True:
            return str(name)
        if isinstance(value, str) and value.isidentifier() and value not in details._machine.names:
            return value
    return ""


def _cells(details: Any, process: int) -> dict[str, str]:
    values = details._variables(process).items()
    return {
        name: (_start_of if has_seals(value) else _end_of)(readable(value).replace(", ", ","), _CELL)
        for name, value in values
    }


def _changed(details: Any, process: int) -> set[str]:
    recent = (each for each in details.moment.changes if each.time > details.moment.time - _FRESH)
    return {name for each in recent if each.process == process for name in details._assigned(each)}
