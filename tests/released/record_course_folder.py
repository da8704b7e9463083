"""Records a whole course folder, made by the guide's commands. `record.py` calls it."""

import shutil
from datetime import UTC, datetime, timedelta
from functools import partial
from zipfile import ZipFile

from levels.course.pack import open_pack
from levels.game.opening import open_session
from levels.store.home import Home
from tests.released.record import ROSTER, play_homework, run_command

COURSE = """\
time_zone = "Europe/Berlin"
late_penalty = "10%"
platform = "{platform}"
page = "https://example.org/game/"

[due]
week-01 = {in_a_week}
liars = {two_days_ago}
"""
LIARS = 'id = "liars"\ntitle = "Liars"\norder = ["seven-tents", "the-fourth-general"]\n'
CANVAS = {
    "ada": ("Lovelace, Ada", 41),
    "bob": ("Kahn, Bob", 42),
    "cleo": ("Özdemir, Cleo", 43),
    "dan": ("Ngata, Dan", 44),
    "fin": ("Lee, Fin", 45),
}
GRADEBOOK = (
    "Student,ID,SIS User ID,SIS Login ID,Section,Week 1 (991),Liars (992)\n    Points Possible,,,,,100,20\n"
    + "".join(f'"{name}",{number},,{id},A,,\n' for id, (name, number) in CANVAS.items())
)


def download(out, scratch, week, homework):
    """Canvas's zip file. Bob uploads Ada's file, Dan wins only first stages and is late, and Fin is absent."""
    with ZipFile(out / f"{week}.zip", "w") as archive:
        for student in ("ada", "bob", "cleo", "dan"):
            file = scratch / f"{week}-{'ada' if student == 'bob' else student}.jsonl"
            if student != "bob":
                pack, home = open_pack(out / homework.format(student)), Home(scratch / student)
                home.pack, home.student = pack.id, student
                for level in pack.levels:
                    play_homework(open_session(level, student=student, home=home), student)
                export = ("export", homework.format(student), "--student", student, "-o", str(file))
                run_command(scratch, *export, cwd=out, home=student)
            name, number = CANVAS[student]
            late = "LATE_" * (student == "dan" and week == "liars")
            archive.write(file, f"{name.lower().replace(', ', '')}_{late}{number}_9{number}_{week}.jsonl")


def decide(file, decisions, more=""):
    """`decisions` has a word for the open rows of each student."""
    text = file.read_text(encoding="utf-8-sig")
    for student, word in decisions.items():
        assert f"\n{student},," in text, student
        text = text.replace(f"\n{student},,", f"\n{student},{word},")
    file.write_text(text + more, encoding="utf-8-sig")


def record_course_folder(out, scratch):
    """Two weeks for Canvas, with decisions, oral results, feedback and a report.

    Beside the folder are the same marks as plain tables, as `platform = "other"` writes them.
    """
    run, today = partial(run_command, scratch, cwd=out), datetime.now(UTC).date()
    dates = {"in_a_week": today + timedelta(7), "two_days_ago": today - timedelta(2)}
    (out / "liars").mkdir(parents=True)
    (out / "liars/pack.toml").write_text(LIARS, encoding="utf-8")
    (out / "course.toml").write_text(COURSE.format(platform="canvas", **dates), encoding="utf-8")
    (out / "students.csv").write_text(ROSTER, encoding="utf-8")
    for week, homework in (("week-01", "handout/week-01.pack"), ("liars", "{}.assignment")):
        run("assign", week)
        (out / "out" / week / "gradebook.csv").write_text(GRADEBOOK, encoding="utf-8")
        download(out, scratch, week, f"out/{week}/{homework}")
        run("grade", f"{week}.zip")

    decide(out / "out/liars/decisions.csv", {"bob": "confirmed"}, "dan,extension,1\nfin,mark,12.5\n")
    run("grade", "liars.zip", "--feedback", "out/liars/feedback")
    decisions = out / "out/week-01/decisions.csv"
    decide(decisions, {"ada": "accepted", "bob": "confirmed", "cleo": "accepted"})
    run("oral", "week-01.zip")
    decide(decisions, {"ada": "passed", "cleo": "failed"}, "dan,late,2\n")
    run("grade", "week-01.zip", "--feedback", "feedback", "--html", "report.html")
    for week in ("week-01", "liars"):
        run("grade", f"{week}.zip", "--format", "csv", "-o", str(scratch / f"{week}.csv"))
        shutil.copy(scratch / f"{week}.csv", out.with_name(f"{out.name}-{week}.csv"))
    for file in (*out.rglob("*.applied"), *out.rglob("mail-merge.csv")):
        # These have absolute paths.
        file.write_bytes(file.read_bytes().replace(bytes(out), b"/course"))
