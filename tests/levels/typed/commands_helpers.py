"""What `test_commands.py` shares with other tests."""

from io import StringIO

import pytest

from tui.cli.entry import run


@pytest.fixture
def play(monkeypatch, capsys):
    def typing(level, *lines):
        capsys.readouterr()
        monkeypatch.setattr("sys.stdin", StringIO("\n".join([*lines, "quit", ""])))
        run(["play", level, "--plain"])
        return " ".join(capsys.readouterr().out.split())

    return typing
