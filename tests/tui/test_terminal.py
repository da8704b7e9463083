"""Unusual, slow or closed terminals: the game either continues, or restores the terminal and exits."""

import os
import random
import signal
from threading import Thread
from time import sleep

import pytest
from textual import events
from textual.geometry import Size

from levels.format import campaign as packs
from levels.store.home import Home
from tests.tui.pseudo_terminal import PseudoTerminal
from tui.app.input.terminal import set_escape_delay
from tui.app.main import StrategikonApp
from tui.app.screens.base import GameScreen

pytest.importorskip("termios", reason="Windows has no pseudo terminals, and another driver")

from tests.soak import soak
from tui.app.input.driver import Output, TerminalParser

pytestmark = pytest.mark.slow

READY = "quit"
"""In the last line of the campaign screen."""


@pytest.mark.soak
def test_terminal_without_a_size_defaults_to_80x24(tmp_path):
    with PseudoTerminal(tmp_path, size=(0, 0), COLUMNS="200", LINES="50") as terminal:
        terminal.shows(READY)
        terminal.draws_line(24)
        terminal.press(b"")
        terminal.resize(100, 30)
        terminal.draws_line(30)
        terminal.press(b"q")
        assert terminal.ends() == 0


ODD = (
    b"\xff\xc3",  # not UTF-8
    b"\x1b[97;1:3u\x1b[1;1:3A\x1b[113;5:3u",  # keys released
    b"\x1b[48;24;80;0;0t\x1b[<35;5;5M\x1b[48;0;0;0;0t\x1b[<35;5;5M",  # no size in pixels, then none at all
    b"\x1b[99999999999;1u\x1b[1:2:3;4:5:6;7:8u",
)


@pytest.mark.soak
def test_terminal_input_never_crashes_the_game_and_stderr_stays_clean(tmp_path):
    with open(tmp_path / "errors", "w+b") as errors, PseudoTerminal(tmp_path, errors=errors) as terminal:
        terminal.shows(READY)
        for odd in ODD:
            terminal.press(odd)
        terminal.press(b"?")
        terminal.shows("esc")
        terminal.press(b"\x1b[27u")
        terminal.shows(READY)
        terminal.press(b"q")
        assert terminal.ends() == 0
        assert terminal.given_back()
        assert errors.read() == b""


@pytest.mark.parametrize("before", [soak(()), ("SIGSTOP", "SIGCONT")])
def test_signal_ends_the_game_and_restores_the_terminal(before, tmp_path):
    with PseudoTerminal(tmp_path) as terminal:
        terminal.shows(READY)
        assert not terminal.given_back()
        if before:
            terminal.press(b"")
            terminal.signal(*before)
            terminal.shows(READY)
        terminal.signal("SIGTERM")
        assert terminal.ends() == -signal.SIGTERM
        assert terminal.given_back()


WAITING = """
import os
game = os.fork()
if game:
    os._exit(os.waitstatus_to_exitcode(os.waitpid(game, 0)[1]))
"""
"""A program that starts the game and waits for it, as `make play` does."""


@pytest.mark.soak
@pytest.mark.parametrize("before", [soak(""), WAITING], ids=["alone", "started by another program"])
def test_campaign_is_fully_redrawn_after_ctrl_z(before, tmp_path):
    with PseudoTerminal(tmp_path, before=before) as terminal:
        terminal.shows(READY)
        terminal.press(b"\x1a")
        terminal.stops()
        terminal.press(b"")
        terminal.goes_on()
        for line in ("Many generals, one decision", "TWO ARMIES", "One last letter", READY):
            terminal.shows(line)
        terminal.press(b"q")
        assert terminal.ends() == 0


@pytest.mark.soak
def test_closed_terminal_ends_the_game_even_if_sighup_is_ignored(tmp_path):
    ignore = "import signal; signal.signal(signal.SIGHUP, signal.SIG_IGN)"
    with PseudoTerminal(tmp_path, before=ignore) as terminal:
        terminal.shows(READY)
        terminal.hang_up()
        assert terminal.ends() == 128 + signal.SIGHUP


@pytest.mark.soak
def test_over_ssh_a_key_may_arrive_in_two_parts(tmp_path):
    patient = "import tui.app.input.terminal; tui.app.input.terminal.SSH_ESCAPE_DELAY = '10000'"
    with PseudoTerminal(tmp_path, before=patient, SSH_TTY="/dev/pts/1") as terminal:
        terminal.shows(READY)
        terminal.press(b"\x1b")
        sleep(0.12)
        terminal.press(b"[B")
        terminal.shows("Caesar told you")  # The card of the second level.


def test_user_escdelay_is_preserved():
    environ = {"SSH_CONNECTION": "::1 1 ::1 22", "ESCDELAY": "20"}
    set_escape_delay(environ)
    assert environ["ESCDELAY"] == "20"
    local = {}
    set_escape_delay(local)
    assert local == {}


