"""The game on a pseudo terminal, compared with the smallest possible Textual app."""

from collections.abc import Iterator
from pathlib import Path
from statistics import StatisticsError, median
from tempfile import TemporaryDirectory

from benchmarks.report import Figure
from benchmarks.terminal import Terminal, typical
from levels.format.upgrade.archived_levels import FOLDER
from tui.app.screens.campaign.banner import MOTTO

SMALLEST = """
from textual.app import App
from textual.widgets import Static
class Smallest(App):
    def compose(self):
        yield Static("Here we are")
Smallest().run()
"""
GAME = "from tui.cli.entry import main; main()"
"""The code that the installed command runs."""
TIMES = 15
PLAYS = 3_000
LEVEL = str(FOLDER / "another-round.45ddf7b21e04bb17.toml")
"""The level with the fullest board: eight generals and two rounds of notes."""
_FRAME, _IDLE = "animation frame, against a cursor move", "extra CPU time per idle second"
DOWN, UP, SPACE, ENTER = b"\x1b[B", b"\x1b[A", b" ", b"\r"


def figures() -> Iterator[Figure]:
    """Time to the first frame, time from key to repaint, bytes output per key press, memory, and CPU time."""
    try:
        yield from _measured()
    except (ImportError, OSError, TimeoutError) as error:
        for what, aim, unit in (
            ("first frame, campaign", 1.4, "times"),
            ("repaint of a draft, against a cursor move", 2, "times"),
            ("output per key press, play screen", 8, "KB"),
            ("memory, play screen", 2, "times"),
        ):
            yield Figure(what, None, aim, unit, " ".join(str(error).split())[:90])
    try:
        yield from _cpu_time()
    except (ImportError, OSError, StatisticsError) as error:
        for what, aim, unit in ((_FRAME, 1, "times"), (_IDLE, 0, "ms")):
            yield Figure(what, None, aim, unit, " ".join(str(error).split())[:90])


def _begin(terminal: Terminal) -> None:
    """Wait for the first board."""
    terminal.shows("enter")
    terminal.rest(1.5)


def _cpu_time() -> Iterator[Figure]:
    with Terminal(["-c", SMALLEST]) as terminal:
        terminal.shows("Here we are")
        least = terminal.idle()
    with Terminal(["-m", "tui.cli.entry", "play", LEVEL]) as terminal:
        _begin(terminal)
        move = median(sum(terminal.frames(key)) for key in (DOWN, UP) * 6)
    with Terminal(["-m", "tui.cli.entry", "play", "last-word"]) as terminal:
        _begin(terminal)
        costs = []
        for _ in range(3):
            # The first repaint includes the move, and the last one the result. Enter tries again.
            costs += terminal.frames(ENTER)[1:-1]
            terminal.rest(1.5)
            terminal.press(ENTER, quiet=1.5)
        frame = median(costs)
        idle = terminal.idle()
    yield Figure(_FRAME, frame / move, 1, "times", f"{frame:.1f} ms against {move:.1f} ms of CPU time")
    note = f"{idle:.2f} ms against {least:.2f} ms for a minimal app, which polls for input"
    yield Figure(_IDLE, max(0, round(idle - least)), 0, "ms", note)


def _measured() -> Iterator[Figure]:
    new, played, smallest = [], [], []
    with TemporaryDirectory(prefix="strategikon-bench-") as folder:
        _fill_history(Path(folder))
        # Alternate between the programs without pausing, so that a slowdown of the machine affects them all.
        for _ in range(TIMES):
            with Terminal(["-c", SMALLEST]) as terminal:
                smallest.append(terminal.shows("Here we are"))
            with Terminal(["-c", GAME]) as terminal:
                new.append(terminal.shows(MOTTO))
            with Terminal(["-c", GAME], home=folder) as terminal:
                played.append(terminal.shows(MOTTO))
    base = median(smallest)
    for what, times in (("campaign", new), (f"with {PLAYS:,} saved games", played)):
        note = f"{median(times) * 1000:.0f} ms against {base * 1000:.0f} ms for a minimal app"
        yield Figure(f"first frame, {what}", median(times) / base, 1.4, "times", note)

    with Terminal(["-c", SMALLEST]) as terminal:
        terminal.shows("Here we are")
        terminal.rest()
        least = terminal.memory()
    with Terminal(["-m", "tui.cli.entry", "play", LEVEL]) as terminal:
        _begin(terminal)
        # Down and back, so that every arrow moves the cursor, whatever the shape of the scene.
        moves = [terminal.press(key) for _ in range(12) for key in (DOWN, UP)]
        terminal.press(SPACE, quiet=1.5)
        turns = [terminal.press(key) for _ in range(9) for key in (SPACE, DOWN, SPACE, UP)][::2]
        memory = terminal.memory()
    move, turn = typical(moves), typical(turns)
    note = f"{turn.took:.1f} ms against {move.took:.1f} ms, among eight generals"
    yield Figure("repaint of a draft, against a cursor move", turn.took / move.took, 2, "times", note)
    most = max(move.written, turn.written) / 1024
    yield Figure("output per key press, worst case", most, 8, "KB")
    note = f"{memory:.0f} MB against {least:.0f} MB for a minimal app"
    yield Figure("memory, play screen", memory / least, 2, "times", note)


def _fill_history(folder: Path) -> None:
    """Fill a player's folder with saved games of all levels."""
    from levels.format.campaign import shipped
    from levels.store.home import Home
    from levels.store.transcript import Header, move_line

    home, ids = Home(folder), shipped().ids
    home.transcripts.mkdir()
    moves = [{"move": "dispatch"}] * 10 + [{"move": "end", "won": True, "stars": 2}]
    for number in range(PLAYS):
        header = Header(ids[number % len(ids)], "0" * 64, play=f"{number:032x}")
        file = home.transcripts / f"{header.level}-{number:04}.jsonl"
        file.write_text(header.line() + "".join(map(move_line, moves)), encoding="utf-8")
    home.progress()
