"""Checks a page's attack: its solution wins in par, and warns if players who do not read often win."""

from collections.abc import Iterator
from random import Random
from typing import Final

from engine.checker.by_hand.decisions import Decision
from engine.language.parse.syntax import CodeError
from levels.format.io.problems import Problem
from levels.format.orders.reader import problem_of
from levels.format.page.attack import Target, played
from levels.format.page.page import Page
from levels.typed.attack.random_play import random_attack

RANDOM_PLAYERS: Final = 200
MAX_LUCKY: Final = 4


def attack_problems(target: Target) -> Iterator[Problem]:
    try:
        end = played(target.start(), target.solution, "solution")
    except CodeError as error:
        yield problem_of(error)
        return
    if not end.is_broken:
        yield Problem(("attack", "solution"), "this breaks no goal: write an attack that does")
    elif len(target.solution) != target.table.par:
        yield Problem(("attack", "par"), f"this is not the solution's length: write {len(target.solution)}")


def attack_warnings(page: Page) -> Iterator[Problem]:
    """Warn if random players often win the attack. A page for beginners may be meant that way."""
    if (target := page.target) and target.table.fix and len(wins := lucky_wins(page, target)) > MAX_LUCKY:
        example = "; ".join(map(str, sorted(wins, key=len)[0]))
        lucky = f"{len(wins)} of {RANDOM_PLAYERS} random players win, one with “{example}”"
        yield Problem(
            ("attack", "limit"), f"{lucky}: to make it harder, lower the limit, or hide the flaw better"
        )


def lucky_wins(page: Page, target: Target) -> list[tuple[Decision, ...]]:
    """The attacks of those `RANDOM_PLAYERS` who win. Each makes random decisions up to the limit."""
    start, rng = target.start(), Random(0)
    ends = (random_attack(page, start, target.table.limit, rng) for _ in range(RANDOM_PLAYERS))
    return [each.decisions for each in ends if each.is_broken]
