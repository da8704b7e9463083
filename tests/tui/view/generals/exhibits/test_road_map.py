"""Road maps: each road can be followed from camp to camp, and the routes of the order are drawn."""

from itertools import combinations

import pytest

from levels.format import campaign
from levels.game.moves import Dispatch
from tests.levels.stages import at_stage
from tests.tui.view.generals.exhibits.army_helpers import drafted
from tests.tui.view.generals.exhibits.look import picture
from tui.view.draw.body import RenderContext
from tui.view.draw.sketch import Sketch
from tui.view.game_board import board_of
from tui.view.generals.plans.army_map import _clockwise_order
from tui.view.generals.plans.road_map import RoadMap, bypassed_camps, min_height


@pytest.mark.parametrize("level", ["one-bridge-burns", "the-long-road", "never-changing"])
def test_roads_share_a_cell_only_where_they_cross_at_a_right_angle(level):
    for stage in range(len(campaign.shipped().level(level).stages)):
        army = board_of(at_stage(level, stage + 1)).scene.exhibit
        for_sale = [ends for _, ends in army.links]
        for bought in (for_sale[:3], for_sale[2:5], for_sale[-3:]):
            roads = [*army.roads, *bought]
            sheet = Sketch(RenderContext(47, 12), 12)
            order = _clockwise_order(len(army.camps), army.roads)
            land = RoadMap(sheet, order, roads, (47, 12), bypassed_camps(order, army.roads))
            paths = [land.paths[road] for road in roads]
            for (a, b), path in zip(roads, paths, strict=True):
                for camp, (x, y) in ((a, path[0]), (b, path[-1])):
                    assert abs(x - land.camps[camp][0]) < 3
                    assert y - land.camps[camp][1] in (0, 1)
            for one, other in combinations(paths, 2):
                for x, y in set(one[1:-1]) & set(other[1:-1]):
                    ways = [{path[path.index((x, y)) + step] for step in (-1, 1)} for path in (one, other)]
                    assert {(x - 1, y), (x + 1, y)} in ways
                    assert {(x, y - 1), (x, y + 1)} in ways


@pytest.mark.parametrize("count", [2, 3, 4, 9])
def test_every_road_of_a_dense_map_is_laid(count):
    roads, height = list(combinations(range(count), 2))[:12], min_height(count)
    land = RoadMap(Sketch(RenderContext(40, height), height), range(count), roads, (40, height))
    assert all(road in land.paths for road in roads)


def test_the_selected_road_is_dashed_until_it_is_built():
    def dashes(drafts, cursor):
        text = picture(board_of(drafted("the-long-road", drafts)).scene, cursor=cursor)
        return text.count("┊") + text.count("┄")

    assert dashes({}, (1, 0)) > dashes({}, None) == dashes({1: "yes"}, (1, 0)) == 0


def test_a_route_changes_colour_at_the_traitor():
    session = drafted("one-bridge-burns", {0: "C-L1", 5: "yes"})
    scene = board_of(session.play(Dispatch())).scene
    true = [(0, 2), (2, 5), (0, 3)]
    assert set(scene.exhibit.routes) == {*((a, b, "attack") for a, b in true), (5, 3, "retreat")}
    spans = [span for line in scene.draw(RenderContext(80, 15)).lines for span in line]
    heads = [style for text, style in spans for char in text if char in "←→↑↓"]
    assert sorted(heads) == ["attack bold"] * 3 + ["retreat bold"]


def test_a_road_for_sale_is_a_button_at_one_of_its_camps():
    scene = board_of(at_stage("one-bridge-burns", 2)).scene
    spots = scene.draw(RenderContext(80, 15)).spots
    assert {spot.at for spot in spots} == set(scene.choices())
    assert max(spot.x + spot.width for spot in spots) < 48, "the column starts here"
    assert "‹+L2› ▄█▀█▄" in picture(scene, cursor=(0, 0))


def test_roads_with_different_prices_are_listed_with_them():
    assert "[C-L3]   4 gold" in picture(board_of(at_stage("never-changing", 1)).scene)


@pytest.mark.parametrize("height", [9, 12, 15, 26])
def test_a_road_leads_around_a_camp_instead_of_crossing_its_roads(height):
    army = board_of(at_stage("one-bridge-burns", 1)).scene.exhibit
    order, sheet = _clockwise_order(len(army.camps), army.roads), Sketch(RenderContext(47, height), height)
    land = RoadMap(sheet, order, army.roads, (47, height), bypassed_camps(order, army.roads))
    cells = [cell for road in army.roads for cell in land.paths[road][1:-1]]
    assert len(cells) == len(set(cells))
    assert all(0 <= y < height for _, y in cells)
