"""How fast the board of a typed protocol answers a key: in a failing run, live, and in an attack."""

from collections.abc import Iterator, Sequence

from benchmarks.report import Figure
from benchmarks.terminal import Terminal
from levels.format.campaign import shipped
from levels.format.page.page import page_of

_WRONG = {"nine-towns": "# One acknowledgement", "five-scribes": "# Raft that commits an entry of an earlier"}
"""How one of the level's own wrong protocols begins."""
_PLAY = """
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.store.home import Home
import sys
from tui.cli.entry import main
texts = (each.text for each in page_of(shipped().level({level!r})).file.protocol)
Home.default().draft({level!r}).save(next(each for each in texts if each.startswith({start!r})))
sys.argv[1:] = "play", {level!r}
main()
"""
_F2, _F6, _LEFT, _RIGHT = b"\x1bOQ", b"\x1b[17~", b"\x1b[D", b"\x1b[C"
_ATTACKS = ("catching-up", "hung-vote", "forked-chain")
_ATTACK = """
import sys
from tui.cli.entry import main
from tui.app.screens.typed.attack.attack import AttackScreen
def next_move(screen):
    screen._play.go(screen.now, screen.page.target.solution[len(screen.now.decisions)])
AttackScreen.do_redo = next_move
sys.argv[1:] = "play", {level!r}
main()
"""
"""Here the redo key makes the next move of the page's own attack, which saves finding it in the menus."""
_LOOKING = [*[b"\x1b[B"] * 4, b"t", b"[", b"]", b"w", b"\r", b"q", b"\x1b[H"]
"""Down to the queue, through the chart, into two answers, and home."""


def figures() -> Iterator[Figure]:
    yield from _runs()
    yield from _attacks()


def _attacks() -> Iterator[Figure]:
    for level in _ATTACKS:
        target = page_of(shipped().level(level)).target
        assert target is not None
        count = len(target.solution)
        for size in ((80, 24), (120, 36)):
            where = f"{level}, {size[0]}x{size[1]}"
            with Terminal(["-c", _ATTACK.format(level=level)], size=size) as terminal:
                terminal.shows("Your goal")
                terminal.rest()
                terminal.press(b"\r", quiet=1)
                moves = [*[b"U"] * count, *[b"u"] * count, *[b"U"] * (count - 1)]
                yield _keys(terminal, f"moves of an attack, {where}", moves)
                yield _keys(terminal, f"reading an attack, {where}", _LOOKING * 3)


def _runs() -> Iterator[Figure]:
    for level, start in _WRONG.items():
        for size in ((80, 24), (120, 36)):
            where = f"{level}, {size[0]}x{size[1]}"
            with Terminal(["-c", _PLAY.format(level=level, start=start)], size=size) as terminal:
                terminal.shows("Language")
                terminal.rest()
                terminal.press(b"\r", quiet=1)
                terminal.send(_F2)
                terminal.shows("why?", within=120)
                terminal.rest()
                yield _keys(terminal, f"a failing run, {where}", [*[_LEFT] * 25, b"S", b"t", *[_RIGHT] * 25])
                terminal.press(b"q", quiet=1)
                terminal.send(_F6)
                terminal.shows("your protocol, live", within=120)
                for key in b"w......." * 10 if level == "five-scribes" else b"." * 20:
                    terminal.press(bytes([key]))
                yield _keys(terminal, f"live, {where}", [bytes([key]) for key in b"..p..h..x..x..[]" * 3])


def _keys(terminal: Terminal, where: str, keys: Sequence[bytes]) -> Figure:
    times = sorted(terminal.press(key).took for key in keys)
    note = f"the median is {times[len(times) // 2]:.0f} ms, and the slowest {times[-1]:.0f}"
    return Figure(f"nine in ten keys, {where}", times[len(times) * 9 // 10], 50, "ms", note)
