"""Saves a recorded run of a typed protocol as an animated SVG, which any browser plays."""

from io import StringIO
from itertools import count
from pathlib import Path
from typing import Final

from rich.console import Console
from rich.text import Text

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.typed.live import Film
from tui.app.look.theme import NIGHT, Ink, palette
from tui.capture.animated_svg import animated_svg
from tui.capture.svg import clean_svg
from tui.view.debugger.board.animation import shots
from tui.view.debugger.board.pins import Pins
from tui.view.draw.glyphs import UNICODE
from tui.view.draw.lines import InkLine, fill, wrap

WIDTH, HEIGHT = 80, 19
MAX_FRAMES: Final = 200


def animation_of(film: Film, limits: SearchLimits = DEFAULT_LIMITS, pins: Pins | None = None) -> str:
    """Returns "" if it is cancelled. Without motion, a browser shows the turning point, or else the end."""
    texts = ((film.title, "gold bold"), *((each, "muted") for each in film.subtitle.split("\n")))
    heading: list[InkLine] = [((part, style),) for text, style in texts for part in wrap(text, WIDTH - 2)]
    frames, chosen = [], shots(film, MAX_FRAMES, pins)
    for shot in chosen:
        if limits.stopped:
            return ""
        lines = [*heading, *shot.draw(WIDTH - 2, HEIGHT + film.clock.protocol.processes, UNICODE)]
        frames.append((_svg([((" ", "plain"), *line) for line in lines]), shot.seconds))
    return animated_svg(frames, still=[each.is_key for each in chosen].index(True))


def save(svg: str, folder: Path, stem: str) -> Path:
    """Write a new file, and never overwrite one. Raises `OSError`."""
    folder.mkdir(parents=True, exist_ok=True)
    names = (f"{stem}.svg" if number == 1 else f"{stem}-{number}.svg" for number in count(1))
    path = next(folder / name for name in names if not (folder / name).exists())
    with path.open("x", encoding="utf-8", newline="\n") as file:
        file.write(svg)
    return path


def _svg(lines: list[InkLine]) -> str:
    console = Console(file=StringIO(), width=WIDTH, record=True, force_terminal=True, color_system="truecolor")
    ink, colours = Ink(NIGHT), palette(NIGHT)
    for line in lines:
        console.print(Text.assemble(*((text, ink(style)) for text, style in fill(line, WIDTH))), no_wrap=True)
    return clean_svg(console.export_svg(title="Strategikon"), colours.ground, colours.muted)
