"""The clock of a film that the enemy has made. A `Film` is a released named tuple, so its fields are fixed."""

from dataclasses import dataclass, field

from engine.checker.live.clock import ProtocolClock
from levels.page.explain.narrator import Narrator


@dataclass(frozen=True)
class AttackClock(ProtocolClock):
    """Plays the enemy's attack as a film.

    `narrator` knows the run's turning point, and the steps that concern it.
    """

    narrator: Narrator = field(kw_only=True)
    length: int = field(kw_only=True)

    @property
    def is_whole(self) -> bool:
        """Whether the clock still has all its frames. A program may have cut some."""
        return len(self.frames) == self.length


@dataclass(frozen=True, kw_only=True)
class EditedClock(ProtocolClock):
    """Plays an attack on edited code. `change` says what the edit does, and `changed_at` when, or is 0."""

    change: str
    changed_at: int
