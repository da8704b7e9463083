"""The three worlds in words, for plain mode and presentations."""

from levels.generals.judges.worlds import WorldsJudge
from tui.view.generals.judges import JudgeView


def facts(judge: WorldsJudge) -> list[str]:
    commander, first, second = judge.stage.scenario.machine.names
    return [
        f"World 1: {commander} orders ATTACK. {second} lies.",
        f"World 2: {commander} tells {first} ATTACK, and {second} RETREAT.",
        f"World 3: {commander} orders RETREAT. {first} lies.",
    ]


VIEW = JudgeView(facts=facts)
