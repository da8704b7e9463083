"""What `test_paxos_search.py` shares with other tests."""

from typing import Any

from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.orders import ATTACK, RETREAT
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.oracle.question import Question
from engine.protocols import machine

TWO = (ATTACK, RETREAT)


def paxos(faults: Faults | None = None, inputs: tuple[str, ...] = TWO, **parameters: Any) -> Asynchronous:
    built = machine("paxos", proposers=len(inputs), **{"ballots": 1, **parameters})
    return Asynchronous(built, (*inputs, *(None,) * (built.processes - len(inputs))), faults)


def ask(
    model: Any,
    about: str = "agreement",
    measure: Any = "steps",
    start: Run[Configuration] | None = None,
    wanted: bool = False,
) -> Question:
    return Question(start or Run(model), about, wanted, frozenset({"scheduler"}), {}, measure)
