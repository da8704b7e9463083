"""Replays the player's moves in a protocol run under the scenario of `[repair]`."""

from collections.abc import Hashable
from typing import Any

from engine.model.actions import Delivery
from engine.model.agents import Agent, agent_for
from engine.model.configuration import Choice, Option
from engine.model.run import Run
from levels.stage.playable import PlayableStage
from levels.stage.task import Repaired
from levels.stage.turns import Turns


def repaired_run(playing: PlayableStage, run: Run[Any]) -> Repaired | None:
    """The outcome of a finished run with and without the repair; None if the stage has no repair."""
    stage, repair = playing.stage, playing.stage.repair
    if repair is None:
        return None
    changes = {"scenario": stage.scenario.with_keys(repair.scenario), "cast": {**stage.cast, **repair.cast}}
    better = PlayableStage(stage.model_copy(update=changes), playing.seed)
    player = _Repeater(playing, run)
    end = Turns(better.model, (), {**better.cast, **dict.fromkeys(better.owners, player)})
    for seat in stage.scenario.traitors if "traitor" in better.owners else ():
        # The owner "traitor" picks a seat, but as a key of the cast it would also play the other traitors.
        end.cast = {**end.cast, f"traitor:{seat}": agent_for(better.cast, f"traitor:{seat}")}
    again = end.begin()
    after = better.judge_now(again.now, again.over).why
    if lost := sum(option != choice.options[choice.honest] for choice, option in player.moves):
        after += f" ({lost} of your moves can no longer be made)"
    moves = "moves" if stage.player.role == "general" else "attack"
    return Repaired(
        repair.says, playing.judge(run).why, after, heads=(f"Your {moves}", f"The same {moves} now")
    )


class _Repeater(Agent):
    """Makes the earliest of the remaining `moves` that fits a choice, or else plays honestly."""

    def __init__(self, playing: PlayableStage, run: Run[Any]) -> None:
        made = zip(run.choices, run.picks, strict=True)
        self.moves = [(choice, choice.options[pick]) for choice, pick in made if playing.mine(choice)]

    def pick(self, run: Run[Any], choice: Choice) -> int:
        for at, (earlier, option) in enumerate(self.moves):
            if _subject(earlier) == _subject(choice) and (pick := _find(choice, option)) is not None:
                del self.moves[at]
                return pick
        return choice.honest


def _subject(choice: Choice) -> Hashable:
    """What a choice is about, without serial numbers, which differ between the two runs."""
    about = choice.subject
    if about.kind == "delivery":
        return about.kind
    return about.kind, about.process, about.receiver, about.round, about.path if about.kind == "word" else ()


def _find(choice: Choice, option: Option) -> int | None:
    if not isinstance(option.action, Delivery):
        found = choice.find(option.action)
        return choice.index(option.label) if found is None else found
    wanted = option.action.messages[0]
    offered = [
        (i, o.action.messages[0]) for i, o in enumerate(choice.options) if isinstance(o.action, Delivery)
    ]
    # A repair may change the payload, so any message between the same two processes is the fallback.
    matches = [
        (message.payload != wanted.payload, i)
        for i, message in offered
        if (message.sender, message.receiver) == (wanted.sender, wanted.receiver)
    ]
    return min(matches)[1] if matches else None
