"""Lets a replay supply the result of a try, so that the move needs no search.

The result applies to that one move, and never enters a cache that other games share.
"""

from collections.abc import Hashable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any, NamedTuple


class KnownResult(NamedTuple):
    """The verdict on some orders, or the ruling on the text of a protocol."""

    subject: Hashable
    result: Any


_KNOWN: ContextVar[KnownResult | None] = ContextVar("known", default=None)


@contextmanager
def assuming(known: KnownResult | None) -> Iterator[None]:
    token = _KNOWN.set(known)
    try:
        yield
    finally:
        _KNOWN.reset(token)


def known_result(subject: Hashable) -> Any:
    """The result that this thread is `assuming` for these orders or this text; None if there is none."""
    known = _KNOWN.get()
    return known.result if known and known.subject == subject else None
