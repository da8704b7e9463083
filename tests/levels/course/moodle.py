"""Reads a zip of feedback files by the rules of Moodle's mod/assign/feedback/file/importziplib.php."""

import re
import zipfile
from pathlib import Path

_NAME = re.compile(r"(?![.~])[^_/]*_(\d+)_assign(?:submission|feedback)_file_([^/]+)")


def imported_feedback(path: str | Path) -> dict[int, dict[str, bytes]]:
    """The files that each participant receives, by name."""
    received: dict[int, dict[str, bytes]] = {}
    with zipfile.ZipFile(path) as archive:
        for name in archive.namelist():
            match = _NAME.fullmatch(name)
            assert match, f"Moodle would skip {name}"
            received.setdefault(int(match[1]), {})[match[2]] = archive.read(name)
    return received
