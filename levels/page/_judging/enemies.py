"""Chooses the enemy that attacks a protocol, and reports its progress.

The usual enemy is the compiled one. The slower one, of version 0.5.0, judges the packs that were handed out
with it, and stands in when the player asks for it because Deno does not work.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:  # Exporting homework without pages does not load the checker.
    from engine.checker._simulator.attacker import EnemyKind
    from levels.format.page.page import Page

ON_PROGRESS: Final[ContextVar[Callable[[float], None] | None]] = ContextVar("on_progress", default=None)
_IS_SLOWER: Final = ContextVar("is_slower", default=False)


@contextmanager
def slower_enemy(is_wanted: bool = True) -> Iterator[None]:
    """Make the slower enemy judge every page within this block and thread, even from inside a move."""
    token = _IS_SLOWER.set(is_wanted)
    try:
        yield
    finally:
        _IS_SLOWER.reset(token)


def enemy_of(page: Page) -> EnemyKind:
    return "python" if _IS_SLOWER.get() or not page.release.has_compiled_enemy else page.enemy or "compiled"


def is_stand_in(enemy: EnemyKind, page: Page) -> bool:
    """Whether the slower enemy has judged in place of the page's own."""
    return enemy == "python" != page.enemy


@contextmanager
def reporting_progress(on_progress: Callable[[float], None]) -> Iterator[None]:
    """Report the usual enemy's progress, from 0 to 1, to a callback within this block and thread."""
    token = ON_PROGRESS.set(on_progress)
    try:
        yield
    finally:
        ON_PROGRESS.reset(token)


def slower_warning(page: Page) -> str:
    """What a win against the slower enemy is worth."""
    if page.enemy == "compiled":
        return (
            "This homework is graded by the usual enemy, which is stronger and may break your protocol. "
            "Before you submit, run it again where Deno works."
        )
    return "The usual enemy is stronger, and may still break your protocol."
