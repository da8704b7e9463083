"""Reading rosters from spreadsheets, Canvas and Moodle, including common mistakes."""

import pickle
from io import BytesIO
from pathlib import Path

import pytest
from openpyxl import Workbook

from levels.course.roster import Roster, read_roster
from levels.format.io.errors import LevelErrors

CLASS = [
    ("id", "Last name", "First name", "E-Mail"),
    ("ada", "Lovelace", "Ada", "Ada.Lovelace@Uni.EDU"),
    ("zoë", "Müller-Çelik", "Zoë", "zoe@uni.edu"),
    ("0042", "O'Neil, Jr.", "Sean", "sean@uni.edu"),
]
WANTED = [
    ("ada", "Ada Lovelace", "ada.lovelace@uni.edu"),
    ("zoë", "Zoë Müller-Çelik", "zoe@uni.edu"),
    ("0042", "Sean O'Neil, Jr.", "sean@uni.edu"),
]

CANVAS = """\
Student,ID,SIS User ID,SIS Login ID,Section,Homework 3 (4711),Homework 4 (4712),Current Score,Final Score
,,,,,Manual Posting,,(read only),(read only)
    Points Possible,,,,,20,10,(read only),(read only)
"Lovelace, Ada",90001,S-1,ALovelace,Section 1,20,,100,66
"Müller, Zoë",90002,S-2,zmueller,Section 1,,9,90,30
"Müller, Zoë",90002,S-2,zmueller,Section 2,,9,90,30
"Student, Test",90099,,8ff1bc6d,Section 1,,,,
"""

WORKSHEET = """\
Identifier,Full name,Email address,Status,Grade,Maximum Grade,Grade can be changed,Feedback comments
Participant 501,Ada Lovelace,Ada@uni.edu,Submitted for grading - ,,20.00,Yes,
Participant 502,Zoë Müller,zoe@uni.edu,No submission,,20.00,Yes,
"""  # fmt: skip

PARTICIPANTS = """\
Vorname,Nachname,ID-Nummer,E-Mail-Adresse,Gruppen
Ada,Lovelace,1815,ada@uni.edu,"A, B"
Zoë,Müller,,zoe@uni.edu,
"""


def _csv(separator: str = ",") -> str:
    return "".join(
        separator.join(f'"{cell}"' if separator in cell else cell for cell in row) + "\n" for row in CLASS
    )


def _read(folder: Path, content: str | bytes, name: str = "students.csv") -> Roster:
    file = folder / name
    file.write_bytes(content.encode() if isinstance(content, str) else content)
    return read_roster(file)


def _told(roster: Roster) -> list[tuple[str, str, str]]:
    return [(student.id, student.name, student.email) for student in roster.students]


@pytest.mark.parametrize(
    "content",
    [
        _csv(),
        _csv(";"),
        _csv("\t"),
        _csv(";").replace("\n", "\r\n") + "\r\n",
        "\ufeff" + _csv(";"),
        _csv("\t").encode("utf-16"),
        _csv("\t").encode("utf-16-le"),
        _csv(";").encode("cp1252"),
        "sep=|\n" + _csv("|"),
        "Introduction to Distributed Systems;;;\n\n;;;\n" + _csv(";"),
        "\n".join(";" + line for line in _csv(";").splitlines()),
        _csv(";") + ";;;\nprinted on Monday;;;\n",
        _csv(";").replace("\nada", "\n(text);;;\nada") + "Total;3;;\n```\n",
        _csv() + _csv(),
        _csv().replace("0042", '="0042"'),
        _csv().replace("E-Mail", " EMAIL ").replace("First name", "FIRST NAME").replace("id,", "Username,"),
    ],
)
def test_every_way_to_save_a_table_gives_the_same_students(tmp_path, content):
    assert _told(_read(tmp_path, content)) == WANTED


@pytest.mark.parametrize("sheets", [1, 2])
def test_an_excel_file_is_read_from_the_sheet_that_has_the_students(tmp_path, sheets):
    book = Workbook()
    book.active.append(["Notes of the tutor"])
    sheet = book.create_sheet("Class") if sheets == 2 else book.active
    sheet.append([])
    for row in CLASS:
        sheet.append(row)
    sheet.append([1815.0, "Boole", "George", None])
    sheet.append([77, "Noether", "Emmy", None])
    sheet.cell(sheet.max_row, 1).number_format = "00000"
    saved = BytesIO()
    book.save(saved)
    roster = _read(tmp_path, saved.getvalue(), "students.xlsx")
    assert _told(roster) == [*WANTED, ("1815", "George Boole", ""), ("00077", "Emmy Noether", "")]


