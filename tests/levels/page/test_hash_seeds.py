"""Nothing that `challenge --json` prints depends on the order in which Python iterates over a set."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from levels.format.campaign import shipped
from levels.format.page.page import page_of
from tests.levels.page.doorbell import doorbell_text

ROOT = Path(__file__).parents[3]
PAGES = sorted(
    each.stem for each in ROOT.glob("levels/campaign/[0-9]*/*.toml") if "\n[page]\n" in each.read_text("utf-8")
)
QUICK_WINS = ("first-page", "treaty", "council")

pytestmark = pytest.mark.soak


def assert_seeds_agree(level, text, folder):
    (file := folder / "protocol.txt").write_text(text, encoding="utf-8")
    command, outputs = [sys.executable, "-m", "strategikon", "challenge", level, str(file), "--json"], []
    for seed in ("1", "2", "3"):
        env = os.environ | {"PYTHONHASHSEED": seed, "STRATEGIKON_HOME": str(folder / seed)}
        outputs.append(json.loads(subprocess.run(command, env=env, cwd=ROOT, capture_output=True).stdout))
    assert outputs[0]["verdicts"]
    assert outputs[0] == outputs[1] == outputs[2]


@pytest.mark.parametrize("level", PAGES)
def test_the_failing_runs_of_each_page(level, tmp_path):
    file = page_of(shipped().level(level)).file
    for text in (file.page.starter, *[each.text for each in file.protocol if each.fails][-1:]):
        assert_seeds_agree(level, text, tmp_path)


@pytest.mark.parametrize("level", QUICK_WINS)
def test_a_win(level, tmp_path):
    assert_seeds_agree(level, page_of(shipped().level(level)).solutions[0], tmp_path)


def test_the_lies_about_a_value_that_is_sent_as_true_and_as_one(tmp_path):
    text = doorbell_text(never="Bruno.close", at_the_end="False", weather="traitors = 1", page="rounds = 2")
    (page := tmp_path / "doorbell.toml").write_text(text, encoding="utf-8")
    sends = "".join(
        f"    send(Bruno, RING, {pair})\n" for pair in ("True, 'a'", "1, 'b'", "True, 'c'", "1, 'd'")
    )
    protocol = (
        f"visitor, on start():\n{sends}host, on RING(x, word):\n    if x == len([me, me]):\n        close()\n"
    )
    assert_seeds_agree(str(page), protocol, tmp_path)
