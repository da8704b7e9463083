"""Downloads the page's pinned packages from npm and PyPI, verifies them and caches them."""

import hashlib
import html
import json
import os
import re
from base64 import b64encode
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from http.client import HTTPException, HTTPResponse
from pathlib import Path
from typing import Final, TextIO
from urllib.error import HTTPError
from urllib.parse import unquote, urldefrag, urljoin, urlsplit
from urllib.request import Request, urlopen

import click
from platformdirs import user_cache_path

from levels.io._file_errors import file_error, write_file
from levels.io.errors import LevelErrors
from levels.io.files import Unreadable, read_bytes
from levels.io.sanitize import clean

PINS: Final = Path(__file__).with_name("pins.json")
TIMEOUT: Final = 60
REGISTRIES: Final = {
    "npm": ("", ("NPM_CONFIG_REGISTRY", "npm_config_registry")),
    "pypi": ("", ("PIP_INDEX_URL", "UV_DEFAULT_INDEX", "UV_INDEX_URL")),
}
"""Each registry's default URL, and the environment variables that name a mirror."""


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
    registries = {pin.registry: _Registry(pin.registry) for pin in missing}
    total = megabytes(sum(pin.size for pin in missing))
    print(f"Downloading {len(missing)} of {len(pins)} packages ({total}) to {clean(str(cache))}", file=err)
    for number, pin in enumerate(missing, 1):
        registry = registries[pin.registry]
        label = f"[{number}/{len(missing)}] {pin.name} {pin.version}, {megabytes(pin.size)}, {registry.host}"
        packages[pin.name] = registry.download(pin, label, err)
        write_file(cache / pin.file, packages[pin.name])
    return packages


def _cached(pin: Pin, cache: Path) -> bytes:
    """The cached package, or nothing if it is missing or damaged."""
    try:
        content = read_bytes(cache / pin.file, pin.size)
    except Unreadable:
        return b""
    return content if pin.matches(content) else b""


class _Registry:
    """npm, PyPI or a mirror. A password in the mirror's URL is sent only to that host and never printed."""

    def __init__(self, name: str) -> None:
        default, variables = REGISTRIES[name]
        self.variable = next((each for each in variables if os.environ.get(each)), variables[0])
        address = (os.environ.get(self.variable) or default).strip()
        parts = re.fullmatch(r"(https?://)(?:(.*)@)?([^/@]+)(.*?)/*", address, re.IGNORECASE)
        if parts is None:
            raise file_error("", f"{self.variable} must be a URL that starts with https:// or http://")
        scheme, self._login, host, path = parts.groups()
        self.host, self._origin, self._url = clean(host), f"{scheme}{host}/", f"{scheme}{host}{path}"

    def download(self, pin: Pin, label: str, err: TextIO) -> bytes:
        content = bytearray()
        try:
            with click.progressbar(length=pin.size, label=label, file=err, width=10, show_eta=False) as bar:
                for chunk in self._read(self._locate(pin)):
                    content += chunk
                    bar.update(len(chunk))
                    if len(content) > pin.size:
                        break
        except (OSError, HTTPException, ValueError) as error:
            reason = getattr(error, "reason", error)
            if isinstance(error, HTTPError):
                reason = f"HTTP {error.code} {reason}"
                error.close()
            raise self._failure(pin, str(getattr(reason, "strerror", None) or reason)) from None
        if len(content) < pin.size:
            raise self._failure(pin, f"received only {len(content):,} of {pin.size:,} bytes")
        if not pin.matches(bytes(content)):
            raise self._failure(pin, "the file does not match its pinned SHA-256 hash")
        return bytes(content)

    def _locate(self, pin: Pin) -> str:
        if pin.registry == "npm":
            return f"{self._url}/{pin.name}/-/{pin.file}"
        # Mirrors store files at different paths, but all list them as in PEP 503.
        with self._open(f"{self._url}/{pin.name}/") as response:
            listing = response.read().decode(errors="replace")
        for link in re.findall(r"""href=["']([^"']+)""", listing):
            url: str = urldefrag(urljoin(response.url, html.unescape(link))).url
            if url.startswith(("https:", "http:")) and unquote(urlsplit(url).path).endswith(f"/{pin.file}"):
                return url
        raise self._failure(pin, f"the index does not list {pin.file}")

    def _read(self, url: str) -> Iterator[bytes]:
        with self._open(url) as response:
            yield from iter(lambda: response.read(2**16), b"")

    def _open(self, url: str) -> HTTPResponse:
        request = Request(url, headers={"User-Agent": "strategikon", "Accept": "text/html, */*;q=0.1"})
        if self._login and url.startswith(self._origin):
            user, _, password = self._login.partition(":")
            token = b64encode(unquote(f"{user}:{password}").encode()).decode()
            request.add_unredirected_header("Authorization", f"Basic {token}")
        response: HTTPResponse = urlopen(request, timeout=TIMEOUT)
        return response

    def _failure(self, pin: Pin, reason: str) -> LevelErrors:
        advice = f"Check your connection and try again, or choose a mirror with {self.variable}"
        if "CERTIFICATE_VERIFY_FAILED" in reason:
            advice = "Set SSL_CERT_FILE to your CA certificates, or on macOS run Install Certificates.command"
        what = f"{pin.name} {pin.version} from {self.host}"
        return file_error("", f"cannot download {what}: {reason}. No site was written. {advice}")
