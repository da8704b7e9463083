"""With default settings, a mark is right or `grade` asks, and no command destroys a file."""

import csv
import json
from io import StringIO
from itertools import count
from pathlib import Path

import pytest

from levels.course.grading.platforms import platform_runs
from levels.course.grading.replaying import workers
from levels.course.pack import open_pack
from levels.format.page.page import page_of
from levels.game.moves import Dispatch, Write
from levels.game.opening import open_session
from levels.store.home import Home
from levels.typed.attack.words import is_free
from levels.typed.rulings import without_comments
from tests.levels.course.grading.plays import play, shipped, solve
from tui.cli.entry import run

pytestmark = pytest.mark.usefixtures("quick_course", "short_attacks")

PACK = """\
format = {format}
id = "week"
title = "Week"
order = {order}
due = 2027-01-15T23:59:00
time_zone = "Europe/Berlin"
"""
ROSTER = "id,name,email,group\nada,Ada Lovelace,ada@example.org,{0}\nbob,Bob Kahn,bob@example.org,{0}\n"
COURSE = "--levels", "week", "--roster", "class.csv"


def write(name, text):
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    Path(name).write_text(text, encoding="utf-8")


def set_week(*order, format=9):
    write("week/pack.toml", PACK.format(format=format, order=json.dumps(order)))


