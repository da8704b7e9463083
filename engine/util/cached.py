"""Caching helpers that are safe to use from several threads.

Before Python 3.12 `functools.cached_property` shares one lock among all instances of a class. The oracle thread
can hold one property's lock and wait for another while the UI thread does the reverse, which deadlocks. Without
a lock, both threads may compute the value, and the last write wins.
"""

import functools
import sys
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, TypeVar

A = TypeVar("A")
B = TypeVar("B")

if TYPE_CHECKING or sys.version_info >= (3, 12):
    cached_property = functools.cached_property
else:

    class cached_property(functools.cached_property):
        """`functools.cached_property` without the lock."""

        def __get__(self, instance: Any, owner: type | None = None) -> Any:
            if instance is None:
                return self
            value = instance.__dict__[self.attrname] = self.func(instance)
            return value


def cache_by_identity(objects: int = 1) -> Callable[[Callable[[A], B]], Callable[[A], B]]:
    """Cache a function's results for its most recent arguments, compared by identity.

    After a key press, several panels query the same board, and hashing it would cost more than the query.
    """

    def decorate(function: Callable[[A], B]) -> Callable[[A], B]:
        last: tuple[tuple[A, B], ...] = ()

        @functools.wraps(function)
        def cached(argument: A) -> B:
            # `last` is replaced, never mutated, since another thread may be reading it.
            nonlocal last
            for known, answer in last:
                if known is argument:
                    return answer
            answer = function(argument)
            last = ((argument, answer), *last[: objects - 1])
            return answer

        return cached

    return decorate
