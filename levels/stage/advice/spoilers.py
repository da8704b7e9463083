"""Decides which of the oracle's hints a pack with `move_hints = false` withholds."""

from typing import Final

from levels.format.nudges import is_nudge
from levels.stage.task import Hint

HONESTY_WINS: Final = "From here, you win just by playing honestly."


def gives_move(hint: Hint) -> bool:
    """Whether a hint names a move other than a free run of the player's own orders.

    A second hint often leaves only one option, so it must be a question, or repeat what the board shows.
    """
    if hint.tier == 3 or hint.label not in ("", "run") or hint.text == HONESTY_WINS:
        return True
    return hint.tier == 2 and not (hint.free or is_nudge(hint.text))
