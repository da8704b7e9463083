"""A faster `dataclasses.replace`. Searches copy configurations at every step, so its speed matters.

Writing to a frozen class is slow, so a generated function fills a writable class with the same slots, and then
changes the copy's class. Classes that cannot be copied this way are passed on to `dataclasses.replace`.
"""

import dataclasses
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any

__all__ = ["replace"]


def _make_copier(kind: type[Any]) -> Callable[[Any, Mapping[str, Any]], Any] | None:
    """The copy function for a slotted dataclass; None if it has a base class, `init=False` or a post-init."""
    names = tuple(field.name for field in dataclasses.fields(kind) if field.init)
    if kind.__bases__ != (object,) or vars(kind).get("__slots__") != names or hasattr(kind, "__post_init__"):
        return None
    lines = [
        "def copied(old, changes):",
        "    new = Writable()",
        *(f"    new.{name} = old.{name}" for name in names),
        "    for name, value in changes.items():",
        "        setters[name](new, value)",
        "    new.__class__ = kind",
        "    return new",
    ]
    writable = type(kind.__name__, (), {"__slots__": names})
    setters = {name: getattr(writable, name).__set__ for name in names}
    scope: dict[str, Any] = {"Writable": writable, "kind": kind, "setters": setters}
    exec("\n".join(lines), scope)
    copied: Callable[[Any, Mapping[str, Any]], Any] = scope["copied"]
    return copied


_COPIERS: dict[type[Any], Callable[[Any, Mapping[str, Any]], Any] | None] = {}


def _replace(instance: Any, /, **changes: Any) -> Any:
    """A copy of a dataclass instance with these fields changed; TypeError for an unknown field."""
    kind = type(instance)
    if kind not in _COPIERS:
        _COPIERS[kind] = _make_copier(kind)
    copied = _COPIERS[kind]
    if copied is None:
        return dataclasses.replace(instance, **changes)
    try:
        return copied(instance, changes)
    except KeyError as unknown:
        raise TypeError(f"{kind.__name__} has no field {unknown}") from None


if TYPE_CHECKING:
    # Type checkers see the original, so that the arguments are checked.
    from dataclasses import replace
else:
    replace = _replace
