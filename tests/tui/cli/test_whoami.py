"""`strategikon whoami`: the ID is set once, and setting it never loses or takes over anyone's games."""

import io
import json
import os
import sys
from pathlib import Path
from typing import Any

import pytest

from levels.store.home import Home
from levels.store.transcript import Header
from tui.cli.commands.whoami import set_student, show_student


@pytest.fixture(autouse=True)
def home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """An empty home."""
    folder = tmp_path / "home"
    monkeypatch.setenv("STRATEGIKON_HOME", str(folder))
    return folder


def whoami(id: str | None = None, **options: Any) -> tuple[int, str, str]:
    out, err = io.StringIO(), io.StringIO()
    code = show_student(out=out) if id is None else set_student(id, out=out, err=err, **options)
    return code, out.getvalue(), err.getvalue()


def play(student: str = "") -> None:
    """A play as a game without `whoami`, or with `--student`, keeps it."""
    home = Home.default()
    home.student = student
    recorder = home.begin(Header("last-word", "0" * 64))
    recorder.write({"move": "dispatch"})
    recorder.close()


def test_id_is_set_once_and_shown() -> None:
    assert whoami() == (0, "You have not set an ID yet: strategikon whoami ID\n", "")
    assert whoami(" Ada ") == (0, "You are Ada.\n", "")
    assert whoami() == (0, "Ada: 0 games\n", "")
    assert json.loads(whoami("Ada", as_json=True)[1]) == {"student": "Ada", "plays": 0, "others": {}}


def test_earlier_anonymous_games_are_claimed_only_once() -> None:
    play()
    play()
    assert whoami("ada")[1].splitlines() == [
        "You are ada.",
        "2 games without an ID now assigned to you. To undo this, run:",
        "strategikon whoami ada --not-mine",
    ]
    assert len(Home.default().progress().unfinished) == 2
    # The next student at this computer begins with nothing.
    assert whoami("emil")[1] == "You are emil.\n"
    play()
    assert whoami()[1] == "emil: 1 game\n"
    assert whoami("ada")[1] == "You are ada.\n"
    assert whoami()[1] == "ada: 2 games\nOther students who have played here: emil (1)\n"


def test_someone_elses_games_can_be_declined_or_claimed() -> None:
    play()
    whoami("ada")
    assert whoami("ada", mine=False)[1] == "You are ada.\n"
    assert Home.default().progress().unfinished == ()
    assert whoami("emil")[1] == "You are emil.\n"
    assert "now assigned to you" in whoami("emil", mine=True)[1]
    assert len(Home.default().progress().unfinished) == 1
    # Only the one who has them can give them back.
    whoami("ada", mine=False)
    whoami("emil")
    assert len(Home.default().progress().unfinished) == 1


@pytest.mark.parametrize("id", ["", "  ", "\x1b", "x" * 65])
def test_invalid_id_is_rejected(id: str, home: Path) -> None:
    code, out, err = whoami(id)
    assert (code, out) == (2, "")
    assert err.endswith(" is not a valid ID: use 1 to 64 characters\n")
    assert "\x1b" not in err
    assert not home.exists()


@pytest.mark.skipif(sys.platform == "win32" or os.geteuid() == 0, reason="root can write everywhere")
def test_unwritable_home_suggests_the_student_option(home: Path) -> None:
    home.mkdir()
    home.chmod(0o500)
    code, _, err = whoami("ada")
    home.chmod(0o700)
    assert code == 2
    assert err.endswith("To use this ID once: strategikon play --student ada\n")


def test_home_that_is_not_a_folder_is_reported(home: Path) -> None:
    home.write_text("", encoding="utf-8")
    code, _, err = whoami("ada lovelace")
    assert code == 2
    assert err.endswith(
        "is not a folder: nothing will be saved."
        " To use this ID once: strategikon play --student 'ada lovelace'\n"
    )
