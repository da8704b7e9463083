"""Measures what the enemy misses: the mutants that win a page, but fall to an attack ten times as long.

A page gives one mutant of its solutions, and one of each known wrong protocol. Each is judged
without the full search for a proof. `SEED` selects the mutants, and `PAGES` is a list of
ids, separated by spaces. The verdicts on each mutant go to standard error.
"""

import os
import sys
from collections.abc import Iterator, Sequence
from itertools import islice
from pathlib import Path
from typing import Final, Literal, NamedTuple

from benchmarks.report import Figure
from engine.checker.search.rounds.forgery import situations
from engine.judge.driver import Options, check
from engine.oracle.question import DEFAULT_LIMITS
from levels.certification.audits.mutants import mutants
from levels.format.campaign import shipped
from levels.format.page.page import Page, page_of
from levels.format.tracks import page_topics
from levels.typed.rulings import LONGER, read, tidied
from tests.engine.simulator import deep_bugs
from tests.levels.typed.service import samples as chronicle

DRAWS: Final = 5
"""So many mutants of a protocol are drawn to find one that works in calm weather. The others need no enemy."""
TESTS: Final = Path(__file__).parents[1] / "tests"

Outcome = Literal["refuted", "proved", "missed", "survives"]


class Mutant(NamedTuple):
    page: Page
    text: str
    change: str


def figures() -> Iterator[Figure]:
    ids, seed = os.environ.get("PAGES", "").split() or page_topics(), os.environ.get("SEED", "1")
    count = [_reported(each) for id in ids for each in sample(id, seed)].count
    note = f"of {count('missed') + count('survives')} tested winners; "
    note += f"{count('refuted')} refuted, {count('proved')} proved"
    yield Figure("winners that fall later", count("missed"), 0, "mutants", note)


def sample(id: str, seed: str) -> Iterator[Mutant]:
    """Draw a page's mutants. Adding a wrong protocol does not change those of the others."""
    page = page_of(shipped().level(id))
    for originals in (list(page.solutions), *([each] for each in _wrong_protocols(id, page))):
        drawn = (Mutant(page, *each) for each in islice(mutants(page, originals, f"{seed} {originals}"), DRAWS))
        yield from islice((each for each in drawn if _results(each, weathers=1)), 1)


def _wrong_protocols(id: str, page: Page) -> Iterator[str]:
    yield from (each.text for each in page.file.protocol if each.fails)
    for file in sorted(TESTS.glob(f"*/*/protocols/{id}-wrong-*.txt")):
        yield file.read_text(encoding="utf-8")
    yield from (deep_bugs.text_of(name) for name in deep_bugs.NAMES if name.startswith(f"{id}-wrong-"))
    if id == "chronicle":
        yield from map(chronicle.text_of, chronicle.WRONG)


def _reported(mutant: Mutant) -> Outcome:
    print(f"{(outcome := _outcome(mutant)):<9}{mutant.page.file.id}: {mutant.change}", file=sys.stderr)
    return outcome


def _outcome(mutant: Mutant) -> Outcome:
    if not (results := _results(mutant)):
        return "refuted"
    if "tested" not in results:
        return "proved"
    return "survives" if _results(mutant, LONGER) else "missed"


def _results(mutant: Mutant, effort: int = 1, weathers: int | None = None) -> Sequence[str]:
    """The results in the first so many weathers, or in all. They are empty unless it passes each."""
    program = read(mutant.page, tidied(mutant.text))
    setups = [situations(program, each.setups) for each in mutant.page.weathers[:weathers]]
    options = Options(effort=effort, shortens=False, full_proof=False)
    verdict = check(setups, program.handlers, DEFAULT_LIMITS, options)[1]
    return verdict.results if verdict.holds else ()
