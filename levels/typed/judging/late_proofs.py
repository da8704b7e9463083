"""Tries to prove a protocol after it has been tested. Stars and marks never depend on the result."""

from contextlib import suppress
from dataclasses import replace

from engine.checker.search.fault_models import is_calm
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.verdict_store import VerdictStore
from levels.stage.turns import Stopped
from levels.typed.rulings import Ruling, final, rule


def awaits_proof(ruling: Ruling) -> bool:
    """Whether the full exact search has been left out, and has a weather to work on.

    A page whose last weather has no such search cannot be proved, so its wins are final.
    """
    if not ruling.page.weathers[-1].setups[0].provable:
        return False
    setups = (each.setups[0] for each in ruling.tested)
    return not ruling.full_proof and any(each.provable and not is_calm(each) for each in setups)


def with_proof(
    ruling: Ruling, limits: SearchLimits = DEFAULT_LIMITS, store: VerdictStore | None = None
) -> Ruling:
    """Judge a ruling's protocol again, with the full exact search.

    Raises `Stopped` or `EnemyUnavailableError`.
    """
    found = final(rule(ruling.page, ruling.text, limits, store, effort=ruling.effort, reuses_replies=True))
    return replace(found, follows_win=bool(ruling.verdict.holds))


def with_cached_proof(win: Ruling, store: VerdictStore) -> Ruling:
    """Add to a win any proofs that the store already has, without searching."""
    if awaits_proof(win):
        with suppress(Stopped):
            found = with_proof(win, SearchLimits(stop=lambda: True), store)
            return found if found.verdict.holds else win
    return win
