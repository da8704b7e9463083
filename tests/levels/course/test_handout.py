"""What `assign` writes for handing out, and what it reports when it runs again."""

import csv
import zipfile
from pathlib import Path

import pytest

from levels.course import level_finder
from levels.course.instructions import general_instructions
from levels.course.pack import open_pack, read_assignment
from tests.levels.course.grading.plays import play
from tests.levels.course.moodle import imported_feedback
from tests.levels.course.samples import SEVEN
from tui.cli.entry import run

pytestmark = pytest.mark.usefixtures("quick_course")

PACK = 'format = 1\nid = "week-3"\ntitle = "Week <3>"\ndue = 2027-01-15T23:59:00+01:00\n'
ADA, ZOE, BOB = "ada,Ada Lovelace,ada@example.org", "zoë,Zoë Müller,z@example.org", "007,Bob Kahn,"
ZIP = Path("out/moodle-assignments.zip")


def write(name, *lines):
    Path(name).write_text("\n".join(lines) + "\n", encoding="utf-8")


def contents():
    return {path.name: path.read_bytes() for path in Path("out").glob("*.assignment")}


def mail_merge():
    with open("out/mail-merge.csv", encoding="utf-8-sig", newline="") as stream:
        return {row["id"]: row for row in csv.DictReader(stream)}


@pytest.fixture
def assign(tmp_path, monkeypatch, capsys):
    """Runs `assign` on the given students and returns what it printed to standard error."""
    monkeypatch.chdir(tmp_path)
    Path("week").mkdir()
    write("week/pack.toml", PACK)
    write("week/seven.toml", SEVEN)
    write("key", "the key of this course")

    def command(*students, options="", code=0, header="id,name,email"):
        write("roster.csv", header, *students)
        assert run(f"assign week --roster roster.csv --key-file key -o out {options}".split()) == code
        return capsys.readouterr().err

    return command


def test_the_students_page_is_current_and_fits_one_screen():
    page = (Path(__file__).parents[3] / "docs/students.md").read_text(encoding="utf-8")
    assert page == general_instructions()
    assert len(page.splitlines()) < 24
    assert max(map(len, page.splitlines())) <= 80


def test_instructions_have_the_commands_and_dates_of_the_course(assign):
    page = Path("out/handout/students.md")
    assert "set page or install" in assign(ADA)
    assign(ADA, options="--page https://example.org/game/ --install https://example.org/s.whl")
    text = page.read_text()
    assert text.startswith("# Week \\<3>\n")
    assert "1 level, maximum mark 3. Due Friday 15 January 2027, 23:59 UTC+01:00." in text
    assert "open <https://example.org/game/>" in text
    assert 'uvx --from "https://example.org/s.whl" strategikon play YOUR-ID.assignment' in text
    assert "week-3-YOUR-ID.jsonl" in text
    assert len(text.partition("\n**Points:**")[0].splitlines()) < 24
    assert len(text.splitlines()) < 30
    assign(ADA, options="--page https://example.org/game/")
    assert "ADDRESS" not in page.read_text()
    assign(ADA, options="--install s.whl")
    assert "put the `.whl` file there too" in page.read_text()


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ("--page example.org", "--page: needs a full URL"),
        ("--install strategikon", "not on PyPI"),
        ("--gradebook roster.csv", "roster.csv: has no Moodle participant numbers: enable"),
    ],
)
def test_a_wrong_option_writes_nothing(assign, options, message):
    assert message in assign(ADA, options=options, code=2)
    assert not Path("out").exists()


def test_the_mail_merge_attaches_everyones_own_file(assign):
    assert "Bob Kahn (007) has no e-mail address" in assign(ZOE, BOB, "eve@example.org,=Eve(),")
    rows = mail_merge()
    assert [(row["name"], row["email"]) for row in rows.values()] == [
        ("Zoë Müller", "z@example.org"),
        ("Bob Kahn", ""),
        ("'=Eve()", "eve@example.org"),
    ]
    assert [read_assignment(row["attachment"]).student for row in rows.values()] == list(rows)