def test_canvas_export(tmp_path):
    roster = _read(tmp_path, CANVAS)
    assert roster.kind == "canvas"
    assert _told(roster) == [("ALovelace", "Ada Lovelace", ""), ("zmueller", "Zoë Müller", "")]
    assert [row.line for row in roster.above] == [2, 3]
    assert roster.header.cells[5] == "Homework 3 (4711)"
    assert roster.students[1].row.cells[:2] == ("Müller, Zoë", "90002")
    assert roster.notes == (
        "skipped Canvas's test student",
        "zmueller is listed twice, in lines 5 and 6, and counts once",
    )
    for said in ("alovelace", "90001", "s-1", "Lovelace, Ada", "ada lovelace"):
        assert roster.find(said) is roster.students[0]
    assert roster.find("Zoe Muller") is roster.students[1]
    assert roster.find("nobody") is None


def test_canvas_with_other_columns_first_and_a_total(tmp_path):
    rows = [line.partition(",Section")[0] for line in CANVAS.replace(", ", "+").splitlines()]
    moved = [",".join([*(*row.split(","), "")[1:5], "Section 1", row.split(",")[0]]) for row in rows]
    moved[0] = "ID,SIS User ID,SIS Login ID,Section,x,Student"
    text = "\n".join([*moved, ",,,,,Total"]).replace('"Lovelace+Ada"', '"Lovelace, Ada"')
    roster = _read(tmp_path, text)
    assert roster.kind == "canvas"
    assert roster.students[0].ids == ("ALovelace", "S-1", "90001")


def test_moodle_grading_worksheet(tmp_path):
    roster = _read(tmp_path, WORKSHEET)
    assert roster.kind == "moodle"
    assert _told(roster) == [
        ("ada@uni.edu", "Ada Lovelace", "ada@uni.edu"),
        ("zoe@uni.edu", "Zoë Müller", "zoe@uni.edu"),
    ]
    assert roster.find("502") is roster.find("Participant 502") is roster.students[1]


def test_german_moodle_participant_list(tmp_path):
    roster = _read(tmp_path, PARTICIPANTS)
    assert _told(roster) == [
        ("ada@uni.edu", "Ada Lovelace", "ada@uni.edu"),
        ("zoe@uni.edu", "Zoë Müller", "zoe@uni.edu"),
    ]
    assert roster.find("1815") is roster.students[0]


def test_bare_ids_need_no_header_and_bare_names_serve_as_ids(tmp_path):
    assert [student.id for student in _read(tmp_path, "ada\nzoe\n\n").students] == ["ada", "zoe"]
    assert _told(_read(tmp_path, 'Name\n"Lovelace, Ada"\nZoë Müller\n')) == [
        ("Ada Lovelace", "Ada Lovelace", ""),
        ("Zoë Müller", "Zoë Müller", ""),
    ]


@pytest.mark.parametrize(
    ("content", "warning"),
    [
        ("Studierende\nada\nzoe\n", "line 1, “Studierende”, counts as a student. If it is a header"),
        ("Uni ID\ns123\ns456\n", "line 1, “Uni ID”, counts as a student"),
        ("Class of 2027\n1815\n1906\n", "line 1, “Class of 2027”, counts as a student"),
        ("Contact\nada@uni.edu\n", "line 1, “Contact”, counts as a student"),
        ("sid\nada\nzoe\n", "line 1, “sid”, is read as the header"),
        ("ada\nuser\nzoe\n", "line 2, “user”, is read as the header"),
        ("id\nsid\nada\n", ""),
        ("s123\nab7\n", ""),
        ("ada@uni.edu\nzoe@uni.edu\n", ""),
        ("Week 3\nid,name\nada,Ada\n", ""),
    ],
)
def test_a_single_column_gets_a_warning_if_its_header_is_in_doubt(tmp_path, content, warning):
    notes = _read(tmp_path, content).notes
    assert [note.startswith(f"warning: {warning}") for note in notes] == [True] * bool(warning)


