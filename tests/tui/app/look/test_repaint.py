"""Shortened frames leave the terminal looking the same as Textual's own."""

import random
import re
from collections import defaultdict

import pytest
from rich.ansi import AnsiDecoder
from rich.cells import cell_len
from rich.console import Console
from rich.segment import Segment
from rich.style import Style
from textual._compositor import ChopsUpdate, LayoutUpdate
from textual.app import App
from textual.geometry import Region
from textual.strip import Strip

from tui.app.look.repaint import Repaint

CONSOLE = Console(color_system="truecolor")
RED, BLUE = Style.parse("#ff0000 on #000000"), Style.parse("#0000ff on #000000")


class Terminal:
    """The visible cells after some output, with styles as Rich's decoder reads them."""

    def __init__(self):
        self.cells = {}
        self._decoder = AnsiDecoder()

    def write(self, frame):
        for row, column, output in re.findall(r"(\d+);(\d+)H(.*?)(?:\x1b\[(?=\d+;\d+H)|$)", frame, re.S):
            x = int(column)
            for text, style, _ in self._decoder.decode_line(output.rstrip("\n")).render(CONSOLE):
                for character in text:
                    for half in range(cell_len(character)):
                        self.cells[int(row), x] = half, _look(character, style or Style())
                        x += 1
        assert _look("x", self._decoder.style) == _look("x", Style())


def _look(character, style):
    ink, ground = (None if not each or each.is_default else each for each in (style.color, style.bgcolor))
    if character == " " and not (style.underline or style.reverse):
        return ground
    return character, ink, ground, style.bold, style.dim, style.underline, style.reverse


def line(*runs, x=0):
    """An update of part of the first line."""
    strip = Strip([Segment(*run) for run in runs])
    end = x + strip.cell_length
    return ChopsUpdate([{x: strip}], [(0, x, end)], [[end]])


def written(*updates):
    painted = defaultdict(dict)
    return [Repaint(update, painted).render_segments(CONSOLE) for update in updates]


def test_only_the_changed_part_of_a_style_is_sent():
    [frame] = written(line(("a", RED), ("  ", BLUE), ("b", RED), ("c", BLUE)))
    assert frame == "\x1b[1;1H\x1b[38;2;255;0;0;48;2;0;0;0ma  b\x1b[38;2;0;0;255mc\x1b[0m"


def test_only_changed_runs_are_repainted():
    before, after = (line(("城 says ", RED), (order,), (" to Anna", RED)) for order in ("yes", "no!"))
    assert written(before, after, after)[1:] == ["\x1b[1;9Hno!", ""]


def test_a_full_frame_is_written_whole():
    frame = LayoutUpdate([[Strip([Segment("Anna")])]], Region(0, 0, 4, 1))
    assert written(frame, frame) == ["\x1b[1;1HAnna"] * 2


def test_a_link_is_kept_and_can_be_painted_over():
    text, link = line(("Anna",)), line(("Bert", Style(link="https://example.org")))
    assert written(text, link, text)[1:] == [link.render_segments(CONSOLE), "\x1b[1;1HAnna"]


def test_random_frames_look_the_same():
    pick = random.Random(1).choice
    texts = ("a", "b", " ", "   ", "a b", "城")
    attributes = ("", "", "bold", "dim", "bold underline", "reverse")
    colours = ("default", "red", "bright_blue", "color(38)", "#300102")
    styles = [None, *(Style.parse(f"{pick(attributes)} {pick(colours)} on {pick(colours)}") for _ in range(12))]
    lines = [line(*((pick(texts), pick(styles)) for _ in range(4)), x=pick(range(8))) for _ in range(60)]
    updates = [pick(lines[start : start + 3]) for start in range(60) for _ in range(4)]
    original, short = Terminal(), Terminal()
    for update, frame in zip(updates, written(*updates), strict=True):
        original.write(update.render_segments(CONSOLE))
        short.write(frame)
        assert short.cells == original.cells


@pytest.mark.soak
@pytest.mark.usefixtures("ordered_keys")
async def test_a_game_looks_the_same_in_less_than_half_the_bytes(small_app, monkeypatch):
    original, short, sizes = Terminal(), Terminal(), []

    def display(app, _screen, repaint):
        if repaint is not None:
            frames = [each.render_segments(app.console) for each in (repaint._update, repaint)]
            original.write(frames[0])
            short.write(frames[1])
            sizes.append([len(frame.encode()) for frame in frames])

    monkeypatch.setattr(App, "_display", display)
    async with small_app(start="lies").run_test(size=(80, 24)) as pilot:
        for key in ("enter", "down", "space", "up"):
            await pilot.press(key)
            await pilot.pause()
            assert short.cells == original.cells
    assert len(short.cells) == 80 * 24
    before, after = map(sum, zip(*sizes, strict=True))
    assert after < before / 2
