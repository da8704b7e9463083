"""Three generals, night after night: which decision is safe, whether C or the other lieutenant lies?

Needs `oral-messages` or `signed-messages` with three generals. Only as a task.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from itertools import pairwise, product
from random import Random
from typing import Final, Literal

from engine.model.orders import ATTACK, ORDERS, RETREAT, Order
from engine.oracle.epistemic.possible_traitors import duty
from engine.oracle.epistemic.worlds import behaviours
from engine.util.grammar import upper
from levels.format.level import Stage
from levels.format.stage_fields import StageTables
from levels.generals.arguments import Argument, Case, Marks
from levels.phrases import order_of, shown

NEITHER: Final = "neither"
ANSWERS: Final = (ATTACK, NEITHER, RETREAT)

Report = Literal["note", "silence", "sealed", "hearsay", "own seal", "old"]
"""How the other lieutenant reports C's order. A loyal one sends a note or, with seals, today's sealed order."""

_GIVEAWAYS: Final[dict[Report, str]] = {
    "silence": "a loyal {other} always sends a note",
    "hearsay": "a loyal {other} would show {c}'s sealed letter",
    "own seal": "a loyal {other} would show {c}'s seal, not just his own",
    "old": "a loyal {other} would show today's order",
}
_FAKES: Final[dict[Report, str]] = {
    "silence": "Silence",
    "hearsay": "Mere hearsay",
    "own seal": "The missing seal",
    "old": "The old date",
}


@dataclass(frozen=True)
class SuspectStory:
    """A run that explains your letters: its traitor, C's order to the other lieutenant, and your duty."""

    traitor: int
    told: Order
    duty: Order


@dataclass(frozen=True)
class SuspectsCase(Case):
    """Your letters, and the stories that fit them.

    Attributes:
        names: the names of C, of you and of the other lieutenant, whose number is `other`.
        order, claim: C's order to you, and the order that the other lieutenant reports.
        alibi: why one of the two cannot be the traitor; "" if both can.
    """

    names: tuple[str, str, str]
    other: int
    signed: bool
    order: Order
    claim: Order
    report: Report
    stories: tuple[SuspectStory, ...]
    alibi: str

    def objection(self, marks: Marks) -> str:
        if marks == self.answer:
            return ""
        c, _, other = self.names
        given = ANSWERS[min(marks)]
        story = next(story for story in self.stories if story.duty != given)
        if self.alibi:
            liar = other if story.traitor else c
            wrong = f"{shown(story.duty)} is safe" if given == NEITHER else self._mistake(story)
            return f"{upper(self.alibi)}. So {liar} is the traitor: {wrong}."
        if given == NEITHER:
            return f"Whoever the traitor is, you must {story.duty}, so {shown(story.duty)} is safe."
        return f"If {other if story.traitor else c} is the traitor, {self._mistake(story)}."

    def _mistake(self, story: SuspectStory) -> str:
        c, _, other = self.names
        if story.traitor:
            return f"you disobey the loyal {c}"
        sees = "sees both orders and " if story.told != self.order else ""
        return f"the loyal {other} {sees}{story.duty}s without you"


