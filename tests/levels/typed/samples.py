"""The sample protocols. Each file is named LEVEL-right-*.txt or LEVEL-wrong-*.txt.

The level `oral` is not in the campaign.
"""

import re
from functools import cache
from pathlib import Path

from levels.format.campaign import shipped
from levels.format.load import load
from levels.format.page.page import Page, page_of

FOLDER = Path(__file__).with_name("protocols")
NAMES = sorted(each.stem for each in FOLDER.glob("*.txt"))


def page_for(name: str) -> Page:
    level = re.split("-(?:right|wrong)-", name)[0]
    return _oral() if level == "oral" else page_of(shipped().level(level))


@cache
def _oral() -> Page:
    return page_of(load(Path(__file__).with_name("oral.toml")))


def text_of(name: str) -> str:
    return (FOLDER / f"{name}.txt").read_text(encoding="utf-8")