def test_moodle_accepts_the_zip_whatever_the_students_are_called(assign):
    names = ["Ada_2_Lovelace", ".Dot", "~Tilde", "Raj s/o Kumar", "李小龙", "Bob Kahn", "Bob Kahn"]
    rows = [f"Participant {n},{name},s_{n}@example.org" for n, name in enumerate(names, 1)]
    assign(*rows, header="Identifier,Full name,Email address")
    received = imported_feedback(ZIP)
    assert sorted(received) == list(range(1, 8))
    for n, files in received.items():
        name = f"s_{n}@example.org.assignment"
        assert f"strategikon play {name}" in files.pop("instructions.txt").decode()
        assert files == {name: contents()[name]}


def test_a_worksheet_supplies_the_participant_numbers(assign):
    assert "Moodle" not in assign(ADA, BOB)
    assert not ZIP.exists()
    write("sheet.csv", "Identifier,Full name,Email address", "Participant 47,Ada King,ada@example.org")
    assert "left out Bob Kahn (007): no row" in assign(ADA, BOB, options="--gradebook sheet.csv")
    with zipfile.ZipFile(ZIP) as archive:
        assert archive.namelist() == [
            "ada-king_47_assignsubmission_file_ada.assignment",
            "ada-king_47_assignsubmission_file_instructions.txt",
        ]
    write("sheet.csv", "Identifier,Status", "Participant 47,No submission")
    assert "matches nobody" in assign(ADA, BOB, options="--gradebook sheet.csv")
    assert not ZIP.exists()


def test_the_folder_still_works_as_levels(assign, monkeypatch):
    assign("Participant 1,ada", header="Identifier,Username")
    assert ZIP.exists()
    monkeypatch.setattr(level_finder, "MAX_LEVELS", 1)
    write("ada.jsonl", play(open_pack("out/ada.assignment").level("seven"), "ada"))
    assert run(["replay", "ada.jsonl", "--levels", "out"]) == 0


def test_late_enrolments_and_a_new_order_keep_every_file(assign):
    assign(ADA, ZOE, BOB)
    before = contents()
    # The newcomer's ID is the name of Zoë's file.
    report = assign("zoe,Zoe Late,", ZOE, ADA)
    assert before.items() < contents().items()
    assert "variants: 2 unchanged, 1 new, 0 changed\n  new: Zoe Late (zoe)\n" in report
    assert "not in the roster: 007. Their files are kept\n" in report
    assert [row["status"] for row in mail_merge().values()] == ["new", "unchanged", "unchanged"]
    assert read_assignment(mail_merge()["zoe"]["attachment"]).student == "zoe"
    write("week/pack.toml", PACK.replace("01-15", "01-22"))
    assert "4 unchanged, 0 new, 0 changed" in assign(ADA.upper(), BOB, ZOE, "zoe,Zoe Late,")
    assert open_pack("out/ada.assignment").due.day == 22


def test_a_changed_id_is_reported(assign):
    assign(ADA, BOB)
    report = assign("lovelace,Ada Lovelace,", "7,Robert Kahn,")
    assert "changed ID: Ada Lovelace (lovelace) was “ada”" in report
    assert "changed ID: Robert Kahn (7) was “007”" in report


@pytest.mark.soak
@pytest.mark.parametrize(
    ("file", "text", "cause"),
    [
        ("key", "another key for this course", "the key or"),
        ("week/pack.toml", PACK + 'order = ["seven", "last-word"]', "the pack has changed"),
    ],
    ids=["key", "pack"],
)
def test_exactly_the_students_whose_levels_change_are_named(assign, file, text, cause):
    ids = [f"s{n:02}" for n in range(30)]
    assign(*ids, header="id")
    before = contents()
    write(file, text)
    refusal = assign(*ids, header="id", code=2)
    assert contents() == before
    assert f"out of date, because {cause}" in assign(ADA)
    report = assign(*ids, header="id", options="--replace")
    changed = sorted(name[:3] for name, _ in before.items() - contents().items())
    assert changed
    assert [id for id in ids if f"{id} would get different levels: {cause}" in refusal] == changed
    assert [id for id in ids if f"changed: {id}, because {cause}" in report] == changed


def test_the_mail_merge_is_not_overwritten_when_it_is_the_roster(assign):
    assign(ADA)
    assert "copy it elsewhere" in assign(ADA, options="--roster out/mail-merge.csv", code=2)
    assert mail_merge()["ada"]["status"] == "new"
