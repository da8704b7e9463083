"""The votes that phones have cast in a presentation, and their saved form."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from levels.lecture.hall.ballot import Ballot

_SAVED = re.compile(r"phones\.(\w+)=(\d{1,4}(?:,\d{1,4})*)(?:@(\S+))?", re.ASCII)


@dataclass
class PhoneVotes:
    """Phone votes, which are stored separately from the show of hands so that either can be corrected.

    Attributes:
        counts: for each vote ID, how many phones chose each option.
        open: the ID of the vote that is still taking answers, if any.
        poll: identifies the room's poll for that vote.
    """

    counts: dict[str, tuple[int, ...]] = field(default_factory=dict)
    open: str = ""
    poll: str = ""

    def total(self, vote: str) -> int:
        return sum(self.counts.get(vote, ()))

    def saved(self) -> list[str]:
        """One word per vote. Earlier releases ignore these words."""
        return [
            f"phones.{vote}={','.join(map(str, counts))}" + (f"@{self.poll}" if vote == self.open else "")
            for vote, counts in self.counts.items()
            if any(counts)
        ]

    def restore(self, words: Iterable[str], ballots: Mapping[str, Ballot]) -> None:
        """Read saved words, skipping any that do not fit the level's ballots."""
        for match in filter(None, map(_SAVED.fullmatch, words)):
            vote, counts = match[1], tuple(map(int, match[2].split(",")))
            if vote in ballots and len(counts) == len(ballots[vote].options):
                self.counts[vote] = counts
                if match[3]:
                    self.open, self.poll = vote, match[3]
