"""`strategikon grade` on downloads and gradebooks shaped like those of each platform."""

import csv
import json
from pathlib import Path

import pytest

from levels.course.assignment import assigned_level
from levels.course.keys import read_key
from levels.course.pack import open_pack
from tests.levels.course.grading.plays import play, shipped
from tests.tui.cli.grade_platforms_helpers import (
    BOOKS,
    CANVAS,
    COLUMNS,
    MOODLE,
    PACK,
    ROSTER,
    ZOE,
    won,
)
from tests.tui.cli.grade_platforms_helpers import grade as grade

pytestmark = pytest.mark.slow


@pytest.fixture
def variant(grade):
    """Zoë's attempt at her own variant, made with the file `key`."""
    Path("lab/pack.toml").write_text(PACK.replace("the-order", "seven-tents"), encoding="utf-8")
    Path("key").write_text("one key for these tests", encoding="utf-8")
    return play(assigned_level(open_pack("lab"), "seven-tents", read_key("key"), "zoe"), "zoe", pack="lab")


def test_the_summary_accounts_for_every_mark(grade):
    files = dict.fromkeys([ZOE["canvas"], "darcy_tom12_question_1_6_x", "parkkim_13_7_x", "ngal_14_8_x"], won())
    code, marks, summary = grade(files, "canvas", book=CANVAS.partition('"Park')[0])
    assert (code, marks) == (1, ["3", "3"])
    assert summary.splitlines()[-5:] == [
        "Column “Lab 2 (40)”: 2 marks written, 1 replaced, 2 not placed",
        "  replaced: Zoë Peña (zoe): 1.00 is now 3",
        "  not placed: Kim Park (kim), mark 3: no row in the gradebook matches this student; "
        "if they enrolled late, export it again",
        "  not placed: in.zip/ngal_14_8_x: student unknown",
        "The marks are in out",
    ]


@pytest.mark.parametrize(
    ("style", "old", "new", "cell", "reason"),
    [
        ("canvas", "1.00", "EX", "EX", "excused"),
        ("canvas", "1.00", "N/A", "N/A", "Canvas shows N/A"),
        ("canvas", ",zoe,", ",namesake,", "1.00", "no row in the gradebook"),
        ("moodle", "3.00", '"Fail\nPass"', "", "the worksheet has no maximum grade"),
        ("moodle", "Yes", "Nein", "", "the grade is locked"),
        ("moodle", "Participant 1", "Participant 2", "", "submitted as participant 11"),
    ],
)
def test_unassignable_mark_is_reported(grade, style, old, new, cell, reason):
    code, marks, summary = grade({ZOE[style]: won()}, style, book=BOOKS[style].replace(old, new))
    assert (code, marks) == (1, [cell, "", ""])
    assert f"not placed: Zoë Peña (zoe), mark 3: {reason}" in summary


def test_another_assignments_column_is_only_used_on_request(grade):
    files, book = {ZOE["canvas"]: won()}, CANVAS.replace("Lab 2", "Lab Final Grade")
    assert grade(files, "canvas", book=book)[:2] == (2, None)
    assert grade(files, "canvas", "--column", "Lab Final Grade", book=book)[:2] == (0, ["3", "", ""])
    assert ",Lab final grade (40)\n" in Path("out").read_text("utf-8")


def test_names_match_without_apostrophes_and_the_exact_spelling_wins(grade):
    files = {"penazoe_14_5_x": won(), "Tom DArcy_12_assignsubmission_file/x": won()}
    assert grade(files, roster=ROSTER + "zp,Zoe Pena,\n")[:2] == (0, ["0", "3", "0", "3"])


def test_namesakes_get_nothing_unless_the_attempt_names_one(grade):
    roster = ROSTER + "zp,Zoë Peña,\n"
    code, _, summary = grade({ZOE["canvas"]: won()}, roster=roster)
    rows = csv.DictReader(Path("out").read_text("utf-8-sig").splitlines())
    assert (code, {row["total"] for row in rows}, "2 marks withheld: zoe and zp" in summary) == (1, {""}, True)
    assert "Zoë Peña (zoe) and Zoë Peña (zp) match equally well" in summary
    assert grade({ZOE["canvas"]: won("zp")}, roster=roster)[:2] == (0, ["0", "0", "0", "3"])


