"""`strategikon grade` run again: with newer work, other homework, forgotten options and doubtful times."""

import re
import time
from pathlib import Path

import pytest

from levels.store.backup import save_backup
from tests.tui.cli.grade_decisions_helpers import FILE, HEADER, SHARED, column, copied, fill_in
from tests.tui.cli.grade_decisions_helpers import decide as decide
from tests.tui.cli.grade_platforms_helpers import MOODLE, PACK, ROSTER, ZOE, won
from tests.tui.cli.grade_platforms_helpers import grade as grade
from tui.cli.entry import run

HELPED = won(way="helped", began="2027-01-17T10:00:00Z")
NEWER = won(began="2027-01-20T10:00:00Z")


def write(rows):
    FILE.write_text(f"{HEADER}{rows}\n", encoding="utf-8")


def files():
    return {path: path.read_bytes() for path in Path().rglob("*") if path.is_file()}


def test_feedback_explains_why_later_work_does_not_count(decide):
    decide({"zoe (1).jsonl": NEWER, "zoe.jsonl": won(way="helped")}, "csv", "--feedback", "fb")
    assert "Total: 2 of 3; later work does not count" in Path("fb/zoe.txt").read_text("utf-8")


@pytest.mark.parametrize("began", ["2026-12-21T10:00:00Z", "2027-01-16T10:00:00Z"])
def test_a_confirmed_copy_does_not_cost_the_students_own_attempt(decide, began):
    work = dict.fromkeys(["tom.jsonl", "kim.jsonl"], won(play=SHARED))
    work["kim-2.jsonl"] = won("kim", way="helped", began=began)
    assert decide(work, "canvas")[:2] == (1, ["1.00", "", ""])
    fill_in(tom="accepted", kim="confirmed")
    assert decide(work, "canvas")[:2] == (0, ["1.00", "3", "2" if "2026" in began else "1.7"])


@pytest.mark.parametrize(
    ("row", "before", "answer", "after"),
    [
        ("zoe,mark,1", "1", "confirmed", "1"),
        ("zoe,mark,1", "1", "accepted", "1.5"),
        ("zoe,late,0", "2", "confirmed", "3"),
        ("zoe,late,0", "2", "accepted", "1.5"),
    ],
)
def test_a_decision_is_asked_for_again_when_its_work_was_replaced(decide, row, before, answer, after):
    write(row)
    for name in ("zoe.jsonl", "again/zoe (1).jsonl"):
        assert (decide({name: HELPED}, "csv")[0], column("total")[0]) == (0, before)
    for _ in range(2):
        code, _, summary = decide({"zoe.jsonl": NEWER}, "csv")
        assert (code, column("total")[0], "new work has arrived since your" in summary) == (1, "", True)
    assert FILE.read_text("utf-8").count("case-work-") == 1
    fill_in(zoe=answer)
    assert (decide({"zoe.jsonl": NEWER}, "csv")[0], column("total")[0]) == (0, after)
    assert (decide({"zoe.jsonl": won()}, "csv")[0], column("total")[0]) == (1, "")


def test_the_code_with_which_release_1_extended_a_decision_still_does(decide):
    write("zoe,mark,1")
    decide({"zoe.jsonl": HELPED}, "csv")
    write("zoe,mark,1,work-884bd7")
    assert (decide({"zoe.jsonl": NEWER}, "csv")[0], column("total")[0]) == (0, "1")


def test_a_mark_for_a_missing_submission_does_not_hide_a_later_one(decide):
    write("zoe,mark,0")
    assert [decide({f"{id}.jsonl": won()})[:2] for id in ("tom", "zoe")] == [(0, ["0", "3", ""]), (1, [""] * 3)]


def test_waived_penalty_applies_only_to_the_old_upload(decide):
    write("zoe,late,0")
    decide({"zoe.jsonl": HELPED}, "csv")
    later = "Lab_zoe_attempt_2027-01-20-12-00-00_x"
    assert (decide({"zoe.jsonl": HELPED, later: NEWER}, "csv")[0], column("total")[0]) == (0, "2")


