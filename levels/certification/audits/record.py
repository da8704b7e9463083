"""Remembers which audits of a level have passed, in one JSON file for each level."""

import json
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from engine.checker.version import CHECKER_VERSION
from levels.certification.audits.plan import Audit
from levels.format.io.errors import file_error, read_file, write_file

_MAX_BYTES: Final = 2**20


class AuditRecord:
    """Raises `LevelErrors` if the file cannot be read or written."""

    def __init__(self, folder: Path, level: str, audits: Sequence[Audit]) -> None:
        self._file, self._audits = folder / f"{level}.json", audits
        self._passed = _read(self._file)

    @property
    def due(self) -> list[Audit]:
        """The audits that have not passed on this version of their night or page, with this checker."""
        return [audit for audit in self._audits if not self._has_passed(audit)]

    def add(self, passed: Audit) -> None:
        """Save a pass at once, since the next audit may be interrupted. Outdated passes are dropped."""
        self._passed[passed.name] = _entry(passed)
        entries = {audit.name: _entry(audit) for audit in self._audits if self._has_passed(audit)}
        write_file(self._file, f"{json.dumps(entries, indent=2)}\n".encode())

    def _has_passed(self, audit: Audit) -> bool:
        return self._passed.get(audit.name) == _entry(audit)


def _entry(audit: Audit) -> dict[str, object]:
    return {"digest": audit.digest, "checker": CHECKER_VERSION}


def _read(file: Path) -> dict[str, object]:
    if not file.exists():
        return {}
    try:
        entries = json.loads(read_file(str(file), _MAX_BYTES))
    except ValueError, RecursionError:
        entries = None
    if not (
        isinstance(entries, dict)
        and all(isinstance(entry, dict) and "digest" in entry for entry in entries.values())
    ):
        raise file_error(str(file), "is not a record of audits: delete it, or choose another folder")
    return entries
