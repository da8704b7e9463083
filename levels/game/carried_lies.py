"""`carry` after a traitor's stage: the player becomes a general whom they fooled, and faces their own lies."""

from dataclasses import replace
from typing import Any

from engine.model.actions import Say
from engine.model.run import Run
from levels.format.cast import CastEntry
from levels.format.level import Level
from levels.format.script_lines import Says


def carry_lies(level: Level, number: int, run: Run[Any]) -> Level:
    """Script the traitors of stage `number` as they played in `run`, and seat the player with a victim."""
    stage = level.stages[number]
    scripts: dict[str, list[Says]] = {}
    victims = []
    for choice, pick in zip(run.choices, run.picks, strict=True):
        about, option = choice.subject, choice.options[pick]
        if isinstance(option.action, Say):
            line = Says(general=about.process, heard=about.path, to=about.receiver, says=option.label)
            scripts.setdefault(str(choice.owner), []).append(line)
            is_lie = about.process in level.stages[number - 1].player.seats and pick != choice.honest
            if is_lie and option.action.payload is not None and about.receiver not in run.now.traitors:
                victims.append(about.receiver)
    cast = {owner: CastEntry(says=tuple(lines)) for owner, lines in scripts.items()}
    player = stage.player.model_copy(update={"seats": tuple(victims[:1]) or stage.player.seats})
    stage = stage.model_copy(update={"cast": cast, "player": player})
    return replace(level, stages=(*level.stages[:number], stage, *level.stages[number + 1 :]))
