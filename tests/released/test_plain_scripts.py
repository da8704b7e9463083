"""Scripts that were piped into plain mode of release 7db26e8c have the same effect."""

import io
from contextlib import suppress

import pytest

from levels.session.move_rules import Refused
from levels.session.opening import open_match
from tests.released.versions import released_level
from tui.plain import Ended, PlainGame


def piped(id, script):
    """The game, the result of `play` (None if it asked for more input) and the output."""
    level = released_level(id, "7db26e8c")
    match, out, ended = open_match(level), io.StringIO(), None
    with suppress(Ended):
        ended = PlainGame(io.StringIO(script.replace(";", "\n") + "\n"), out, Refused).play(match)
    return match, ended, out.getvalue()


@pytest.mark.parametrize(
    ("id", "script", "result"),
    [
        ("last-word", "2;skip;1;1;1;2", "lost"),
        ("the-pedlar", "c;1;c;x;x", "won"),
        ("the-order", "r;decide;anything", "lost"),
        ("the-fourth-general", "impossible;3;impossible;2", "won"),
    ],
)
def test_a_script_ends_as_it_did(id, script, result):
    assert piped(id, script)[1] == result


def test_every_choice_is_listed_with_its_own_number_at_every_prompt():
    menu = [line.split()[0] for line in piped("last-word", "help")[2].splitlines() if line.startswith("   ")]
    assert [word for word in menu if word.isdecimal()][-4:] == ["1", "2", "1", "2"]


def test_the_whole_result_is_printed_without_asking():
    assert "\nLost. " in piped("the-order", "r;decide")[2]
    assert "\nSource: " in piped("the-order", "a;decide")[2]
