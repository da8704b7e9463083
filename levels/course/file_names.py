"""Finds level files that are not named after their ID. A pack's `order` looks levels up by file name."""

from collections.abc import Iterator, Mapping

from levels.format.io.errors import LevelErrors
from levels.format.io.sanitize import clean
from levels.format.io.toml_source import source_of


def misnamed_levels(files: Mapping[str, bytes]) -> Iterator[tuple[str, str]]:
    """The ID of each such level, and a message with the fix."""
    for name, content in files.items():
        try:
            source = source_of(content, name)
        except LevelErrors:
            continue
        id = source.level
        if id and "text" in source.data and name != f"{id}.toml":
            fix = "change its id" if f"{id}.toml" in files else f"rename it to {id}.toml"
            yield id, f"{clean(name)} is not named after its id, “{id}”: {fix}"
