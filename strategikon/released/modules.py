"""The redirect hook: finds modules, and the names in them, under the names that earlier releases used."""

import sys
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from importlib import import_module, reload
from importlib.machinery import ModuleSpec, PathFinder
from importlib.util import find_spec
from types import ModuleType
from typing import Any
from weakref import WeakKeyDictionary

from strategikon.released._listing import search_path
from strategikon.released._spellings import OLD_SPELLINGS
from strategikon.released._warn import warn
from strategikon.released.members import restore_members
from strategikon.released.mocking import is_mock_calling
from strategikon.released.moved import MOVED, RENAMED, RESPELLED, SPLIT

_former_names: dict[str, list[str]] = {}
"""A module's name -> the old names under which it has been imported."""


def keep_old_names(package: str) -> None:
    """Install the hook for a top-level package and everything that is imported from it."""
    if Finder not in sys.meta_path:
        sys.meta_path.insert(0, _LeftoverFinder)
        sys.meta_path.append(Finder)
    _adopt(sys.modules[package])


def _adopt(module: ModuleType) -> None:
    if type(module) is not ModuleType:
        return
    module.__class__ = _Module
    restore_members(module)
    for name in list(vars(module)):
        # Look in `sys.modules`, since a package may have replaced a submodule with a function of the same name.
        if _is_child(module, name, child := sys.modules.get(f"{module.__name__}.{name}", module)):
            _adopt(child)


def _is_child(package: ModuleType, name: str, value: object) -> bool:
    return isinstance(value, ModuleType) and value.__name__ == f"{package.__name__}.{name}"


@dataclass
class _Changes:
    """What a program has done to a module's names since the module last ran."""

    deleted: dict[str, bool] = field(default_factory=dict)
    """Name -> whether it was the module's own, rather than an old name."""
    replaced: dict[str, tuple[Any, Any]] = field(default_factory=dict)
    """Old name -> its original value, and the one that was assigned last."""
    patched: dict[str, list[Any]] = field(default_factory=dict)
    """Old name -> the value that each active `mock.patch` replaced, outermost first."""
    in_parts: dict[tuple[ModuleType, str], Any] = field(default_factory=dict)
    """(A module that was split from it, name) -> the value there before an assignment reached it."""


_changes: WeakKeyDictionary[ModuleType, _Changes] = WeakKeyDictionary()


def _changes_of(module: ModuleType) -> _Changes:
    return _changes.setdefault(module, _Changes())


class _Module(ModuleType):
    """A module whose old names behave like its other attributes.

    Assigning to an old name assigns to the new one, so that the game uses the value too. Deleting an old name
    hides it, and gives the new one its original value back. Assigning to a name that the module still has
    also reaches the private modules that were split from it.
    """

    @property
    def __all__(self) -> list[str]:
        """What `from module import *` imports, under old spellings too."""
        exported = vars(self).get("__all__")
        return _with_old_names(self, _public_names(self) if exported is None else exported)

    @__all__.setter
    def __all__(self, names: list[str]) -> None:
        vars(self)["__all__"] = names

    def __getattr__(self, name: str) -> Any:
        if _had_submodule(self, name):
            return import_module(f"{self.__name__}.{name}")
        found = _require(self, name)
        # Importing an old module has already listed its renamed names.
        if not any(name in RENAMED.get(old, ()) for old in _former_names.get(self.__name__, ())):
            warn(f"{self.__name__}.{name} is now {found[0].__name__}.{found[1]}")
        return getattr(*found)

    def __setattr__(self, name: str, value: Any) -> None:
        # The import system assigns each module to its package once it has run.
        if _is_child(self, name, value):
            _adopt(value)
        if is_mock_calling() and is_old_name(self, name):
            _changes_of(self).patched.setdefault(name, []).append(_peek(self, name, default=None))
        caller = sys._getframe(1).f_globals.get("__name__")
        if caller == "importlib" and name == "__spec__":
            _prepare_reload(self, value)
        elif caller == "importlib._bootstrap":
            if _is_old_module(self, name) and name in vars(self):
                return  # Keep a function that has the same name as an old module.
        elif not _changes_of(self).deleted.pop(name, name in vars(self)) and (found := _locate(self, name)):
            _assign(self, name, found, value)
            return
        else:
            for part in _parts_sharing(self, name):
                _changes_of(self).in_parts.setdefault((part, name), vars(part)[name])
                vars(part)[name] = value
        super().__setattr__(name, value)

    def __delattr__(self, name: str) -> None:
        if own := name in vars(self):
            del vars(self)[name]
        else:
            found = _require(self, name)
            # A patch ends by deleting a name that it did not find in `__dict__`.
            if is_mock_calling() and (replaced := _changes_of(self).patched.get(name)):
                _assign(self, name, found, replaced.pop())
                return
            _restore(self, name)
        _changes_of(self).deleted[name] = own

    def __dir__(self) -> list[str]:
        return sorted({*super().__dir__(), *_with_old_names(self, _public_names(self))})


