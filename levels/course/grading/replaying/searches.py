"""Decides which tries of an attempt are searched, and gives the replay their results.

Only a search on this computer can make a try count. What the file claims only saves searches: a try that it
calls a failure may be skipped, and then counts as one.

The report and the feedback want more tries than the mark does. Their results are used only if they leave the
mark as it is, so it depends neither on the options of `grade` nor on whether those searches finish.
"""

import hashlib
from abc import ABC, abstractmethod
from collections.abc import Callable, Hashable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from functools import cache, lru_cache, partial
from typing import TYPE_CHECKING, Any, Final

from engine.checker.by_hand.decisions import Decision, DecisionError
from engine.checker.search.verdicts import Verdict
from engine.language.setup import Handlers
from levels.cards.task import RUN, StandingOrders
from levels.course.grading.graded import RecordedResult
from levels.course.grading.replaying.failed_tries import LastTry, last_orders, last_protocol
from levels.course.night_marks import has_fix
from levels.format.level import Level
from levels.format.page.page import Page, page_of
from levels.game.position import Position
from levels.game.stars import Score, stars
from levels.stage.task import KnownResult, Standing
from levels.store.transcript import Move
from levels.typed.attack.rematch import with_own_attack
from levels.typed.rulings import Ruling, final, mistake_in, read, rule, scores_if_won, tidied
from levels.typed.saved_tries import SavedTry, claimed_wins, saved_ruling, saved_tries, saved_weathers
from levels.typed.task import BlankPage
from levels.typed.wins import reaches_par

if TYPE_CHECKING:
    from levels.format.verdict_store import VerdictStore


_SKIPPED: Final = Verdict(None, 0)
_NOT_NEEDED: Final = "it was not needed while another attempt counted: run grade again"
_ONLY_BEFORE_A_WIN: Final = ("set", "dispatch", "undo", "redo", "goto", "restart", "hint", "hinted")
"""The moves that are illegal once a night is won."""


# Caches what grading has found out about a text, since many students run the same one, such as the starter.

MAX_TEXTS: Final = 6
"""The limit is per page, so that memory grows with the homework, and not with the class."""


class RecentResults:
    """Calls a function of a page and a text, unless that text is among the page's latest.

    A stored verdict saves only the search. This also saves parsing the text, and replaying its run.
    """

    def __init__(self) -> None:
        self._cached: dict[Hashable, Callable[..., Any]] = {}

    def __call__[T](self, function: Callable[..., T], page: Page, text: str, **options: Hashable) -> T:
        key = function, page.digest
        if key not in self._cached:
            self._cached[key] = lru_cache(MAX_TEXTS)(function)
        result: T = self._cached[key](page, text, **options)
        return result


# Limits each step of grading on its own, so that one that hangs costs nothing else. See `workers`.


class Interrupted(Exception):
    """A step exceeded a limit, or crashed. The message says which, and what the lecturer can do."""


class Guard:
    """This one has no limits. A worker process has its own."""

    @contextmanager
    def step(self, name: str, account: str) -> Iterator[None]:
        """Replay one attempt, or search one try. Raises `Interrupted` instead if it cannot be finished.

        Steps can be nested. The steps of one `account` also have a limit in common.
        """
        yield


@dataclass(frozen=True)
class Needs:
    """What an attempt is searched for.

    Attributes:
        mark: False if a win in another attempt makes this one's points irrelevant.
        every_try, last_try, scores: what the report or the feedback shows.
    """

    mark: bool = True
    every_try: bool = False
    last_try: bool = False
    scores: bool = False


class Searches(ABC):
    """The searches of one attempt.

    Attributes:
        pending: why the replay may give too few points; "" if its result is certain.
        incomplete: whether a search that only the report or the feedback wanted was interrupted.
        skipped: the orders or texts that the replay got without a result.
    """

    def __init__(self, level: Level, needs: Needs, guard: Guard) -> None:
        self._level, self._needs, self._guard = level, needs, guard
        self.pending, self.incomplete = "", False
        self.skipped: set[Handlers | str] = set()

    @abstractmethod
    def result(self, at: int, position: Position) -> KnownResult | None:
        """See `levels.game.saved_runs.Results`."""

    @abstractmethod
    def last_try(self) -> LastTry | None:
        """After the replay: why the last try failed; None if it did not."""

    def _guarded[T](self, subject: object, search: Callable[[], T], account: str = "") -> T:
        name = hashlib.sha256(ascii((self._level.digest, subject)).encode()).hexdigest()
        with self._guard.step(name, self._level.id + account):
            return search()

    def _optional[T](self, subject: object, search: Callable[[], T]) -> T | None:
        try:
            return self._guarded(subject, search, " report")
        except Interrupted:
            self.incomplete = True
            return None