class Nights(Argument):
    name = "nights"
    goal = "Say which decision is safe"
    proves = False

    def __init__(self, stage: Stage) -> None:
        super().__init__(stage)
        self._machine = stage.scenario.machine
        self._signed = stage.scenario.protocol == "signed-messages"
        self._other = 1 if 1 in (stage.scenario.value("traitors") or ()) else 2
        self._you = 3 - self._other
        self._names = c, you, other = tuple(self._machine.names[p] for p in (0, self._you, self._other))
        self.role = f"{you}, loyal"
        loyal = (
            f"forwards {c}'s sealed order, and retreats if he sees both orders"
            if self._signed
            else f"attacks only if {c}'s order and your note both say ATTACK"
        )
        self.rule = f"Obey a loyal {c}; otherwise do as {other} does. A loyal {other} {loyal}."
        self.hints = (
            f"Suppose that {other} is the traitor. Could he have sent this? What must you do then?",
            f"Now suppose that {c} is the traitor. Would a loyal {other} send this? What will he do at dawn?",
        )

    @classmethod
    def mismatch(cls, stage: StageTables) -> str:
        scenario = stage.scenario
        fits = (
            scenario.protocol in ("oral-messages", "signed-messages")
            and (scenario.processes, scenario.value("depth")) == (3, 1)
            and scenario.given.keys() <= {"generals", "depth", "order", "traitors", "seals", "seed"}
        )
        return "" if fits else "oral-messages or signed-messages with three generals, depth = 1 and no options"

    def case(self, series: int, number: int) -> SuspectsCase:
        """Any three nights include two with conflicting orders and different answers."""
        random, nights = Random(f"{series} {number // 3}"), self._nights
        conflicts = [night for night in nights if night.order != night.claim and night.report != "silence"]
        first = conflicts[0]
        second = random.choice([night for night in conflicts if night.answer != first.answer])
        rest = [night for night in nights if night not in (first, second)]
        rest = [night for night in rest if night in conflicts and night.report != second.report] or rest
        dealt = [first, second, random.choice(rest)]
        random.shuffle(dealt)
        # With seals there are only two answers, so taking turns would be a pattern.
        while not self._signed and any(one.answer == two.answer for one, two in pairwise(dealt)):
            random.shuffle(dealt)
        return dealt[number % 3]

    @cached_property
    def _nights(self) -> list[SuspectsCase]:
        honest: Report = "sealed" if self._signed else "note"
        fakes: tuple[Report, ...] = ("hearsay", "own seal", "old") if self._signed else ("silence",)
        pairs = list(product(ORDERS, repeat=2))
        return [
            *(self._night(order, claim, honest) for order, claim in pairs),
            *(self._night(order, claim, fake) for order, claim in pairs if order != claim for fake in fakes),
        ]

    def _night(self, order: Order, claim: Order, report: Report) -> SuspectsCase:
        c, you, other = self._names
        if report in _GIVEAWAYS:
            # No loyal general sends this, and the protocol treats it as silence.
            stories = tuple(self._stories((self._other,), [order]))
            alibi = _GIVEAWAYS[report].format(c=c, other=other)
        else:
            stories = tuple(self._stories((0, self._other), [order, claim]))
            alibi = (
                "" if stories[1:] else f"a loyal {c} would not seal both orders, and nobody can forge his seal"
            )
        duties = {story.duty for story in stories}
        answer = NEITHER if len(duties) > 1 else duties.pop()
        if answer == NEITHER:
            lesson = "Both worlds fit your letters, and they call for opposite decisions."
        elif not alibi:
            lesson = f"You cannot tell who the traitor is, but in both worlds you must {answer}."
        elif stories[0].traitor:
            lesson = f"{_FAKES[report]} gives {other} away, so {c} is loyal, and you obey him."
        else:
            lesson = f"{c} sealed both orders. {other} has seen both too, so you {answer} together."
        news = (
            "no note comes" if report == "silence" else f"your letters {'dis' if order != claim else ''}agree"
        )
        return SuspectsCase(
            story=f"Tonight {news}. {c} or {other} is a traitor. Is one decision right, whoever it is?",
            targets=tuple(each if each == NEITHER else each.upper() for each in ANSWERS),
            answer=frozenset({ANSWERS.index(answer)}),
            lesson=lesson,
            names=(c, you, other),
            other=self._other,
            signed=self._signed,
            order=order,
            claim=claim,
            report=report,
            stories=stories,
            alibi=alibi,
        )

    def _stories(self, suspects: tuple[int, ...], letters: list[Order]) -> Iterator[SuspectStory]:
        """A story for each suspect who can make you receive just these orders, from C and then the other."""
        for traitor in suspects:
            for run in behaviours(self._machine, letters[0], (traitor,)):
                delivered = [entry for entry in run.journal if entry.kind == "delivered"]
                yours = [(e.process, order_of(e.payload)) for e in delivered if e.peer == self._you]
                told = [order_of(e.payload) for e in delivered if (e.process, e.peer) == (0, self._other)]
                if told and yours == list(zip((0, self._other), letters, strict=False)):
                    yield SuspectStory(traitor, told[0], duty(run, self._you).order)
                    break
