"""Recognises lists, tables and votes from the values that a variable takes."""

from collections.abc import Collection, Iterable
from enum import Enum, auto
from typing import Any, Final, NamedTuple

from engine.language.readable import has_seals, readable
from engine.language.seals import Seal
from engine.language.values import items_of

_MAX_COUNTED: Final = 12


class Shape(Enum):
    TEXT = auto()
    LIST = auto()
    """A sequence, whose entries line up by position."""
    TABLE = auto()
    """A dictionary or a set, whose entries line up by key."""
    VOTES = auto()


class Vote(NamedTuple):
    """One process's vote, as found in a variable.

    `says` has the simple values that come with it, without any signatures. `item` is the whole stored value.
    """

    voter: str
    says: tuple[Any, ...] = ()
    item: Any = None


Tallies = dict[tuple[Any, ...], list[Vote]]
"""The lists of votes in a variable, each under the path of dictionary keys that leads to it."""


def is_collection(value: Any) -> bool:
    return isinstance(value, tuple | frozenset | dict)


def _is_record(value: Any) -> bool:
    """Whether it is a dictionary whose keys look like the names of fields."""
    return isinstance(value, dict) and bool(value) and all(type(key) is str and key.islower() for key in value)


def tallies_of(value: Any, names: Collection[str]) -> Tallies | None:
    """Read a value as votes; None if it does not look like votes.

    It must be a collection with an item for each voter, or a dictionary of such collections.
    """
    if not is_collection(value):
        return {} if value is None else None
    if isinstance(value, dict):
        is_by_voter = all(
            key in names and not isinstance(item, frozenset | dict) for key, item in value.items()
        )
        if is_by_voter:
            return {(): [Vote(key, _plain(item), item) for key, item in value.items()]} if value else {}
        inner = {key: tallies_of(item, names) if is_collection(item) else None for key, item in value.items()}
        return _nested(inner)
    votes = [_vote(each, names) for each in items_of(value)]
    return None if None in votes else {(): list(filter(None, votes))}


def counted(value: Any) -> Tallies | None:
    """A small counter, or a dictionary of them, as that many numbered votes. None for any other value."""
    if isinstance(value, dict):
        return _nested({key: counted(item) for key, item in value.items()})
    is_small = type(value) is int and 0 <= value <= _MAX_COUNTED
    return {(): [Vote(str(at + 1)) for at in range(value)]} if is_small else None


def _nested(inner: dict[Any, Tallies | None]) -> Tallies | None:
    if None in inner.values():
        return None
    return {(key, *path): votes for key, own in inner.items() for path, votes in (own or {}).items()}


def _plain(value: Any) -> tuple[Any, ...]:
    if isinstance(value, tuple):
        return tuple(part for each in value for part in _plain(each))
    return () if has_seals(value) else (value,)


def _vote(item: Any, names: Collection[str]) -> Vote | None:
    """Read an item as a vote; None unless it is a name, signature or tuple that names exactly one process."""
    top = item if isinstance(item, tuple) else (item,)
    voters = {each.signer if isinstance(each, Seal) else each for each in top}.intersection(names)
    return (
        Vote(min(voters), tuple(e for e in _plain(top) if e not in voters), item) if len(voters) == 1 else None
    )


def shape_of(values: Iterable[Any], names: Collection[str], is_counted: bool) -> Shape:
    """Choose how to draw a variable, from the values that it takes.

    `is_counted` says that the code compares the variable's size with a quorum.
    """
    values = [each for each in values if each is not None]
    if not values or not all(map(is_collection, values)):
        return Shape.TEXT
    are_tuples = [isinstance(each, tuple) for each in values]
    if all(are_tuples) and len(set(map(len, values))) == 1 and values[0]:
        return Shape.TEXT
    if (
        all(map(_is_record, values))
        and len(set(map(tuple, values))) == 1
        and not any(map(is_collection, values[0].values()))
    ):
        return Shape.TEXT
    tallies = [tallies_of(each, names) for each in values]
    if None not in tallies and any(values):
        is_nested = any(path for each in tallies for path in each or ())
        is_bare = not any(vote.says for each in tallies for votes in (each or {}).values() for vote in votes)
        if is_counted or is_nested or (is_bare and not any(are_tuples)):
            return Shape.VOTES
    if not any(are_tuples):
        return Shape.TABLE
    is_certificate = any(isinstance(item, Seal) for each in values for item in each)
    return Shape.LIST if all(are_tuples) and not is_certificate else Shape.TEXT


def fits(shape: Shape, value: Any, names: Collection[str]) -> bool:
    if shape is Shape.VOTES:
        return tallies_of(value, names) is not None
    return (
        shape is Shape.TEXT
        or value is None
        or isinstance(value, tuple if shape is Shape.LIST else dict | frozenset)
    )


def entries_by_key(value: Any) -> dict[Any, Any]:
    """A collection as a dictionary: a list is keyed by index, and a set by its own items."""
    if isinstance(value, tuple):
        return dict(enumerate(value))
    return value if isinstance(value, dict) else {each: each for each in items_of(value or ())}


def compact(value: Any) -> str:
    """A value as short text. A record or tuple without signatures has no punctuation, as in "1 47 owl"."""
    if value == ():
        return "empty"
    if _is_record(value):
        value = tuple(value.values())
    if isinstance(value, tuple) and value and not has_seals(value):
        return " ".join(map(readable, value))
    return readable(value)


def word_in(value: Any, names: Collection[str]) -> str | None:
    """The last word in a value that is not the name of a process, such as the plan that a vote is for."""
    if is_collection(value):
        items = list(value.items() if isinstance(value, dict) else items_of(value))
        return next(filter(None, (word_in(each, names) for each in reversed(items))), None)
    return value if isinstance(value, str) and value and value not in names else None
