"""What `test_lesson_facts.py` shares with other tests."""

from levels.format.campaign import shipped
from levels.format.level import Level
from levels.generals.tasks.table import VoteTableTask
from levels.stage.playable import PlayableStage


def level(id: str) -> Level:
    return shipped().level(id)


def playing(id: str, number: int = 0) -> PlayableStage:
    return PlayableStage(level(id).stages[number])


def table(id: str, number: int) -> VoteTableTask:
    model = playing(id, number).model
    assert isinstance(model, VoteTableTask)
    return model
