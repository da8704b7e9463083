"""The slides with which a codex entry is presented."""

from typing import NamedTuple

import tomli

from levels.codex.entries import FOLDER, Entry


class Slide(NamedTuple):
    """`level` is the id of a level whose first stage the audience votes on, if any.

    A vote that `stands_alone` has only its question, without that level's story, rules and controls.
    """

    text: str
    head: str = ""
    level: str = ""
    stands_alone: bool = False


def slides_of(entry: Entry) -> list[Slide]:
    """The entry's slides in `talks.toml`, or else its own text."""
    talks = tomli.loads((FOLDER / "talks.toml").read_text(encoding="utf-8"))
    if entry.id in talks:
        return [Slide(**table) for table in talks[entry.id]]
    papers = (Slide(str(each), "Further reading") for each in entry.papers)
    return [
        Slide(entry.text),
        Slide(entry.theorem, "The result"),
        Slide(entry.real, "In real systems"),
        *papers,
    ]
