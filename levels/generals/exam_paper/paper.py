"""The ten questions of an exam."""

from collections.abc import Callable, Mapping
from functools import lru_cache
from typing import Final

from levels.format.exam_file import PATH_EXAMS
from levels.generals.exam_paper.question import ExamQuestion, SeededRandom, rotated
from levels.generals.exam_paper.questions import (
    path,
    the_account,
    the_address,
    the_fall,
    the_fallacy,
    the_false_row,
    the_least_army,
    the_letter,
    the_office,
    the_readers,
    the_suspects,
    the_tally,
    the_words,
)

GROUPS: Final = (
    (2, ("the_letter", "the_fall", "the_fallacy")),
    (4, ("the_tally", "the_suspects", "the_false_row", "the_least_army", "the_words")),
    (4, ("the_account", "the_office", "the_readers", "the_address")),
)
"""(questions per exam, generators) for three topics: unreliable networks, Byzantine generals, middleware."""
_GENERATORS: Final[Mapping[str, Callable[[SeededRandom], ExamQuestion]]] = {
    **path.GENERATORS,
    "the_account": the_account.question,
    "the_address": the_address.question,
    "the_fall": the_fall.question,
    "the_fallacy": the_fallacy.question,
    "the_false_row": the_false_row.question,
    "the_least_army": the_least_army.question,
    "the_letter": the_letter.question,
    "the_office": the_office.question,
    "the_readers": the_readers.question,
    "the_suspects": the_suspects.question,
    "the_tally": the_tally.question,
    "the_words": the_words.question,
}


def generators(seed: int) -> tuple[str, ...]:
    if seed in PATH_EXAMS:
        return tuple(path.GENERATORS)
    draw = SeededRandom(f"exam/{seed}")
    return tuple(name for count, group in GROUPS for name in sorted(draw.sample(group, count), key=group.index))


def make_question(generator: str, seed: int) -> ExamQuestion:
    question = _GENERATORS[generator](SeededRandom(f"{generator}/{seed}"))
    return rotated(question, SeededRandom(f"{generator}/{seed}/options"))


@lru_cache(maxsize=200)
def questions(seed: int) -> tuple[ExamQuestion, ...]:
    """The questions of an exam: the same for the same seed on every machine."""
    return tuple(make_question(generator, seed) for generator in generators(seed))
