"""Starting the player's own editor."""

import os
import shlex
import signal
import sys

import pytest

from tui.external_editor import _command, edit_file

posix_only = pytest.mark.skipif(os.name == "nt", reason="needs shell scripts and signals")


@pytest.fixture(autouse=True)
def _no_editor(monkeypatch, tmp_path):
    monkeypatch.delenv("VISUAL", raising=False)
    monkeypatch.setenv("EDITOR", " ")
    monkeypatch.setenv("PATH", str(tmp_path))


@posix_only
def test_without_an_editor_the_first_installed_one_is_used(tmp_path):
    draft = tmp_path / "draft.txt"
    assert edit_file(draft) == f"No editor was found. Set EDITOR, or open {draft} yourself."
    (tmp_path / "vi").write_text('#!/bin/sh\necho vi > "$1"\n')
    (tmp_path / "vi").chmod(0o755)
    assert (edit_file(draft), draft.read_text()) == ("", "vi\n")


@posix_only
def test_ctrl_c_is_left_to_the_editor(tmp_path, monkeypatch):
    editor = "import os, signal; os.kill(os.getppid(), signal.SIGINT)"
    monkeypatch.setenv("EDITOR", shlex.join([sys.executable, "-c", editor]))
    received = []
    before = signal.signal(signal.SIGINT, lambda *_: received.append("SIGINT"))
    try:
        assert (edit_file(tmp_path / "draft.txt"), received) == ("", [])
        signal.raise_signal(signal.SIGINT)
        assert received == ["SIGINT"]
    finally:
        signal.signal(signal.SIGINT, before)


def test_on_windows_a_quoted_path_loses_its_quotes_and_keeps_its_backslashes():
    assert _command(r'"C:\My Tools\edit.exe" --wait', True) == [r"C:\My Tools\edit.exe", "--wait"]
