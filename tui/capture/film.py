"""Saves a recorded run of a typed protocol as an animated SVG, which any browser plays."""

import re
from collections import defaultdict
from collections.abc import Sequence
from io import StringIO
from itertools import accumulate, count
from pathlib import Path
from typing import Final

from rich.console import Console
from rich.text import Text

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.typed.live import Film
from tui.app.look.theme import NIGHT, Ink, palette
from tui.view.draw.glyphs import UNICODE
from tui.view.draw.lines import InkLine, fill, wrap
from tui.view.results.animation import shots
from tui.view.typed.board.frame import Pins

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


# Combines screenshots into one SVG that loops through them, using only CSS.

_RULE = re.compile(r"\.(s-r\d+) \{ (.*?) \}\n")
_SHAPE = re.compile(r'<rect fill="[^>]* height="24.65"/>|<text class="(s-r\d+)"[^>]*>([^<]*)</text>')


def animated_svg(frames: Sequence[tuple[str, float]], still: int = 0) -> str:
    """One SVG from (screenshot, seconds) pairs. With reduced motion or without CSS, it shows frame `still`.

    Each shape is written once, in a group that is visible during the frames that have it.
    """
    styles: dict[str, str] = {}
    shapes: dict[str, list[int]] = defaultdict(list)
    for number, (svg, _) in enumerate(frames):
        # Every screenshot numbers its styles differently.
        names = {name: styles.setdefault(rule, f"c{len(styles)}") for name, rule in _RULE.findall(svg)}
        for found in _SHAPE.finditer(svg):
            if not found[1] or found[2].strip():
                shapes[found[0].replace(found[1], names[found[1]], 1) if found[1] else found[0]].append(number)
    groups: dict[tuple[bool, tuple[int, ...]], list[str]] = defaultdict(list)
    for shape, numbers in shapes.items():
        groups[shape.startswith("<text"), tuple(numbers)].append(shape)

    *starts, total = accumulate((seconds for _, seconds in frames), initial=0.0)
    css = [f".{name} {{ {rule} }}" for rule, name in styles.items()]
    css.append("@media (prefers-reduced-motion) { g { animation: none !important } }")
    body = []
    for id, ((_, shown), members) in enumerate(sorted(groups.items())):
        changes = [at for at in range(len(frames)) if not at or (at in shown) != (at - 1 in shown)]
        steps = " ".join(f"{starts[at] / total:.2%} {{ opacity: {int(at in shown)} }}" for at in changes)
        css.append(f"@keyframes k{id} {{ {steps} }}")
        style = f"animation: k{id} {total:g}s step-end infinite"
        body += [f'<g opacity="{int(still in shown)}" style="{style}">', *members, "</g>"]
    window = _SHAPE.sub("", _RULE.sub("", frames[0][0])).replace("</style>", "\n".join([*css, "</style>"]))
    window = re.sub(r'<g class="s-matrix"[^>]*>', lambda found: "\n".join([found[0], *body]), window)
    return re.sub(r"\n\s*\n", "\n", window)


# Makes the SVG that Rich and Textual export small and reproducible.

_CLEANUPS = tuple(
    (re.compile(pattern, re.DOTALL), replacement)
    for pattern, replacement in (
        # Every line contains a hash of the whole screen, so one changed word would change them all.
        (r"terminal-\d+", "s"),
        (r"\s*@font-face \{.*?\n    \}", ""),
        (r"Fira Code, monospace", "Fira Code, DejaVu Sans Mono, Menlo, Consolas, monospace"),
        # Make characters one cell wide even in viewers that ignore textLength.
        (r"font-size: 20px", "font-size: 19.825px"),
        # Clipping is unnecessary, because each text has an explicit length.
        (r'<clipPath id="s-line-.*?</clipPath>\s*', ""),
        (r' clip-path="url\(#s-line-\d+\)"', ""),
        (r' shape-rendering="crispEdges"', ""),
        (r"&#160;", " "),
        (r"^<svg ", '<svg xml:space="preserve" '),
        # In Chromium, text elements do not inherit white-space from their group.
        (r"\.s-matrix \{", ".s-matrix text { white-space: pre }\n    .s-matrix {\n        white-space: pre;"),
        (r"<g class=\"s-matrix\">\n", '<g class="s-matrix" shape-rendering="crispEdges">\n'),
        (r"(?<=>)(<(?:rect|text) )", r"\n\1"),
        (r"\n[ \n]*(?=\n)", ""),
    )
)

_RECT = re.compile(r'<rect fill="([^"]+)" x="([^"]+)" y="([^"]+)" width="([^"]+)" height="24.65"/>\n')
_RECTS = re.compile(f"(?:{_RECT.pattern.replace('([', '(?:[')})+")


def clean_svg(svg: str, ground: str, title: str) -> str:
    """Clean up one of Textual's SVGs: remove unstable ids, web fonts and redundant markup.

    `ground` and `title` are the colours of the window frame and its title.
    """
    for pattern, replacement in _CLEANUPS:
        svg = pattern.sub(replacement, svg)
    svg = svg.replace('fill="#292929"', f'fill="{ground}"', 1)
    svg = svg.replace('class="s-title" fill="#c5c8c6"', f'class="s-title" fill="{title}"', 1)
    return _RECTS.sub(_merge_rects, svg).rstrip() + "\n"


def _merge_rects(found: re.Match[str]) -> str:
    lines: list[str] = []
    before, begin, end = ("", ""), 0.0, 0.0
    for colour, x, y, width in _RECT.findall(found.group()):
        look = (colour, y)
        if lines and look == before and abs(float(x) - end) < 0.05:
            lines.pop()
        else:
            before, begin = look, float(x)
        end = float(x) + float(width)
        lines.append(
            f'<rect fill="{colour}" x="{begin:g}" y="{y}" width="{round(end - begin, 2):g}" height="24.65"/>'
        )
    return "\n".join(lines) + "\n"
