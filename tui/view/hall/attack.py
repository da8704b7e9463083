"""Presents a page's attack that has a forecast. The audience chooses the numbers that the traitor sends."""

from collections.abc import Iterator, Mapping
from itertools import cycle

from engine.checker.by_hand.position import AttackPosition
from engine.checker.by_hand.rules import follow, readers
from engine.language.readable import readable
from engine.util.grammar import join_names
from levels.format.level import Level
from levels.format.page.page import page_of
from levels.lecture.hall.ballot import Ballot, Option
from levels.phrases import format_sentence
from levels.typed.attack.progress import lies_in, played_out, with_lies
from levels.typed.attack.words import consequence
from tui.view.hall.pages import HallSlide, paragraphs, tally
from tui.view.hall.presentation import Presentation
from tui.view.typed.board.attack import frame_of

_VOTE = "attack"


def has_vote(level: Level) -> bool:
    target = page_of(level).target
    return bool(target and target.table.forecast and target.solution)


class AttackShow(Presentation):
    """The options are the solution, and three ways to use the extreme numbers. Check `has_vote` first."""

    def __init__(self, level: Level, kept: str = "") -> None:
        super().__init__(level)
        self._page = page_of(level)
        target = self._page.target
        assert target is not None
        assert target.table.forecast is not None
        self._target, self._forecast = target, (forecast := target.table.forecast)
        start = target.start()
        self._receivers, numbers = readers(start, forecast.lie), sorted(forecast.offers)
        patterns = numbers[-1:], (numbers[0], numbers[-1]), (*numbers[:2], numbers[-1])
        options = [dict(zip(self._receivers, cycle(each), strict=False)) for each in patterns]
        options.insert(2, lies_in(follow(start, target.solution), forecast.lie))
        self._ends = {
            self._caption(start, each): played_out(with_lies(start, forecast.lie, each), forecast.lie)
            for each in options
        }
        question = f"{format_sentence(target.table.goal)} What do you send?"
        self._ballot = Ballot(question, tuple(map(Option, self._ends)))
        self._resume(kept, {_VOTE: self._ballot})
        self.refresh_pages()

    @property
    def saved_state(self) -> str:
        return self._place_and_counts()

    def _caption(self, start: AttackPosition, lies: Mapping[int, int]) -> str:
        return ", ".join(f"{lies.get(each, 'nothing')} to {start.names[each]}" for each in self._receivers)

    def _build_pages(self) -> Iterator[HallSlide]:
        level, table = self.level, self._target.table
        yield HallSlide("title", big=level.title)
        yield from paragraphs(level.text.before)
        yield from paragraphs(table.story)
        yield HallSlide("vote", vote=_VOTE, ballot=self._ballot)
        counts = [each or 0 for each in self.combined_counts(_VOTE, self._ballot)]
        groups = sorted(zip(self._ends.items(), counts, strict=True), key=lambda each: each[0][1].is_broken)
        for (caption, end), count in groups:
            deed = "won" if end.is_broken else "lost"
            yield tally(caption, count, sum(counts), deed, self._results(end), end.is_broken)
        yield from paragraphs(table.broken)
        yield from paragraphs(level.text.won, "What it means")
        yield HallSlide("end", big="Questions?")

    def _results(self, end: AttackPosition) -> tuple[str, str]:
        starter = self._target.starter
        voters = (frame_of(starter, end).processes[each] for each in self._receivers)
        picks = (f"{e.name} picks {readable(e.values[self._forecast.pick].get(e.name))}" for e in voters)
        result = consequence(self._page, starter, end) if end.is_broken else self._forecast.survived
        return f"{join_names(list(picks))}.", result
