"""Faster ways to create and copy the frozen dataclasses that a search makes at every step."""

import dataclasses
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any

# A faster constructor for frozen, slotted dataclasses that a run creates by the thousand.
#
# The one that `dataclasses` generates goes through `object.__setattr__` for each field and takes twice as long,
# which makes a run of oral messages about a third slower.


def fast_init[T](kind: type[T]) -> type[T]:
    """Replace a dataclass's constructor. Apply it above `@dataclass(frozen=True, slots=True)`.

    Raises TypeError if the class has a field that this constructor cannot set.
    """
    cls: Any = kind
    fields = dataclasses.fields(cls)
    plain = all(
        field.init and not field.kw_only and field.default_factory is dataclasses.MISSING for field in fields
    )
    if not plain:
        raise TypeError(f"{kind.__name__} is not a plain dataclass")
    setters = {f"set_{field.name}": getattr(cls, field.name).__set__ for field in fields}
    parameters = ", ".join(
        field.name if field.default is dataclasses.MISSING else f"{field.name}=defaults[{field.name!r}]"
        for field in fields
    )
    body = "\n".join(f"    set_{field.name}(self, {field.name})" for field in fields)
    if hasattr(cls, "__post_init__"):
        body += "\n    self.__post_init__()"
    scope: dict[str, Any] = {"defaults": {field.name: field.default for field in fields}, **setters}
    exec(f"def __init__(self, {parameters}):\n{body}", scope)
    init, original = scope["__init__"], cls.__init__
    init.__qualname__, init.__annotate__ = original.__qualname__, original.__annotate__
    init.__module__ = kind.__module__
    cls.__init__ = init
    return kind


# A faster `dataclasses.replace`. Searches copy configurations at every step, so its speed matters.
#
# Writing to a frozen class is slow, so a generated function fills a writable class with the same slots, and
# then changes the copy's class. Classes that cannot be copied this way are passed on to `dataclasses.replace`.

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
