"""The pages of a night of standing orders: an attack, a vote on the repair, and the enemy's answers."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import pairwise
from textwrap import wrap

from engine.checker.world.trace import Trace
from engine.language.setup import HandlerId, Handlers
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.util.grammar import upper
from levels.cards.explain.diagnosis import explain
from levels.cards.explain.victory import victory_runs
from levels.cards.task import OrdersState
from levels.cards.tricks import runs_text
from levels.cards.verdicts import verdicts_of
from levels.cards.worlds import fixed_run, sighting
from levels.format.orders.night import Night
from levels.lecture.hall.missing_line import missing_line
from levels.phrases import format_sentence
from tui.view.board.film import Animation
from tui.view.cards.board import CardsBoard
from tui.view.cards.run import NightRun
from tui.view.cards.scene import watched_scene
from tui.view.cards.task import step_lines
from tui.view.hall.evidence import HEIGHT, PROSE_WIDTH, evidence_pages, with_evidence
from tui.view.hall.pages import HallSlide, for_audience, paragraphs, tally


def is_sound(night: Night, limits: SearchLimits) -> bool:
    """Whether the author's orders hold, or fail if the night is about that."""
    should_hold = night.futile or not (night.attack_wins or night.impossible)
    return verdicts_of(night).within(limits)(night.solution).holds is should_hold


