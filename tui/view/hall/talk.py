"""A codex entry as a sequence of pages, with votes that are borrowed from levels."""

from collections.abc import Iterator
from dataclasses import replace

from levels.codex import CodexEntry, slides_of
from levels.format.campaign import shipped
from levels.format.level import Level
from levels.game.level_cache import LevelCache
from levels.lecture.hall.ballot import Ballot, ballot_of
from levels.lecture.hall.outcome import compared, outcome
from levels.store.home import Home
from tui.view.hall.evidence import first_position, stage_evidence, with_evidence
from tui.view.hall.pages import HallSlide, answers, paragraphs
from tui.view.hall.presentation import Presentation
from tui.view.hall.show import setting_name


class _Vote:
    """The vote on a level's first stage."""

    def __init__(self, level: Level, stands_alone: bool) -> None:
        playing = LevelCache(level, 0).make(0)
        ballot = ballot_of(playing)
        assert ballot is not None
        self.ballot: Ballot = ballot
        self.outcomes = compared(playing, ballot, [outcome(playing, each) for each in ballot.options])
        # A question that is written for the hall does not come with the rules.
        rules = first_position(level, 0).snapshot.rules if level.stages[0].hall else ""
        page = HallSlide("vote", vote=level.id, ballot=ballot)
        question = with_evidence(page, stage_evidence(level, 0))
        self.pages = (
            (page,) if stands_alone else (*paragraphs(level.text.before), *paragraphs(rules), *question)
        )


class Talk(Presentation):
    def __init__(self, entry: CodexEntry, home: Home) -> None:
        pack = shipped()
        super().__init__(replace(pack.level(pack.ids[0]), id=entry.id))  # Only its id is read.
        self._title, self._slides = entry.title, slides_of(entry)
        self._votes = {
            each.level: _Vote(pack.level(each.level), each.stands_alone) for each in self._slides if each.level
        }
        saved = str(home.settings.get(setting_name(self.level, home)) or "")
        self._resume(saved, {id: each.ballot for id, each in self._votes.items()})
        self.refresh_pages()

    @property
    def saved_state(self) -> str:
        return self._place_and_counts()

    def _build_pages(self) -> Iterator[HallSlide]:
        yield HallSlide("title", big=self._title)
        for slide in self._slides:
            yield from paragraphs(slide.text, slide.head)
            if vote := self._votes.get(slide.level):
                yield from vote.pages
                yield from answers(vote.ballot, self.combined_counts(slide.level, vote.ballot), vote.outcomes)
        yield HallSlide("end", big="Questions?")
