"""All of a file's unsupported Python is reported at once."""

import pytest

from levels.typed.rulings import rule, tidied
from levels.typed.unsupported import unsupported_in
from tests.levels.typed import treaty
from tests.tui.app.screens.player import player
from tests.tui.app.screens.typed.blank_page_helpers import run
from tui.cli import entry

pytestmark = pytest.mark.slow

HABITS = """\
import heapq

# The votes.
class Vote:
    yes: bool

city, memory:
    votes = OrderedDict()
    def half(n):
        return n // 2

city, on start():
    try:
        send(OTHERS, VOTE, willing)
    except Exception:
        pass
    votes[0] = 3 / 2

city, on VOTE(yes):
    votes.put(sender, yes)
    if yes: sign()
"""
ADVICE = {
    1: "can be imported",
    4: "a class must be",
    8: "keep its keys in a list",
    9: "move this one left",
    13: "test with if",
    17: "write //",
    20: "votes[key] = value",
}


def test_challenge_prints_a_line_for_each(tmp_path, capsys):
    (file := tmp_path / "habits.txt").write_text(HABITS, encoding="utf-8")
    assert entry.run(["challenge", "treaty", str(file)]) == 2
    for printed, (line, advice) in zip(capsys.readouterr().err.splitlines(), ADVICE.items(), strict=True):
        assert f"habits.txt:{line}:" in printed
        assert advice in printed


def test_a_mistake_that_follows_from_leaving_a_line_out_is_not_reported():
    ruling = rule(treaty.PAGE, tidied("city, on start():\n    a, b = 1 / 2, 3\n    if a > b: sign()\n"))
    assert [each.line for each in unsupported_in(treaty.PAGE, ruling.text)] == [2]


async def test_the_editor_lists_them_and_goes_to_the_first(tmp_path):
    async with player(tmp_path, start="treaty") as you:
        await you.press("enter")
        await run(you, HABITS)
        assert all(you.says(f"Line {line}: ") for line in ADVICE)
        await you.press("escape")
        assert you.screen.editor.cursor_location[0] == 0


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "def all_of(votes):\n    return map(lambda each: each, votes)\n\ncity, on start():\n    try:\n"
            "        x = all_of([1])\n    except KeyError:\n        x = 1 / 2\n",
            [(2, "map"), (5, "no exceptions"), (8, "//")],
        ),
        (
            "import math\ncity, memory:\n    a = b = False\n    c = OrderedDict()\n"
            "city, on start():\n    if type(a) == 1 / 2:\n        x = map(lambda each: each, [b])\n",
            [(1, "import"), (3, "line of its own"), (4, "OrderedDict"), (6, "type"), (6, "//"), (7, "map")],
        ),
    ],
    ids=["inside a refused statement", "under memory, and twice in a line"],
)
def test_one_run_lists_every_refusal(text, expected):
    ruling = rule(treaty.PAGE, tidied(text))
    found = unsupported_in(treaty.PAGE, ruling.text)
    assert len(found) == len(expected)
    assert all(any(each.line == line and words in str(each) for each in found) for line, words in expected)
