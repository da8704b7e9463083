"""Builds submissions with failed tries at standing orders."""

import json
from collections.abc import Iterable

from levels.course.grading.ownership.submissions import Submission
from levels.format.level import Level
from levels.game.moves import Dispatch, Write
from levels.store.transcript import Header
from tests.levels.course.grading.plays import BEGAN
from tests.levels.typed.treaty import LEVEL
from tests.small_pages import blank_page

LAMP = blank_page()


def submission(level: Level, student: str, moves: Iterable[dict], began: str = BEGAN) -> Submission:
    header = Header(level.id, level.play_digest, 0, student, began=began)
    return Submission(
        f"{student}.jsonl", (header.line() + "".join(f"{json.dumps(m)}\n" for m in moves)).encode()
    )


def typed(student: str, *texts: str, level: Level = LEVEL) -> Submission:
    """An attempt that runs each text, by default at `treaty`."""
    return submission(level, student, (m.record for text in texts for m in (Write(text), Dispatch())))
