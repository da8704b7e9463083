"""`strategikon grade` with a decisions file, a late penalty and feedback."""

import json
import zipfile
from pathlib import Path

import pytest

from tests.tui.cli.grade_decisions_helpers import FILE, HEADER, SHARED, column, copied, fill_in
from tests.tui.cli.grade_decisions_helpers import decide as decide
from tests.tui.cli.grade_platforms_helpers import MOODLE, ROSTER, ZOE, won
from tests.tui.cli.grade_platforms_helpers import grade as grade
from tui.cli.entry import run

pytestmark = pytest.mark.slow


def test_a_suspicion_withholds_the_mark_without_a_decisions_file(grade):
    code, marks, summary = grade({ZOE["canvas"]: won("tom")}, "canvas")
    assert (code, marks) == (1, ["1.00", "", ""])
    assert "1 mark withheld: zoe. To decide, add --decisions FILE" in summary


@pytest.mark.parametrize(("decision", "kim"), [("confirmed", "0"), ("accepted", "3"), ("", "")])
def test_every_output_agrees(decide, capsys, decision, kim):
    assert decide(copied())[:2] == (1, ["", "", ""])
    fill_in(tom="accepted", kim=decision)
    saved = FILE.read_bytes() + b"zoe,mark,1.5\ntom,late,2"
    FILE.write_bytes(saved)
    totals, code = ["1.5", "2.4", kim], int(not decision)
    assert decide(copied(), "canvas")[:2] == (code, totals)
    assert decide(copied(), book=ROSTER)[:2] == (code, list(filter(None, totals)))
    assert decide(copied(), "moodle", "--feedback", "fb")[:2] == (code, totals)
    decide(copied(), "csv")
    assert column("total") == totals
    decide(copied(), "text", "--json", "--html", "report")
    records = map(json.loads, Path("out").read_text("utf-8").splitlines())
    assert [each["total"] for each in records] == [float(each) if each else None for each in totals]
    options = f"grade in.zip --levels lab --roster roster --decisions {FILE} --late-penalty 0,3"
    assert run(options.split()) == code
    table = capsys.readouterr().out
    with zipfile.ZipFile("fb/moodle-feedback.zip") as archive:
        zipped = {int(name.split("_")[1]): archive.read(name).decode() for name in archive.namelist()}
    for number, (student, total) in enumerate(zip(("zoe", "tom", "kim"), totals, strict=True), 11):
        text, feedback = f"{total} of 3" if total else "withheld", Path(f"fb/{student}.txt").read_text("utf-8")
        assert f"<td>{text}" in Path("report").read_text("utf-8")
        assert f"Total: {text}" in table
        assert f"Total: {text}" in feedback == zipped[number]
        assert [word for word in ("zoe", "tom", "kim", "private") if word in feedback.lower()] == [student]
    assert FILE.read_bytes() == saved


def test_a_decision_covers_only_its_own_case(decide):
    decide({"kim.jsonl": won("tom")})
    fill_in(kim="accepted")
    assert decide({"again/kim.jsonl": won("tom")})[:2] == (0, ["", "", "3"])
    code, marks, summary = decide({"kim.jsonl": won("tom", play=SHARED)})
    assert (code, marks) == (1, ["", "", ""])
    assert "decisions.csv:4: “accepted” was not used" in summary


def test_a_mark_settles_known_cases_but_not_later_ones(decide):
    decide(copied())
    FILE.write_bytes(FILE.read_bytes() + b"tom,mark,2\n")
    assert decide(copied())[1] == ["", "2", ""]
    for _ in range(2):
        assert decide(copied() | {"zoe.jsonl": won("tom", play=SHARED)})[1] == ["", "", ""]


