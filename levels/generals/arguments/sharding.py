"""Sharding: split an army in two, so that both parts are safe and their notes are affordable.

Needs `oral-messages`. Only as a task.
"""

from dataclasses import dataclass
from itertools import combinations, pairwise
from random import Random
from typing import Final

from engine.model.eig_tree import values_sent
from engine.util.grammar import quantity
from levels.format.stage_fields import StageTables
from levels.generals.arguments import Argument, Case, Marks

VILLAGES: Final = ("Ash", "Birch", "Cedar", "Elm", "Holly", "Oak")
_DEALS: Final = ((20, 3), (24, 5), (20, 4))
"""The generals and traitors of all villages together. The cases take these in turn."""
_SIZES: Final = range(2, 7)


@dataclass(frozen=True)
class Troop:
    """A village or an army. An army runs oral messages with one round of notes for each traitor."""

    generals: int
    traitors: int

    def __str__(self) -> str:
        return f"{quantity(self.generals, 'general')} with {quantity(self.traitors, 'traitor')}"

    @property
    def needed(self) -> int:
        return 3 * self.traitors + 1

    @property
    def safe(self) -> bool:
        return not 0 < self.generals < self.needed

    @property
    def letters(self) -> list[int]:
        """The letters in each round, starting with the commander's order."""
        depths = range(min(self.traitors + 1, self.generals - 1))
        return [b - a for a, b in pairwise([0, *(values_sent(self.generals, depth) for depth in depths)])]


def armies(villages: tuple[Troop, ...], marks: Marks) -> list[Troop]:
    """The army of the marked villages, and that of the others."""
    sides = [[each for at, each in enumerate(villages) if (at in marks) == side] for side in (True, False)]
    return [Troop(sum(each.generals for each in side), sum(each.traitors for each in side)) for side in sides]


def bill(troops: list[Troop]) -> int:
    return sum(sum(each.letters) for each in troops)


@dataclass(frozen=True)
class Muster(Case):
    """Villages, which are the targets, and the gold for the letters of both armies."""

    villages: tuple[Troop, ...]
    budget: int

    def objection(self, marks: Marks) -> str:
        both = armies(self.villages, marks)
        for army in both:
            if not army.safe:
                return f"An army of {army} can be broken: it needs {army.needed} generals."
        if bill(both) <= self.budget:
            return ""
        dear = max(both, key=lambda army: sum(army.letters))
        return (
            f"That costs {bill(both):,} gold, and you have {self.budget:,}. "
            f"The army of {dear} sends {sum(dear.letters):,} letters."
        )


class Sharding(Argument):
    name = "sharding"
    role = "the treasurer"
    goal = "Form two safe armies within the budget"
    rule = (
        "An army with m traitors needs at least 3m + 1 generals, and sends m rounds of notes. "
        "Every letter costs 1 gold."
    )
    hints = (
        "Each traitor multiplies his army's letters. Share out the traitors first.",
        "In which army does one more general cost less?",
    )
    several = True
    length = 2
    proves = False

    @classmethod
    def mismatch(cls, stage: StageTables) -> str:
        return "" if stage.scenario.protocol == "oral-messages" else "the protocol oral-messages"

    def case(self, series: int, number: int) -> Muster:
        """Only the cheapest split is affordable, and a safe split into equal halves is always on offer."""
        random, seats = Random(f"{series} {number}"), range(len(VILLAGES))
        generals, traitors = _DEALS[(series + number) % len(_DEALS)]
        splits = [frozenset(marks) for size in seats for marks in combinations(seats[1:], size)]
        while True:
            sizes, hiding = random.choices(_SIZES, k=len(seats)), random.sample(seats, traitors)
            if sum(sizes) != generals:
                continue
            villages = tuple(Troop(size, int(at in hiding)) for at, size in enumerate(sizes))
            made = {marks: armies(villages, marks) for marks in splits}
            bills = {marks: bill(both) for marks, both in made.items() if all(army.safe for army in both)}
            answer = min(bills, key=bills.__getitem__)
            light, heavy = sorted(made[answer], key=lambda army: army.traitors)
            budget = -(-bills[answer] // 10) * 10
            if (
                heavy.traitors - light.traitors <= 1
                and (heavy == light or heavy.generals == heavy.needed)
                and 1 < len(answer) < len(seats) - 1
                and sum(each <= budget for each in bills.values()) == 1
                and any(2 * made[marks][0].generals == generals for marks in bills)
            ):
                break
        return Muster(
            story=f"One army would cost {bill([Troop(generals, traitors)]):,} gold. "
            "Trust the spies' counts, and split it: marked villages go north, the rest south.",
            targets=VILLAGES,
            answer=answer,
            lesson="With equally many traitors in each army, equal halves are cheapest."
            if heavy == light
            else "Keep the army with more traitors small: spare generals cost less in the other.",
            villages=villages,
            budget=budget,
        )
