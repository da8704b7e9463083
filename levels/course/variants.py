"""Variants of a level: each student plays the same level, with equivalent generals exchanged.

In an exam, each gets different questions of the same kinds.

A level has few variants, so that each can be proved and cached. A student's variant is derived from the
lecturer's secret key, so nobody else can predict it, and grading can recompute it.
"""

import hashlib
import hmac
import json
import re
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import count, islice, permutations, product
from math import factorial, prod
from typing import Any, Final

from engine.model.scripted_agents import ScriptError
from levels.course.exchange import Exchange, NotExchangeable
from levels.course.identity import same_id
from levels.format.exam_file import MAX_EXAM_NUMBER, PATH_EXAMS
from levels.format.io.toml_source import source_of
from levels.format.io.toml_text import toml_text
from levels.format.level import Level
from levels.format.load import level_in
from levels.generals.exam_paper.paper import generators
from levels.stage.advice.solver import solve_within_limits
from levels.stage.playable import PlayableStage

VERSION: Final = 1
"""The version of the rules in this module and in `exchange`. Assignments name it, and old ones stay valid."""

MAX_VARIANTS: Final = 24
_MAX_PERMUTATIONS: Final = 240
"""The maximum number of permutations to try. Many of them give the same game."""

_GAMEPLAY_TABLES: Final = ("scenario", "cast", "player", "task")
"""The tables in which variants have to differ. A different question alone is not enough."""


def variant(level: Level, key: bytes, student: str, version: int = VERSION) -> Level:
    """A student's variant of a level; the level itself if it has no variants.

    `key` is the lecturer's secret, and `student` is case-insensitive. Raises `ValueError` for an unknown
    `version`.
    """
    if version != VERSION:
        raise ValueError(
            f"version {version} of the variants is not known: a newer release made this assignment"
        )
    message = json.dumps([same_id(student), level.id, version], ensure_ascii=False).encode()
    mac = hmac.new(key, message, hashlib.sha256).digest()
    # Rendezvous hashing: if an edit removes some variants, students with the remaining ones keep theirs.
    return max(variants(level), key=lambda each: hashlib.sha256(mac + each.play_digest.encode()).digest())


def variants(level: Level) -> tuple[Level, ...]:
    """All variants of a level, the level itself first. Only the first contains the solution."""
    return _generate(_Key(level))[0]


def why_no_variants(level: Level) -> str:
    """Why a level is the same for all students, as the end of a sentence; "" if it has variants."""
    return _generate(_Key(level))[1]


class _Key:
    def __init__(self, level: Level) -> None:
        self.level = level
        # The first variant is the level itself, with whatever its pack has changed.
        self._identity = level.digest, level.is_marked_by_night, level.set_nights, len(level.hints), *level.data

    def __eq__(self, other: object) -> bool:
        return isinstance(other, _Key) and other._identity == self._identity

    def __hash__(self) -> int:
        return hash(self._identity)


@lru_cache(maxsize=512)
def _generate(key: _Key) -> tuple[tuple[Level, ...], str]:
    """The variants of a level, and why there is only one."""
    level = key.level
    if level.exam:
        others = (_level(data, level.file) for data in islice(exam_variants(level), MAX_VARIANTS - 1))
        return (level, *others), ""
    try:
        exchange = Exchange(level)
    except NotExchangeable as reason:
        return (level,), str(reason)
    found: dict[str, Any] = {}
    for seats in _permutations(level.id, exchange.size, exchange.groups):
        data = exchange.data(seats)
        found.setdefault(_gameplay_key(data), data)
        if len(found) == MAX_VARIANTS:
            break
    if len(found) == 1:
        return (level,), "its interchangeable generals all behave the same"
    _, *permuted = found.values()
    return (level, *(_level(data, level.file) for data in permuted)), ""


def _level(data: dict[str, Any], file: str) -> Level:
    return level_in(source_of(toml_text(data), file))


def _gameplay_key(data: dict[str, Any]) -> str:
    """The tables that affect play, as a string for comparison."""
    tables = [{name: stage.get(name) for name in _GAMEPLAY_TABLES} for stage in data.get("stage", [data])]
    return json.dumps(tables, sort_keys=True)


def _permutations(id: str, size: int, groups: Sequence[Sequence[int]]) -> Iterator[tuple[int, ...]]:
    """At most `_MAX_PERMUTATIONS` permutations, starting with the identity."""
    if prod(factorial(len(group)) for group in groups) <= _MAX_PERMUTATIONS:
        orders: Iterator[Sequence[Sequence[int]]] = product(*(permutations(group) for group in groups))
    else:
        orders = ([_shuffled(group, id, number) for group in groups] for number in range(_MAX_PERMUTATIONS))
    for order in orders:
        seats = list(range(size))
        for group, new in zip(groups, order, strict=True):
            for old, seat in zip(group, new, strict=True):
                seats[old] = seat
        yield tuple(seats)


def _shuffled(group: Sequence[int], id: str, number: int) -> Sequence[int]:
    """A level's permutation with this number, the same in all versions of Python. Number 0 changes nothing."""
    if number == 0:
        return group
    return sorted(group, key=lambda seat: hashlib.sha256(f"{id} {number} {seat}".encode()).digest())


# Variants of an exam: other seeds that give the same kinds of questions.


def exam_variants(level: Level) -> Iterator[dict[str, Any]]:
    """Yield the level's data with other seeds, endlessly."""
    task = level.stages[0].task
    assert task is not None
    written = task.model_dump()["seed"]
    kinds = generators(written)
    seeds = PATH_EXAMS if written in PATH_EXAMS else range(MAX_EXAM_NUMBER + 1)
    for number in count():
        digest = hashlib.sha256(f"{level.id} {number}".encode()).digest()
        seed = seeds[int.from_bytes(digest[:8]) % len(seeds)]
        if seed != written and generators(seed) == kinds:
            yield _with_seed(level.data, written, seed)


def _with_seed(value: Any, old: int, new: int) -> Any:
    """Replace the seed in the tables and in texts that mention it, and remove the solution."""
    if isinstance(value, Mapping):
        found = {key: _with_seed(item, old, new) for key, item in value.items() if key != "reference"}
        return {**found, "seed": new} if value.get("kind") == "exam" else found
    if isinstance(value, list):
        return [_with_seed(item, old, new) for item in value]
    if isinstance(value, str):
        return re.sub(rf"(\b[Ee]xam|--seed) {old}\b", rf"\g<1> {new}", value)
    return value


# Proves that all variants of a level are equally hard.

TIMEOUT_SECONDS: Final = 30.0
"""The time limit for one stage."""

Answers = tuple[tuple[str, int | None], ...]


def answers(level: Level) -> Answers:
    """For each stage, the oracle's verdict and par."""
    found = (solve_within_limits(PlayableStage(stage), TIMEOUT_SECONDS)[0] for stage in level.stages)
    return tuple((answer.verdict, answer.par) for answer in found)


def why_not_equivalent(variants: Sequence[Level]) -> str:
    """Why these variants cannot be shown to be equally hard, in a sentence; "" if they can."""
    first: Answers = ()
    for variant in variants:
        try:
            found = answers(variant)
        except ScriptError as reason:
            return f"a script cannot be followed: {reason}"
        if any(verdict == "unknown" for verdict, _ in found):
            return "the oracle cannot solve it, so its variants cannot be proved equally hard"
        if found != (first or found):
            return "its variants are not equally hard"
        first = found
    return ""
