"""Lists the stages of a shipped level without checking its file or parsing its code."""

from collections.abc import Iterator, Mapping
from typing import Any, Final, NamedTuple

from levels.format.campaign import Chapter, _tables

_DERIVED_GOALS: Final = {
    ("the-price", 2): "Form two safe armies within the budget",
    ("broken-wax", 3): "Spoil an attack with a replay",
    ("four-computers", 3): "Mark every part that could be the broken one",
    ("reliable", 2): "Mark every account that ends up wrong",
    ("endless", 2): "Place the recruit, and lose no letter",
    ("secure", 2): "Forge an order from three strips",
    ("one-administrator", 2): "Let no army be split",
}
"""The goals of released stages that have no `do`. Deriving one would import the whole engine."""


class StageOutline(NamedTuple):
    """The player's role, and the keys of `[goal]` with their defaults. `goal` is "" if it must be derived."""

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
    files = map(_tables, chapter.sources)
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
        for number, stage in enumerate(file.get("stage", [file]), 1):
            goal = stage["goal"]
            text = goal.get("do") or _DERIVED_GOALS.get((file["id"], number), "")
            answer = {key: goal[key] for key in ("expect", "par", "measure") if key in goal}
            yield StageOutline(stage["player"]["role"], _one_line(text), **answer)


def _one_line(text: str) -> str:
    return " ".join(text.split())
