"""Finds the verdicts that other versions of the game have cached, so that an update costs no search.

They are only for showing a saved game again. New tries and marks never use them.
"""

from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any, Final, TypeVar

from levels.player_data.verdict_cache import VerdictCache, _digest, _read

Store = TypeVar("Store")

_ENGINE_0_6: Final = "12df006b5096286b510ecefb5be287ee3596ac28785644f7bc614a41686667f4"
"""The `engine_digest` of version 0.6.0, which hashed it with the key to name a file."""


def across_updates(store: Store) -> Store | VerdictCache:
    """The store, which falls back on other versions' verdicts if it is a player's cache."""
    return _CacheAcrossUpdates(store._folder) if isinstance(store, VerdictCache) else store


class _CacheAcrossUpdates(VerdictCache):
    def get(self, key: str) -> Any:
        return next(filter(None, map(_read, self._files(key))), None)

    def _files(self, key: str) -> Iterator[Path]:
        yield (own := self._file(key))
        with suppress(OSError):
            yield from sorted(self._folder.glob(f"{own.name.partition('-')[0]}-*.json"))
        yield self._folder / f"{_digest(f'{_ENGINE_0_6} {key}')}.json"
