"""Assembles the files of the static site."""

import hashlib
import json
import os
import re
import shutil
import tarfile
from collections.abc import Iterable, Mapping
from contextlib import ExitStack
from io import BytesIO
from pathlib import Path
from typing import Final
from zipfile import ZipFile

from levels.course.publishing import game_files, zipped
from levels.format.io.errors import file_error
from levels.format.io.files import reason
from tui.web.page.downloads import Pin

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


# Writes a site into a folder: all or nothing, and replacing only files that an earlier build wrote.

MANIFEST: Final = "site.json"
GENERATOR: Final = "strategikon"
STAGING: Final = ".strategikon-build"
HOSTING_FILES: Final = frozenset(
    {".git", ".gitattributes", ".github", ".gitignore", ".gitlab-ci.yml", ".htaccess", ".nojekyll", "CNAME"}
    | {"_headers", "robots.txt"}
)
"""These may be at the top of a site, and a rebuild leaves them alone."""
_FILE_MANAGER_FILES: Final = frozenset({".DS_Store", "Thumbs.db", "desktop.ini"})


def built_files(folder: Path) -> set[str]:
    """The paths that the last build wrote to a folder. Empty if it is not one of our sites."""
    try:
        manifest = json.loads((folder / MANIFEST).read_bytes())
        return {MANIFEST, *manifest["files"]} if manifest["generator"] == GENERATOR else set()
    except OSError, ValueError, KeyError, TypeError:
        return set()


def refuse_inside_site(*paths: str | None) -> None:
    """Raise an error if one of these private files or folders would be uploaded with a site."""
    for path in filter(None, paths):
        place = Path(os.path.realpath(path))
        if site := next((folder for folder in (place, *place.parents) if built_files(folder)), None):
            raise file_error(path, f"would be published with the site in {site}; choose a place outside it")


def replaceable(folder: Path) -> list[Path]:
    """The folder's entries that a build replaces. Raises an error if any holds a file that we did not write."""
    if not folder.exists():
        return []
    if not folder.is_dir():
        raise file_error(str(folder), "is a file; choose a new or empty folder for the site")
    built = built_files(folder)
    ignored = {*HOSTING_FILES, *_FILE_MANAGER_FILES, STAGING}
    entries = sorted(entry for entry in folder.iterdir() if entry.name not in ignored)
    if entries and not built:
        raise file_error(
            str(folder), "is not empty and is not a Strategikon site; choose a new or empty folder"
        )
    for path in (path for entry in entries for path in (entry, *entry.rglob("*"))):
        known = path.relative_to(folder).as_posix() in built or path.name in _FILE_MANAGER_FILES
        if path.is_symlink() or not (known or path.is_dir()):
            raise file_error(str(path), "is not part of the site, but would be published; move it elsewhere")
    return entries


def write_site(folder: Path, files: Mapping[str, bytes]) -> None:
    """Replace a folder's site. The folder itself stays, so that a running web server keeps working."""
    outdated = replaceable(folder)
    staging = folder / STAGING
    new, old = staging / "new", staging / "old"
    try:
        with ExitStack() as rollback:
            if not folder.exists():
                folder.mkdir(parents=True)
                rollback.callback(folder.rmdir)
            shutil.rmtree(staging, ignore_errors=True)
            rollback.callback(shutil.rmtree, staging, ignore_errors=True)
            old.mkdir(parents=True)
            for name, content in files.items():
                (new / name).parent.mkdir(parents=True, exist_ok=True)
                (new / name).write_bytes(content)
            for entries, target in ((outdated, old), (sorted(new.iterdir()), folder)):
                for entry in entries:
                    rollback.callback(entry.rename(target / entry.name).rename, entry)
            rollback.pop_all()
    except OSError as error:
        raise file_error(str(folder), f"cannot be written: {reason(error)}") from None
    shutil.rmtree(staging, ignore_errors=True)
