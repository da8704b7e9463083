"""Lets `pkgutil` list the modules of a package under its old name.

The old package's `__path__` cannot be the new folder, or Python would load each module there a second time. So
it has one made-up entry, whose importer lists modules, and leaves finding them to the redirect hook.
"""

import pkgutil
import sys
from collections.abc import Iterator
from importlib.util import find_spec
from typing import Final

from strategikon.released.moved import MOVED

_PREFIX: Final = "<moved package> "


def search_path(package: str) -> list[str]:
    """The `__path__` for a package's old name."""
    if _Listing not in sys.path_hooks:
        sys.path_hooks.insert(0, _Listing)
    return [_PREFIX + package]


class _Listing:
    def __init__(self, entry: str) -> None:
        if not entry.startswith(_PREFIX):
            raise ImportError
        self._package = entry.removeprefix(_PREFIX)

    def find_spec(self, name: str, target: object = None) -> None:
        return None

    def iter_modules(self, prefix: str = "") -> Iterator[tuple[str, bool]]:
        """Each module's name, and whether it is a package."""
        start = f"{self._package}."
        names = {old.removeprefix(start).partition(".")[0] for old in MOVED if old.startswith(start)}
        target = getattr(getattr(find_spec(self._package), "loader", None), "target", None)
        if target and (spec := find_spec(target)):
            names.update(each.name for each in pkgutil.iter_modules(spec.submodule_search_locations or ()))
        for name in sorted(names):
            if spec := find_spec(start + name):
                yield prefix + name, spec.submodule_search_locations is not None
