"""The standing on a page that opens with an attack."""

from dataclasses import dataclass

from levels.stage.task import Standing


@dataclass(frozen=True, slots=True)
class AttackStanding(Standing):
    """The lengths of the `shortest` attack on a page, and of the shortest before any hint; 0 for none."""

    par: int
    shortest: int
    unaided: int
    is_hinted: bool
