"""Packs of format 3: each night earns its own points, and a pack can choose and weight the nights."""

import re
import zipfile

import pytest

from levels.cards.edits import edits
from levels.cards.task import RUN
from levels.course.assignment_folder import AssignmentFolder
from levels.course.grading.graded import Attempt, Graded
from levels.course.grading.homework import homework_of
from levels.course.grading.marking.marks import Marks
from levels.course.homework import select_homework
from levels.course.pack import open_pack
from levels.course.publishing import pack_file, public_pack
from levels.course.roster import read_roster
from levels.format.campaign import shipped
from levels.format.io.errors import LevelErrors
from levels.format.load import loads
from levels.format.orders.stages import nights_of
from levels.format.page.page import page_of
from levels.game import moves
from levels.game.stars import NightWin
from levels.typed.hints import hints_to_take
from tests.levels.cards.puzzles_helpers import FIRST, text_of
from tests.levels.course.night_marks_helpers import TWO_NIGHTS, Course
from tests.levels.game.short_orders_helpers import make, write_solution
from tests.levels.stages import win
from tests.soak import soak

pytestmark = pytest.mark.usefixtures("shared_answers")


@pytest.fixture
def course(tmp_path, capsys):
    return Course(tmp_path, capsys)


def nudges(session):
    while session.step.position.next_hint_is_free:
        assert session.play(moves.Hint()).record is None


def move_hint(session):
    nudges(session)
    assert session.asking_costs
    assert session.play(moves.Hint()).record == {"move": "hinted", "stage": session.stage}
    assert not session.asking_costs


@pytest.mark.soak
def test_a_move_from_a_hint_halves_only_its_night_even_after_a_restart(course):
    course.hand_out()
    session = course.start()
    assert session.stage == 1
    assert session.run.now.orders == nights_of(shipped().level("paymaster"))[0].solution
    move_hint(session)
    write_solution(session)
    session.play(moves.Restart())
    write_solution(session)
    make(session, RUN)
    assert course.export().results == ("The paymaster: 1 of 2 stages won, 1 of 10 points",)
    session.play(moves.NextStage())
    nudges(session)
    assert session.asking_costs
    win(session)
    row = course.grade("--feedback", course.folder / "feedback")
    assert (row["points"], row["stars"], row["verdict"]) == (8.5, 2, "ok")
    assert row["reason"].endswith("half points for stage 2, because of hints")
    feedback = (course.folder / "feedback" / "ada.txt").read_text("utf-8")
    assert re.search(r"Stage 2, .*: 1 of 2.5 \(won; a hint gave you a move", feedback)
    assert re.search(r"Stage 3, .*: 7.5 of 7.5 \(won on your own\)", feedback)


@pytest.mark.parametrize("second_home", [soak("home"), soak("elsewhere")])
def test_a_new_attempt_does_not_erase_a_hint(course, second_home):
    course.hand_out()
    move_hint(course.start())
    first = course.export("first.jsonl").file
    first.write_text(re.sub(r'"began":"\d+', '"began":"2001', first.read_text("utf-8")), "utf-8")
    win(course.start(second_home))
    assert course.grade(*([first] if second_home != "home" else []))["points"] == 8.5


@pytest.mark.soak
def test_a_hint_after_an_unaided_win_neither_costs_nor_earns_points(course):
    course.hand_out()
    session = course.start()
    write_solution(session)
    night = session.playing.model.night
    block = night.open[0]
    make(
        session,
        next(e for e in edits(night, night.solution) if e == ("add", block, 2, night.solution[block][1])).label,
    )
    make(session, RUN)
    win(session)
    assert course.grade()["points"] == 9.5
    session.play(moves.Retry())
    move_hint(session)
    write_solution(session)
    make(session, RUN)
    assert course.grade()["points"] == 9.5


@pytest.mark.soak
def test_obeying_hints_earns_less_than_half_of_six_nights_unaided(course):
    def points(home, nights, hints):
        session = course.start(home)
        for night in range(nights):
            if night:
                session.play(moves.NextStage())
            while session.status == "playing":
                while hints and session.step.position.next_hint_is_free:
                    session.play(moves.Hint())
                if hints:
                    session.play(moves.Hint())
                make(session, session.playing.model.reference_answers(None, 0, session.run)[0])
        (course.folder / "ada.jsonl").unlink(missing_ok=True)
        return course.grade()["points"]

    course.hand_out("")
    assert (points("obeys", 7, True), points("thinks", 6, False)) == (4, 8.57)


