"""Panel drawings compared with the expected text, without running an app."""

import itertools

import pytest
from rich.cells import cell_len

from levels.game.moves import Dispatch, Draft
from levels.stage.tree import TimelineStep
from tests.tui.boards import BOARDS, NEXT_STAGE, after
from tests.tui.view.generals.panels.reading import panel
from tui.view.draw.body import RenderContext, Row, drawn
from tui.view.draw.chronicle import Chronicle, Event
from tui.view.draw.field import Camp, Field, FieldRoad
from tui.view.draw.glyphs import ASCII, UNICODE
from tui.view.draw.goal import Goal
from tui.view.draw.grid import Grid, GridCell, GridRow
from tui.view.draw.lines import plain
from tui.view.draw.pair import ComparisonLine, Pair
from tui.view.draw.rows import Rows
from tui.view.draw.timeline import Arrow, Mark, Timeline


def layout(body, width, height, cursor, glyphs, **more):
    return drawn(body, RenderContext(width, height, glyphs, cursor, **more))


def body(level, id):
    return panel(BOARDS[level](), id).body


def text(body, width, height=40, cursor=None, glyphs=UNICODE, **more):
    """What a drawing says, line by line, without the space at the ends."""
    return [plain(line).rstrip() for line in layout(body, width, height, cursor, glyphs, **more).lines]


def styles(body, width, word, height=40, cursor=None):
    """The styles in which a word is drawn."""
    lines = layout(body, width, height, cursor, UNICODE).lines
    return {style for line in lines for part, style in line if part.strip() == word}


EVERY = [(level, panel.id) for level in BOARDS for panel in BOARDS[level]().panels]


@pytest.mark.parametrize(("level", "id"), EVERY)
def test_no_drawing_is_wider_than_its_panel(level, id):
    shown = body(level, id)
    places = list(shown.choices())
    for width, height, glyphs in itertools.product((20, 34, 54, 74, 116), (5, 12, 30), (UNICODE, ASCII)):
        drawing = layout(shown, width, height, places[-1] if places else None, glyphs)
        assert drawing.lines
        for line in drawing.lines:
            assert cell_len(plain(line)) <= width
            if glyphs is ASCII:
                assert plain(line).replace("\u00a0", "").isascii()
        for spot in drawing.spots:
            assert 0 <= spot.y < len(drawing.lines)


@pytest.mark.parametrize("width", [34, 54, 74])
@pytest.mark.parametrize("level", BOARDS)
def test_tables_are_not_truncated_at_the_reference_sizes(level, width):
    main = BOARDS[level]().panels[0].body
    if not (level == "last-word" and width == 34):
        assert not any("…" in line for line in text(main, width))


def test_an_outbox_marks_the_cursor_the_value_and_the_lie():
    assert text(body("seven-tents", "dispatches"), 36, 13, (0, 0))[:5] == [
        "heard from C: A    honest: A to all",
        "",
        "› to L1 “C said” ‹RETREAT›  (a lie)",
        "  to L2 “C said”  ATTACK",
        "  to L3 “C said”  ATTACK",
    ]


def test_only_the_focused_panel_highlights_the_row():
    outbox = body("seven-tents", "dispatches")
    lit = layout(outbox, 50, 14, (0, 0), UNICODE, lit=True).lines
    unlit = layout(outbox, 50, 14, (0, 0), UNICODE, lit=False).lines
    assert any("chosen" in style for line in lit for _, style in line)
    assert not any("chosen" in style for line in unlit for _, style in line)
    assert "›" in "".join(map(plain, unlit))


def test_letters_at_the_gate():
    assert text(body("last-word", "dispatches"), 74, 9, (1, 0)) == [
        "  no   from         to           what it says       fate",
        "  1    Belisarius   Narses       “March at dawn”    arrived",
        "› 2    Narses       Belisarius   “Got letter 1”    ‹at the gate›",
        "",
        "Belisarius marches if he gets letter 2.  Narses, if he gets letter 1.",
    ]


def test_marks_and_alternatives_show_all_answers():
    assert text(body("three-tents", "suspects"), 74, 2, (0, 0)) == [
        "› C    loyal   traitor  [cannot tell]",
        "  L2   loyal   traitor  [cannot tell]",
    ]
    decision = panel(after("three-tents", Draft(0, "attack"), *NEXT_STAGE, Draft(0, "attack")), "decision").body
    assert text(decision, 74, 2, (1, 0)) == [
        "  (●) ATTACK    obey what the commander told me",
        "› ( ) RETREAT   the orders disagree, so play it safe",
    ]


