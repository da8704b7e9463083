"""The last stages of the Paxos levels need more than the trick of their first."""

from engine.model.day import Fault
from engine.protocols.paxos.messages import Accept
from levels.format.campaign import shipped
from levels.generals.tasks.day import FaultInjectionTask
from levels.stage.playable import PlayableStage


def day(id: str, number: int) -> FaultInjectionTask:
    model = PlayableStage(shipped().level(id).stages[number]).model
    assert isinstance(model, FaultInjectionTask)
    return model


def wins(task: FaultInjectionTask, kind, *letters) -> bool:
    """Whether faults at these letters, each a payload and its receiver, reach the goal."""
    faults = frozenset[Fault]()
    for letter in letters:
        lines = task.day(faults).lines
        line = next(line for line in lines if (line.message.payload, line.message.receiver) == letter)
        faults |= {Fault(line.number, kind, letter[1] if kind == "crash" else -1)}
    return task.reached(faults)[0]


def test_delaying_annas_calls_to_vote_works_only_while_she_is_alone() -> None:
    alone, duel = day("duelling-proposers", 0), day("duelling-proposers", 1)
    assert wins(alone, "delay", (Accept(1, "attack"), 1), (Accept(2, "attack"), 1))
    assert not wins(duel, "delay", (Accept(1, "attack"), 2), (Accept(3, "retreat"), 2))
    assert wins(duel, "delay", (Accept(2, "retreat"), 2), (Accept(3, "attack"), 2))
