"""Scripted enemies for the doorbell, so that tests of who judges a protocol need no long attack."""

from dataclasses import replace
from pathlib import Path

import pytest

from engine.checker._simulator.host import EnemyUnavailableError
from engine.checker.search.driver import check
from engine.checker.search.verdicts import Verdict
from levels.classroom.pack import open_pack
from levels.format.load import loads
from levels.page import rulings
from tests.levels.page.doorbell import doorbell_text

LEVEL = loads(doorbell_text(), "doorbell.toml")
TESTED = 2, Verdict(True, 0, results=("proved", "tested"), simulated=1_000_000)
PROVED = 2, Verdict(True, 0, results=("proved", "proved"))
REFUTES, MISSING = "refutes", "missing"
NO_DENO = "The enemy runs in Deno, which is not installed."


class Enemies:
    """The answer of each enemy, and of the usual one with the full proof. The starter really fails."""

    def __init__(self):
        self.asked = []
        self.answer()

    def answer(self, usual=TESTED, slower=TESTED, proof=None):
        self._answers = {
            ("compiled", False): usual,
            ("compiled", True): proof or usual,
            ("python", True): slower,
        }
        rulings._searched.clear()

    def check(self, weathers, orders, limits, options):
        self.asked.append(key := (options.enemy, options.full_proof))
        answer = self._answers[key]
        if answer == MISSING:
            raise EnemyUnavailableError(NO_DENO)
        if answer == REFUTES:
            return check(weathers, orders, limits, replace(options, enemy="python"))
        return answer(limits, options) if callable(answer) else answer


@pytest.fixture
def enemies(monkeypatch):
    monkeypatch.setattr(rulings, "_searched", {})
    monkeypatch.setattr(rulings, "check", (scripted := Enemies()).check)
    return scripted


def pack_with(head, folder: Path):
    folder.mkdir()
    (folder / "pack.toml").write_text(f'{head}\nid = "week"\ntitle = "Week"\n')
    (folder / "doorbell.toml").write_text(doorbell_text())
    return open_pack(folder)
