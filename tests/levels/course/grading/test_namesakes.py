"""Two students with the same name are told apart in everything that `assign` and `grade` write."""

import json
import re
from pathlib import Path

import pytest

from tests.levels.course.grading.plays import changed, play, shipped
from tui.cli.entry import run


@pytest.fixture(autouse=True)
def _folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    Path("in").mkdir()


def upload(number, text):
    folder = Path(f"in/Kim Lee_{number}_assignsubmission_file")
    folder.mkdir()
    (folder / "work.jsonl").write_text(text, "utf-8")


@pytest.mark.soak
def test_the_name_never_appears_without_the_id(capsys):
    Path("class.csv").write_text("id,name\nn1,Kim Lee\nn2,Kim Lee\n")
    Path("week").mkdir()
    Path("week/pack.toml").write_text('format = 1\nid = "week"\ntitle = "Week"\norder = ["the-order"]\n')
    upload(47, play(shipped("the-order"), "n1", "left"))
    upload(48, changed(play(shipped("the-order"), "n2"), {"stars": 1}))
    assert run(["assign", "week", "--roster", "class.csv", "--key-file", "key", "-o", "out"]) == 0
    options = ["grade", "in", "--levels", "week", "--roster", "class.csv", "--decisions", "decisions.csv"]
    assert run([*options, "--html", "report.html", "--feedback", "feedback"]) == 1
    assert run([*options, "--format", "csv", "-o", "marks.csv"]) == 1
    tables = "marks.csv", "decisions.csv", "out/mail-merge.csv"
    files = "report.html", "feedback/n1.txt", "feedback/n2.txt", *tables
    for text in ("".join(capsys.readouterr()), *(Path(file).read_text("utf-8") for file in files)):
        assert "Kim Lee" in text
        assert not re.search(r"(?m)^(?!n[12],).*Kim Lee(?! \(n[12]\)|_4[78])", text)


def test_without_a_roster_or_ids_the_accounts_tell_them_apart(capsys):
    upload(47, play(shipped("the-order"), "", "won"))
    upload(48, play(shipped("the-order"), "", "left"))
    assert run(["grade", "in", "--json"]) == 0
    rows = map(json.loads, capsys.readouterr().out.splitlines())
    assert [(row["student"], row["solved"]) for row in rows] == [("Kim Lee 47", True), ("Kim Lee 48", False)]


def test_a_roster_of_names_asks_for_ids(capsys):
    Path("class.csv").write_text("name\nKim Lee\nKim Lee\n")
    upload(47, play(shipped("the-order"), "", "left"))
    run(["grade", "in", "--roster", "class.csv"])
    assert "is also called Kim Lee: add an “id” column" in capsys.readouterr().err
