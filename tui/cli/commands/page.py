"""`strategikon page`: builds a static site that runs the game in a browser."""

import gzip
import sys
from collections.abc import Iterable
from pathlib import Path
from typing import TextIO

from levels.course.folder.course_file import find_course
from levels.course.pack import Pack, is_pack, open_pack
from levels.course.publishing import handout_notes, public_pack
from levels.format.io.errors import file_error
from levels.format.io.sanitize import clean
from tui.cli.commands.output import output_files, print_json
from tui.cli.progress import show_progress
from tui.web.page.build import built_files, replaceable, site_files, write_site
from tui.web.page.downloads import fetch_all, megabytes, read_pins


def build_page(packs: Iterable[str], output: str, *, as_json: bool = False, out: TextIO, err: TextIO) -> int:
    """Build the site in the folder `output`. The same inputs always give the same files."""
    homework: dict[str, bytes] = {}
    notes: list[str] = []
    for path in packs:
        pack = _open_publishable(path)
        if course := find_course(path):
            pack = course.with_deadline(pack)
        if f"{pack.id}.pack" in homework:
            raise file_error(path, f"another pack also has the id “{pack.id}”; change it in pack.toml")
        homework[f"{pack.id}.pack"] = public_pack(pack)
        notes += (f"{clean(path)}: {note}" for note in handout_notes(pack))
    folder = Path(output)
    replaceable(folder)  # Fail before downloading anything.
    pins = read_pins()
    files = site_files(pins, fetch_all(pins, err), homework)
    with output_files(err) as outputs:
        for name in sorted(built_files(folder)):
            outputs.protect(folder / name, files.get(name))
        write_site(folder, files)
        for name, content in files.items():
            outputs.record(folder / name, content)
    show_progress("Measuring the compressed size...")
    size = sum(map(len, files.values()))
    compressed = sum(len(gzip.compress(content, 6)) for content in files.values())
    for note in notes:
        print(note, file=err)
    if as_json:
        print_json(
            {"folder": output, "packs": list(homework), "bytes": size, "compressed_bytes": compressed}, out
        )
        return 0
    print(f"{clean(output)}: {len(files)} files, {megabytes(size)} ({megabytes(compressed)} gzipped)", file=out)
    for index, name in enumerate(homework):
        opens = f"at URL?play={name}" if index else "at the start"
        print(f"Included {name} without reference solutions or comments; it opens {opens}", file=out)
    print("Upload the folder to any web server. To try it first, run:", file=out)
    python = "py" if sys.platform == "win32" else "python3"
    print(f'  {python} -m http.server --bind 127.0.0.1 --directory "{clean(str(folder))}"', file=out)
    return 0


def _open_publishable(path: str) -> Pack:
    if Path(path).is_file() and not is_pack(path):
        raise file_error(path, "is not a pack; give a folder of levels or a file made by `strategikon pack`")
    pack = open_pack(path)
    if pack.assignment is not None:
        raise file_error(
            path,
            f"this assignment is for {pack.student} and must not be published; "
            "build the site without it, and students can open their own files there",
        )
    return pack
