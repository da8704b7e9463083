"""The thirteen weeks of labs that ship with the game. Each is a folder in `levels/weeks/`, ready to pack."""

from pathlib import Path
from typing import Final

FOLDER: Final = Path(__file__).parents[1] / "weeks"


def weeks() -> list[Path]:
    return sorted(FOLDER.glob("week-*"))


def week_named(name: str) -> Path | None:
    return next((each for each in weeks() if each.name == name), None)
