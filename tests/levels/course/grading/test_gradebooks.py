"""Gradebook exports, checked against the formats in each platform's documentation and source.

- Canvas reads the columns that name a student up to “Section”, then one for each assignment whose title ends in
  its number; every other cell would be a change (`lib/gradebook_importer.rb`).
- Moodle needs “Identifier”, “Grade” and “Last modified (grade)”
  (`mod/assign/feedback/offline/importgradeslib.php`).
"""

import csv
from io import StringIO
from pathlib import Path

import pytest

from levels.course.grading.marking.marks import Mark
from levels.course.grading.marking.results import Result
from levels.course.grading.platforms.ledger import Enrollment, Ledger
from levels.course.grading.platforms.uploads import CanvasUpload, moodle_upload
from levels.course.grading.reports.cells import cell, table
from levels.course.grading.reports.formats import formatted
from levels.course.roster import Roster, read_roster
from levels.format.io.errors import LevelErrors

GOLDEN = Path(__file__).parent / "golden"
TOTALS = {"ada": 16.5, "bob": 0}
TITLE = "Week 3: notes and votes"


def golden(name: str) -> str:
    return (GOLDEN / name).read_text(encoding="utf-8")


def canvas(totals, students: Roster, gradebook: Roster, title: str, column: str = "") -> str:
    return Ledger(CanvasUpload(gradebook, title, column), Enrollment(students, gradebook), totals, {}).render()


def moodle(totals, students: Roster, worksheet: Roster, column: str = "") -> str:
    return Ledger(moodle_upload(worksheet, column), Enrollment(students, worksheet), totals, {}).render()


def own_list(folder: Path) -> Roster:
    file = folder / "students.csv"
    file.write_text(
        "id,name,email\nada,Ada Lovelace,ada@example.org\nbob,Bob Kahn,Bob@Example.org\neve,Eve,\n",
        encoding="utf-8",
    )
    return read_roster(file)


def test_canvas_gets_the_students_and_one_column(tmp_path):
    gradebook = read_roster(GOLDEN / "canvas-gradebook.csv")
    assert canvas(TOTALS, gradebook, gradebook, TITLE) == golden("canvas-import.csv")
    assert canvas(TOTALS, own_list(tmp_path), gradebook, TITLE) == golden("canvas-import.csv")
    assert canvas(TOTALS, gradebook, gradebook, "Seven tents", "essay").splitlines()[0].endswith(",Essay (990)")


def test_canvas_may_give_the_names_in_two_columns(tmp_path):
    text = (
        golden("canvas-gradebook.csv")
        .replace("Student,ID", "LastName,FirstName,ID")
        .replace(",,,,,", ",,,,,,", 1)
    )
    text = text.replace("Points Possible,", "Points Possible,,").replace('"Lovelace, Ada"', "Lovelace,Ada")
    lines = [line for line in text.splitlines() if line.startswith(("LastName", "  ", "Lovelace"))]
    file = tmp_path / "gradebook.csv"
    file.write_text("\n".join(lines), encoding="utf-8")
    told = canvas(TOTALS, own_list(tmp_path), read_roster(file), TITLE)
    assert told.splitlines()[-1] == "Lovelace,Ada,4711,900,ada,CS 1,16.5"


def test_an_ambiguous_column_must_be_specified(tmp_path):
    gradebook = read_roster(GOLDEN / "canvas-gradebook.csv")
    with pytest.raises(LevelErrors, match=r"choose one of “Essay”, “Week 3: notes and votes” with --column"):
        canvas(TOTALS, gradebook, gradebook, "Seven tents")
    with pytest.raises(LevelErrors, match="there is no column “Week 4”: choose one of"):
        canvas(TOTALS, gradebook, gradebook, TITLE, "Week 4")
    shortened = tmp_path / "gradebook.csv"
    shortened.write_text(golden("canvas-gradebook.csv").replace("Section", "Group"), encoding="utf-8")
    for other in (own_list(tmp_path), read_roster(shortened)):
        with pytest.raises(LevelErrors, match="this is not a Canvas gradebook: export one"):
            canvas(TOTALS, own_list(tmp_path), other, TITLE)


def test_moodle_gets_its_own_worksheet_back_without_the_comments(tmp_path):
    worksheet = read_roster(GOLDEN / "moodle-worksheet.csv")
    assert moodle(TOTALS, own_list(tmp_path), worksheet) == golden("moodle-upload.csv")


def test_a_translated_worksheet_needs_at_most_the_column_name(tmp_path):
    text = (
        golden("moodle-worksheet.csv")
        .replace(",Grade,", ",Bewertung,")
        .replace("Last modified (grade)", "Geändert (Note)")
    )
    file = tmp_path / "blatt.csv"
    file.write_text(text, encoding="utf-8")
    told = moodle(TOTALS, own_list(tmp_path), read_roster(file)).splitlines()
    assert (told[0][-15:], told[1][-2:]) == ("Geändert (Note)", ",-")
    file.write_text(text.replace("Bewertung", "Puntos"), encoding="utf-8")
    with pytest.raises(LevelErrors, match=r"no column “Grade”: choose one of .*“Puntos”"):
        moodle(TOTALS, own_list(tmp_path), read_roster(file))
    assert ",16.5," in moodle(TOTALS, own_list(tmp_path), read_roster(file), "Puntos")


def test_the_moodle_gradebook_gets_email_and_mark(tmp_path):
    students = own_list(tmp_path)
    assert (
        moodle(TOTALS, students, students) == "Email address,Grade\nada@example.org,16.5\nbob@example.org,0\n"
    )
    (tmp_path / "ids.csv").write_text("id\nada\n", encoding="utf-8")
    ids = read_roster(tmp_path / "ids.csv")
    with pytest.raises(LevelErrors, match="nobody here has an e-mail address"):
        moodle(TOTALS, ids, ids)


@pytest.mark.parametrize("text", ["=1+1", "+49 30", "-2", "@SUM(A1)", " =1", "\t=1", "＝1"])
def test_text_is_never_treated_as_a_formula(text):
    ((found,),) = csv.reader(StringIO(table([[text]])))
    assert found == f"'{text}"


def test_numbers_stay_numbers():
    assert [cell(value) for value in (-2, 1.5, 3.0, True, None, "a-b", "")] == [
        "-2",
        "1.5",
        "3",
        "yes",
        "",
        "a-b",
        "",
    ]


def test_the_tidy_table_has_a_row_for_each_mark():
    mark = Mark(
        "ada", "Ada", "seven-tents", "ok", "fine", True, 3, 10, 14, seconds=90, help=0, same_as=("bob", "cleo")
    )
    (row,) = csv.DictReader(StringIO(formatted([Result([mark], 10)], "csv")))
    assert (row["solved"], row["points"], row["same_file_as"]) == ("yes", "10", "bob cleo")
    assert (row["minutes_as_reported"], row["help_as_reported"], row["began_as_reported"]) == ("1.5", "0", "")
