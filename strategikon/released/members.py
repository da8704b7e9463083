"""Gives classes the members that they had in earlier releases. Using one warns."""

import sys
from functools import cache, partial, wraps
from importlib import import_module
from inspect import getattr_static
from types import ModuleType
from typing import Any

from strategikon.released._warn import warn
from strategikon.released.mocking import StandIn, when_mock_is_imported
from strategikon.released.moved import (
    ALIASES,
    EMPTY_HANDLERS,
    FALLBACKS,
    FORMER_SUBCLASSES,
    INTERCEPTED,
    OLD_CONSTRUCTORS,
    REMOVED,
)

_ABSENT = object()


def restore_members(module: ModuleType) -> None:
    """Apply the tables to the classes of a module that has just been imported."""
    for name, aliases in ALIASES.get(module.__name__, {}).items():
        _add_aliases(vars(module)[name], aliases)
    for name, (home, members) in REMOVED.get(module.__name__, {}).items():
        _add_removed(vars(module)[name], home, members.split())
    for name, home in OLD_CONSTRUCTORS.get(module.__name__, {}).items():
        _accept_old_arguments(vars(module)[name], home)
    for name, fallback in FALLBACKS.get(module.__name__, {}).items():
        _add_fallback(vars(module)[name], *fallback)
    for name, handler in EMPTY_HANDLERS.get(module.__name__, {}).items():
        setattr(vars(module)[name], handler, lambda self: None)
    for name in FORMER_SUBCLASSES.get(module.__name__, {}):
        cls = vars(module)[name]
        cls.__class__ = with_former_subclasses(cls.__class__)
    for name, (home, prefixes) in INTERCEPTED.get(module.__name__, {}).items():
        _intercept(vars(module)[name], home, tuple(prefixes.split()))


def _on_subclass(base: Any, callback: Any) -> None:
    """Call `callback` for each subclass of `base`, present and future."""
    previous = vars(base).get("__init_subclass__")

    def hook(cls: Any, /, **options: Any) -> None:
        (previous.__get__(None, cls) if previous else super(base, cls).__init_subclass__)(**options)
        callback(cls)

    base.__init_subclass__ = classmethod(hook)
    pending = base.__subclasses__()
    for cls in pending:
        callback(cls)
        pending += cls.__subclasses__()


class _Alias(StandIn):
    """The old name of a member of one class. Each subclass has its own, so that `super()` works."""

    def __init__(self, cls: type, old: str, new: str) -> None:
        self.cls, self.old, self.new = cls, old, new

    def member_behind(self) -> Any:
        return _definition(self.cls, self.new)

    def __get__(self, instance: Any, owner: type) -> Any:
        warn(f"{self.cls.__name__}.{self.old} is now {self.new}", quiet_inside=True)
        if instance is None:
            self._watch()
        member: Any = next((vars(each)[self.new] for each in self.cls.__mro__ if self.new in vars(each)), None)
        if hasattr(member, "__get__") and self.new not in getattr(instance, "__dict__", ()):
            return member.__get__(instance, owner)
        return getattr(owner if instance is None else instance, self.new)

    def __set__(self, instance: Any, value: Any) -> None:
        warn(f"{self.cls.__name__}.{self.old} is now {self.new}", quiet_inside=True)
        object.__setattr__(instance, self.new, value)

    def __delete__(self, instance: Any) -> None:
        object.__delattr__(instance, self.new)

    def __del__(self) -> None:
        if not isinstance(vars(self.cls).get(self.old, self), _Alias):
            self._watch()

    def _watch(self) -> None:
        """Let the new name follow assignments to the old one on the class.

        Only a metaclass could intercept those. But a program either reads the member first, or its assignment
        frees this object. Starting no earlier keeps the game's own calls direct. `mocking` has the exception.
        """
        member = getattr_static(self.cls, self.new, _ABSENT)
        if member is _ABSENT:
            return
        if not isinstance(vars(self.cls).get(self.new), _Watching):
            writable = member.fset if isinstance(member, property) else hasattr(member, "__set__")
            setattr(self.cls, self.new, (_WatchingWritable if writable else _Watching)(self.cls, self.new))
        vars(self.cls)[self.new].old_names.add(self.old)


