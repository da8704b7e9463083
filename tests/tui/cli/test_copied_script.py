"""What `assign` says about copying agrees with typing the same script into each variant in plain mode."""

from contextlib import suppress
from io import StringIO

import pytest

from levels.course.variants import variants
from levels.format.campaign import shipped
from levels.game.move_rules import Refused
from levels.game.opening import open_match
from tests.soak import soak
from tui.cli.commands.copied_script import variants_won_by_copying
from tui.plain import Ended, PlainGame

pytestmark = pytest.mark.slow


def wins(level, script):
    match = open_match(level)
    with suppress(Ended):
        PlainGame(StringIO(script.replace(", ", "\n") + "\n"), StringIO(), Refused).play(match)
    return match.status == "won"


@pytest.mark.parametrize(
    ("id", "script", "count"),
    [
        ("the-order", "1, go", 2),
        ("one-may-fall", "14, go", 1),
        ("twin-worlds", "2, go, 5, go, 8, 11, go, 8, 11, go", 2),
        soak("twenty-five-notes", "go, 50, go", 4),
        soak("who-lied", "3, 5, 9, go, 1, 5, 8, go, 1, 5, 8, 11, 14, 16, go", 4),
        soak("your-own-lies", "10, 13, 16, go, 3, go, 1, go, 2, go, 3, 23, 25, go, 1, 10, 4, go", 6),
    ],
)
def test_the_count_is_what_the_typed_script_wins(id, script, count):
    levels = variants(shipped().level(id))
    assert sum(wins(each, script) for each in levels) == variants_won_by_copying(levels) == count
