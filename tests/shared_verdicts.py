"""Lets the tests of one run reuse the verdicts on protocols of cards, whichever worker has searched for them.

The key is all that the search reads, so equal nights of different versions of a level share their verdicts too.
"""

import ast
import json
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
