"""However long a chain of receipts is, losing the last letter that anybody waits for splits the armies.

Needs `acknowledgements`.
"""

from dataclasses import dataclass
from typing import Final

from levels.format.stage_fields import StageTables
from levels.generals.arguments import Argument, Case, Marks

_LENGTH: Final = 1_000
_SHOWN: Final = 6


@dataclass(frozen=True)
class LongChain(Case):
    """The targets are the last `letters` of a chain. Each general marches if he gets his `awaited` letter."""

    names: tuple[str, ...]
    letters: range
    awaited: tuple[int, ...]

    @property
    def needs(self) -> tuple[str, ...]:
        """What each general waits for."""
        return tuple(f"letter {each}" for each in self.awaited)

    def marches(self, target: int) -> tuple[bool, ...]:
        """Who marches if this letter is captured, so that no later one is sent."""
        return tuple(letter < self.letters[target] for letter in self.awaited)

    def objection(self, marks: Marks) -> str:
        (target,) = marks
        needs = f"They need letters {min(self.awaited)} and {max(self.awaited)}"
        if all(self.marches(target)):
            return f"{needs}, and have them already, so both march."
        if not any(self.marches(target)):
            return f"{needs}, and now neither arrives, so both stay."
        return ""


class Chains(Argument):
    name = "chains"
    role = "the city"
    goal = "Make one army march alone"
    rule = "Each letter is sent only if the one before it arrives. You may capture one."
    hints = (
        "Letters that nobody waits for change nothing.",
        "One general must already have his letter, and the other must never get his.",
    )
    length = 1

    @classmethod
    def mismatch(cls, stage: StageTables) -> str:
        return "" if stage.scenario.protocol == "acknowledgements" else "the protocol acknowledgements"

    def case(self, series: int, number: int) -> LongChain:
        names = tuple(self.stage.names.get(name, name) for name in self.stage.scenario.machine.names)
        length = _LENGTH + series + number
        letters = range(length - _SHOWN + 1, length + 1)
        last = length - (2, 0, 3, 1)[(series + number) % 4]
        # The first general sends the odd letters.
        sender = names[1 - last % 2]
        return LongChain(
            story=f"“Impossible? Then send more letters!” says {names[1]}, and orders {length} horses. "
            "Show him which letter the city would take.",
            targets=tuple(f"letter {letter}" for letter in letters),
            answer=frozenset({letters.index(last)}),
            lesson=f"{sender} marches without knowing whether letter {last} arrived. Every chain has such a "
            "letter.",
            names=names,
            letters=letters,
            awaited=(last - 1, last) if last % 2 else (last, last - 1),
        )
