"""The audience question for a night of standing orders: the solution lacks one line.

Every option completes the orders, so the enemy's verdict on it is final.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from hashlib import sha256
from typing import Final, Literal

from engine.language.setup import HandlerId, Handlers
from engine.oracle.question import SearchLimits
from levels.cards.edits import Edit
from levels.cards.explain.diagnosis import explain
from levels.cards.verdicts import verdicts_of
from levels.format.orders.night import Night
from levels.lecture.hall.ballot import Ballot, Option

MAX_DECOYS: Final = 3
_MAX_TRIED: Final = 8
"""The most decoys to search for one question."""

Kind = Literal["which", "where"]


@dataclass(frozen=True)
class MissingLine:
    """Asks `which` line fills a gap in `orders`, or `where` a given line goes. Each option adds a line."""

    night: Night
    orders: Handlers
    kind: Kind
    options: tuple[Edit, ...]

    @property
    def block(self) -> HandlerId:
        return self.options[0].block

    @property
    def ballot(self) -> Ballot:
        first, length = self.options[0], len(self.orders[self.block])
        if self.kind == "which":
            question = "Which line is missing?"
            return Ballot(question, tuple(Option(self.night.text(each.line)) for each in self.options))
        places = (f"after line {e.at}" if e.at == length else f"before line {e.at + 1}" for e in self.options)
        return Ballot(f"Where does “{self.night.text(first.line)}” go?", tuple(map(Option, places)))


def missing_line(night: Night, opening: Handlers, limits: SearchLimits) -> MissingLine | None:
    """The question about one of tonight's new lines, or None if none of them has a decoy that fails.

    It prefers a question whose decoys are the author's wrong designs, since those are plausible mistakes.
    """
    wrong = set(night.wrong.values())

    def rank(asked: MissingLine) -> tuple[int, bool, int]:
        known = sum(each.applied_to(asked.orders) in wrong for each in asked.options)
        return known, asked.options[0].line not in opening[asked.block], min(len(asked.options), MAX_DECOYS + 1)

    for asked in sorted(_questions(night, opening), key=rank, reverse=True):
        answer, *others = asked.options
        others.sort(
            key=lambda each: (each.applied_to(asked.orders) not in wrong, _distance(asked, each, opening))
        )
        if decoys := _failing(asked, others[:_MAX_TRIED], limits):
            options = sorted((answer, *decoys), key=lambda each: _position(asked, each))
            return MissingLine(night, asked.orders, asked.kind, tuple(options))
    return None


def _questions(night: Night, opening: Handlers) -> Iterator[MissingLine]:
    """Both questions about each line of the blocks that change tonight, with the answer as the first option."""
    for block in (each for each in night.open if opening[each] != night.solution[each]):
        lines = night.solution[block]
        for at, line in enumerate(lines):
            answer = Edit("add", block, at, line)
            orders = Edit("delete", block, at, line).applied_to(night.solution)
            others = (answer._replace(line=each) for each in night.offered(block) if each not in lines)
            yield MissingLine(night, orders, "which", (answer, *others))
            places = (answer._replace(at=each) for each in range(len(lines)) if each != at)
            yield MissingLine(night, orders, "where", (answer, *places))


def _distance(asked: MissingLine, decoy: Edit, opening: Handlers) -> tuple[bool, bool, int, int]:
    """How implausible a decoy is. The best is a line that was there before, another setting, or a new card."""
    answer = asked.options[0]
    return (
        decoy.line not in opening[decoy.block],
        decoy.line.card != answer.line.card,
        -asked.night.hand.index(decoy.line.card),
        abs(decoy.at - answer.at),
    )


def _failing(asked: MissingLine, decoys: list[Edit], limits: SearchLimits) -> list[Edit]:
    """Decoys that the enemy refutes. Those that fail for different reasons come first."""
    verdict, reasons, repeats = verdicts_of(asked.night).within(limits), dict[str, Edit](), []
    for decoy in decoys:
        attack = verdict(decoy.applied_to(asked.orders)).attack if len(reasons) < MAX_DECOYS else None
        if attack and reasons.setdefault(explain(asked.night, attack).text, decoy) != decoy:
            repeats.append(decoy)
    return [*reasons.values(), *repeats][:MAX_DECOYS]


def _position(asked: MissingLine, option: Edit) -> bytes:
    """Shuffles the options, the same way on every run and whichever of them is right."""
    return sha256(f"{asked.night.title} {option.label}".encode()).digest()