class _Watching(StandIn):
    """A renamed member that gives way to whatever is assigned to one of its old names on the class."""

    def __init__(self, cls: Any, new: str) -> None:
        self.cls, self.new, self.member = cls, new, vars(cls).get(new, _ABSENT)
        self.old_names: set[str] = set()

    def __set_name__(self, owner: type, name: str) -> None:
        self.cls = owner  # A dataclass with slots is a second class, made from the members of the first.

    def member_behind(self) -> Any:
        return _definition(self.cls, self.new)

    def __get__(self, instance: Any, owner: type) -> Any:
        assigned = (vars(self.cls)[old] for old in self.old_names if old in vars(self.cls))
        member = next((each for each in assigned if not isinstance(each, _Alias)), self.member)
        if member is _ABSENT:
            return getattr(super(self.cls, owner if instance is None else instance), self.new)
        return member.__get__(instance, owner) if hasattr(member, "__get__") else member


class _WatchingWritable(_Watching):
    """The same for a slot, or a property with a setter."""

    def __set__(self, instance: Any, value: Any) -> None:
        self.member_behind().__set__(instance, value)

    def __delete__(self, instance: Any) -> None:
        self.member_behind().__delete__(instance)


def _watch_aliases(cls: type) -> None:
    for member in list(vars(cls).values()):
        if isinstance(member, _Alias):
            member._watch()


def _definition(cls: type, name: str) -> Any:
    """The function or value that a class has under a new name, whether or not that is being watched."""
    found = (vars(each)[name] for each in cls.__mro__ if name in vars(each))
    members = (each.member if isinstance(each, _Watching) else each for each in found)
    return next((each for each in members if each is not _ABSENT), None)


def _add_aliases(base: Any, aliases: dict[str, str]) -> None:
    def link(cls: type) -> None:
        for old, new in aliases.items():
            # The nearest definition under either name counts, even if it comes from a mixin.
            for each in map(vars, cls.__mro__):
                if old in each and not isinstance(each[old], _Alias):
                    setattr(cls, new, each[old])
                if old in each or new in each:
                    break
            setattr(cls, old, _Alias(cls, old, new))
        when_mock_is_imported(partial(_watch_aliases, cls))

    link(base)
    _on_subclass(base, link)
    if keywords := {old: new for old, new in aliases.items() if new in getattr(base, "__match_args__", ())}:
        init = base.__init__

        @wraps(init)
        def accept_old_keywords(self: Any, *args: Any, **kwargs: Any) -> None:
            for old in keywords.keys() & kwargs.keys():
                kwargs[keywords[old]] = kwargs.pop(old)
            init(self, *args, **kwargs)

        base.__init__ = accept_old_keywords


class _Removed(StandIn):
    """A member whose code is in this package, in a class of the same name. It is loaded on first use."""

    def __init__(self, cls: type, home: str, name: str) -> None:
        self.cls, self.home, self.name = cls, home, name

    def member_behind(self) -> Any:
        return _load(self.cls, self.home)[self.name]

    def __get__(self, instance: Any, owner: type) -> Any:
        warn(f"{self.cls.__name__}.{self.name} is deprecated", quiet_inside=True)
        member = _load(self.cls, self.home)[self.name]
        if not hasattr(member, "__set__") and self.name in getattr(instance, "__dict__", ()):
            return vars(instance)[self.name]
        return member.__get__(instance, owner) if hasattr(member, "__get__") else member

    def __set__(self, instance: Any, value: Any) -> None:
        warn(f"{self.cls.__name__}.{self.name} is deprecated", quiet_inside=True)
        member = _load(self.cls, self.home)[self.name]
        if hasattr(member, "__set__"):
            member.__set__(instance, value)
        else:
            vars(instance)[self.name] = value

    def __delete__(self, instance: Any) -> None:
        member = _load(self.cls, self.home)[self.name]
        if hasattr(member, "__delete__"):
            member.__delete__(instance)
        elif self.name in vars(instance):
            del vars(instance)[self.name]
        else:
            raise AttributeError(self.name)


