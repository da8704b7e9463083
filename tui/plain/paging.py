"""Turns paging on. Without it, a `Console` prints everything at once, as programs that use it expect."""

from collections.abc import Iterator
from contextlib import contextmanager

from tui.plain.console import Console


@contextmanager
def paged(console: Console) -> Iterator[None]:
    """Print at most a screenful before each prompt, and the rest on request."""
    console._is_paged = True
    try:
        yield
        # A script is not asked, since the program that writes it may be waiting for this one to end.
        if not console.scripted and console._screenful()[1]:
            console.offer("end? > ")
    finally:
        console._print_held(is_last=True)
        console._is_paged = False