def _require(module: ModuleType, name: str) -> tuple[ModuleType, str]:
    """`_locate`, but raises `AttributeError` if there is no such old name, or it has been deleted."""
    if name not in _changes_of(module).deleted and (found := _locate(module, name)):
        return found
    raise AttributeError(f"module {module.__name__!r} has no attribute {name!r}", name=name, obj=module)


def _assign(module: ModuleType, name: str, found: tuple[ModuleType, str], value: Any) -> None:
    replaced = _changes_of(module).replaced
    original = replaced.pop(name)[0] if name in replaced else _peek(*found, default=value)
    if value is not original:
        replaced[name] = original, value
    setattr(*found, value)


def _restore(module: ModuleType, name: str) -> None:
    """Undo the assignments to an old name, unless its new name has been assigned to since."""
    if (values := _changes_of(module).replaced.pop(name, None)) and (found := _locate(module, name)):
        original, assigned = values
        if _peek(*found, default=original) is assigned:
            setattr(*found, original)


def _peek(module: ModuleType, name: str, default: Any) -> Any:
    """`getattr` without the warning."""
    if name in vars(module):
        return vars(module)[name]
    return _peek(*found, default) if (found := _locate(module, name)) else default


def _prepare_reload(module: ModuleType, spec: ModuleSpec | None) -> None:
    """`importlib.reload` is about to run a module again. Its old names and members must start afresh too."""
    for name in list(_changes_of(module).replaced):
        _restore(module, name)
    for (part, name), original in _changes.pop(module).in_parts.items():
        vars(part)[name] = original
    loader: Any = spec and spec.loader
    if isinstance(loader, _Redirect):
        reload(import_module(loader.target))
    elif hasattr(loader, "exec_module"):
        after_exec(loader, restore_members)


def after_exec(loader: Any, callback: Callable[[ModuleType], None]) -> None:
    """Call `callback` with the next module that a loader runs."""

    def exec_module(module: ModuleType) -> None:
        del loader.exec_module
        loader.exec_module(module)
        callback(module)

    loader.exec_module = exec_module


def _is_old_module(package: ModuleType, name: str) -> bool:
    return f"{package.__name__}.{name}" in MOVED


def _had_submodule(package: ModuleType, name: str) -> bool:
    """Whether an attribute was a submodule that has moved, or that had modules which have moved."""
    if "__path__" not in vars(package) or name in _changes_of(package).deleted:
        return False
    child = f"{package.__name__}.{name}"
    if not any(f"{old}.".startswith(f"{child}.") for old in MOVED):
        return False
    if found := _locate(package, name):
        return isinstance(_peek(*found, default=None), ModuleType)
    return child in MOVED


def is_old_name(module: object, name: str) -> bool:
    """Whether a module has this attribute only as an old name."""
    if not isinstance(module, _Module) or name in vars(module) or name in _changes_of(module).deleted:
        return False
    return _locate(module, name) is not None


def _names_of(module: ModuleType) -> list[str]:
    """The names under which the tables may list a module."""
    name = module.__name__
    current = module.__loader__.target if isinstance(module.__loader__, _Redirect) else name
    return [name, *_former_names.get(name, ()), current]


def _parts(module: ModuleType) -> Iterator[ModuleType]:
    """The modules that hold what this one used to, itself first."""
    yield module
    if isinstance(module.__loader__, _Redirect):
        yield import_module(module.__loader__.target)
    yield from (_import(part) for name in _names_of(module) for part in SPLIT.get(name, "").split())


def _parts_sharing(module: ModuleType, name: str) -> list[ModuleType]:
    """The loaded private modules that were split from this one, and have the same object under a name."""
    if name.startswith("__") or name not in vars(module):
        return []
    private = (each for each in SPLIT.get(module.__name__, "").split() if "._" in each)
    parts = filter(None, map(sys.modules.get, private))
    return [each for each in parts if name in vars(each) and vars(each)[name] is vars(module)[name]]


