"""The thirteen weeks that ship with the game, and the weights that make them hard to guess."""

import json
import re
from pathlib import Path

import pytest

from levels.course.instructions import Access, course_instructions
from levels.course.pack import open_pack
from levels.course.shipped_weeks import weeks
from levels.format.campaign import shipped
from levels.format.io.errors import LevelErrors
from levels.format.tracks import page_topics
from levels.game.opening import open_session
from levels.store.home import Home
from tests.docs.pages import text
from tests.levels.course.grading.plays import solve, win
from tests.levels.course.samples import ACCEPT_SOLUTIONS
from tests.paths import BOTH_PATHS, RELEASED_IDS
from tests.soak import soak_except
from tui.cli.entry import run

pytestmark = pytest.mark.slow

WEEKS = [each.name for each in weeks()]


@pytest.fixture(autouse=True)
def desk(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))


def records(capsys, *arguments):
    capsys.readouterr()
    code, out = run([*arguments, "--json"]), capsys.readouterr().out
    assert code == 0, out
    return [json.loads(each) for each in out.splitlines()]


def test_the_weeks_have_both_paths_in_the_order_of_play_and_no_retired_level():
    ids = [id for each in weeks() for id in open_pack(each).ids]
    assert len(WEEKS) == 13
    assert [id for id in ids if id in BOTH_PATHS] == BOTH_PATHS
    assert set(ids) <= {*BOTH_PATHS, *page_topics()}
    assert len(set(ids)) == len(ids)


def test_the_guide_lists_each_week_as_it_ships_and_every_other_page_once():
    table = text("docs/course-plan.md").partition("| week | topic | set |")[2].partition("\n\n")[0]
    rows = [row.split("|") for row in table.splitlines()[2:]]
    for row, pack in zip(rows, map(open_pack, weeks()), strict=True):
        listed = re.findall(r"(\*\*)?`([\w-]+)`", row[3])
        assert [(bool(bold), id) for bold, id in listed] == [(each.is_page, each.id) for each in pack.levels]
        assert pack.title == f"Week {row[1].strip()}: {row[2].strip()}"
    listed = re.findall(r"`([\w-]+)`", "".join(row[3] + row[7] for row in rows))
    pages = [id for id in listed if shipped().level(id).is_page]
    assert len(set(pages)) == len(pages)
    assert set(pages) >= RELEASED_IDS & page_topics().keys()


def test_the_guide_offers_every_extra_and_exercise_once_as_practice():
    table = text("docs/course-plan.md").partition("| optional practice |")[2].partition("\n\n")[0]
    offered = re.findall(r"`([\w-]+)`", "".join(row.split("|")[8] for row in table.splitlines()[2:]))
    practice = {id for chapter in shipped().chapters for id in chapter.exercises | chapter.featured}
    assert len(set(offered)) == len(offered)
    assert practice & RELEASED_IDS <= set(offered) <= practice


