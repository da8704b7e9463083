"""Over generated classes: a mark reaches its owner's cell or is reported, and no other cell changes.

The generator knows who is who. Names and numbers are drawn from small pools, so they collide often.
"""

import csv
import re
from dataclasses import dataclass
from io import StringIO

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from levels.course.grading.ownership.owners import owners_of
from levels.course.grading.platforms.ledger import Enrollment, Ledger
from levels.course.grading.platforms.uploads import CanvasUpload, WorksheetUpload
from levels.course.roster import read_roster
from tests.soak import scaled

NAMES = [("Zoë", "Peña"), ("Zoe", "Pena"), ("Tom", "D'Arcy"), ("Wei", "Li"), ("Li", "Wei"), ("Sum", "van Dam")]
CANVAS = ["Student", "ID", "SIS User ID", "SIS Login ID", "Section", "Lab (1)"]
MOODLE = [
    *("Identifier", "Full name", "ID number", "Username", "Status", "Grade", "Maximum grade"),
    *("Grade can be changed", "Last modified (submission)", "Last modified (grade)"),
]
MARK = 5
"""The index of the marks' column in both."""


@dataclass
class Person:
    account: int
    number: int
    first: str
    last: str
    in_roster: bool
    in_gradebook: bool
    locked: bool
    old: str
    points: float | None

    def row(self, platform: str) -> list[str]:
        ids = [f"{self.number:04}", f"user{self.account}"]
        if platform == "canvas":
            return [
                f"{self.last}, {self.first}",
                str(self.account),
                *ids,
                "A",
                "EX" if self.locked else self.old,
            ]
        grade = [self.old, "10,00", "No" if self.locked else "Yes", "-", "-"]
        return [f"Participant {self.account}", f"{self.first} {self.last}", *ids, "Draft  -\nGraded", *grade]

    def file(self, platform: str) -> str:
        if platform == "canvas":
            return re.sub(r"\W", "", self.last + self.first).lower() + f"_{self.account}_99_lab.jsonl"
        return f"{self.first} {self.last}_{self.account}_assignsubmission_file/lab.jsonl".replace("'", "")


@st.composite
def classes(draw):
    numbers = draw(st.permutations(range(1, draw(st.integers(2, 8)))))
    listed = st.sampled_from([(True, True), (True, True), (True, False), (False, True)])
    return [
        Person(
            account,
            number,
            *draw(st.sampled_from(NAMES)),
            *((True, True) if account == 1 else draw(listed)),
            draw(st.sampled_from([False, False, True])),
            draw(st.sampled_from(["", "3.00", "-2.00", "7,50"])),
            draw(st.sampled_from([None, 0, 3, 7.5, 10, 12])),
        )
        for account, number in enumerate(numbers, 1)
    ]


def saved(file, rows):
    with open(file, "w", encoding="utf-8", newline="") as stream:
        csv.writer(stream).writerows(rows)
    return read_roster(file)


@pytest.mark.parametrize("platform", ["canvas", "moodle"])
@settings(max_examples=scaled(150), derandomize=True, deadline=None)
@given(people=classes(), by_login=st.booleans(), typed=st.booleans())
def test_every_mark_is_accounted_for(tmp_path_factory, platform, people, by_login, typed):
    file = tmp_path_factory.getbasetemp() / "generated-class.csv"
    ids = {each.account: f"user{each.account}" if by_login else str(each.number) for each in people}
    header = ("login" if by_login else "student number") if typed else "id"
    own = [(ids[each.account], each.first, each.last) for each in people if each.in_roster]
    roster = saved(file, [(header, "first name", "last name"), *own])
    enrolled = [each for each in people if each.in_gradebook]
    above = [CANVAS, ["Points Possible", "", "", "", "", "10"]] if platform == "canvas" else [MOODLE]
    expected = [*above, *(each.row(platform) for each in enrolled)]
    book = saved(file, expected)
    enrollment = Enrollment(roster, book)

    totals, accounts, credited = {}, {}, {}
    for person in (each for each in people if each.points is not None):
        owners = owners_of(person.file(platform), enrollment.roster)
        assert len(owners.ids) == 1 or owners.doubt
        if person.in_roster and person.in_gradebook:
            assert owners.ids == (ids[person.account],)
        for id in owners.ids:
            totals[id], credited[person.account] = person.points, id
            accounts.setdefault(id, set()).add(owners.account)
    upload = CanvasUpload(book, "Lab", "") if platform == "canvas" else WorksheetUpload(book, "")
    ledger = Ledger(upload, enrollment, totals, accounts)

    placed, imported = [], list(above)
    for person, row in zip(enrolled, expected[len(above) :], strict=True):
        if person.points is None or person.locked or not person.in_roster:
            continue
        id = ids[person.account]
        # A Moodle namesake who is missing from one of the lists makes the owner uncertain.
        if platform == "canvas" or (person.points <= 10 and list(credited.values()).count(id) == 1):
            row[MARK] = str(person.points)
            placed.append(id)
            imported.append(row)
    assert list(csv.reader(StringIO(ledger.render()))) == imported
    assert sorted(entry.student for entry in ledger.entries if entry.row) == sorted(placed)
    assert {entry.student for entry in ledger.entries if entry.reason} == totals.keys() - set(placed)