def test_moodles_time_does_not_fall_on_a_win_that_a_later_export_repeats(decide):
    later = won() + won(way="left", began="2027-01-15T12:00:00Z")
    assert decide({ZOE["moodle"]: won(), ZOE["moodle"] + "2": later})[:2] == (1, [""] * 3)


def test_a_punctual_upload_that_is_no_work_does_not_date_a_mailed_file(decide):
    files = {ZOE["moodle"]: "%PDF", "zoe.jsonl": won(began="2027-01-16T10:00:00Z")}
    assert decide(files, book=MOODLE.replace(" - 3 hours late", ""))[1][0] == "2.7"


def test_correcting_canvas_late_days_does_not_affect_the_on_time_upload(decide):
    write("zoe,late,9")
    assert decide({ZOE["canvas"]: won(way="helped"), "peñazoë_LATE_11_6_x": won()}, "canvas")[1][0] == "2"


@pytest.mark.parametrize(("labelled", "moved"), [(True, True), (False, False), (False, True)])
def test_a_decisions_file_is_refused_for_another_homework(decide, labelled, moved):
    decide(copied())
    if moved:
        Path(".decisions.csv.applied").unlink()
    if not labelled:
        FILE.write_bytes(FILE.read_bytes().replace(b"# homework: lab\n", b""))
    Path("lab/pack.toml").write_text(PACK.replace('"lab"', '"next"'), encoding="utf-8")
    code, marks, summary = decide({"tom.jsonl": won()})
    assert (code, marks) == (2, None)
    assert ("are for lab, not next" if labelled else "add “# homework: next”") in summary


@pytest.mark.parametrize("output", ["--feedback fb", "--html report", "--format moodle -o marks"])
@pytest.mark.parametrize(
    ("options", "message"),
    [
        ("--late-penalty 1", "would undo earlier decisions (zoe's extension): pass --decisions"),
        ("--late-penalty 1 --decisions typo.csv", "would undo earlier decisions"),
        ("--decisions decisions.csv", "would undo earlier late penalties"),
    ],
)
def test_a_forgotten_option_changes_no_file(decide, capsys, output, options, message):
    decide({"zoe.jsonl": HELPED})
    write("zoe,extension,1")
    command = f"grade in.zip --levels lab --roster roster {output}"
    assert run(f"{command} --decisions decisions.csv --late-penalty 1".split()) == 0
    before = files()
    assert (run(f"{command} {options}".split()), files()) == (2, before)
    assert message in capsys.readouterr().err
    write("")
    assert run(f"{command} --decisions decisions.csv --late-penalty 0".split()) == 0
    assert "No longer in the decisions file: zoe's extension" in capsys.readouterr().err


RERUN = "grade in.zip --levels lab --roster roster --feedback fb --decisions decisions.csv"


@pytest.fixture
def extended(decide):
    """A course folder after a run that applied an extension."""
    write("zoe,extension,1")
    assert decide({"zoe.jsonl": HELPED}, "csv", "--feedback", "fb", "--late-penalty", "0")[0] == 0


def test_a_decision_can_be_withdrawn_after_the_course_folder_was_moved(extended, capsys, monkeypatch):
    contents, folder = list(Path().iterdir()), Path("autumn")
    folder.mkdir()
    for path in contents:
        path.rename(folder / path)
    monkeypatch.chdir(folder)
    write("")
    assert run(RERUN.split()) == 0
    assert "No longer in the decisions file: zoe's extension" in capsys.readouterr().err


@pytest.mark.parametrize("remove", [FILE.unlink, lambda: FILE.write_bytes(b"")], ids=["deleted", "emptied"])
def test_a_lost_decisions_file_is_reported_with_a_fix_that_works(extended, capsys, remove):
    remove()
    assert run(RERUN.split()) == 2
    message = capsys.readouterr().err
    assert "is missing or empty" in message
    Path(re.search("move (.*) away", message)[1]).rename("old")
    assert run(RERUN.split()) == 0


