"""Adapts to the browser, which has no command line, and where background jobs share the only thread."""

import asyncio
import re
import sys
from collections.abc import Callable
from time import monotonic
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from textual.dom import DOMNode
    from textual.worker import Worker

IN_BROWSER = sys.platform == "emscripten"
SET_ID = "Click Student ID" if IN_BROWSER else "strategikon whoami ID"

_SUGGESTED_COMMAND = re.compile(r"^[^.:\n]+: strategikon [a-z].*$", re.MULTILINE)
_SLICE_SECONDS = 0.04
_PAUSE_SECONDS = 0.008
_one_job = asyncio.Lock()
"""A paused job may hold a thread lock. A second job that waited for it would block the only thread."""
_resumed_at = 0.0


def without_shell_commands(text: str) -> str:
    """In a browser, remove each line that only suggests a command, as in "Try it: strategikon exam"."""
    return _SUGGESTED_COMMAND.sub("", text) if IN_BROWSER else text


def run_job(owner: "DOMNode", work: Callable[[], object], **options: Any) -> "Worker[Any]":
    """Run `work` in a Textual worker with these options. Long jobs must call `yield_to_ui` often."""

    async def cooperatively() -> None:
        from tui.textual_internals import driver_of

        global _resumed_at
        # Tasks start eagerly, but the caller must finish first.
        await asyncio.sleep(0)
        async with _one_job:
            if (driver := driver_of(owner.app)) is not None:
                # This saves the game, in case the player has to end the job with the Stop button.
                driver.flush()
            _resumed_at = monotonic()
            work()

    return owner.run_worker(cooperatively if IN_BROWSER else work, thread=not IN_BROWSER, **options)


def jobs_block_input() -> bool:
    """Whether this is a browser without JavaScript Promise Integration, where only Stop can end a job."""
    if not IN_BROWSER:
        return False
    from pyodide.ffi import can_run_sync

    return not can_run_sync()


def pause_until(event: asyncio.Event, seconds: float) -> None:
    """In a browser, pause the current job until `event` is set, for at most `seconds`."""
    global _resumed_at
    from pyodide.ffi import run_sync

    timeout = asyncio.get_running_loop().call_later(seconds, event.set)
    run_sync(event.wait())
    timeout.cancel()
    _resumed_at = monotonic()


def yield_to_ui() -> None:
    """In a browser, pause the current job periodically, so that the game can draw and read keys."""
    global _resumed_at
    if IN_BROWSER and monotonic() - _resumed_at > _SLICE_SECONDS:
        from pyodide.ffi import run_sync

        if not jobs_block_input():
            run_sync(asyncio.sleep(_PAUSE_SECONDS))
        _resumed_at = monotonic()
