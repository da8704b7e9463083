"""The board draws any protocol from its values, at any size, and never hides anything without saying so."""

import re
from itertools import combinations
from pathlib import Path
from random import Random

import pytest

from levels.course.grading.reports.mistake_report import picture_html
from levels.explain.highlights import highlights
from levels.explain.narrator import Narrator
from levels.typed.live import attack_film, storm_film
from levels.typed.quorums import quorums
from levels.typed.rulings import read, tidied
from tests.engine.checker.live.protocols_helpers import FIGURE_8, RAFT, stored_story
from tests.levels.typed import treaty
from tests.levels.typed.samples import page_for
from tests.levels.typed.service_runs import OVERWRITE, USURPERS, scripted
from tests.levels.typed.turning_points_helpers import ruling_of
from tests.soak import soak_except
from tests.tui.view.typed.page_debugger_helpers import calm
from tests.tui.view.typed.protocol_board_helpers import last_picture, text, voting
from tui.app.look.theme import NIGHT, Ink
from tui.capture.film import MAX_FRAMES
from tui.capture.screenshots import _record_figure_8
from tui.view.draw.glyphs import ASCII, UNICODE
from tui.view.draw.lines import plain, width_of
from tui.view.results.animation import shots
from tui.view.typed import run
from tui.view.typed.board.debugger import Debugger, recording_of, turning_point_picture
from tui.view.typed.board.network import grid_places
from tui.view.typed.results import narrator_of

pytestmark = pytest.mark.slow

SIZES = (58, 17), (78, 21), (118, 33)


def test_a_list_is_a_row_of_cells_in_which_a_conflict_and_a_loss_stand_out():
    assert text(turning_point_picture(scripted(USURPERS, OVERWRITE), 79, ASCII)).split("\n")[1:] == [
        "           role      term  copies  log [0]        removed from log  seen",
        " (O_O) S1  leader    1     0       [1 47 owl +]#                     .   [47]",
        ">(o_o) S2  follower  1    *2      *[1 12 fox  ]# x[1 47 owl +]       .    .",
        " (O_O) S3  leader    1     0       [1 12 fox  ]#                    [12]  .",
    ]


def test_equal_entries_have_equal_colours_and_brackets_without_colour():
    lines = turning_point_picture(scripted(USURPERS, OVERWRITE), 79, UNICODE)
    owls, foxes = ([style for line in lines for cell, style in line if word in cell] for word in ("owl", "fox"))
    assert owls[0] == owls[1] != foxes[0] == foxes[1]
    in_colour, without = (Ink(NIGHT, depth)("loyal edge") for depth in ("full", "none"))
    assert (in_colour.color == in_colour.bgcolor, without.color == without.bgcolor) == (True, False)


def test_names_decide_nothing():
    swaps = {"log": "xyz", "role": "term", "term": "seen", "seen": "role"}

    def renamed(code):
        return re.sub(rf"\b({'|'.join(swaps)})\b", lambda found: swaps[found[0]], code)

    pictures = [last_picture(scripted(each, OVERWRITE)) for each in (USURPERS, renamed(USURPERS))]
    assert renamed(pictures[0]) == pictures[1]


@pytest.mark.parametrize(
    ("code", "row"),
    [
        (voting(), r"\[Bruno\]\[Carla\] +○ +│$"),
        (voting(test="len(box) + 1 > len(OTHERS)"), r"\[Bruno\]\[Carla\]│✓"),
        (voting(test="len(box) == 0"), r"\[Bruno\]\[Carla\]$"),
        (voting("{}", "box.setdefault(word, set()).add(sender)", "len(box) >= 2"), r"\[Bruno\]\[Carla\]$"),
        (voting(test="False"), r"\[Bruno\]\[Carla\]$"),
        (voting("[]", "box += [sender, sender]"), r"\[Bruno\]\[Bruno\]\[Carla\]│✓\[Carla\]"),
        (voting("{}", "box[sender] = word"), r"\[Bruno yes\]\[Carla yes\] +○ +│"),
        (voting("{}", "own = box.setdefault(word, set()); own.add(sender)", "len(own) == 2"), r"\[Carla\]│✓"),
    ],
)
def test_processes_are_a_row_of_votes_with_the_quorum_of_the_code(code, row):
    assert re.search(f"(?m)^Anna .*{row}", last_picture(calm(code, "treaty")).partition("Votes")[2])


@pytest.mark.parametrize(
    ("test", "sizes"),
    [
        ("2 * len(box) > 5", {3}),
        ("len(box) < 2 or 4 == len(box)", {2, 4}),
        ("(len(box) == 3) == True", {3}),
        ("len(box) > len(word)", set()),
        ("len(set(box)) > 2", set()),
    ],
)
def test_a_quorum_is_where_a_comparison_with_constants_changes(test, sizes):
    found = quorums(read(treaty.PAGE, tidied(voting(test=test))), "city", {})
    assert {each.size for each in found.get("box", ())} == sizes


def test_the_number_of_a_ballot_is_no_count_of_votes():
    page = page_for("hung-vote")
    [role] = page.target.starter.roles
    assert "ballot" not in quorums(page.target.starter, role, {})


