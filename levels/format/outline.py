"""Lists the stages of a shipped level without checking its file or parsing its code."""

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from levels.format.campaign import Chapter, read_tables
from levels.format.nicknames import labelled_data


class StageOutline(NamedTuple):
    """The player's role, and the keys of `[goal]` with their defaults. Every shipped goal has a `do`."""

    role: str
    goal: str
    expect: str = "winnable"
    par: int | None = None
    measure: str = "none"


class Outline(NamedTuple):
    id: str
    title: str
    stages: tuple[StageOutline, ...]


def outlines(chapter: Chapter) -> list[Outline]:
    """The outline of each level of a shipped chapter. A test compares them with the loaded levels."""
    files = map(labelled_data, map(read_tables, chapter.sources))
    return [Outline(file["id"], _one_line(file["title"]), tuple(_stages(file))) for file in files]


def _stages(file: Mapping[str, Any]) -> Iterator[StageOutline]:
    if "page" in file:
        yield StageOutline("commander", _one_line(file["page"]["goal"]))
    elif "night" in file:
        inherited = ""
        for night in file["night"]:
            inherited = night.get("goal", inherited)
            yield StageOutline("commander", _one_line(inherited))
    else:
        for stage in file.get("stage", [file]):
            goal = stage["goal"]
            answer = {key: goal[key] for key in ("expect", "par", "measure") if key in goal}
            yield StageOutline(stage["player"]["role"], _one_line(goal["do"]), **answer)


def _one_line(text: str) -> str:
    return " ".join(text.split())
