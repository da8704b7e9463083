"""What `test_truth.py` shares with other tests."""

import re

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.level import Level
from tests.levels.lecture.hall.evidence_helpers import words
from tui.view.hall.pages import HallSlide
from tui.view.hall.show import Show


def slides_of(level: Level, limits: SearchLimits = DEFAULT_LIMITS) -> list[HallSlide]:
    show = Show(level)
    pages = [show.page]
    while show.page.kind != "end":
        while show.is_waiting:
            show.compute_pages(limits)
            show.refresh_pages()
        if show.forward() and not show.field:
            pages.append(show.page)
    return pages


def text(*pages: HallSlide) -> str:
    parts = []
    for page in pages:
        asked = (page.ballot.question, *(each.says for each in page.ballot.options)) if page.ballot else ()
        parts += [page.head, page.big, page.deed, *page.lines, *page.table, *asked]
    return words(" ".join(parts))


KEYS = re.compile(
    r"\bstrategikon \w|\b(press|hit|click) (the )?(enter|space|tab|esc|\w\b)|\[ \]|[{}]|\bsubmit", re.I
)
