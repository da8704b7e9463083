"""Par on a blank page: the scores of a textbook solution, any one of which earns the second star."""

from collections.abc import Iterable, Mapping

from levels.format.page.page import Page


def par_of(page: Page) -> Mapping[str, int]:
    """Par for each measure that has one. Packs before format 6 have none, so that their marks stay the same."""
    par = page.file.records.par if page.has_par else {}
    return {name: par[name] for name in page.records if name in par}


def reaches_par(page: Page, all_scores: Iterable[Mapping[str, int]]) -> bool:
    """Whether the scores of any protocol equal or beat par in some measure."""
    par = par_of(page)
    return any(name in par and score <= par[name] for scores in all_scores for name, score in scores.items())
