"""Commands recognise a scenario passed instead of a level, and vice versa."""

import io
from pathlib import Path

import pytest

from levels.format.io.errors import LevelErrors
from levels.format.load import load
from tests.levels import samples
from tui.cli.commands.check import check_paths
from tui.cli.commands.simulate import simulate, simulate_files
from tui.cli.entry import run

ARMY = """[scenario]
protocol = "oral-messages"
generals = 5
depth = 1
order = "attack"
traitors = [0, 4]
"""


def test_check_accepts_a_scenario(tmp_path: Path) -> None:
    army = tmp_path / "army.toml"
    army.write_text(ARMY, encoding="utf-8")
    out, err = io.StringIO(), io.StringIO()
    assert check_paths([str(army)], out=out, err=err) == 0
    assert out.getvalue() == f"{army}: a valid scenario, not a level: strategikon play --scenario {army}\n"
    army.write_text(ARMY.replace("[0, 4]", "[0, 9]"), encoding="utf-8")
    assert check_paths([str(army)], out=out, err=err) == 2
    assert "6:16: there is no general 9" in err.getvalue()


@pytest.mark.parametrize("option", [(), ("--scenario",)])
@pytest.mark.parametrize(("text", "shown"), [(ARMY, "War room: mine"), (samples.TWO_SEATS, "{title}")])
def test_play_opens_a_level_or_a_scenario(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    option: tuple[str, ...],
    text: str,
    shown: str,
) -> None:
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    monkeypatch.setattr("sys.stdin", io.StringIO(""))
    file = tmp_path / "mine.toml"
    file.write_text(text, encoding="utf-8")
    title = text.partition('title = "')[2].partition('"')[0]
    assert run(["play", *option, str(file), "--plain"]) == 0
    assert capsys.readouterr().out.startswith(shown.format(title=title))


def test_simulate_runs_the_scenario_of_a_level(tmp_path: Path) -> None:
    level = tmp_path / "level.toml"
    level.write_text(samples.TWO_SEATS, encoding="utf-8")
    assert simulate(level)["protocol"] == "oral-messages"
    level.write_text(samples.STAGED, encoding="utf-8")
    err = io.StringIO()
    assert simulate_files([str(level)], out=io.StringIO(), err=err) == 2
    assert err.getvalue().endswith(f"cannot be simulated: run strategikon play {level}\n")


def test_a_wrong_kind_and_a_wrong_number_are_reported_together(tmp_path: Path) -> None:
    army = tmp_path / "army.toml"
    army.write_text(ARMY.replace("depth = 1", 'depth = "1"').replace("[0, 4]", "[0, 9]"), encoding="utf-8")
    with pytest.raises(LevelErrors) as caught:
        simulate(army)
    assert [(error.line, error.column) for error in caught.value.errors] == [(4, 9), (6, 16)]


def test_late_letter_does_not_count_as_a_capture(tmp_path: Path) -> None:
    army = tmp_path / "army.toml"
    road = "[scenario.network]\ndelays = 1\n[cast.network]\nlate = [{ letter = 2 }]\ncapture = [5]\n"
    army.write_text(ARMY + road, encoding="utf-8")
    assert simulate(army)["spent"] == {"lies": 0, "captures": 1, "letters": 1}


def test_scenario_can_be_converted_to_a_level(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    army = Path("army.toml")
    army.write_text(ARMY + '[goal]\nbreak = "consistency"\n', encoding="utf-8")
    with pytest.raises(LevelErrors, match="this is a scenario, not a level: `strategikon new NAME --like"):
        load(army)
    assert run(["new", "Five tents", "--like", "army.toml"]) == 0
    assert load("five-tents.toml").stages[0].goal.break_ == "consistency"
    assert run(["check", "five-tents.toml"]) == 0
    army.write_text(ARMY + '[cast.traitor]\nagent = "flip"\n', encoding="utf-8")
    assert run(["new", "other", "--like", "army.toml"]) == 2
    assert "leave one out for the player" in capsys.readouterr().err


def test_saved_game_is_not_accepted_as_a_level(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    play = tmp_path / "play.jsonl"
    play.write_text('{"format":1}\n', encoding="utf-8")
    for command in ("check", "simulate", "solve", "play"):
        assert run([command, str(play)]) == 2
        assert "open a saved game with `strategikon replay`" in capsys.readouterr().err