@pytest.mark.parametrize(("decision", "mark"), [("accepted", "3"), ("confirmed", "0")])
@pytest.mark.parametrize("case", ["hidden attempt", "other submitter"])
def test_decisions_on_file_level_cases(decide, case, decision, mark):
    hidden = {"tom.jsonl": won("tom", way="left") + won("kim")}
    files = hidden if case == "hidden attempt" else {"owls_12_5_x": won("tom")}
    assert decide(files, "canvas")[:2] == (1, ["1.00", "", ""])
    fill_in(tom=decision)
    assert decide(files, "canvas")[:2] == (0, ["1.00", mark, ""])


def test_accepting_an_attempt_that_cannot_be_replayed_does_not_write_0(decide):
    files = {"tom.jsonl": won().replace(json.loads(won().splitlines()[0])["digest"], "0" * 64)}
    decide(files)
    fill_in(tom="accepted")
    code, marks, summary = decide(files)
    assert (code, marks) == (2, None)
    assert "decisions.csv:4:1: this attempt cannot be replayed" in summary


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-be", "cp1252"])
def test_spreadsheet_format_is_preserved_when_appending(decide, encoding):
    saved = 'sep=;\r\nNotiz;Student;Decision;Value\r\n# geprüft\r\n"a;\nb";17;Mark;2,5'.encode(encoding)
    FILE.write_bytes(saved)
    roster = ROSTER.replace("zoe", "0017")
    assert decide(copied(), roster=roster)[:2] == (1, ["2.5", "", ""])
    assert FILE.read_bytes().startswith(saved)
    FILE.write_bytes(
        FILE.read_bytes().decode(encoding).replace("\r\n;tom;", "\r\n;tom;accepted").encode(encoding)
    )
    assert decide(copied(), roster=roster)[1] == ["2.5", "3", ""]


def test_an_edit_saved_during_grading_is_kept(decide, monkeypatch):
    def edit_and_grade(grader, files, **limits):
        FILE.write_text(HEADER + "zoe,mark,1\n", encoding="utf-8")
        return enumerate(map(grader.grade, files))

    monkeypatch.setattr("levels.course.grading.replaying.class_replay.grade_all", edit_and_grade)
    assert decide(copied())[1] == ["1", "", ""]
    assert FILE.read_text("utf-8").startswith(HEADER + "zoe,mark,1\ntom,")


@pytest.mark.parametrize(
    ("row", "message"),
    [
        ("tom,acepted", "“acepted” is not a decision"),
        ("tim,mark,1", "there is no student “tim”"),
        ("z@uni.edu,mark,2", "this “mark” contradicts line 2"),
        ("tom,accepted", "“accepted” needs a case"),
        ("tom,,2", "the value “2” needs the decision"),
        ("tom,mark,25", "the mark 25 is too high"),
        ("tom,mark,02. Mai", "“02. Mai” is not a mark"),
        ("tom,mark,2,5", "is the value 2.5?"),
        ('tom,mark,2,"ill\nkim,mark,1', "quotation marks"),
        ("tom,extension,2/3/2027", "“2/3/2027” could be 3 February or 2 March"),
        ("tom,extension,2026-01-18", "“2026-01-18” is not in the year after the deadline"),
        ("tom,extension,46405", "“46405” is not an extension"),
    ],
)
def test_a_mistake_is_reported_with_its_line_and_nothing_is_written(decide, row, message):
    text = f"{HEADER}zoe,mark,1\n{row}\n"
    FILE.write_text(text, encoding="utf-8")
    code, marks, summary = decide(copied(), "moodle", "--feedback", "fb")
    assert (code, marks, FILE.read_text("utf-8"), Path("fb").exists()) == (2, None, text, False)
    assert f"decisions.csv:3:1: {message}" in summary


@pytest.mark.parametrize("until", ["3", "3 days", "2027-01-17", "17.01.27", "1/17/2027 3:30 PM", "17-Jan-27"])
def test_an_extension_moves_the_deadline(decide, until):
    FILE.write_text(f"{HEADER}zoe,extension,{until}\n", encoding="utf-8")
    days = 4 if until.startswith("3") else 3
    book = MOODLE.replace("3 hours", f"{days} days 3 hours")
    assert decide({ZOE["moodle"]: won()}, book=book)[1][0] == ("2.4" if days == 4 else "2.7")