def test_all_answers_move_below_if_one_row_does_not_fit():
    rows = (
        Row(("x turns L1's row",), place=0, value="x", options=("x", "A", "R", "silent"), state="open"),
        Row(("your bet",), place=1, value="0", options=("0", "1", "3", "6"), state="open"),
    )
    assert text(Rows((), rows), 34, 9) == [
        "  x turns L1's row",
        "    [x]  A   R   silent",
        "  your bet",
        "    [0]  1   3   6",
    ]


def test_long_cells_wrap_and_a_meter_shows_its_number():
    cells = ("world 1", "C says A to L1, A to L2", "not used yet", "?")
    fallen = Rows(("", "the world", "the law it broke", "fell"), (Row(cells),), meter=(128, 256))
    assert text(fallen, 74, 5)[1:] == [
        "world 1   C says A to L1, A to L2   not used yet       ?",
        "",
        "[━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━───────────────────────────────] 128 of 256",
    ]
    narrow = " ".join(text(fallen, 40)).split()
    assert {"world", "says", "L1,", "L2", "used", "yet", "256"} <= set(narrow)


def test_votes_table():
    lines = text(body("seven-tents", "votes"), 36, 10)
    assert [*lines[:2], *lines[7:12]] == [
        "to       L1   L2   L3   L4   L5",
        "from C   A    A    A    R    R",
        "from L6  R    A    A    A    A",
        "         ────────────────────────",
        "ATTACK   3    4    4    4    4",
        "RETREAT  3    2    2    2    2",
        "decides  R    A    A    A    A",
    ]
    assert styles(body("seven-tents", "votes"), 36, "R") >= {"retreat", "retreat under"}


def test_a_note_that_does_not_fit_goes_below_its_row():
    table = Grid("", ("L1",), (GridRow("L1", (GridCell("A"),), "3:3 RETREAT"),))
    assert text(table, 14)[1:] == ["L1 A", "   3:3 RETREAT"]


def test_the_scribes_table_and_its_cursor():
    lines = text(body("columns-of-truth", "table"), 74, 12, (7, 0))
    assert lines[1] == "L1 says   .    any    any    any    any    any     traitor"
    assert lines[-2:] == [
        "majority  _    _      _      _     (R)     _       (R) his own order",
        "he does  [_]",
    ]


def test_the_law_marks_the_cell_that_failed():
    law = panel(after("rule-forge", Draft(8, "L2"), Draft(10, "retreat"), Dispatch()), "law").body
    assert text(law, 44, 8, (3, 2))[:5] == [
        "C's order  other's report L1 will L2 will",
        "A          A              A       A",
        "A          R              R×      R",
        "R          A              R       R",
        "R          R              R      [R]",
    ]


def test_checked_cells_are_marked_with_a_symbol():
    grid = Grid("", ("a", "b"), (GridRow("x", (GridCell("A", mark="right"), GridCell("R", mark="wrong"))),))
    assert text(grid, 20) == ["   a    b", "x  A✓   R×"]
    assert text(Grid("", ("a",), (GridRow("x", (GridCell("A", mark="fixed"),)),)), 20)[1] == "x  A!"


def test_wide_table_wraps_instead_of_being_truncated():
    wide = Grid(
        "",
        tuple(f"L{n}" for n in range(12)),
        (GridRow("all", tuple(GridCell("A") for _ in range(12)), "12:0"),),
    )
    lines = text(wide, 24)
    assert sum(line.count("A") for line in lines) == 12
    assert "12:0" in "".join(lines)


def test_ladder_omits_unreached_rungs():
    assert text(body("last-word", "knowledge"), 36, 6)[:3] == [
        "╭─╮ common knowledge  never",
        "│ │ B knows 1 arrived by letter 2",
        "╞═╡ N knows the plan  by letter 1",
    ]


def test_worlds_mark_what_the_viewer_cannot_tell_apart():
    assert text(body("three-tents", "worlds"), 60, 9)[:6] == [
        "C is the traitor             L1  another world",
        "─────────────────────────── ──── ───────────────────────────",
        "C tells L1 ATTACK            =   C tells L1 ATTACK",
        "C tells L2 RETREAT (a lie)   ·   not seen yet",
        "L1 tells L2: C said ATTACK   =   L1 tells L2: C said ATTACK",
        "L2 tells L1: C said RETREAT  =   L2 tells L1: C said RETREAT",
    ]


def test_first_difference_is_highlighted_more_than_later_ones():
    pair = Pair("L1", "one", "two", (ComparisonLine("a", "b", False), ComparisonLine("c", "d", False)))
    lines = layout(pair, 30, 9, None, UNICODE).lines
    assert [plain(line).count("≠") for line in lines] == [0, 0, 1, 1]
    assert any(style == "gold bold" for _, style in lines[2])
    assert not any(style == "gold bold" for _, style in lines[3])