@pytest.mark.usefixtures("first_failure")
def test_a_map_has_each_road_between_neighbours_and_marks_who_has_the_news():
    told = narrator_of(ruling_of("gives up"))
    names, links = told.story.names, told.story.trace.world.setup.links
    places = grid_places(tuple(range(9)), recording_of(told).survey.links)
    for one, other in combinations(range(9), 2):
        distance = max(abs(a - b) for a, b in zip(places[one], places[other], strict=True))
        assert distance == 1 if names[other] in links[names[one]] else distance
    state, _, chart = text(turning_point_picture(told, 100, ASCII)).partition("Map")
    assert re.findall(r"\[(\w+)\]", chart) == [highlights(told).entry[0]]
    assert state.count("none") == len(re.findall(r"\(\w+\)", chart)) == 8
    assert "announce" not in state, "it would only repeat a variable"


def test_a_map_that_cannot_be_flat_has_no_grid():
    assert grid_places(tuple(range(6)), tuple((a, b) for a in range(3) for b in range(3, 6))) is None


def test_nothing_is_cut_while_there_is_room():
    code = "city, memory:\n    log = []\n    note = ''\ncity, on start():\n    log = list(range(100, 140))\n"
    picture = last_picture(calm(f"{code}    note = {'a few words ' * 12 + 'end'!r}\n", "treaty"), 70)
    assert all(picture.count(f"[{each}]") == 3 for each in range(100, 140))
    assert (picture.count("words"), picture.count("end'")) == (36, 3)


def test_what_has_no_room_is_counted_and_can_be_pinned():
    ballast = "".join(f"    ballast_{n} = 'weight'\n" for n in range(9))
    told = scripted(USURPERS.replace("disk:\n", f"disk:\n{ballast}"), OVERWRITE)

    def heading(**pins):
        drawing = Debugger(told, recording_of(told).board(pins)).draw(told.decisive, [], 78, 12, UNICODE)
        return map(plain, drawing.lines[:2])

    title, names = heading()
    assert re.search(r"\d+ more variables", title)
    assert ("log" in names, "ballast_8" in names) == (True, False)
    _, names = heading(ballast_8="pinned", log="hidden")
    assert ("log" in names, "ballast_8" in names) == (False, True)


def random_value(dice, depth=0):
    atoms = ["None", "True", "0", "7", "me", "G1", "'attack'", "'日本 [b]'", "''", "seal(me)", "[]"]
    if depth > 2 or dice.random() < 0.3:
        return dice.choice(atoms)
    items = [random_value(dice, depth + 1) for _ in range(dice.randint(1, 3))]
    pairs = ", ".join(f"{dice.choice(atoms[:-1])}: {each}" for each in items)
    return dice.choice(
        [f"[{', '.join(items)}]", f"{{{pairs}}}", f"{{{', '.join(dice.sample(atoms[:-1], 2))}}}"]
    )


@pytest.mark.parametrize("seed", soak_except(range(150), *range(6)))
def test_any_values_fit_any_screen(seed):
    dice = Random(seed)
    start, later = ("".join(f"    {name} = {random_value(dice)}\n" for name in "abc") for _ in range(2))
    code = "general, memory:\n    a = None\n    b = []\n    c = {}\n"
    code += f"general, on start():\n{start}    send(G2, GO)\n"
    told = calm(f"{code}general, on GO():\n{later}    decide(a)\n    assert len(b) > 1\n", "senate")
    for (width, height), view in zip(SIZES * 2, run.views(told) * 3, strict=True):
        lines = view.draw(told, len(told.story.steps) - 1, view.caption, width, height, UNICODE).lines
        assert (len(lines), max(map(width_of, lines))) == (height, width)
    # A live run is drawn with the survey of another.
    other = recording_of(calm(code + "general, on GO():\n    pass\n", "senate")).board()
    assert len(list(other.in_words(recording_of(told).frame(told.story.steps[-1])))) == 4


def test_an_attack_lasts_at_most_fifteen_seconds_and_lingers_at_its_turning_point():
    for level, story in (
        ("chronicle", stored_story(FIGURE_8)),
        ("nine-towns", narrator_of(ruling_of("gives up")).story),
    ):
        found = shots(attack_film(page_for(level), story, ""), MAX_FRAMES)
        assert 5 < sum(each.seconds for each in found) <= 15
        longest = max(found, key=lambda each: each.seconds)
        assert longest.is_key
        picture = text(longest.draw(78, 28, UNICODE))
        opening = Narrator(page_for(level), story).decisive
        assert f", step {opening.number} of" in picture.partition("\n")[0]
        assert not any(line.strip(" :") in picture for line in story.program.text.split("\n") if " if " in line)


def test_a_win_lasts_at_most_fifteen_seconds():
    page = page_for("chronicle")
    found = shots(storm_film(page, read(page, tidied(RAFT)), ""), MAX_FRAMES)
    assert 5 < sum(each.seconds for each in found) <= 15
    assert "[1 47 owl ✓]" in text(found[-1].draw(78, 22, UNICODE))


@pytest.mark.usefixtures("first_failure")
def test_the_readme_shows_todays_figure_8():
    svg = _record_figure_8()
    is_current = svg == (Path(__file__).parents[4] / "docs" / "figure-8.svg").read_text(encoding="utf-8")
    assert is_current, "run `make pictures`"
    [seconds] = set(re.findall(r"([\d.]+)s step-end infinite", svg))
    assert float(seconds) <= 15


def test_a_students_values_stay_text_in_the_class_report():
    told = calm(
        "city, memory:\n    log = []\ncity, on start():\n    log.append('<b>')\n    sign(); refuse()", "treaty"
    )
    picture = turning_point_picture(told, 60, UNICODE)
    assert 'ink-solid">&#x27;&lt;b&gt;&#x27;</span>' in picture_html(picture)
    assert re.sub("<.*?>", "", picture_html(picture)).count(" ") == sum(
        plain(each).count(" ") for each in picture
    )
