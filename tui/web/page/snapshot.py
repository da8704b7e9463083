"""Python's part in the memory snapshot that makes a return visit fast. `worker.js` makes and restores it."""

import gc
import random
from contextlib import suppress
from importlib import import_module
from pathlib import Path
from typing import Final

_ROOT: Final = Path(__file__).parents[3]
_PACKAGES: Final = ("engine", "levels", "tui/app/screens", "tui/view", "tui/app/widgets", "tui/app/look")
_MODULES: Final = ("tui.app.browser", "tui.app.input.driver", "textual.pilot", "textual.layouts.factory")


def prepare() -> None:
    """Import the whole game."""
    for name in _MODULES:
        import_module(name)
    for file in sorted(file for package in _PACKAGES for file in (_ROOT / package).rglob("*.py")):
        # Grading and hosting need libraries that the site does not have.
        with suppress(ModuleNotFoundError):
            import_module(".".join(file.relative_to(_ROOT).with_suffix("").parts).removesuffix(".__init__"))
    gc.collect()
    gc.freeze()


def resume() -> None:
    """Give this visit its own random numbers."""
    random.seed()
