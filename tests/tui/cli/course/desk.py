"""A lecturer's course folder, with two small homeworks and students' files for them."""

import csv
from contextlib import chdir, redirect_stderr, redirect_stdout
from datetime import UTC, datetime, timedelta
from functools import cache
from hashlib import sha256
from io import StringIO
from pathlib import Path
from typing import NamedTuple
from zipfile import ZipFile, ZipInfo

from levels.course.assignment import assigned_level
from levels.course.pack import open_pack
from levels.game.homework import deal_of
from tests.levels.course.grading.plays import play
from tui.cli.entry import run

KEY = b"one key for these tests"
PACKS = {
    "lab": 'id = "lab"\ntitle = "Lab"\norder = ["the-order"]\nalike = ["the-order"]\n',
    "lies": 'id = "lies"\ntitle = "Lies"\norder = ["count-the-notes"]\n',
}
"""Each is worth 10 points. Only `lies` has variants."""
STUDENTS = {
    "ada": "Ada Quill",
    "bob": "Bob Marsh",
    "cleo": "Cleo Fenn",
    "dan": "Dan Orrel",
    "eve": "Eve Stone",
    "fin": "Fin Hale",
}
TODAY = datetime.now(UTC).date()


def day(offset):
    return TODAY + timedelta(offset)


def account(student):
    return 41 + list(STUDENTS).index(student)


def canvas_name(student, late=False, number=900):
    first, last = STUDENTS[student].lower().split()
    return f"{last}{first}_{'LATE_' * late}{account(student)}_{number}_work.jsonl"


@cache
def _level(folder, student):
    pack = open_pack(folder)
    return assigned_level(pack, pack.ids[0], KEY, student)


class Said(NamedTuple):
    code: int
    out: str
    err: str


class Desk:
    """Both homeworks were due three days ago, and a late day costs a point."""

    def __init__(self, root, platform="other", students=("ada", "bob", "cleo")):
        self.root, self.platform, self.due = root, platform, dict.fromkeys(PACKS, -3)
        for id, text in PACKS.items():
            self.write(f"{id}/pack.toml", text)
        self.write("course.key", KEY.decode())
        self.write_settings()
        self.enrol(*students)

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text, encoding="utf-8")
        return name

    def read(self, name):
        return (self.root / name).read_text("utf-8-sig")

    def write_settings(self, penalty='"10%"'):
        due = "".join(f"{id} = {day(offset)}\n" for id, offset in self.due.items())
        head = f'time_zone = "UTC"\nplatform = "{self.platform}"\nlate_penalty = {penalty}\n'
        self.write("course.toml", f"{head}[due]\n{due}")

    def enrol(self, *students):
        self.students = list(students)
        self.write(
            "students.csv", "id,name,email\n" + "".join(f"{e},{STUDENTS[e]},{e}@x.org\n" for e in students)
        )

    def save_gradebook(self, week):
        head = "Student,ID,SIS User ID,SIS Login ID,Section,Lab (1),Lies (2)\n    Points Possible,,,,,10,10\n"
        names = {id: ", ".join(reversed(STUDENTS[id].split())) for id in self.students}
        rows = "".join(f'"{name}",{account(id)},,{id},A,,\n' for id, name in names.items())
        self.write(f"out/{week}/gradebook.csv", head + rows)

    def run(self, *arguments, code=None, folder="."):
        out, err = StringIO(), StringIO()
        with chdir(self.root / folder), redirect_stdout(out), redirect_stderr(err):
            said = Said(run(list(map(str, arguments))), out.getvalue(), err.getvalue())
        assert code in (None, said.code), said.out + said.err
        assert "something went wrong" not in said.err, said.err
        return said

    def assign(self, *weeks):
        for week in weeks or PACKS:
            self.run("assign", week, code=0)
            if self.platform == "canvas":
                self.save_gradebook(week)
        return self

    def work(self, week, student, way="won", played=-4):
        """A win is worth 10 points, or 8 with help. `played` is in days from today."""
        play_id = sha256(ascii((week, student, way, played)).encode()).hexdigest()[:32]
        header = {"pack": week, "deal": deal_of(week, student), "began": f"{day(played)}T10:00:00Z"}
        return play(_level(self.root / week, student), student, way, play=play_id, **header)

    def download(self, name, files):
        with ZipFile(self.root / name, "w") as archive:
            for file, text in files.items():
                archive.writestr(ZipInfo(file), text)
        return name

    def uploads(self, week, *students, name="submissions.zip"):
        return self.download(name, {canvas_name(each): self.work(week, each) for each in students})

    def totals(self, week="lab"):
        """The marks in marks.csv, by student."""
        rows = csv.DictReader(self.read(f"out/{week}/marks.csv").splitlines())
        if self.platform == "canvas":
            return {row["SIS Login ID"]: list(row.values())[-1] for row in rows if row["ID"]}
        return {row["student"]: row["total"] for row in rows if row["total"]}

    def decide(self, week, student, decision, value=""):
        """Fill in the student's open rows."""
        file, row = f"out/{week}/decisions.csv", f"\n{student},,,"
        assert row in self.read(file)
        self.write(file, self.read(file).replace(row, f"\n{student},{decision},{value},"))

    def add_decision(self, week, row):
        file = Path(f"out/{week}/decisions.csv")
        self.write(file, f"{self.read(file)}{row}\n")

    def files(self, pattern="**/*"):
        found = (each for each in sorted(self.root.glob(pattern)) if each.is_file())
        return {each.relative_to(self.root).as_posix(): each.read_bytes() for each in found}
