"""The first interface to matching work."""

from importlib import import_module

from levels.classroom.grading.homework import homework_of
from tests.levels.classroom.grading.test_matches import submitted


def test_it_lists_classmates_with_long_work():
    old = import_module("levels.classroom.grading.matches")
    assert not old.matches_in([submitted(id, size=old.MIN_SIZE["protocol"] - 1) for id in "ab"])
    assert not list(old.match_section(homework_of(None), [], ()))
    found = old.matches_in([submitted(id, size=15) for id in "ab"])
    assert found == [old.Match("treaty", ("protocol", "same", 15), ("a", "b"))]
    assert "<td>a and b</td>" in "".join(old.match_section(homework_of(None), found, ()))
