"""The lines around the board: header, keys, status, index."""

from dataclasses import replace

from tests.tui.boards import BOARDS
from tui.app.widgets import footer, header, status
from tui.app.widgets.regions import Drawer, name_of, short
from tui.view.board.model import Header
from tui.view.draw.body import RenderContext
from tui.view.draw.glyphs import ASCII, UNICODE
from tui.view.draw.goal import Goal
from tui.view.draw.lines import plain

HEADER = Header(
    "4 · Notes and Votes",
    "x",
    "Seven tents",
    "you: L6, a traitor",
    "round 2 of 2",
    "lies 3",
    "par 3",
    role="L6, a traitor",
    traitor=True,
)


GOAL = Goal("Split them", False, "")


def test_header_shows_everything_when_there_is_room():
    line = plain(header.draw(HEADER, 118, UNICODE, GOAL))
    assert line.startswith("You are L6, a traitor. Goal: Split them   ")
    assert line.endswith("Seven tents · round 2 of 2 · lies 3 · par 3")
    assert len(line) == 118


def test_narrow_header_omits_the_round_description():
    gossip = Header(
        "War room", "g", "gossip-membership", "you: the network", "round 5 of 36: their answers", "captures 1"
    )
    gossip = replace(gossip, role="the network", short_clock="round 5 of 36")
    assert "round 5 of 36: their answers" in plain(header.draw(gossip, 90, UNICODE))
    narrow = plain(header.draw(gossip, 78, UNICODE))
    assert "round 5 of 36 · captures 1" in narrow


def test_header_drops_the_least_important_parts_first():
    assert [plain(header.draw(HEADER, width, UNICODE, GOAL)) for width in (62, 54, 39, 32, 16, 10, 6)] == [
        "You are L6, a traitor. Goal: Split them         lies 3 · par 3",
        "Goal: Split them         round 2 of 2 · lies 3 · par 3",
        "Goal: Split them         lies 3 · par 3",
        "Split them        lies 3 · par 3",
        "Split them      ",
        "Split them",
        "Split…",
    ]


def test_traitor_seat_is_shown_in_the_lie_colour_and_in_text():
    assert ("You are L6, a traitor. ", "lie bold") in header.draw(HEADER, 118, UNICODE)


def test_a_header_without_a_role_shows_its_seat():
    assert plain(header.draw(replace(HEADER, role=""), 118, UNICODE)).startswith("You: L6, a traitor. ")


def test_keys_are_dropped_from_the_end():
    keys = [("enter", "dispatch"), ("u", "undo"), ("i", "impossible"), ("?", "help")]
    assert plain(footer.draw(keys, 80, UNICODE)) == "enter dispatch   u undo   i impossible   ? help"
    assert plain(footer.draw(keys, 45, UNICODE)) == "enter dispatch  u undo  i impossible  ? help"
    assert plain(footer.draw(keys, 30, UNICODE)) == "enter dispatch   u undo"
    assert footer.draw(keys, 5, UNICODE) == ()


def test_status_is_truncated_at_a_word_boundary_with_an_ellipsis():
    sentence = "Letter 4 stands at your gate, and nobody else saw it."
    assert [plain(line) for line in status.draw(sentence, "plain", 30, UNICODE)] == [
        "Letter 4 stands at your …"
    ]
    assert [plain(line) for line in status.draw(sentence, "plain", 30, UNICODE, lines=2)] == [
        "Letter 4 stands at your gate,",
        "and nobody else saw it.",
    ]
    assert [plain(line) for line in status.draw(sentence, "plain", 80, ASCII)] == [sentence]


def test_a_wide_index_names_every_page_and_does_not_move_with_the_focus():
    drawer = Drawer()
    board = BOARDS["last-word"]()
    drawer.fill(board.panels, board.scene.covers)
    (line,) = {plain(drawer.index(id, ()).draw(RenderContext(118)).lines[0]) for id in drawer.pages}
    spots = drawer.index("", ()).draw(RenderContext(118)).spots
    assert len(line) == 118
    assert [line[spot.x : spot.x + spot.width] for spot in spots] == [*map(name_of, drawer.pages.values())]


def test_a_narrow_index_names_the_focused_page():
    drawer = Drawer()
    drawer.fill(BOARDS["three-tents"]().panels, ())
    for width in (78, 58):
        for at, id in enumerate(drawer.pages):
            index = drawer.index(id, ())
            line = plain(index.draw(RenderContext(width)).lines[0])
            assert len(line) == width
            assert index.text()[at] in line


def test_short_title_drops_the_details():
    assert short("Table of L5: slide 28, eight generals") == "Table of L5"
    assert short("The law (8 cells)") == "The law"
