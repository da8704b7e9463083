"""Checks that every old name behaves like an ordinary attribute, and prints those that do not.

`python -m tests.released.attributes CHECK...` runs in a process of its own, because a failed check leaves
modules damaged. The names are those in `names.tsv` that their module or class does not define itself.
"""

import gc
import inspect
import pickle
import sys
import warnings
from collections.abc import Callable, Iterator
from dataclasses import is_dataclass
from functools import cache
from importlib import import_module, reload
from typing import Any
from unittest import mock

import pytest

from strategikon.released.members import _Alias, _Removed
from tests.released.describe import released_rows

FIRST, SECOND = object(), object()


@cache
def listed() -> list[tuple[str, str]]:
    return sorted({row[:2] for row in released_rows()})


@cache
def old_names() -> list[tuple[str, str]]:
    """Each old name with its module. All names of a moved module count."""
    modules = {where: import_module(where) for where, _ in listed()}
    return [
        (where, name)
        for where, name in listed()
        if name and "." not in name and (name not in vars(modules[where]) or modules[where].__name__ != where)
        if where != "strategikon"  # Its names are current, and imported on first use.
    ]


def old_members() -> Iterator[tuple[type, str]]:
    """Each old member with its class, including the subclasses that inherit it."""
    members = (
        (getattr(import_module(where), name.split(".")[0]), name.split(".")[1])
        for where, name in listed()
        if "." in name
    )
    for cls, name in dict.fromkeys(members):
        if isinstance(inspect.getattr_static(cls, name, None), _Alias | _Removed):
            yield cls, name


@cache
def star_import(where: str) -> dict[str, Any]:
    names: dict[str, Any] = {}
    exec(f"from {where} import *", names)
    return names


def imported(where: str, name: str) -> Any:
    return getattr(__import__(where, fromlist=[name]), name)


def check_reading(where: str, name: str, module: Any, real: Any) -> None:
    assert imported(where, name) is real
    assert name in dir(module)
    assert pickle.loads(f"c{where}\n{name}\n.".encode()) is real
    if inspect.isclass(real) and real.__module__.startswith(("engine", "levels", "tui", "strategikon")):
        assert pickle.loads(pickle.dumps(real)) is real
    if name not in vars(module):
        assert star_import(where)[name] is real


def check_assigning(where: str, name: str, module: Any, real: Any) -> None:
    for value in (FIRST, None, sys):
        setattr(module, name, value)
        assert imported(where, name) is value
    delattr(module, name)
    assert not hasattr(module, name)
    assert name not in dir(module)
    with pytest.raises(AttributeError):
        delattr(module, name)
    setattr(module, name, real)


def check_patching(where: str, name: str, module: Any, real: Any) -> None:
    with mock.patch(f"{where}.{name}", FIRST):
        with mock.patch.object(module, name, SECOND, create=True):
            assert getattr(module, name) is SECOND
        assert getattr(module, name) is FIRST
    assert getattr(module, name) is real
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(module, name, FIRST)
        with mock.patch.object(module, name, SECOND):
            assert getattr(module, name) is SECOND
        assert getattr(module, name) is FIRST
        patch.delattr(module, name)
        assert not hasattr(module, name)


def check_autospec(where: str, name: str, module: Any, real: Any) -> None:
    # Classes are slow to copy in full, and take the same path.
    options = {"autospec": True} if inspect.isfunction(real) else {"spec": True}
    if sys.version_info < (3, 11, 3) and is_dataclass(type(real)):
        options = {"spec": type(real)}  # Reading `__weakref__` raises if the dataclass has slots.
    with mock.patch.object(module, name, **options) as fake:
        assert getattr(module, name) is fake
        if inspect.isfunction(real):
            assert inspect.signature(fake).parameters.keys() == inspect.signature(real).parameters.keys()


