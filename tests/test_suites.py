"""`make test` touches every part of the game, and CI runs every test that it leaves out."""

import re
import subprocess
import sys

from tests.suites import QUICK, SUITES, TESTS, suite_of

ROOT = TESTS.parent
FILES = [file for file in TESTS.rglob("test_*.py") if file.parent.name != "browser"]


def test_the_quick_list_names_tests_that_exist():
    assert [path for path in QUICK if not path.exists()] == []


def test_every_folder_has_a_quick_test():
    with_quick_tests = {file.parent for file in FILES if suite_of(file) == "quick"}
    assert {file.parent for file in FILES} - with_quick_tests == set()


def test_the_main_path_is_won_and_compared_with_its_snapshots_in_the_quick_suite():
    assert {suite_of(TESTS / f"tui/{each}/test_main_path.py") for each in ("screens", "snapshots")} == {"quick"}


def test_the_two_suites_divide_the_tests_between_them():
    folder = TESTS / "engine/model/cluster"

    def collected(suite):
        command = [sys.executable, "-m", "pytest", "--collect-only", f"--suite={suite}", folder]
        listing = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout
        return {ROOT / name for name in re.findall(r"^tests/\S+\.py", listing, re.MULTILINE)}

    quick, rest = map(collected, SUITES)
    assert not quick & rest
    assert quick | rest == set(folder.glob("test_*.py"))


def test_ci_runs_both_suites_the_linters_and_the_browser_tests():
    assert re.findall(r"^make (\w+)$", (ROOT / ".ci/run").read_text(encoding="utf-8"), re.MULTILINE) == [
        "test",
        "check",
        "browser",
    ]
    makefile = (ROOT / "Makefile").read_text(encoding="utf-8")
    assert re.search(r"^test: ready\n\t.* --suite=quick ", makefile, re.MULTILINE)
    assert re.search(r"^check: lint\n\t.* --suite=rest ", makefile, re.MULTILINE)
