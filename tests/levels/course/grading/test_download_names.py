"""Identifies a submission's owner from Canvas, Moodle and manually chosen file names."""

from pathlib import Path

import pytest

from levels.course.grading.ownership.owners import owners_of
from levels.course.grading.platforms.downloads import parse_path
from levels.course.roster import Roster, read_roster

OWN = """\
id,name,email
ada,Ada Lovelace,ada@example.org
jvn,John von Neumann,john@example.org
dij,"Dijkstra, Edsger",edsger@example.org
strasse,Eva Straße-Müller,eva@example.org
s1234567,Grace Hopper,grace@example.org
"""

CANVAS = """\
Student,ID,SIS User ID,SIS Login ID,Section,Week 3 (991)
    Points Possible,,,,,6
"Lovelace, Ada",4711,900,ada,CS 1,
"Lovelace, Ada",4712,901,ada2,CS 1,
"""


def roster(folder: Path, text: str) -> Roster:
    file = folder / "students.csv"
    file.write_text(text, encoding="utf-8")
    return read_roster(file)


@pytest.mark.parametrize(
    ("file", "student", "late"),
    [
        ("sub.zip/lovelaceada_4711_98765_hand-in.jsonl", "ada", False),
        ("sub.zip/lovelaceada_LATE_4711_98765_hand-in.jsonl", "ada", True),
        ("sub.zip/vonneumannjohn_5_98765_my_hand_in-1.jsonl", "jvn", False),
        ("sub.zip/dijkstraedsger_5_98765_x.jsonl", "dij", False),
        ("sub.zip/straßemüllereva_5_98765_x.jsonl", "strasse", False),
        ("sub.zip/anon_x7Yz2_98765_x.jsonl", None, False),
        ("sub.zip/LATE_anon_x7Yz2_98765_x.jsonl", None, True),
        ("s.zip/Ada Lovelace_4711_assignsubmission_file_hand-in.jsonl", "ada", False),
        ("s.zip/John von Neumann_4711_assignsubmission_file_/plays/x.jsonl", "jvn", False),
        ("s.zip/Participant_4711_assignsubmission_file_/x.jsonl", None, False),
        ("s.zip/lovelaceada_LATE_4711_text.html", "ada", True),
        ("s.zip/lovelaceada_LATE_4711_9_work.zip/jvn.jsonl", "ada", True),
        ("s.zip/lovelaceada_4711_9_Grace Hopper_5_assignsubmission_x.jsonl", "ada", False),
        ("s.zip/von_neumann_john12_question_3_44_x.jsonl", "jvn", False),
        ("s.zip/Ada Lovelace_7_assignsubmission_file/Grace Hopper_5_assignsubmission_x.jsonl", "ada", False),
        ("s.zip/Lab_2_jvn_attempt_2027-01-09-08-00-00_x.jsonl", "jvn", False),
        ("s.zip/81-77 - Eva Straße-Müller - Jan 9, 2027 805 AM/x.jsonl", "strasse", False),
        ("s.zip/81-77 - Hopper, Grace- Jan 9, 2027 1105 PM - x.jsonl", "s1234567", False),
        ("week_3_2027_all/ada.jsonl", "ada", False),
        ("hand-ins/ada_3_2027_final.jsonl", "ada", False),
        ("hand-ins/ada-jvn.jsonl", None, False),
        ("hand-ins/ada.jsonl", "ada", False),
        ("hand-ins/ADA week 3.jsonl", "ada", False),
        ("hand-ins/week-3_ada.jsonl", "ada", False),
        ("hand-ins/grace@example.org.jsonl", "s1234567", False),
        ("hand-ins/S1234567-final.jsonl", "s1234567", False),
        ("hand-ins/Edsger Dijkstra/hand-in.jsonl", "dij", False),
        ("hand-ins/hand-in.jsonl", None, False),
    ],
)
def test_the_file_name_identifies_the_student(tmp_path, file, student, late):
    assert owners_of(file, roster(tmp_path, OWN)).ids == ((student,) if student else ())
    download = parse_path(file)
    assert (download is not None and download.late) == late


def test_the_canvas_id_distinguishes_students_with_the_same_name(tmp_path):
    gradebook = roster(tmp_path, CANVAS)
    owners = [owners_of(f"lovelaceada_{id}_5_x.jsonl", gradebook).ids for id in (4711, 4712)]
    assert owners == [("ada",), ("ada2",)]
    # Without the number nobody can tell.
    two = roster(tmp_path, "id,name\nada,Ada Lovelace\nada2,Ada Lovelace\n")
    assert owners_of("lovelaceada_4711_5_x.jsonl", two).ids == ()


def test_without_a_roster_the_platforms_name_is_used():
    assert owners_of("lovelaceada_4711_98765_x.jsonl", None).ids == ("lovelaceada",)
    assert owners_of("Ada Lovelace_7_assignsubmission_file_/x.jsonl", None).ids == ("Ada Lovelace",)
    assert owners_of("ada.jsonl", None).ids == ()