def test_goal_shows_its_status_in_one_word():
    assert text(body("seven-tents", "goal"), 74, 2) == [
        "Split the loyal lieutenants",
        "· in sight: L2 attacks, L1 retreats",
        "lies 3 · validity does not apply: the commander is a traitor",
        "best possible 3",
    ]
    assert text(Goal("Win", True, "so"), 30)[-1] == "✓ reached: so"
    assert text(Goal("Win", False, "not so"), 30)[-1] == "× not reached: not so"
    assert text(Goal("Win", False, "not so", foreseen=True), 30)[-1] == "× not yet: not so"
    assert text(Goal("Win", True, "so", foreseen=True), 30)[-1] == "· in sight: so"
    assert text(Goal("Win", None, ""), 30)[-1] == "· open"


def test_facts_are_aligned_where_there_is_room():
    assert text(body("seven-tents", "goal"), 74, 9)[-3:] == [
        "lies           3",
        "validity       does not apply: the commander is a traitor",
        "best possible  3",
    ]


def test_log_names_each_round_once_and_can_be_searched():
    tale = Chronicle(
        (Event("round 1", "C sends."), Event("round 1", "L1 hears."), Event("round 2", "L1 tells."))
    )
    assert text(tale, 40) == ["round 1  C sends.", "         L1 hears.", "round 2  L1 tells."]
    assert text(tale, 38) == ["round 1", "C sends.", "L1 hears.", "round 2", "L1 tells."]
    assert text(tale, 40, search="HEARS") == ["round 1  L1 hears."]
    assert text(tale, 60, search="x") == ["No events match “x”."]
    assert text(Chronicle(()), 40) == ["Nothing has happened yet."]


def test_the_field_has_a_city_camps_and_roads():
    lines = text(body("seven-tents", "field"), 36, 13)
    assert "█" in lines[5]
    for name in ("†C", "†L6", "○L1 R", "○L2 A", "○L3 A", "○L4 A", "○L5 A"):
        assert any(name in line for line in lines), name
    assert lines[-1].startswith("† traitor, or a lie  ○ loyal")
    assert lines[2].startswith("     †L6· · · ")


def test_a_long_name_loses_its_article_first():
    field = Field((Camp("the radio", "loyal"), Camp("K1", "loyal"), Camp("K2", "loyal")), ())
    assert "○radio" in "\n".join(text(field, 34, 12))
    assert "○the radio" in "\n".join(text(field, 60, 12))


@pytest.mark.parametrize(("width", "height"), [(24, 7), (30, 9), (36, 13), (48, 16), (60, 20)])
@pytest.mark.parametrize("count", range(2, 9))
def test_camp_names_are_shown_in_full_at_every_size(count, width, height):
    field = Field(tuple(Camp(f"G{n}", "loyal", order="ATTACK") for n in range(count)), ())
    lines = text(field, width, height)
    assert len(lines) <= height
    drawn = "\n".join(lines)
    assert all(f"G{n}" in drawn for n in range(count))
    assert "█" in drawn


def test_a_captured_messenger_is_marked_at_the_gate():
    camps = (Camp("C", "loyal"), Camp("L1", "loyal"), Camp("L2", "loyal"))
    assert any(
        "×" in line for line in text(Field(camps, (FieldRoad(0, 1, "ATTACK", "captured"),)), 40, 13)[:-1]
    )
    two = Field((Camp("B", "loyal"), Camp("N", "loyal")), (FieldRoad(0, 1, "ATTACK", "captured"),))
    assert "×" in "".join(text(two, 40, 13))


def test_kinds_of_generals_have_different_symbols():
    kinds = ("loyal", "traitor", "unknown", "crashed")
    lines = "\n".join(text(Field(tuple(Camp(kind[0].upper(), kind) for kind in kinds), ()), 40, 9))
    assert all(sign in lines for sign in ("○L", "†T", "?U", "×C"))
    assert styles(Field(tuple(Camp("M", "loyal", mine=True) for _ in range(3)), ()), 40, "M", 9) == {
        "plain bold under"
    }


def test_a_crowd_of_messengers_is_counted_not_drawn():
    camps = tuple(Camp(f"L{n}", "loyal") for n in range(6))
    roads = tuple(FieldRoad(a, b, "ATTACK") for a in range(6) for b in range(6) if a != b)
    lines = text(Field(camps, roads), 50, 16)
    assert any("30 messengers are on the roads." in line for line in lines)


