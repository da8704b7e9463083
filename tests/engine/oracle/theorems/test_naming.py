"""The bound on staleness, against the plain search."""

import pytest

from engine.model.faults import Faults
from engine.model.network_faults import NetworkFaults
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.oracle import search
from engine.oracle.ask import ask
from engine.oracle.question import Question
from engine.oracle.theorems.naming import answer
from engine.protocols.middleware.naming import Naming
from tests.soak import soak


def question(ttl: int, moves: int, faults: Faults) -> Question:
    model = Rounds(Naming(ttl, moves, periods=6, renew=2, registration=2), (None,) * 4, faults)
    return Question(Run(model), "staleness", False, frozenset({"network", "scheduler"}))


@pytest.mark.parametrize("faults", [Faults(captures=None), soak(Faults(captures=1, crashes=1))])
@pytest.mark.parametrize(("ttl", "moves"), [(1, 0), (1, 1), (1, 2), (2, 2), (2, 3), (1, 6), (1, 7)])
def test_it_agrees_with_the_search(ttl: int, moves: int, faults: Faults) -> None:
    asked = question(ttl, moves, faults)
    assert answer(asked).verdict == search.answer(asked).verdict


def test_a_late_answer_breaks_the_bound() -> None:
    assert ask(question(1, 2, Faults(roads=NetworkFaults(delays=1)))).verdict == "winnable"
