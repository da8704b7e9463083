"""Bottlenecks: a new member who writes to everybody loads a link with a message for each one beyond it.

Needs `oral-messages` of depth 1, with 12 to 16 generals. Only as a task.
"""

from dataclasses import dataclass
from functools import cached_property
from itertools import accumulate, pairwise
from random import Random
from typing import Final

from engine.model.run import Run
from levels.format.build_model import build
from levels.format.stage_fields import StageTables
from levels.generals.arguments import Argument, Case, Marks

VILLAGES: Final = ("Ash", "Birch", "Cedar", "Elm", "Holly", "Oak")
MAX_TENTS: Final = 5


@dataclass(frozen=True)
class Valley(Case):
    """A row of villages, which are the targets. Road i joins villages i and i + 1.

    Attributes:
        sizes: the number of generals in each village.
        spare: how many more letters each road can carry.
        loads: for each village, how many letters a recruit who camps there sends over each road.
        full: the village in which he cannot camp, if there is one.
    """

    sizes: tuple[int, ...]
    spare: tuple[int, ...]
    loads: tuple[tuple[int, ...], ...]
    full: int | None = None

    def objection(self, marks: Marks) -> str:
        (village,) = marks
        if village == self.full:
            return f"{VILLAGES[village]} is full, so he must camp somewhere else."
        for (west, east), load, spare in zip(pairwise(VILLAGES), self.loads[village], self.spare, strict=True):
            if load > spare:
                return (
                    f"From {VILLAGES[village]} he writes to all {load} generals beyond the road {west}-{east}, "
                    f"which has room for only {spare}."
                )
        return ""


class Bottlenecks(Argument):
    name = "bottlenecks"
    role = "Caesar"
    goal = "Place the recruit, and lose no letter"
    rule = (
        "The recruit sends one letter to each general. "
        "A sign shows how many more letters its road can carry. The rest are lost."
    )
    hints = (
        "Take one road. How many of his letters cross it if he camps to its left? And to its right?",
        "If more generals live on one side of a road than its sign allows, he must camp on that side.",
    )
    length = 2
    proves = False

    @classmethod
    def mismatch(cls, stage: StageTables) -> str:
        scenario = stage.scenario
        fits = scenario.protocol == "oral-messages" and scenario.depth == 1 and 12 <= scenario.processes <= 16
        return "" if fits else "the protocol oral-messages, with depth 1 and 12 to 16 generals"

    @cached_property
    def _receivers(self) -> list[int]:
        """The seats that the last lieutenant, the recruit, writes to in a run without faults."""
        scenario = self.stage.scenario
        journal = Run(build(scenario)).finish_honestly().journal
        return [each.peer for each in journal if each.kind == "sent" and each.process == scenario.processes - 1]

    def case(self, series: int, number: int) -> Valley:
        """Only the median village works. In every second case it is full, and the signs allow one neighbour."""
        random, inner = Random(f"{series} {number}"), range(1, len(VILLAGES) - 1)
        best = Random(series).sample(inner, len(inner))[number % len(inner)]
        full = random.choice([at for at in inner if abs(at - best) == 1]) if number % 2 else None
        median = best if full is None else full
        sizes = self._sizes(random, median)
        last_seats = list(accumulate(sizes))[:-1]
        loads = tuple(
            tuple(
                sum((seat <= last) != (village <= road) for seat in self._receivers)
                for road, last in enumerate(last_seats)
            )
            for village in range(len(VILLAGES))
        )
        spare = [load + random.randrange(4) for load in loads[best]]
        west, east = sorted((best, median))
        for road, neighbour in ((west - 1, west - 1), (east, east + 1)):
            spare[road] = random.randrange(loads[best][road], loads[neighbour][road])
        story = "One more recruit joins your army, and the roads are nearly full. Where should he camp?"
        lesson = f"From {VILLAGES[best]}, most generals are on his side of every road."
        if full is not None:
            story = f"Another valley, another recruit. {VILLAGES[full]} is full. Where else?"
            lesson = f"Most of his letters take the road to {VILLAGES[full]}, which is wide enough."
        return Valley(
            story=story,
            targets=VILLAGES,
            answer=frozenset({best}),
            lesson=lesson,
            sizes=sizes,
            spare=tuple(spare),
            loads=loads,
            full=full,
        )

    def _sizes(self, random: Random, median: int) -> tuple[int, ...]:
        """The generals in each village. The median village is never the largest, which would give it away."""
        total = self.stage.scenario.processes - 2
        while True:
            ends = [0, *sorted(random.sample(range(1, total), len(VILLAGES) - 1)), total]
            sizes = tuple(end - start for start, end in pairwise(ends))
            if 2 * ends[median] < total < 2 * ends[median + 1] and sizes[median] < max(sizes) <= MAX_TENTS:
                return sizes
