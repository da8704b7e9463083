"""What `test_show.py` shares with other tests."""

from functools import cache

from levels.format import campaign
from tests.levels.typed.ids import ON_A_BOARD
from tests.paths import RELEASED_IDS
from tui.view.hall.pages import HallSlide
from tui.view.hall.show import Show

PACK = campaign.shipped()
WITHOUT_VOTE = ("duelling-proposers", "change-of-view")
"""These levels have no prediction, and no choice that is small enough to vote on."""
WITH_NIGHTS = [id for id in PACK.ids if b"[[night]]" in PACK.source(id).read_bytes()]
"""These are tested in test_nights.py."""
WITH_VOTE = [id for id in ON_A_BOARD if id in RELEASED_IDS - {*WITHOUT_VOTE, *WITH_NIGHTS}]


def shown(level: str, *votes: str, kept: str = "") -> tuple[Show, list[HallSlide]]:
    """A presentation to its end, with these counts at each vote, and its pages."""
    show, pages, left = Show(PACK.level(level), kept), list[HallSlide](), list(votes)
    while True:
        while show.is_waiting:
            show.compute_pages()
            show.refresh_pages()
        pages.append(show.page)
        if show.page.kind == "end":
            return show, pages
        if show.page.ballot is not None:
            for count in (left.pop(0) if left else "").split():
                for digit in count:
                    assert show.type(digit)
                assert show.forward()
            if len(pages) and show.page is not pages[-1]:
                continue
        while show.page is pages[-1] and show.forward():
            pass


@cache
def slides(id: str) -> list[HallSlide]:
    """A level's pages if nobody votes. All tests share them."""
    return shown(id)[1]