@cache
def _load(cls: type, home: str) -> dict[str, Any]:
    """The removed members of a class. Their private helpers are added to the class as they are."""
    holder = getattr(import_module(f"strategikon.released.{home}"), cls.__name__)
    members = {name: member for each in holder.__mro__[-2::-1] for name, member in vars(each).items()}
    for name, member in members.items():
        if name[0] == "_" != name[1] and name not in vars(cls):
            setattr(cls, name, member)
    return members


def _add_removed(base: type, home: str, names: list[str]) -> None:
    def adapt(cls: type) -> None:
        # Other programs add tasks and judges as modules of `levels.tasks`.
        added = cls.__module__.startswith("levels.tasks.") and any(
            callable(member) and not isinstance(member, StandIn)
            for member in (getattr_static(cls, name) for name in names)
        )
        if added or not cls.__module__.startswith(("engine.", "levels.", "tui.", "strategikon.")):
            _load(base, home).get("_adapt_subclass", lambda cls: None)(cls)

    for name in names:
        setattr(base, name, _Removed(base, home, name))
    _on_subclass(base, adapt)


def _accept_old_arguments(base: Any, home: str) -> None:
    init = base.__init__

    def init_either_way(self: Any, *args: Any, **kwargs: Any) -> None:
        try:
            init(self, *args, **kwargs)
        except TypeError:
            init(self, **_load(base, home)["_convert_arguments"](*args, **kwargs))
            warn(f"these arguments of {base.__name__} are deprecated")

    base.__init__ = init_either_way


@cache
def with_former_subclasses(metaclass: Any) -> Any:
    """A metaclass whose `isinstance` and `issubclass` also follow `FORMER_SUBCLASSES`."""

    class Meta(metaclass):  # type: ignore[misc]  # The base class is only known at run time.
        def __subclasscheck__(cls, other: type) -> bool:
            former = FORMER_SUBCLASSES.get(cls.__module__, {}).get(cls.__name__)
            names = (f"{each.__module__}.{each.__name__}" for each in other.__mro__)
            return bool(super().__subclasscheck__(other) or (former and former in names))

        def __instancecheck__(cls, instance: object) -> bool:
            return cls.__subclasscheck__(type(instance))

    return Meta


def _intercept(base: type, home: str, prefixes: tuple[str, ...]) -> None:
    def intercepted(method: Any) -> Any:
        @wraps(method)
        def call(self: Any, *args: Any, **kwargs: Any) -> Any:
            if sys._getframe(1).f_globals.get("__name__", "").startswith(("tui.", "textual.")):
                return method(self, *args, **kwargs)
            return _load(base, home)["_call_from_outside"](self, method, *args, **kwargs)

        return call

    def wrap(cls: type) -> None:
        for name, method in list(vars(cls).items()):
            if name.startswith(prefixes) and cls.__module__.startswith("tui."):
                setattr(cls, name, intercepted(method))

    wrap(base)
    _on_subclass(base, wrap)


def _add_fallback(cls: type, home: str, name: str, error_text: str) -> None:
    method = vars(cls)[name]

    @wraps(method)
    def call(self: Any, *args: Any, **kwargs: Any) -> Any:
        try:
            return method(self, *args, **kwargs)
        except Exception as error:
            if error_text not in str(error):
                raise
            # No warning: the move may come from a saved game rather than from a program.
            return _load(cls, home)[f"_{name}"](self, *args, **kwargs)

    setattr(cls, name, call)
