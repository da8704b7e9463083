"""The clocks of films that replay an attack."""

from dataclasses import dataclass, field

from engine.checker.live.clock import ProtocolClock
from levels.explain.narrator import Narrator


@dataclass(frozen=True)
class AttackClock(ProtocolClock):
    """Plays the enemy's attack as a film.

    `narrator` knows the run's turning point, and the steps that concern it.
    """

    narrator: Narrator = field(kw_only=True)


@dataclass(frozen=True, kw_only=True)
class EditedClock(ProtocolClock):
    """Plays an attack on edited code. `change` says what the edit does, and `changed_at` when, or is 0."""

    change: str
    changed_at: int
