"""Removes one thing at a time from a winning protocol, and keeps the removals that only the enemy exposes.

Every limit counts work, so the same protocol and seed give the same flaws on every machine.
"""

from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from itertools import chain
from random import Random
from typing import Final, NamedTuple

from engine.checker.search.fault_models import includes
from engine.checker.search.rounds.forgery import situations
from engine.checker.search.verdicts import Verdict
from engine.checker.world.trace import Trace
from engine.judge.driver import Options, check
from engine.language.mutants import removals_of
from engine.language.parse.syntax import CodeError
from engine.language.setup import ERROR, Handlers
from engine.oracle.question import DEFAULT_LIMITS, Result, SearchLimits
from engine.simulator.schedule import steps_of_a_tested_win
from levels.cards.puzzle import survive_calm
from levels.explain.story import Story
from levels.format.level import Level
from levels.format.orders.night import Night
from levels.format.orders.stages import nights_of
from levels.format.page.page import Page, page_of
from levels.typed.rulings import Ruling, read

QUESTIONS: Final = 3
POOL: Final = 5
"""A student gets `QUESTIONS` of a protocol's flaws. The search ends once it has `POOL`, on different lines."""
MAX_STEPS: Final = 60
"""A longer run cannot be discussed in a minute."""
SIMULATOR_STEPS: Final = (15_000, 200_000)
CARD_STATES: Final = (1_000, DEFAULT_LIMITS.states)
"""The work for each removal in each pass. Most flaws show at once, so the second only fills the sheet."""


class Protocol(NamedTuple):
    """Cards for the night with this number, or for night 0, a typed protocol without its comments."""

    level: Level
    night: int
    orders: Handlers | str

    @property
    def cards(self) -> Night:
        return next(each for each in nights_of(self.level) if each.number == self.night)


@dataclass(frozen=True)
class Removal:
    """A protocol without one thing.

    Attributes:
        line: its number, from 1. Cards are numbered through all the blocks.
        new: what the line now reads; "" if it is gone.
        is_check: whether a condition was removed.
        is_own: False if the line was given to the student.
    """

    orders: Handlers | str
    line: int
    old: str
    new: str
    is_check: bool
    is_own: bool = True


class Flaw(NamedTuple):
    """A removal that works without faults, and the run that breaks it. A typed protocol also has a `ruling`."""

    removal: Removal
    run: Trace
    ruling: Ruling | None = None


def flaws_of(protocol: Protocol, random: Random) -> list[Flaw]:
    """Flaws on different lines. The student's own lines are tried first, and of those, the checks."""
    attack: Callable[[Removal, int], Flaw | bool]
    if isinstance(protocol.orders, str):
        page = page_of(protocol.level)
        left, attack = list(_typed_removals(page, protocol.orders)), partial(_attack_text, page)
    else:
        left, attack = (
            list(_card_removals(protocol.cards, protocol.orders)),
            partial(_attack_cards, protocol.cards),
        )
    left.sort(key=lambda each: (not each.is_own, random.random() * (1 if each.is_check else 3)))
    found: dict[int, Flaw] = {}
    for work, wanted in zip(CARD_STATES if protocol.night else SIMULATOR_STEPS, (POOL, QUESTIONS), strict=True):
        for removal in (each for each in list(left) if len(found) < wanted and each.line not in found):
            if result := attack(removal, work):
                left.remove(removal)
            if isinstance(result, Flaw) and _is_fit(result):
                found[removal.line] = result
    return list(found.values())


def _is_fit(flaw: Flaw) -> bool:
    """An error in the code, such as a missing key, says nothing about the protocol."""
    assert flaw.run.failure is not None
    if flaw.ruling and flaw.ruling.program:
        return not flaw.ruling.error and len(Story(flaw.ruling.program, flaw.run).steps) <= MAX_STEPS
    return flaw.run.failure.goal != ERROR and len(flaw.run.moves) <= MAX_STEPS


def _typed_removals(page: Page, text: str) -> Iterator[Removal]:
    given = set(map(str.strip, page.file.page.starter.split("\n")))
    for edit, kind in removals_of(text):
        is_own = edit.old not in given or kind == "disk"
        yield Removal(edit.text, edit.line, edit.old, edit.new, kind == "check", is_own)


def _attack_text(page: Page, removal: Removal, steps: int) -> Flaw | bool:
    """The flaw, or else whether it is settled that this removal makes no question."""
    assert isinstance(removal.orders, str)
    with suppress(CodeError):
        program = read(page, removal.orders)
        weathers = [situations(program, each.setups) for each in page.weathers]
        calm = check(weathers[:1], program.handlers, DEFAULT_LIMITS, Options(exact=True, shortens=False))[1]
        is_settled = True
        for at, weather in () if calm.attack or calm.error else list(enumerate(weathers))[1:]:
            if not any(includes(harder[0], weather[0]) for harder in weathers[at + 1 :]):
                found = _within(
                    steps, partial(check, [weather], program.handlers), steps_of_a_tested_win([weather], 1)
                )
                if found.attack:
                    ruling = Ruling(page, removal.orders, program, None, at, found, setups=(*chain(*weathers),))
                    return Flaw(removal, found.attack, ruling)
                is_settled &= found.results == ("proved",)
        return is_settled
    return True


def _within(
    steps: int, search: Callable[[SearchLimits, Options], tuple[int, Verdict]], planned: int
) -> Verdict:
    """Stop a search after so many of its `planned` steps, unless it is only shortening a failing run."""
    progress, results = [0.0], list[Result]()
    limits = SearchLimits(
        stop=lambda: progress[-1] * planned > steps and "fails" not in results,
        on_result=lambda _, each: results.append(each),
        on_simulated=progress.append,
    )
    return search(limits, Options(full_proof=False))[1]


def _card_removals(night: Night, orders: Handlers) -> Iterator[Removal]:
    places = [(block, at) for block in night.headings for at in range(len(orders[block]))]
    for number, (block, at) in enumerate(places, 1):
        if block in night.open:
            lines, card = orders[block], orders[block][at]
            is_check = "return" in night.cards[card.card].code[card.setting].source
            shorter = orders | {block: (*lines[:at], *lines[at + 1 :])}
            yield Removal(
                shorter, number, night.text(card), "", is_check, card not in night.given.get(block, ())
            )


def _attack_cards(night: Night, removal: Removal, states: int) -> Flaw | bool:
    assert isinstance(removal.orders, Handlers)
    if not survive_calm(night, removal.orders):
        return True
    found = night.verdict(removal.orders, SearchLimits(states))
    return Flaw(removal, found.attack) if found.attack else bool(found.holds or found.error)
