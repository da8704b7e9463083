"""What `test_valency.py` shares with other tests."""

from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.orders import ATTACK, RETREAT
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.protocols.asynchronous.ben_or import Coin, ben_or

A, R = ATTACK, RETREAT


def army(inputs: str, coin: Coin = "parity", rounds: int | None = 50, crashes: int = 0) -> Asynchronous:
    """A Ben-Or model with as many faults as it tolerates."""
    letters = tuple(A if letter == "A" else R for letter in inputs)
    return Asynchronous(ben_or(len(inputs), None, coin, rounds=rounds), letters, Faults(crashes=crashes))


def wandered(inputs: str, coin: Coin, crashes: int, numbers: list[int], rounds: int = 50) -> Run[Configuration]:
    """A run with these picks, each taken modulo the number of options."""
    run = Run(army(inputs, coin, rounds, crashes))
    for number in numbers:
        if run.pending is None:
            break
        run.extend(number % len(run.pending.options))
    return run