def test_two_generals_stand_on_hills_with_the_city_between():
    lines = text(body("last-word", "field"), 60, 12)
    assert lines[-2].startswith("○ Belisarius ATTACK")
    assert lines[-2].endswith("○ Narses ATTACK")
    assert lines[-1].strip() == "· · · · · · · · · · ← ∙ ∙ ∙ ∙ ∙ ∙ ∙ ∙ ∙"
    assert lines[-3] == "╯                  ╰────█████   █████───╯                  ╰"


def test_the_timeline_of_seven_generals_in_ten_rows():
    assert text(body("seven-tents", "timeline"), 56, 10) == [
        "    round 1             round 2",
        "C†  ─●──●──●──●──●──●────────────────────────┄┄┄┄┄┄┄┄┄┄┄",
        "L1  ─A──┼──┼──┼──┼──┼────●──A──A──R──R──R†─── ? RETREAT",
        "L2  ────A──┼──┼──┼──┼────A──●──A──R──R──A──── ? ATTACK",
        "L3  ───────A──┼──┼──┼────A──A──●──R──R──A──── ? ATTACK",
        "L4  ──────────R†─┼──┼────A──A──A──●──R──A──── ? ATTACK",
        "L5  ─────────────R†─┼────A──A──A──R──●──A──── ? ATTACK",
        "L6† ────────────────A────A──A──A──R──R──○────┄┄┄┄┄┄┄┄┄┄┄",
        "† traitor, or a lie",
        "steps ○─●  round 1",
    ]


@pytest.mark.parametrize("id", ["field", "timeline"])
def test_the_dagger_is_explained_in_a_small_panel(id):
    assert "† traitor, or a lie" in text(body("seven-tents", id), 28, 9)


def test_letters_between_two_generals_are_diagonal_when_there_is_room():
    moves = Draft(0, "capture"), *NEXT_STAGE, *(Draft(0, "let through"), Dispatch()) * 2
    lines = text(panel(after("last-word", *moves), "timeline").body, 74, 14)
    assert any("╲" in line and "╱" in line for line in lines)


def test_timeline_marks_captures_and_silences():
    taken = Arrow(0, 0, 1, "ATTACK", "captured")
    silent = Arrow(0, 0, 2, "", "silent")
    line = Timeline(("C", "L1", "L2"), ("order",), (taken, silent), ("", "attack", ""))
    lines = text(line, 40, 4)
    assert "×" in lines[2]
    assert "–" in lines[3]
    assert lines[2].endswith("→A")


def test_branches_get_their_own_lines_and_steps_are_clickable():
    steps = (TimelineStep(0, "begin"), TimelineStep(1, "one"), TimelineStep(5, "other", current=True, branch=1))
    drawing = layout(Timeline(("C", "L1"), ("1",), (), ("", ""), steps=steps), 40, 9, None, UNICODE)
    assert [plain(line) for line in drawing.lines[-2:]] == ["steps ○─○", "    ╰─●  other"]
    assert [spot.node for spot in drawing.spots] == [0, 1, 5]


def test_long_timeline_shows_the_steps_around_the_current_one():
    steps = tuple(TimelineStep(n, f"step {n}", current=n == 50) for n in range(100))
    line = text(Timeline(("C", "L1"), ("1",), (), ("", ""), steps=steps), 40, 9)[-1]
    assert line.startswith("steps …○")
    assert "●" in line
    assert "…  step 50" in line


def test_untrusted_text_is_not_interpreted():
    hostile = "[red]x[/] [@click=quit]y"
    rows = Rows((), (Row((hostile,)),))
    assert text(rows, 60) == [hostile]


@pytest.mark.parametrize(("stepwise", "drawn"), [(True, "P0 ─×─────┄┄┄┄┄┄┄┄"), (False, "P0 ──────×┄┄┄┄┄┄┄┄")])
def test_crash_is_drawn_on_its_lane(stepwise, drawn):
    marks = (Mark(0, 0, "crashed"), Mark(0, 1, "timeout"))
    diagram = Timeline(("P0", "P1"), ("1", "2"), (), ("", ""), events=marks, stepwise=stepwise)
    lines = text(diagram, 18, 3)
    assert lines[1] == drawn
    assert "!" in lines[2]


def test_plain_text_marks_a_lie_whatever_its_receiver_is_called():
    rows = Rows((), (Row(("to Charlie", "ATTACK"), lie=True), Row(("to Julie", "RETREAT"))))
    (table,) = rows.text()
    assert table.rows == [["to Charlie", "ATTACK", "a lie"], ["to Julie", "RETREAT"]]
