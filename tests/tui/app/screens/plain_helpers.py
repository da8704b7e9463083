"""What `test_plain.py` shares with other tests."""

import gc
from contextlib import redirect_stderr, redirect_stdout
from io import StringIO
from pathlib import Path

import pytest

from tests.tui.keyboard_input import Typed
from tui.cli.entry import run


def typed(home: Path, *arguments: str, lines: str) -> str:
    """All that the game prints for these lines on its standard input, on a screen that holds it."""
    out, err = StringIO(), StringIO()
    with pytest.MonkeyPatch.context() as patch, redirect_stdout(out), redirect_stderr(err):
        patch.setenv("STRATEGIKON_HOME", str(home))
        patch.setenv("LINES", "9999")
        patch.setattr("sys.stdin", Typed(lines))
        code = run(["play", *arguments])
    # Release the lock on the saved game, as the end of the process would.
    gc.collect()
    assert (code, err.getvalue()) == (0, "")
    return out.getvalue()
