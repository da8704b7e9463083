"""Checks a page's attack: its solution must win in par, and a player who moves at random should not."""

from collections.abc import Iterator
from random import Random
from typing import Final

from engine.checker.by_hand import naming
from engine.checker.by_hand.decisions import Decision
from engine.checker.by_hand.position import AttackPosition
from engine.checker.by_hand.rules import attempt, follow, verbs
from engine.language.parse.syntax import CodeError
from levels.format.io.problems import Problem
from levels.format.orders.reader import problem_of
from levels.format.page.attack import Target, played
from levels.format.page.page import Page
from levels.typed.attack.options import blank_forms

_MAX_EDITS: Final = 8
_TRIES_PER_DECISION: Final = 10
_OBSTRUCTIVE: Final = ("cut", "hold", "kill", "lose", "repeat")
_RARELY: Final = 0.2
"""The weight of an obstructive decision.

These mostly waste a move, so making them often would make a page seem harder than it is.
"""
_SAMPLES: Final = 3
_SAMPLE_LENGTH: Final = 8


def samples(page: Page, start: AttackPosition) -> list[AttackPosition]:
    """The ends of a few typical runs, from which a board can learn what the variables hold."""
    assert page.target is not None
    rng, onward = Random(0), [Decision("talk"), *[Decision("round")] * start.setup.rounds]
    runs = [follow(random_attack(page, start, _SAMPLE_LENGTH, rng), onward) for _ in range(_SAMPLES)]
    return [follow(start, page.target.solution), *runs]


def random_attack(page: Page, now: AttackPosition, length: int, rng: Random) -> AttackPosition:
    for _ in range(_TRIES_PER_DECISION * length):
        if now.is_over or len(now.decisions) == length:
            break
        now = attempt(now, random_decision(page, now, rng)) or now
    return now


def random_decision(page: Page, now: AttackPosition, rng: Random) -> Decision:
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


# Checks a page's attack: its solution wins in par, and warns if players who do not read often win.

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
