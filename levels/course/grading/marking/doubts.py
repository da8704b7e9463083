"""Facts that a mark depends on, and that only the lecturer knows. Each gets a row in the decisions file."""

from collections.abc import Iterable
from hashlib import sha256
from typing import Final, NamedTuple

LATE: Final = "case-late-"
NEWER_WORK: Final = "case-work-"
TEAM: Final = "case-team-"
ORAL: Final = "case-oral-"
"""How the code of each kind begins. The rest identifies the evidence, so an answer covers nothing else."""
NAMESAKE: Final = "case-namesake"


class Doubt(NamedTuple):
    """An open question, which withholds a mark. `problem` asks it, and says how to answer."""

    code: str
    problem: str

    @property
    def is_for_all(self) -> bool:
        """Whether one row answers it for everybody whom it concerns."""
        return self.code.startswith(TEAM)


def case_code(start: str, evidence: Iterable[str]) -> str:
    return start + sha256("\n".join(evidence).encode()).hexdigest()[:10]
