"""Lets the attacking player put a lie together part by part, instead of finding it in a long list."""

from collections.abc import Mapping, Sequence
from typing import Any, Final, NamedTuple

from engine.grammar import upper
from engine.standing_orders.setup import SEALS
from engine.standing_orders.trace import Trace
from engine.standing_orders.values import brief, text_of
from levels.format.orders.night import Night
from levels.standing_orders.tricks import Trick

_FROM: Final = "From"
_LETTER: Final = "Letter"
_TO: Final = "To"
"""The keys of the parts that every lie has. Those of the other parts are the names of the letter's fields."""


class Part(NamedTuple):
    """One row of the form. `texts` has a text for each of the `values`, and `note` explains the chosen one."""

    key: str
    values: tuple[Any, ...]
    texts: tuple[str, ...]
    chosen: int
    note: str = ""

    @property
    def label(self) -> str:
        return upper(self.key.replace("_", " "))

    @property
    def is_number(self) -> bool:
        return all(type(each) is int for each in self.values)


class LieForm:
    """The lies of one step. Each part offers the values that fit the parts above it.

    Values are sorted. The order of the moves would give away which lies the night is about.
    """

    def __init__(self, night: Night, trace: Trace, lies: Sequence[Trick]) -> None:
        self._night, self._trace = night, trace
        self.lies = {lie: self._values_of(lie) for lie in lies}
        """Each lie with the values of its parts, in the order of the rows."""
        seen: dict[tuple[tuple[Any, ...], str], set[Any]] = {}
        for values in self.lies.values():
            for at, (key, value) in enumerate(values.items()):
                seen.setdefault((tuple(values.values())[:at], key), set()).add(value)
        self._open = {key for (_, key), values in seen.items() if len(values) > 1}
        """The parts that are not always decided by those above."""
        self.height = max(len(self._open & values.keys()) for values in self.lies.values())
        """The most rows that any lie has."""

    def _values_of(self, lie: Trick) -> dict[str, Any]:
        world = self._trace.world
        sender, receiver, letter = world.envelope(world.lies(self._trace.states[lie.at])[lie.move.subject])
        fields, names = zip(world.setup.letters[letter.kind], letter.values, strict=True), world.machine.names
        return {_FROM: names[sender], _LETTER: letter.kind, **dict(fields), _TO: names[receiver]}

    def fill(self, wanted: Mapping[str, Any]) -> tuple[Trick, list[Part]]:
        """A lie and its rows. Each part has the wanted value if that is possible, or else its first."""
        left, parts, at = list(self.lies), list[Part](), 0
        while at < len(keys := list(self.lies[left[0]])):
            key, at = keys[at], at + 1
            values = sorted({self.lies[each][key] for each in left}, key=self._rank)
            value = wanted[key] if key in wanted and wanted[key] in values else values[0]
            left = [each for each in left if self.lies[each][key] == value]
            if key in self._open:
                texts = tuple(self._text(key, each) for each in values)
                parts.append(Part(key, tuple(values), texts, values.index(value), self._note(key, value)))
        return left[0], parts

    def text(self, lie: Trick) -> str:
        return lie.text(self._night, self._trace)

    def _rank(self, value: Any) -> tuple[Any, ...]:
        """Short before long, processes in the order of the chart, and an empty value last."""
        names = self._trace.world.machine.names
        if isinstance(value, tuple):
            return not value, 2, len(value), [self._rank(each) for each in value]
        if value in names:
            return False, 1, names.index(value)
        return (False, 0, value) if isinstance(value, int) else (not value, 3, text_of(value))

    def _text(self, key: str, value: Any) -> str:
        if key in (_FROM, _TO):
            return self._night.name(value)
        if self._night.typed:
            return brief(value)
        if key == SEALS and isinstance(value, tuple):
            return "".join(text_of(each)[:1] for each in value) or "none"
        return text_of(value) or "nothing"

    def _note(self, key: str, value: Any) -> str:
        """The names behind the initials of a chain of seals."""
        if key != SEALS or not isinstance(value, tuple):
            return ""
        return ", then ".join(self._night.name(text_of(each)) for each in value)
