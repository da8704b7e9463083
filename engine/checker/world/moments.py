"""Reconstructs the moments of a run in rounds, so that "never" goals see each of them.

The search for traitors explores each process alone, and combines them only after the last round (at dawn). So
each process logs the order of its outputs, in `DEED_LOG`. Within a round the processes act at the same time,
since no message arrives before the next. At the start and at dawn they take turns.
"""

from collections.abc import Iterator, Sequence
from itertools import product
from math import prod
from typing import Final

from engine.language.parse.syntax import CodeError
from engine.language.run.machine import Variables
from engine.language.setup import DEED_LOG, Role, Setup

MAX_MOMENTS: Final = 5_000
"""The most ways in which the outputs of one round can overlap. That is 7 outputs each for four processes."""


def moments(setup: Setup, states: Sequence[Variables]) -> Iterator[Sequence[Variables]]:
    """Yields all processes' variables at each moment after an output. Only the outputs differ from `states`.

    Raises `CodeError` if there are too many.
    """
    roles = [setup.roles[each] for each in setup.cast.values()]
    for stage in range(setup.rounds + 2):
        histories = [_history(role, own, stage) for role, own in zip(roles, states, strict=True)]
        if all(len(each) == 1 for each in histories):
            continue
        if 1 <= stage <= setup.rounds:
            if prod(map(len, histories)) > MAX_MOMENTS:
                message = f"the deeds of round {stage} can overlap in over {MAX_MOMENTS:,} ways: allow fewer"
                raise CodeError(message, origin=("page", "rounds"))
            yield from product(*histories)
            continue
        now = [each[0] for each in histories]
        for process, history in enumerate(histories):
            for variables in history[1:]:
                now[process] = variables
                yield tuple(now)


def _history(role: Role, last: Variables, stage: int) -> list[Variables]:
    """A process's variables before a stage, and after each of its outputs in that stage."""
    values = dict(zip(role.variables, last, strict=True))
    log = values[DEED_LOG]
    before = sum(when < stage for when, _ in log)
    after = sum(when <= stage for when, _ in log)
    history = []
    for length in range(before, after + 1):
        done = [deed for _, deed in log[:length]]
        deeds = {deed: values[deed][: done.count(deed)] for deed in role.deeds}
        history.append(tuple({**values, **deeds}.values()))
    return history
