"""`grade` stores each submission under its week, and derives the marks from all that is stored."""

import json
import pickle
import shutil
from pathlib import Path

import pytest

from levels.course.folder.stored_submissions import StoredSubmissions
from levels.course.grading.ownership.submissions import Submission
from tests.tui.cli.course.desk import Desk, canvas_name, day

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("platform", ["other", "canvas"])
def test_one_mailed_file_joins_the_marks_of_the_class(tmp_path, platform):
    desk = Desk(tmp_path, platform).assign("lab")
    desk.run("grade", desk.uploads("lab", "ada"), code=0)
    (tmp_path / "submissions.zip").unlink()
    desk.run("grade", desk.write("cleo.jsonl", desk.work("lab", "cleo", played=-1)), code=0)
    # An import file has no row for Bob.
    assert desk.totals() == {"ada": "10", "cleo": "8"}


def test_a_file_is_stored_unchanged_and_once_and_counts_until_it_is_deleted(desk, replayed):
    files = {canvas_name("ada"): desk.work("lab", "ada"), canvas_name("bob"): "%PDF-1.4 my essay"}
    desk.run("grade", desk.download("submissions.zip", files), code=1)
    said = desk.run("grade", desk.download("submissions (1).zip", files))
    assert ("stored 0 new files, and had 2 already" in said.err, len(replayed)) == (True, 2)
    stored = desk.files("out/lab/submissions/[!.]*")
    assert sorted(stored.values()) == sorted(each.encode() for each in files.values())
    for name in stored:
        (desk.root / name).unlink()
    assert "ada from 10 to no mark" in desk.run("grade", code=0).err
    assert (desk.totals(), desk.files("out/lab/submissions/**/*"), desk.files("out/lab/.cache/*")) == (
        {},
        {},
        {},
    )


def test_a_changed_file_is_noticed_in_a_linked_folder(desk):
    (desk.root / "elsewhere").mkdir()
    (desk.root / "out/lab/submissions").symlink_to(desk.root / "elsewhere")
    desk.run("grade", desk.uploads("lab", "ada"), code=0)
    (stored,) = desk.root.glob("elsewhere/*.jsonl")
    stored.write_text(desk.work("lab", "ada", "helped"), encoding="utf-8")
    desk.run("grade")
    assert desk.totals() == {"ada": "8"}


def test_an_empty_file_is_not_hidden_by_a_classmates_file_of_the_same_name(tmp_path):
    stored = StoredSubmissions(tmp_path)
    for name, raw, problem in (("ada", b"work", ""), ("bob", b"", "it is damaged")):
        stored.add(Submission(f"{name}/lab.jsonl", raw, problem=problem, submitters=((("name", name),),)))
    assert len(list(stored)) == 2


def test_a_wrong_file_stops_needing_review_once_the_right_one_is_there(desk):
    wrong = desk.download("first.zip", {canvas_name("ada"): "", canvas_name("bob"): desk.work("lab", "bob")})
    desk.run("grade", wrong, code=1)
    desk.run("grade", desk.write("ada.jsonl", desk.work("lab", "ada")), code=0)


def test_files_that_the_lecturer_has_put_into_the_folder_count(desk):
    desk.write("out/lab/submissions/Bob Marsh/work.jsonl", desk.work("lab", "bob"))
    desk.run("grade", "out/lab/submissions", code=0)
    assert (desk.totals(), len(desk.files("out/lab/submissions/**/*"))) == ({"bob": "10"}, 1)


def test_a_students_file_name_cannot_leave_the_folder(desk):
    names = ("../../../ada.jsonl", "ada/" + "𝔞" * 190, "ada/CON", "ada/course.toml", "/ada/a:b?.jsonl")
    desk.run("grade", desk.download("in.zip", dict.fromkeys(names, desk.work("lab", "ada"))), code=0)
    assert all(len(Path(each).name.encode()) < 130 for each in desk.files("out/lab/submissions/[!.]*"))
    assert (desk.totals(), list(desk.root.parent.rglob("ada.jsonl"))) == ({"ada": "10"}, [])


def test_gradescopes_submitters_and_times_are_remembered(desk):
    metadata = f"submission_4:\n  :submitters:\n  - :email: bob@x.org\n  :created_at: {day(-3)} 12:00:00 Z"
    files = {
        "submission_4/x": desk.work("lab", "bob", played=-1),
        "submission_metadata.yml": metadata,
    }
    desk.run("grade", desk.download("export.zip", files), code=0)
    (desk.root / "out/lab/marks.csv").unlink()
    desk.run("grade", code=0)
    assert (desk.totals(), "Gradescope's export" in desk.read("out/lab/marks.csv")) == ({"bob": "10"}, True)


