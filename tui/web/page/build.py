"""Assembles the files of the static site."""

import hashlib
import json
import re
import tarfile
from collections.abc import Iterable, Mapping
from io import BytesIO
from pathlib import Path
from typing import Final
from zipfile import ZipFile

from levels.course.publishing import game_files, zipped
from tui.web.page.downloads import Pin
from tui.web.page.site_folder import GENERATOR, MANIFEST

STATIC: Final = Path(__file__).with_name("static")
_STATIC_TYPES: Final = (".html", ".mjs", ".js", ".css", ".svg")
_LINKED: Final = re.compile(rb'\.(js|css)(?=")')
_UNUSED: Final = re.compile(
    r"/$|\.pyi$|\.dist-info/(RECORD|sboms/)|^ecdsa/test_|^textual/demo/"
    # The game highlights no code, and these lexers take 1 MB.
    r"|^pygments/lexers/(?!(__init__|_mapping|python|special)\.py)"
)
_LICENCES: Final = """\
Strategikon is under the MIT licence. This site also contains the packages listed below.

Pyodide is unmodified and under the Mozilla Public License 2.0 (https://mozilla.org/MPL/2.0/).
Its source is at https://github.com/pyodide/pyodide. It includes Python (https://docs.python.org/3/license.html).
The licences of the other npm packages are in this folder.
Those of the PyPI packages are in the .dist-info folders of libraries-*.zip.

"""


def site_files(
    pins: list[Pin], packages: Mapping[str, bytes], homework: Mapping[str, bytes]
) -> dict[str, bytes]:
    """Every file of the site by path."""
    files = {file.name: file.read_bytes() for file in STATIC.glob("*") if file.suffix in _STATIC_TYPES}
    for pin in pins:
        if pin.registry == "npm":
            files |= _extract(pin, packages[pin.name])
    listing = "".join(f"{pin.name} {pin.version} ({pin.registry})\n" for pin in pins)
    files["vendor/LICENSES.txt"] = (_LICENCES + listing).encode()
    # Two bundles, so that browsers keep the libraries when only the game changes.
    bundles = _bundle("libraries", _libraries(packages[pin.name] for pin in pins if pin.registry == "pypi"))
    bundles |= _bundle("game", game_files("engine", "levels", "strategikon", "tui"))
    files |= bundles
    version = _digest(b"".join(files[name] for name in sorted(files)))
    # A browser must not combine this page with cached scripts of an earlier one.
    files["index.html"] = _LINKED.sub(rf"\g<0>?v={version}".encode(), files["index.html"])
    files |= homework
    pyodide = next(f"pyodide-{pin.version}/" for pin in pins if pin.name == "pyodide")
    manifest = {
        "generator": GENERATOR,
        "version": version,
        "pyodide": pyodide,
        "bundles": list(bundles),
        "sizes": {name: len(files[name]) for name in files if name in bundles or name.startswith(pyodide)},
        "pack": next(iter(homework), None),
        "files": sorted(files),
    }
    return {**files, MANIFEST: json.dumps(manifest, indent=2).encode()}


def _extract(pin: Pin, package: bytes) -> dict[str, bytes]:
    files = {}
    with tarfile.open(fileobj=BytesIO(package)) as archive:
        for source, target in pin.extract.items():
            member = archive.extractfile(f"package/{source}")
            assert member is not None
            files[target.format(version=pin.version)] = member.read()
    return files


def _libraries(wheels: Iterable[bytes]) -> dict[str, bytes]:
    files: dict[str, bytes] = {}
    for wheel in wheels:
        with ZipFile(BytesIO(wheel)) as archive:
            files |= {name: archive.read(name) for name in archive.namelist() if not _UNUSED.search(name)}
    return files


def _bundle(name: str, files: Mapping[str, bytes]) -> dict[str, bytes]:
    """A zip file named after its content, so that a cached copy is never stale."""
    content = zipped(files)
    return {f"{name}-{_digest(content)}.zip": content}


def _digest(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()[:12]