def test_students_with_the_same_name_are_distinguished(tmp_path):
    roster = _read(tmp_path, "id,name\na1,Ada Lovelace\na2,Ada Lovelace\n")
    assert roster.find("Ada Lovelace") is None
    assert roster.find("A2") is roster.students[1]


@pytest.mark.parametrize(
    ("content", "said"),
    [
        ("", "there are no students in this list"),
        ("id,name\n", "there are no students in this list"),
        ("colour,taste\nred,sweet\n", "no column is called “id”, “email” or “name”"),
        ("id,name\nada,Ada\n,Zoë\n", ":3:1: Zoë has no id: fill in “id”"),
        ("id,name\nx,Ada\nx,Zoë\n", ":3:1: Zoë has the same id as Ada in line 2: “x”"),
        ("matrikelnummer;name\n1,23457E+11;Ada\n", ":2:1: a spreadsheet has shortened the number 1,23457E+11"),
        (b"\xd0\xcf\x11\xe0" + bytes(600), "this is an old Excel file (.xls): save it as .xlsx"),
        (b"PK\3\4" + bytes(100), "this Excel file is damaged: save it again"),
        ("id,name\nada,A\0da\n", "line 2 has a control character"),
        (bytes(range(99)), "this is neither a CSV file nor an Excel file (.xlsx)"),
    ],
)  # fmt: skip
def test_an_invalid_roster_is_refused_with_a_suggested_fix(tmp_path, content, said):
    with pytest.raises(LevelErrors) as refused:
        _read(tmp_path, content)
    assert said in str(refused.value)


@pytest.mark.parametrize(
    ("content", "text"),
    [
        ("OrgDefinedId,Username,Last Name,First Name\n#0031,#sn,Nair,Suma\n", "sn"),
        ("OrgDefinedId,Username,Last Name,First Name\n#0031,#sn,Nair,Suma\n", "#sn"),
        ("OrgDefinedId,Username,Last Name,First Name\n#0031,#sn,Nair,Suma\n", "31"),
        ("First Name,Last Name,SID,Email\nSuma,Nair,B12,sn@uni.edu\nTotal,1,,\n", "b12"),
        ("Matrikelnummer;Name;Vorname\n31;Nair;Suma\n", "0031"),
        ("Номер,Имя,Почта,Изменено (ответ),Изменено (оценка)\nУчастник 8,Suma Nair,sn@uni.edu,-,-\n", "8"),
    ],
)
def test_other_platforms_and_languages(tmp_path, content, text):
    roster = _read(tmp_path, content)
    assert [student.name for student in roster.students] == ["Suma Nair"]
    assert roster.find(text) is roster.students[0]


def test_an_exact_id_beats_one_without_leading_zeros(tmp_path):
    roster = _read(tmp_path, "id\n07\n7\n")
    assert [roster.find(text) for text in ("07", "7", "007")] == [*roster.students, None]


def test_a_roster_can_be_sent_to_a_worker_after_a_lookup(tmp_path):
    roster = _read(tmp_path, CANVAS)
    assert roster.find("S-1") == pickle.loads(pickle.dumps(roster)).find("S-1") == roster.students[0]


@pytest.mark.parametrize(
    ("cell", "name"),
    [
        ("Rufus Okonkwo, Jr.", "Rufus Okonkwo, Jr."),
        ("Okonkwo, Rufus, III", "Rufus Okonkwo, III"),
        ("Okonkwo, Sr., Rufus", "Rufus Okonkwo, Sr."),
        ("Okonkwo Jr., Rufus", "Rufus Okonkwo Jr."),
        ("Ada King, Ph.D.", "Ada King, Ph.D."),
        ("Rahman, Md", "Md Rahman"),
        ("علی\u200cرضا کریمی", "علی\u200cرضا کریمی"),
        ("Ada\u200c King", "Ada King"),
    ],
)
def test_a_name_keeps_its_suffix_and_its_spelling(tmp_path, cell, name):
    roster = _read(tmp_path, f'id,name\nx,"{cell}"\n')
    assert roster.students[0].name == name
    assert roster.find(name.replace("\u200c", "")) is roster.students[0]


def test_an_id_that_an_earlier_release_made_from_a_name_still_finds_the_student(tmp_path):
    roster = _read(tmp_path, 'name\n"Rufus Okonkwo, Jr."\nعلی\u200cرضا\n')
    assert [roster.find(id) for id in ("Jr. Rufus Okonkwo", "علیرضا")] == list(roster.students)