@pytest.mark.soak
@pytest.mark.parametrize("packed", [pack_file, public_pack])
def test_copies_without_solutions_start_from_the_same_orders(course, packed):
    course.hand_out(f"move_hints = false\n{TWO_NIGHTS}")
    with zipfile.ZipFile(course.file) as files:
        assert "paymaster.scrambled" not in files.namelist()
    assert ["solution" in night for night in course.pack.levels[0].data["night"]] == [True, *[False] * 6]
    assert not course.start().asking_costs
    (copy := course.folder / "week.pack").write_bytes(packed(open_pack(course.week)))
    course.hand_out()
    win(course.start())
    assert course.grade(levels=copy)["points"] == 10


@pytest.mark.soak
def test_attempts_at_other_nights_do_not_count_and_assign_notices(course):
    course.hand_out()
    win(course.start())
    (old := course.folder / "old.pack").write_bytes(pack_file(open_pack(course.week)))
    pack = course.set("[nights.paymaster]\nfirst = 3\nlast = 4")
    assert course.grade("--earlier", old)["points"] == 10
    assert course.grade()["verdict"] == "other-level"
    (roster := course.folder / "roster.csv").write_text("id\nada\n", "utf-8")
    assert AssignmentFolder(course.folder, pack, b"key", read_roster(roster)).files[0].status == "changed"
    select_homework(course.home, pack)
    assert not course.home.progress().won("paymaster")


@pytest.mark.soak
def test_an_attempt_of_format_2_keeps_its_marks(course):
    course.hand_out("", format=2)
    session = course.start()
    for _ in range(5):
        session.play(moves.Hint())
    win(session)
    assert course.grade()["points"] == 8
    assert "nights" not in course.grade()
    course.set("")
    assert course.grade()["verdict"] == "other-level"
    course.set("upgraded = true")
    assert course.grade()["points"] == 8


def test_outlines_are_left_out(course):
    assert "An outline" in str(course.set("", format=2, level="first-page").levels[0].hints)
    course.hand_out("", level="first-page")
    level = open_pack(course.week).levels[0]
    assert "An outline" not in str((level.hints, course.pack.texts))
    assert hints_to_take(page_of(level), 0, None, len(level.hints), level) == 0


@pytest.mark.soak
def test_the_campaign_marks_its_outlines():
    hints = (hint for id in shipped().ids for hint in shipped().level(id).hints)
    assert [hint.text for hint in hints if "An outline" in hint.text and not hint.outline] == []


@pytest.mark.parametrize(
    ("more", "format", "message"),
    [
        ("[nights.paymaster]\nweights = [1]", 3, ":6:.*1 weight for 7 nights: write one for each night from 1"),
        soak("[nights.paymaster]\nfirst = 2", 2, "format 2 cannot set nights: write format = 10"),
        soak("[nights.paymastr]\nfirst = 2", 3, "no level “paymastr” in this pack; did you mean “paymaster”"),
        soak("[nights.paymaster]\nlast = 8", 3, ":6:.*has 7 nights: write a number up to 7"),
        soak("[nights.paymaster]\nfirst = 3\nlast = 2", 3, ":7:.*write 3 or more"),
        soak("[nights.paymaster]\nlast = 1\nweights = [0]", 3, "every weight is 0"),
        soak("upgraded = true\n[nights.paymaster]\nlast = 1", 3, "a weight of 0 instead"),
    ],
)
def test_mistakes_have_a_place_and_a_fix(course, more, format, message):
    with pytest.raises(LevelErrors, match=message):
        course.set(more, format)


def test_a_rejected_attempt_with_more_points_but_no_more_stars_is_reported(course):
    def attempt(verdict, *hinted):
        wins = tuple(NightWin(stage, False, stage in hinted) for stage in (1, 2))
        return Attempt("paymaster", verdict, "", True, 2, counts=verdict == "ok", wins=wins)

    course.set()
    marks = Marks(homework_of(course.week))
    marks.add(0, Graded("ada.jsonl", "ada", attempts=(attempt("ok", 1, 2), attempt("other-student", 1))))
    assert [row.verdict for row in marks.rows()] == ["other-student", "ok"]


@pytest.mark.soak
def test_an_attack_puzzle_is_marked_by_its_par(course):
    text = text_of(*FIRST).replace("par = 1\n", "par = 0\n")
    (course.week / f"{(id := loads(text).id)}.toml").write_text(text, "utf-8")
    course.hand_out("", level=id)
    session = course.start()
    make(session, RUN)
    make(session, "step 3: capture 0")
    row = course.grade()
    assert (row["verdict"], row["stars"], row["points"]) == ("ok", 2, 8)
    with pytest.raises(LevelErrors, match="is an attack puzzle"):
        course.set(f"[nights.{id}]\nweights = [1]", level=id)
