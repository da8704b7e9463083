"""Lets the workers of one run reuse the simulator's replies to identical jobs.

Many tests win the same pages, and a win takes millions of steps. A reply depends only on the protocol and the
job, which `test_a_verdict_is_the_same_with_any_number_of_cores` checks without sharing.
"""

import os
from hashlib import sha256
from pathlib import Path
from tempfile import NamedTemporaryFile

from engine.simulator import deno_host

FOLDER = "SHARED_REPLIES"
"""The environment variable that names the folder of the replies. Without it, nothing is shared."""


class SharingChild(deno_host._Child):
    """A Deno process that gets only the jobs without a saved reply."""

    _greeting = None

    def _ask(self, message):
        if self._greeting is None or FOLDER not in os.environ:
            self._greeting = self._greeting or message
            return super()._ask(message)
        key = f"{deno_host.SCRIPTS}\n{self._greeting}\n{message}"
        file = Path(os.environ[FOLDER], sha256(key.encode()).hexdigest())
        if file.exists():
            return file.read_text(encoding="utf-8")
        if (reply := super()._ask(message)) is not None:
            save(file, reply)
        return reply


def save(file: Path, text: str) -> None:
    """Write a file atomically, since another worker may be reading it."""
    with NamedTemporaryFile("w", encoding="utf-8", dir=file.parent, delete=False) as unfinished:
        unfinished.write(text)
    Path(unfinished.name).replace(file)


def share_replies() -> None:
    """Also give a search one Deno process: other tests fill the other cores, and each process must warm up."""
    if FOLDER in os.environ:
        deno_host._Child = SharingChild
        deno_host.DenoHost.capacity = lambda host: 1
