"""The sample protocols of `chronicle`, named DESIGN-right or DESIGN-wrong-MISTAKE. They are model-written.

`protocols/DESIGN.txt` is a right solution; for `raft`, that is the level's own. Each table in
`protocols/DESIGN.toml` is one mistake in it:

- `mistake` says what is wrong.
- `edits` is a diff: lines that begin with "-", "+" or a space, and "..." between two places.
- `run` has the labels of moves in the last weather, which break the `goal`. A run that leaves a client waiting
  ends in a state that it has been in before.
"""

import re
import tomllib
from functools import cache
from pathlib import Path
from typing import NamedTuple

from tests.levels.typed.samples import page_for

FOLDER = Path(__file__).with_name("protocols")


class Mistake(NamedTuple):
    mistake: str
    goal: str
    run: str
    edits: str

    @property
    def labels(self) -> list[str]:
        return re.split(r";\s+", self.run)


_TABLES = {each.stem: tomllib.loads(each.read_text(encoding="utf-8")) for each in sorted(FOLDER.glob("*.toml"))}
RIGHT = [f"{design}-right" for design in _TABLES]
WRONG = {
    f"{design}-wrong-{name}": Mistake(**table) for design, own in _TABLES.items() for name, table in own.items()
}
NAMES = sorted([*RIGHT, *WRONG])


@cache
def text_of(name: str) -> str:
    design = name.partition("-")[0]
    if name in WRONG:
        return edited(text_of(f"{design}-right"), WRONG[name].edits)
    if design == "raft":
        return page_for("chronicle").solutions[0]
    return (FOLDER / f"{design}.txt").read_text(encoding="utf-8")


def edited(text: str, diff: str) -> str:
    for hunk in re.split(r"(?m)^\.\.\.\n", diff):
        lines = hunk.splitlines()
        old, new = ("".join(f"\n{line[1:]}" for line in lines if line[:1] != sign) + "\n" for sign in "+-")
        assert text.count(old) == 1, f"the right solution must have these lines exactly once:{old}"
        text = text.replace(old, new)
    return text
