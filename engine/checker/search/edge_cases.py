"""Makes the setups for a level's edge cases: inputs with ties, repeats, zeros or empty values.

They are attacked as a separate group, so the usual inputs keep their steps, their seeds and their lies.
"""

from collections.abc import Sequence
from dataclasses import dataclass, fields, replace

from engine.checker.search.rounds.forgery import possible_letters
from engine.language.setup import Orders, Setup


@dataclass(frozen=True, eq=False)
class EdgeSetup(Setup):
    """A setup with the level's edge case number `case`. It has this `index` in `edge_setups(weather)`."""

    weather: Sequence[Setup] = ()
    index: int = 0
    case: int = 0


def edge_setups(weather: Sequence[Setup]) -> list[EdgeSetup]:
    """Combine each edge case with each of a fault model's choices of traitors."""
    found = list[EdgeSetup]()
    for number, case in enumerate(weather[0].simulation.edge_cases):
        for usual in {each.enemy.traitors: each for each in weather}.values():
            own = {each.name: getattr(usual, each.name) for each in fields(Setup)}
            own |= {"constants": case.constants, "service": case.service}
            found.append(EdgeSetup(**own, weather=weather, index=len(found), case=number))
    return found


def edge_weather(weather: Sequence[Setup], orders: Orders) -> list[EdgeSetup]:
    """The `edge_setups`, with lies that are made of their own values. Raises `CodeError`."""
    setups = edge_setups(weather)
    forged = possible_letters(setups, orders) if setups and weather[0].forged else ()
    return [replace(each, forged=forged) for each in setups]
