"""A level as a sequence of pages: its story, the audience's votes, and the outcome of each choice.

The counts and the current page are saved as a short string, so a presentation can be resumed.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from typing import Final

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.campaign import shipped
from levels.format.level import Bet, Level, Prediction
from levels.format.orders.stages import nights_of
from levels.format.placeholders import fill_outcome
from levels.game.level_cache import LevelCache
from levels.game.play import start
from levels.lecture.hall.ballot import Ballot, Option, answered_in, audience_predictions, ballot_of, stage_of
from levels.lecture.hall.outcome import GroupOutcome, compared, outcome
from levels.phrases import format_sentence
from levels.stage.solution import Solution
from levels.stage.turns import CannotBePlayed, Stopped
from levels.store.home import Home
from tui.view.game_board import bet_panel
from tui.view.hall.evidence import (
    evidence_pages,
    first_position,
    panel_evidence,
    situation,
    solution_pages,
    stage_evidence,
    with_evidence,
)
from tui.view.hall.night import NightPages, is_sound
from tui.view.hall.pages import HallSlide, answers, paragraphs, tally
from tui.view.hall.presentation import Presentation

BET: Final = "bet"
"""The ID of the vote on the level's bet. A vote on a stage has the stage's index as its ID."""

_GUESS: Final = "What do you think?"
_BRIEF: Final = 2
"""A situation of at most this many lines shares a page with the rules."""


class NothingToVoteOn(ValueError):
    """The level has nothing to vote on. The message is written for the lecturer."""


@dataclass(slots=True)
class _StageResults:
    outcomes: list[GroupOutcome] = field(default_factory=list)
    solution: Solution | None = None
    pages: tuple[HallSlide, ...] = ()
    """The pages that show `solution`."""


class Show(Presentation):
    """A presentation of a level. Pass an earlier value of `saved_state` to resume it.

    Raises:
        NothingToVoteOn: the level has no votes.
        Stopped: `limits` cancelled a search.
    """

    def __init__(self, level: Level, kept: str = "", limits: SearchLimits = DEFAULT_LIMITS) -> None:
        super().__init__(level)
        self._cache = LevelCache(level, 0)
        self._results = [_StageResults() for _ in level.stages]
        self._nights = dict(enumerate(self._night_pages(limits)))
        self._ballots = [None if level.exam else self._ballot(number) for number in self._stages]
        self._guesses: dict[str, Bet | Prediction] = {BET: level.bet} if level.bet else {}
        predictions = audience_predictions(level, has_ballot=any(self._ballots))
        self._guesses |= {f"p{at}": each for at, each in enumerate(predictions)}
        if level.exam or (not self._guesses and not any(self._ballots)):
            why = "is a blank page, with nothing" if level.is_page else "has no bet and no single decision"
            raise NothingToVoteOn(f"{level.title} {why} that a class could vote on.")
        self._table = self._bet_evidence()
        boards = range(0) if self._nights else self._stages
        self._evidence = {n: stage_evidence(level, n) for n in boards if self._ballots[n]}
        positions = [first_position(level, number) for number in boards]
        self._rules = [position.snapshot.rules for position in positions]
        self._situations = [situation(each, bool(self._ballots[n])) for n, each in enumerate(positions)]
        self._restore(kept)
        self.refresh_pages()

    def _night_pages(self, limits: SearchLimits) -> Iterator[NightPages]:
        # The campaign's solutions are certified, so their long searches can wait until their pages are due.
        is_certified = self.level.id in shipped().ids and shipped().has_exactly(self.level)
        for last, night in zip((None, *nights_of(self.level)), nights_of(self.level), strict=False):
            if not (is_certified or is_sound(night, limits)):
                raise NothingToVoteOn(
                    f"{self.level.title}: the solution of night {night.number} is missing or wrong. "
                    "Run `strategikon check` on the original file."
                )
            yield NightPages(night, last, limits)

    def _ballot(self, stage: int) -> Ballot | None:
        if stage in self._nights:
            return self._nights[stage].ballot
        try:
            return ballot_of(self._cache.playing(stage, DEFAULT_LIMITS))
        except CannotBePlayed as label:
            raise NothingToVoteOn(
                f"{self.level.title}: [hall] picks “{label}”, but no choice has this label there."
            ) from None

    def _bet_evidence(self) -> tuple[str, ...]:
        if self.level.bet is None or self.level.bet.shows is None:
            return ()
        panel = bet_panel(start(self.level, cache=self._cache))
        return panel_evidence(panel.body) if panel else ()

    @property
    def _stages(self) -> range:
        return range(len(self.level.stages))

    # Pages.

    def _build_pages(self) -> Iterator[HallSlide]:
        """Yield the pages up to the first result that has not been computed."""
        level = self.level
        yield HallSlide("title", big=level.title)
        yield from paragraphs(level.text.before)
        if level.bet is not None:
            yield from evidence_pages(self._table)
            yield HallSlide("vote", _GUESS, vote=BET, ballot=self._guess(BET))
        for number in self._stages:
            night = self._nights.get(number)
            yield from self._night_introduction(night, number) if night else self._question_pages(number)
            if self.needs_results(number):
                return
            yield from self._result_pages(number)
        if level.bet is not None:
            yield self._guess_result(BET)
        last = self._nights.get(len(level.stages) - 1)
        won = (last and last.lesson) or level.text.won
        yield from paragraphs(self._victory_text(self._stages[-1], won), "What it means")
        if level.idea.rstrip(".").lower() not in " ".join(won.split()).lower():
            yield from paragraphs(level.idea, "What it means")
        yield HallSlide("end", big="Questions?")

    def _question_pages(self, number: int) -> Iterator[HallSlide]:
        """A stage's story, rules and situation, and then its votes. Titles are omitted: some are spoilers."""
        stage, ballot, predictions = self.level.stages[number], self._ballots[number], self._predictions(number)
        if number or self.level.intro:
            yield from paragraphs(stage.text.before if stage.text else None)
        facts, is_new = self._situations[number], self._rules[number] not in self._rules[number - 1 : number]
        # A generated question has the rules above it.
        rules_first = is_new and (ballot is None or predictions or stage.hall)
        rules = paragraphs(self._rules[number]) if rules_first else []
        if ballot is None and not predictions:
            if rules and len(facts) <= _BRIEF:
                rules[-1], facts = replace(rules[-1], table=facts), ()
            rules += evidence_pages(facts)
        yield from rules
        # The audience gets only one try, so ask for predictions first.
        for vote in predictions:
            yield from with_evidence(HallSlide("vote", _GUESS, vote=vote, ballot=self._guess(vote)), facts)
        if ballot is not None:
            pages = list(
                with_evidence(HallSlide("vote", vote=str(number), ballot=ballot), self._evidence[number])
            )
            yield from pages[-1:] if predictions else pages

    def _night_introduction(self, night: NightPages, number: int) -> Iterator[HallSlide]:
        yield from night.introduction()
        for vote in self._predictions(number):
            yield HallSlide("vote", _GUESS, vote=vote, ballot=self._guess(vote))

    def _result_pages(self, number: int) -> Iterator[HallSlide]:
        """A stage's outcomes, solution and lesson, and the answers to the predictions that it settles."""
        stage, ballot, results = self.level.stages[number], self._ballots[number], self._results[number]
        counts = self.combined_counts(str(number), ballot) if ballot else []
        if night := self._nights.get(number):
            yield from night.question(str(number))
            yield from night.results(counts)
        elif ballot is not None:
            yield from answers(
                ballot, counts, compared(self._cache.playing(number, DEFAULT_LIMITS), ballot, results.outcomes)
            )
        yield from results.pages
        for vote, each in self._guesses.items():
            if isinstance(each, Prediction) and answered_in(self.level, each) == number:
                yield self._guess_result(vote)
        lesson = night.lesson if night and number < len(self.level.stages) - 1 else None
        yield from paragraphs(self._victory_text(number, lesson or (stage.text.won if stage.text else None)))

    def _victory_text(self, number: int, text: str | None) -> str:
        """Fill in a victory text with the outcome of the oracle's solution, or of the first winning option.

        It is empty if the oracle found neither a solution nor a proof, since the audience has seen no win.
        """
        results = self._results[number]
        if number in self._nights:
            why = self._nights[number].verdict
        elif results.solution is None:
            why = next(each.why[0] for each in results.outcomes if each.reached)
        elif results.solution.verdict not in ("winnable", "impossible"):
            return ""
        elif results.solution.run is None:
            why = results.solution.because.text
        else:
            why = self._cache.playing(number, DEFAULT_LIMITS).judge(results.solution.run).why
        return fill_outcome(text, why)

    def _guess(self, vote: str) -> Ballot:
        asked = self._guesses[vote]
        return Ballot(asked.question, tuple(map(Option, asked.options)))

    def _predictions(self, number: int) -> list[str]:
        """The IDs of the predictions about a stage."""
        asked = self._guesses.items()
        return [vote for vote, each in asked if isinstance(each, Prediction) and stage_of(each) == number]

    def _guess_result(self, vote: str) -> HallSlide:
        bet = self._guesses[vote]
        counts = self.combined_counts(vote, self._guess(vote))
        right = counts[bet.options.index(bet.answer)] or 0
        total = sum(count or 0 for count in counts)
        return tally(
            f"“{bet.answer}”", right, total, "got it right", (bet.question, format_sentence(bet.answer)), True
        )

    # Computing results.

    def needs_results(self, number: int) -> bool:
        ballot, results = self._ballots[number], self._results[number]
        if number in self._nights:
            return not self._nights[number].is_computed
        if ballot is None:
            return results.solution is None
        if len(results.outcomes) < len(ballot.options):
            return True
        return results.solution is None and not any(each.reached for each in results.outcomes)

    def compute_pages(self, limits: SearchLimits = DEFAULT_LIMITS) -> None:
        """Compute the next pages' results. Slow; runs in any thread. Raises `Stopped` if cancelled."""
        number = next((number for number in self._stages if self.needs_results(number)), None)
        if number is None:
            return
        if number in self._nights:
            self._nights[number].compute(limits)
            return
        ballot, results, playing = self._ballots[number], self._results[number], self._cache.make(number)
        for option in ballot.options[len(results.outcomes) :] if ballot is not None else ():
            results.outcomes.append(outcome(playing, option, limits))
            if limits.stopped:
                raise Stopped
        if self.needs_results(number):
            solution = self._cache.oracle(number).ask(playing.begin(), limits)
            if limits.stopped:
                raise Stopped
            results.pages = tuple(solution_pages(self.level, number, solution, results.outcomes))
            results.solution = solution

    # Saving and resuming.

    @property
    def saved_state(self) -> str:
        """The current page and the counts as a string; empty before the start and on the last page."""
        return self._place_and_counts()

    def _restore(self, kept: str) -> None:
        ballots = {str(n): ballot for n, ballot in enumerate(self._ballots) if ballot is not None}
        self._resume(kept, ballots | {vote: self._guess(vote) for vote in self._guesses})


def show_for(level: Level, home: Home, limits: SearchLimits = DEFAULT_LIMITS) -> Presentation:
    """Resume a level's presentation at the saved page. May raise `NothingToVoteOn`."""
    saved = str(home.settings.get(setting_name(level, home)) or "")
    if level.is_page:
        # Other levels do not need the page's board.
        from tui.view.hall.attack import AttackShow, has_vote

        if has_vote(level):
            return AttackShow(level, saved)
    return Show(level, saved, limits)


def save_show(show: Presentation, home: Home) -> None:
    name = setting_name(show.level, home)
    if (home.settings.get(name) or "") != show.saved_state:
        home.save_settings({**home.settings, name: show.saved_state})


def setting_name(level: Level, home: Home) -> str:
    return home.personal(f"hall.{level.id}")