def test_another_programs_hidden_file_does_not_stop_grading(grade):
    Path(".patches.applied").write_text("0001-fix.patch\n", encoding="utf-8")
    assert grade({"zoe.jsonl": won()})[:2] == (0, ["3", "0", "0"])


@pytest.mark.parametrize("due", ["9999-12-31T23:59:59-05:00", "0001-01-01T00:00:00+01:00"])
def test_a_deadline_at_the_end_of_the_calendar_can_be_graded(decide, due):
    Path("lab/pack.toml").write_text(f"{PACK}due = {due}\n", encoding="utf-8")
    decide({"zoe.jsonl": NEWER}, "csv")
    assert column("total")[0] == ("3" if due.startswith("9999") else "0")


def test_a_run_that_overwrites_nothing_mentions_the_forgotten_decisions(decide, grade):
    write("zoe,extension,1")
    decide({"zoe.jsonl": HELPED})
    assert "decisions.csv were not applied" in grade({"zoe.jsonl": HELPED})[2]


@pytest.mark.parametrize(
    ("row", "message"),
    [
        ("zoe,,,extension 3 days", "this row has no decision"),
        (",,,zoe was ill", "this row has no decision"),
        ("zoe,extension,2027-01-18,12:00", "is the value “2027-01-18 12:00”?"),
        ("zoe,extension,12,hours", "is the value “12 hours”?"),
        ("zoe,extension,18 January", "“18 January” is not an extension"),
        ("zoe,extension,2027-01-18 12:00 PST", "“2027-01-18 12:00 PST” is not an extension"),
        ("zoe,extension,2027-01-18+02:00", "“2027-01-18+02:00” is not an extension"),
    ],
)
def test_values_are_never_partially_parsed(decide, row, message):
    write(row)
    code, _, summary = decide({"zoe.jsonl": won()})
    assert (code, f"decisions.csv:2:1: {message}" in summary) == (2, True)


@pytest.mark.parametrize(
    ("value", "code", "said"),
    [
        ("0.1", 0, "For a percentage, write 10%"),
        ("10", 2, 'write "10%", or "10 points"'),
        ("2", 2, "would take 2 of 3 points a day"),
        ("1", 0, ""),
        ("10%", 0, ""),
        ("10 points", 0, ""),
    ],
)
def test_a_penalty_that_may_be_meant_as_a_percentage_is_explained_or_refused(grade, value, code, said):
    Path("lab/pack.toml").write_text(PACK + "due = 2027-01-15T12:00:00+01:00\n", encoding="utf-8")
    found, _, summary = grade({"zoe.jsonl": won()}, "csv", "--late-penalty", value)
    assert (found, said in summary if said else "%" not in summary) == (code, True)


@pytest.mark.parametrize(
    ("due", "file", "code", "total", "warning"),
    [
        (
            "2027-01-16T04:59:00Z",
            "Lab_zoe_attempt_2027-01-16-03-45-00_x",
            1,
            "",
            "played after the time in its",
        ),
        ("2027-01-16T04:59:00Z", "Lab_zoe_attempt_2027-01-16-09-45-00_x", 0, "2.7", "were read as UTC: zoe"),
        ('2027-01-15\ntime_zone = "America/New_York"', "Lab_zoe_attempt_2027-01-16-03-45-00_x", 0, "2.7", ""),
        ("2027-01-16T04:59:00Z", ZOE["canvas"], 0, "3", "Later by their own clock"),
        ("2027-01-15T08:00:00Z", "zoe.jsonl", 0, "2.4", "A clock change since the deadline"),
    ],
)
def test_doubtful_times_are_reported(decide, due, file, code, total, warning):
    Path("lab/pack.toml").write_text(f"{PACK}due = {due}\n", encoding="utf-8")
    found, _, summary = decide({file: won(began="2027-01-16T08:20:00Z")}, "csv")
    assert (found, column("total")[0]) == (code, total)
    assert warning in summary if warning else "time_zone" not in summary