@pytest.mark.timeout(1800)
@pytest.mark.usefixtures("quick_course", "shared_verdicts", "forked_workers")
@pytest.mark.parametrize("week", soak_except(WEEKS, "week-01"))
def test_a_week_is_packed_assigned_won_and_graded_and_guessing_earns_at_most_half(week, capsys, monkeypatch):
    # A new process would repeat the searches that `tests/campaign/test_levels.py` makes for the same levels.
    monkeypatch.setattr("tui.cli.commands.check.MIN_PARALLEL_FILES", 100)
    [packed] = records(capsys, "pack", week)
    assert packed["guessed_points"].keys() == set(packed["levels"])
    assert 2 * sum(packed["guessed_points"].values()) <= packed["points"]
    assert not [each for each in packed["warnings"] if "guessing" in each]

    Path("class.csv").write_text("id,name\nada,Ada Lovelace\n", encoding="utf-8")
    options = "--roster", "class.csv", "--key-file", "course.key"
    records(capsys, "assign", f"{week}.pack", *options, "-o", "out")
    own, home = open_pack("out/ada.assignment"), Home(Path("home"))
    home.pack, home.student = own.id, "ada"
    for level in own.levels:
        solve(open_session(level, student="ada", home=home))
    records(capsys, "export", "out/ada.assignment")

    Path("decisions.csv").write_text(ACCEPT_SOLUTIONS, encoding="utf-8")
    options += "--decisions", "decisions.csv"
    graded = records(capsys, "grade", f"{week}-ada.jsonl", "--levels", f"{week}.pack", *options)
    rows = {each["level"]: each for each in graded if "verdict" in each}
    assert list(rows) == packed["levels"]
    assert {(row["verdict"], row["solved"]) for row in rows.values()} == {("ok", True)}
    assert 2 * sum(row["points"] for row in rows.values()) > packed["points"]
    for id, row in rows.items():
        assert row["points"] == own.max_points_of(id) or (row["stars"] < 3 and not own.level(id).is_page)


def weighted(weights, format=9):
    Path("week").mkdir()
    head = f'format = {format}\nid = "week"\ntitle = "Week"\norder = ["one-last-letter", "march-at-dawn"]\n'
    Path("week/pack.toml").write_text(f"{head}weights = {{ {weights} }}\n", encoding="utf-8")
    return open_pack("week")


@pytest.mark.usefixtures("quick_course")
def test_a_weight_multiplies_a_levels_points_in_the_pack_the_instructions_and_the_marks(capsys):
    pack, home = weighted("one-last-letter = 0.5, march-at-dawn = 3"), Home(Path("home"))
    home.pack, home.student = pack.id, "ada"
    win(open_session(pack.levels[0], student="ada", home=home))
    records(capsys, "export", "week", "--student", "ada")
    rows = records(capsys, "grade", "week-ada.jsonl", "--levels", "week")
    assert [each["points"] for each in rows if "verdict" in each] == [1.5, 0]
    assert (pack.max_points, pack.head["weights"]) == (10.5, {"one-last-letter": 0.5, "march-at-dawn": 3})
    assert "The points for march-at-dawn are multiplied by 3." in course_instructions(pack, Access())


@pytest.mark.parametrize(
    ("weights", "format", "message"),
    [
        ("one-last-leter = 2", 9, "there is no level “one-last-leter” in this pack"),
        ("one-last-letter = 2", 8, "format 8 does not have this key"),
        ("one-last-letter = 0", 9, "0"),
    ],
)
def test_a_wrong_weight_is_refused_at_its_line(weights, format, message):
    with pytest.raises(LevelErrors) as caught:
        weighted(weights, format)
    [error] = caught.value.errors
    assert (error.line, message in error.message) == (5, True)


def test_a_minimal_pack_has_the_scheme_of_the_weeks_and_a_pack_that_was_handed_out_keeps_its_own(capsys):
    Path("week").mkdir()
    head = 'id = "week"\ntitle = "Week"\norder = ["one-last-letter", "first-page", "hung-vote"]\n'
    Path("week/pack.toml").write_text(head, encoding="utf-8")
    new = open_pack("week")
    assert [new.max_points_of(id) for id in new.ids] == [10, 40, 40]
    assert [each.maximum for each in new.night_marks("hung-vote", ())] == [10, 30]
    assert (new.level_points("first-page", 1, True), new.level_points("one-last-letter", 1, True)) == (10, 6)

    Path("week/pack.toml").write_text(f"format = 9\n{head}", encoding="utf-8")
    records(capsys, "pack", "week")
    old = open_pack("week.pack")
    assert (old.max_points, old.level_points("first-page", 1, True)) == (9, 1)
    Path("week/pack.toml").write_text(head, encoding="utf-8")
    assert records(capsys, "pack", "week")[0]["format"] == 9
    assert open_pack("week.pack").head == old.head
