"""What `test_practice.py` shares with other tests."""

from levels.format.campaign import shipped

LEVEL = "the-fourth-general"
SERIES = [
    f"{level.id} {number}"
    for level in map(shipped().level, shipped().ids)
    for number, stage in enumerate(level.stages, 1)
    if (stage.task and stage.task.kind == "cases")
    or (stage.claim and not stage.claim.shown and stage.goal.expect == "impossible")
]


def answer(game, right=True):
    task, now = game.turns.model, game.run.now
    case = task.case(now)
    marks = (frozenset([at]) for at in range(len(case.targets)))
    given = case.answer if right else next(each for each in marks if case.objection(each))
    for place, label in task.labels(now, given).items():
        game.set(place, label)
    game.dispatch()
