"""A fact together with the steps and the values that it rests on, so that a view can show them."""

from collections.abc import Iterable
from typing import Any

from levels.page.explain.facts.steps import Fact
from levels.page.explain.story import Scene


class Evidence(Fact):
    """A `Fact` is a released named tuple, so only a subclass can have more attributes.

    Attributes:
        others: the other steps that its text mentions.
        variables: those that it is about.
        entry: the item of a collection that it is about; None if there is none.
        quote: the part of its text that quotes the code, which a shared animation leaves out.
        line: the line that it quotes, or 0.
        is_turning_point: whether the run goes wrong in its step, as opposed to showing a symptom.
    """

    others: tuple[Scene, ...] = ()
    variables: tuple[str, ...] = ()
    entry: Any = None
    quote = ""
    line = 0
    is_turning_point = False


def evidence(
    fact: Fact, *others: Scene, variables: Iterable[str] = (), entry: Any = None, quote: str = "", line: int = 0
) -> Evidence:
    """A copy of a fact, with these details added to any that it has."""
    found = Evidence(*fact)
    if isinstance(fact, Evidence):
        vars(found).update(vars(fact))
    found.others += others
    found.variables += tuple(variables)
    found.line = line or found.line
    found.quote += quote
    found.entry = found.entry if entry is None else entry
    return found


def turning_point(fact: Fact) -> Evidence:
    found = evidence(fact)
    found.is_turning_point = True
    return found
