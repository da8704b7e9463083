"""The audit `mutants`: a blank page must accept no mutant of a solution that the exact search refutes."""

from collections.abc import Iterable, Iterator
from itertools import islice
from random import Random
from typing import Final

from engine.checker.search.rounds.forgery import situations
from engine.checker.search.verdicts import Verdict
from engine.judge.driver import Options, check
from engine.language.mutants import mutants_of
from engine.oracle.question import DEFAULT_LIMITS
from levels.format.page.page import Page
from levels.typed.rulings import mistake_in, read, tidied

MUTANTS: Final = 30


def mutants(page: Page, originals: Iterable[str], seed: int | str = 0) -> Iterator[tuple[str, str]]:
    """Yield the mutants that the language accepts, in a seeded order, each with its changed line."""
    found = {each.text: f"{each.old} -> {each.new}" for text in originals for each in mutants_of(text)}
    shuffled = Random(seed).sample(list(found.items()), len(found))
    return (each for each in shuffled if not mistake_in(page, each[0]))


def missed_mutants(page: Page) -> Iterator[str]:
    is_any_refuted = False
    for text, change in islice(mutants(page, page.solutions), MUTANTS):
        if not _verdict(page, text, Options(shortens=False, full_proof=False)).holds:
            is_any_refuted = True
        elif _verdict(page, text, Options(shortens=False, exact=True)).attack:
            yield f"the random runs miss a bug that the exact search finds, after the edit {change}"
    if not is_any_refuted:
        yield "no mutant of a solution fails: strengthen the enemy or the goals"


def _verdict(page: Page, text: str, options: Options) -> Verdict:
    program = read(page, tidied(text))
    weathers = [situations(program, weather.setups) for weather in page.weathers]
    return check(weathers, program.handlers, DEFAULT_LIMITS, options)[1]
