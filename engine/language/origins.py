"""Tells the player's code and variables from the level's, which their names alone cannot."""

from typing import Final

from engine.language.setup import Role

IN_PROTOCOL: Final = "the player's protocol"
"""The first item of `Code.origin` in the player's code.

The line of its heading follows, and then the names of its message's fields.
"""


def level_variables(role: Role) -> frozenset[str]:
    """The variables of a role that the player has not declared.

    Only they mean anything to the game, or to a goal.
    """
    return frozenset(name for name, code in role.variables.items() if code.origin[:1] != (IN_PROTOCOL,))
