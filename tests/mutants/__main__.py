"""`make mutants`: the part of all small changes to the protocols that some test notices.

Each file is mutated by mutmut in a copy of the project under `build/mutants`, and each mutant runs against the
tests of its own file only, as far as they reach the changed function: `test_<file>*.py` in the same folder of
`tests`, those named in `ELSEWHERE`, and what holds for all protocols; slow tests are left out. What
stands outside functions (tables of parameters, constants) and in decorated functions (properties) is not
mutated. Works where a process can fork: not on Windows.

    make mutants                                        all protocols
    make mutants ARGS="engine/model/eig_tree.py ..."    these files
    make mutants ARGS="--jobs 2"                        so many mutants at once
"""

import argparse
import ast
import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.mutants.report import ENOUGH, Score, scored

ROOT = Path(__file__).resolve().parents[2]
WORK = ROOT / "build" / "mutants"
PROTOCOLS = Path("engine/protocols")

CONVENTIONS = "tests/engine/protocols/test_conventions.py"
"""What holds for all protocols."""

_TESTS = "tests/engine/protocols"

_DETAILS = f"{_TESTS}/test_oral_messages_details.py"
_ORAL = f"{_TESTS}/oral/test_oral_messages.py"
_GRAPH = f"{_TESTS}/oral/test_oral_messages_on_graph.py"
_SIGNED = f"{_TESTS}/signed/test_signed_messages.py"
_SEALS = f"{_TESTS}/test_seals.py"
_MUTEX = f"{_TESTS}/middleware/test_mutual_exclusion.py"
_GROUP = f"{_TESTS}/middleware/group/test_group_machine.py"
_PUBSUB = f"{_TESTS}/middleware/pubsub/test_pubsub_machine.py"

ELSEWHERE: dict[str, tuple[str, ...]] = {
    "graph": (_GRAPH, _SIGNED),
    "middleware/group/machine": (_GROUP,),
    "middleware/group/messages": (_GROUP,),
    "middleware/group/properties": (_GROUP,),
    "middleware/group/wording": (_GROUP,),
    "middleware/mutex/common": (_MUTEX,),
    "middleware/mutex/lamport": (_MUTEX,),
    "middleware/mutex/ricart_agrawala": (_MUTEX,),
    "middleware/pubsub/machine": (_PUBSUB,),
    "middleware/pubsub/properties": (_PUBSUB,),
    "middleware/pubsub/qos": (_PUBSUB,),
    "middleware/pubsub/spec": (_PUBSUB,),
    "middleware/pubsub/states": (_PUBSUB,),
    "oral/disjoint_paths": (_GRAPH,),
    "oral/eig_tree": (_ORAL, _DETAILS),
    "oral/interactive_consistency": (_ORAL, "tests/engine/model/test_slides.py", _DETAILS),
    "oral/oral_messages": (_DETAILS,),
    "oral/relaying": (_ORAL, _DETAILS),
    "_raft_properties": (f"{_TESTS}/test_raft.py",),
    "_raft_state": (f"{_TESTS}/test_raft.py",),
    "paxos_messages": (f"{_TESTS}/test_paxos.py",),
    "paxos_properties": (f"{_TESTS}/test_paxos.py",),
    "pbft_forgeries": (f"{_TESTS}/test_pbft.py",),
    "pbft_messages": (f"{_TESTS}/test_pbft.py",),
    "pbft_properties": (f"{_TESTS}/test_pbft.py",),
    "peer_properties": (f"{_TESTS}/synchronous/test_phase_king.py", f"{_TESTS}/synchronous/test_flood_set.py"),
    "signed/common": (_SIGNED, _SEALS),
    "signed/equivocation": (_SIGNED,),
    "signed/shared_keys": (_SIGNED,),
    "signed/signed_messages": (_SEALS,),
    "signed/traitor_moves": (_SIGNED,),
    "two_generals/messengers": (
        "tests/engine/model/test_two_generals.py",
        f"{_TESTS}/test_messengers_details.py",
    ),
}
"""Tests that do not have the name of the file they test, by its path below `engine/protocols`."""

IMPATIENCE = """

from hypothesis import Phase

# That a mutant fails is enough: nobody waits for the least example.
settings.register_profile("mutants", settings.get_profile("steady"), phases=[Phase.explicit, Phase.generate])
settings.load_profile("mutants")
"""

ARGUMENTS = ["-q", "-p", "no:xdist", "-p", "no:cacheprovider"]

SETTINGS = """\
[project]
name = "strategikon"
version = "0"

[tool.pytest.ini_options]
testpaths = ["tests"]
asyncio_mode = "auto"
asyncio_default_fixture_loop_scope = "function"

[tool.mutmut]
source_paths = ["engine"]
only_mutate = ["{file}"]
also_copy = ["levels"]
pytest_add_cli_args = [{arguments}]
pytest_add_cli_args_test_selection = [{tests}]
track_dependencies = false
use_git_change_detection = false
# Each mutant's process starts from one that has run no test: hypothesis refuses to run a test twice.
process_isolation = "forkserver"
# A mutant that never ends is cut off after this many times what its tests take, and so many seconds.
timeout_multiplier = 8.0
timeout_constant = 4.0
"""


