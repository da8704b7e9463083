"""Makes the setups for a level's edge cases: inputs with ties, repeats, zeros or empty values.

They are attacked as a separate group, so the usual inputs keep their steps, their seeds and their lies.
"""

from collections.abc import Sequence
from dataclasses import dataclass, fields, replace

from engine.checker.search.rounds.forgery import possible_messages
from engine.language.setup import Handlers, Setup


@dataclass(frozen=True, eq=False)
class EdgeSetup(Setup):
    """A setup with the level's edge case number `case`. It has this `index` in `edge_setups(group)`."""

    group: Sequence[Setup] = ()
    index: int = 0
    case: int = 0


def edge_setups(group: Sequence[Setup]) -> list[EdgeSetup]:
    """Combine each edge case with each of a fault model's choices of traitors."""
    found = list[EdgeSetup]()
    for number, case in enumerate(group[0].simulation.edge_cases):
        for usual in {each.faults.traitors: each for each in group}.values():
            own = {each.name: getattr(usual, each.name) for each in fields(Setup)}
            own |= {"constants": case.constants, "service": case.service}
            found.append(EdgeSetup(**own, group=group, index=len(found), case=number))
    return found


def edge_group(group: Sequence[Setup], handlers: Handlers) -> list[EdgeSetup]:
    """The `edge_setups`, with lies that are made of their own values. Raises `CodeError`."""
    setups = edge_setups(group)
    forged = possible_messages(setups, handlers) if setups and group[0].forged else ()
    return [replace(each, forged=forged) for each in setups]
