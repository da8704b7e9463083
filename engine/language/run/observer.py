"""Lets a caller see which blocks a search runs, and on what."""

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any, Final

from engine.language.setup import Setup

Observer = Callable[[Setup, int, tuple[Any, ...], str, Mapping[str, Any]], None]
"""Takes a machine's setup, and the arguments of its `run_block`."""

OBSERVER: Final = ContextVar[Observer | None]("observer", default=None)


@contextmanager
def observing(observer: Observer) -> Iterator[None]:
    """Report every block that a machine of cards runs in this context."""
    token = OBSERVER.set(observer)
    try:
        yield
    finally:
        OBSERVER.reset(token)
