"""The loader class of earlier releases, as a wrapper over the one in `modules`."""

from importlib.abc import Loader
from types import ModuleType
from typing import Any

from strategikon.released.modules import Finder


class OldModule(Loader):
    """Loads the current module under its old name."""

    def exec_module(self, module: ModuleType) -> None:
        module.__loader__ = loader = _loader(module.__name__)
        loader.exec_module(module)

    def get_code(self, name: str) -> Any:
        """The code that `python -m` runs."""
        return _loader(name).get_code(name)


def _loader(name: str) -> Any:
    if (spec := Finder.find_spec(name)) is None or spec.loader is None:
        raise ImportError(f"{name} is not the old name of a module", name=name)
    return spec.loader
