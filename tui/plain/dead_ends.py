"""Warns of an attack's dead ends in plain mode."""

import sys
from collections.abc import Callable, Sequence
from threading import Event, Thread
from typing import Final

from engine.checker.by_hand.position import Position
from levels.format.page.attack import Target
from levels.typed.attack.dead_ends import Lookout
from levels.typed.attack.hints import Attack
from tui.plain.console import Console, Ended

QUIT: Final = ("quit", "q", "leave")


class WatchfulPrompt:
    """Asks for a move. On a terminal, the search runs while the player thinks.

    A script gets each proof at once, but waits for the simulator only if it gives up.
    """

    def __init__(self, console: Console, target: Target) -> None:
        self._console, self._full, self._quick = console, Lookout(target), Lookout(target, simulates=False)
        self._warned_at: Position | None = None

    def ask(self, now: Position, known: Sequence[Attack]) -> str:
        """Like `Console.ask`."""
        if not self._full.needs_search(now, known):
            self._warned_at = None
            return self._console.ask()
        return self._ask_script(now, known) if self._console.scripted else self._ask_player(now, known)

    def _ask_script(self, now: Position, known: Sequence[Attack]) -> str:
        self._warn(self._quick, now, known, self._console.say)
        try:
            typed = self._console.ask()
        except Ended:
            typed = "quit"
        if typed.lower() in QUIT:
            self._warn(self._full, now, known, self._console.say)
        return typed

    def _ask_player(self, now: Position, known: Sequence[Attack]) -> str:
        answered = Event()
        Thread(target=self._warn, args=(self._full, now, known, self._interject, answered.is_set)).start()
        try:
            return self._console.ask()
        finally:
            answered.set()

    def _warn(
        self,
        lookout: Lookout,
        now: Position,
        known: Sequence[Attack],
        say: Callable[[str], None],
        is_cancelled: Callable[[], bool] = bool,
    ) -> None:
        found = [] if now is self._warned_at else list(lookout.warnings(now.decisions, known, is_cancelled))
        if found and not is_cancelled():
            self._warned_at = now
            say(f"{found[-1].finding} {found[-1].way_back('type undo')}")

    def _interject(self, text: str) -> None:
        """Print below the open prompt, and repeat it with what has been typed so far."""
        readline = sys.modules.get("readline")
        typed = readline.get_line_buffer() if readline else ""
        self._console._notify(f"\n{text}")
        # Until the first key, libedit still has the previous line.
        print(">", "" if typed.endswith("\n") else typed, end="", file=self._console._out, flush=True)
