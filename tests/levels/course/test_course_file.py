"""`course.toml`, as lecturers write it."""

from pathlib import Path

import pytest

from levels.course.folder.course_file import find_course
from levels.course.pack import open_pack
from tui.cli.entry import run


@pytest.fixture(autouse=True)
def desk(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    Path("students.csv").write_text("id,name\nada,Ada Lovelace\n", encoding="utf-8")


def test_the_new_file_is_valid_and_is_never_overwritten(capsys):
    assert (run(["new", "course"]), run(["check", "course.toml"])) == (0, 0)
    assert "a valid course, with 1 student and 0 deadlines" in capsys.readouterr().out
    assert run(["new", "course.toml"]) == 2
    assert "already exists" in capsys.readouterr().err


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_shipped_week_gets_its_deadline_from_the_course(encoding):
    Path("course.toml").write_text('time_zone = "Asia/Tokyo"\r\n[due]\r\nweek-01 = 2027-03-01\r\n', encoding)
    assert run(["pack", "week-01"]) == 0
    assert open_pack("week-01.pack").due.isoformat() == "2027-03-01T23:59:59+09:00"


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ('rooster = "a.csv"', "course.toml:1:1: unknown key “rooster”"),
        ("[due]\nweek-01 = 2027-03-01", "needs a time zone"),
        ('time_zone = "Berlin"', 'such as "Europe/Berlin"'),
        ('late_penalty = "ten"', "such as 2 or"),
        ('platform = "teams"', "canvas"),
        ('roster = "class.csv"', "class.csv: there is no such file: save the class list there"),
        ('page = "example.org"', "course.toml:1:8: “page” needs a full URL"),
    ],
)
def test_a_mistake_is_named_with_its_place_and_nothing_is_written(text, message, capsys):
    Path("course.toml").write_text(text, encoding="utf-8")
    assert run(["assign", "week-01"]) == 2
    assert message in capsys.readouterr().err
    assert not Path("out").exists()


def test_a_level_that_is_called_course_is_no_course():
    assert run(["new", "course", "--like", "one-last-letter"]) == 0
    assert find_course() is None


def test_without_a_course_assign_says_what_it_needs(capsys):
    assert run(["assign", "week-01"]) == 2
    assert "assign needs --roster, --key-file and -o" in capsys.readouterr().err


def test_a_week_can_be_named_without_its_zero():
    Path("course.toml").write_text('time_zone = "UTC"\n[due]\nweek-1 = 2099-01-15\n', encoding="utf-8")
    assert run(["assign", "week-1"]) == 0
    Path("week-1").mkdir()  # For the downloads.
    assert find_course().due("week-01").year == 2099
    assert open_pack("out/week-01/week-01.pack").due.year == 2099
