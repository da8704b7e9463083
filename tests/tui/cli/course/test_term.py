"""A generated term: after each step, every output is what a fresh folder gives for everything at once."""

import errno
import os
import shutil
from itertools import count
from multiprocessing import get_context
from random import Random
from threading import Event, Thread

import pytest

from levels.course.folder.course_file import read_course
from levels.course.folder.lock import locked
from tests.soak import soak
from tests.tui.cli.course.desk import PACKS, STUDENTS, Desk, canvas_name

pytestmark = pytest.mark.slow

STEPS = 14
OUTPUTS = (("--feedback", "feedback-{}"), ("--html", "report-{}.html"), ("--format", "csv", "-o", "{}.csv"))
needs_fork = pytest.mark.skipif(not hasattr(os, "fork"), reason="the killed process must inherit a patch")


def interrupted(desk, arguments, how, writes):
    """Run a command that is killed, or finds the disk full, once it has replaced `writes` files.

    Returns whether it got that far.
    """

    def command():
        done, replace = count(), os.replace

        def failing(*paths):
            if next(done) < writes:
                return replace(*paths)
            if how == "killed":
                os._exit(9)
            raise OSError(errno.ENOSPC, "No space left on device")

        os.replace = failing
        desk.run(*arguments)
        os._exit(9 if next(done) > writes else 0)

    process = get_context("fork").Process(target=command)
    process.start()
    process.join()
    assert process.exitcode in (0, 9)
    return process.exitcode == 9


def outputs(desk):
    patterns = ("out/*/marks.csv", "feedback-*/*.txt", "report-*.html", "l*.csv")
    return {name: text.decode() for pattern in patterns for name, text in desk.files(pattern).items()}


class Term:
    """Does what a lecturer does, in a random order, and notes what was handed to the course."""

    def __init__(self, root, random):
        self.random, self.desk = random, Desk(root, random.choice(["other", "canvas"]), list(STUDENTS)[:4])
        self.enrolled, self.assigned, self.given, self.asked = set(self.desk.students), [], [], set()
        self.log = []
        self.assign()

    def step(self):
        steps = [self.download] * 3 + [self.mail, self.decide] * 2
        self.random.choice([*steps, self.assign, self.edit_roster, self.edit_deadline, self.ask])()

    def command(self, name, *files, options=()):
        """From any folder. It may first be interrupted at a random point."""
        desk, random = self.desk, self.random
        arguments = (name, *(desk.root / each for each in files), *options)
        if hasattr(os, "fork") and random.random() < 0.3:
            self.log.append((how := random.choice(["killed", "full"]), writes := random.randrange(14)))
            interrupted(desk, arguments, how, writes)
        folder = random.choice([".", "lab", ".."] if files else [".", "lab"])
        said = desk.run(*arguments, folder=folder)
        self.log.append((arguments, folder, said.err))
        assert said.code < 2, self.log

    def assign(self):
        week = self.random.choice(list(PACKS))
        self.command("assign", week)
        self.assigned = sorted({*self.assigned, week})
        self.save_gradebooks()
        self.command("grade")

    def save_gradebooks(self):
        for week in self.assigned if self.desk.platform == "canvas" else ():
            self.desk.save_gradebook(week)

    def some_work(self, week, student):
        """Mostly the student's own, and sometimes a classmate's, a year old, or for the other week."""
        random = self.random
        author = random.choice(self.desk.students) if random.random() < 0.15 else student
        week = random.choice(self.assigned) if random.random() < 0.1 else week
        way = random.choice(["won", "won", "helped", "left"])
        return self.desk.work(week, author, way, random.choice([-5, -4, -4, -2, -1, -1, -365]))

    def download(self):
        random, week = self.random, self.random.choice(self.assigned)
        students = random.sample(self.desk.students, random.randint(2, len(self.desk.students)))
        files = {canvas_name(id, random.random() < 0.2): self.some_work(week, id) for id in students}
        self.grade(self.desk.download(f"download-{random.randrange(10**6)}.zip", files))

    def mail(self):
        if self.given and self.random.random() < 0.3:
            return self.grade(self.random.choice(self.given))
        student, week = self.random.choice(self.desk.students), self.random.choice(self.assigned)
        name = f"mail-{len(self.given)}/{student}.jsonl"
        return self.grade(self.desk.write(name, self.some_work(week, student)))

    def grade(self, file):
        self.given.append(file)
        self.command("grade", file)

    def graded_weeks(self):
        return [each for each in self.assigned if (self.desk.root / f"out/{each}/decisions.csv").exists()]

    def decide(self):
        desk, random = self.desk, self.random
        for week in self.graded_weeks():
            lines = desk.read(f"out/{week}/decisions.csv").splitlines()
            for at, line in enumerate(lines):
                if line.split(",")[1:3] == ["", ""] and random.random() < 0.7:
                    answers = ["late,0", "late,2"] if "case-late-" in line else ["accepted,", "confirmed,"]
                    lines[at] = line.replace(",,,", f",{random.choice(answers)},", 1)
            student, (word, value) = (
                random.choice(desk.students),
                random.choice([("extension", 1), ("mark", 5)]),
            )
            if not any(line.startswith(f"{student},{word}") for line in lines):
                lines.append(f"{student},{word},{value}")
            desk.write(f"out/{week}/decisions.csv", "\n".join(lines) + "\n")
        self.command("grade")

    def edit_roster(self):
        students = set(self.desk.students) ^ {self.random.choice(list(STUDENTS)[2:])}
        self.desk.enrol(*sorted(students))
        self.enrolled |= students
        self.save_gradebooks()
        self.command("grade")

    def edit_deadline(self):
        week, offset = self.random.choice(list(PACKS)), self.random.choice([None, -6, -3, 2])
        self.desk.due.pop(week, None)
        self.desk.due |= {} if offset is None else {week: offset}
        self.desk.write_settings()
        self.command("grade")

    def ask(self):
        for week in self.graded_weeks():
            self.asked.add((week, output := self.random.choice(OUTPUTS)))
            self.command("grade", options=(week, *_with_paths(output, week, self.desk)))

    def fresh(self, root):
        """The same settings, rosters, decisions and files, with one command for each of them."""
        old, new = self.desk, Desk(root, self.desk.platform, sorted(self.enrolled))
        new.due = old.due
        new.write_settings()
        new.assign(*self.assigned).enrol(*old.students)
        # A `mark` is for the work that was there when it was made, which this hidden file records.
        for pattern in ("gradebook.csv", "decisions.csv", ".decisions.csv.applied"):
            for name in old.files(f"out/*/{pattern}"):
                shutil.copy(old.root / name, root / name)
        if self.given:
            assert new.run("grade", *sorted({old.root / each for each in self.given})).code < 2
        for week, output in sorted(self.asked):
            assert new.run("grade", week, *_with_paths(output, week, new)).code < 2
        return new


