"""No output of a course is stale, and nothing private reaches a folder that is shared."""

import json
import shutil

import pytest

from tests.tui.cli.course.desk import Desk, canvas_name

pytestmark = pytest.mark.slow

OUTPUTS = ("--feedback", "feedback", "--html", "report.html", "--format", "csv", "-o", "table.csv")


def test_every_output_that_was_asked_for_follows_a_decision(canvas):
    canvas.run("grade", canvas.uploads("lab", "ada", "bob"), *OUTPUTS, code=0)
    canvas.add_decision("lab", "ada,mark,6.5")
    canvas.run("grade", code=0, folder="out")
    assert canvas.totals() == {"ada": "6.5", "bob": "10"}
    assert all("6.5" in canvas.read(each) for each in ("feedback/ada.txt", "report.html", "table.csv"))
    assert "marks.csv is up to date" in canvas.run("grade", code=0).err


@pytest.mark.parametrize("options", [("--json",), ("--format", "text"), ("--format", "csv", "-o", "other.csv")])
def test_the_marks_are_written_by_every_run(desk, options):
    desk.run("grade", desk.uploads("lab", "ada"), *options, code=0)
    assert desk.totals() == {"ada": "10"}


def test_a_deleted_output_is_no_longer_written(desk):
    desk.run("grade", desk.uploads("lab", "ada"), *OUTPUTS, code=0)
    shutil.rmtree(desk.root / "feedback")
    desk.run("grade", code=0)
    assert ("feedback" in desk.read("out/lab/settings.toml"), desk.files("feedback/*")) == (False, {})


def test_a_refused_feedback_folder_is_not_saved(desk):
    desk.write("notes/ada.txt", "private")
    desk.run("grade", desk.uploads("lab", "ada"), "--feedback", "notes", code=2)
    desk.write("mail/ada.jsonl", desk.work("lab", "ada"))
    for folder in ("mail/feedback", "out/lab/submissions/feedback"):
        assert "would be graded as a submission" in desk.run("grade", "mail", "--feedback", folder, code=2).err
    assert "not assigned yet" in desk.run("grade", "week-05", code=2).err
    desk.run("grade", code=0)
    assert (desk.totals(), desk.read("notes/ada.txt")) == ({"ada": "10"}, "private")


def test_the_record_of_the_last_run_is_safe_to_delete(desk):
    desk.run("grade", desk.uploads("lab", "ada", "bob"), code=0)
    for name in ("out/lab/.last-run.json", *desk.files("out/lab/submissions/marshbob*")):
        (desk.root / name).unlink()
    desk.run("grade", code=0)
    assert desk.totals() == {"ada": "10"}


def test_another_decisions_file_is_saved_for_later_runs(desk):
    desk.write("mine.csv", "student,decision,value\nada,mark,3\n")
    desk.run("grade", desk.uploads("lab", "ada"), "--decisions", "mine.csv", code=0)
    desk.write("mine.csv", desk.read("mine.csv").replace("mark,3", "mark,4"))
    desk.run("grade", code=0)
    assert desk.totals() == {"ada": "4"}


def test_an_edited_output_is_kept_as_a_copy_and_the_run_says_so(desk):
    desk.run("grade", desk.uploads("lab", "ada"), *OUTPUTS, code=0)
    for name in ("out/lab/marks.csv", "report.html", "feedback/ada.txt"):
        desk.write(name, desk.read(name) + "my note\n")
    desk.add_decision("lab", "ada,mark,1")
    assert desk.run("grade", code=0).err.count("The new file does not have the edits") == 3
    assert sum(b"my note" in each for each in desk.files("**/replaced/*").values()) == 3


def test_a_report_belongs_to_the_last_week_that_asked_for_it(desk):
    desk.assign("lies")
    for week in ("lab", "lies"):
        desk.run("grade", desk.uploads(week, "ada"), *OUTPUTS, code=0)
    desk.add_decision("lab", "ada,mark,1")
    desk.run("grade", code=0)
    assert ("<h1>Lies" in desk.read("report.html"), desk.read("feedback/ada.txt")[:4]) == (True, "Lies")
    assert "the ID of a homework" in desk.run("grade", "--json", code=2).err


def test_grading_one_week_updates_the_others_and_an_error_stops_only_its_own(desk):
    desk.assign("lies").run("grade", desk.write("ada.jsonl", desk.work("lab", "ada", played=-1)), code=0)
    del desk.due["lab"]
    desk.write_settings()
    said = desk.run("grade", desk.uploads("lies", "bob"), code=0)
    assert ("ada from 8 to 10" in said.err, desk.totals()) == (True, {"ada": "10"})
    desk.add_decision("lab", "ada,mrak,1")
    desk.add_decision("lies", "bob,mark,1")
    assert "marks.csv was not updated" in desk.run("grade", code=2).err
    assert desk.totals("lies") == {"bob": "1"}


def test_without_the_courses_deadline_the_packs_own_counts_again(tmp_path):
    desk = Desk(tmp_path)
    desk.write("lab/pack.toml", desk.read("lab/pack.toml") + "due = 2099-01-15T12:00:00Z\n")
    desk.assign("lab").run("grade", desk.write("ada.jsonl", desk.work("lab", "ada", played=-1)), code=0)
    del desk.due["lab"]
    desk.write_settings()
    assert "Due Thursday 15 January 2099" in desk.run("grade", code=0).err
    assert desk.totals() == {"ada": "10"}