def test_two_accounts_are_not_silently_merged(grade):
    code, _, summary = grade({ZOE["canvas"]: won(), "peñazoë_19_6_x": won()})
    assert code == 1
    assert "accounts 11 and 19" in summary


@pytest.mark.parametrize("folder", ["Owls_13", "Owls", "Owls-Tom DArcy_12"])
def test_a_moodle_group_shares_its_mark(grade, folder):
    files = {f"{folder}_assignsubmission_file/x": won("tom", play="7" * 32)}
    assert grade(files, "moodle")[:2] == (0, ["3", "3", ""])


def test_a_canvas_group_needs_a_group_column(grade):
    files = {"nightowls_12_5_x": won("tom")}
    code, marks, summary = grade(files, "canvas")
    assert (code, marks) == (1, ["1.00", "", ""])
    assert "“nightowls” looks like a group" in summary
    roster = "id,group\nzoe,Bats\ntom,Night Owls\nkim,Night Owls\n"
    assert grade(files, "canvas", roster=roster)[:2] == (0, ["1.00", "3", "3"])


TEAMS = "id,name,team\nzoe,Zoë Peña,Team 3\ntom,Tom D'Arcy,Night Owls\nkim,Kim Park,night-owls\n"


@pytest.mark.parametrize(
    "file",
    [
        "Night Owls/lab.jsonl",
        "NIGHTOWLS.jsonl",
        "lab_night_owls (1).jsonl",
        "Team Night Owls/final/x.jsonl",
        "Night Owls/lab-tom.jsonl",
        "tom/night.owls.jsonl",
    ],
)
def test_a_file_or_folder_named_after_a_group_counts_for_all_its_members(grade, file):
    code, marks, summary = grade({file: won("tom", play="7" * 32)}, roster=TEAMS)
    assert (code, marks) == (0, ["0", "3", "3"])
    assert "counts for the whole group: Tom D'Arcy (tom) and Kim Park (kim)" in summary
    assert "Nothing was credited to" not in summary


@pytest.mark.parametrize("file", ["3/x", "group03.jsonl", "lab team 3.jsonl"])
def test_a_numbered_group_is_found_with_or_without_the_word_team(grade, file):
    roster = "id,group\nzoe,Team 30\ntom,Team 3\nkim,Team 3\n"
    assert grade({file: won()}, roster=roster)[:2] == (0, ["0", "3", "3"])


@pytest.mark.parametrize(("file", "player"), [("week-3.jsonl", "tom"), ("3/x", "zoe")])
def test_a_week_is_not_a_group(grade, file, player):
    _, marks, _ = grade({file: won(player)}, roster="id,group\nzoe,1\ntom,3\nkim,3\n")
    assert marks == ["3" if id == player else "0" for id in ("zoe", "tom", "kim")]


@pytest.mark.parametrize(
    "file",
    [
        "Tom DArcy/x",
        "lab-tom.jsonl",
        "x",
        "darcytom_12_5_night-owls.jsonl",
        "Tom DArcy_12_assignsubmission_file/x",
        "Lab_tom_attempt_2027-01-09-08-00-00_x",
        "5-6 - Tom DArcy - Jan 9, 2027 105 PM/x",
    ],
)
def test_a_members_file_counts_for_the_team_on_request_and_else_the_others_are_named(grade, file):
    code, marks, summary = grade({file: won("tom")}, roster=TEAMS)
    assert (code, marks) == (0, ["0", "3", "0"])
    assert "Nothing was credited to Kim Park (kim), who may belong to the team of in.zip/" in summary
    code, marks, summary = grade({file: won("kim")}, "csv", "--teams", roster=TEAMS)
    assert (code, marks) == (0, ["0", "3", "3"])
    assert "Nothing was credited to" not in summary


def test_a_folder_with_other_students_work_is_not_a_groups(grade):
    files = {"3/zoe.jsonl": won("zoe"), "3/tom.jsonl": won("tom")}
    assert grade(files, roster="id,group\nzoe,1\ntom,3\nkim,3\n")[1] == ["3", "3", "0"]


def test_a_tutorial_groups_folder_keeps_its_students_apart(grade):
    files = {"Owls/tom.jsonl": won("tom"), "Owls/kim.jsonl": won("kim", way="helped")}
    _, marks, summary = grade(files, roster="id,group\nzoe,Owls\ntom,Owls\nkim,Owls\n")
    assert marks == ["0", "3", "2"]
    assert "Nothing was credited to zoe, who" in summary
    assert "named after their group: zoe, tom and kim" in summary


