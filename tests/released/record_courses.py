"""Records a course made by each release, and its submissions from that release and every later one.

Run `python -m tests.released.record_courses`. It takes the releases from the Git history, and rewrites
`courses.tar.xz`. `test_courses.py` grades the result.
"""

import json
import os
import random
import shutil
import subprocess
import sys
import tarfile
from contextlib import chdir
from functools import partial
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory
from zipfile import ZipFile

ARCHIVE = Path(__file__).with_name("courses.tar.xz")
RELEASES = (
    "d6e8fee8",
    "7db26e8c",
    "e05eec07",
    "1912e0c9",
    "40c156d8",
    "7be87469",
    "825033cb",
    "3db329c9",
    "fff95b30",
    "73296f3e",
    "034dd25c",
    "d45f59c67",
)
CAMPAIGN = ("three-tents", "the-fourth-general", "seven-tents", "retreat-to-be-safe", "seal-and-wax")
COURSE = ["--roster", "students.csv", "--key-file", "course.key"]
TIMERS = """\
format = 1
id = "{id}"
title = "Charged twice"
source = "Week 9"
idea = "Timers lie."
theorem = "None."
text = {{ before = "Break it.", won = "Broken." }}
scenario = {{ protocol = "remote-call", style = "at-least-once", tries = {tries} }}
player = {{ role = "scheduler" }}
goal = {{ break = "exactly-once" }}
"""
STEPS = "[reference]\nsteps = [{ deliver = 1 }, { timeout = 0 }, { deliver = 2 }]\n"
ROSTER = "id,email\nada,ada@example.org\nbob,bob@example.org\n"
HOMEWORK = {"ada": "out/ada.assignment", "bob": "week.pack"}
RULES_OF_PICKS = {"7db26e8c": 3, "e05eec07": 4}
"""The version of the rules that a reference of picks has, by the release that wrote it."""


def make_course(strategikon, rng):
    """In the current folder: two campaign levels, and a level with timers for each form of reference."""
    Path("week").mkdir()
    Path("students.csv").write_text(ROSTER, encoding="utf-8")
    for id, reference in (("steps", STEPS), ("picks", "")):
        text = TIMERS.format(id=id, tries=2 if reference else rng.choice((2, 3))) + reference
        Path(f"week/{id}.toml").write_text(text, encoding="utf-8")
    strategikon("check", "--fix", "week/picks.toml")
    order = json.dumps([*rng.sample(CAMPAIGN, 2), "steps", "picks"])
    head = f'format = 1\nid = "week"\ntitle = "Week"\norder = {order}\n[points]\nsolved = 4\nper_star = 2\n'
    Path("week/pack.toml").write_text(head, encoding="utf-8")
    Path("course.key").write_text(rng.randbytes(32).hex(), encoding="utf-8")
    strategikon("pack", "week")
    strategikon("assign", "week.pack", *COURSE, "-o", "out")


def check_out(release, tree):
    command = ["git", "archive", "--format=zip", release, "engine", "levels", "tui", "strategikon"]
    archive = subprocess.run(command, cwd=Path(__file__).parents[2], capture_output=True, check=True)
    with ZipFile(BytesIO(archive.stdout)) as files:
        files.extractall(tree)


def python(tree, *arguments):
    """Run Python with the code of a release."""
    env = os.environ | {"PYTHONPATH": str(tree), "STRATEGIKON_HOME": str(tree / "home")}
    subprocess.run([sys.executable, "-P", "-Wignore", *arguments], env=env, check=True)


def record(scratch, courses):
    for number, release in enumerate(RELEASES, 1):
        check_out(release, tree := scratch / release)
        strategikon = partial(python, tree, "-m", "strategikon")
        (courses / release).mkdir(parents=True)
        with chdir(courses / release):
            make_course(strategikon, random.Random(release))
            # The other files may have absolute paths.
            for path in set(Path("out").iterdir()) - {Path(HOMEWORK["ada"])}:
                shutil.rmtree(path) if path.is_dir() else path.unlink()
            if release in RULES_OF_PICKS:
                Path("picks.toml").write_text(TIMERS.format(id="picks", tries=3), encoding="utf-8")
                strategikon("check", "--fix", "picks.toml")
        jobs = [
            (student, str(courses / maker / file), str(courses / maker / release / student))
            for maker in RELEASES[:number]
            for student, file in HOMEWORK.items()
        ]
        python(tree, Path(__file__).with_name("course_student.py"), json.dumps(jobs))


if __name__ == "__main__":
    with TemporaryDirectory() as temporary:
        record(Path(temporary), Path(temporary, "courses"))
        with tarfile.open(ARCHIVE, "w:xz") as archive:
            archive.add(Path(temporary, "courses"), ".")
