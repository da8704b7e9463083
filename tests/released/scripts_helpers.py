"""The random wins that the last release recorded, by level."""

from collections import defaultdict
from typing import NamedTuple

from tests.released.data import DATA


class Win(NamedTuple):
    seed: int
    lines: tuple[str, ...]
    moves: tuple[str, ...]


WINS = defaultdict(list)
for row in (DATA["d45f59c67"] / "scripts.tsv").read_text(encoding="utf-8").splitlines():
    id, seed, lines, words = row.split("\t")
    WINS[id].append(Win(int(seed), tuple(lines.split("|")), tuple(words.split("|"))))
