"""Finds the levels in which students cannot share their answers to a series of cases."""

from levels.format.level import Level


def has_own_cases(level: Level) -> bool:
    """Whether a pack deals each student their own series of cases in this level."""
    return bool(level.dealer) and any(
        (stage.task is not None and stage.task.kind == "cases") or (stage.claim and stage.claim.play)
        for stage in level.stages
    )
