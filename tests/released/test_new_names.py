"""Every public name is a promise, so one that no release has must be listed in `new_names.md`."""

import re
from functools import cache
from pathlib import Path

import pytest

from strategikon.released.modules import _current_name
from strategikon.released.moved import SPLIT
from tests.released.describe import released_rows, rows

ROOT = Path(__file__).parents[2]


def promises(described):
    """(module, name) for each module, name and member, and (module, "name(argument)") for each argument."""
    for module, name, kind, arguments in described:
        if not module.startswith("strategikon") and kind not in ("subclass", "writable"):
            yield module, name
            words = re.findall(r"\b[a-zA-Z]\w*", arguments)
            yield from ((module, f"{name}({word})") for word in words if word != "self")


def unreleased(described, released):
    """A new member is one promise, although its class may take it as an argument, and subclasses inherit it."""
    described = list(described)
    new = set(promises(described)).difference(promises(released))
    bases = {(module, name): rest.split() for module, name, kind, rest in described if kind == "subclass"}
    implied = set()
    for module, name in new:
        owner, _, member = name.partition(".")
        implied.add((module, f"{owner}({member})"))
        for home, base in (each.split(":") for each in bases.get((module, owner), ())):
            if (home, f"{base}.{member}") in new:
                implied.add((module, name))
    return new - implied


@cache
def homes(module):
    """The modules that have a released module's names today. Moving a name makes no new promise."""
    current = _current_name(module)
    return [current, *SPLIT.get(current, "").split()]


def listed():
    """The rows of the table. A row without names is for the module itself."""
    table = Path(__file__).with_name("new_names.md").read_text("utf-8")
    for module, names in re.findall(r"(?m)^\| `(.+?)` \|(.*)\|$", table):
        yield from ((module, name) for name in re.findall(r"`(.+?)`", names) or [""])


@pytest.mark.filterwarnings("ignore::DeprecationWarning")  # Listing a class reads its old members too.
def test_the_table_lists_exactly_the_names_that_no_release_has(monkeypatch):
    monkeypatch.chdir(ROOT)
    released = [(home, *rest) for module, *rest in released_rows() for home in homes(module)]
    new, table = unreleased(rows(), released), set(listed())
    assert not new - table, f"Make these private, or list them in new_names.md: {sorted(new - table)}"
    assert not table - new, f"Remove these from the table in new_names.md: {sorted(table - new)}"


@pytest.mark.parametrize(
    ("added", "new"),
    [
        ([], set()),
        ([("tui.b", "", "module", "")], {("tui.b", "")}),
        ([("tui.a", "LIMIT", "value", "")], {("tui.a", "LIMIT")}),
        ([("tui.a", "Box.open", "function", "self")], {("tui.a", "Box.open")}),
        ([("tui.a", "Box", "class", "size, *, lid=0, _cache=0")], {("tui.a", "Box(lid)")}),
        ([("tui.a", "Box", "class", "size, lid=0"), ("tui.a", "Box.lid", "value", "")], {("tui.a", "Box.lid")}),
    ],
)
def test_each_kind_of_new_name_is_found(added, new):
    released = [("tui.a", "", "module", ""), ("tui.a", "Box", "class", "size")]
    assert unreleased([*released, *added], released) == new
