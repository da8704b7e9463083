"""Pages that a lecturer steps through, and the votes that are counted on them."""

from abc import ABC, abstractmethod
from collections.abc import Iterator, Mapping
from typing import Final

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.level import Level
from levels.lecture.hall.ballot import Ballot, PhoneVotes
from tui.view.hall.pages import HallSlide

MAX_COUNT: Final = 9_999


class Presentation(ABC):
    """`place` is the index of the current page, and `field` that of the selected option during a vote.

    A subclass ends its constructor with `refresh_pages`.
    """

    def __init__(self, level: Level) -> None:
        self.level = level
        self._counts: dict[str, list[int | None]] = {}
        self.phones = PhoneVotes()
        self.place = self.field = 0
        self._starts_number = True
        """Whether the next digit begins a new number."""
        self._resume_page = 0
        self._pages: tuple[HallSlide, ...] = ()

    @abstractmethod
    def _build_pages(self) -> Iterator[HallSlide]:
        """Yield the pages up to the first that has not been computed."""

    def compute_pages(self, limits: SearchLimits = DEFAULT_LIMITS) -> None:  # noqa: B027
        """Compute what the next pages show. By default, there is nothing to compute."""

    @property
    def saved_state(self) -> str:
        """What is needed to resume; "" if there is nothing to save."""
        return ""

    def _place_and_counts(self) -> str:
        if self.page.kind == "end":
            return ""
        votes = [
            f"{vote}={','.join('' if count is None else str(count) for count in counts)}"
            for vote, counts in self._counts.items()
            if any(count is not None for count in counts)
        ]
        votes += self.phones.saved()
        place = self._resume_page or self.place
        return " ".join([str(place), *votes]) if place or votes else ""

    def _resume(self, saved: str, ballots: Mapping[str, Ballot]) -> None:
        """Restore what `_place_and_counts` returned. Counts that do not fit their ballot are dropped."""
        place, *votes = saved.split() or ["0"]
        for each in votes:
            vote, _, counts = each.partition("=")
            found = [int(count) if _is_count(count) else None for count in counts.split(",")]
            if vote in ballots and len(found) == len(ballots[vote].options):
                self._counts[vote] = found
        self.phones.restore(votes, ballots)
        self._resume_page = int(place) if _is_count(place) else 0

    @property
    def page(self) -> HallSlide:
        return self._pages[self.place]

    @property
    def counts(self) -> tuple[int | None, ...]:
        """The show-of-hands count for each option of the current vote; None where none was entered."""
        return tuple(self._hand_counts(self.page.vote, self.page.ballot)) if self.page.ballot else ()

    @property
    def total(self) -> int:
        return sum(count or 0 for count in self.counts)

    def _hand_counts(self, vote: str, ballot: Ballot) -> list[int | None]:
        return self._counts.setdefault(vote, [None] * len(ballot.options))

    def combined_counts(self, vote: str, ballot: Ballot) -> list[int | None]:
        """The show of hands plus the phone votes, for each option."""
        hands = self._hand_counts(vote, ballot)
        if not self.phones.total(vote):
            return hands
        return [(raised or 0) + sent for raised, sent in zip(hands, self.phones.counts[vote], strict=True)]

    def is_past(self, vote: str) -> bool:
        return any(page.vote == vote for page in self._pages[: self.place])

    @property
    def is_waiting(self) -> bool:
        """Whether the next page, or the page to resume on, still has to be computed."""
        return self._pages[-1].kind != "end" and (self._resume_page > 0 or self.place + 1 >= len(self._pages))

    def refresh_pages(self) -> None:
        """Add the pages for new results, and return to the saved page once it exists."""
        self._pages = tuple(self._build_pages())
        if self._resume_page < len(self._pages) or self._pages[-1].kind == "end":
            self.place = min(self._resume_page or self.place, len(self._pages) - 1)
            self._resume_page = 0

    # Keyboard actions.

    def forward(self) -> bool:
        """Go to the next option or page. Return False if there is none."""
        self._starts_number = True
        if self.page.ballot is not None and self.field + 1 < len(self.page.ballot.options):
            self.field += 1
            return True
        self._pages = tuple(self._build_pages())
        if self.place + 1 >= len(self._pages):
            return False
        self.place, self.field = self.place + 1, 0
        return True

    def back(self) -> bool:
        """Go to the previous option or page. Return False if there is none."""
        self._starts_number = True
        if self.field:
            self.field -= 1
            return True
        if not self.place:
            return False
        self.place -= 1
        self.field = len(self.page.ballot.options) - 1 if self.page.ballot is not None else 0
        return True

    def choose(self, way: int) -> None:
        """Select the previous (-1) or next (1) option, without wrapping around."""
        if self.page.ballot is not None:
            field = max(0, min(self.field + way, len(self.page.ballot.options) - 1))
            # If the selection did not move, further digits extend the same number.
            self._starts_number = self._starts_number or field != self.field
            self.field = field

    def jump(self, way: int) -> None:
        """Go to the first page (-1) or the last computed page (1)."""
        self.place, self.field, self._starts_number = (0 if way < 0 else len(self._pages) - 1), 0, True

    def type(self, digit: str) -> bool:
        """Enter a digit and return whether it was accepted. The first digit replaces the old count."""
        if self.page.ballot is None:
            return False
        counts = self._hand_counts(self.page.vote, self.page.ballot)
        number = int(f"{'' if self._starts_number else counts[self.field] or ''}{digit}")
        if number > MAX_COUNT:
            return False
        counts[self.field], self._starts_number = number, False
        return True

    def count(self, number: int) -> None:
        if self.page.ballot is not None:
            self._hand_counts(self.page.vote, self.page.ballot)[self.field] = number

    def erase(self) -> None:
        if self.page.ballot is None:
            return
        counts = self._hand_counts(self.page.vote, self.page.ballot)
        left = str(counts[self.field] or "")[:-1]
        counts[self.field], self._starts_number = (int(left) if left else None), False

    @property
    def has_votes(self) -> bool:
        return any(any(counts) for counts in (*self._counts.values(), *self.phones.counts.values()))

    @property
    def is_begun(self) -> bool:
        """Whether it is past its first page, or has votes."""
        return bool(self.place or self._resume_page or self.has_votes)

    def reset(self) -> None:
        self._counts.clear()
        self.phones = PhoneVotes()
        self.place = self.field = self._resume_page = 0
        self._starts_number = True
        self._pages = tuple(self._build_pages())


def _is_count(text: str) -> bool:
    return text.isascii() and text.isdecimal() and int(text) <= MAX_COUNT