def test_an_override_holds_for_one_run_and_teams_for_all(desk):
    desk.write("students.csv", "id,name,group\nada,Ada Quill,Owls\nbob,Bob Marsh,Owls\ncleo,Cleo Fenn,Bats\n")
    late = desk.write("ada.jsonl", desk.work("lab", "ada", played=-1))
    said = desk.run("grade", late, "--teams", "--late-penalty", "0", code=0)
    assert ("For this run only: --late-penalty" in said.err, desk.totals()) == (
        True,
        {"ada": "10", "bob": "10"},
    )
    desk.run("grade", code=0)
    assert desk.totals() == {"ada": "8", "bob": "8"}
    desk.write("out/lab/settings.toml", desk.read("out/lab/settings.toml") + 'late_penalty = "5%"\n')
    desk.run("grade", code=0)
    assert desk.totals() == {"ada": "9", "bob": "9"}


def test_a_gradebook_that_is_passed_is_saved_for_later_runs(canvas):
    (canvas.root / "out/lab/gradebook.csv").rename(canvas.root / "export.csv")
    download = canvas.uploads("lab", "ada")
    assert "gradebook.csv: there is no such file" in canvas.run("grade", download, code=2).err
    assert "marks.csv was not written" in canvas.run("grade", "--format", "text", code=0).err
    canvas.run("grade", "--gradebook", "export.csv", code=0)
    canvas.run("grade", canvas.write("bob.jsonl", canvas.work("lab", "bob")), code=0)
    assert canvas.totals() == {"ada": "10", "bob": "10"}


def test_the_course_can_be_moved(desk, tmp_path):
    desk.run("grade", desk.uploads("lab", "ada"), *OUTPUTS, code=0)
    desk.root = desk.root.rename(tmp_path / "elsewhere")
    desk.add_decision("lab", "ada,mark,6.5")
    desk.run("grade", code=0)
    assert ("6.5" in desk.read("feedback/ada.txt"), (tmp_path / "course").exists()) == (True, False)


# What `assign` writes.


def test_a_week_without_variants_gets_one_file_for_everybody(desk):
    assert sorted(desk.files("out/lab/**/*")) == [
        "out/lab/handout/lab.pack",
        "out/lab/handout/students.md",
        "out/lab/lab.pack",
        "out/lab/settings.toml",
    ]
    desk.write("lab/pack.toml", desk.read("lab/pack.toml").replace("the-order", "last-word"))
    assert "already exists with different levels" in desk.run("assign", "lab", code=2).err
    said = desk.run("assign", "lab", "--replace", "--each", "--json", code=0)
    assert [each.get("student") for each in map(json.loads, said.out.splitlines())] == [None, *desk.students]


def test_the_handout_states_the_penalty_the_points_and_the_id(desk):
    desk.write("students.csv", "name,email\nAda Quill,ada@x.org\n")
    desk.due["week-01"] = 7
    desk.write_settings()
    text = desk.assign("week-01").read("out/week-01/handout/students.md")
    assert "Each late day, or part of one, costs 5 points (10% of the maximum)." in text
    assert "these stages share 16 points" in text
    assert "**YOUR-ID** is your student ID: the e-mail address that the course has for you" in text
    assert "ada" not in text.lower()
    desk.write_settings('"5%"')
    assert "handout of week-01 has another deadline or penalty" in desk.run("grade", "week-01").err
    assert "an update has changed" not in desk.run("assign", "week-01").err
    assert "handout" not in desk.run("grade", "week-01").err


@pytest.mark.parametrize("marks", [(), ("site.json", "index.html"), ("autograder.py", "game.zip")])
def test_a_shared_folder_never_gets_copies(desk, marks):
    folder = "public" if marks else "out/lab/handout"
    for name in marks:
        desk.write(f"public/{name}", "{}")
    for title in ("One", "Two", "Three"):
        desk.write("lab/pack.toml", f'id = "lab"\ntitle = "{title}"\norder = ["the-order"]\n')
        desk.run("pack", desk.root / "lab", "-o", "packs/lab.pack", code=0, folder=folder)
    assert (desk.files(f"{folder}/**/replaced/*"), len(desk.files("**/replaced/*.pack"))) == ({}, 2)


def test_assign_moves_an_earlier_releases_copies_out_of_the_handout(desk):
    desk.write("out/lab/handout/replaced/lab.1.pack", "solutions")
    desk.assign("lab")
    assert not (desk.root / "out/lab/handout/replaced").exists()
    assert list(desk.files("out/lab/replaced/*").values()) == [b"solutions"]


def test_submissions_are_never_stored_in_a_site(desk):
    desk.write("out/site.json", '{"generator": "strategikon", "files": []}')
    download = desk.download("in.zip", {canvas_name("ada"): desk.work("lab", "ada")})
    assert "would be published" in desk.run("grade", download, code=2).err
    assert desk.files("out/lab/submissions/*") == {}
