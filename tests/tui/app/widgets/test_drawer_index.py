"""The drawer's index scrolls when its names do not fit."""

import pytest

from tui.app.widgets.regions import Index
from tui.view.draw.body import RenderContext
from tui.view.draw.lines import plain

NAMES = ("Messages", "Votes", "Outcome", "Goal", "Timeline", "Log")


@pytest.mark.parametrize(
    ("focused", "line", "pages"),
    [
        ("Messages", "Messages  Votes  Outcome  …", [1, 2, 3, 4]),
        ("Goal", "…  Votes  Outcome  Goal  …", [1, 2, 3, 4, 5]),
        ("Log", "…  Goal  Timeline  Log", [3, 4, 5, 6]),
    ],
)
def test_the_focused_page_is_named(focused: str, line: str, pages: list[int]) -> None:
    index = Index(tuple((name, "gold bold" if name == focused else "muted") for name in NAMES))
    drawing = index.draw(RenderContext(30, 1))
    assert plain(drawing.lines[0]).strip() == line
    assert [spot.node for spot in drawing.spots] == pages
