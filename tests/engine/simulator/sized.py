"""A seeded family of protocols whose bugs hide behind a size, and of their right counterparts."""

import tomllib
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from random import Random
from unittest.mock import patch

from engine.judge import driver
from levels.typed import rulings
from tests.levels.typed.samples import page_for

_TABLES = tomllib.loads(Path(__file__).with_name("sized.toml").read_text(encoding="utf-8"))
WRONG = list(_TABLES)
RIGHT = [name for name, table in _TABLES.items() if "right" in table]
RANGES = ((5, 12), (13, 60), (61, 300))


def text_of(name: str, size: int, is_right: bool = False) -> str:
    table, text = _TABLES[name], page_for(name).solutions[0]
    for old, new in table.get("right", []) + ([] if is_right else table["wrong"]):
        assert text.count(old) == 1, (name, old)
        text = text.replace(old, new)
    return f"SIZE = {size}\n{text}"


def family(seed: str) -> list[tuple[str, int]]:
    """Each bug with one size from each of the `RANGES`."""
    return [(name, Random(f"{seed} {name}").randint(*each)) for name in WRONG for each in RANGES]


@contextmanager
def without_size_attack() -> Iterator[None]:
    """The baseline for what the attack finds and costs. Its verdicts are cached apart."""
    with patch.object(driver._Driver, "_attack_sizes"), patch.object(rulings, "_searched", {}):
        yield
