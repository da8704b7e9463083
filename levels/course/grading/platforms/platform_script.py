"""Entry point of a Strategikon autograder: unpacks the game, grades a submission and writes the result.

This file is copied into each autograder, as `grade.py` for Gradescope and `autograder.py` for Classroom 50. It
must report an error even when the game cannot be imported, so it needs only the standard library of Python 3.8.

Result formats: https://gradescope-autograders.readthedocs.io/en/latest/specs/ and
https://github.com/foundation50/classroom50/wiki/Advanced-Autograding
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import tempfile
import textwrap
import time
import traceback
import zipfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import partial
from math import inf
from pathlib import Path
from typing import Any, NamedTuple

FAILED = "The autograder failed, so this is not your mark. Please show this message to your lecturer."
PIP_SECONDS = 300
SECONDS = 540
"""The wall time for everything. By default, Gradescope stops a job after 600 seconds, and gives it 0 points."""


class PlatformScore(NamedTuple):
    """The result for one level. Both platforms call it a test."""

    level: str
    title: str
    passed: bool
    points: float
    maximum: float
    reason: str


def gradescope(here: Path, root: Path, until: float = inf) -> None:
    """Grade `root/submission` for the users in `submission_metadata.json`, and write the result."""
    metadata = json.loads((root / "submission_metadata.json").read_text(encoding="utf-8"))
    emails = [user.get("email") or "" for user in metadata.get("users") or ()]
    _grade(here, root / "submission", emails, until, partial(write_gradescope, root))


def classroom50(
    here: Path, checkout: Path, environment: Mapping[str, str] = os.environ, until: float = inf
) -> None:
    """Grade a student's repository and write the result into it."""
    # For a group, the platform reports only the founder. It looks up the members after grading.
    individual = (environment.get("ASSIGNMENT_TYPE") or "individual") == "individual"
    accounts = [repository_owner(environment)] if individual else []
    _grade(here, checkout, accounts, until, partial(write_classroom50, checkout, environment=environment))
    print((checkout / "release-body.md").read_text("utf-8").encode("ascii", "backslashreplace").decode())


def _grade(
    here: Path,
    submission: Path,
    accounts: Sequence[str],
    until: float,
    write: Callable[[Sequence[PlatformScore], Sequence[str]], None],
) -> None:
    """Writes the result after each level, so that there is one even if the platform stops the job."""
    # The game can be imported only after it has been unpacked.
    from levels.course.grading.platforms.platform_runs import grade_submission

    def save(scores: Sequence[tuple[str, str, bool, float, float, str]], notes: Sequence[str]) -> None:
        write([PlatformScore(*fields) for fields in scores], notes)

    save(*grade_submission(here, submission, accounts, until, save))


def write_gradescope(root: Path, scores: Sequence[PlatformScore], notes: Sequence[str]) -> None:
    tests = [
        {
            "name": score.title,
            "score": score.points,
            "max_score": score.maximum,
            "status": "passed" if score.passed else "failed",
            "output": score.reason,
            "output_format": "text",
        }
        for score in scores
    ]
    result = {"output": "\n".join(notes), "output_format": "text", "tests": tests}
    _write(root / "results" / "results.json", json.dumps(result, indent=2))


def write_classroom50(
    checkout: Path, scores: Sequence[PlatformScore], notes: Sequence[str], environment: Mapping[str, str]
) -> None:
    """Write `result.json`, and `release-body.md`, because the default release page shows no reasons."""
    tests: list[dict[str, Any]] = [
        {
            "test-name": score.level,
            "passed": score.passed,
            # The platform accepts only integers, and round() would turn 2.5 into 2.
            "score": int(score.points + 0.5),
            "max-score": int(score.maximum + 0.5),
            "reason": _with_rounding(score),
        }
        for score in scores
    ]
    commit = environment.get("COMMIT_URL", "")
    result = {
        "schema": "classroom50/result/v1",
        "classroom": environment.get("CLASSROOM", ""),
        "assignment": environment.get("ASSIGNMENT", ""),
        "assignment_type": environment.get("ASSIGNMENT_TYPE") or "individual",
        "owner": repository_owner(environment),
        "submission": environment.get("SUBMISSION_TAG", ""),
        "commit": commit,
        "release": environment.get("RELEASE_URL", ""),
        "review": environment.get("REVIEW_URL") or commit,
        "datetime": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()),
        "score": sum(test["score"] for test in tests),
        "max-score": sum(test["max-score"] for test in tests),
        "tests": tests,
    }
    _write(checkout / "result.json", json.dumps(result, indent=2))
    lines = [f"{test['test-name']}: {test['score']}/{test['max-score']}, {test['reason']}" for test in tests]
    # A code block, so that students' file names are never read as Markdown.
    details = textwrap.indent("\n".join([*lines, *notes]), "    ")
    _write(checkout / "release-body.md", f"### Score: {result['score']}/{result['max-score']}\n\n{details}")


def _with_rounding(score: PlatformScore) -> str:
    """The remark goes on the reason's first line. The others describe a failing run."""
    first, newline, rest = score.reason.partition("\n")
    return first + (f" (rounded from {score.points:g} points)" if score.points % 1 else "") + newline + rest


def repository_owner(environment: Mapping[str, str]) -> str:
    """The GitHub username that Classroom 50 reports."""
    return environment.get("OWNER") or environment.get("USERNAME", "")


def _write(file: Path, text: str) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    # A student's repository may contain a link with this name.
    file.unlink(missing_ok=True)
    file.write_text(text + "\n", encoding="utf-8", errors="replace")


@contextmanager
def _unpacked_game(here: Path) -> Iterator[str]:
    """Make the game importable from a temporary folder, and work in that folder."""
    if sys.version_info < (3, 14):
        raise RuntimeError(f"Python 3.14 or later is required, but this is {sys.version.split()[0]}")
    from contextlib import chdir

    # pip and the workers import from the working directory, where a student's random.py would break them.
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder, chdir(folder):
        with zipfile.ZipFile(here / "game.zip") as archive:
            archive.extractall(folder)
        sys.path.insert(0, folder)
        yield folder


def _install(requirements: Path, folder: str) -> None:
    command = [sys.executable, "-m", "pip", "install", "--quiet", "--target", folder, "-r", str(requirements)]
    pip = subprocess.run(command, capture_output=True, errors="replace", timeout=PIP_SECONDS)
    if pip.returncode:
        raise RuntimeError(f"pip exited with code {pip.returncode}: {pip.stderr.strip()[-2000:]}")


def main() -> None:
    """Grade one submission. Errors exit with 0 too: otherwise Classroom 50 would discard our result."""
    script, until = Path(__file__).resolve(), time.monotonic() + SECONDS
    on_gradescope = script.name == "grade.py"
    root = Path(sys.argv[1]).resolve() if on_gradescope else Path.cwd()
    try:
        with _unpacked_game(script.parent) as folder:
            if not on_gradescope:
                _install(script.with_name("requirements.txt"), folder)
            (gradescope if on_gradescope else classroom50)(script.parent, root, until=until)
    except Exception as error:
        traceback.print_exc()
        # One failed test, since Classroom 50 treats a result without tests as a pass.
        failure = PlatformScore(
            "autograder-error", "Autograder error", False, 0, 0, f"{type(error).__name__}: {error}"
        )
        if on_gradescope:
            write_gradescope(root, [failure], [FAILED])
        else:
            write_classroom50(root, [failure], [FAILED], os.environ)


# Worker processes import this file again.
if __name__ == "__main__":
    main()