class NightPages:
    """The pages of a night that `is_sound`. It begins with the solution of the `last` night.

    Creating the pages runs short searches, and `compute` the long ones.
    """

    def __init__(self, night: Night, last: Night | None, limits: SearchLimits) -> None:
        inherited = last.solution if last else Handlers()
        self._night, self._opening = night, night.opening(inherited)
        lines = (line for block in night.headings for line in self._opening[block])
        self._looks_new = (
            last is None or self._opening != inherited or any(last.text(e) != night.text(e) for e in lines)
        )
        self._repairs = not (night.attack_wins or night.impossible)
        self._asked = missing_line(night, self._opening, limits) if self._repairs else None
        self.ballot = self._asked.ballot if self._asked else None
        self.lesson = night.lesson_for(night.solution)
        """The conditional lesson for the orders on the slides, if any."""
        self._attack: list[HallSlide] = []
        self._answers: list[list[HallSlide]] = []
        self._ending: list[HallSlide] | None = None

    @property
    def is_computed(self) -> bool:
        return self._ending is not None

    def compute(self, limits: SearchLimits = DEFAULT_LIMITS) -> None:
        """Raises `Stopped` if `limits` cancel it."""
        if not is_sound(self._night, limits):
            raise AssertionError(f"the solution of night {self._night.number} is wrong")
        self._verdict = verdicts_of(self._night).within(limits)
        asked, attacks = self._asked, f"{upper(self._night.words.enemy)} attacks"
        pages = [*self._fixed_world(), *self._failure(self._opening, attacks)]
        if asked and self.ballot:
            if asked.orders != self._opening:
                pages += self._changes(asked.orders, "A repair, with one line missing", self._opening)
                pages += self._failure(asked.orders, f"{attacks} again")
            self._answers = [
                list(self._failure(edit.applied_to(asked.orders), f"With “{option.says}”"))
                for edit, option in zip(asked.options, self.ballot.options, strict=True)
            ]
        for before, orders in pairwise((self._opening, *self._other_failures())):
            pages += self._changes(orders, "Another try", before)
            pages += self._failure(orders, f"{attacks} again")
        self._attack = pages
        self._ending = list(self._ending_pages())

    def _fixed_world(self) -> Iterator[HallSlide]:
        night = self._night
        if night.world and (trace := fixed_run(night, self._opening)):
            yield self._run(trace, f"The first world: {night.world.title[0]}")
            yield HallSlide("text", lines=(upper(sighting(night, trace)),))

    def _other_failures(self) -> list[Handlers]:
        """In a night that no orders survive, a design for each goal that the first orders do not fail."""
        night, designs = self._night, dict[str, Handlers]()
        for orders in (self._opening, *night.wrong.values()) if night.impossible else ():
            if (attack := self._verdict(orders).attack) and attack.failure:
                designs.setdefault(attack.failure.goal, orders)
        return [each for goal, each in designs.items() if goal in night.impossible and each != self._opening]

    def _ending_pages(self) -> Iterator[HallSlide]:
        """The orders that the next night begins with, and the runs that a player sees with the win."""
        night = self._night
        if self._repairs:
            before = self._asked.orders if self._asked else self._opening
            yield from self._changes(night.solution, "The repair", before)
            if self.ballot is None:
                yield HallSlide("answer", big="They hold", lines=(self.verdict,))
        elif self._other_failures():
            yield from self._changes(self._opening, "Back to the first orders", self._other_failures()[-1])
        attack = self._verdict(self._opening).attack
        for trace in victory_runs(night, night.solution, attack):
            if trace is not attack:
                yield self._run(trace, "A run of these orders", won=True)
        if night.impossible or night.futile:
            yield HallSlide("answer", big="Impossible", lines=(self.verdict,))

    @property
    def verdict(self) -> str:
        night, enemy = self._night, upper(self._night.words.enemy)
        if not (self._repairs or night.futile):
            return "No orders can hold tonight." if night.impossible else f"{enemy} breaks these orders."
        return f"{enemy} tried {runs_text(night)}. None fails."

    def introduction(self) -> Iterator[HallSlide]:
        """The story, the goal and the rule, and the orders that the audience has not seen yet."""
        night = self._night
        yield from paragraphs(night.story, f"Night {night.number}")
        facts = f"Goal: {format_sentence(for_audience(night.goal))}", for_audience(night.rule)
        yield HallSlide("text", lines=tuple(filter(None, facts)))
        if self._looks_new:
            yield from self._orders(self._opening, night.headings, "Tonight's orders", self._opening)

    def question(self, vote: str) -> Iterator[HallSlide]:
        yield from self._attack
        if asked := self._asked:
            gap = asked.options[0].at if asked.kind == "which" else None
            lines = self._block(asked.orders, asked.block, asked.orders, gap)
            yield from with_evidence(HallSlide("vote", vote=vote, ballot=self.ballot), lines)

    def results(self, counts: Sequence[int | None]) -> Iterator[HallSlide]:
        """The run that beats each group, largest first, and then the win. Losers without votes are skipped."""
        total, options = sum(count or 0 for count in counts), self.ballot.options if self.ballot else ()
        groups = zip((count or 0 for count in counts), options, self._answers, strict=True)
        for count, option, pages in sorted(groups, key=lambda group: (not group[2], -group[0])):
            if not pages:
                yield tally(f"“{option.says}”", count, total, "won", (self.verdict,), True)
            elif count or not total:
                yield pages[0]
                yield tally(f"“{option.says}”", count, total, "lost", pages[1].lines, False)
        yield from self._ending or ()

    def _failure(self, orders: Handlers, head: str) -> Iterator[HallSlide]:
        """The simplest run that fails, and then its cause. Nothing if there is no such run."""
        if attack := self._verdict(orders).attack:
            found = explain(self._night, attack)
            yield self._run(attack, head)
            yield HallSlide(
                "text", lines=tuple(filter(None, map(for_audience, (found.consequence, found.cause))))
            )

    def _run(self, trace: Trace, head: str, won: bool = False) -> HallSlide:
        run, state = (
            NightRun(self._night, trace),
            OrdersState("writing", trace.world.handlers, trace, "refuted"),
        )
        shown = replace(state, phase="won", news="") if won else replace(state, phase="invited")
        scene = watched_scene(CardsBoard(self._night, shown, (run,)))
        film = Animation(scene, scene)
        return HallSlide("text", head, film=film, described=tuple(line.text for line in step_lines(run)))

    def _changes(self, orders: Handlers, head: str, before: Handlers) -> Iterator[HallSlide]:
        blocks = [block for block in self._night.headings if orders[block] != before[block]]
        return self._orders(orders, blocks, head, before)

    def _orders(
        self, orders: Handlers, blocks: Iterable[HandlerId], head: str, before: Handlers
    ) -> Iterator[HallSlide]:
        """A block that does not fit on a page begins the next."""
        lines: tuple[str, ...] = ()
        for block in blocks:
            more = self._block(orders, block, before)
            if len(lines) + len(more) >= HEIGHT:
                yield from evidence_pages(lines, head)
                lines = ()
            lines += more
        yield from evidence_pages(lines, head)

    def _block(
        self, orders: Handlers, block: HandlerId, before: Handlers, gap: int | None = None
    ) -> tuple[str, ...]:
        """A plus marks the lines that it did not have `before`."""
        texts = [(" " if line in before[block] else "+", self._night.text(line)) for line in orders[block]]
        if gap is not None:
            texts.insert(gap, (" ", "???"))
        rows = [f"{mark} {number} {text}" for number, (mark, text) in enumerate(texts, 1)]
        rows = [f"{self._night.headings[block]}:", *(rows or ["    (no orders)"])]
        return tuple(line for row in rows for line in wrap(row, PROSE_WIDTH, subsequent_indent="    "))
