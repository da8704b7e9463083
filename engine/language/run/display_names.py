"""Templates that print the display names of processes."""

from collections.abc import Mapping
from typing import Any, Self

from engine.language.parse.syntax import Code, Template
from engine.language.values import Record, items_of


class NamedTemplate(tuple[str | Code, ...]):
    """`names` maps processes to the names that its expressions print. Its literal text is never changed."""

    names: Mapping[str, str]

    @classmethod
    def of(cls, template: Template, names: Mapping[str, str]) -> Self:
        named = cls(template)
        named.names = names
        return named


def displayed(value: Any, names: Mapping[str, str]) -> Any:
    """A value to print, with display names for a process or for a collection of them."""
    if isinstance(value, tuple | frozenset):
        return tuple(displayed(each, names) for each in items_of(value))
    name = value.name if isinstance(value, Record) else value
    return names.get(name, value) if isinstance(name, str) else value
