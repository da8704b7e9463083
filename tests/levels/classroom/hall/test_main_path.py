"""A lecturer can present the main path."""

import pytest

from tests.levels.classroom.hall.test_show import PACK, slides
from tests.soak import soak_except
from tui.view.campaign.cards import main_path

WITHOUT_CODE = [id for id in main_path(PACK) if not PACK.level(id).is_page]


@pytest.mark.usefixtures("shared_answers")
@pytest.mark.parametrize("id", soak_except(WITHOUT_CODE, "one-last-letter", "three-worlds"))
def test_a_level_without_code_is_presented_with_votes_and_their_results(id):
    assert {"vote", "answer", "end"} <= {page.kind for page in slides(id)}
