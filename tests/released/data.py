"""What each release wrote (see `record.py`). Its archive is unpacked once, into a folder that is only read."""

import shutil
import tarfile
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from tempfile import mkdtemp

_CACHE = Path(__file__).parents[2] / ".pytest_cache" / "released"


def _unpacked(archive: Path) -> Path:
    folder = _CACHE / sha256(archive.read_bytes()).hexdigest()[:12] / archive.name.partition(".")[0]
    if not folder.exists():
        folder.parent.mkdir(parents=True, exist_ok=True)
        with tarfile.open(archive) as files:
            files.extractall(draft := mkdtemp(dir=folder.parent), filter="data")
        with suppress(OSError):  # Another process was quicker.
            Path(draft).rename(folder)
        shutil.rmtree(draft, ignore_errors=True)
    return folder


DATA = {
    folder.name: folder for folder in map(_unpacked, sorted(Path(__file__).with_name("archives").iterdir()))
}
"""By the release's commit."""


def in_every_release(pattern: str) -> list[Path]:
    return [file for folder in DATA.values() for file in sorted(folder.glob(pattern))]
