"""The outcome for the two generals."""

from collections.abc import Sequence


def outcome(names: Sequence[str], marches: Sequence[bool]) -> str:
    if all(marches):
        return f"{names[0]} and {names[1]} march together, and the city falls."
    if any(marches):
        return f"{names[marches.index(True)]} marches alone and is beaten."
    return f"{names[0]} and {names[1]} both stay in camp."
