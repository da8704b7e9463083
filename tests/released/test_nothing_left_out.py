"""`make released` replays every file of every archive. Run as a module, this prints what its tests replay."""

import subprocess
import sys
from pathlib import Path

import pytest

from tests.released.data import in_every_release

FOLDER = Path(__file__).parent
SCRIPTS = "scripts.tsv", "034dd25c/orders/*.script"
"""Input for plain mode, which the game never stores. `test_scripts.py` runs that of the last release."""


class PrintReplayed:
    """A pytest plug-in."""

    def pytest_collection_finish(self, session):
        marks = (mark for item in session.items for mark in item.iter_markers("replays"))
        for path in {path for mark in marks for path in mark.args}:
            print(f"replays {path}")


def test_every_stored_file_is_replayed_on_every_change():
    command = [sys.executable, "-X", "utf8", "-m", __name__]
    listing = subprocess.run(command, cwd=FOLDER.parents[1], capture_output=True, encoding="utf-8", check=True)
    replayed = {
        Path(line.removeprefix("replays "))
        for line in listing.stdout.splitlines()
        if line.startswith("replays ")
    }
    files = [path for path in in_every_release("**/*") if path.is_file() and not any(map(path.match, SCRIPTS))]
    assert files
    assert [file for file in files if replayed.isdisjoint((file, *file.parents))] == []


if __name__ == "__main__":
    sys.exit(pytest.main(["--collect-only", "-qq", "-s", str(FOLDER)], plugins=[PrintReplayed()]))