def test_a_copy_is_found_in_a_later_download_and_stays_found(canvas):
    canvas.run("grade", canvas.uploads("lab", "ada"), code=0)
    copy = canvas.download("later.zip", {canvas_name("bob"): canvas.work("lab", "ada")})
    assert "Changed since the last run: ada from 10 to withheld" in canvas.run("grade", copy, code=1).err
    canvas.decide("lab", "bob", "confirmed")
    canvas.run("grade", code=0)
    assert canvas.totals() == {"ada": "10", "bob": "0"}
    canvas.run("grade", canvas.write("bob.jsonl", canvas.work("lab", "bob", played=-2)), code=0)
    assert canvas.totals() == {"ada": "10", "bob": "9"}


def test_a_download_with_two_weeks_grades_both(canvas):
    """Cleo has uploaded last week's late work to this week's assignment, where Canvas calls it punctual."""
    canvas.assign("lies")
    files = {canvas_name(id): canvas.work("lies", id) for id in ("ada", "bob")}
    files[canvas_name("cleo")] = canvas.work("lab", "cleo", played=-1)
    canvas.run("grade", canvas.download("lies.zip", files), code=0)
    assert (canvas.totals("lies"), canvas.totals("lab")) == ({"ada": "10", "bob": "10"}, {"cleo": "8"})


def test_in_an_evenly_mixed_download_no_file_is_taken_as_punctual(canvas):
    canvas.assign("lies")
    files = {
        canvas_name("ada", True): canvas.work("lies", "ada"),
        canvas_name("bob"): canvas.work("lab", "bob", played=-1),
    }
    canvas.run("grade", canvas.download("late.zip", files), code=1)
    assert (canvas.totals("lies"), canvas.totals("lab")) == ({}, {"bob": "8"})


def test_a_download_of_another_homework_or_class_is_not_stored(desk):
    said = desk.run("grade", desk.uploads("lies", "ada", "bob"), "--levels", "out/lab/lab.pack", code=2)
    assert "the submissions are for lies" in said.err
    others = desk.download("other.zip", {f"s{at}.jsonl": desk.work("lab", f"s{at}") for at in range(5)})
    assert "nothing was stored" in desk.run("grade", others, code=2).err
    assert desk.files("out/*/submissions/*") == {}


def test_a_dry_run_stores_nothing_and_ignores_what_is_stored(desk):
    desk.run("grade", desk.uploads("lab", "ada", "bob"), code=0)
    desk.write("lab-ada.jsonl", desk.work("lab", "ada", "helped", played=-2))
    before = desk.files()
    said = desk.run("grade", "lab-ada.jsonl", "--dry-run", code=0)
    assert ("Total: 7 of 10" in said.out, "Bob" in said.out, desk.files()) == (True, False, before)
    rows = map(json.loads, desk.run("grade", "lab", "--dry-run", "--json", code=0).out.splitlines())
    assert ([each["total"] for each in rows], desk.files()) == ([10, 10, None], before)


@pytest.mark.parametrize("folder", [".", "out/lab/handout", ".."])
def test_every_command_finds_the_course_from_any_folder(desk, folder):
    late = desk.root / desk.write("mail/bob.jsonl", desk.work("lies", "bob", played=-1))
    desk.run("assign", desk.root / "lies", code=0, folder=folder)
    desk.run("grade", late, code=0, folder=folder)
    desk.run("grade", late, "--levels", desk.root / "out/lies/lies.pack", code=0, folder=folder)
    assert desk.totals("lies") == {"bob": "8"}
    desk.run("check", desk.root / "course.toml", code=0, folder=folder)
    for platform in ("gradescope", "classroom50"):
        pack = desk.root / "out/lies/lies.pack"
        desk.run(
            "grade", "--autograder", platform, desk.root / platform, "--levels", pack, code=0, folder=folder
        )
    assert all(json.loads(desk.read("classroom50/students.json"))["variants"])


def test_files_of_two_courses_are_refused(tmp_path):
    desks = [Desk(tmp_path / name).assign("lab") for name in ("spring", "autumn")]
    files = [each.root / each.uploads("lab", "ada") for each in desks]
    assert "give those of one" in desks[0].run("grade", *files, code=2, folder="..").err


def test_a_course_file_in_a_students_folder_is_not_the_course(desk, tmp_path):
    shutil.copytree(desk.root, tmp_path / "ada")
    (tmp_path / "ada/work.jsonl").write_text(desk.work("lab", "ada"), encoding="utf-8")
    desk.run("grade", "ada", folder="..")
    assert not (tmp_path / "ada/out/lab/marks.csv").exists()


def test_a_student_who_has_left_blocks_nothing_and_loses_nothing(canvas):
    files = dict.fromkeys(map(canvas_name, ("ada", "bob")), canvas.work("lab", "ada"))
    canvas.run("grade", canvas.download("in.zip", files), "--feedback", "feedback", code=1)
    canvas.decide("lab", "bob", "confirmed")
    canvas.add_decision("lab", "cleo,extension,2")
    stored = canvas.files("out/lab/submissions/*")
    canvas.enrol("ada")
    canvas.save_gradebook("lab")
    assert "No longer on the roster, so their work is kept" in canvas.run("grade", code=0).err
    assert (canvas.totals(), canvas.files("out/lab/submissions/*")) == ({"ada": "10"}, stored)
    assert sorted(canvas.files("feedback/*.txt")) == ["feedback/ada.txt", "feedback/bob.txt"]
    assert "Total: no mark, because the student is no longer on the roster" in canvas.read("feedback/bob.txt")
    canvas.add_decision("lab", "celo,extension,2")
    assert "there is no student “celo”" in canvas.run("grade", code=2).err