def _locate(module: ModuleType, name: str) -> tuple[ModuleType, str] | None:
    """The module and name of what `module` once had as `name`."""
    path = vars(module).get("__path__")
    if name.startswith("__") or (path and PathFinder.find_spec(f"{module.__name__}.{name}", path)):
        return None
    for old in _names_of(module):
        if name in RENAMED.get(old, ()):
            home, _, new = RENAMED[old][name].rpartition(":")
            return _import(home or module.__name__), new
    spellings = (name, *_new_spellings(name)) if name in _old_spellings(module) else (name,)
    for part in _parts(module):
        if new := next((each for each in spellings if each in vars(part)), ""):
            return part, new
    return None


def _old_spellings(module: ModuleType) -> list[str]:
    return [old for name in _names_of(module) for old in OLD_SPELLINGS.get(name, "").split()]


def _new_spellings(old: str) -> tuple[str, ...]:
    return old.replace("MOST_", "MAX_"), *RESPELLED.get(old, "").split()


def _public_names(module: ModuleType) -> list[str]:
    return sorted({name for each in _parts(module) for name in vars(each) if not name.startswith("_")})


def _with_old_names(module: ModuleType, current: Sequence[str]) -> list[str]:
    """These names of a module, followed by their old spellings and the names that it has lost."""
    names = {old for old in _old_spellings(module) if not set(current).isdisjoint(_new_spellings(old))}
    names.update(*(RENAMED.get(old, ()) for old in _names_of(module)))
    deleted = _changes_of(module).deleted.keys() - vars(module).keys()
    return [name for name in (*current, *sorted(names.difference(current))) if name not in deleted]


def _import(name: str) -> ModuleType:
    """Import a module that the tables name, and that may have moved again since."""
    return import_module(_current_name(name))


def _current_name(name: str) -> str:
    spec = find_spec(name)
    if spec is None:
        return name
    return spec.loader.target if isinstance(spec.loader, _Redirect) else spec.name


def _next_name(name: str) -> str | None:
    """Where a module went: by its own entry in `MOVED`, with its package, or by losing its underscore."""
    if name in MOVED:
        return MOVED[name]
    package, _, child = name.rpartition(".")
    if (target := _current_name(package)) != package:
        return f"{target}.{child}"
    return f"{package}.{child[1:]}" if child[0] == "_" != child[1:2] else None


class Finder:
    """The last finder on `sys.meta_path`, so Python asks it only about modules that do not exist."""

    @staticmethod
    def find_spec(name: str, path: Any = None, target: Any = None) -> ModuleSpec | None:
        if not name.startswith(("engine.", "levels.", "tui.", "strategikon.released.")):
            return None
        had_modules = any(old.startswith(f"{name}.") for old in MOVED)
        try:
            spec = find_spec(new) if (new := _next_name(name)) else None
        except ModuleNotFoundError:
            spec = None
        if spec is None:
            # A package that is gone still has to be imported before its modules.
            return _package_spec(name, None, None) if had_modules else None
        loader: Any = _Redirect(_current_name(spec.name))
        if had_modules or spec.submodule_search_locations is not None:
            return _package_spec(name, loader, spec.origin)
        return ModuleSpec(name, loader, origin=spec.origin)


def _package_spec(name: str, loader: Any, origin: str | None) -> ModuleSpec:
    spec = ModuleSpec(name, loader, origin=origin)
    spec.submodule_search_locations = search_path(name)
    return spec


class _LeftoverFinder:
    """Skips the folder of a moved package. Git leaves its `__pycache__`, which makes it a namespace package."""

    @staticmethod
    def find_spec(name: str, path: Any = None, target: Any = None) -> ModuleSpec | None:
        found = PathFinder.find_spec(name, path) if name in MOVED else None
        return Finder.find_spec(name) if found and found.origin is None else None


class _Redirect:
    """Loads the module `target` under an old name."""

    def __init__(self, target: str) -> None:
        self.target = target

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        name = module.__name__
        self._announce(name)
        current = import_module(self.target)
        _adopt(current)
        taken = set(vars(current)).union(*(RENAMED.get(each, ()) for each in _names_of(current)))
        if "__path__" in vars(module) or taken.intersection(RENAMED.get(name, ())):
            # An old name, or a submodule, means something else there, so the old module only forwards.
            vars(module).update(__file__=current.__file__, __doc__=current.__doc__)
            _adopt(module)
        else:
            _former_names.setdefault(self.target, []).append(name)
            sys.modules[name] = current

    def get_code(self, name: str) -> Any:
        """The code that `python -m` runs."""
        self._announce(name)
        spec: Any = find_spec(self.target)
        return spec.loader.get_code(self.target)

    def _announce(self, name: str) -> None:
        renamed = "".join(f"; {old} is {new.replace(':', '.')}" for old, new in RENAMED.get(name, {}).items())
        warn(f"{name} is now {self.target}{renamed}")