@pytest.mark.parametrize(
    ("file", "status", "began", "days", "total", "source"),
    [
        (ZOE["moodle"], " - 1 day late", 10, "2", "2.4", "Moodle's worksheet"),
        (ZOE["moodle"], " - 20 Tage 1 Stunde zu spät", 10, "21", "0", "Moodle's worksheet"),
        (ZOE["moodle"], " - Graded", 20, "0", "3", "Moodle's worksheet"),
        (ZOE["canvas"], "", 20, "0", "3", "Canvas's file name"),
        ("peñazoë_LATE_11_5_x", "", 10, "1", "", "the platform's late flag, which gives no time"),
        ("peñazoë_LATE_11_5_x", "", 17, "2", "2.4", "the student's clock"),
        ("Lab_zoe_attempt_2027-01-16-12-00-00_x", "", 10, "1", "2.7", "Blackboard's file name"),
        ("Lab_zoe_attempt_2027-01-16-12-00-00_x", "", 20, "1", "", "Blackboard's file name"),
        ("5-6 - Zoë Peña - Jan 16, 2027 1201 PM/x", "", 10, "2", "2.4", "Brightspace's file name"),
        ("zoe.jsonl", "", 18, "3", "2.1", "the student's clock"),
    ],
)
def test_platform_timestamp_overrides_the_students_timestamp(decide, file, status, began, days, total, source):
    book = status and MOODLE.replace(" - 3 hours late", status)
    decide({file: won(began=f"2027-01-{began}T10:00:00Z")}, "csv", book=book)
    assert [column(name)[0] for name in ("late_days", "total", "late_from")] == [days, total, source]


@pytest.mark.parametrize("time", ["2027-01-16 11:30:00.123456000 Z", "2027-01-16 03:30:00.000000000 -08:00"])
def test_gradescope_gives_the_time_of_a_submission(decide, time):
    metadata = f"submission_4:\n  :submitters:\n  - :email: z@uni.edu\n  :created_at: {time}\n"
    summary = decide({"submission_4/x": won(), "submission_metadata.yml": metadata}, "csv")[2]
    assert "zoe: 2.4 of 3; 0.6 deducted for 2 late days, according to Gradescope's export" in summary


def test_submitting_the_same_work_again_is_not_late(decide):
    decide({f"5-6 - Zoë Peña - Jan {day}, 2027 105 PM/x": won() for day in (20, 9)}, "csv")
    assert column("total")[0] == "3"


def test_missing_times_are_reported(grade):
    assert "--late-penalty needs a deadline" in grade({"zoe.jsonl": won()}, "csv", "--late-penalty", "1")[2]


@pytest.mark.parametrize(
    "file",
    [
        "Owls_12_5_x",
        "Owls_19_assignsubmission_file/x",
        "5-6 - Owls - Jan 9, 2027 105 PM/x",
        "Lab_Owls_attempt_2027-01-09-08-00-00_x",
    ],
)
def test_a_possible_group_is_reported_when_the_roster_has_no_names(grade, file):
    code, _, summary = grade({file: won("tom")}, roster="id\ntom\nkim\n")
    assert code == 1
    assert "the submitter may be a group: “Owls” to tom" in summary


@pytest.mark.parametrize("status", ["No submission", "Keine Abgabe"])
def test_a_worksheet_from_before_the_submission_does_not_waive_the_penalty(decide, status):
    book = MOODLE.replace("Submitted for grading - 3 hours late", status)
    _, marks, summary = decide({ZOE["moodle"]: won(began="2027-01-17T10:00:00Z")}, book=book)
    assert marks[0] == ""
    assert "The worksheet shows no submission from zoe" in summary


