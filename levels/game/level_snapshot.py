"""The parts of a snapshot that only levels have: whether the goal is reached, the cost, and par."""

from collections.abc import Mapping
from typing import Any

from engine.model.run import Run
from engine.model.transitions import Model
from levels.format.level import Stage
from levels.stage.playable import PlayableStage
from levels.stage.snapshot import PAR_HIDDEN
from levels.stage.task import Judgement, Task


def judgement(playing: PlayableStage, run: Run[Any], preview: Run[Any] | None) -> Judgement:
    """Whether the goal is reached in the preview, or else after the run so far."""
    if preview is None and not run.over and isinstance(playing.model, Model):
        return Judgement(None, "")
    return playing.judge(preview or run)


def spent(playing: PlayableStage, run: Run[Any], drafts: Mapping[int, str]) -> dict[str, int]:
    """Measure -> what the player has spent in a stage, drafts included."""
    own = playing.model.spent(run.now, drafts) if isinstance(playing.model, Task) else None
    if own is not None:
        return dict(own)
    measure = playing.stage.goal.measure
    if measure == "none":
        return {}
    total = playing.spent(run)
    for place, choice in enumerate(playing.batch(run)):
        label = drafts.get(place)
        index = None if label is None else choice.index(label)
        # The cost of a spinner does not depend on the draft, so it only counts after a dispatch.
        if index is not None and choice.measure == measure and choice.subject.kind != "spinner":
            total += choice.options[index].cost
    return {measure: total}


def par_text(tables: Stage, won: bool) -> str:
    """The par as shown in the header.

    Until the level is won, it is hidden wherever the player may claim "impossible". It is also hidden for
    plans, where it is the price of the cheapest plan and would give the answer away.
    """
    if not won and (tables.claim is not None or (tables.goal.name == "plan" and tables.goal.par is not None)):
        return PAR_HIDDEN
    return "" if tables.goal.par is None else f"par {tables.goal.par}"
