"""The star for par: what a stage says about it before and after, and a second go at a stage that missed it."""

from collections.abc import Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from engine.model.run import Run
from engine.model.transitions import Model
from engine.util.grammar import amount, quantity
from levels.format.level import Stage
from levels.game.stars import best_lines, excess, long_nights, stars, unit_of
from levels.stage.playable import PlayableStage
from levels.stage.snapshot import PAR_HIDDEN
from levels.stage.task import Judgement, Task

if TYPE_CHECKING:
    from levels.game.position import Position


def _within_reach(position: "Position") -> bool:
    """Whether the second star has survived the earlier stages, and the mistakes so far."""
    level, spent = position.origin.level, position.score.spent[: position.stage]
    assert level is not None
    earlier = replace(level, stages=level.stages[: len(spent)])
    return stars(earlier, replace(position.score, spent=spent))[1].earned


def stake(position: "Position", tables: Stage) -> str:
    """What earns the second star in this stage. It must not reveal a hidden par, or that there is none."""
    goal, level = tables.goal, position.level
    # The first board has enough to read, so this waits until the player has changed something.
    if level and level.counts_lines and position.status == "playing" and (best := best_lines(tables)):
        is_open = position.changed and position.run.now.phase == "writing" and _within_reach(position)
        limit = f"at most {quantity(best, 'line')} in the blocks you can edit"
        return f"Short orders earn a star: {limit}" if is_open else ""
    if (
        goal.measure == "none"
        or position.status != "playing"
        or not (position.changed and _within_reach(position))
    ):
        return ""
    if tables.claim is not None:
        return f"If it can be done, the fewest {unit_of(tables)} earn a star"
    if goal.par is None:
        return ""
    if par_text(tables, False) == PAR_HIDDEN:
        return "The cheapest plan that works earns a star"
    unit = unit_of(tables)
    if goal.measure == "mishaps":
        kinds = list(getattr(tables.task, "mishaps", ()))
        unit = kinds[0] if len(kinds) == 1 else "faults"
    return f"The best possible, {amount(goal.par, unit)}, earns a star"


def missed(position: "Position") -> str:
    """By how much the stage that was just won missed its par; "" if it did not, or the level is over."""
    level = position.origin.level
    if level is None or position.status != "between":
        return ""
    return excess(level.stages[position.stage], position.score.spent[-1])


def night_to_shorten(position: "Position") -> int | None:
    """The night that `Retry` reopens: the one just won, or after the level, the first with long orders."""
    level, status = position.level, position.status
    long = long_nights(level, position.score) if level else {}
    if status == "won":
        return min(long, default=None)
    return position.stage if status == "between" and position.stage in long else None


def short_orders(position: "Position") -> str:
    """Praise for orders that have just won a night and are no longer than the best known; otherwise ""."""
    level, stage = position.level, position.stage
    if level is None or not level.counts_lines or position.status != "between":
        return ""
    lines, best = position.score.spent[stage], best_lines(level.stages[stage])
    if lines is None or best is None or lines > best:
        return ""
    return f"{quantity(lines, 'line')}, {'as short as' if lines == best else 'shorter than'} the best known"


def invitation(position: "Position") -> str:
    """Invites the player to shorten a night, unless it has no more extra lines than the night before."""
    level, night = position.level, night_to_shorten(position)
    if level is None or night is None:
        return ""

    def extra(stage: int) -> int:
        best = best_lines(level.stages[stage])
        return 0 if best is None else (position.score.spent[stage] or 0) - best

    if night and extra(night) <= extra(night - 1):
        return ""
    which = "it" if position.status == "between" else f"stage {night + 1}"
    best = quantity(best_lines(level.stages[night]) or 0, "line")
    return f"Can you win {which} with {best} instead of {position.score.spent[night]}, for a star?"


def retry_helps(position: "Position") -> bool:
    """Whether to offer `Retry`. In homework, only cards that count their lines do."""
    level = position.origin.level
    if level is not None and level.counts_lines:
        return night_to_shorten(position) is not None
    return level is not None and not level.homework and bool(missed(position)) and _within_reach(position)


# The parts of a snapshot that only levels have: whether the goal is reached, the cost, and par.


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
