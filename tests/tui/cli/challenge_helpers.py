"""What `test_challenge.py` shares with other tests."""

from collections.abc import Callable
from pathlib import Path

import pytest

from tests.docs.pages import blocks
from tui.cli.entry import run

Cli = Callable[..., tuple[int, str, str]]
FORGETFUL, FIX = blocks("docs/protocols.md", "python")
SAY = FORGETFUL.partition("def decide")[0]
OM1 = SAY + FIX


@pytest.fixture
def cli(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Cli:
    monkeypatch.chdir(tmp_path)
    return lambda *arguments: (run(["challenge", *arguments]), *capsys.readouterr())


def save(source: str, name: str = "my_general.py", encoding: str = "utf-8") -> str:
    Path(name).write_bytes(source.encode(encoding))
    return name


def deciding(statement: str) -> str:
    """Save a general with `statement` on line 6."""
    return save(f"{SAY}def decide(me, order, heard, seen=[]):\n    {statement}\n")
