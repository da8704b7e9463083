"""Output files have the right format and overwrite only earlier output."""

import json
from io import BytesIO, TextIOWrapper

import pytest

from levels.format import campaign
from levels.game.session import LevelSession
from levels.store.outputs import Outputs
from tests.tui.recording_helpers import lost
from tui.capture.screenshots import draw_play
from tui.cli.entry import run


@pytest.mark.soak
@pytest.mark.usefixtures("unpainted")
def test_frames_of_a_longer_replay_are_removed(tmp_path):
    session = LevelSession(campaign.shipped().level("the-order"))
    outputs = Outputs(print)
    (tmp_path / "logo.svg").write_bytes(b"<svg/>")
    assert draw_play(iter([session, session]), tmp_path, outputs) == 2
    assert draw_play(iter([session]), tmp_path, outputs) == 1
    assert sorted(file.name for file in tmp_path.glob("*.svg")) == ["001.svg", "logo.svg"]


def test_frames_do_not_overwrite_other_images(tmp_path, capsys):
    slide = tmp_path / "002.svg"
    slide.write_bytes(b"<svg/>")
    assert run(["replay", str(lost(tmp_path)), "--svg", str(tmp_path)]) == 2
    assert "002.svg: is not a frame of a replay; choose another folder" in capsys.readouterr().err
    assert [file.read_bytes() for file in tmp_path.glob("*.svg")] == [b"<svg/>"]


def test_a_recording_does_not_overwrite_a_transcript(tmp_path, capsys):
    transcript = lost(tmp_path)
    before = transcript.read_bytes()
    assert run(["replay", "--cast", str(transcript), str(transcript)]) == 2
    assert "is not a recording" in capsys.readouterr().err
    assert transcript.read_bytes() == before


@pytest.mark.parametrize("encoding", ["ascii", "latin-1"])
@pytest.mark.parametrize("flag", ["--json", "--format json", "--format=json"])
def test_json_is_utf8_in_every_locale(monkeypatch, encoding, flag):
    output = BytesIO()
    monkeypatch.setattr("sys.stdout", TextIOWrapper(output, encoding))
    assert run(["check", "Zoë.toml", *flag.split()]) == 2
    assert json.loads(output.getvalue().decode("utf-8"))["file"] == "Zoë.toml"
