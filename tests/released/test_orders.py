"""The text files of orders and the plain-mode scripts of each release (see `record.py`) still work."""

import io
import json
from dataclasses import replace
from pathlib import Path

import pytest

from engine.checker.search.verdicts import verdict
from engine.checker.setup import Block, Enemy, Line
from levels.cards.text.check import check
from levels.cards.text.file import read_text
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from levels.player_data.home import Home
from tests.soak import soak_except
from tui.cli.entry import run

HERE = Path(__file__).parent
VERDICTS = {
    table.with_name(name).relative_to(HERE).as_posix(): result
    for table in sorted(HERE.glob("data-*/orders/verdicts.json"))
    for name, result in json.loads(table.read_text(encoding="utf-8")).items()
}
CORRECTED = {
    f"data-1912e0c9/orders/{night}-right.txt"
    for night in ("open-sesame-3", "open-sesame-4", "half-the-army-2", "half-the-army-3")
}
"""Wrong wins. Two accept a YES for the empty word, and two count seals instead of different signers."""
SCRIPTS = [file.relative_to(HERE).as_posix() for file in sorted(HERE.glob("data-*/orders/*.script"))]


def distinct(files, expected=lambda file: None):
    """Most files are the same in several releases. Keep the first with each name, text and expected result."""
    first = {}
    for file in files:
        first.setdefault((Path(file).name, (HERE / file).read_bytes(), expected(file)), file)
    return list(first.values())


def expected_verdict(file):
    level, holds = VERDICTS[file]
    return level, holds and file not in CORRECTED


ORDERS = distinct(VERDICTS, expected_verdict)


@pytest.mark.sample(every=12)
@pytest.mark.parametrize("file", soak_except(ORDERS, *(each for each in ORDERS if "-1-" in each)))
@pytest.mark.usefixtures("shared_verdicts")
def test_a_file_of_orders_keeps_its_verdict(file):
    level, holds = expected_verdict(file)
    assert check(shipped().level(level), read_text(str(HERE / file))).verdict.holds is holds


@pytest.mark.parametrize("file", soak_except(distinct(SCRIPTS), "data-1912e0c9/orders/urn.script"))
@pytest.mark.usefixtures("shared_answers")
def test_a_script_still_wins_its_level(file, tmp_path, monkeypatch):
    script = HERE / file
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path))
    monkeypatch.setattr("sys.stdin", io.StringIO(script.read_text(encoding="utf-8")))
    assert run(["play", script.stem, "--plain"]) == 0
    assert Home.default().progress().won(script.stem)


def test_a_setup_with_another_enemy_faces_only_that_enemy():
    night = nights_of(shipped().level("half-the-army"))[0]
    assert night.verdict(night.solution).holds is False
    assert verdict([replace(night.setups[0], enemy=Enemy(traitors=("Caesar",), lies=2))], night.solution).holds


def test_a_stronger_enemy_is_not_held_to_the_bounds_of_the_old_one():
    setup = nights_of(shipped().level("granary"))[-1].setups[0]
    assert replace(setup, road=9).searched is setup.searched is not None
    assert replace(setup, enemy=Enemy(delays=20)).searched is None


@pytest.mark.soak
def test_a_refused_captain_may_still_send_his_key_back():
    night = nights_of(shipped().level("granary"))[-1]
    polite = {Block("captain", "REFUSED"): (Line("back", 0), Line("ask", 0))}
    assert night.verdict(night.solution | polite).holds
