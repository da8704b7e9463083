"""A cut-and-paste attack: if each word is encrypted and signed on its own, old words make new messages.

Needs `signed-messages`. Only as a task.
"""

from dataclasses import dataclass
from itertools import permutations
from random import Random
from typing import Final, NamedTuple

from levels.format.stage_fields import StageTables
from levels.generals.arguments import Argument, Case, Marks

TODAY: Final = "Friday"
PARTS: Final = ("day", "action", "place")
_DAYS: Final = ("Monday", "Tuesday", "Wednesday", "Thursday")
_ACTIONS: Final = ("burn", "guard", "leave", "storm", "repair")
_PLACES: Final = ("gate", "bridge", "mill", "tower", "camp")
_CIPHERS: Final = (
    "blix",
    "dorp",
    "fyzz",
    "gnuv",
    "hakk",
    "jwee",
    "kloo",
    "mirq",
    "pthu",
    "skav",
    "twyg",
    "zemb",
)
_OLD_ORDERS: Final = (((0, 0), (0, 1), (1, 0)), ((0, 0), (0, 1), (1, 2), (2, 2)))
"""The orders of earlier days in each case of a series, as indices of an action and a place.

Repeated words reveal the columns. The order (1, 1) is never sent: it is the one to forge.
"""


class Strip(NamedTuple):
    """One word of a letter: which of `PARTS` it is, and the word before and after encryption."""

    part: str
    word: str
    cipher: str


class CopiedLetter(NamedTuple):
    """A letter, and what the army did when it arrived; "" for today's."""

    day: str
    strips: tuple[Strip, ...]
    effect: str


@dataclass(frozen=True)
class SplicingCase(Case):
    """The spy's copies. The targets are their strips, letter by letter, and `wanted` is the order to forge."""

    letters: tuple[CopiedLetter, ...]
    wanted: str

    def marked(self, marks: Marks) -> list[Strip]:
        strips = [strip for letter in self.letters for strip in letter.strips]
        return [strips[at] for at in sorted(marks)]

    def is_letter(self, marks: Marks) -> bool:
        """Whether one strip is marked in each column."""
        return sorted(strip.part for strip in self.marked(marks)) == sorted(PARTS)

    def rivals(self, target: int) -> Marks:
        return frozenset(range(target % len(PARTS), len(self.targets), len(PARTS))) - {target}

    def unfinished(self, marks: Marks) -> str:
        return "" if self.is_letter(marks) else "First mark exactly one strip in each column."

    def objection(self, marks: Marks) -> str:
        if not self.is_letter(marks):
            return "The lieutenant rejects it: a letter has three strips, one from each column."
        words = {strip.part: strip.word for strip in self.marked(marks)}
        order = f"{words['action']} the {words['place']}"
        if words["day"] != TODAY:
            return f"The lieutenant reads “{words['day']}: {order}”, and rejects it because today is {TODAY}."
        return "" if order == self.wanted else f"The lieutenant accepts it, but it reads “{TODAY}: {order}”."


class Splicing(Argument):
    name = "splicing"
    role = "the spy"
    goal = "Forge an order from three strips"
    rule = (
        "One column is the day, one the action and one the place. Send one sealed strip from each. "
        "Only today's date is accepted."
    )
    hints = (
        "The same word always gives the same cipher. Compare two days on which they did the same thing.",
        "The column that never repeats is the day. Only one letter has the day that you need.",
    )
    several = True
    length = 2
    proves = False

    @classmethod
    def mismatch(cls, stage: StageTables) -> str:
        return "" if stage.scenario.protocol == "signed-messages" else "the protocol signed-messages"

    def case(self, series: int, number: int) -> SplicingCase:
        random = Random(f"{series} {number}")
        actions, places = Random(series).sample(_ACTIONS, len(_ACTIONS)), random.sample(_PLACES, 3)
        actions = [actions[(number + at) % len(actions)] for at in range(3)]
        layout = random.choice(list(permutations(PARTS))[1:])
        old = list(_OLD_ORDERS[number % len(_OLD_ORDERS)])
        random.shuffle(old)
        days = (*_DAYS[-len(old) :], TODAY)
        vocabulary = (*days, *actions, *places)
        cipher = dict(zip(vocabulary, random.sample(_CIPHERS, len(vocabulary)), strict=True))
        letters = []
        for day, (action, place) in zip(days, (*old, (0, 0)), strict=True):
            words = dict(zip(PARTS, (day, actions[action], places[place]), strict=True))
            strips = tuple(Strip(part, words[part], cipher[words[part]]) for part in layout)
            letters.append(
                CopiedLetter(day, strips, "" if day == TODAY else f"{actions[action]} the {places[place]}")
            )
        found = [strip.word for letter in letters for strip in letter.strips]
        wanted = f"{actions[1]} the {places[1]}"
        return SplicingCase(
            story=f"Today is {TODAY}, and you intercepted Caesar's letter. Make the army {wanted} instead.",
            targets=tuple(f"{day} strip {column}" for day in days for column in range(1, len(PARTS) + 1)),
            answer=frozenset(map(found.index, (TODAY, actions[1], places[1]))),
            lesson=f"They {wanted}. Every seal is real, yet Caesar never gave that order.",
            letters=tuple(letters),
            wanted=wanted,
        )