@pytest.mark.parametrize(
    ("file", "named"), [("tom_kim.jsonl", "Kim Park (kim)"), ("Team1/x", "Zoë Peña (zoe) and Kim Park (kim)")]
)
def test_a_team_that_the_roster_does_not_list_is_reported(grade, file, named):
    assert f"Nothing was credited to {named}, who" in grade({file: won("tom")})[2]


def test_teams_need_a_group_column(grade):
    code, marks, summary = grade({"tom.jsonl": won("tom")}, "csv", "--teams")
    assert (code, marks) == (2, None)
    assert "“group” column" in summary


def test_moodle_reports_lateness_and_long_comments_do_not_matter(grade):
    files = {ZOE["moodle"]: won(), "tom.jsonl": won(), "kim.jsonl": won()}
    code, marks, summary = grade(files, "moodle", book=MOODLE.replace("Good", "long " * 40_000))
    assert (code, marks) == (0, ["3"] * 3)
    assert "Late, with no points deducted: zoe\n" in summary


@pytest.mark.parametrize("roster", [ROSTER, ""], ids=["roster", "no roster"])
def test_blind_marking(grade, variant, roster):
    rows = "".join(f"Participant {number},Submitted - 1 day late,,,3.00,Yes,-,-\n" for number in (7, 8))
    files, book = {"Participant_8_assignsubmission_file/x": variant}, f"Identifier,{COLUMNS}\n{rows}"
    code, marks, summary = grade(files, "moodle", "--key-file", "key", book=book, roster=roster)
    assert (code, marks) == (0, ["", "3"])
    assert "Late" in summary


@pytest.mark.parametrize(
    ("options", "omitted", "cause"),
    [
        (["--key-file", "key"], "roster", "--roster is missing"),
        ([], "levels", "lab: pass that pack with --levels"),
    ],
)
def test_a_forgotten_option_is_named_and_nothing_is_written(grade, variant, options, omitted, cause):
    code, marks, summary = grade({ZOE["moodle"]: variant}, "moodle", *options, **{omitted: ""})
    assert (code, marks) == (2, None)
    assert cause in summary


@pytest.mark.parametrize("unzip", [False, True])
def test_a_gradescope_export_names_its_submitters(grade, unzip):
    metadata = """\
---
submission_4:
  :submitters:
  - :name: 'Tom D''Arcy'
    :sid:
  - :email: "K@uni.edu"
  :history:
  - :submitters:
    - :email: z@uni.edu
"""
    files = {"export/submission_4/zoe.jsonl": won("kim"), "export/submission_metadata.yml": metadata}
    assert grade(files, unzip=unzip)[:2] == (0, ["0", "3", "3"])


def test_blackboards_receipt_and_brightspaces_index_are_not_errors(grade):
    files = {
        "Lab_tom_attempt_2027-01-09-08-00-00.txt": "Name: Tom",
        "Lab_tom_attempt_2027-01-09-08-00-00_x.jsonl": won(),
        "5-6 - Kim Park - Jan 10, 2027 105 PM/x.jsonl": won(),
        "5-6 - Kim Park - Jan 9, 2027 1105 AM/x.jsonl": won(way="left"),
        "index.html": "<html>",
    }
    assert grade(files, "csv", "--last")[:2] == (0, ["0", "3", "3"])


def test_an_unreadable_submission_is_not_missing_and_keeps_its_mark(grade):
    code, marks, summary = grade({ZOE["canvas"]: "%PDF-1.7"}, "canvas")
    assert (code, marks) == (1, ["1.00", "", ""])
    assert "3 students, 2 without a submission, 1 with an unreadable one" in summary


def test_json_has_no_byte_order_mark(grade):
    grade({ZOE["canvas"]: won()}, "text", "--json")
    assert json.loads(Path("out").read_text("utf-8").splitlines()[0])["name"] == "Zoë Peña"


def test_harmless_extras_do_not_block_the_gradebook(grade):
    text = won("nickname", pack="lab") + play(shipped("last-word"), "nickname", "left", pack="last-week")
    files = dict.fromkeys([ZOE["canvas"], "darcytom_12_6_x", "ngal_14_8_x"], text)
    assert grade(files, "canvas")[:2] == (1, ["3", "3", ""])


