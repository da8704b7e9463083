"""The status line of slow commands."""

import sys
from io import StringIO

import pytest

from tests.tui.pseudo_terminal import PseudoTerminal
from tui.cli import progress
from tui.cli.parser import commands

pytestmark = pytest.mark.slow

on_unix = pytest.mark.skipif(sys.platform == "win32", reason="needs a pseudo-terminal")

SLOW_COMMAND = """
import os
from tui.cli import progress
from tui.cli.parser import commands

progress.DELAY_SECONDS = 0
signal.signal(signal.SIGINT, signal.default_int_handler)  # A shell's background jobs ignore it.

@commands.command()
@progress.with_status("Starting...")
def slow():
    os.read(0, 1)
    for stream in progress.counted([sys.stdout, sys.stderr], "streams with a long name"):
        os.read(0, 1)
        print("done", file=stream)
"""
NEXT = b"\x04"
"""Ends a read without an echo."""


def lines_left(terminal):
    """What remains visible, once each carriage return has let later text overwrite its line."""
    lines = []
    for written in terminal.written.decode().split("\n"):
        line = ""
        for part in written.split("\r"):
            line = part + line[len(part) :]
        lines.append(line.rstrip())
    return lines


@on_unix
def test_the_line_counts_fits_the_terminal_and_leaves_only_the_output(tmp_path):
    with PseudoTerminal(tmp_path, "slow", size=(40, 24), before=SLOW_COMMAND) as terminal:
        for text in ("Starting...", "[....................] 0 of 2", "[##########..........] 1 of 2"):
            terminal.shows(text)
            terminal.press(NEXT)
        assert terminal.ends() == 0
    assert lines_left(terminal) == ["done", "done", ""]
    assert max(map(len, terminal.written.split(b"\r"))) == 39


@on_unix
def test_an_interrupt_erases_the_line(tmp_path):
    with PseudoTerminal(tmp_path, "slow", before=SLOW_COMMAND) as terminal:
        terminal.shows("Starting...")
        terminal.signal("SIGINT")
        terminal.press(NEXT)  # A signal that comes just before the read is handled only after it.
        assert terminal.ends() == 130
    assert not any(lines_left(terminal))


@on_unix
def test_output_into_a_pipe_erases_the_line_at_once(tmp_path):
    before = f"{SLOW_COMMAND}\nsys.stdout = open(os.pipe()[1], 'w')"
    with PseudoTerminal(tmp_path, "slow", before=before) as terminal:
        for text in ("Starting...", "0 of 2", " " * 79):
            terminal.shows(text)
            terminal.press(NEXT)
        assert terminal.ends() == 0
    assert b"1 of 2" not in terminal.written


def test_without_a_terminal_there_is_no_line():
    out, err = sys.stdout, StringIO()
    with progress.status("Starting...", err):
        assert list(progress.counted("ab", "letters")) == ["a", "b"]
        assert sys.stdout is out
    assert err.getvalue() == ""


def test_every_command_has_a_status_line_unless_it_is_instant_or_interactive():
    without = {name for name, each in commands.commands.items() if not hasattr(each.callback, "__wrapped__")}
    assert without == {"levels", "play", "exam", "today", "present", "host"}
