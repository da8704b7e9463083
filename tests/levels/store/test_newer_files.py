"""Going back to an older release loses nothing that a newer one stored."""

import json

import pytest

from levels.format import campaign
from levels.game.moves import Draft
from levels.game.opening import open_session
from levels.store.home import Home
from levels.store.records import Students, Truth
from tui.cli.entry import run

NEWER = '{"format": 2, "student": ["grace"], "plays": [], "letters": {}}\n'
UNKNOWN = {"recent": [3, None], "window": {"panes": [{}]}, "note": "two\nlines \ud83d", "k" * 200: 1}
TRUTH = Truth("Three tents", (2,), "attack", "C is loyal")


def write_every_file(folder):
    home = Home(folder)
    home.save_students(Students("grace", "grace"))
    home.save_settings({**home.settings, "theme": "contrast"})
    home.sent.add("INBOX-2", TRUTH)
    open_session(campaign.shipped().level("last-word"), home=home).play(Draft(0, "capture"))
    home.progress()
    return home


@pytest.mark.parametrize("name", ["student", "settings", "progress", "sent-letters"])
def test_a_file_in_a_newer_format_is_left_alone(tmp_path, name):
    file = tmp_path / f"{name}.json"
    file.write_text(NEWER, encoding="utf-8")
    home = write_every_file(tmp_path)
    assert file.read_text(encoding="utf-8") == NEWER
    assert not list(tmp_path.glob("*corrupt*"))
    assert home.progress().tried("last-word")
    assert home.settings["theme"] == "contrast"
    warning = f"{name}.json is in a newer format: upgrade Strategikon to use it."
    assert home.warning == warning


@pytest.mark.parametrize("name", ["student", "settings", "sent-letters"])
def test_unknown_keys_survive_saving(tmp_path, name):
    file = tmp_path / f"{name}.json"
    file.write_text(json.dumps(UNKNOWN), encoding="utf-8")
    assert write_every_file(tmp_path).warning == ""
    assert json.loads(file.read_bytes()).items() > UNKNOWN.items()


def test_unknown_keys_of_a_sent_letter_survive_saving(tmp_path):
    file, entry = tmp_path / "sent-letters.json", {"line": "INBOX-1", "friend": "Alan"}
    file.write_text(json.dumps({"letters": [entry]}), encoding="utf-8")
    assert write_every_file(tmp_path).sent.get("INBOX-2") == TRUTH
    assert json.loads(file.read_bytes())["letters"][0] == entry


def test_indentation_does_not_push_the_settings_over_their_size_limit(tmp_path):
    (tmp_path / "settings.json").write_text(json.dumps({"history": [0] * 20_000}), encoding="utf-8")
    write_every_file(tmp_path)
    assert Home(tmp_path).settings == {"theme": "contrast"}


@pytest.mark.parametrize(("command", "code"), [("whoami", 0), ("whoami alan", 2), ("export", 2)])
def test_commands_say_why_the_student_is_unknown(tmp_path, monkeypatch, capsys, command, code):
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path))
    (tmp_path / "student.json").write_text(NEWER, encoding="utf-8")
    assert run(command.split()) == code
    assert "student.json is in a newer format" in capsys.readouterr().err


@pytest.mark.parametrize("name", ["level.toml", "pack.toml"])
def test_a_newer_level_or_pack_gets_a_single_error(tmp_path, capsys, name):
    (tmp_path / name).write_text('format = 99\nweather = "fog"\n', encoding="utf-8")
    assert run(["check", str(tmp_path / name), "--json"]) == 2
    assert "newer format: upgrade Strategikon" in json.loads(capsys.readouterr().out)["message"]
