"""If the game cannot know a mark, it withholds it and adds a row to the decisions file."""

import pytest

from tests.tui.cli.course.desk import canvas_name

pytestmark = pytest.mark.slow

NO_GROUP = "Not a member of any group, so unable to make submissions."


@pytest.mark.parametrize(
    ("answer", "total"), [(("late", "3"), "7"), (("late", "0"), "10"), (("accepted",), "10")]
)
def test_canvas_says_only_late_and_the_clock_says_on_time(canvas, answer, total):
    files = {canvas_name("ada"): canvas.work("lab", "ada"), canvas_name("bob", True): canvas.work("lab", "bob")}
    canvas.run("grade", canvas.download("in.zip", files), code=1)
    assert canvas.totals() == {"ada": "10"}
    canvas.decide("lab", "bob", *answer)
    canvas.run("grade", code=0)
    assert canvas.totals() == {"ada": "10", "bob": total}


def test_each_late_upload_gets_its_own_answer(canvas):
    for way, days, total in (("helped", "1", "7"), ("won", "2", "8")):
        files = {canvas_name("bob", True): canvas.work("lab", "bob", way)}
        canvas.run("grade", canvas.download("in.zip", files), code=1)
        canvas.decide("lab", "bob", "late", days)
        canvas.run("grade", code=0)
        assert canvas.totals() == {"bob": total}


def test_a_late_upload_that_cannot_change_the_mark_is_not_asked_about(canvas):
    files = dict.fromkeys([canvas_name("bob"), canvas_name("bob", True, 901)], canvas.work("lab", "bob"))
    canvas.run("grade", canvas.download("in.zip", files), code=0)
    assert canvas.totals() == {"bob": "10"}


@pytest.mark.parametrize("is_row_first", [False, True])
def test_a_late_row_for_a_mailed_file_leaves_the_punctual_upload_alone(canvas, is_row_first):
    canvas.run("grade", canvas.download("in.zip", {canvas_name("cleo"): canvas.work("lab", "cleo", "helped")}))
    canvas.add_decision("lab", "cleo,late,3")
    mailed = canvas.write("cleo.jsonl", canvas.work("lab", "cleo"))
    if is_row_first:
        canvas.run("grade")
        canvas.run("grade", mailed, code=1)
        canvas.decide("lab", "cleo", "late", "3")
    canvas.run("grade", mailed, code=0)
    assert canvas.totals() == {"cleo": "8"}


@pytest.mark.parametrize("is_the_same", [True, False])
def test_mailing_the_work_of_a_late_upload_does_not_erase_its_penalty(canvas, is_the_same):
    work = canvas.work("lab", "bob")
    canvas.run("grade", canvas.download("in.zip", {canvas_name("bob", True): work}), code=1)
    canvas.decide("lab", "bob", "late", "2")
    mailed = canvas.write("bob.jsonl", work if is_the_same else work + canvas.work("lab", "bob", "left"))
    canvas.run("grade", mailed, code=int(not is_the_same))
    assert canvas.totals() == ({"bob": "8"} if is_the_same else {})


def test_an_answer_still_counts_when_the_upload_that_raised_the_question_is_deleted(canvas):
    work = canvas.work("lab", "bob")
    canvas.run("grade", canvas.download("in.zip", {canvas_name("bob", True): work}), code=1)
    canvas.decide("lab", "bob", "late", "2")
    canvas.run("grade", canvas.write("bob.jsonl", work), code=0)
    (upload,) = canvas.root.glob("out/lab/submissions/*LATE*")
    upload.unlink()
    canvas.run("grade")
    assert canvas.totals() == {"bob": "8"}


def test_an_extension_does_not_answer_how_late_an_upload_was(canvas):
    canvas.write("out/lab/decisions.csv", "student,decision,value\nbob,extension,1\n")
    canvas.run(
        "grade", canvas.download("in.zip", {canvas_name("bob", True): canvas.work("lab", "bob")}), code=1
    )
    canvas.decide("lab", "bob", "late", "3")
    canvas.run("grade", code=0)
    assert canvas.totals() == {"bob": "8"}


@pytest.mark.parametrize(("who", "answer", "total"), [("ada", "confirmed", "0"), ("all", "accepted", "10")])
def test_work_that_began_long_before_the_week_was_assigned(desk, who, answer, total):
    days = {"ada": -365, "bob": -40, "cleo": -20}
    files = {f"{id}.jsonl": desk.work("lab", id, played=played) for id, played in days.items()}
    assert (
        "long before the homework was assigned" in desk.run("grade", desk.download("in.zip", files), code=1).err
    )
    assert desk.totals() == {"cleo": "10"}
    desk.decide("lab", who, answer)
    desk.run("grade")
    assert desk.totals()["ada"] == total


