"""A property that a protocol promises, and the verdict on it in a run."""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, Literal

from engine.model.configuration import Configuration
from engine.util.fast_dataclasses import fast_init

PropertyKind = Literal["always", "sometimes", "eventually"]


@fast_init
@dataclass(frozen=True, slots=True)
class PropertyVerdict:
    """Whether a property holds, and why, in one sentence.

    `stated` is False if the property does not apply to this run, such as validity when the commander is a
    traitor. It then counts as holding. `premise` is the part of `why` that states the property's precondition,
    if any.
    """

    holds: bool
    why: str
    stated: bool = True
    premise: str = field(default="", compare=False)


@dataclass(frozen=True, slots=True)
class Property:
    """A named predicate over a `Model` and one of its configurations.

    `kept` and `broken` are the texts for the goals of upholding and violating it. `promised` is False if the
    protocol does not guarantee it, so that it only serves as a goal.
    """

    name: str
    kind: PropertyKind
    judge: Callable[[Any, Configuration], PropertyVerdict]
    kept: str = ""
    broken: str = ""
    promised: bool = True