def files() -> list[Path]:
    """All protocols, in alphabetical order."""
    found = (path.relative_to(ROOT) for path in (ROOT / PROTOCOLS).rglob("*.py"))
    return sorted(path for path in found if path.name != "__init__.py")


def tests_of(file: Path) -> list[str]:
    """The test files that a protocol answers to."""
    folder = Path("tests") / file.parent
    own = (ROOT / folder).glob(f"test_{file.stem}*.py")
    elsewhere = ELSEWHERE.get(file.relative_to(PROTOCOLS).with_suffix("").as_posix(), ())
    return sorted({CONVENTIONS, *elsewhere, *(path.relative_to(ROOT).as_posix() for path in own)})


def copied(file: Path, tests: list[str], slowest: float) -> Path:
    """A fresh copy of the project in which this file can be mutated.

    Args:
        file: the protocol.
        tests: its test files.
        slowest: tests that take more seconds than this are left out.

    Raises:
        SystemExit: the tests fail as they are.
    """
    work = WORK / "-".join(file.relative_to(PROTOCOLS).with_suffix("").parts)
    shutil.rmtree(work, ignore_errors=True)
    passed_over = shutil.ignore_patterns("__pycache__", "snapshots", "tui")
    for folder in ("engine", "levels", "tests"):
        shutil.copytree(ROOT / folder, work / folder, ignore=passed_over)
    with (work / "tests" / "conftest.py").open("a", encoding="utf-8") as conftest:
        conftest.write(IMPATIENCE)
    settings = work / "pyproject.toml"
    plain = SETTINGS.format(file=file.as_posix(), tests=_quoted(tests), arguments=_quoted(ARGUMENTS))
    settings.write_text(plain, encoding="utf-8")
    timed = ["-m", "pytest", *ARGUMENTS, "--durations=0", f"--durations-min={slowest}", *tests]
    run = subprocess.run([sys.executable, *timed], cwd=work, capture_output=True, check=False, encoding="utf-8")
    if run.returncode:
        raise SystemExit(f"{file}: its tests fail without any mutant\n{run.stdout[-2000:]}")
    slow = re.findall(r"^ *[0-9.]+s call +(\S.*)$", run.stdout, re.MULTILINE)
    arguments = [*ARGUMENTS, *(f"--deselect={test}" for test in slow)]
    text = SETTINGS.format(file=file.as_posix(), tests=_quoted(tests), arguments=_quoted(arguments))
    settings.write_text(text, encoding="utf-8")
    return work


def _quoted(words: list[str]) -> str:
    """A list as TOML writes it, without its brackets."""
    return ", ".join(json.dumps(word, ensure_ascii=False) for word in words)


@contextmanager
def alone(file: Path) -> Iterator[None]:
    """Two runs on one file would pull the copy away from each other: the later one waits."""
    import fcntl  # Not everywhere, but wherever a process can fork.

    WORK.mkdir(parents=True, exist_ok=True)
    with (WORK / f"{'-'.join(file.parts)}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def mutated(file: Path, jobs: int, slowest: float) -> Score:
    """Run the tests against every mutant of a file.

    Raises:
        SystemExit: the tests fail without any mutant, or mutmut itself does.
    """
    with alone(file):
        return _mutated(file, jobs, slowest)


def _mutated(file: Path, jobs: int, slowest: float) -> Score:
    tree = ast.parse((ROOT / file).read_text(encoding="utf-8"))
    if not any(isinstance(node, ast.FunctionDef) for node in ast.walk(tree)):
        return Score(file, 0, 0, ())  # Data alone: mutmut would take it for a mistake.
    work = copied(file, tests_of(file), slowest)
    log = work / "mutmut.log"
    with log.open("w", encoding="utf-8") as out:
        command = [sys.executable, "-m", "mutmut", "run", "--max-children", str(jobs)]
        ended = subprocess.run(command, cwd=work, stdout=out, stderr=out, check=False)
    if ended.returncode:
        raise SystemExit(f"{file}: mutmut ended with {ended.returncode}; see {log.relative_to(ROOT)}")
    return scored(file, work)


def main() -> int:
    """Print each file's score as soon as it is known, then the survivors, then the whole."""
    parser = argparse.ArgumentParser(prog="make mutants", description=__doc__.partition("\n")[0])
    parser.add_argument("files", nargs="*", type=Path, help="protocols; all of them if none is named")
    parser.add_argument("--jobs", type=int, default=1, help="how many mutants run at once")
    parser.add_argument(
        "--slowest", type=float, default=2.0, help="tests that take more seconds than this are left out"
    )
    arguments = parser.parse_args()
    if not hasattr(os, "fork"):
        parser.error("this needs processes that can fork")
    scores = []
    for file in arguments.files or files():
        if not (ROOT / file).is_file():
            parser.error(f"there is no {file}")
        scores.append(mutated(file, arguments.jobs, arguments.slowest))
        print(scores[-1].line(), flush=True)
    for score in scores:
        for survivor in score.survivors:
            print(f"\n{survivor.line()}")
    whole = Score(Path("all"), sum(s.killed for s in scores), sum(s.mutants for s in scores), ())
    print(f"\n{whole.line()}")
    return int(any(score.share < ENOUGH for score in scores))


if __name__ == "__main__":
    sys.exit(main())