@pytest.mark.parametrize(
    ("sent", "keys"),
    [
        ("\x1b[97;1:3u", []),
        ("\x1b[97;1:1;97u", ["a"]),
        ("\x1b[97;1:2;97u", ["a"]),
        ("\x1b[97:65;2;65u", ["A"]),
        ("\x1b[1;1:1B", ["down"]),
        ("\x1b[1;5:2B", ["ctrl+down"]),
        ("\x1b[99999999999;1ua", ["a"]),
    ],
)
def test_extended_key_sequences_are_parsed(sent, keys):
    assert [event.key for event in TerminalParser().feed(sent)] == keys


@pytest.mark.parametrize(
    "answer",
    [
        "\x1b]11;rgb:1e1e/1e1e/2e2e\x07",
        "\x1b]11;rgb:1e1e/1e1e/2e2e\x1b\\",
        "\x1bP>|xterm(390)\x1b\\",
        "\x1b_Gi=31;OK\x1b\\",
        "\x1b[?62;22c",
        "\x1b[>1;10;0c",
        "\x1b[0n",
        "\x1b[?997;1n",
        "\x1b[?25u",
        "\x1b[8;24;80t",
    ],
)
def test_late_terminal_replies_are_not_treated_as_keys(answer):
    assert [event.key for event in TerminalParser().feed(f"a{answer}r")] == ["a", "r"]


@pytest.mark.parametrize(
    "answer", ["\x1b]11;rgb:1e1e/1e1e/2e2e\x1b\\", "\x1bP>|xterm(390)\x1b\\", "\x1b[?62;22c"]
)
def test_late_terminal_reply_may_arrive_in_two_parts(answer):
    for cut in range(1, len(answer)):
        parser = TerminalParser()
        events = [*parser.feed(f"a{answer[:cut]}"), *parser.tick(), *parser.feed(f"{answer[cut:]}r")]
        assert [event.key for event in events] == ["a", "r"]


def test_escape_timeout_applies_only_once(monkeypatch):
    now = 100.0
    monkeypatch.setattr("tui.app.input.driver.monotonic", lambda: now)
    parser = TerminalParser()
    assert [*parser.feed("\x1b"), *parser.tick()] == []
    now += 1
    assert [event.key for event in parser.tick()] == ["escape"]
    assert [event.key for event in parser.feed("\x1b[B")] == ["down"]


@pytest.mark.parametrize(
    ("reads", "pressed"),
    [
        (["\x1b\r"], ["escape", "enter"]),
        (["\x1b", " "], ["escape", "space"]),
        (["\x1b", "x"], ["escape", "x"]),
        (["\x1b", "\x1b[A"], ["escape", "up"]),
        (["\x1b", "[A"], ["up"]),
    ],
)
def test_escape_is_not_lost_if_another_key_follows_at_once(reads, pressed):
    parser = TerminalParser()
    assert [event.key for data in reads for event in parser.feed(data)] == pressed


def test_mouse_works_without_a_pixel_size():
    size, mouse = TerminalParser().feed("\x1b[48;24;80;0;0t\x1b[<35;7;5M")
    assert size.size == (80, 24)
    assert (mouse.x, mouse.y) == (6, 4)


def test_arbitrary_bytes_never_crash_the_parser():
    draw = random.Random(10)
    parts = [
        "\x1b",
        "\x1b[",
        "\x1b[<",
        "\x1b[200~",
        "\x1b[201~",
        "\x1b]11;",
        "\x1bO",
        *"0123456789;:?<>$uMmtRyABCDI~\x07\x00é\U0010ffff",
    ]
    parser = TerminalParser()
    for _ in range(500):
        for _event in parser.feed("".join(draw.choices(parts, k=12))):
            pass
    *_, last = parser.feed("\x1b[201~\x1b[B")
    assert last.key == "down"


def test_slow_terminal_gets_all_output_and_a_closed_one_raises_no_error():
    reader, writer = os.pipe()
    os.set_blocking(writer, False)
    output = Output(writer)
    text = "Ω" * 100_000
    thread = Thread(target=output.write, args=(text,))
    thread.start()
    got = b""
    while len(got) < 200_000:
        got += os.read(reader, 50_000)
    thread.join()
    assert got.decode() == text
    os.close(reader)
    output.write("more")
    output.write("more")
    output.end("last")
    os.close(writer)


async def test_rapid_resizes_do_not_cause_an_endless_layout_loop(tmp_path, monkeypatch):
    laid_out = []
    real = GameScreen._refresh_layout

    def lay_out(self, size=None, scroll=False):
        laid_out.append(size)
        # Without an end, not even the test could stop it.
        assert len(laid_out) < 100
        real(self, size, scroll)

    app = StrategikonApp(home=Home(tmp_path), pack=packs.shipped(), lesson=packs.FIRST_LESSON)
    async with app.run_test(size=(80, 24)) as pilot:
        await pilot.pause()
        monkeypatch.setattr(GameScreen, "_refresh_layout", lay_out)
        for size in (Size(80, 25), Size(80, 24), Size(90, 30), Size(80, 24)):
            app.screen.post_message(events.Resize(size, size))
            app.screen.call_later(lambda: None)
        await pilot.pause()
        assert app.screen.size == (80, 24)