@pytest.fixture(autouse=True)
def grade(tmp_path, monkeypatch, capsys):
    """Runs `grade`, and returns its exit code, each student's total, and its messages."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    set_week("the-order", format=1)
    write("class.csv", ROSTER.format(""))
    write("in/ada.jsonl", play(shipped("the-order"), "ada"))

    def command(*arguments):
        capsys.readouterr()
        code, (out, err) = run(["grade", *arguments, "--format", "csv"]), capsys.readouterr()
        return code, {row["student"]: row["total"] for row in csv.DictReader(StringIO(out))}, err

    return command


def submit(student, homework="week", how=solve):
    pack, home = open_pack(homework), Home(Path("home"))
    home.pack, home.student = pack.id, student
    for level in pack.levels:
        how(open_session(level, student=student, home=home))
    Path("work").mkdir(exist_ok=True)
    assert run(["export", homework, "--student", student, "-o", f"work/{student}.jsonl"]) == 0


def decide(student, decision):
    text = Path("decisions.csv").read_text("utf-8")
    assert f"\n{student},," in text
    write("decisions.csv", text.replace(f"\n{student},,", f"\n{student},{decision},"))


@pytest.mark.parametrize(
    ("rows", "message"),
    [
        ('bob,"Bob Kahn,b@x.org\ncleo,Cleo,c@x.org', "3:1: quotation marks"),
        ('bob,"Bob Kahn,b@x.org\ncleo,Cleo",c@x.org', "3:1: quotation marks"),
        ("bob,Kahn, Bob,b@x.org", "3:1: this row has 4 cells, but the header has 3"),
        ("bob,Kahn, Bob,", "3:1: this row has 4 cells"),
        ("Bob Kahn,b@x.org", "3:1: this row has 2 cells"),
    ],
)
def test_a_row_that_does_not_fit_names_its_line(grade, rows, message):
    write("class.csv", f"id,name,email\nada,Ada,a@x.org\n{rows}\n")
    code, totals, err = grade("in", *COURSE)
    assert (code, totals, err.startswith(f"class.csv:{message}")) == (2, {}, True)


def test_a_space_after_a_comma_changes_nothing(grade, capsys):
    write("class.csv", 'id, name, email\nada, "Lovelace, Ada", ada@example.org\n')
    write("decisions.csv", 'student, decision, value, comment\n"Ada Lovelace", mark, "2,5", "ill, then late"\n')
    assert run(["grade", "in", *COURSE, "--decisions", "decisions.csv", "--format", "moodle"]) == 0
    assert capsys.readouterr().out == "Email address,Grade\nada@example.org,2.5\n"


def test_a_comma_before_the_decision_names_its_line(grade):
    write("decisions.csv", "student,comment,decision,value\nada,ill, late,extension,3\n")
    assert "decisions.csv:2:1: this row has 5 cells" in grade("in", *COURSE, "--decisions", "decisions.csv")[2]


@pytest.mark.parametrize(
    "cell",
    [
        *("-", "—", "?", "n/a", "N/A", "#N/A", "#REF!", "NULL", "none", "TBD", "No group", "Not in a group"),
        *("Default group", "Standard-Gruppe", "Not a member of any group", "Membre d'aucun groupe", "keine"),
    ],
)
@pytest.mark.slow
def test_a_cell_that_means_no_group_is_no_team(grade, cell):
    write("class.csv", f"{ROSTER.format(cell)}cleo,Cleo Moss,cleo@example.org,Red\n")
    assert grade("in", *COURSE, "--teams")[:2] == (0, {"ada": "3", "bob": "", "cleo": ""})


@pytest.mark.parametrize("team", ["Red", "Nonesuch", "No. 7", "#3", "Group 0", "Default Dancers"])
def test_everybody_who_is_marked_on_another_file_is_named(grade, team):
    write("class.csv", ROSTER.format(team))
    code, totals, err = grade("in", *COURSE, "--teams")
    assert (code, totals) == (0, {"ada": "3", "bob": "3"})
    assert "ada.jsonl counts for the whole group: Ada Lovelace (ada) and Bob Kahn (bob)" in err


def test_group_0_may_be_an_empty_cell_of_a_spreadsheet(grade):
    write("class.csv", ROSTER.format("0"))
    code, _, err = grade("in", *COURSE, "--teams")
    assert (code, err.startswith("class.csv:2:1: is “0” a group")) == (2, True)


def upload(time):
    write(f"subs/164391-184047 - Ada Lovelace - {time}/hw.jsonl", play(shipped("the-order"), "ada"))


@pytest.mark.parametrize("time", ["Jan 17, 2027 800 PM", "17 January, 2027 2000", "January 17, 2027 1205 AM"])
def test_a_platforms_time_is_read_in_either_order(grade, time):
    upload(time)
    assert grade("subs", *COURSE, "--late-penalty", "1")[:2] == (0, {"ada": "1", "bob": ""})


@pytest.mark.parametrize("time", ["17 janvier 2027 2000", "Jan 17, 2027"])
def test_a_time_that_cannot_be_read_waits_for_the_lecturer(grade, time):
    upload(time)
    options = *COURSE, "--late-penalty", "1", "--decisions", "decisions.csv"
    code, totals, err = grade("subs", *options)
    assert (code, totals["ada"], "time for it is missing or cannot be read" in err) == (1, "", True)
    write("decisions.csv", Path("decisions.csv").read_text("utf-8") + "ada,late,2\n")
    assert grade("subs", *options)[:2] == (0, {"ada": "1", "bob": ""})


def test_a_late_penalty_needs_a_deadline(grade):
    write("week/pack.toml", PACK.format(format=1, order='["the-order"]').partition("due")[0])
    code, totals, err = grade("in", *COURSE, "--late-penalty", "1")
    assert (code, totals, "needs a deadline" in err) == (2, {}, True)


@pytest.mark.parametrize("levels", [(), ("--levels", "the-order")])
def test_work_from_a_pack_needs_that_pack(grade, levels):
    set_week("the-order")
    submit("ada")
    code, totals, err = grade("work", *levels)
    assert (code, totals, "pass that pack with --levels" in err) == (1, {"ada": ""}, True)
    assert grade("work", "--levels", "week")[:2] == (0, {"ada": "3"})


def test_another_exam_than_the_classs_is_a_case(grade):
    for student, number in (("ada", 17), ("cleo", 17), ("bob", 18)):
        write(f"exams/{student}.jsonl", play(shipped(f"exam-{number}"), student))
    options = "exams", "--decisions", "decisions.csv"
    assert grade(*options)[:2] == (1, {"ada": "10", "bob": "", "cleo": "10"})
    assert "most of the class sat exam-17" in Path("decisions.csv").read_text("utf-8")
    decide("bob", "confirmed")
    assert grade(*options)[:2] == (0, {"ada": "10", "bob": "0", "cleo": "10"})
    Path("exams/cleo.jsonl").unlink()
    assert grade("exams")[:2] == (1, {"ada": "", "bob": ""})


def typing(text):
    def how(game):
        game.play(Write(text))
        game.play(Dispatch())

    return how


def test_a_pasted_solution_is_a_case_and_one_row_can_decide_all(grade):
    set_week("first-page")
    solution = page_of(shipped("first-page")).solutions[0]
    submit("ada", how=typing(solution))
    submit("bob", how=typing(f"# All my own work\n{solution}"))
    options = "work", *COURSE, "--decisions", "decisions.csv"
    assert grade(*options)[:2] == (1, {"ada": "", "bob": ""})
    assert "it won with a built-in solution (first-page, protocol 1)" in Path("decisions.csv").read_text(
        "utf-8"
    )
    decide("all", "accepted")
    assert grade(*options)[:2] == (0, {"ada": "2", "bob": "2"})
    decide("bob", "confirmed")
    assert grade(*options)[:2] == (0, {"ada": "2", "bob": "0"})


def test_a_short_fix_is_a_case_only_with_the_authors_comments(grade):
    set_week("expired-lease")
    solution = page_of(shipped("expired-lease")).solutions[0]
    submit("ada", how=typing(solution))
    submit("bob", how=typing(without_comments(solution)))
    assert grade("work", *COURSE)[:2] == (1, {"ada": "", "bob": "1.5"})


@pytest.mark.parametrize("id", ["lost-entry", "hung-vote", "stale-read", "expired-lease", "the-fast-track"])
def test_the_hint_that_names_an_attacks_moves_is_free_only_outside_homework(id):
    set_week(id)
    first, *_, last = page_of(shipped(id)).target.table.hints
    homework = open_pack("week").level(id)
    assert [is_free(shipped(id), last), is_free(homework, last), is_free(homework, first)] == [
        True,
        False,
        True,
    ]


def test_an_autograder_reports_after_each_level_and_stops_in_time(monkeypatch):
    set_week("first-page", "the-order")
    submit("ada")
    assert run(["grade", "--autograder", "classroom50", "auto", "--levels", "week"]) == 0
    reports, now = [], [0]

    def report(scores, notes):
        reports.append([reason.partition(":")[0] for *_, reason in scores])
        now[0] = 60 * (len(reports) - 1)

    monkeypatch.setattr(workers, "monotonic", lambda: now[0])
    scores, notes = platform_runs.grade_submission(Path("auto"), Path("work"), [], 60, report)
    assert reports == [["pending", "pending"], ["pending", "ok"]]
    assert [(points, reason.partition(":")[0]) for _, _, _, points, _, reason in scores] == [
        (0, "pending"),
        (3, "ok"),
    ]
    assert "this is not your final mark" in notes[0]


def test_an_output_is_kept_only_if_it_was_edited(capsys):
    command = ["grade", "in", *COURSE, "--format", "csv", "-o", "marks.csv"]
    assert run(command) == 0
    write("in/bob.jsonl", play(shipped("the-order"), "bob"))
    assert (run(command), Path("replaced").exists()) == (0, False)
    for number, edit in zip(count(1), ("my edit", "another")):
        write("marks.csv", edit)
        assert run(command) == 0
        copy = Path(f"replaced/marks.{number}.csv")
        assert (copy.read_text("utf-8"), f"marks.csv is kept as {copy}" in capsys.readouterr().err) == (
            edit,
            True,
        )


def test_a_file_stays_if_no_copy_can_be_kept(capsys):
    write("marks.csv", "my edit")
    write("replaced", "not a folder")
    assert run(["grade", "in", *COURSE, "--format", "csv", "-o", "marks.csv"]) == 2
    assert Path("marks.csv").read_text("utf-8") == "my edit"
    assert "no copy of it could be kept" in capsys.readouterr().err


@pytest.mark.parametrize("levels", ["week.pack", "week"])
def test_grade_finds_the_pack_that_was_handed_out(grade, levels):
    assert run(["new", "mine", "--like", "three-tents"]) == 0
    write("week/mine.toml", Path("mine.toml").read_text("utf-8"))
    set_week("mine")
    assert run(["pack", "week"]) == 0
    first = Path("week.pack").read_bytes()
    submit("ada", "week.pack")
    Path("mine.toml").unlink()
    assert run(["new", "mine", "--like", "the-order"]) == 0
    write("week/mine.toml", Path("mine.toml").read_text("utf-8"))
    assert run(["pack", "week"]) == run(["pack", "week"]) == 0
    assert [each.read_bytes() for each in Path("replaced").iterdir()] == [first]
    code, totals, err = grade("work", "--levels", levels)
    assert (code, totals, "Graded on the earlier pack" in err) == (0, {"ada": "3"}, True)


def test_the_folder_to_share_names_nobody_and_replaced_assignments_are_kept():
    command = ["assign", "week", "--roster", "class.csv", "--key-file", "key", "-o", "out"]
    write("out/handout/mail-merge.csv", "id\nada\n")  # As 0.10.0 left it.
    assert run(command) == 0
    first = Path("out/ada.assignment").read_bytes()
    write("out/handout/students.md", "Dear Ada")
    set_week("last-word", format=1)
    assert run([*command, "--replace"]) == 0
    shared, pack = sorted(Path("out/handout").iterdir())
    assert (shared.name, "ada" in shared.read_text("utf-8").lower()) == ("students.md", False)
    assert (pack.suffix, open_pack(pack).assignment) == (".pack", None)
    assert Path("out/replaced/ada.1.assignment").read_bytes() == first
    assert Path("out/replaced/students.1.md").read_text("utf-8") == "Dear Ada"


def test_a_roster_that_contradicts_the_gradebook_is_refused(grade):
    write("book.csv", "name,email\nAda Lovelace,bob@example.org\nBob Kahn,ada@example.org\n")
    code, totals, err = grade("in", *COURSE, "--gradebook", "book.csv")
    assert (code, totals) == (2, {})
    assert err.startswith("class.csv:2:1: Ada Lovelace has the ID or e-mail address of Bob Kahn in book.csv")


def test_no_assignment_is_addressed_to_somebody_else(capsys):
    write("class.csv", ROSTER.format("").replace("bob@", "ada@"))
    assert run(["assign", "week", "--roster", "class.csv", "--key-file", "key", "-o", "out"]) == 2
    assert "class.csv:3:1: Bob Kahn (bob) has the e-mail address of Ada" in capsys.readouterr().err
    assert not Path("out").exists()


def test_nothing_private_is_written_into_the_shared_folder(grade):
    assign = ["assign", "week", "--roster", "class.csv", "-o", "out", "--key-file"]
    assert (run([*assign, "out/handout/key"]), run([*assign, "key"])) == (2, 0)
    for option in ("-o", "--html", "--feedback", "--decisions"):
        assert grade("in", *COURSE, option, "out/handout/private")[0] == 2
    assert [each.name for each in Path("out/handout").iterdir()] == ["students.md"]
