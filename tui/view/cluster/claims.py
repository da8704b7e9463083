"""The sentences of a running cluster, each with the typed facts that a test can check against the run."""

from collections.abc import Callable, Iterable, Sequence
from enum import Enum
from typing import Any, NamedTuple, Self

from engine.util.grammar import join_names, upper

_PROCESSES = ("who", "whom")


class Claim(str):
    """A sentence, worded from its `kind` and its `facts`.

    The value of a kind is its template. The facts `who` and `whom` are processes, or tuples of them. Any other
    tuple is a list of names, and `entries` is a part of a log, which is shortened. "{who:asks|ask}" adds the
    verb that agrees with its subject.
    """

    kind: Enum
    facts: dict[str, Any]

    @classmethod
    def of(cls, kind: Enum, names: Sequence[str], facts: dict[str, Any]) -> Self:
        claim = cls(
            upper(kind.value.format_map({key: _worded(key, each, names) for key, each in facts.items()}))
        )
        claim.kind, claim.facts = kind, facts
        return claim


def shortened(entries: Sequence[str]) -> str:
    """A part of a log: "a1", "a1 and a2" or "a1 to a5"."""
    return f"{entries[0]} to {entries[-1]}" if len(entries) > 2 else join_names(entries)


class _Names(NamedTuple):
    names: list[str]
    join: Callable[[Sequence[str]], str] = join_names

    def __format__(self, verbs: str) -> str:
        text = self.join(self.names)
        return f"{text} {verbs.split('|')[len(self.names) > 1]}" if verbs else text


def _worded(key: str, value: Any, names: Sequence[str]) -> object:
    if key in _PROCESSES:
        return _Names([names[each] for each in (value if isinstance(value, Iterable) else (value,))])
    if key == "entries":
        return _Names([*value], shortened)
    return _Names([*map(str, value)]) if isinstance(value, tuple) else value
