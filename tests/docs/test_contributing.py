"""The tours and the recipes in the reference name code that exists."""

import re
from functools import reduce
from importlib import import_module

import pytest

from tests.docs.pages import ROOT, text

TOURS = [text("CONTRIBUTING.md"), text("docs/reference/checker-tour.md")]
PAGE = "".join(TOURS)
RECIPES = "".join(text(f"docs/reference/{name}.md") for name in ("extending", "releases", "testing"))
TOUR = re.findall(r"^\| `(\S+)\.py` \| (.+?) \|", PAGE, re.MULTILINE)
SCRIPTS = re.findall(r"^\| `(\S+\.js)` \| `(\w+)` \|", PAGE, re.MULTILINE)
NAMED = [
    *((file, name) for file, names in TOUR for name in re.findall(r"`(.+?)`", names)),
    *((file, name) for name, file in re.findall(r"`([\w.]+)`\s\(`(\S+)\.py`\)", PAGE + RECIPES)),
]


@pytest.mark.parametrize("page", TOURS, ids=["generals", "checker"])
def test_a_tour_has_ten_files(page):
    assert len(set(re.findall(r"(?m)^\| `(\S+\.(?:py|js))` \|", page))) == 10


@pytest.mark.parametrize(("file", "name"), NAMED)
def test_each_name_is_defined_in_its_file(file, name):
    module = import_module(file.replace("/", "."))
    found = reduce(getattr, name.split("."), module)
    assert not callable(found) or found.__module__ == module.__name__


@pytest.mark.parametrize(("file", "name"), SCRIPTS)
def test_each_class_is_defined_in_its_script(file, name):
    assert f"export class {name} " in text(file)


def test_the_table_of_screens_names_files_that_exist():
    table = text("docs/reference/architecture.md").partition("| what you see |")[2].partition("\n\n")[0]
    rows = [line.split("|")[2:4] for line in table.splitlines()[2:]]
    paths = [
        ROOT / folder / name
        for row in rows
        for folder, cell in zip(("tui/app/screens", "tui/view"), row, strict=True)
        for name in re.findall(r"`(\S+(?:/|\.py))`", cell)
    ]
    assert paths
    assert [path for path in paths if not path.exists()] == []
