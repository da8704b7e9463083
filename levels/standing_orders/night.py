"""One night of a level of standing orders: what the player may write, and what it must withstand."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.standing_orders.search import Verdict, verdict
from engine.standing_orders.setup import Block, Line, Orders, Setup
from engine.standing_orders.syntax import Code, Template

MAX_LINES: Final = 10
"""The most lines in one block."""


@dataclass(frozen=True)
class Card:
    """`settings`, `texts` and `code` have an item for each setting. Without settings, the only one is ""."""

    settings: tuple[str, ...]
    texts: tuple[str, ...]
    code: tuple[Code, ...]
    blocks: frozenset[Block]


@dataclass(frozen=True)
class Diagnosis:
    """See `DiagnosisTable`. `block` is the one to repair, if that is not the block of the step."""

    goals: tuple[str, ...]
    when: Code
    says: Template
    assumption: str
    line: str | None
    block: Block | None


@dataclass(frozen=True, eq=False)
class Night:
    """A stage, with everything that it inherits from the nights before.

    Attributes:
        attack: the invitation to break last night's orders; None if the enemy shows how.
        headings: those of the blocks that the player may change.
        cards: tonight's hand.
        given: the blocks that tonight replaces, whatever the player had written in them.
        setups: one for each enemy.
        consequences: goal -> the sentence for its failure.
        wrong: name -> orders that the enemy must refute.
    """

    title: str
    story: str
    goal: str
    lesson: str
    attack: str | None
    headings: Mapping[Block, str]
    cards: Mapping[str, Card]
    given: Mapping[Block, tuple[Line, ...]]
    setups: tuple[Setup, ...]
    consequences: Mapping[str, Template]
    diagnoses: tuple[Diagnosis, ...]
    solution: Orders
    wrong: Mapping[str, Orders]

    def offered(self, block: Block) -> tuple[Line, ...]:
        """The lines that fit a block."""
        cards = ((id_, card) for id_, card in self.cards.items() if block in card.blocks)
        return tuple(Line(id_, setting) for id_, card in cards for setting in range(len(card.settings)))

    def text(self, line: Line) -> str:
        return self.cards[line.card].texts[line.setting]

    def opening(self, last_night: Orders) -> Orders:
        """The orders that the player starts with: their own, without the cards that have been retired."""
        kept = {
            block: tuple(line for line in last_night[block] if line in self.offered(block))
            for block in self.headings
        }
        return self.solution | kept | self.given

    def verdict(self, orders: Orders, limits: SearchLimits = DEFAULT_LIMITS) -> Verdict:
        return verdict(self.setups, orders, limits)
