"""Nothing that `challenge --json` prints depends on the order in which Python iterates over a set."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from levels.format.campaign import shipped
from levels.format.page.page import page_of
from tests import shared_replies
from tests.levels.typed.doorbell import doorbell_text
from tests.soak import larger_except

ROOT = Path(__file__).parents[3]
PAGES = sorted(
    each.stem for each in ROOT.glob("levels/campaign/[0-9]*/*.toml") if "\n[page]\n" in each.read_text("utf-8")
)
ONE_OF_EACH_SEARCH = ("treaty", "same-page", "council", "sealed-orders", "one-gate", "chronicle", "senate")
"""Asynchronous, with generated inputs, in rounds, with seals, on reliable links, a service, and with twins."""
QUICK_WINS = ("first-page", "treaty", "council")

pytestmark = pytest.mark.soak


SCRIPT = """
import gc, sys
from tests.shared_replies import share_replies
from tui.cli.entry import run
gc.set_threshold(500_000)
share_replies()
for file in sys.argv[2:]:
    run(["challenge", sys.argv[1], file, "--json"])
"""


def assert_seeds_agree(level, texts, folder):
    """The runs share the simulator's replies, so it repeats a job only if the hash seed has changed it."""
    files = [folder / f"protocol-{at}.txt" for at in range(len(texts))]
    for file, text in zip(files, texts, strict=True):
        file.write_text(text, encoding="utf-8")
    command, outputs = [sys.executable, "-c", SCRIPT, level, *files], []
    for seed in ("1", "2", "3"):
        env = os.environ | {"PYTHONHASHSEED": seed, "STRATEGIKON_HOME": str(folder / seed)}
        env.setdefault(shared_replies.FOLDER, str(folder))
        printed = subprocess.check_output(command, env=env, cwd=ROOT)
        outputs.append([json.loads(line) for line in printed.splitlines()])
    assert [bool(each["verdicts"]) for each in outputs[0]] == [True] * len(texts)
    assert outputs[0] == outputs[1] == outputs[2]


@pytest.mark.parametrize("level", larger_except(PAGES, *ONE_OF_EACH_SEARCH))
def test_the_failing_runs_of_each_page(level, tmp_path):
    file = page_of(shipped().level(level)).file
    wrong = [each.text for each in file.protocol if each.fails]
    assert_seeds_agree(level, [file.page.starter, *wrong[-1:]], tmp_path)


@pytest.mark.parametrize("level", QUICK_WINS)
def test_a_win(level, tmp_path):
    assert_seeds_agree(level, page_of(shipped().level(level)).solutions[:1], tmp_path)


def test_the_lies_about_a_value_that_is_sent_as_true_and_as_one(tmp_path):
    text = doorbell_text(never="Bruno.close", at_the_end="False", weather="traitors = 1", page="rounds = 2")
    (page := tmp_path / "doorbell.toml").write_text(text, encoding="utf-8")
    sends = "".join(
        f"    send(Bruno, RING, {pair})\n" for pair in ("True, 'a'", "1, 'b'", "True, 'c'", "1, 'd'")
    )
    protocol = (
        f"visitor, on start():\n{sends}host, on RING(x, word):\n    if x == len([me, me]):\n        close()\n"
    )
    assert_seeds_agree(str(page), [protocol], tmp_path)
