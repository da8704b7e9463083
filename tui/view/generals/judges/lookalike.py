"""The fixed world in words, for plain mode and presentations."""

from engine.util.grammar import join_names, with_verb
from levels.generals.judges.lookalike import LookalikeJudge, seen
from tui.view.generals.judges import JudgeView


def facts(judge: LookalikeJudge) -> list[str]:
    run, victim = judge.fixed_run, judge.world.victim
    name, traitors = run.protocol.name(victim), [run.protocol.name(each) for each in sorted(run.now.traitors)]
    liars = with_verb(traitors, "lies", "lie") if traitors else "nobody lies"
    gets = f"{name} gets {join_names(seen(run, victim))}, and {run.now.decisions[victim]}s."
    return [f"In the fixed world, {liars}.", gets]


VIEW = JudgeView(facts=facts)
