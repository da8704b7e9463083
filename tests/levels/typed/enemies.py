"""Scripted enemies for the doorbell, so that tests of who judges a protocol need no long attack."""

from dataclasses import replace
from pathlib import Path

import pytest

from engine.checker.search.verdicts import Verdict
from engine.judge.driver import check
from engine.simulator.host import SimulatorUnavailableError
from levels.course.pack import open_pack
from levels.format.load import loads
from levels.typed import rulings
from tests.levels.typed.doorbell import doorbell_text

LEVEL = loads(doorbell_text(), "doorbell.toml")
TESTED = 2, Verdict(True, 0, results=("proved", "tested"), simulated=1_000_000)
PROVED = 2, Verdict(True, 0, results=("proved", "proved"))
UNDECIDED = 1, Verdict(None, 0, results=("proved", "undecided"))
USUAL, WITH_PROOF, EXACT = "usual", "with proof", "exact"
REFUTES, MISSING = "refutes", "missing"
NO_DENO = "The enemy runs in Deno, which is not installed."


class Enemies:
    """The answer of the usual search, the full proof, and the exact search. The starter really fails."""

    def __init__(self):
        self.asked = []
        self.answer()

    def answer(self, usual=TESTED, exact=UNDECIDED, proof=None):
        self._answers = {USUAL: usual, WITH_PROOF: proof or usual, EXACT: exact}
        rulings._searched.clear()

    def check(self, weathers, orders, limits, options):
        self.asked.append(key := EXACT if options.exact else WITH_PROOF if options.full_proof else USUAL)
        answer = self._answers[key]
        if answer == MISSING:
            raise SimulatorUnavailableError(NO_DENO)
        if answer == REFUTES:
            return check(weathers, orders, limits, replace(options, exact=True, full_proof=True))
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
