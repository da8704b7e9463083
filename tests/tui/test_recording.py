"""`replay --cast` writes a recording that follows the asciicast v2 specification."""

import json
import re
from pathlib import Path

import pytest

from tests.tui.recording_helpers import lost
from tui.cli.entry import run

LINE = re.compile(r"\x1b\[(\d+);1H([^\x1b]*(?:\x1b\[[\d;]*m[^\x1b]*)*)")


@pytest.mark.soak
def test_a_recording_shows_every_step_and_is_always_the_same(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    play = lost(tmp_path)
    for name in ("one.cast", "two.cast"):
        assert run(["replay", str(play), "--cast", str(tmp_path / name)]) == 0
        assert capsys.readouterr().out.splitlines()[-1].endswith("10-second asciinema recording")
    raw = (tmp_path / "one.cast").read_bytes()
    assert raw == (tmp_path / "two.cast").read_bytes()
    assert b"ada" not in raw

    header, *events = (json.loads(line) for line in raw.decode("utf-8").splitlines())
    assert (header["version"], header["width"], header["height"]) == (2, 120, 36)
    times = [time for time, _, _ in events]
    assert times == sorted(set(times))
    assert [text for _, kind, text in events if kind == "m"][-1] == "Step 5 of 5: letter 2: let through. Lost."

    # A player that pauses at a marker has already drawn its step, and the terminal gets its cursor back.
    assert "".join(kind for _, kind, _ in events) == "om" * 5 + "o"
    assert events.pop()[2] == "\x1b[0m\x1b[36;1H\x1b[?25h"

    screen = [""] * header["height"]
    seen = []
    for _, kind, text in events:
        if kind == "o":
            for line, drawn in LINE.findall(text):
                screen[int(line) - 1] = re.sub(r"\x1b\[[\d;]*m", "", drawn)
            assert {len(line) for line in screen} == {header["width"]}
            seen.append("\n".join(screen))
    assert "› 1 the beginning" in seen[0]
    assert "It would win with letter 1: capture." in seen[0]
    assert "› 5 letter 2: let through" in seen[-1]


@pytest.mark.usefixtures("unpainted")
def test_write_errors_and_conflicting_options_are_reported(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    play = lost(tmp_path)
    assert run(["replay", str(play), "--cast", str(play / "x.cast")]) == 2
    assert len(capsys.readouterr().err.splitlines()) == 1
    assert run(["replay", str(play), "--watch", "--cast", "x.cast"]) == 2
    assert "cannot be combined with --json, --svg or --cast" in capsys.readouterr().err


@pytest.mark.soak
def test_no_color_does_not_change_the_files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    play = lost(tmp_path)

    def written(folder: Path) -> list[bytes]:
        assert run(["replay", str(play), "--svg", str(folder)]) == 0
        assert run(["replay", str(play), "--cast", str(folder / "game.cast")]) == 0
        return [file.read_bytes() for file in sorted(folder.iterdir())]

    expected = written(tmp_path / "one")
    monkeypatch.setenv("NO_COLOR", "1")
    assert written(tmp_path / "two") == expected
