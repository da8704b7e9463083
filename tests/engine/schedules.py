"""Searches every schedule of an asynchronous machine, and finds a shortest one that reaches a goal."""

from collections import deque
from collections.abc import Callable, Hashable
from dataclasses import dataclass

from engine.model.configuration import Configuration, Phase
from engine.model.events import Message
from engine.model.run import Run
from engine.model.transitions import Model


@dataclass(frozen=True)
class Survey:
    """The result of a search over all schedules.

    Attributes:
        states: the number of configurations, after merging.
        transitions: the number of options tried in them.
        found: a run with the fewest steps to a wanted configuration, or None.
        ends: the final configurations.
    """

    states: int
    transitions: int
    found: Run[Configuration] | None
    ends: list[Configuration]


def survey(
    model: Model,
    wanted: Callable[[Configuration], bool],
    start: Run[Configuration] | None = None,
    merge: Callable[[Configuration], Hashable] | None = None,
    heed: Callable[[Configuration, Message], bool] = lambda now, message: True,
    eager: Callable[[Message], bool] = lambda message: False,
) -> Survey:
    """Search all schedules, those with the fewest steps first, until a configuration is `wanted`.

    A scheduler step costs one step, and all other choices are free (0-1 breadth-first search).

    Args:
        model: the model to schedule.
        wanted: called for every configuration.
        start: where to begin; None means the initial configuration.
        merge: a key; configurations with equal keys are merged. None means the model's `search_key`.
        heed: whether the delivery of a message can still matter. If not, it is never delivered.
        eager: messages that can be delivered at once, because this never excludes anything.
    """
    begun = start or Run(model)
    merge = merge or model.search_key
    numbers: dict[Hashable, int] = {merge(begun.now): 0}
    """Equal keys get the same number."""
    trail = {0: (0, 0)}
    met = {0: begun.now}
    steps = {0: 0}
    settled: set[int] = set()
    queue = deque([0])
    transitions = 0
    ends: list[Configuration] = []
    while queue:
        key = queue.popleft()
        if key in settled:
            continue
        settled.add(key)
        now = met[key]
        if wanted(now):
            return Survey(len(settled), transitions, begun.then(*_back(trail, key)), ends)
        options = _options(model, now, heed, eager)
        if not options:
            ends.append(now)
        for option, cost in options:
            transitions += 1
            after = model.apply(now, option)
            there = numbers.setdefault(merge(after), len(numbers))
            total = steps[key] + cost
            if there in steps and steps[there] <= total:
                continue
            steps[there], met[there], trail[there] = total, after, (key, option)
            if cost:
                queue.append(there)
            else:
                queue.appendleft(there)
    return Survey(len(settled), transitions, None, ends)


def _options(
    model: Model,
    now: Configuration,
    heed: Callable[[Configuration, Message], bool],
    eager: Callable[[Message], bool],
) -> list[tuple[int, int]]:
    """The options that can be picked, and the steps they cost."""
    choice = model.choice(now)
    if choice is None:
        return []
    if now.phase is not Phase.SCHEDULE:
        return [(option, 0) for option in range(len(choice.options))]
    picks = []
    for option, happening in enumerate(now.agenda[0]):
        message = happening.messages[0] if hasattr(happening, "messages") else None
        if message is None or heed(now, message):
            picks.append((option, 1))
            if message is not None and eager(message):
                return picks[-1:]
    return picks


def _back(trail: dict[int, tuple[int, int]], key: int) -> list[int]:
    picks: list[int] = []
    while key:
        key, option = trail[key]
        picks.append(option)
    return picks[::-1]


def delivered(run: Run[Configuration], sender: str, receiver: str, words: str) -> Run[Configuration]:
    """The run continued with the delivery of this message, given by process names and text."""
    model = run.model
    assert isinstance(model, Model)
    for option, happening in enumerate(run.now.agenda[0]):
        message = happening.messages[0] if hasattr(happening, "messages") else None
        if message is not None and (
            model.name(message.sender),
            model.name(message.receiver),
            model.machine.words(message.payload),
        ) == (sender, receiver, words):
            return run.then(option)
    raise AssertionError(f"no “{words}” is on the road from {sender} to {receiver}")


def happened(run: Run[Configuration], *labels: str) -> Run[Configuration]:
    """The run continued with these steps of the scheduler, by label. All other choices are honest."""
    for label in labels:
        while run.pending is not None and run.now.phase is not Phase.SCHEDULE:
            run = run.then(run.pending.honest)
        option = run.pending.index(label) if run.pending else None
        assert option is not None, f"“{label}” cannot be picked"
        run = run.then(option)
    return run
