"""Lists the audits of a level, each with a digest of the content that its result depends on."""

import json
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from hashlib import sha256
from typing import Any, Final

from engine.language.setup import Handlers
from levels.cards.certify import problems_of
from levels.cards.explain.diagnosis import explain
from levels.cards.winners.audit import audit, is_built
from levels.cards.winners.listing import in_one_line, lines_of
from levels.certification.audits.mutants import missed_mutants
from levels.certification.audits.one_edit import one_edit_problems
from levels.certification.audits.settings import AuditSettings, NightSettings
from levels.certification.audits.two_edits import two_edit_problems
from levels.format.level import Level
from levels.format.orders.night import Night
from levels.format.orders.stages import nights_of
from levels.format.orders.tables import OrdersFile
from levels.format.page.page import page_of

_TRIES: Final = 2_000
_STATES: Final = 100_000
"""The budget of the audit `winners`. The largest nights leave most of their winners undecided within it."""


@dataclass(frozen=True)
class Audit:
    """One audit of a night, or of a blank page if `night` is None. It passes if `run` yields no problem."""

    kind: str
    night: int | None
    digest: str
    run: Callable[[], Iterator[str]]

    @property
    def name(self) -> str:
        return f"night {self.night}, {self.kind}" if self.night else self.kind


def audits_of(level: Level, settings: AuditSettings) -> list[Audit]:
    """The audits of a level, with the slowest kind last. Listing them needs no search."""
    if level.is_page:
        page = page_of(level)
        digest = _digest(level.play_digest, page.solutions)
        return [Audit("mutants", None, digest, partial(missed_mutants, page))] if page.solutions else []
    if not (nights := nights_of(level)):
        return []
    gameplay = OrdersFile.model_validate_json(json.dumps(level.data)).gameplay()
    inherited = [Handlers(), *(night.solution for night in nights)]
    digests = [_night_digest(gameplay, night, inherited[night.number - 1]) for night in nights]
    audits, slowest = [], []
    for night in filter(is_built, nights):
        number, own = night.number, settings.of(level.id, night.number)
        before, digest = inherited[number - 1], digests[number - 1]
        if number > 1:
            run = partial(one_edit_problems, night, before, own.small_step)
            audits.append(Audit("one-edit", number, _digest(digest, own.small_step), run))
        audits.append(Audit("shorter", number, digest, partial(_shorter_problems, night, before)))
        # The winners also face the enemies of the other nights.
        reviews = [(review.goals, review.block, review.lines) for review in own.reviewed]
        run = partial(_unreviewed_winners, night, nights, own)
        audits.append(Audit("winners", number, _digest(digests, number, reviews), run))
        slowest.append(Audit("two-edits", number, digest, partial(two_edit_problems, night)))
    return audits + slowest


def _shorter_problems(night: Night, before: Handlers) -> Iterator[str]:
    return (problem.message for problem in problems_of(night, before))


def _unreviewed_winners(night: Night, nights: Sequence[Night], settings: NightSettings) -> Iterator[str]:
    found = audit(night, nights, _TRIES, _STATES)
    if not found.wins:
        yield "no orders win, not even the solution"
    for result in found.enemies:
        for winner in result.broken:
            goal = winner.attack.failure.goal if winner.attack.failure else ""
            if not any(review.covers(lines_of(night, winner.orders), goal) for review in settings.reviewed):
                yield (
                    f"{in_one_line(night, winner.orders)} wins, but fails the goal “{goal}” against "
                    f"{result.enemy}: {explain(night, winner.attack).text}"
                )


def _night_digest(gameplay: dict[str, Any], night: Night, before: Handlers) -> str:
    """Covers the rules up to this night, which it inherits, and the orders and cards that it uses. No text."""
    designs = [
        sorted(orders.bodies) for orders in (night.opening(before), night.solution, *night.wrong.values())
    ]
    cards = {*night.hand, *(line.card for design in designs for _, lines in design for line in lines)}
    goals = {goal.id for goal in night.all_goals}
    rules = {
        **gameplay,
        "cards": {id: card for id, card in gameplay.get("cards", {}).items() if id in cards},
        "goals": {id: goal for id, goal in gameplay.get("goals", {}).items() if id in goals},
        "night": gameplay["night"][: night.number],
        "attacks": None,
    }
    return _digest(rules, designs)


def _digest(*content: object) -> str:
    return sha256(json.dumps(content, sort_keys=True).encode()).hexdigest()[:16]
