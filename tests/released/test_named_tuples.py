"""Released named tuples keep their fields, because programs unpack them."""

from collections import defaultdict
from importlib import import_module
from pathlib import Path

import pytest

from tests.released.compare import signature
from tests.released.describe import released_rows

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")

HERE = Path(__file__).parent
GREW = {
    "Acceptors": {1, 2},
    "EditableMessage": {8, 9},
    "ExampleMessage": {4, 5, 6},
    "Lateness": {2, 3},
    "Local": {6, 9},
    "Prepared": {5, 6},
    "Scribe": {3, 4},
    "State": {17, 20},
    "Tent": {7, 9},
    "Track": {3, 4},
}
"""The tuples that grew up to release 7be87469, with their numbers of fields. Do not add to this."""


@pytest.fixture(scope="module")
def released_fields():
    """Today's class -> the fields that it has had in any release."""
    rows, found = released_rows(), defaultdict(set)
    tuples = {row[:2] for row in rows if row[2] == "subclass" and "builtins:tuple" in row[3].split()}
    for module, name, kind, arguments in rows:
        if kind == "class" and (module, name) in tuples:
            found[getattr(import_module(module), name)].add(tuple(signature(arguments).parameters))
    return found


def test_no_named_tuple_gains_or_loses_a_field(released_fields):
    assert {kind: kind._fields for kind in released_fields} == {
        kind: max(versions, key=len) for kind, versions in released_fields.items()
    }


def test_the_guide_to_upgrading_names_every_tuple_that_grew(released_fields):
    grown = {kind: versions for kind, versions in released_fields.items() if len(versions) > 1}
    assert {kind.__name__: set(map(len, versions)) for kind, versions in grown.items()} == GREW
    guide = (HERE.parents[1] / "docs/upgrading.md").read_text(encoding="utf-8")
    advice = " ".join(line for line in guide.splitlines() if line.startswith("| unpack "))
    assert [name for name in GREW if f"`{name}`" not in advice] == []
