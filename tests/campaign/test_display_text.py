"""No rule depends on what the player reads."""

import subprocess
import sys
from pathlib import Path

import pytest

from levels.format.campaign import shipped
from tests.levels.nonsense import GAMES
from tests.released.first_release_helpers import EXPECTED
from tests.soak import soak

PARTS = 6
"""In one test, the whole campaign would time out."""


def play(*ids: str, patch: str = "") -> subprocess.CompletedProcess[str]:
    code = f"from tests.levels.nonsense import main\n{patch}\nmain({list(ids)})"
    root = Path(__file__).parents[2]
    return subprocess.run([sys.executable, "-c", code], cwd=root, capture_output=True, text=True, check=False)


@pytest.mark.soak
@pytest.mark.parametrize("part", range(PARTS))
def test_references_win_with_nonsense_for_text(part: int) -> None:
    ids = shipped().ids[part::PARTS]
    result = play(*ids)
    assert result.returncode == 0, result.stderr
    assert result.stdout.split() == list(ids)


@pytest.mark.soak
def test_saved_games_replay_with_nonsense_for_text() -> None:
    result = play()
    assert result.returncode == 0, result.stderr
    assert result.stdout.split() == [*EXPECTED, *(file.name for file in GAMES)]


@pytest.mark.soak
@pytest.mark.parametrize(
    ("parse", "error"),
    [
        ("choice.subject.text.startswith('letter')", "last-word is not won"),
        soak("choice.options[-1].label.startswith('capture')", "parses a name with startswith"),
        soak("choice.owner.partition(':')[0] == 'network'", "parses a name with partition"),
    ],
)
def test_a_rule_that_parses_text_is_caught(parse: str, error: str) -> None:
    patch = f"""
from engine.model.scripted_agents import Script
pick = Script.pick
Script.pick = lambda self, run, choice: pick(self, run, choice) if {parse} else choice.honest
"""
    assert error in play("last-word", patch=patch).stderr