class CardSearches(Searches):
    """A try is skipped if the student went on editing, since a win would have ended the night."""

    def __init__(self, level: Level, moves: Sequence[Move], needs: Needs, guard: Guard) -> None:
        super().__init__(level, needs, guard)
        self._moves = moves
        self._last: tuple[StandingOrders, Handlers] | None = None

    def result(self, at: int, position: Position) -> KnownResult | None:
        task, now = position.turns.model, position.run.now
        is_run = self._moves[at]["move"] == "dispatch" and position.drafts.get(0, RUN) == RUN
        if not (is_run and isinstance(task, StandingOrders)) or now.phase == "won":
            return None
        night, orders = task.night, now.orders
        subject, search = _subject(task, orders), partial(task.verdicts, orders)
        # Elsewhere, how the orders fail decides which moves are legal next.
        only_a_win_matters = now.phase == "writing" and not (
            night.impossible or night.claim or night.attack_wins
        )
        self._last = (task, orders) if only_a_win_matters else None
        if only_a_win_matters and not self._level.predictions and self._goes_on(at):
            found = self._optional(subject, search) if self._needs.every_try else None
            return KnownResult(orders, found) if found and not found.holds else self._skip(orders)
        try:
            return KnownResult(orders, self._guarded(subject, search))
        except Interrupted as error:
            self.pending = self.pending or str(error)
            return self._skip(orders)

    def _skip(self, orders: Handlers) -> KnownResult:
        self.skipped.add(orders)
        return KnownResult(orders, _SKIPPED)

    def _goes_on(self, at: int) -> bool:
        return at + 1 < len(self._moves) and self._moves[at + 1]["move"] in _ONLY_BEFORE_A_WIN

    def last_try(self) -> LastTry | None:
        if self._last is None:
            return None
        task, orders = self._last
        found = self._optional(_subject(task, orders), partial(task.verdicts, orders))
        return last_orders(task.night, orders, found) if found else None


def _subject(task: StandingOrders, orders: Handlers) -> object:
    return task.night.number, sorted(orders.bodies)


def _final_ruling(page: Page, text: str, store: "VerdictStore | None") -> Ruling:
    return final(rule(page, text, store=store, rough=True, full_proof=False))


