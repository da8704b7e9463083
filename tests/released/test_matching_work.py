"""The first interface to matching work."""

import pytest

from levels.classroom.grading.homework import homework_of
from tests.levels.classroom.grading.test_matches import submitted


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_it_lists_classmates_with_long_work():
    import levels.classroom.grading.matches as old

    assert not old.matches_in([submitted(id, size=old.MIN_SIZE["protocol"] - 1) for id in "ab"])
    assert not list(old.match_section(homework_of(None), [], ()))
    found = old.matches_in([submitted(id, size=15) for id in "ab"])
    assert found == [old.Match("treaty", ("protocol", "same", 15), ("a", "b"))]
    assert "<td>a and b</td>" in "".join(old.match_section(homework_of(None), found, ()))