@pytest.mark.parametrize(
    "submitters",
    [
        "\n  - :name: Zoë\n      Peña",
        "\n  - :name: >-\n      Zoë\n      Peña",
        '\n  - :name: "Zo\\xEB Pe\\xF1a"',
        "\n  - :name: !binary |-\n      Wm/DqyBQZcOxYQ==",
        "\n  - :email: ! 'z@uni.edu'\n    :sid: null",
        "\n  - :sid: 0017",
        ' [{":email": z@uni.edu}]',
        " *1",
    ],
)
def test_gradescope_metadata_in_any_yaml_style(grade, submitters):
    metadata = (
        f"submission_3:\n  :submitters: &1\n  - :sid: '0017'\nsubmission_4:\n  :submitters:{submitters}\n"
    )
    files = {"submission_4/x": won(), "submission_metadata.yml": metadata}
    roster = "sid,name,email\n0017,Zoë Peña,z@uni.edu\n15,Kim Park,k@uni.edu\n"
    assert grade(files, roster=roster)[:2] == (0, ["3", "0"])


@pytest.mark.parametrize("unzip", [False, True])
@pytest.mark.parametrize("metadata", ["", "text", "submission_4:\n  :submitters:\n  - :name: 'Tom"])
def test_damaged_gradescope_metadata_does_not_drop_teammates(grade, metadata, unzip):
    code, marks, summary = grade(
        {"submission_4/x": won("kim"), "submission_metadata.yml": metadata}, unzip=unzip
    )
    assert (code, marks) == (2, None)
    assert "export the submissions from Gradescope again" in summary


@pytest.mark.parametrize(
    "file", ["5-6 - Owls - Jan 9, 2027 105 PM/x", "owls_12_5_x", "Al Ng_19_assignsubmission_file/x"]
)
def test_a_submitter_who_is_not_the_player_is_reported(grade, file):
    code, marks, summary = grade({file: won("tom")})
    assert (code, marks) == (1, ["0", "3", "0"])
    assert "credited only to tom" in summary


def test_a_canvas_group_whose_name_contains_a_members_name(grade):
    code, _, summary = grade({"atoms_12_5_x": won("tom")}, "canvas")
    assert code == 1
    assert "“atoms” looks like a group" in summary


@pytest.mark.parametrize("file", ["./kim.jsonl", ". Park_13_assignsubmission_file/x"])
def test_a_leading_dot_does_not_always_hide_a_file(grade, file):
    assert grade({"tom.jsonl": won(), file: won("kim")})[:2] == (0, ["0", "3", "3"])


def test_a_linked_folder_is_reported(grade):
    Path("in").mkdir()
    Path("late").mkdir()
    Path("in/late").symlink_to(Path("late").resolve(), target_is_directory=True)
    code, _, summary = grade({"tom.jsonl": won()}, unzip=True)
    assert code == 1
    assert "in/late: unreadable: this is a link to a folder" in summary


def test_a_rejected_win_is_not_hidden_by_a_worse_attempt(grade):
    code, marks, summary = grade({"tom.jsonl": won("tom", way="left") + won("kim")})
    assert (code, marks) == (1, ["0"] * 3)
    assert "an attempt at the-order was not counted: the attempt names Kim Park" in summary


def test_namesakes_without_ids_are_not_merged(grade):
    roster = "name,email,year\nKim Park,a@uni.edu,1\nKim Park,b@uni.edu,1\nAl Ng,,2\n"
    code, marks, summary = grade({"Kim Park.jsonl": won()}, roster=roster)
    assert (code, marks) == (2, None)
    assert "add an “id” column" in summary


def test_unknown_moodle_text_is_reported(grade):
    book = MOODLE.replace("Identifier", "ID").replace("3 hours late", "Muộn 3 giờ").replace("Yes", "Không")
    code, marks, summary = grade({ZOE["moodle"]: won()}, "moodle", book=book)
    assert (code, marks) == (1, ["3", "", ""])
    assert "Cannot tell whether “Không” means that a grade is locked" in summary
    assert "Cannot tell whether zoe was late" in summary
    assert "kim was late" not in summary


def test_a_namesake_who_submits_nothing_is_not_taken_for_a_teammate(grade):
    files = {"Kim Park_12_assignsubmission_file/x": won("kim")}
    _, marks, summary = grade(files, roster="id,name\nkim,Kim Park\ntom,Kim Park\n")
    assert marks == ["3", "0"]
    assert "may belong to the team" not in summary
