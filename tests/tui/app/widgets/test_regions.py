"""The layout of scene, hand and drawer."""

from itertools import combinations, product

from textual.geometry import Size

from tui.app.widgets.regions import SpaceRequest, arrange
from tui.view.draw import goal


def test_parts_stay_on_the_screen_and_never_overlap():
    sizes = (Size(60, 17), Size(80, 21), Size(120, 33), Size(200, 57))
    drawers = ({}, {"a": 3}, {"a": 400, "b": 3, "c": 9}, {"a": 20, "b": 3, "c": 3})
    for size, hand, rules, pages, wide, lost in product(sizes, (1, 5, 9), (0, 5), drawers, (0, 70), (0, 1)):
        regions = arrange(SpaceRequest(hand, rules, pages, page_width=wide), size, lost).regions
        assert {"#hand", *pages} <= regions.keys()
        assert all((size - Size(0, lost)).region.contains_region(each) for each in regions.values())
        assert not any(a.overlaps(b) for a, b in combinations(regions.values(), 2))


def test_the_longest_prediction_that_check_allows_is_whole_beside_long_texts() -> None:
    needs = SpaceRequest(story=8, rules=8, hand=goal.LINES, question=goal.LINES, terms=True)
    regions = arrange(needs, Size(80, 22)).regions
    assert regions["#hand"].height == goal.LINES
    assert regions["#story"].bottom == regions["#hand"].y < regions["#rules"].y