class PageSearches(Searches):
    """Verifies the claimed wins and records first. Without a win, it looks for the most weathers."""

    def __init__(
        self,
        level: Level,
        moves: Sequence[Move],
        needs: Needs,
        guard: Guard,
        store: "VerdictStore | None",
        _recent: RecentResults | None = None,
    ) -> None:
        super().__init__(level, needs, guard)
        recent = _recent or RecentResults()
        self._page = page = page_of(level)
        self._starter, self._tries = tidied(page.file.page.starter), self._tries_in(moves)
        self._may_have_won = bool(claimed_wins(page, moves))
        self._texts = {each.at: each.text for each in self._tries}
        self._search: Callable[[str], Ruling] = cache(partial(recent, _final_ruling, page, store=store))
        self._saved = cache(partial(saved_ruling, page))
        self._mistake: Callable[[str], Ruling | None] = cache(partial(recent, mistake_in, page))
        self._scores: Callable[[str], dict[str, int]] = cache(partial(recent, scores_if_won, page))
        self._rulings: dict[int, Ruling] = {}
        """By the index of the move. The other tries are skipped."""
        self._winners: dict[int, Ruling] = {}
        self._passed = 1
        """The most weathers that a try has earned. The first earns nothing."""
        self._interrupted: dict[SavedTry, str] = {}
        if needs.mark:
            self._find_best(self._verify_claims())
        elif any(map(self._may_improve, self._tries)):
            self.pending = _NOT_NEEDED
        self._add_for_display()

    def result(self, at: int, position: Position) -> KnownResult | None:
        if at not in self._texts:
            return None
        text = self._texts[at]
        found = self._rulings.get(at) or self._mistake(text)
        if found is None:
            self.skipped.add(text)
            found = Ruling(self._page, text, read(self._page, text), verdict=_SKIPPED)
        return KnownResult(text, found)

    def claim(self, stars: int) -> RecordedResult | None:
        """What the file records, if a judge can have given it. The replay has earned these `stars`."""
        page, own = self._page, [each for each in self._tries if each.text != self._starter]
        if (recorded := self._recorded_stars(self._tries)) > stars:
            return RecordedResult(recorded, len(page.weathers) - 1)
        saved = max((saved_weathers(page, each) for each in own), default=0)
        if (most := max(map(self._unrecorded_weathers, own), default=0)) > max(saved, self._passed):
            return RecordedResult(0, most - 1, is_bound=True)
        return RecordedResult(0, saved - 1) if saved > self._passed and not stars else None

    def explains_stars(self) -> bool:
        """Whether another judge can account for the file's stars."""
        first = next((each for each in self._tries if each.stars), None)
        return first is not None and (self._stars(first.at) > 0 or self._may_have_won)

    def _recorded_stars(self, tries: Sequence[SavedTry]) -> int:
        return max((each.stars for each in tries), default=0)

    def _unrecorded_weathers(self, each: SavedTry) -> int:
        """Version 0.4.0 saved nothing about a failure, although its weathers earned points."""
        page = self._page
        if page.proofs != "to win" or any(other.result for other in self._tries) or self._winners:
            return 0
        is_code = not (self._mistake(each.text) and mistake_in(replace(page, old_syntax=True), each.text))
        return (len(page.weathers) - 1) * is_code

    def last_try(self) -> LastTry | None:
        if not self._tries:
            return None
        last = self._tries[-1]
        found = self._rulings.get(last.at) or self._mistake(last.text)
        return last_protocol(found) if found else None

    def _tries_in(self, moves: Sequence[Move]) -> list[SavedTry]:
        return list(saved_tries(self._page, moves))

    def _as_played(self, each: SavedTry, ruling: Ruling) -> Ruling:
        """The result of a try, given the enemy's ruling on its text."""
        return ruling

    # The mark.

    def _verify_claims(self) -> Sequence[SavedTry]:
        """Search until the stars are those that the file claims. Returns the tries that no claim covers."""
        covered, is_accurate = 0, True
        for number, claim in enumerate(self._tries, 1):
            if not claim.stars:
                continue
            # The newest first: the try that has just run is the one that earned a new star.
            for each in reversed(self._tries[:number]):
                if self._stars(claim.at) >= claim.stars:
                    break
                if each is claim or self._may_improve(each):
                    self._verify(each)
            if self._stars(claim.at) < claim.stars:
                self.pending = self.pending or next(iter(self._interrupted.values()), "")
            covered, is_accurate = number, is_accurate and self._stars(claim.at) == claim.stars
        # The student's computer may have left a try undecided.
        open_tries = [each for each in self._tries[:covered] if each.is_undecided]
        return [*open_tries, *self._tries[covered:]] if is_accurate else self._tries

    def _find_best(self, tries: Sequence[SavedTry]) -> None:
        for each in sorted(tries, key=lambda each: (self._most_weathers(each), each.at), reverse=True):
            if self._may_improve(each):
                self._verify(each)
        for each in tries:
            if each in self._interrupted and self._may_improve(each):
                self.pending = self.pending or self._interrupted[each]

    def _verify(self, each: SavedTry) -> None:
        try:
            self._add(each, self._as_played(each, self._guarded(each.text, partial(self._search, each.text))))
        except Interrupted as error:
            self._interrupted[each] = str(error)

    def _add(self, each: SavedTry, ruling: Ruling) -> None:
        self._rulings[each.at], self._passed = ruling, max(self._passed, ruling.earned)
        if ruling.verdict.holds:
            self._winners[each.at] = ruling

    def _most_weathers(self, each: SavedTry) -> int:
        """How many weathers a try earns at best."""
        failure = self._mistake(each.text) or self._saved(each)
        if failure is None:
            return len(self._page.weathers)
        return failure.passed if failure.undecided else failure.earned

    def _may_improve(self, each: SavedTry) -> bool:
        """Whether searching a try can raise the mark."""
        if each.at in self._rulings:
            return False
        if not self._winners:
            return self._most_weathers(each) > self._passed
        if self._most_weathers(each) < len(self._page.weathers):
            return False
        scores, best = self._scores(each.text), self._page.records
        if reaches_par(self._page, [scores]) and self._stars(self._tries[-1].at) < 2:
            return True
        records = {name for name, score in scores.items() if score <= best[name]}
        return not records <= self._records()

    def _records(self, until: int | None = None) -> set[str]:
        winners = (each for at, each in self._winners.items() if until is None or at <= until)
        return {name for each in winners for name in each.records}

    def _stars(self, until: int) -> int:
        """The stars after the move with this index."""
        scores = [each.scores for at, each in self._winners.items() if at <= until]
        if not scores:
            return 0
        at_par = reaches_par(self._page, scores)
        standing = Standing(1, 1, len(self._records(until)), len(self._page.records), at_par=at_par)
        return sum(star.earned for star in stars(self._level, Score((0,), standing=standing)))

    # The report and the feedback.

    def _add_for_display(self) -> None:
        for each in self._tries:
            is_shown = self._needs.every_try or (self._needs.last_try and each is self._tries[-1])
            if is_shown and (saved := self._saved(each)) and self._may_show(each, saved):
                self._rulings[each.at] = saved
            elif each.at not in self._rulings and (is_shown or self._may_have_best_score(each)):
                found = self._optional(each.text, partial(self._search, each.text))
                if found and self._may_show(each, found := self._as_played(each, found)):
                    self._add(each, found)

    def _may_have_best_score(self, each: SavedTry) -> bool:
        if not (self._needs.scores and self._stars(each.at)) or self._saved(each):
            return False
        known = [winner.scores for winner in self._winners.values()]
        return any(
            all(name not in other or score < other[name] for other in known)
            for name, score in self._scores(each.text).items()
        )

    def _may_show(self, each: SavedTry, ruling: Ruling) -> bool:
        """Whether the replay gives the same mark with this ruling on a try."""
        if verified := self._rulings.get(each.at):
            # The saved run is the one that the student saw, and usually the shorter.
            return (verified.passed, verified.earned) == (ruling.passed, ruling.earned)
        if not ruling.verdict.holds:
            return bool(self._winners) or not self._needs.mark or ruling.earned <= self._passed
        before = [self._stars(other.at) for other in self._tries]
        self._winners[each.at] = ruling
        after = [self._stars(other.at) for other in self._tries]
        del self._winners[each.at]
        return before == after


