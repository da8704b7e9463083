"""Traitors of oral messages who tell each lieutenant one story: the same order in every note and report."""

from collections.abc import Mapping
from typing import Any

from engine.model.configuration import Choice
from engine.model.run import Run
from levels.format.scenario import Scenario

Link = tuple[int, int]
"""A sender and a receiver."""


def run_with_stories(start: Run[Any], stories: Mapping[Link, str]) -> Run[Any]:
    """Finish a run. On each link in `stories`, every message has that label. All others are honest."""

    def pick(_: Run[Any], choice: Choice) -> int:
        story = stories.get((choice.subject.process, choice.subject.receiver))
        return choice.labels.index(choice.option(story).label)

    return start.finish_with(pick)


def loyal_lieutenants(scenario: Scenario) -> list[int]:
    return [p for p in range(1, scenario.processes) if p not in scenario.traitors]


def story_links(scenario: Scenario) -> list[Link]:
    """The links from traitors to loyal lieutenants. Those with the highest receivers come first."""
    return [(traitor, p) for p in reversed(loyal_lieutenants(scenario)) for traitor in scenario.traitors]
