"""The examples in docs/reference/api.md produce the output shown."""

import doctest
import re
import subprocess
import sys
from annotationlib import Format, get_annotations
from pathlib import Path

import pytest

import strategikon

PAGE = Path(__file__).parents[2] / "docs/reference/api.md"


def test_the_examples_run() -> None:
    # A blank line ends the expected output before each closing fence.
    text = PAGE.read_text(encoding="utf-8").replace("\n```\n", "\n\n")
    examples = doctest.DocTestParser().get_doctest(text, {}, PAGE.name, str(PAGE), 0)
    result = doctest.DocTestRunner(verbose=False).run(examples)
    assert result.attempted > 0
    assert result.failed == 0


def test_the_page_lists_the_exports_with_members_that_exist_and_imports_nothing_else():
    text = PAGE.read_text(encoding="utf-8")
    rows = [(re.findall(r"`(\w+)`", names), more) for names, more in re.findall(r"(?m)^\| (`.*?) \|(.*)", text)]
    assert sorted(name for names, _ in rows for name in names) == sorted(strategikon.__all__)
    objects = {
        "Run": strategikon.Run(strategikon.LevelSession(strategikon.shipped().level("seven-tents")).run.model)
    }
    for (name, *_), members in rows:
        found = objects.get(name) or getattr(strategikon, name)
        declared = {
            field
            for each in getattr(found, "__mro__", ())
            for field in get_annotations(each, format=Format.STRING)
        }
        assert set(re.findall(r"`\.(\w+)`", members)) <= {*dir(found), *declared}, name
    assert set(re.findall(r">>> from (\S+) import", text)) == {"strategikon"}


@pytest.mark.soak
def test_the_exports_are_lazy_and_load_no_ui_library():
    code = """
import sys, strategikon
assert not {"engine", "levels", "tui"} & set(sys.modules)
from strategikon import *
assert not {"textual", "rich", "click"} & set(sys.modules)
assert not hasattr(strategikon, "nothing")
"""
    subprocess.run([sys.executable, "-W", "error", "-c", code], check=True)
