"""Decides which fixes are searched on a page that opens with an attack."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from engine.checker.by_hand.decisions import Decision, DecisionError
from levels.course.attack_marks import has_fix
from levels.course.grading.replaying.searches import PageSearches
from levels.store.transcript import Move
from levels.tasks.page import BlankPage
from levels.typed.attack.rematch import with_own_attack
from levels.typed.rulings import Ruling
from levels.typed.saved_tries import SavedTry


class FixSearches(PageSearches):
    """A fix must also survive the student's own attack. It earns one star: the others are for the attack."""

    def _tries_in(self, moves: Sequence[Move]) -> list[SavedTry]:
        """Leaves out those after an impossible attack, where the replay stops."""
        self._attacks: dict[int, tuple[Decision, ...]] = {}
        tries, task = super()._tries_in(moves), BlankPage(self._page)
        now = task.initial()
        with suppress(DecisionError):
            for at, move in enumerate(moves if tries else ()):
                now = task.with_text(now, move["text"]) if move["move"] == "write" else now
                self._attacks[at] = now.attack.best
        self._has_attack = bool(now.attack.best)
        self._file_stars = {each.at: each.stars for each in tries}
        most = int(has_fix(self._level))
        return [replace(each, stars=min(each.stars, most)) for each in tries if each.at in self._attacks]

    def explains_stars(self) -> bool:
        """No judge has a say in the attack, or in its stars."""
        is_disputed = any(each.stars > self._stars(each.at) for each in self._tries)
        return self._has_attack and is_disputed and super().explains_stars()

    def _recorded_stars(self, tries: Sequence[SavedTry]) -> int:
        return (
            0 if self._winners else max((self._file_stars[each.at] for each in tries if each.stars), default=0)
        )

    def _unrecorded_weathers(self, each: SavedTry) -> int:
        """A failure is saved, but a fix that holds before the attack succeeds leaves no trace."""
        ruling = self._rulings.get(each.at)
        has_held = not (each.result or self._attacks[each.at]) and ruling and ruling.verdict.attack
        return len(self._page.weathers) if has_held else 0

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
