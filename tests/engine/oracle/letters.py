"""Message plans and position enumeration for the oracle's tests."""

from collections.abc import Iterator
from typing import Any

from hypothesis import strategies as st

from engine.model.configuration import Configuration
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from tests.engine.worlds import two

Plan = tuple[list[tuple[int, int]], tuple[int, int]]


def plan(messages: list[tuple[int, int]], marches: tuple[int, int], **more: Any) -> Rounds:
    """A message plan."""
    return two("messenger-plan", messages=messages, marches=marches, **more)


@st.composite
def plans(draw: st.DrawFn, most: int = 6, marches: int = 4) -> Plan:
    """Any small message plan; each message is sent at the start or in reply to an earlier one."""
    messages: list[tuple[int, int]] = []
    for number in range(1, draw(st.integers(0, most)) + 1):
        sender = draw(st.integers(0, 1))
        allowed = [0, *(j for j in range(1, number) if messages[j - 1][0] != sender)]
        messages.append((sender, draw(st.sampled_from(allowed))))
    return messages, (draw(st.integers(0, marches)), draw(st.integers(0, marches)))


def positions(model: Rounds) -> Iterator[Run[Configuration]]:
    """A run to every position, including mid-round positions."""
    seen = {model.initial()}
    pending: list[Run[Configuration]] = [Run(model)]
    while pending:
        run = pending.pop()
        yield run
        for option in range(len(run.pending.options) if run.pending else 0):
            after = run.then(option)
            if after.now not in seen:
                seen.add(after.now)
                pending.append(after)
