"""A stamp under the seal stops a replay only if it never repeats.

Needs `signed-messages`. Only as a task.
"""

from collections.abc import Callable
from dataclasses import dataclass
from itertools import combinations, product
from random import Random
from typing import Final, NamedTuple

from engine.model.orders import ATTACK, RETREAT, Order
from levels.format.stage_fields import StageTables
from levels.generals.arguments import Argument, Case, Marks

_LETTERS, _WHEEL = 9, 4
_DAYS: Final = (("Mon", 3), ("Tue", 4), ("Mon", 10), ("Tue", 11))
_HOURS: Final = ("dawn", "noon", "dusk")


class Moment(NamedTuple):
    """When an order is given. `place` counts the orders before it."""

    place: int
    weekday: str
    day: int
    hour: str

    def __str__(self) -> str:
        return f"{self.weekday} {self.day} May, {self.hour}"


class StampedLetter(NamedTuple):
    moment: Moment
    order: Order
    stamp: str


_SCHEMES: Final[tuple[tuple[str, Callable[[Moment], str], str], ...]] = (
    (
        "But your proof assumed one order a day. Now Caesar gives several, and his stamp is the date.",
        lambda at: f"{at.day} May",
        "A date lasts all day, so the earlier letter still looks new.",
    ),
    (
        "A new siege, and a finer stamp: the day of the week and the time of day.",
        lambda at: f"{at.weekday}, {at.hour}",
        "A week later, the same stamp comes round again.",
    ),
    (
        f"Caesar gives up on clocks. A wheel stamps his orders 1 to {_WHEEL}, and then starts again.",
        lambda at: f"No. {at.place % _WHEEL + 1}",
        "The counter wraps around, and an old letter is valid again.",
    ),
)
"""The story, the stamp and the lesson of each case in a series."""


@dataclass(frozen=True)
class Diary(Case):
    """The commander's letters, earliest first. Each is a target."""

    letters: tuple[StampedLetter, ...]

    def pair(self, marks: Marks) -> tuple[StampedLetter | None, StampedLetter | None]:
        """The marked RETREAT and the marked ATTACK; None unless there is exactly one."""
        kept, spoiled = (
            [self.letters[at] for at in marks if self.letters[at].order == order] for order in (RETREAT, ATTACK)
        )
        return kept[0] if len(kept) == 1 else None, spoiled[0] if len(spoiled) == 1 else None

    def objection(self, marks: Marks) -> str:
        kept, spoiled = self.pair(marks)
        if not kept or not spoiled:
            return "Mark exactly two letters: one RETREAT and one ATTACK."
        if kept.moment > spoiled.moment:
            return f"On {spoiled.moment}, Caesar has not written that RETREAT yet."
        if kept.stamp != spoiled.stamp:
            return f"Refused: your stamp is “{kept.stamp}”, and the new order's is “{spoiled.stamp}”."
        return ""


class Stamps(Argument):
    name = "stamps"
    role = "the traitor"
    traitor = True
    goal = "Spoil an attack with a replay"
    rule = (
        "Mark a RETREAT to keep, and an ATTACK to spoil with it. "
        "Your letter is refused unless its stamp matches the new order's."
    )
    hints = (
        "Work out the stamp on each letter. Is every stamp different?",
        "Find a RETREAT and a later ATTACK that get the same stamp.",
    )
    several = True
    proves = False

    @classmethod
    def mismatch(cls, stage: StageTables) -> str:
        return "" if stage.scenario.protocol == "signed-messages" else "the protocol signed-messages"

    def case(self, series: int, number: int) -> Diary:
        """One replay works. Another pair is in the wrong order, and the previous case's trick fails."""
        random, kind = Random(f"{series} {number}"), number % len(_SCHEMES)
        story, stamp, lesson = _SCHEMES[kind]
        times = list(product(_DAYS, _HOURS))
        while True:
            chosen = sorted(random.sample(times, _LETTERS), key=times.index)
            moments = [Moment(place, *day, hour) for place, (day, hour) in enumerate(chosen)]
            letters = tuple(StampedLetter(at, random.choice((ATTACK, RETREAT)), stamp(at)) for at in moments)
            replays = _pairs(letters, stamp, RETREAT)
            if len(replays) != 1 or 0 in replays[0] or not _pairs(letters, stamp, ATTACK):
                continue
            decoys = _pairs(letters, _SCHEMES[kind - 1][1], RETREAT)
            if decoys and replays[0] not in decoys:
                return Diary(story, tuple(map(str, moments)), replays[0], lesson, letters)


def _pairs(letters: tuple[StampedLetter, ...], stamp: Callable[[Moment], str], first: Order) -> list[Marks]:
    """The pairs of opposite orders that would get the same stamp, and start with `first`."""
    return [
        frozenset({early.moment.place, late.moment.place})
        for early, late in combinations(letters, 2)
        if early.order == first != late.order and stamp(early.moment) == stamp(late.moment)
    ]
