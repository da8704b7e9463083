"""Builds autograders for Gradescope and Classroom 50.

An autograder contains the game, the pack without its solutions, and a hashed table of the students' variants.
It never contains the lecturer's key, because Classroom 50 publishes the files.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from importlib.metadata import PackageNotFoundError, requires
from pathlib import Path
from typing import Final, Literal

from levels.course.grading.homework import Homework
from levels.course.grading.platforms import platform_script
from levels.course.grading.platforms.platform_runs import PACK, TABLE
from levels.course.grading.platforms.publishing import github_accounts, refuse_private_files
from levels.course.grading.replaying.assigned_variants import table_of
from levels.course.publishing import game_files, public_pack, zipped
from levels.course.roster import Roster
from levels.format.io.errors import file_error
from levels.format.io.files import remove_unfinished
from levels.format.level import Level
from levels.store.outputs import Outputs

Platform = Literal["gradescope", "classroom50"]

GAME: Final = "game.zip"
NEEDED: Final = "requirements.txt"

_GRADING_LIBRARIES: Final = ("pydantic", "tomli", "cryptography", "tzdata", "chardet", "python-dateutil")
"""The libraries that grading needs. The others are only for the user interface."""

_SETUP: Final = """\
#!/usr/bin/env bash
# Installs Python 3.15 or later, and the libraries that grading needs. uv downloads Python where it is missing.
set -e
root="${AUTOGRADER:-/autograder}"
python3 -c "import ensurepip" 2>/dev/null || { apt-get update; apt-get install -y python3-venv; }
python3 -m venv "$root/tools"
"$root/tools/bin/pip" install --quiet uv
"$root/tools/bin/uv" venv --quiet --python ">=3.15" "$root/python"
"$root/tools/bin/uv" pip install --quiet --python "$root/python/bin/python" -r "$root/source/requirements.txt"
"""

_RUN: Final = rf"""#!/usr/bin/env bash
root="${{AUTOGRADER:-/autograder}}"
mkdir -p "$root/results"
log=$("$root/python/bin/python" "$root/source/grade.py" "$root" 2>&1)
code=$?
printf '%s\n' "$log"
if [ "$code" -ne 0 ] && [ ! -s "$root/results/results.json" ]; then
    # Python did not start, or was killed at once. Keep only characters that are safe in a JSON string.
    reason=$(printf '%s' "$log" | tail -c 2000 | LC_ALL=C tr -c ' -~' ' ' | tr -d '"\\')
    printf '{{"score": 0, "output_format": "text", "output": "%s Python exited with code %s. %s"}}\n' \
        "{platform_script.FAILED}" "$code" "$reason" > "$root/results/results.json"
fi
"""


def write_autograder(
    platform: Platform,
    folder: str,
    homework: Homework,
    roster: Roster | None,
    key: bytes | None,
    say: Callable[[str], object] = print,
    copies: Path = Path(),
) -> tuple[Path, ...]:
    """Write an autograder and return the paths of its files.

    Gradescope takes one zip file, and Classroom 50 the files of the assignment's folder. Without a `roster`,
    anybody's attempts are accepted. `key` is needed if each student has their own variant. Raises `LevelErrors`
    for invalid input, or if a file cannot be written. `say` is told of edited files that were kept.
    Classroom 50 publishes the whole repository, so those are kept in the folder `copies`.
    """
    if homework.pack is None or homework.pack.assignment is not None:
        raise file_error(homework.path or "", "an autograder needs the pack: --levels PACK")
    if key is not None and roster is None:
        raise file_error("", "with a key, the autograder needs the students: --roster FILE")
    files: dict[str, bytes] = {
        PACK: public_pack(homework.pack, for_play=False),
        GAME: _game(),
        NEEDED: "".join(f"{line}\n" for line in _requirements(homework.pack.levels)).encode(),
    }
    if roster is not None:
        accounts = github_accounts(roster) if platform == "classroom50" else None
        files[TABLE] = table_of(homework, roster, key, accounts).encode()
    script = Path(platform_script.__file__).read_bytes()
    if platform == "gradescope":
        files |= {
            "setup.sh": _SETUP.encode(),
            "run_autograder": _RUN.encode(),
            "grade.py": script,
        }
        files = {"autograder.zip": zipped(files)}
    else:
        files["autograder.py"] = script
        if roster is None and (Path(folder) / TABLE).exists():
            message = "this file would be published and used for grading: delete it, or update it with --roster"
            raise file_error(f"{folder}/{TABLE}", message)
        remove_unfinished(Path(folder))
        refuse_private_files(Path(folder), files)
    with Outputs(say) as outputs:
        for name, content in files.items():
            outputs.write(f"{folder}/{name}", content, copies=copies if platform == "classroom50" else None)
    return tuple(Path(folder) / name for name in sorted(files))


def _game() -> bytes:
    """The installed version of the game, without its user interface."""
    return zipped(game_files("engine", "levels", "strategikon"))


def _requirements(levels: Iterable[Level]) -> Iterator[str]:
    """The libraries that grading needs, with the game's version constraints."""
    try:
        declared = requires("strategikon") or []
    except PackageNotFoundError:
        declared = []
    needs_deno = any(level.is_page for level in levels)
    for name in (*_GRADING_LIBRARIES, *(["deno"] if needs_deno else [])):
        found = [line for line in declared if re.match(rf"{name}\b", line) and "extra" not in line]
        yield from found or [name]