def check_member(cls: type, name: str) -> None:
    descriptor = inspect.getattr_static(cls, name)
    new = getattr(descriptor, "new", name)
    assert name in dir(cls)
    if not hasattr(cls, new):
        assert not hasattr(cls, name)  # Only instances have it.
        return
    real = getattr(cls, new)
    # Nothing has read the old name yet.
    with mock.patch.object(cls, name, FIRST):
        assert getattr(cls, new) is getattr(cls, name) is FIRST
        with mock.patch.object(cls, name, SECOND, create=True):
            assert getattr(cls, new) is getattr(cls, name) is SECOND
        assert getattr(cls, new) is getattr(cls, name) is FIRST
    assert getattr(cls, new) == getattr(cls, name) == real
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(cls, name, FIRST)
        assert getattr(cls, name) is FIRST
        assert getattr(cls, new) is FIRST or inspect.isdatadescriptor(real)
        patch.delattr(cls, name)
        assert getattr(cls, name, None) is not FIRST
        assert new == name or getattr(cls, new) == real
    if inspect.isfunction(real):
        with mock.patch.object(cls, name, autospec=True) as fake:
            assert getattr(cls, new) is getattr(cls, name) is fake
            assert inspect.signature(fake).parameters.keys() == inspect.signature(real).parameters.keys()
    assert getattr(cls, new) == getattr(cls, name) == real


def check_names(check: Callable[[str, str, Any, Any], None]) -> Iterator[str]:
    for where, name in old_names():
        module = sys.modules[where]
        real, own = getattr(module, name), dict(vars(module))
        yield from failure(f"{where} {name}", check, where, name, module, real)
        if getattr(module, name, FIRST) is not real or any(vars(module)[key] is not own[key] for key in own):
            yield f"{where} {name}: not restored"


def check_listing() -> Iterator[str]:
    """Everything that `dir` or `__all__` lists can be read."""
    for where in {where for where, _ in listed()}:
        module = import_module(where)
        names = {*dir(module), *getattr(module, "__all__", ())}
        yield from (f"{where} {name}" for name in names if not hasattr(module, name))


def check_reloading() -> Iterator[str]:
    """Reload every module with old names, after deleting one and assigning to the others."""
    names: dict[str, list[str]] = {}
    for where, name in old_names():
        names.setdefault(where, []).append(name)
    members = list(old_members())
    for where in dict.fromkeys([*names, *(cls.__module__ for cls, _ in members)]):
        module = sys.modules[where]
        for name in names.get(where, [])[1:]:
            setattr(module, name, FIRST)
        for name in names.get(where, [])[:1]:
            delattr(module, name)
        assert reload(module) is module
        yield from (f"{where} {name}" for name in names.get(where, ()) if getattr(module, name, FIRST) is FIRST)
    for cls, name in members:
        if name not in dir(getattr(sys.modules[cls.__module__], cls.__name__)):
            yield f"{cls.__module__} {cls.__name__}.{name}"


def failure(label: str, check: Callable[..., None], *arguments: Any) -> Iterator[str]:
    try:
        check(*arguments)
    except (Exception, pytest.fail.Exception) as error:
        yield f"{label}: {error!r} at line {error.__traceback__.tb_next.tb_lineno}"


CHECKS: dict[str, Callable[[], Iterator[str]]] = {
    "reading": lambda: check_names(check_reading),
    "listing": check_listing,
    "assigning": lambda: check_names(check_assigning),
    "patching": lambda: check_names(check_patching),
    "autospec": lambda: check_names(check_autospec),
    "members": lambda: (
        line
        for cls, name in list(old_members())
        for line in failure(f"{cls.__module__} {cls.__name__}.{name}", check_member, cls, name)
    ),
    "reloading": check_reloading,
}

if __name__ == "__main__":
    gc.disable()  # Collections would only scan the imported modules, which stay alive.
    warnings.simplefilter("ignore", DeprecationWarning)
    assert len(old_names()) > 1000
    for check in sys.argv[1:]:
        for line in CHECKS[check]():
            print(f"{check}: {line}")
