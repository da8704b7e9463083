"""Tells the player's code and variables from the level's, which their names alone cannot."""

from typing import Final

from engine.checker.setup import Role

IN_PROTOCOL: Final = "the player's protocol"
"""The `Code.origin` of typed code. The line of its heading follows, and the names of its letter's values."""


def level_variables(role: Role) -> frozenset[str]:
    """Those that the player has not declared. Only they mean anything to the game, or to a goal."""
    return frozenset(name for name, code in role.variables.items() if code.origin[:1] != (IN_PROTOCOL,))