@pytest.mark.skipif(not hasattr(time, "tzset"), reason="the time zone cannot be changed here")
@pytest.mark.parametrize(("zone", "code", "total"), [("", 1, ""), ('time_zone = "Europe/Berlin"', 0, "3")])
def test_an_extension_across_a_clock_change(decide, zone, code, total):
    Path("lab/pack.toml").write_text(f"{PACK}due = 2027-10-29T23:59:00+02:00\n{zone}", encoding="utf-8")
    write("zoe,extension,2027-11-02")
    try:
        with pytest.MonkeyPatch.context() as patch:
            patch.setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3")
            time.tzset()
            found = decide({"zoe.jsonl": won(began="2027-11-02T22:20:00Z")}, "csv")[0]
    finally:
        time.tzset()
    assert (found, column("total")[0]) == (code, total)


@pytest.mark.parametrize(
    ("name", "total"), [("zoe_2027_01_20", "1.5"), ("zoe_20_1_2027", "1.5"), ("peñazoë_11_985_2027_01_20", "3")]
)
def test_date_in_a_student_file_name_is_not_a_canvas_timestamp(decide, name, total):
    decide({f"{name}.jsonl": NEWER}, "csv")
    assert column("total")[0] == total


@pytest.mark.parametrize(("answer", "total"), [("late,0", "3"), ("late,1", "2.7"), ("accepted,", "3")])
def test_moodles_one_time_does_not_make_an_earlier_upload_late(decide, answer, total):
    files = {ZOE["moodle"]: won(), ZOE["moodle"] + "2": won(way="helped", began="2027-01-15T12:00:00Z")}
    code, marks, summary = decide(files)
    assert (code, marks[0], "Moodle gives only the time of a later upload" in summary) == (1, "", True)
    FILE.write_text(FILE.read_text("utf-8").replace("\nzoe,,,", f"\nzoe,{answer},"), encoding="utf-8")
    assert decide(files)[:2] == (0, [total, "", ""])


def test_an_old_worksheet_does_not_make_a_later_upload_punctual(decide):
    files = {ZOE["moodle"]: won(way="helped"), ZOE["moodle"] + "2": won(began="2027-01-16T10:00:00Z")}
    code, marks, summary = decide(files, book=MOODLE.replace(" - 3 hours late", ""))
    assert (code, marks[0], "may be that of an earlier upload" in summary) == (1, "", True)


def test_the_worksheet_does_not_date_a_file_that_was_mailed_after_an_upload(decide):
    files = {ZOE["moodle"]: won(way="helped"), "zoe.jsonl": won(began="2027-01-16T10:00:00Z")}
    assert decide(files, book=MOODLE.replace(" - 3 hours late", ""))[:2] == (0, ["2.7", "", ""])


def test_a_file_without_any_time_is_not_taken_as_punctual(decide):
    code, marks, summary = decide({"tom.jsonl": won(began="")}, book=ROSTER)
    assert (code, marks, "neither the platform nor the file gives a time" in summary) == (1, [], True)


def test_marks_that_a_smaller_run_overwrites_are_kept_as_a_copy(decide, capsys):
    decide({"zoe.jsonl": won(), "tom.jsonl": won()}, "csv")
    before = Path("out").read_bytes()
    Path("kim.jsonl").write_text(won(), encoding="utf-8")
    assert (
        run(["grade", "kim.jsonl", "--levels", "lab", "--roster", "roster", "--format", "csv", "-o", "out"])
        == 0
    )
    assert Path("replaced/out.1").read_bytes() == before


def test_summary_gives_the_moodle_upload_order(grade):
    book = MOODLE.replace("Submitted for grading - 3 hours late", "No submission")
    summary = grade({ZOE["moodle"]: won()}, "moodle", "--feedback", "fb", book=book)[2]
    assert "upload the marks first" in summary
    assert "no submission from zoe: download it again" in summary


def test_browser_progress_file_is_recognised(grade, tmp_path):
    assert (
        "zoe: unreadable: this is the browser's progress file" in grade({"zoe.json": save_backup(tmp_path)})[2]
    )
