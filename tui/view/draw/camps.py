"""The camps and roads that a map shows."""

from dataclasses import dataclass
from typing import Literal

from tui.view.draw.glyphs import Glyphs


@dataclass(frozen=True, slots=True)
class Camp:
    """A general's camp. `mine` marks the player's, and `order` ("" if unknown) is final if `decided`."""

    name: str
    kind: Literal["loyal", "traitor", "unknown", "crashed"]
    mine: bool = False
    order: str = ""
    decided: bool = False

    def sign(self, glyphs: Glyphs) -> tuple[str, str]:
        """The symbol for `kind`, and its tone."""
        return {
            "loyal": (glyphs.bullet if self.decided else glyphs.hollow, "loyal"),
            "traitor": (glyphs.dagger, "lie"),
            "unknown": ("?", "muted"),
            "crashed": (glyphs.cross, "muted"),
        }[self.kind]


@dataclass(frozen=True, slots=True)
class Road:
    """A message between two camp indices. `order` is ATTACK, RETREAT, "notes" (several) or "" (hidden)."""

    sender: int
    receiver: int
    order: str = ""
    state: Literal["draft", "gate", "sent", "captured", "silent"] = "sent"
    lie: bool = False
