"""The three worlds of an army in tents, in words, for plain mode and presentations."""

from engine.util.grammar import join_names
from levels.generals.judges.tents import TentJudge
from levels.generals.support.three_worlds import TENTS
from levels.phrases import shown
from tui.view.generals.judges import JudgeView


def facts(judge: TentJudge) -> list[str]:
    commander = judge.stage.scenario.machine.names[0]
    if judge.task.proof and not judge.built:
        return []
    worlds = [
        f"World 1: {commander} orders ATTACK. The right tent lies.",
        f"World 2: the left tent, with {commander}, lies.",
        f"World 3: {commander} orders RETREAT. The middle tent lies.",
    ]
    if not (built := judge.built):
        return worlds
    letters = [f"{shown(order)} from the {TENTS[at]}" for at, order in built.seen(built.fixed_run).items()]
    return [worlds[built.number - 1], f"There, the {TENTS[built.victim]} tent gets {join_names(letters)}."]


VIEW = JudgeView(facts=facts)
