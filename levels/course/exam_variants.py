"""Variants of an exam: other seeds that give the same kinds of questions."""

import hashlib
import re
from collections.abc import Iterator, Mapping
from itertools import count
from typing import Any

from levels.format.exam_file import MAX_EXAM_NUMBER
from levels.format.exam_numbers import PATH_EXAMS
from levels.format.level import Level
from levels.tasks.exam_paper.paper import generators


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