def _with_paths(output, week, desk):
    return [desk.root / each.format(week) if "{}" in each else each for each in output]


@pytest.mark.parametrize("seed", [0, 1, *map(soak, range(2, 12))])
def test_every_output_is_a_function_of_the_folder(seed, tmp_path):
    term = Term(tmp_path / "course", Random(seed))
    for step in range(STEPS):
        term.step()
        assert outputs(term.desk) == outputs(term.fresh(tmp_path / f"fresh-{step}")), term.log
        assert term.desk.files("**/.*.tmp") == {}
    assert any(term.desk.totals(week) for week in term.graded_weeks())


@needs_fork
@pytest.mark.parametrize("how", ["killed", "full"])
def test_a_first_week_that_is_interrupted_at_any_write_loses_nothing_and_blocks_nothing(how, tmp_path):
    def week(desk, writes):
        (desk.root / "course.key").unlink()
        was_cut = interrupted(desk, ("assign", "lab"), how, writes)
        desk.assign("lab")
        files = dict.fromkeys(map(canvas_name, ("ada", "bob")), desk.work("lab", "ada"))
        grade = ("grade", desk.download("in.zip", files), "--feedback", "feedback-lab")
        was_cut |= interrupted(desk, grade, how, writes)
        desk.run(*grade, code=1)
        desk.decide("lab", "bob", "confirmed")
        was_cut |= interrupted(desk, ("grade",), how, writes)
        desk.add_decision("lab", "ada,late,1")
        desk.run("grade", code=0)
        assert (desk.totals(), desk.files("**/.*.tmp")) == ({"ada": "9", "bob": "0"}, {})
        return was_cut, outputs(desk)

    _, whole = week(Desk(tmp_path / "whole"), 999)
    for writes in count():
        was_cut, found = week(Desk(tmp_path / str(writes)), writes)
        assert found == whole
        if not was_cut:
            break
    assert writes > 15


def test_a_second_command_waits_for_the_first(desk):
    course, waits, order = read_course(desk.root), Event(), []

    def second():
        with locked(course, waits.set):
            order.append("second")

    with locked(course, pytest.fail):
        (thread := Thread(target=second)).start()
        assert waits.wait(60)
        order.append("first")
    thread.join()
    assert order == ["first", "second"]
