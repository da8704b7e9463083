"""Downloads the page's pinned packages from npm and PyPI, verifies them and caches them."""

import hashlib
import json
import os
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final, TextIO

from platformdirs import user_cache_path

from levels.format.io.file_errors import file_error, write_file
from levels.format.io.files import Unreadable, read_bytes
from levels.format.io.sanitize import clean
from tui.web.page.clients import DownloadError, npm_pack, pip_download, run_client, wheel_options

PINS: Final = Path(__file__).with_name("pins.json")


@dataclass(frozen=True, slots=True)
class Pin:
    """One package file. For an npm package, `extract` maps paths in the package to paths in the site."""

    registry: str
    name: str
    version: str
    file: str
    size: int
    sha256: str
    extract: dict[str, str] = field(default_factory=dict)

    @property
    def client(self) -> str:
        return "npm" if self.registry == "npm" else "pip"

    def matches(self, content: bytes) -> bool:
        return hashlib.sha256(content).hexdigest() == self.sha256


def read_pins() -> list[Pin]:
    return [Pin(**pin) for pin in json.loads(PINS.read_bytes())]


def megabytes(size: int) -> str:
    return f"{size / 1e6:.2f} MB"


def fetch_all(pins: Sequence[Pin], err: TextIO) -> dict[str, bytes]:
    """Return each package's verified content by name, downloading what the cache lacks."""
    cache = Path(os.environ.get("STRATEGIKON_CACHE") or user_cache_path("strategikon", False)).expanduser()
    packages = {pin.name: _cached(pin, cache) for pin in pins}
    missing = [pin for pin in pins if not packages[pin.name]]
    if not missing:
        print(f"Using the packages cached in {clean(str(cache))}", file=err)
        return packages
    try:
        commands = {pin.name: _command(pin) for pin in missing}
    except DownloadError as error:
        raise file_error(
            "",
            f"cannot download the page's packages: {error}. Or copy another computer's cache to {cache}",
        ) from None
    total = megabytes(sum(pin.size for pin in missing))
    print(f"Downloading {len(missing)} of {len(pins)} packages ({total}) to {clean(str(cache))}", file=err)
    for number, pin in enumerate(missing, 1):
        package = f"{pin.name} {pin.version}"
        print(
            f"[{number}/{len(missing)}] {package}, {megabytes(pin.size)}, with {pin.client}",
            file=err,
            flush=True,
        )
        try:
            packages[pin.name] = _download(pin, commands[pin.name])
        except DownloadError as error:
            raise file_error(
                "",
                f"cannot download {package} with {pin.client}: {error}. No site was written. "
                f"Check your connection and the settings in `{pin.client} config list`",
            ) from None
        write_file(cache / pin.file, packages[pin.name])
    return packages


def _cached(pin: Pin, cache: Path) -> bytes:
    """The cached package, or empty bytes if it is missing or corrupt."""
    try:
        content = read_bytes(cache / pin.file, pin.size)
    except Unreadable:
        return b""
    return content if pin.matches(content) else b""


def _command(pin: Pin) -> list[str]:
    if pin.client == "npm":
        return [*npm_pack(), "--pack-destination=.", f"{pin.name}@{pin.version}"]
    return [*pip_download(), "--dest=.", "--no-deps", *wheel_options(pin.file), f"{pin.name}=={pin.version}"]


def _download(pin: Pin, command: list[str]) -> bytes:
    with TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        run_client(command, Path(folder))
        # npm adds a package's scope to the file name.
        file = next(Path(folder).glob(f"*{Path(pin.file).suffix}"), None)
        if file is None:
            raise DownloadError("no file was saved")
        content = file.read_bytes()
    if len(content) < pin.size:
        raise DownloadError(f"received only {len(content):,} of {pin.size:,} bytes")
    if not pin.matches(content):
        raise DownloadError("the file does not match its pinned SHA-256 hash")
    return content
