"""A timeout is safe only if every part of the delay has a guaranteed limit, and it must cover their sum.

Needs `heartbeats`. Only as a task.
"""

from dataclasses import dataclass
from itertools import product
from random import Random
from typing import Final

from engine.util.grammar import quantity
from levels.format.stage_fields import StageTables
from levels.generals.arguments import Argument, Case, Marks
from levels.generals.judges.watch import HOURS

LEGS: Final = ("ride there", "writing", "ride back")
NONE_SAFE: Final = HOURS - 1
"""The index of the last target. Each earlier one is a wait of one hour more than its index."""
_FIRST: Final = (2, 1, 2)
"""The limits of the first case are fixed, so that a `[hall]` question can quote them."""
_NOT_LIMITS: Final = ("so far never over {}", "{} on average", "usually {}", "at least {}")


@dataclass(frozen=True)
class Contract(Case):
    """What the riders' guild says about each of `LEGS`.

    Attributes:
        terms, hours: the words for each leg, and the highest number in them.
        loose: the leg whose number is not a limit, if there is one.
    """

    terms: tuple[str, ...]
    hours: tuple[int, ...]
    loose: int | None

    def slowest(self, target: int) -> tuple[int, ...]:
        """The hours of each leg on the night that tests this answer. A loose leg outlasts the wait."""
        extra = max(1, min(target + 2, HOURS) - sum(self.hours))
        return tuple(hours + extra * (leg == self.loose) for leg, hours in enumerate(self.hours))

    def objection(self, marks: Marks) -> str:
        if marks == self.answer:
            return ""
        (target,) = marks
        night = self.slowest(target)
        if self.loose is not None:
            words, took = self.terms[self.loose].capitalize(), f"{LEGS[self.loose]} took {night[self.loose]}"
            return f"“{words}” is no guarantee. Tonight the {took} hours, and you gave up too soon."
        if target == NONE_SAFE:
            return f"All three parts have a guaranteed limit, so no answer can come after hour {sum(night)}."
        if target + 1 < sum(night):
            return f"Every part took as long as allowed, so the answer came at hour {sum(night)}: too late."
        return f"That is safe, but too long: even the slowest answer arrives at hour {sum(night)}."


class Delays(Argument):
    name = "delays"
    role = "the watcher"
    goal = "Find the shortest safe wait"
    rule = "Your wait is safe if a working tower always answers by then. If no wait is safe, say so."
    hints = (
        "Imagine the slowest night that the guild's words allow.",
        "Add up the three limits. But is each of them really a limit?",
    )
    proves = False

    @classmethod
    def mismatch(cls, stage: StageTables) -> str:
        return "" if stage.scenario.protocol == "heartbeats" else "the protocol heartbeats"

    def case(self, series: int, number: int) -> Contract:
        """A series starts with plain limits. Later cases also give a usual time, and one lacks a limit."""
        chance = Random(f"{series} {number}")
        total = 6 + (series + number) % 2 if number else 5 - series % 3
        unlimited = number % self.length == (Random(series).choice((1, 2)) if series else 1)
        total -= 2 * unlimited  # Leave room in the night for the loose leg to take longer.
        hours = chance.choice([each for each in product((1, 2, 3), repeat=len(LEGS)) if sum(each) == total])
        news = "Another tower, with different small print."
        if not series and not number:
            hours, news = _FIRST, "After many complaints, the riders' guild publishes its times."
        terms = [f"at most {quantity(each, 'hour')}" for each in hours]
        longest = hours.index(max(hours))
        if number:
            terms[longest] = f"usually 1 hour, at most {hours[longest]}"
        loose = chance.choice([leg for leg in range(len(LEGS)) if leg != longest]) if unlimited else None
        if loose is None:
            parts = " + ".join(map(str, hours))
            lesson = f"The slowest answer takes {parts} hours. A longer silence means a crash."
        else:
            terms[loose] = _NOT_LIMITS[series % len(_NOT_LIMITS)].format(quantity(hours[loose], "hour"))
            lesson = f"Nothing limits the {LEGS[loose]}, so an answer can come after any wait."
        return Contract(
            story=f"{news} How long do you wait?",
            targets=(*(quantity(wait, "hour") for wait in range(1, HOURS)), "no wait is safe"),
            answer=frozenset({NONE_SAFE if unlimited else sum(hours) - 1}),
            lesson=lesson,
            terms=tuple(terms),
            hours=hours,
            loose=loose,
        )
