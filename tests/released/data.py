"""What each release wrote (see `record.py`). Its archive is unpacked once, into a folder that is only read."""

import re
import shutil
import tarfile
from collections import defaultdict
from collections.abc import Callable
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from tempfile import mkdtemp
from typing import Any

import pytest

_VARYING = re.compile(rb'"(play|began)":"[^"]*"|"at":[\d.]+')
_CACHE = Path(__file__).parents[2] / ".pytest_cache" / "released"


def unpacked(archive: Path) -> Path:
    folder = _CACHE / sha256(archive.read_bytes()).hexdigest()[:12] / archive.name.partition(".")[0]
    if not folder.exists():
        folder.parent.mkdir(parents=True, exist_ok=True)
        with tarfile.open(archive) as files:
            files.extractall(draft := mkdtemp(dir=folder.parent), filter="data")
        with suppress(OSError):  # Another process was quicker.
            Path(draft).rename(folder)
        shutil.rmtree(draft, ignore_errors=True)
    return folder


DATA = {folder.name: folder for folder in map(unpacked, sorted(Path(__file__).with_name("archives").iterdir()))}
"""By the release's commit."""


def in_every_release(pattern: str) -> list[Path]:
    return [file for folder in DATA.values() for file in sorted(folder.glob(pattern))]


def cases(pattern: str, key: Callable[[Path], object] = str) -> list[Any]:
    """A test's cases for these files of every release. Files with an equal `key` are one case."""
    copies = defaultdict(list)
    for file in in_every_release(pattern):
        copies[repr(key(file))].append(file)
    return [
        pytest.param(first, id=_name(first), marks=pytest.mark.replays(first, *others))
        for first, *others in copies.values()
    ]


def _name(file: Path) -> str:
    return "-".join(file.relative_to(_CACHE).parts[1:])


def game_of(file: Path) -> bytes:
    """A saved game without its random ID and its times, which differ in each recording."""
    return _VARYING.sub(b"", file.read_bytes())
