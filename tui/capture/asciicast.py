"""Records games for the asciinema player, as reproducible asciicast v2 files.

The format: https://docs.asciinema.org/manual/asciicast/v2
"""

import asyncio
import errno
import json
from collections.abc import AsyncIterator, Callable, Sequence
from io import StringIO
from pathlib import Path

from rich.console import Console

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.game.moves import AskVerdictAt
from levels.game.recording import RecordedPlay
from levels.store.outputs import Outputs
from tui.app.screens.board.replay import AUTOPLAY_SECONDS, ReplayScreen
from tui.capture.screenshots import SIZE, Studio, studio
from tui.view.campaign.cards import chapter_name

CLEAR = "\x1b[?25l\x1b[2J"
"""Hides the cursor and clears the screen."""

_RESTORE = f"\x1b[0m\x1b[{SIZE[1]};1H\x1b[?25h"
"""Resets the colours, and shows the cursor again on the last line."""

_MARKER_DELAY = 0.125
"""Seconds from a step to its marker. Players must draw it before pausing, and asciinema 2 cannot pause at 0."""

GameLoader = Callable[[SearchLimits], RecordedPlay]


def _line(at: int, drawn: str) -> str:
    return f"\x1b[{at + 1};1H{drawn}"


async def _steps(play: RecordedPlay, capture: Studio) -> AsyncIterator[list[str]]:
    """Yield the screen at each step of a game, as lines with escape codes."""
    console = Console(file=StringIO(), force_terminal=True, color_system="truecolor", legacy_windows=False)
    if play.level is not None:
        play.update_position(chapter=chapter_name(capture.app.pack, play.level.id))
    # Compute all verdicts first, so that no frame depends on the oracle's speed.
    while (at := play.unrated) is not None:
        play.play(AskVerdictAt(at))
    play.goto(0)
    capture.app.replay(play)
    await capture.pilot.pause()
    for at in range(play.length):
        play.goto(at)
        screen = capture.app.screen
        assert isinstance(screen, ReplayScreen)
        screen.redraw()
        yield [strip.simplify().render(console) for strip in await capture.settled()]


async def _events(plays: Sequence[GameLoader]) -> list[tuple[float, str, str]]:
    """The recording's (seconds, kind, text) events. Each step gets a marker."""
    events: list[tuple[float, str, str]] = []
    before: list[str] = []
    now = 0.0
    async with studio() as capture:
        for make in plays:
            play = make(DEFAULT_LIMITS)
            async for lines in _steps(play, capture):
                changed = [_line(y, line) for y, line in enumerate(lines) if not before or line != before[y]]
                events.append((now, "o", ("" if before else CLEAR) + "".join(changed)))
                events.append((now + _MARKER_DELAY, "m", play.feedback))
                before, now = lines, now + AUTOPLAY_SECONDS
    # Show the last step for as long as the others.
    return [*events, (now, "o", _RESTORE)]


def _may_overwrite(file: Path) -> bool:
    """Whether a file is empty or starts with an asciicast header."""
    with file.open("rb") as stream:
        header = stream.readline(2**16)
    return not header or (header.startswith(b"{") and b'"version"' in header)


def record_plays(plays: Sequence[GameLoader], file: Path, outputs: Outputs) -> int:
    """Record the games that `plays` load, and return the length in seconds.

    Raises `OSError` if the file cannot be written, or exists and is not a recording.
    """
    if file.is_file() and not _may_overwrite(file):
        raise FileExistsError(errno.EEXIST, "exists and is not a recording; choose another name", str(file))
    events = asyncio.run(_events(plays))
    header = {
        "version": 2,
        "width": SIZE[0],
        "height": SIZE[1],
        "title": "Strategikon",
        "env": {"TERM": "xterm-256color"},
    }
    lines = [json.dumps(each, ensure_ascii=False) for each in (header, *events)]
    outputs.write(file, "".join(f"{line}\n" for line in lines).encode())
    return round(events[-1][0])
