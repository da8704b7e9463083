"""Proves that all variants of a level are equally hard."""

from collections.abc import Sequence
from typing import Final

from engine.model.scripted_agents import ScriptError
from levels.format.level import Level
from levels.stage.advice.solver import solve_within_limits
from levels.stage.playable import PlayableStage

TIMEOUT_SECONDS: Final = 30.0
"""The time limit for one stage."""

Answers = tuple[tuple[str, int | None], ...]


def answers(level: Level) -> Answers:
    """For each stage, the oracle's verdict and par."""
    found = (solve_within_limits(PlayableStage(stage), TIMEOUT_SECONDS)[0] for stage in level.stages)
    return tuple((answer.verdict, answer.par) for answer in found)


def why_not_equivalent(variants: Sequence[Level]) -> str:
    """Why these variants cannot be shown to be equally hard, in a sentence; "" if they can."""
    first: Answers = ()
    for variant in variants:
        try:
            found = answers(variant)
        except ScriptError as reason:
            return f"a script cannot be followed: {reason}"
        if any(verdict == "unknown" for verdict, _ in found):
            return "the oracle cannot solve it, so its variants cannot be proved equally hard"
        if found != (first or found):
            return "its variants are not equally hard"
        first = found
    return ""
