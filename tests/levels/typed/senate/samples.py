"""The sample protocols of `senate`, named DESIGN-right or DESIGN-wrong-MISTAKE. They are model-written.

`protocols/DESIGN.txt` is believed to be right, but not proved; three designs are the level's own solutions.
Each table in `protocols/DESIGN.toml` is one `mistake` in it, with its `edits` as for `chronicle`. Those that
are `held_out` were not known while the enemy was first tuned.
"""

import tomllib
from functools import cache
from pathlib import Path

from tests.levels.typed.samples import page_for
from tests.levels.typed.service.samples import edited

FOLDER = Path(__file__).with_name("protocols")
SOLUTIONS = ("pbft", "linear", "two-step")

_TABLES = {each.stem: tomllib.loads(each.read_text(encoding="utf-8")) for each in sorted(FOLDER.glob("*.toml"))}
RIGHT = [f"{design}-right" for design in _TABLES]
WRONG = {f"{design}-wrong-{name}": table for design, own in _TABLES.items() for name, table in own.items()}
NAMES = sorted([*RIGHT, *WRONG])


@cache
def text_of(name: str) -> str:
    if name in WRONG:
        return edited(text_of(f"{name.partition('-wrong-')[0]}-right"), WRONG[name]["edits"])
    design = name.removesuffix("-right")
    if design in SOLUTIONS:
        return page_for("senate").solutions[SOLUTIONS.index(design)]
    return (FOLDER / f"{design}.txt").read_text(encoding="utf-8")
