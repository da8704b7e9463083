"""Limits each step of grading on its own, so that one that hangs costs nothing else. See `workers`."""

from collections.abc import Iterator
from contextlib import contextmanager


class Interrupted(Exception):
    """A step exceeded a limit, or crashed. The message says which, and what the lecturer can do."""


class Guard:
    """This one has no limits. A worker process has its own."""

    @contextmanager
    def step(self, name: str, account: str) -> Iterator[None]:
        """Replay one attempt, or search one try. Raises `Interrupted` instead if it cannot be finished.

        Steps can be nested. The steps of one `account` also have a limit in common.
        """
        yield
