"""Lets the tests of one run reuse the verdicts on protocols, whichever worker has searched for them.

For cards, the key is all that the search reads, so equal nights of different levels share their verdicts too.
"""

import ast
import json
import os
from collections.abc import Mapping, Set
from dataclasses import fields, is_dataclass
from functools import lru_cache
from hashlib import sha256

from engine.checker.search.verdict_data import from_data, to_data
from engine.checker.search.verdicts import verdict
from tests.shared_replies import save


def shared_verdict(folder, setups, orders, limits):
    """`verdict`, from a file in `folder` if any test has asked for it before."""
    file = folder / _digest((*map(_setup_digest, setups), orders, limits.states))
    if file.exists() and (saved := from_data(json.loads(file.read_bytes()), setups, orders)):
        return saved
    found = verdict(setups, orders, limits)
    if found.holds is not None and not limits.stopped:
        save(file, json.dumps(to_data(found, setups)))
    return found


class SharedRulings(dict):
    """The cache of verdicts on blank pages. A test that changes the enemy must set a cache of its own."""

    def __init__(self, folder, trusts_forks=False):
        super().__init__()
        self._folder, self._process, self._trusts_forks = folder, os.getpid(), trusts_forks

    def get(self, key):
        if key not in self and (file := self._folder / _digest(key)).exists():
            super().__setitem__(key, json.loads(file.read_bytes()))
        return super().get(key)

    def __setitem__(self, key, verdict):
        super().__setitem__(key, verdict)
        if self._trusts_forks or os.getpid() == self._process:  # A forked worker may have been patched to fail.
            save(self._folder / _digest(key), json.dumps(verdict))


def _digest(value):
    return sha256(repr(_content(value)).encode()).hexdigest()


_setup_digest = lru_cache(_digest)


def _content(value):
    """A value as nested lists, without memory addresses or the order of its sets."""
    if is_dataclass(value):
        return [_content(getattr(value, each.name)) for each in fields(value)]
    match value:
        case ast.AST():
            return ast.dump(value)
        case Mapping():
            return ["dict", *map(_content, value.items())]
        case Set():
            return ["set", *sorted(map(_content, value), key=repr)]
        case tuple() | list():
            return ["list", *map(_content, value)]
    assert isinstance(value, str | int | None), value
    return value
