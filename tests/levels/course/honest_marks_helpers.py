"""What `test_honest_marks.py` shares with other tests."""

import json
from pathlib import Path

import pytest

from levels.course.homework import select_homework
from levels.course.pack import open_pack
from levels.game.opening import open_session
from levels.store.home import Home
from tui.cli.entry import run


@pytest.fixture(autouse=True)
def desk(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))


def week(*ids, points="solved = 4\nper_star = 2", format=8):
    Path("week").mkdir()
    head = f'format = {format}\nid = "week"\ntitle = "Week"\norder = {list(ids)}\n[points]\n{points}\n'
    Path("week/pack.toml").write_text(head, encoding="utf-8")
    return open_pack("week")


def opened(pack, id):
    home = Home(Path("home"))
    home.student = "ada"
    select_homework(home, pack)
    return open_session(pack.level(id), student="ada", home=home)


def printed(capsys, *arguments):
    capsys.readouterr()
    run(list(arguments))
    return capsys.readouterr().out


def graded(capsys):
    run(["export", "week", "--student", "ada", "-o", "ada.jsonl"])
    return json.loads(printed(capsys, "grade", "ada.jsonl", "--levels", "week", "--json").splitlines()[0])
