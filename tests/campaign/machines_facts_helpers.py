"""What `test_machines_facts.py` shares with other tests."""

from levels.format.campaign import shipped
from levels.generals.tasks.plan import Plan
from levels.stage.playable import PlayableStage


def plan(id: str, number: int = 0) -> Plan:
    model = PlayableStage(shipped().level(id).stages[number]).model
    assert isinstance(model, Plan)
    return model


def holding(task: Plan) -> dict[tuple[str, ...], int]:
    """The labels of all plans that hold -> what they cost."""
    return {
        tuple(knob.labels[pick] for knob, pick in zip(task.knobs, picks, strict=True)): cost
        for cost, picks in task.settings
        if task.outcome(picks).holds
    }