@pytest.fixture
def namesakes(canvas):
    """Each Kim Lee's ID is the other's Canvas ID."""
    canvas.write("students.csv", "id,name\n5101,Kim Lee\n5102,Kim Lee\nada,Ada Quill\n")
    head = "Student,ID,SIS User ID,SIS Login ID,Section,Lab (1)\n    Points Possible,,,,,10\n"
    canvas.write(
        "out/lab/gradebook.csv", head + '"Lee, Kim",5102,,,A,\n"Lee, Kim",5101,,,B,\n"Quill, Ada",41,,,A,\n'
    )
    return canvas


def test_namesakes_whom_the_gradebook_does_not_tell_apart(namesakes):
    said = namesakes.run("grade", namesakes.write("5101.jsonl", namesakes.work("lab", "5101")), code=1)
    assert ("5101 (line 4) or 5102 (line 3)" in said.err, namesakes.totals()) == (True, {})
    namesakes.decide("lab", "5101", "account", "5102")
    namesakes.run("grade", code=0)
    assert namesakes.read("out/lab/marks.csv").splitlines()[2:] == ['"Lee, Kim",5102,,,A,10']


def test_a_namesakes_mark_goes_to_the_account_that_uploaded_the_work(namesakes):
    download = namesakes.download("in.zip", {"leekim_5102_7_x.jsonl": namesakes.work("lab", "5101")})
    namesakes.run("grade", download, code=0)
    assert namesakes.read("out/lab/marks.csv").splitlines()[2:] == ['"Lee, Kim",5102,,,A,10']


def test_a_file_that_fits_two_namesakes_is_a_case_for_each(desk):
    desk.write("students.csv", "id,name\nk1,Kim Lee\nk2,Kim Lee\nada,Ada Quill\n")
    files = {"Kim Lee.jsonl": desk.work("lab", "kim"), "ada.jsonl": desk.work("lab", "ada")}
    desk.run("grade", desk.download("in.zip", files), code=1)
    assert desk.totals() == {"ada": "10"}
    desk.decide("lab", "k1", "accepted")
    desk.decide("lab", "k2", "confirmed")
    desk.run("grade", code=0)
    assert desk.totals() == {"k1": "10", "k2": "0", "ada": "10"}


@pytest.mark.parametrize(("group", "size"), [(NO_GROUP, 2), ("Ikke i noen gruppe.", 2), ("Rest", 6)])
@pytest.mark.parametrize(("answer", "shared"), [("confirmed", {}), ("accepted", {"s1": "10"})])
def test_a_team_that_may_mean_no_group(desk, group, size, answer, shared):
    rows = ["ada,Owls", "bob,Owls", "cleo,Bats", "dan,Bats", *(f's{at},"{group}"' for at in range(size))]
    desk.write("students.csv", "id,group\n" + "\n".join(rows))
    download = desk.download("in.zip", {f"{id}.jsonl": desk.work("lab", id) for id in ("ada", "s0")})
    desk.run("grade", download, "--teams", code=1)
    assert desk.totals() == {"ada": "10", "bob": "10"}
    desk.decide("lab", "all", answer)
    desk.run("grade", code=0)
    assert {id: mark for id, mark in desk.totals().items() if id in ("s0", "s1")} == {"s0": "10", **shared}


@pytest.mark.parametrize(
    ("penalty", "due", "message"),
    [
        ("10", "lab", "course.toml:3:16: in lab, a late penalty of 10 would take 10 of 10 points a day"),
        ('"10%"', "week01", "course.toml:5:1: there is no homework “week01”; did you mean “week-01”?"),
    ],
)
def test_a_setting_that_would_give_wrong_marks_is_an_error_in_every_command(desk, penalty, due, message):
    desk.due = {due: -3}
    desk.write_settings(penalty)
    for command in (("check", "course.toml"), ("assign", "lab"), ("grade", desk.uploads("lab", "ada"))):
        said = desk.run(*command, code=2)
        assert message in said.out + said.err
    assert not (desk.root / "out/lab/marks.csv").exists()


def test_a_high_penalty_with_its_unit_is_taken_as_it_is(desk):
    desk.write_settings('"6 points"')
    desk.run("grade", desk.write("ada.jsonl", desk.work("lab", "ada", played=-2)), code=0)
    assert desk.totals() == {"ada": "4"}
