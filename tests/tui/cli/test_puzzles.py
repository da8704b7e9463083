"""A class's wrong orders become next week's pack, which plays and grades."""

from pathlib import Path

import pytest

from levels.course.pack import open_pack
from levels.format.orders.stages import nights_of
from levels.game.moves import Dispatch, Write
from tests.levels.course.grading import tries
from tests.levels.course.grading.misconceptions_helpers import cards
from tests.levels.course.grading.plays import shipped
from tests.levels.typed.samples import text_of
from tests.tui.app.screens.plain_helpers import typed
from tui.cli.entry import run


@pytest.fixture
def strategikon(tmp_path, monkeypatch, capsys, quick_course):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    return lambda line: (run(line.split()), "".join(capsys.readouterr()))


def submit(student, design):
    Path("class").mkdir(exist_ok=True)
    Path("class", f"{student}.jsonl").write_bytes(cards(student, design).raw)


@pytest.mark.soak
def test_wrong_orders_become_a_pack_that_grades(strategikon, tmp_path):
    submit("lovelace", next(iter(nights_of(shipped("paymaster"))[0].wrong.values())))
    code, told = strategikon("puzzles class -o next")
    assert (code, "night 1, 1 student, par 1" in told) == (0, True)
    assert not any("lovelace" in file.read_text() for file in Path("next").iterdir())
    assert "already exists" in strategikon("puzzles class -o next")[1]
    assert strategikon("pack next -o next.pack")[0] == 0
    assert [each.role for each in open_pack("next.pack").chapters[0].cards] == ["attacker"]
    typed(tmp_path / "home", "next.pack", "--student", "bob", lines="1\nattack\ncapture 3\nquit\n")
    assert strategikon("export next.pack --student bob -o bob.jsonl")[0] == 0
    assert '"stars": 3' in strategikon("grade bob.jsonl --levels next.pack --json")[1]


@pytest.mark.soak
def test_a_class_without_mistakes_gets_no_folder(strategikon):
    submit("ada", nights_of(shipped("paymaster"))[0].solution)
    assert strategikon("puzzles class -o next")[0] == 1
    assert not Path("next").exists()


@pytest.mark.soak
@pytest.mark.usefixtures("first_failure")
def test_typed_protocols_become_a_pack_that_grades(strategikon, tmp_path):
    Path("class").mkdir()
    text = f"# By Ada Lovelace\n{text_of('treaty-wrong-never-repeats')}"
    Path("class", "lovelace.jsonl").write_bytes(tries.typed("lovelace", text).raw)
    code, told = strategikon("puzzles class -o next")
    assert (code, "(1 student, best known 1)" in told) == (0, True)
    assert not any("lovelace" in file.read_text().lower() for file in Path("next").iterdir())
    assert strategikon("check next")[0] == 0
    assert strategikon("pack next -o next.pack")[0] == 0
    assert [each.role for each in open_pack("next.pack").chapters[0].cards] == ["attacker"]
    typed(tmp_path / "home", "next.pack", "--student", "bob", lines="1\nattack\ncapture 4\nquit\n")
    assert strategikon("export next.pack --student bob -o bob.jsonl")[0] == 0
    assert '"stars": 3' in strategikon("grade bob.jsonl --levels next.pack --json --html report.html")[1]


@pytest.mark.soak
@pytest.mark.usefixtures("first_failure")
def test_a_wrong_service_becomes_an_attack_by_hand(strategikon, tmp_path):
    Path("class").mkdir()
    level = shipped("ticket-office")
    text = f"# By Ada Lovelace\n{level.data['protocol'][9]['text']}"
    records = (each.record for each in (Write(text), Dispatch()))
    Path("class", "lovelace.jsonl").write_bytes(tries.submission(level, "lovelace", records).raw)
    code, told = strategikon("puzzles class -o next")
    assert (code, "(1 student, best known 4)" in told) == (0, True)
    assert not any("lovelace" in file.read_text().lower() for file in Path("next").iterdir())
    assert strategikon("check next")[0] == 0
    assert strategikon("pack next -o next.pack")[0] == 0
    attack = "ask North buy\nask North buy\ncrash North 0\ncalm"
    typed(tmp_path / "home", "next.pack", "--student", "bob", lines=f"1\n{attack}\nquit\n")
    assert strategikon("export next.pack --student bob -o bob.jsonl")[0] == 0
    assert '"stars": 3' in strategikon("grade bob.jsonl --levels next.pack --json")[1]
