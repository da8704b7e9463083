"""The types of the values in level files."""

import re
import unicodedata
from collections.abc import Iterator, Mapping
from typing import Annotated, Any, Final, Literal

from pydantic import AfterValidator, BaseModel, ConfigDict, Field, StringConstraints

from levels.format.io.problems import Problem
from levels.format.io.sanitize import clean

MAX_WORDS: Final = 100
MAX_LINES: Final = 16
"""The limits for a text that must fit on one screen."""


class Table(BaseModel):
    """An immutable TOML table. Unknown keys and values of the wrong type are rejected."""

    model_config = ConfigDict(strict=True, extra="forbid", frozen=True)

    @classmethod
    def contradictions(cls, sound: Mapping[str, Any]) -> Iterator[Problem]:
        """Check the valid keys against each other, even if other keys are invalid.

        `sound` holds the valid values by field name. Without this, an author would learn of a contradiction
        only after fixing every other error.
        """
        return iter(())


def _one_line(text: str) -> str:
    folded = " ".join(text.split())
    if not folded:
        raise ValueError("must not be empty")
    return folded


def _fits_a_screen(text: str) -> str:
    text = "\n".join(line.rstrip() for line in text.strip().split("\n"))
    if not text:
        raise ValueError("must not be empty")
    words = len(text.split())
    if words > MAX_WORDS:
        raise ValueError(f"has {words} words: at most {MAX_WORDS} fit on one screen")
    lines = text.count("\n") + 1
    if lines > MAX_LINES:
        raise ValueError(f"has {lines} lines: at most {MAX_LINES} fit on one screen")
    return text


Order = Literal["attack", "retreat"]
Word = Literal["attack", "retreat", "silence"]
Id = Annotated[str, StringConstraints(pattern=r"^[a-z0-9]+(-[a-z0-9]+)*$", max_length=40)]
Title = Annotated[str, StringConstraints(max_length=60), AfterValidator(_one_line)]
Sentence = Annotated[str, StringConstraints(max_length=400), AfterValidator(_one_line)]
Prose = Annotated[str, AfterValidator(_fits_a_screen)]
"""A text of at most 100 words and 16 lines, with its line breaks."""
Label = Annotated[str, StringConstraints(max_length=64), AfterValidator(_one_line)]
Process = Annotated[int, Field(ge=0, le=29)]
Path = Annotated[tuple[Process, ...], Field(max_length=30)]
"""The generals who relayed a message, starting with the original sender."""


# Makes the ID of a new level from the name that its author types.

MAX_ID_LENGTH: Final = 40
NO_ID: Final = "a name needs letters or digits and no slash, because the file is named after it"


def id_and_title(name: str) -> tuple[str, str]:
    """Turn "The weak king" into ("the-weak-king", "The weak king"), or raise `ValueError(NO_ID)`."""
    name = " ".join(clean(name).split()).removesuffix(".toml")
    plain = unicodedata.normalize("NFKD", name.replace("ß", "ss")).encode("ascii", "ignore").decode().lower()
    id = re.sub(r"[^a-z0-9]+", "-", plain).strip("-")
    if len(id) > MAX_ID_LENGTH:
        id = id[: MAX_ID_LENGTH + 1].rpartition("-")[0] or id[:MAX_ID_LENGTH]
    if not id or re.search(r"[/\\]", name):
        raise ValueError(NO_ID)
    return id, id.replace("-", " ").capitalize() if name == id else name
