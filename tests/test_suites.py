"""Markers divide the tests between the suites, and CI runs all but the weekly one on every change."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[1]


def collected(*options):
    command = [sys.executable, "-m", "pytest", "--collect-only", *options]
    listing = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False).stdout
    return set(re.findall(r"(?m)^tests/.+", listing))


@pytest.mark.slow
def test_every_test_is_in_exactly_one_suite():
    markers = re.findall(r'pytest -m "([^"]+)" ', (ROOT / "Makefile").read_text(encoding="utf-8"))
    files = "tests/released/test_scripts.py", "tests/test_architecture.py", "tests/test_class_depth.py"
    suites = [collected("-m", each, *files) for each in markers]
    assert (len(suites), all(suites)) == (3, True)
    assert sorted(test for each in suites for test in each) == sorted(collected("-m", "", *files))


@pytest.mark.slow
def test_a_level_selects_its_own_tests():
    found = collected("-m", "soak", "--level=two-traitors", "tests/released/test_scripts.py")
    assert [each.rpartition("[")[2] for each in found] == ["two-traitors]"]


def test_ci_runs_both_suites_and_the_browser_tests():
    targets = re.findall(r"(?m)^make (\w+)$", (ROOT / ".ci/run").read_text(encoding="utf-8"))
    assert targets == ["test", "check", "browser"]
