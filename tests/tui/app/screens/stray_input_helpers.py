"""What `test_stray_input.py` shares with other tests."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

from textual import events

from tests.tui.app.screens.player import Player, keys, player
from tui.app.input.guard import AUTO_REPEAT, InputGuard


class Typist(Player):
    """A player with a fake clock. Handling an event takes a millisecond."""

    now = 0.0

    async def send(self, gap: float, *burst: events.Event) -> None:
        """After `gap` seconds, send events that arrive together."""
        for event in burst:
            event.time = self.now + gap
            self.app.post_message(event)
        self.now += gap + 0.001
        await self.heard()
        self.app.keyboard.note_screen()

    async def type(self, text: str, *gaps: float) -> None:
        """Send the keys once after each gap."""
        for gap in gaps or (5,):
            await self.send(gap, *(events.Key(name, name if len(name) == 1 else None) for name in keys(text)))
        # No repeat follows.
        self.now += AUTO_REPEAT
        self.app.call_later(self.app._handle_if_idle)
        await self.settled()


@asynccontextmanager
async def typist(home: Path, **given: Any) -> AsyncIterator[Typist]:
    async with player(home, **given) as somebody:
        await somebody.settled()
        timed, keyboard = Typist(somebody.app, somebody.pilot), somebody.app.keyboard
        keyboard.guard, keyboard.clock = InputGuard(), lambda: timed.now
        keyboard.note_screen()
        yield timed
