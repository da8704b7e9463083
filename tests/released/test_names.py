"""Everything that a program could import and call in a release still works."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from strategikon.released.advisor import Advisor
from tests.released.compare import complaints, refused
from tests.released.describe import members, names_in, writable_in
from tui.screens.generals.board_screen import BoardScreen
from tui.view.boards import as_text

HERE = Path(__file__).parent


def test_every_released_name_still_works() -> None:
    done = subprocess.run(
        [sys.executable, "-m", "tests.released.compare"],
        cwd=HERE.parents[1],
        capture_output=True,
        text=True,
        timeout=120,
        env={**os.environ, "PYTHONWARNINGS": ""},
        check=False,
    )
    assert done.stdout + done.stderr == ""


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_constants_handlers_and_writable_attributes_are_listed() -> None:
    assert "MAX_PANEL_LINES" in names_in(as_text)
    assert ("on_mount", "function", "self") in members(BoardScreen)
    assert writable_in(Advisor) == ["listened", "listening", "used"]


@pytest.mark.parametrize(
    ("line", "complaint"),
    [
        ("asyncio\tsleep\tfunction\tdelay", "asyncio sleep: was a function, is a coroutine"),
        ("queue\tEmpty\tsubclass\tqueue:Full", "queue Empty: is no longer a subclass of queue:Full"),
        ("queue\tLIMIT\tvalue\t", "queue LIMIT: module 'queue' has no attribute 'LIMIT'"),
        ("threading\tThread\twritable\tname ident", "threading Thread: cannot assign to ident"),
        ("levels.session.stars\tScore\twritable\thints", "levels.session.stars Score: cannot assign to hints"),
    ],
)
def test_a_change_of_kind_is_reported(line: str, complaint: str) -> None:
    assert list(complaints([line.split("\t")])) == [complaint]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("level, home=0", "level, home=0, *, student=0"),
        ("level, *, home", "level, home=0"),
        ("level, /", "stage"),
        ("level, home=0", "*all, **named"),
        ("", "*, patience=0"),
    ],
)
def test_a_function_may_accept_more_arguments(old: str, new: str) -> None:
    assert not refused(old, new)


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("level, home", "home, level"),
        ("level", "stage"),
        ("level", "level, home"),
        ("level, home=0", "level, home"),
        ("level, home=0", "level, *, home=0"),
        ("level, home=0", "level, student=0, home=0"),
        ("level, home=0", "level"),
        ("*levels", "level=0"),
    ],
)
def test_a_function_may_not_drop_or_change_arguments(old: str, new: str) -> None:
    assert refused(old, new)
