"""Checks a page's claims: each protocol gets its stated verdict, and each record is achieved."""

from collections.abc import Iterator

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.page.page import Page
from levels.io.problems import Problem
from levels.page.explain.narrator import Narrator
from levels.page.explain.story import Story
from levels.page.finale import blocking_runs, finale_run
from levels.page.rulings import Ruling, rule, tidied


def summary(ruling: Ruling) -> str:
    """The result, as the end of a sentence about the protocol."""
    if ruling.mistake or ruling.program is None:
        return f"has a mistake on line {ruling.mistake and ruling.mistake.line}: {ruling.mistake}"
    if attack := ruling.verdict.attack:
        return f"fails in “{ruling.weather.title}”: {Narrator(ruling.page, Story(ruling.program, attack)).text}"
    return (
        "wins" if ruling.verdict.holds else f"is undecided in “{ruling.weather.title}”: {ruling.verdict.grew}"
    )


def problems_of(page: Page, limits: SearchLimits = DEFAULT_LIMITS) -> Iterator[Problem]:
    """Each problem has the path of the key to change. Raises `Stopped` if the limits cancel a search."""
    file, winners = page.file, list[Ruling]()
    starter = rule(page, tidied(file.page.starter), limits)
    if starter.passed != 1 or not starter.verdict.attack or starter.mistake:
        yield Problem(("page", "starter"), f"this must fail in the second weather, but it {summary(starter)}")
    for at, table in enumerate(file.protocol):
        ruling = rule(page, tidied(table.text), limits)
        refuted_by = ruling.weather.title if ruling.verdict.attack else None
        if ruling.verdict.holds is None or refuted_by != table.fails:
            expected = f"fail in “{table.fails}”" if table.fails else "win"
            yield Problem(
                ("protocol", at, "text"), f"this protocol should {expected}, but it {summary(ruling)}"
            )
        if ruling.verdict.holds:
            winners.append(ruling)
    if not page.solutions:
        yield Problem(("page",), "nothing shows that this page can be won: add a [[protocol]] that wins")
    if not winners:
        return
    for measure, record in file.records.best.items():
        best = min((each.scores[measure] for each in winners if measure in each.scores), default=None)
        if best != record:
            remedy = "add a [[protocol]] that needs no timeout" if best is None else f"write {best}"
            yield Problem(("records", "best", measure), f"no protocol has this as the best score: {remedy}")
    for ruling in winners:
        if file.finale and not _finale_fails(ruling, limits):
            yield Problem(
                ("finale",), f"the protocol “{ruling.title}” survives the finale: make the finale harder"
            )


def _finale_fails(ruling: Ruling, limits: SearchLimits) -> bool:
    run = finale_run(ruling, limits)
    return run is not None and (run.failure is not None or any(blocking_runs(ruling, run)))
