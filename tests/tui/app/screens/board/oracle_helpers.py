"""What `test_oracle.py` shares with other tests."""

from textual import events
from textual.keys import _character_to_key

from tests.tui.app.screens.player import Player, keys


async def quick(somebody: Player, text: str) -> None:
    """Presses keys and waits for the screen, not for the oracle."""
    for name in keys(text):
        key = name if len(name) > 1 or name.isalnum() else _character_to_key(name)
        somebody.app.post_message(events.Key(key, name if len(name) == 1 else None))
        for _ in range(4):
            await somebody.pilot._wait_for_screen()


async def until(somebody: Player, words: str) -> None:
    """Until the status line says these words."""
    for _ in range(200):
        if words in somebody.sentence:
            return
        await somebody.pilot.pause(0.005)
    raise AssertionError(f"{words!r} was not said, but {somebody.sentence!r}")
