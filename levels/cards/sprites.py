"""Chooses the sprite of each figure, from the level's variables."""

from collections.abc import Mapping
from typing import Any

from engine.language.run.interpreter import Meter, evaluate, items_of
from levels.format.art import PERSON, sprite_for
from levels.format.orders.night import Figure, Night


def sprites_of(night: Night, cast: Mapping[str, str], names: Mapping[str, Any]) -> tuple[str, ...]:
    """A sprite for each of the `portraits`, in their order. Raises `CodeError`."""
    by_role, meter = {figure.role: figure for figure in night.figures}, Meter()

    def chosen(figure: Figure | None, it: object, otherwise: str) -> str:
        known = {**names, "it": it}
        fitting = (name for when, name in (figure.sprites if figure else ()) if evaluate(when, known, meter))
        return next(fitting, otherwise)

    found = []
    for process, role in cast.items():
        if process in names["traitors"]:
            found.append(sprite_for(role) if role in ("commander", "spy") else "traitor")
        else:
            found.append(chosen(by_role.get(role), names[process], sprite_for(role)))
    for figure in (each for each in night.figures if each.role is None):
        items = items_of(evaluate(figure.each, names, meter)) if figure.each else None
        found += (chosen(figure, item, PERSON) for item in (items if isinstance(items, tuple) else (items,)))
    return tuple(found)
