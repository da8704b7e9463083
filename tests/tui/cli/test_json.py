"""`--json` is consistent across commands: one object per line, and a single error format."""

import json
from pathlib import Path

import pytest

from tests.levels import samples
from tui.cli.entry import run
from tui.cli.parser import commands

BAD = samples.LEVEL.replace("generals = 4", 'generals = "4"').replace("seats = [3]", "seat = [3]")
PLAY = '{"format":1,"engine":1,"level":"the-order","digest":"%s","seed":0,"student":""}\n' % ("0" * 64)


@pytest.fixture(autouse=True)
def _in_an_empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    Path("bad.toml").write_text(BAD, encoding="utf-8")
    Path("play.jsonl").write_text(PLAY, encoding="utf-8")


@pytest.mark.parametrize(
    ("arguments", "place", "level"),
    [
        (["check", "bad.toml"], ("bad.toml", 10, 12), "the-fourth-general"),
        (["check", "none.toml"], ("none.toml", 0, 0), ""),
        (["simulate", "bad.toml"], ("bad.toml", 10, 12), "the-fourth-general"),
        (["solve", "bad.toml"], ("bad.toml", 10, 12), "the-fourth-general"),
        (["solve", "none.toml"], ("none.toml", 0, 0), ""),
        (["verify", "bad.toml"], ("bad.toml", 0, 0), ""),
        (["verify", "none.json"], ("none.json", 0, 0), ""),
        (["replay", "none.jsonl"], ("none.jsonl", 0, 0), ""),
        (["replay", "bad.toml"], ("bad.toml", 1, 0), ""),
        (["replay", "play.jsonl"], ("play.jsonl", 0, 0), "the-order"),
        (["grade", "none.zip"], ("none.zip", 0, 0), ""),
        (["grade", "play.jsonl", "--levels", "bad.toml"], ("bad.toml", 10, 12), "the-fourth-general"),
        (["export", "bad.toml"], ("bad.toml", 10, 12), "the-fourth-general"),
        (["export", "none", "-o", "x.jsonl"], ("", 0, 0), ""),
        (["whoami", ""], ("", 0, 0), ""),
        (["simulate"], ("", 0, 0), ""),
        (["levels", "--nonsense"], ("", 0, 0), ""),
    ],
)
def test_errors_have_one_shape(
    arguments: list[str], place: tuple[str, int, int], level: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run([*arguments, "--json"]) == 2
    errors = [json.loads(line) for line in capsys.readouterr().out.splitlines()]
    assert all(set(each) == {"file", "line", "column", "message", "level", "error"} for each in errors)
    first = errors[0]
    assert (first["file"], first["line"], first["column"], first["level"]) == (*place, level)
    assert first["message"] in first["error"]


def test_each_error_in_a_file_is_a_separate_object(capsys: pytest.CaptureFixture[str]) -> None:
    places = []
    for command in ("check", "simulate", "solve"):
        run([command, "bad.toml", "--json"])
        errors = [json.loads(line) for line in capsys.readouterr().out.splitlines()]
        places.append([(each["line"], each["message"]) for each in errors])
    assert places[0] == places[1] == places[2]
    assert [line for line, _ in places[0]] == [10, 17]


@pytest.mark.soak
def test_failed_level_checks_use_the_same_error_shape(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["new", "mine"]) == 0
    text = Path("mine.toml").read_text(encoding="utf-8")
    Path("mine.toml").write_text(text.replace("par = 3", "par = 4"), encoding="utf-8")
    capsys.readouterr()
    for form in (["--json"], ["--format", "json"]):
        assert run(["check", "mine.toml", *form]) == 1
        (line,) = capsys.readouterr().out.splitlines()
        found = json.loads(line)
        assert (found["file"], found["line"], found["level"]) == ("mine.toml", 25, "mine")
        assert found["message"] == found["error"]


def test_schema_is_printed_on_one_line(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["schema", "--json"]) == 0
    (line,) = capsys.readouterr().out.splitlines()
    assert json.loads(line)["title"] == "Strategikon level"


def test_every_noninteractive_command_supports_json() -> None:
    without = {
        name
        for name, command in commands.commands.items()
        if not any("--json" in option.opts for option in command.params)
    }
    assert without == {"exam", "host", "play", "present", "today"}
