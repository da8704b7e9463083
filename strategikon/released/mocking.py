"""Lets `unittest.mock.patch` work on old names, without changing that library.

`patch` reads a class's `__dict__` directly, and assigns to the class. Our descriptors notice neither. So
once a program has imported the library, every renamed member watches its old name, and the descriptors show
the library what they stand for.
"""

import sys
from collections.abc import Callable
from typing import Any, Final

_MODULES: Final = ("unittest.mock", "mock.mock")
_waiting: list[Callable[[], None]] = []


def when_mock_is_imported(callback: Callable[[], None]) -> None:
    """Call `callback` now if the library is loaded, or else when a program imports it."""
    if any(name in sys.modules for name in _MODULES):
        callback()
        return
    _waiting.append(callback)
    if _Observer not in sys.meta_path:
        sys.meta_path.insert(0, _Observer)


def adapt_mock() -> None:
    """Prepare every class that is loaded for `patch`. Importing the library does that too."""
    while _waiting:
        _waiting.pop(0)()


class _Observer:
    """Notices the import, and leaves it to the other finders."""

    @staticmethod
    def find_spec(name: str, path: Any = None, target: Any = None) -> None:
        if name in _MODULES:
            adapt_mock()


def is_mock_calling() -> bool:
    """Whether the function that asks was called by the library, directly or through `inspect`."""
    frame = sys._getframe(2)
    while frame.f_back and frame.f_globals.get("__name__") in ("inspect", "asyncio.coroutines", "functools"):
        frame = frame.f_back
    return frame.f_globals.get("__name__") in _MODULES


class StandIn:
    """A descriptor that looks to the library like the member behind it, so that `autospec` copies that one."""

    def member_behind(self) -> Any:
        raise NotImplementedError

    @property  # type: ignore[misc]  # It is read-only.
    def __class__(self) -> type:
        return self.member_behind().__class__ if is_mock_calling() else type(self)

    def __getattr__(self, name: str) -> Any:
        if is_mock_calling():
            return self.member_behind() if name == "__wrapped__" else getattr(self.member_behind(), name)
        raise AttributeError(name)

    def __call__(self, *args: Any, **kwargs: Any) -> Any:
        return self.member_behind()(*args, **kwargs)
