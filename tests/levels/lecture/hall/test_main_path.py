"""A lecturer can present every level of both paths."""

import pytest

from levels.store.home import Home
from tests.levels.lecture.hall.show_helpers import PACK, slides
from tests.paths import BOTH_PATHS
from tests.soak import soak_except
from tui.view.hall.show import save_show, show_for

WITHOUT_CODE = [id for id in BOTH_PATHS if not PACK.level(id).is_page]


@pytest.mark.usefixtures("shared_answers")
@pytest.mark.parametrize("id", soak_except(WITHOUT_CODE, "one-last-letter", "three-worlds"))
def test_a_level_without_code_is_presented_with_votes_and_their_results(id):
    assert {"vote", "answer", "end"} <= {page.kind for page in slides(id)}


def test_the_only_page_on_the_paths_is_presented_as_a_vote_on_its_attack(tmp_path):
    [id] = set(BOTH_PATHS) - set(WITHOUT_CODE)
    show = show_for(PACK.level(id), home := Home(tmp_path))
    while not show.page.ballot:
        show.forward()
    for count in (5, 10, 20, 45):
        show.count(count)
        show.forward()
    save_show(show, home)
    show, answers = show_for(PACK.level(id), home), {}
    while show.page.kind == "answer":
        answers[show.page.head] = show.page.big, show.page.right, show.page.lines[0]
        show.forward()
    assert answers == {
        "900 to C1, 900 to C2, 900 to C3": ("5", False, "C1 picks 520, C2 picks 520 and C3 picks 520."),
        "100 to C1, 900 to C2, 100 to C3": ("10", False, "C1 picks 480, C2 picks 520 and C3 picks 480."),
        "100 to C1, 400 to C2, 900 to C3": ("45", False, "C1 picks 480, C2 picks 480 and C3 picks 520."),
        "500 to C1, 520 to C2, nothing to C3": ("20", True, "C1 picks 500, C2 picks 520 and C3 picks 480."),
    }
