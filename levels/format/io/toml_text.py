"""Writes data as TOML text.

tomli-w would give the same digests, but it moves a table's nested tables behind its other keys and puts each
item of an array on its own line. That would change the files that students and authors read. It also cannot
write a single value, which the war room needs, and the browser page and the autograders would have to ship it.
"""

import json
from collections.abc import Iterator, Mapping
from typing import Any


def toml_value(value: Any) -> str:
    """A value as TOML on one line. Only tables are written differently from JSON."""
    if isinstance(value, Mapping):
        return "{ " + ", ".join(f"{toml_key(key)} = {toml_value(item)}" for key, item in value.items()) + " }"
    if isinstance(value, list | tuple):
        return "[" + ", ".join(toml_value(item) for item in value) + "]"
    return json.dumps(value, ensure_ascii=False)


def toml_key(key: str) -> str:
    bare = key.isascii() and key.replace("-", "").replace("_", "").isalnum()
    return key if bare else json.dumps(key, ensure_ascii=False)


def toml_text(data: Mapping[str, Any]) -> str:
    """A whole file. Tables get a header, and so does each table of a list of tables."""
    return "\n".join(_lines(data)) + "\n"


def _lines(data: Mapping[str, Any]) -> Iterator[str]:
    tables = {key: value for key, value in data.items() if isinstance(value, Mapping) or _is_tables(value)}
    for key, value in data.items():
        if key not in tables:
            yield f"{toml_key(key)} = {toml_value(value)}"
    for key, value in tables.items():
        one = isinstance(value, Mapping)
        for table in [value] if one else value:
            yield ""
            yield f"[{toml_key(key)}]" if one else f"[[{toml_key(key)}]]"
            yield from (f"{toml_key(name)} = {toml_value(item)}" for name, item in table.items())


def _is_tables(value: Any) -> bool:
    return isinstance(value, list | tuple) and bool(value) and all(isinstance(item, Mapping) for item in value)