def test_a_new_decisions_file_is_announced_because_its_name_may_be_a_typo(decide):
    assert ["decisions.csv: created" in decide({"tom.jsonl": won()})[2] for _ in range(2)] == [True, False]


def test_grading_one_more_student_keeps_the_others_feedback(decide):
    for student in ("tom", "kim"):
        decide({f"{student}.jsonl": won()}, "moodle", "--feedback", "fb")
    for student in ("tom", "kim"):
        assert "Total: 3 of 3" in Path(f"fb/{student}.txt").read_text("utf-8")


def test_edited_feedback_is_delivered_until_its_mark_changes_and_is_then_kept_as_a_copy(decide):
    arguments, file = ({"tom.jsonl": won()}, "moodle", "--feedback", "fb"), Path("fb/tom.txt")
    decide(*arguments)
    edited = file.read_bytes() + b"Well done!\n"
    file.write_bytes(edited)
    assert decide(*arguments)[0] == 0
    with zipfile.ZipFile("fb/moodle-feedback.zip") as archive:
        assert edited in map(archive.read, archive.namelist())
    FILE.write_text(HEADER + "tom,mark,1\n", encoding="utf-8")
    assert "The new file does not have the edits" in decide(*arguments)[2]
    assert ("Total: 1 of 3" in file.read_text("utf-8"), Path("replaced/tom.1.txt").read_bytes()) == (
        True,
        edited,
    )


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ("-o in/tom.jsonl", "would overwrite"),
        ("-o decisions.csv", "would overwrite"),
        ("--html lab/pack.toml", "would overwrite"),
        ("--feedback .", "tom.txt: is not feedback"),
        ("--feedback in/fb", "would be graded as a submission"),
        ("--decisions in/new.csv", "would be graded as a submission"),
        ("--decisions out", "this is a table of marks"),
        ("--autograder gradescope new --late-penalty 1", "an autograder cannot apply"),
    ],
)
def test_a_wrong_option_changes_no_file(decide, capsys, options, message):
    def files():
        return {path: path.read_bytes() for path in Path().rglob("*") if path.is_file()}

    decide({"tom.jsonl": won("tom")}, "csv", unzip=True)
    Path("tom.txt").write_text("private notes", encoding="utf-8")
    before = files()
    assert run(f"grade in --levels lab {options}".split()) == 2
    assert message in capsys.readouterr().err
    assert files() == before


@pytest.mark.parametrize("options", ["-o", "--format csv -o", "--json -o", "--html"])
def test_an_earlier_output_is_replaced(decide, options):
    decide({"tom.jsonl": won("tom")})
    for _ in range(2):
        assert run(f"grade in.zip --levels lab {options} out".split()) == 0


@pytest.mark.parametrize(("decision", "code"), [("", 1), ("confirmed", 1), ("accepted", 0)])
def test_grading_a_copy_without_its_original_gives_no_mark(decide, decision, code):
    copy = won(play=SHARED)
    decide({"tom.jsonl": copy, "kim.jsonl": copy})
    fill_in(kim=decision)
    result, marks, summary = decide({"kim.jsonl": copy})
    assert (result, marks[2], "do not show the case in line" in summary) == (
        code,
        "" if code else "3",
        bool(code),
    )


def test_a_deleted_mark_is_removed_from_the_feedback(decide):
    for row, total in (("kim,mark,1\n", "1 of 3"), ("", "no mark")):
        FILE.write_text(HEADER + row, encoding="utf-8")
        decide({"tom.jsonl": won()}, "csv", "--feedback", "fb")
        assert f"Total: {total}" in Path("fb/kim.txt").read_text("utf-8")


@pytest.mark.parametrize(("decision", "kim"), [("confirmed", "0"), ("accepted", "3")])
def test_one_decision_about_the_copy_also_settles_the_original(decide, decision, kim):
    decide(copied())
    fill_in(kim=decision)
    assert decide(copied())[:2] == (0, ["", "3", kim])
