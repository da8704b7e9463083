"""Every failure of `check` and `check --fix` says what to do, and doing that works."""

from pathlib import Path

import pytest

from levels.certification import reference_play
from tests.levels.commands_helpers import said
from tests.tui.cli.check_and_pack_helpers import LEVEL
from tui.cli.commands.check import check_paths

pytestmark = pytest.mark.usefixtures("few_random_plays")

FOUR = """\
format = 1
id = "four"
title = "Four"
source = "Lamport, Shostak and Pease 1982"
idea = "One liar is outvoted."
theorem = "n > 3f"
scenario = { protocol = "oral-messages", generals = 4, depth = 1, order = "attack", traitors = [2] }
player = { role = "traitor", seats = [2] }
goal = { break = "validity", measure = "lies", par = 1 }
text = { before = "Lie.", won = "It cannot be done." }
"""
CLAIM = 'claim = { play = "votes" }\n'
IMPOSSIBLE = FOUR.replace("par = 1", 'expect = "impossible"') + CLAIM
WITHOUT_REFERENCE = LEVEL.replace("reference = { capture = [2] }\n", "")
HALL = (
    'hall = { question = "?", options = [{ says = "a", picks = ["capture"] }, { says = "b", picks = %s }] }\n'
)


def checked(folder: Path, text: str, fix: bool = False) -> tuple[int, str]:
    file = folder / "level.toml"
    file.write_text(text, encoding="utf-8")
    code, out, err = said(check_paths, [str(file)], fix=fix)
    return code, out + err


@pytest.mark.parametrize(
    ("text", "remedy"),
    [
        (FOUR, 'write expect = "impossible" in [goal], remove “par”, add a [claim] table and run'),
        (FOUR.replace(", par = 1", "") + CLAIM, 'write expect = "impossible" in [goal] and run'),
        (IMPOSSIBLE.replace("depth = 1", "depth = 2"), 'write expect = "winnable" in [goal]'),
        (FOUR.replace("[2]", "[0]"), "Name another property in [goal], or change the scenario"),
        (LEVEL + HALL % '["burn"]', "Use “let through” or “capture”"),
        (LEVEL + HALL % '["let through", "let through", "capture"]', "The stage is over by then: remove it"),
    ],
)
@pytest.mark.parametrize("fix", [False, True])
def test_what_only_the_author_can_correct(tmp_path: Path, text: str, remedy: str, fix: bool) -> None:
    code, output = checked(tmp_path, text, fix)
    assert code == 1, output
    assert remedy in output
    assert ("not changed" in output) == fix
    assert (tmp_path / "level.toml").read_text(encoding="utf-8") == text


@pytest.mark.parametrize(
    "text",
    [
        IMPOSSIBLE,
        WITHOUT_REFERENCE,
        LEVEL.replace("par = 1", "par = 2"),
        LEVEL.replace(", par = 1", ""),
        LEVEL.replace("[2]", "[]"),
    ],
)
def test_fix_is_recommended_where_it_helps(tmp_path: Path, text: str) -> None:
    code, output = checked(tmp_path, text)
    assert code
    assert all("`strategikon check --fix`" in line for line in output.splitlines())
    assert checked(tmp_path, text, fix=True)[0] == 0


def test_fix_does_not_recommend_itself_after_failing(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(reference_play, "MAX_PICKS", 1)
    code, output = checked(tmp_path, WITHOUT_REFERENCE.replace(", par = 1", ""), fix=True)
    assert code == 1
    assert "write the [reference] yourself" in output
    assert "write this number yourself" in output
    assert "strategikon check --fix" not in output
