"""Decides which fixes are searched on a page that opens with an attack."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from engine.checker._by_hand.decisions import Decision, DecisionError
from levels.classroom._attack_marks import has_fix
from levels.classroom.grading.searches import PageSearches
from levels.page._attack.rematch import with_own_attack
from levels.page.rulings import Ruling
from levels.page.saved_tries import SavedTry
from levels.player_data.transcript import Move
from levels.tasks.page import BlankPage


class FixSearches(PageSearches):
    """A fix must also survive the student's own attack. It earns one star: the others are for the attack."""

    def _tries_in(self, moves: Sequence[Move]) -> list[SavedTry]:
        """Leaves out those after an impossible attack, where the replay stops."""
        self._attacks: dict[int, tuple[Decision, ...]] = {}
        tries, task = super()._tries_in(moves), BlankPage(self._page)
        now = task.initial()
        with suppress(DecisionError):
            for at, move in enumerate(moves[: tries[-1].at + 1] if tries else ()):
                now = task.with_text(now, move["text"]) if move["move"] == "write" else now
                self._attacks[at] = now.attack.best
        most = int(has_fix(self._level))
        return [replace(each, stars=min(each.stars, most)) for each in tries if each.at in self._attacks]

    def _as_played(self, each: SavedTry, ruling: Ruling) -> Ruling:
        return with_own_attack(ruling, self._attacks[each.at])

    def _verify_claims(self) -> Sequence[SavedTry]:
        # A fix that holds before the attack succeeds comes with no claim.
        for each in self._tries:
            if not (self._winners or self._attacks[each.at] or self._saved(each)):
                self._verify(each)
        return super()._verify_claims()

    def _stars(self, until: int) -> int:
        return min(1, super()._stars(until))
