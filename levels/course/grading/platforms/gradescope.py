"""Reads who submitted what from the YAML file in a Gradescope export."""

from base64 import b64decode
from collections.abc import Iterator
from datetime import UTC
from typing import IO, Any, Final

import yaml

from levels.course.clock import read_time
from levels.course.grading.platforms.downloads import UNREADABLE_TIME
from levels.course.identity import Identifier, Identity, IdType
from levels.format.io.errors import file_error
from levels.format.io.sanitize import clean

_FIELDS: Final[dict[str, IdType]] = {":name": "name", ":sid": "number", ":email": "email"}
_SKIPPED_KEYS: Final = (":results", ":history")
"""The autograder output of every submission ever made. It is discarded while reading, to save memory."""


def read_submitters(stream: IO[bytes], file: str) -> dict[str, tuple[tuple[Identity, ...], str]]:
    """The submitters of each folder, and the time of its submission.

    Raises:
        LevelErrors: the file is damaged, so group members would lose their marks.
    """
    try:
        [document] = _values(yaml.parse(stream, getattr(yaml, "CBaseLoader", yaml.BaseLoader)), {})
        return {
            folder: (tuple(map(_identity, entry[":submitters"])), _time(entry))
            for folder, entry in document.items()
        }
    except (yaml.YAMLError, ValueError, KeyError, TypeError, AttributeError, RecursionError) as error:
        mark = getattr(error, "problem_mark", None)
        where = f" at line {mark.line + 1}" if mark else ""
        message = f"the list of submitters is damaged{where}: export the submissions from Gradescope again"
        raise file_error(file, message) from None


def _time(entry: dict[str, Any]) -> str:
    """A submission's timestamp in ISO format; `UNREADABLE_TIME` if it is missing or invalid."""
    try:
        moment = read_time(str(entry.get(":created_at")))
    except ValueError:
        return UNREADABLE_TIME
    return moment.replace(tzinfo=moment.tzinfo or UTC).isoformat()


def _identity(person: dict[str, str]) -> Identity:
    return tuple(
        Identifier(kind, clean(person[key].strip())) for key, kind in _FIELDS.items() if person.get(key)
    )


def _values(events: Iterator[Any], anchors: dict[str, Any]) -> Iterator[Any]:
    """The values up to the end of the current collection."""
    value: Any
    for event in events:
        match event:
            case yaml.CollectionEndEvent():
                return
            case yaml.AliasEvent():
                value = anchors[event.anchor]
            case yaml.ScalarEvent():
                value = _text(event)
            case yaml.SequenceStartEvent():
                value = list(_values(events, anchors))
            case yaml.MappingStartEvent():
                items = _values(events, anchors)
                value = {key: item for key, item in zip(items, items, strict=True) if key not in _SKIPPED_KEYS}
            case _:
                continue
        if event.anchor:
            anchors[event.anchor] = value
        yield value


def _text(scalar: Any) -> str:
    """A scalar as text, so that student number 0017 is not read as octal 15."""
    if (scalar.tag or "").endswith("binary"):
        return b64decode(scalar.value).decode(errors="replace")
    return "" if not scalar.style and scalar.value in ("~", "null") else str(scalar.value)
