"""Turning a folder of levels into an assignment file for each student."""

import json
import stat
import sys
import zipfile
from pathlib import Path

import pytest

from levels.course.assignment import file_names
from levels.course.pack import open_pack
from levels.course.variants import variant
from levels.format import campaign
from levels.generals.exam_paper.paper import generators
from tests.levels.course.samples import level_text
from tui.cli.entry import run

pytestmark = pytest.mark.usefixtures("few_random_plays")

PACK = """\
format = 1
id = "week-3"
title = "Week 3"
order = ["my-level", "last-word", "the-order"]
due = 2026-12-24T23:59:00+01:00
"""
STUDENTS = "id;name\nada;Ada Lovelace\nzoe;Zoë Müller\nbob;Bob Stone\n"


@pytest.fixture
def desk(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A lecturer's folder with a pack and a list of students."""
    (tmp_path / "levels").mkdir()
    (tmp_path / "levels" / "pack.toml").write_text(PACK, encoding="utf-8")
    (tmp_path / "levels" / "my-level.toml").write_text(level_text("my-level", "My level"), encoding="utf-8")
    (tmp_path / "levels" / "draft.toml").write_text("not finished", encoding="utf-8")
    (tmp_path / "students.csv").write_text(STUDENTS, encoding="cp1252")
    monkeypatch.chdir(tmp_path)
    return tmp_path


def _assign(*more: str) -> int:
    arguments = ["--roster", "students.csv", "--key-file", "course.key", "-o", "out", *more]
    return run(["assign", "week3.pack", *arguments])


@pytest.mark.soak
def test_pack_writes_the_same_bytes_each_time(desk, capsys):
    assert run(["pack", "levels", "-o", "week3.pack"]) == 0
    assert capsys.readouterr().out == (
        "week3.pack: Week 3, 3 levels: my-level, last-word, the-order\n"
        "my-level: guessing earns 3 of 3 points\n"
        "last-word: guessing earns 3 of 3 points\n"
        "the-order: guessing earns 3 of 3 points\n"
        "in all: guessing earns 9 of 9 points\n"
        "skipped (not listed in “order”): draft.toml\n"
        "warning: my-level contains placeholder text; still to write: idea, theorem, before, won and lost\n"
        "warning: week-3: guessing earns most of the marks. Add a blank page, or treat this as practice\n"
    )
    first = Path("week3.pack").read_bytes()
    assert run(["pack", "levels", "-o", "week3.pack"]) == 0
    assert Path("week3.pack").read_bytes() == first
    capsys.readouterr()
    assert run(["pack", "week3.pack", "-o", "students.csv"]) == 2
    assert capsys.readouterr().err == "students.csv: already exists and is not a pack; nothing was written\n"


@pytest.mark.soak
def test_check_verifies_a_pack_folder_or_file(desk, capsys):
    (desk / "levels" / "draft.toml").unlink()
    assert run(["pack", "levels", "-o", "week3.pack"]) == 0
    capsys.readouterr()
    assert run(["check", "levels"]) == 0
    told = capsys.readouterr().out
    assert "my-level is correct: winnable, par 3 lies" in told
    assert "a valid pack, Week 3, with 3 levels" in told
    assert run(["check", "week3.pack", "--format", "json"]) == 0
    first, *levels = [json.loads(line) for line in capsys.readouterr().out.splitlines()]
    assert first == {"file": "week3.pack", "pack": "week-3", "levels": ["my-level", "last-word", "the-order"]}
    assert [level["file"] for level in levels] == [f"week3.pack/{id}.toml" for id in first["levels"][1:]], (
        "its solution is left out"
    )
    (desk / "levels" / "pack.toml").write_text(PACK.replace("due", "dew"), encoding="utf-8")
    assert run(["check", "levels"]) == 2
    assert "unknown key “dew”; did you mean “due”?" in capsys.readouterr().err


@pytest.mark.soak
def test_assign_writes_each_student_their_own_variants(desk, capsys):
    assert run(["pack", "levels", "-o", "week3.pack"]) == 0
    capsys.readouterr()
    assert _assign() == 0
    told = capsys.readouterr()
    assert told.out == (
        "my-level: 6 variants, which exchange seats, and are proved to be equally hard\n"
        "last-word: no variants, because each general has a distinct role in the protocol"
        " acknowledgements\n"
        "the-order: 2 variants, which exchange seats, and are proved to be equally hard\n"
        "out: 3 assignments of Week 3\n"
    )
    assert "course.key: created a new key" in told.err
    assert "it was read as Windows-1252, with the characters ë ü:" in told.err
    if sys.platform != "win32":
        assert stat.S_IMODE(Path("course.key").stat().st_mode) == 0o600
    key, pack = Path("course.key").read_bytes().strip(), open_pack("week3.pack")
    for id, name in (("ada", "Ada Lovelace"), ("zoe", "Zoë Müller"), ("bob", "Bob Stone")):
        own = open_pack(f"out/{id}.assignment")
        assert own.assignment is not None
        assert (own.student, own.assignment.name, own.assignment.pack) == (id, name, "week-3")
        assert (own.assignment.pack_digest, own.due, own.title) == (pack.digest, pack.due, pack.title)
        assert own.max_points == 9
        for level in own.levels:
            assert level.play_digest == variant(pack.level(level.id), key, id).play_digest
            assert all(stage.reference is None for stage in level.stages)


def test_solve_takes_the_lecturers_folder_and_no_file_for_students(desk, capsys):
    assert run(["pack", "levels", "-o", "week3.pack"]) == 0
    assert _assign() == 0
    zipfile.ZipFile("out/ada.assignment").extractall("unzipped")
    capsys.readouterr()
    assert run(["solve", "levels", "--json"]) == 0
    answers = [json.loads(line) for line in capsys.readouterr().out.splitlines()]
    assert [(Path(answer["file"]).stem, answer["stage"], answer["par"]) for answer in answers] == [
        ("my-level", 1, 3),
        ("last-word", 1, 1),
        ("last-word", 2, 1),
        ("last-word", 3, 1),
        ("the-order", 1, None),
    ]
    for file in ("week3.pack", "week3.pack/my-level.toml", "out/ada.assignment", "unzipped"):
        assert run(["solve", file]) == 2
        out, err = capsys.readouterr()
        assert (out, "this is homework for students" in err) == ("", True)


@pytest.mark.soak
def test_existing_assignments_are_not_overwritten(desk, capsys):
    assert run(["pack", "levels", "-o", "week3.pack"]) == 0
    assert _assign() == 0
    before = Path("out/ada.assignment").read_bytes()
    # A student who comes later gets a file, too; the others keep theirs.
    Path("students.csv").write_text(STUDENTS + "eve;Eve\n", encoding="utf-8")
    assert _assign() == 0
    assert Path("out/ada.assignment").read_bytes() == before
    assert Path("out/eve.assignment").exists()
    # So does a better text: the moves of those who have begun stay valid.
    file = desk / "levels" / "my-level.toml"
    file.write_text(file.read_text("utf-8").replace("My level", "My best level"), encoding="utf-8")
    assert run(["pack", "levels", "-o", "week3.pack"]) == 0
    assert _assign() == 0
    assert open_pack("out/ada.assignment").level("my-level").title == "My best level"
    before = Path("out/ada.assignment").read_bytes()
    Path("course.key").rename("old.key")
    capsys.readouterr()
    assert _assign() == 2
    assert "there is no such file, but out has assignments" in capsys.readouterr().err
    Path("course.key").write_text("another key of the lecturer\n")
    assert _assign() == 2
    assert "already exists with different levels" in capsys.readouterr().err
    assert Path("out/ada.assignment").read_bytes() == before
    assert _assign("--replace") == 0


def test_each_student_gets_different_exam_questions(desk, capsys):
    (desk / "levels" / "pack.toml").write_text(PACK.replace('"my-level"', '"exam-17"'), encoding="utf-8")
    # Three of 24 variants may be the same: this key gives others.
    (desk / "course.key").write_text("the key of the course 1" * 2, encoding="utf-8")
    assert run(["pack", "levels", "-o", "week3.pack"]) == 0
    assert _assign() == 0
    assert "exam-17: 24 variants, with different questions of the same kinds\n" in capsys.readouterr().out
    levels = [open_pack(f"out/{id}.assignment").level("exam-17") for id in ("ada", "zoe", "bob")]
    seeds = [level.data["stage"][0]["task"]["seed"] for level in levels]
    assert len(set(seeds)) == 3
    assert len({generators(seed) for seed in (17, *seeds)}) == 1
    assert [level.title for level in levels] == [f"Exam {seed}" for seed in seeds]
    assert levels[0].text.won.endswith(f"strategikon exam --seed {seeds[0]}")


def test_the_alike_option_gives_everyone_the_same_level(desk, capsys):
    file = desk / "levels" / "pack.toml"
    file.write_text(PACK + 'alike = ["my-level"]\n', encoding="utf-8")
    assert run(["pack", "levels", "-o", "week3.pack"]) == 0
    capsys.readouterr()
    assert _assign("--json") == 0
    records = [json.loads(line) for line in capsys.readouterr().out.splitlines()]
    assert records[0] == {"level": "my-level", "variants": 1, "why": "it is listed under “alike” in pack.toml"}
    assert records[2] == {"level": "the-order", "variants": 2, "par": [None]}
    assert records[3] == {"student": "ada", "name": "Ada Lovelace", "file": str(Path("out/ada.assignment"))}
    assert len({open_pack(record["file"]).level("my-level").play_digest for record in records[3:]}) == 1


@pytest.mark.parametrize(
    ("name", "content", "said"),
    [
        ("course.key", "short", "course.key: invalid key: it needs 16 to 4,096 characters"),
        ("students.csv", "colour;taste\nred;sweet\n", "students.csv: no column is called “id”"),
        ("week3.pack", "hello", "week3.pack: this is neither a folder nor a zip file"),
    ],
)
def test_unreadable_input_is_reported_and_nothing_is_written(desk, capsys, name, content, said):
    assert run(["pack", "levels", "-o", "week3.pack"]) == 0
    Path(name).write_text(content, encoding="utf-8")
    assert _assign() == 2
    assert said in capsys.readouterr().err
    assert not Path("out").exists()


@pytest.mark.soak
@pytest.mark.parametrize("format", [5, 9])
def test_every_shipped_level_can_be_assigned(desk, format):
    from levels.course.assignment import assignment_of

    ids = json.dumps(campaign.shipped().ids)
    text = f'format = {format}\nid = "all"\ntitle = "All"\norder = {ids}\n'
    (desk / "levels" / "pack.toml").write_text(text)
    pack = open_pack(desk / "levels")
    (desk / "ada.assignment").write_bytes(assignment_of(pack, b"0123456789abcdef", "ada"))
    assert open_pack(desk / "ada.assignment").ids == pack.ids


def test_file_names_work_on_every_system():
    ids = [
        "ada@uni.edu",
        "zoe",
        "zoë",
        "O'Neil, Sean",
        "con",
        "a/b\\c:d*?",
        "李小龙",
        "../../etc",
        "x" * 64,
        "Ada.",
        "con.x",
    ]
    names = file_names(ids)
    assert names["ada@uni.edu"] == "ada@uni.edu.assignment"
    assert names["zoe"] == "zoe.assignment"
    assert names["zoë"].startswith("zoe-")
    assert names["O'Neil, Sean"] == "O-Neil-Sean.assignment"
    assert (names["con"], names["con.x"]) == ("student-con.assignment", "student-con.x.assignment")
    assert names["../../etc"].startswith("student-")
    assert len({name.lower() for name in names.values()}) == len(ids)
    assert all(name.isascii() and not set(name) & set('/\\:*?"<>| ') for name in names.values())
