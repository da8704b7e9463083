"""The tables that the board has replaced still work for programs that draw them."""

from importlib import import_module

import pytest

from levels.page.live import storm_film
from levels.page.rulings import read
from strategikon.released.page_holdings import plain_table
from strategikon.released.page_logs import Logs
from tests.levels.page.samples import page_for
from tests.levels.page.service_runs import OVERWRITE, USURPERS, scripted
from tests.levels.page.test_explanations import narrator, sample_narrator
from tui.view.cluster import details_of
from tui.view.cluster.board import picture_of
from tui.view.panels.glyphs import UNICODE
from tui.view.panels.lines import plain

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


def test_a_run_is_drawn_as_a_table():
    draw_table = import_module("tui.view.page.run").draw_table
    for told, title in (narrator("NO_DISK"), "who held what"), (scripted(USURPERS, OVERWRITE), "the scribes"):
        assert f"{title}, at step 5" in "".join(map(plain, draw_table(told, 4, [], 78, 21, UNICODE).lines))


def test_the_symptoms_of_a_stall_are_found():
    story = sample_narrator("first-page-wrong-one-receipt").story
    [fact, *_] = import_module("levels.page.explain.facts.stalls").ignored_letters(story)
    assert fact.text.startswith("Anna keeps sending PAY, and gets no answer from Bank.")
    assert import_module("levels.page.explain.facts").facts(story, str, "crashes", 500)


def test_the_table_shows_what_a_crash_erases():
    assert [each.split() for each in plain_table(narrator("NO_DISK"))[2:-1]] == [
        each.split()
        for each in (
            "step |Anna          |Bruno                 |Carla",
            "     |willing yes   |willing yes           |willing yes",
            "start|True    set() |True    set()         |True    set()",
            "   5 |              |True    {Anna}        |",
            "   7 |              |True    {Anna, Carla} |",
            "     |              |sign()                |",
            "   7 |              |x faints              |",
            "     |              |False   set()         |",
            "   8 |              |False   set()         |",
            "     |              |refuse()              |",
        )
    ]


@pytest.mark.soak
def test_a_table_that_is_too_wide_names_its_variables_in_a_legend_and_says_what_it_leaves_out():
    told = sample_narrator("road-wrong-counts-copies")
    narrow, wide = plain_table(told, 79), plain_table(told, 200)
    assert max(map(len, narrow)) <= 79
    assert "No room for reports" in " ".join(narrow)
    assert "No room" not in " ".join(wide)
    assert "{(0, '', S2), (0, '', S3)}" in " ".join(wide)


@pytest.mark.parametrize("width", [78, 118])
def test_each_value_of_a_server_is_below_its_name(width):
    told = scripted(USURPERS, OVERWRITE)
    logs = Logs(told, told.servers, width, UNICODE)
    names = plain(logs.heading()[1]).split("│")[1]
    row = next(plain(each.line) for each in logs.rows() if each.step == told.key_scenes[-1].number)
    values = told.servers.values(told.key_scenes[-1].at + 1, 0)
    shown = [name for name in told.servers.labels if name in names]
    assert len(shown) >= 2
    for name in shown:
        assert row.split("│")[1][names.index(name) :].split()[0] == str(values[name])


def test_a_typed_protocol_is_drawn_as_a_ring_and_as_single_frames():
    page = page_for("chronicle")
    film = storm_film(page, read(page, page.solutions[0]), "")
    nodes = picture_of(details_of(film.clock.model, film.clock.frames[-1])).nodes
    assert "leading" in [each.look.role for each in nodes]
    assert "term=" in plain(nodes[0].row)
    views = import_module("tui.view.page.film")
    assert (
        len(views.frame(film, 0, 78, 19, UNICODE))
        == len(views.win_picture(page, film, 0, 78, 19, UNICODE))
        == 19
    )
