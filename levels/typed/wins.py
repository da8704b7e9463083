"""What a win earns: its par, and the proofs that may follow it, on which stars and marks never depend."""

from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import replace

from engine.checker.search.fault_models import is_fault_free
from engine.language.parse.syntax import CodeError
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.page.page import Page
from levels.format.verdict_store import VerdictStore
from levels.stage.turns import Stopped
from levels.typed.rulings import Ruling, final, read, rule, with_cost

# Tries to prove a protocol after it has been tested. Stars and marks never depend on the result.


def awaits_proof(ruling: Ruling) -> bool:
    """Whether the full exact search has been left out, and has a weather to work on.

    A page whose last weather has no such search cannot be proved, so its wins are final.
    """
    if not ruling.page.weathers[-1].setups[0].provable:
        return False
    setups = (each.setups[0] for each in ruling.tested)
    return not ruling.full_proof and any(each.provable and not is_fault_free(each) for each in setups)


def with_proof(
    ruling: Ruling, limits: SearchLimits = DEFAULT_LIMITS, store: VerdictStore | None = None
) -> Ruling:
    """Judge a ruling's protocol again, with the full exact search.

    Raises `Stopped` or `SimulatorUnavailableError`.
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


# Par on a blank page: the scores of a textbook solution, any one of which earns the second star.


def par_of(page: Page) -> Mapping[str, int]:
    """Par for each measure that has one. Packs before format 6 have none, so that their marks stay the same."""
    par = page.file.records.par if page.has_par else {}
    return {name: par[name] for name in page.records if name in par}


def reaches_par(page: Page, all_scores: Iterable[Mapping[str, int]]) -> bool:
    """Whether the scores of any protocol equal or beat par in some measure."""
    par = par_of(page)
    return any(name in par and score <= par[name] for scores in all_scores for name, score in scores.items())


# What a protocol would earn if it held, which needs no search.


def if_won(page: Page, text: str) -> Ruling | None:
    """A ruling without a verdict, which has the scores and the name of a win; None after an error."""
    try:
        program = read(page, text)
        return with_cost(Ruling(page, text, program), program)
    except CodeError:
        return None
