"""Where the pages of a result break."""

import pytest

from levels.game.stars import Star
from tui.view.draw.body import RenderContext
from tui.view.results.ending import Ending
from tui.view.results.pages import pages


@pytest.mark.parametrize("sentences", [3, 40])
@pytest.mark.parametrize("height", [9, 14, 21])
def test_a_page_starts_with_a_sentence_and_nothing_is_lost(sentences, height):
    paragraph = " ".join(
        f"Sentence {n} is long enough to run over the end of a line." for n in range(sentences)
    )
    text = "\n".join([paragraph] * 11)
    _, *rest = pages(Ending("Victory", True, "", (text,)), None, RenderContext(44, 3), height)
    assert len(rest) > 1
    assert all(page.text()[1].startswith("Sentence") and len(page.lines) < height for page in rest)
    assert [word for page in rest for line in page.text()[1:] for word in line.split()] == text.split()


def test_the_reason_for_a_lost_star_is_on_the_first_page_however_long_the_text():
    stars = Star("the goal", True, ""), Star("par", True, ""), Star("on your own", False, "you took a hint")
    end = Ending("Victory", True, "You won.", ("A long lesson. " * 30,), stars)
    first, *_ = pages(end, None, RenderContext(78, 8), 21)
    assert "◇ You missed a star: you took a hint." in first.text()
