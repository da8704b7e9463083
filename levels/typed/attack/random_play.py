"""A player who makes random decisions."""

from random import Random
from typing import Final

from engine.checker.by_hand import naming
from engine.checker.by_hand.decisions import Decision
from engine.checker.by_hand.position import Position
from engine.checker.by_hand.rules import attempt, follow, verbs
from levels.format.page.page import Page
from levels.typed.attack.forging import blank_forms

_MAX_EDITS: Final = 8
_TRIES_PER_DECISION: Final = 10
_OBSTRUCTIVE: Final = ("cut", "hold", "kill", "lose", "repeat")
_RARELY: Final = 0.2
"""The weight of an obstructive decision.

These mostly waste a move, so making them often would make a page seem harder than it is.
"""
_SAMPLES: Final = 3
_SAMPLE_LENGTH: Final = 8


def samples(page: Page, start: Position) -> list[Position]:
    """The ends of a few typical runs, from which a board can learn what the variables hold."""
    assert page.target is not None
    rng, onward = Random(0), [Decision("talk"), *[Decision("round")] * start.setup.rounds]
    runs = [follow(random_attack(page, start, _SAMPLE_LENGTH, rng), onward) for _ in range(_SAMPLES)]
    return [follow(start, page.target.solution), *runs]


def random_attack(page: Page, now: Position, length: int, rng: Random) -> Position:
    for _ in range(_TRIES_PER_DECISION * length):
        if now.is_over or len(now.decisions) == length:
            break
        now = attempt(now, random_decision(page, now, rng)) or now
    return now


def random_decision(page: Page, now: Position, rng: Random) -> Decision:
    """Choose a random decision of a random kind. It need not be possible."""
    kinds = sorted(verbs(now))
    [verb] = rng.choices(kinds, [_RARELY if each in _OBSTRUCTIVE else 1 for each in kinds])
    messages = now.repeatable if verb == "repeat" else now.in_flight
    if verb in ("deliver", "hold", "lose", "repeat") and messages:
        return naming.about_message(now, verb, messages, rng.randrange(len(messages)))
    if verb in ("talk", "cut") and now.loyal:
        return naming.about(now, verb, sorted(rng.sample(now.loyal, rng.randint(1, len(now.loyal)))))
    if verb in ("crash", "kill") and now.loyal:
        return naming.about(now, verb, [rng.choice(now.loyal)])
    if verb == "lie" and (forms := blank_forms(page, now)):
        form = rng.choice(forms)
        for _ in range(rng.randint(1, _MAX_EDITS)):
            row = rng.choice(list(form.rows()))
            form = rng.choice((row.less, row.more, row.toggled))
        return form.decision
    choices = [each for each in (*naming.timer_choices(now), *naming.client_choices(now)) if each.verb == verb]
    return rng.choice(choices or [Decision(verb)])
