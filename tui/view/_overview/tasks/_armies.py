"""The tents of an army that a task is about."""

from collections.abc import Collection, Sequence

from engine.orders import ATTACK
from tui.view.boards.visibility import Visibility
from tui.view.scenes.ring import tents
from tui.view.scenes.ring.picture import Tent
from tui.view.scenes.ring.scene import Ring


def at_night(names: Sequence[str], mine: Collection[int] = ()) -> Ring:
    """The ring of tents before a run, with no traitors or decisions shown. `mine` are the player's tents."""
    return Ring(
        tuple(
            Tent(name, "gold" if p in mine else "plain", "commander" * (p == 0), ())
            for p, name in enumerate(names)
        )
    )


def at_dawn(sight: Visibility, *, marches: bool = True) -> Ring:
    """The ring of tents after a run, which shows the traitors and the decisions."""
    attacks = [sight.decided[p] == ATTACK for p in sight.loyal]
    camps = tuple(tent._replace(evidence=()) for tent in tents.tents(sight))
    return Ring(camps, march=float(marches and any(attacks)), united=all(attacks))
