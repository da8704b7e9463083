"""Markers divide the tests between the suites, and CI runs all but the weekly one on every change."""

import re
import shlex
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
    selections = re.findall(r'pytest (-m "[^"]+"[^$]*?)(?: -n)? \$', (ROOT / "Makefile").read_text("utf-8"))
    sample = "-o", "python_files=test_scripts.py test_architecture.py test_class_depth.py"
    suites = [collected(*shlex.split(each), *sample) for each in selections]
    assert (len(suites), all(suites)) == (4, True)
    assert sorted(test for each in suites for test in each) == sorted(collected("-m", "", *sample))


@pytest.mark.slow
def test_a_level_selects_its_own_tests():
    found = collected("-m", "soak", "--level=two-traitors", "tests/released/test_scripts.py")
    assert [each.rpartition("[")[2] for each in found] == ["two-traitors]"]


def test_ci_runs_every_suite_but_the_weekly_one():
    targets = re.findall(r"(?m)^make (\w+)$", (ROOT / ".ci/run").read_text(encoding="utf-8"))
    assert targets == ["test", "check", "released", "browser"]
