"""Makes `unittest.mock.patch` treat an old name like the attribute that it used to be.

`patch` reads the target's `__dict__` directly. A module's old names are not in there, and a class's are
descriptors, which cannot tell that they are being replaced. Patches of any other name are left as they are.
"""

import sys
from functools import wraps
from importlib.machinery import ModuleSpec, PathFinder
from inspect import getattr_static
from types import ModuleType
from typing import Any

from strategikon.released._warn import warn
from strategikon.released.members import _ABSENT, _Alias, _load, _Removed, _Watching
from strategikon.released.modules import after_exec, is_old_name

_MOCK_MODULES = ("unittest.mock", "mock.mock")


def adapt_mock() -> None:
    """Adapt the mock library now if it is loaded, or else when a program imports it."""
    for name in _MOCK_MODULES:
        if name in sys.modules:
            _adapt(sys.modules[name])
    if _MockFinder not in sys.meta_path:
        sys.meta_path.insert(0, _MockFinder)


class _MockFinder:
    @staticmethod
    def find_spec(name: str, path: Any = None, target: Any = None) -> ModuleSpec | None:
        if name not in _MOCK_MODULES or not (spec := PathFinder.find_spec(name, path)):
            return None
        after_exec(spec.loader, _adapt)
        return spec


def _adapt(mock: ModuleType) -> None:
    if not (patcher := getattr(mock, "_patch", None)):
        return
    enter = patcher.__enter__

    @wraps(enter)
    def redirect_and_enter(self: Any) -> Any:
        _redirect(self)
        return enter(self)

    patcher.__enter__ = redirect_and_enter


def _redirect(patcher: Any) -> None:
    target = patcher.getter()
    if is_old_name(target, patcher.attribute):
        patcher.create = False  # Otherwise the name would be deleted afterwards, instead of restored.
    if not isinstance(target, type):
        return
    member = getattr_static(target, patcher.attribute, None)
    if isinstance(member, _Alias):
        warn(f"{member.cls.__name__}.{member.old} is now {member.new}")
        patcher.attribute = member.new
        member = getattr_static(target, member.new, None)
    if isinstance(member, _Removed | _Watching):
        for option in ("autospec", "spec", "spec_set"):
            if getattr(patcher, option) is True:
                setattr(patcher, option, _unwrapped(member))
                break


def _unwrapped(member: Any) -> Any:
    """The function or value behind one of our descriptors."""
    if isinstance(member, _Removed):
        return _load(member.cls, member.home)[member.name]
    definitions = (vars(each)[member.new] for each in member.cls.__mro__ if member.new in vars(each))
    members = (each.member if isinstance(each, _Watching) else each for each in definitions)
    return next(each for each in members if each is not _ABSENT)