# Decides which fixes are searched on a page that opens with an attack.


class FixSearches(PageSearches):
    """A fix must also survive the student's own attack. It earns one star: the others are for the attack."""

    def _tries_in(self, moves: Sequence[Move]) -> list[SavedTry]:
        """Leaves out those after an impossible attack, where the replay stops."""
        self._attacks: dict[int, tuple[Decision, ...]] = {}
        tries, task = super()._tries_in(moves), BlankPage(self._page)
        now = task.initial()
        with suppress(DecisionError):
            for at, move in enumerate(moves if tries else ()):
                now = task.with_text(now, move["text"]) if move["move"] == "write" else now
                self._attacks[at] = now.attack.best
        self._has_attack = bool(now.attack.best)
        self._file_stars = {each.at: each.stars for each in tries}
        most = int(has_fix(self._level))
        return [replace(each, stars=min(each.stars, most)) for each in tries if each.at in self._attacks]

    def explains_stars(self) -> bool:
        """No judge has a say in the attack, or in its stars."""
        is_disputed = any(each.stars > self._stars(each.at) for each in self._tries)
        return self._has_attack and is_disputed and super().explains_stars()

    def _recorded_stars(self, tries: Sequence[SavedTry]) -> int:
        return (
            0 if self._winners else max((self._file_stars[each.at] for each in tries if each.stars), default=0)
        )

    def _unrecorded_weathers(self, each: SavedTry) -> int:
        """A failure is saved, but a fix that holds before the attack succeeds leaves no trace."""
        ruling = self._rulings.get(each.at)
        has_held = not (each.result or self._attacks[each.at]) and ruling and ruling.verdict.attack
        return len(self._page.weathers) if has_held else 0

    def _as_played(self, each: SavedTry, ruling: Ruling) -> Ruling:
        return with_own_attack(ruling, self._attacks[each.at])

    def _verify_claims(self) -> Sequence[SavedTry]:
        # A fix that holds before the attack succeeds comes with no claim.
        for each in self._tries:
            if not (self._winners or self._attacks[each.at] or self._saved(each)):
                self._verify(each)
        return super()._verify_claims()

    def _stars(self, until: int) -> int:
        return min(1, super()._stars(until))
