"""All of a file's unsupported Python is reported at once."""

from levels.page._notes.unsupported import further_unsupported
from levels.page.rulings import rule, tidied
from tests.levels.page import treaty
from tests.tui.screens.pages.test_blank_page import run
from tests.tui.screens.player import player
from tui.cli import entry

HABITS = """\
from collections import defaultdict

@dataclass
class Vote:
    yes: bool

city, memory:
    votes = defaultdict(set)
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
    1: "nothing to import",
    4: "use a tuple",
    8: "votes.setdefault",
    9: "move this one left",
    13: "no exceptions",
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
    assert (ruling.mistake.line, further_unsupported(treaty.PAGE, ruling.text, ruling.mistake)) == (2, [])


async def test_the_editor_lists_them_and_goes_to_the_first(tmp_path):
    async with player(tmp_path, start="treaty") as you:
        await you.press("enter")
        await run(you, HABITS)
        assert all(you.says(f"Line {line}: ") for line in ADVICE)
        await you.press("escape")
        assert you.screen.editor.cursor_location[0] == 0