def test_a_confirmed_copy_stays_confirmed_when_its_author_leaves(desk):
    files = dict.fromkeys(map(canvas_name, ("ada", "bob")), desk.work("lab", "ada"))
    desk.run("grade", desk.download("in.zip", files), code=1)
    desk.decide("lab", "bob", "confirmed")
    desk.enrol("bob", "cleo")
    desk.run("grade", code=0)
    assert desk.totals() == {"bob": "0"}


def test_a_namesake_who_has_left_is_still_somebody_else(desk):
    desk.write("students.csv", "id,name\nk1,Kim Lee\nk2,Kim Lee\n")
    files = {"leekim_1_9_x": desk.work("lab", "k1"), "leekim_2_9_x": desk.work("lab", "k2", "helped")}
    desk.run("grade", desk.download("in.zip", files), code=0)
    desk.add_decision("lab", "k1,extension,1")
    desk.write("students.csv", "id,name\nk2,Kim Lee\n")
    desk.run("grade", code=0)
    assert desk.totals() == {"k2": "8"}


def test_a_corrected_row_does_not_leave_a_former_student_who_takes_the_work(desk):
    desk.write("students.csv", "id,name\nbbo,Rob Marsh\n")
    desk.assign("lab").write("students.csv", "id,name\nrm7,Robert Marsh\n")
    desk.run("grade", desk.download("in.zip", {"marshrob_1_9_x": desk.work("lab", "rm7")}), code=0)
    assert desk.totals() == {"rm7": "10"}


def test_a_corrected_id_is_no_former_student(desk):
    desk.run("grade", desk.uploads("lab", "ada"), code=0)
    desk.write("students.csv", desk.read("students.csv").replace("ada,", "aquill,"))
    assert "No longer on the roster" not in desk.run("grade").err
    assert "aquill,Ada Quill,the-order,yes" in desk.read("out/lab/marks.csv")


def test_a_late_enrolment_gets_a_file_and_a_mark(canvas):
    canvas.assign("lies").run("grade", canvas.uploads("lies", "ada", "bob", "dan"), code=1)
    canvas.enrol(*canvas.students, "dan")
    assert "up to date, run: strategikon grade" in canvas.run("assign", "lies", code=0).err
    assert "if they enrolled late, export it again" in canvas.run("grade", code=1).err
    canvas.save_gradebook("lies")
    canvas.run("grade", code=0)
    assert (canvas.totals("lies")["dan"], (canvas.root / "out/lies/dan.assignment").exists()) == ("10", True)


# The cache.


def test_decisions_deadlines_and_enrolments_replay_nothing(desk, replayed):
    desk.run("grade", desk.uploads("lab", "ada", "bob"), code=0)
    desk.add_decision("lab", "ada,late,2")
    desk.due["lab"] = -9
    desk.write_settings()
    desk.enrol(*desk.students, "dan")
    desk.assign("lab").run("grade", code=0)
    assert (desk.totals(), len(replayed)) == ({"ada": "8", "bob": "10"}, 2)


def test_a_corrected_level_or_another_key_replays_everything(desk, replayed):
    desk.assign("lies").run("grade", desk.uploads("lies", "ada", "bob"), code=0)
    desk.write("course.key", "another key, of some length")
    desk.run("grade", code=1)
    desk.write("lies/pack.toml", desk.read("lies/pack.toml") + "[points]\nsolved = 1\n")
    desk.run("assign", "lies", "--replace", code=0)
    desk.run("grade")
    assert len(replayed) == 6


class Trap:
    def __reduce__(self):
        return pytest.fail, ("a forged entry was unpickled",)


@pytest.mark.parametrize("forgery", ["swapped", "unsigned", "from another computer"])
def test_only_this_computer_can_fill_the_cache(desk, replayed, forgery, monkeypatch, tmp_path):
    files = {"ada.jsonl": desk.work("lab", "ada"), "bob.jsonl": desk.work("lab", "bob", "helped")}
    desk.run("grade", desk.download("in.zip", files), code=0)
    entries = desk.files("out/lab/.cache/*")
    for name, other in zip(entries, reversed(entries.values()), strict=True):
        if forgery != "from another computer":
            (desk.root / name).write_bytes(other if forgery == "swapped" else other[:32] + pickle.dumps(Trap()))
    if forgery == "from another computer":
        monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "laptop"))
    desk.run("grade", "lab", code=0)
    assert (desk.totals(), len(replayed)) == ({"ada": "10", "bob": "8"}, 4)
