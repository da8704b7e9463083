"""The sprites that a level can name. `sprites.toml` has their pixels."""

from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Annotated, Final

import tomli
from pydantic import AfterValidator

Pixels = tuple[str, ...]
"""The rows of a sprite from the top, with one letter for each pixel's colour."""

PERSON: Final = "person"


@cache
def sprites() -> Mapping[str, Pixels]:
    text = Path(__file__).with_name("sprites.toml").read_text(encoding="utf-8")
    return {name: tuple(pixels.split()) for name, pixels in tomli.loads(text).items()}


def sprite_for(role: str) -> str:
    """The sprite of a role for which the level names none."""
    name = {"commander": "caesar", "lieutenant": "general"}.get(role, role)
    return name if name in sprites() else PERSON


def _known(name: str) -> str:
    if name not in sprites():
        raise ValueError(f"there is no sprite “{name}”: use one of {', '.join(sorted(sprites()))}")
    return name


SpriteName = Annotated[str, AfterValidator(_known)]
