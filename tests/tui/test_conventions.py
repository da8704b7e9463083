"""Line editing and environment variables work as in other terminal programs."""

import re

import pytest

from tests.soak import soak
from tests.tui.pseudo_terminal import PseudoTerminal

pytest.importorskip("termios", reason="Windows has no pseudo terminals")

LEFT, UP = b"\x1b[D", b"\x1b[A"


@pytest.mark.soak
def test_plain_mode_has_line_editing_and_history(tmp_path):
    pytest.importorskip("readline", reason="this Python was built without it")
    with PseudoTerminal(tmp_path, "play", "last-word", "--plain") as terminal:
        terminal.shows("> ")
        terminal.press(b"qut\r")
        terminal.shows("> ")
        terminal.press(UP + LEFT + b"i\r")
        assert terminal.ends() == 0


@pytest.mark.soak
def test_plain_mode_wraps_at_columns_and_uses_ascii_in_the_c_locale(tmp_path):
    with PseudoTerminal(
        tmp_path, "play", "one-last-letter", "--plain", COLUMNS="40", TERM="dumb", LANG="C"
    ) as terminal:
        terminal.shows("> ")
        assert 30 < max(map(len, terminal.written.decode().splitlines())) <= 40
        assert terminal.written.isascii()


@pytest.mark.soak
@pytest.mark.parametrize(("value", "coloured"), [soak("", True), ("0", False)])
def test_no_color_applies_unless_empty(tmp_path, value, coloured):
    with PseudoTerminal(tmp_path, NO_COLOR=value, COLORTERM="truecolor") as terminal:
        terminal.shows("quit")
        colours = re.findall(rb"38;2;(\d+);(\d+);(\d+)", terminal.written)
        assert any(len(set(channels)) > 1 for channels in colours) is coloured
