"""The thirteen weeks of labs that ship with the game. Each is a folder in `levels/weeks/`, ready to pack."""

import os
from pathlib import Path
from typing import Final

FOLDER: Final = Path(__file__).parents[1] / "weeks"


def weeks() -> list[Path]:
    return sorted(FOLDER.glob("week-*"))


def week_or_path(name: str) -> str:
    """A pack's path, as given, or else the folder of the shipped week with this name."""
    shipped = (each for each in weeks() if name in (each.name, unpadded(each.name)))
    return name if os.path.exists(name) else str(next(shipped, name))


def unpadded(id: str) -> str:
    """People write week-7 for week-07."""
    return id.replace("week-0", "week-")
