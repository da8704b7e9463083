"""The predictions that an audience is asked."""

from levels.format.campaign import shipped
from levels.format.level import Level, Prediction
from levels.format.upgrade.archived_levels import released_versions


def stage_of(prediction: Prediction) -> int:
    """The index of the stage in which a prediction is asked."""
    return prediction.after if isinstance(prediction.after, int) else 0


def answered_in(level: Level, prediction: Prediction) -> int:
    """The index of the stage after which a prediction is answered.

    A general's stages show one night each, so the answer waits until the audience has seen them all.
    """
    stage = stage_of(prediction)
    while [each.player.role for each in level.stages[stage : stage + 2]] == ["general", "general"]:
        stage += 1
    return stage


def audience_predictions(level: Level, *, has_ballot: bool) -> tuple[Prediction, ...]:
    """A level's predictions. A campaign level also asks those of its releases that it no longer asks a player.

    They interrupt a player, but many levels have no other vote. Each is asked in the stage that has the
    scenario it was written for. If that scenario is gone, it is kept only as the level's sole vote.
    """
    if not shipped().has(level.id) or shipped().level(level.id).digest != level.digest:
        return level.predictions
    latest = {
        each.after: (each, version) for version in released_versions(level) for each in version.predictions
    }
    found = {each.after: each for each in level.predictions}
    # A question may have moved to another stage.
    asked = {each.question for each in level.predictions}
    for after, (each, version) in latest.items():
        if after in found or each.question in asked:
            continue
        old = version.stages[stage_of(each)]
        same = [
            at for at, new in enumerate(level.stages) if (new.scenario, new.cast) == (old.scenario, old.cast)
        ]
        if stage_of(each) in same or not (same or has_ballot or level.predictions):
            found[after] = each
        elif same:
            found[after] = each.model_copy(update={"after": same[0] or "first-try"})
    return tuple(found.values())
