"""Runs the enemy's simulator in Web Workers, which end with the worker that runs Python."""

import asyncio
import re
from collections.abc import Callable
from functools import cache, partial
from itertools import count
from pathlib import Path
from typing import Any, Final

from engine.simulator.host import (
    SCRIPTS,
    Reply,
    SimulatorUnavailableError,
    simulator_bug,
    workers_for,
)
from tui.platform import jobs_block_input, pause_until

IMPORT: Final = re.compile(r'^((?:import|export) (?:[\w\s{},*$]+ from )?")(\.[^"]+)(?=";)', re.MULTILINE)
"""An import from a relative path, as `deno fmt` writes it."""
NO_JSPI: Final = (
    "The enemy cannot run in this browser, which lacks JavaScript Promise Integration (JSPI). "
    "Update the browser, use a recent Chrome or Edge, or install the game."
)
NO_WORKER: Final = (
    "The enemy's Web Worker could not start. Close other tabs and reload, or use another browser."
)


class BrowserHost:
    """The `Host` of the page. js/browser_host.js is the other end."""

    def __init__(self) -> None:
        self._numbers = count()
        self._workers: dict[int, tuple[Any, Any]] = {}
        """Each live `Worker`, with the proxy of its listener."""
        self._replies: list[Reply] = []
        self._has_reply = asyncio.Event()

    def capacity(self) -> int:
        from js import navigator

        gibibytes = getattr(navigator, "deviceMemory", 8)  # Few browsers tell.
        return workers_for(getattr(navigator, "hardwareConcurrency", 1), int(gibibytes * 2**30))

    def start(self) -> int:
        import js
        from pyodide.ffi import JsException, create_proxy

        # Without JSPI, Python could wait for a worker only in shared memory, which needs special headers.
        if jobs_block_input():
            raise SimulatorUnavailableError(NO_JSPI)
        try:
            worker = js.Worker.new(_url_of("browser_host.js"), type="module", name=_url_of("worker.js"))
        except (AttributeError, JsException) as error:
            raise SimulatorUnavailableError(NO_WORKER) from error
        number = next(self._numbers)
        worker.onmessage = worker.onerror = listener = create_proxy(partial(self._on_event, number))
        self._workers[number] = worker, listener
        return number

    def send(self, worker: int, message: str) -> None:
        if worker in self._workers:  # Otherwise the next `receive` says why it has ended.
            self._workers[worker][0].postMessage(message)

    def receive(self, seconds: float) -> list[Reply]:
        if seconds and not self._replies:
            self._has_reply.clear()
            pause_until(self._has_reply, seconds)
        replies, self._replies = self._replies, []
        return replies

    def close(self) -> None:
        for number in list(self._workers):
            self._end(number)
        self._replies.clear()

    def _on_event(self, number: int, event: Any) -> None:
        if event.type == "error":
            event.preventDefault()  # Or the page would take it for a crash of the game.
            reply = (
                simulator_bug(event.message)
                if hasattr(event, "message")
                else SimulatorUnavailableError(NO_WORKER)
            )
        else:
            reply = simulator_bug(event.data.error) if hasattr(event.data, "error") else event.data.reply
        if isinstance(reply, SimulatorUnavailableError):
            self._end(number)
        self._replies.append((number, reply))
        self._has_reply.set()

    def _end(self, number: int) -> None:
        worker, listener = self._workers.pop(number)
        worker.onmessage = worker.onerror = None
        worker.terminate()
        listener.destroy()


def link(entry: Path, publish: Callable[[str], str]) -> str:
    """Publish a module and all that it imports, and return its URL. `publish` gives a text its URL.

    The page's policy allows only blobs as workers, and a server may send files with a MIME type that modules
    must not have. A blob has no folder, so each relative import becomes a URL, and there can be no cycle.
    """
    urls: dict[Path, str] = {}

    def url_of(file: Path, importers: tuple[Path, ...]) -> str:
        if file in importers:
            raise simulator_bug(f"An import cycle: {' -> '.join(each.name for each in (*importers, file))}")
        if file not in urls:
            text = IMPORT.sub(
                lambda found: found[1] + url_of((file.parent / found[2]).resolve(), (*importers, file)),
                file.read_text("utf-8"),
            )
            urls[file] = publish(f"{text}\n//# sourceURL={file.name}")
        return urls[file]

    return url_of(entry.resolve(), ())


@cache
def _url_of(script: str) -> str:
    from js import URL, Array, Blob

    return link(
        SCRIPTS / script, lambda text: URL.createObjectURL(Blob.new(Array.of(text), type="text/javascript"))
    )
