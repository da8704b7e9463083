"""The three worlds of an army in tents, in words, for plain mode and presentations."""

from levels.tasks.judges._tents import TentJudge


def facts(judge: TentJudge) -> list[str]:
    commander = judge.stage.scenario.machine.names[0]
    return [
        f"World 1: {commander} orders ATTACK. The right tent lies.",
        f"World 2: the left tent, with {commander}, lies.",
        f"World 3: {commander} orders RETREAT. The middle tent lies.",
    ]
