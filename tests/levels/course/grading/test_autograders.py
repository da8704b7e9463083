"""The autograders, run the way Gradescope and Classroom 50 run them."""

import hashlib
import json
import os
import subprocess
import sys
import zipfile
from io import StringIO
from pathlib import Path

import pytest

from levels.course.assignment import assigned_level
from levels.course.grading.class_work import GradingOptions
from levels.course.grading.homework import Homework, homework_of
from levels.course.grading.platforms.autograders import write_autograder
from levels.course.grading.platforms.platform_script import classroom50, gradescope
from levels.course.grading.replaying.assigned_variants import read_table, table_of
from levels.course.roster import Roster, read_roster
from levels.format.io.errors import LevelErrors
from tests.levels.course.grading.plays import play, shipped
from tests.soak import soak
from tui.cli.commands.autograder import autograder

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("quick_course")]

KEY = b"0123456789abcdef"
PACK = """\
# Extension granted to bob@example.org
format = 1
id = "week-3"
title = "Week 3"
order = ["seven-tents", "the-order"]
alike = ["the-order"]
[points]
solved = 4
per_star = 2
"""


@pytest.fixture
def homework(tmp_path: Path) -> Homework:
    (tmp_path / "week-3").mkdir()
    (tmp_path / "week-3" / "pack.toml").write_text(PACK, encoding="utf-8")
    return homework_of(tmp_path / "week-3")


@pytest.fixture
def roster(tmp_path: Path) -> Roster:
    (tmp_path / "students.csv").write_text(
        "id,email,username\nada,ada@example.org,ada-l\nbob,bob@example.org,bob-k\n", encoding="utf-8"
    )
    return read_roster(tmp_path / "students.csv")


_PLAYED: dict[tuple[str, ...], str] = {}


def hand_in(homework: Homework, student: str, name: str = "") -> str:
    assert homework.pack is not None
    levels = [assigned_level(homework.pack, id, KEY, student) for id in homework.pack.ids]
    key = (name or student, *(level.digest for level in levels))
    if key not in _PLAYED:
        _PLAYED[key] = play(levels[0], name or student, "helped") + play(levels[1], name or student, "left")
    return _PLAYED[key]


def at_gradescope(root: Path, archive: Path, text: str, *emails: str) -> Path:
    """The folder as Gradescope's harness makes it."""
    (root / "submission").mkdir(parents=True)
    zipfile.ZipFile(archive).extractall(root / "source")
    (root / "submission" / "hand-in.jsonl").write_text(text, encoding="utf-8")
    (root / "submission" / "notes.txt").write_text("my notes", encoding="utf-8")
    users = [{"email": email, "id": 1234, "name": "Ada"} for email in emails or ["Ada@example.org"]]
    (root / "submission_metadata.json").write_text(json.dumps({"id": 1, "users": users}), encoding="utf-8")
    return root


def results(root: Path) -> dict:
    return json.loads((root / "results" / "results.json").read_text("utf-8"))


@pytest.mark.parametrize("as_script", [False, soak(True)])
def test_gradescope_gets_a_test_for_each_level(tmp_path, homework, roster, as_script):
    (archive,) = write_autograder("gradescope", str(tmp_path / "out"), homework, roster, KEY)
    root = at_gradescope(tmp_path / "autograder", archive, hand_in(homework, "ada"))
    if as_script:
        # As run_autograder starts it, but with this Python, which has the libraries.
        subprocess.run([sys.executable, "source/grade.py", str(root)], cwd=root, check=True)
    else:
        gradescope(root / "source", root)
    assert results(root) == {
        "output": "",
        "output_format": "text",
        "tests": [
            {
                "name": "Seven tents",
                "score": 8,
                "max_score": 10,
                "status": "passed",
                "output": "ok: 2 of 3 stars: you took a hint",
                "output_format": "text",
            },
            {
                "name": "The order",
                "score": 0,
                "max_score": 10,
                "status": "failed",
                "output": "unfinished: not played to the end",
                "output_format": "text",
            },
        ],
    }


def test_the_folder_holds_neither_the_key_nor_names_nor_solutions(tmp_path, homework, roster):
    write_autograder("classroom50", str(tmp_path / "out"), homework, roster, KEY)
    files = {file.name: file.read_bytes() for file in (tmp_path / "out").iterdir()}
    assert sorted(files) == ["autograder.py", "game.zip", "homework.pack", "requirements.txt", "students.json"]
    secrets = (KEY, KEY.hex().encode(), b'"ada', b"ada-l", b"bob", b"example.org", b"[reference]", b"expect =")
    for name in ("homework.pack", "students.json", "autograder.py"):
        assert not [secret for secret in secrets if secret in files[name]]
    assert files["requirements.txt"].startswith(b"pydantic")
    assert b"tzdata" in files["requirements.txt"]
    assert not [name for name in (b"websockets", b"segno", b"deno") if name in files["requirements.txt"]]


@pytest.mark.soak
def test_a_friends_variant_or_name_is_detected_without_a_roster(tmp_path, homework, roster):
    (archive,) = write_autograder("gradescope", str(tmp_path / "out"), homework, roster, KEY)
    told = []
    for number, text in enumerate((hand_in(homework, "bob"), hand_in(homework, "bob", "ada"))):
        root = at_gradescope(tmp_path / str(number), archive, text)
        gradescope(root / "source", root)
        told.append(results(root)["tests"][0])
    assert [test["score"] for test in told] == [0, 0]
    assert told[0]["output"] == "other-student: the attempt names bob as its student"
    assert told[1]["output"] == "other-student: it was played on a variant that is not this student's"


def test_an_account_missing_from_the_roster_is_graded_by_its_attempts(tmp_path, homework, roster):
    (archive,) = write_autograder("gradescope", str(tmp_path / "out"), homework, roster, KEY)
    root = at_gradescope(tmp_path / "1", archive, hand_in(homework, "ada"), "private@example.com")
    gradescope(root / "source", root)
    found = results(root)
    assert found["output"] == (
        "private@example.com is not on the roster, so the autograder did not check whose attempts these are."
    )
    assert [test["score"] for test in found["tests"]] == [8, 0]


def test_classroom_50_gets_its_result(tmp_path, homework, roster):
    write_autograder("classroom50", str(tmp_path / "out"), homework, roster, KEY)
    checkout = tmp_path / "checkout"
    checkout.mkdir()
    (checkout / "hand-in.jsonl").write_text(hand_in(homework, "ada"), encoding="utf-8")
    (checkout / "README.md").write_text("# My homework\n", encoding="utf-8")
    environment = {
        "CLASSROOM": "cs-principles",
        "ASSIGNMENT": "week-3",
        "OWNER": "ada-l",
        "SUBMISSION_TAG": "submit/2026-12-20T10-00-00Z-a1b2c3d",
        "COMMIT_URL": "https://github.com/o/r/commit/a1b2c3d",
        "RELEASE_URL": "https://github.com/o/r/releases/tag/x",
    }
    classroom50(tmp_path / "out", checkout, environment)
    result = json.loads((checkout / "result.json").read_text("utf-8"))
    assert result.pop("datetime").endswith("Z")
    assert result == {
        "schema": "classroom50/result/v1",
        "classroom": "cs-principles",
        "assignment": "week-3",
        "assignment_type": "individual",
        "owner": "ada-l",
        "submission": "submit/2026-12-20T10-00-00Z-a1b2c3d",
        "commit": "https://github.com/o/r/commit/a1b2c3d",
        "release": "https://github.com/o/r/releases/tag/x",
        "review": "https://github.com/o/r/commit/a1b2c3d",
        "score": 8,
        "max-score": 20,
        "tests": [
            {
                "test-name": "seven-tents",
                "passed": True,
                "score": 8,
                "max-score": 10,
                "reason": "ok: 2 of 3 stars: you took a hint",
            },
            {
                "test-name": "the-order",
                "passed": False,
                "score": 0,
                "max-score": 10,
                "reason": "unfinished: not played to the end",
            },
        ],
    }


@pytest.fixture
def archive(tmp_path, homework, roster) -> Path:
    return write_autograder("gradescope", str(tmp_path / "scope"), homework, roster, KEY)[0]


def on_gradescope(archive: Path, text: str, *emails: str) -> dict:
    root = at_gradescope(archive.with_name("root"), archive, text, *emails)
    gradescope(root / "source", root)
    return results(root)


def on_classroom50(folder: Path, files: dict[str, str], **environment: str) -> tuple[dict, str]:
    checkout = folder.with_name("checkout")
    checkout.mkdir(exist_ok=True)
    for name, text in files.items():
        (checkout / name).write_text(text, encoding="utf-8")
    classroom50(folder, checkout, environment)
    result = json.loads((checkout / "result.json").read_text("ascii"))
    return result, (checkout / "release-body.md").read_text("utf-8")


def roster_from(folder: Path, text: str) -> Roster:
    (folder / "roster.csv").write_text(text, encoding="utf-8")
    return read_roster(folder / "roster.csv")


@pytest.mark.soak
@pytest.mark.parametrize(
    ("members", "scores"), [("ada bob", [8, 10]), soak("bob ada", [8, 10]), ("ada cleo", [8, 0])]
)
def test_a_gradescope_group_gets_the_best_attempts_of_its_members_only(tmp_path, homework, members, scores):
    roster = roster_from(tmp_path, "id,email\nada,ada@x.org\nbob,bob@x.org\ncleo,cleo@x.org\n")
    (archive,) = write_autograder("gradescope", str(tmp_path), homework, roster, KEY)
    text = hand_in(homework, "ada") + play(shipped("the-order"), "bob")
    result = on_gradescope(archive, text, *(f"{name}@x.org" for name in members.split()))
    assert [test["score"] for test in result["tests"]] == scores


@pytest.mark.soak
def test_classroom_50_accepts_a_teammates_variant_only_in_a_group(tmp_path, homework, roster):
    write_autograder("classroom50", str(tmp_path / "out"), homework, roster, KEY)
    files = {"bob.jsonl": hand_in(homework, "bob")}
    assert on_classroom50(tmp_path / "out", files, OWNER="Ada-L")[0]["score"] == 0
    files["ada.jsonl"] = play(shipped("the-order"), "ada")
    result, page = on_classroom50(tmp_path / "out", files, OWNER="Ada-L", ASSIGNMENT_TYPE="group")
    assert (result["score"], result["assignment_type"]) == (18, "group")
    assert "did not check whose attempts these are" in page


def test_classroom_50_checks_the_id_when_it_is_the_username(tmp_path, homework):
    write_autograder(
        "classroom50", str(tmp_path / "out"), homework, roster_from(tmp_path, "id\nada\nbob\n"), None
    )
    result, _ = on_classroom50(tmp_path / "out", {"a.jsonl": play(shipped("the-order"), "bob")}, OWNER="ada")
    assert result["tests"][1]["reason"].startswith("other-student")


def test_without_a_key_any_variant_counts(tmp_path, homework, roster):
    (archive,) = write_autograder("gradescope", str(tmp_path), homework, roster, None)
    assert on_gradescope(archive, hand_in(homework, "ada"))["tests"][0]["score"] == 8


def test_a_damaged_file_is_reported_as_unreadable(archive, homework):
    for test in on_gradescope(archive, hand_in(homework, "ada").replace('"', "”"))["tests"]:
        assert test["output"].startswith("unreadable: submission/hand-in.jsonl: a spreadsheet")
        assert "the file to submit" in test["output"]


def test_a_file_for_other_homework_is_reported(archive):
    output = on_gradescope(archive, play(shipped("exam-17"), "ada", "left"))["output"]
    assert "hand-in.jsonl: the attempts in this file are not part of this homework" in output


@pytest.mark.parametrize("files", [{}, {"README.md": "# Week 3"}])
def test_a_repository_without_a_submission_gets_a_result(tmp_path, homework, files):
    write_autograder("classroom50", str(tmp_path / "out"), homework, None, None)
    result, page = on_classroom50(tmp_path / "out", files)
    assert [test["reason"] for test in result["tests"]] == [
        "missing: no attempt at this level was submitted"
    ] * 2
    assert "Submit the file that `strategikon export` writes." in page


def test_classroom_50_rounds_half_points_up_and_says_so(tmp_path):
    (tmp_path / "pack.toml").write_text(PACK.replace("solved = 4", "solved = 0.5"), encoding="utf-8")
    write_autograder("classroom50", str(tmp_path / "out"), homework_of(tmp_path), None, None)
    result, page = on_classroom50(tmp_path / "out", {"a.jsonl": play(shipped("the-order"))})
    assert (result["score"], result["max-score"]) == (7, 14)
    assert "rounded from 6.5 points" in page


@pytest.mark.soak
@pytest.mark.parametrize(
    "text",
    [
        "username,first_name,last_name,email,section,github_id\nAda-L,Ada,L,a@x.org,,1\nbob-k,Bob,K,b@x.org,,2\n",
        "id,login,GitHub username\n901,al1,@ada-l\n902,bk2,https://github.com/bob-k\n903,cz3,\n",
        "id,name\nada-l,Ada L\nbob-k,Bob K\n903,Cleo Z\nd@x.org,Dan Y\n",
    ],
)
def test_the_public_table_has_only_salted_usernames_in_hash_order(tmp_path, homework, text, monkeypatch):
    monkeypatch.undo()  # Hash at the real cost.
    write_autograder("classroom50", str(tmp_path / "out"), homework, roster_from(tmp_path, text), KEY)
    table = json.loads((tmp_path / "out/students.json").read_text("utf-8"))
    salt = bytes.fromhex(table["salt"])
    first, second = sorted(
        hashlib.scrypt(name, salt=salt, n=32768, r=8, p=1, maxmem=2**26, dklen=16).hex()
        for name in (b"ada-l", b"bob-k")
    )
    assert list(table["students"].items()) == [(first, 0), (second, 1)]
    assert len(table["variants"]) == 2


def test_two_tables_share_no_hash(homework, roster):
    first, second = (json.loads(table_of(homework, roster, None))["students"] for _ in range(2))
    assert len(first | second) == 2 * len(first) > 0


def test_a_table_in_format_1_still_opens(homework):
    students = {hashlib.sha256(b"strategikon ada").hexdigest()[:32]: 0}
    roster, _ = read_table(json.dumps({"format": 1, "students": students, "variants": [{}]}), homework)
    assert (roster.find("Ada").id, roster.find("bob")) == ("0", None)


def test_the_lecturer_is_warned_before_publishing(tmp_path, homework):
    roster, out = roster_from(tmp_path, "id,github\n901,ada-l\n902,\n"), StringIO()
    with pytest.raises(LevelErrors, match=r"move roster\.csv, week-3 out of it"):
        write_autograder("classroom50", str(tmp_path), homework, roster, None)
    assert not (tmp_path / "students.json").exists()
    tmp_path /= "public"
    tmp_path.mkdir()
    autograder("classroom50", str(tmp_path), GradingOptions(homework.path, roster=roster.file), out)
    for warning in ("No GitHub username for 902,", "only by its variant"):
        assert warning in out.getvalue()
    with pytest.raises(LevelErrors, match="would be published and used for grading"):
        write_autograder("classroom50", str(tmp_path), homework, None, None)
    roster = roster_from(tmp_path, "id,github\n901,ada-l\n902,Ada-L\n")
    with pytest.raises(LevelErrors, match="“ada-l” is also on line 2"):
        write_autograder("classroom50", str(tmp_path), homework, roster, None)


NO_FORK = "import multiprocessing; multiprocessing.set_start_method('spawn')"
NO_PYDANTIC = "raise ImportError('pydantic is broken')"


@pytest.mark.soak
@pytest.mark.parametrize(
    ("platform", "module", "code", "score", "reason"),
    [
        soak("gradescope", "sitecustomize", NO_FORK, 8, "ok: 2 of 3 stars"),
        soak("classroom50", "sitecustomize", NO_FORK, 8, "ok: 2 of 3 stars"),
        ("gradescope", "pydantic", NO_PYDANTIC, 0, "ImportError: pydantic is broken"),
        soak("classroom50", "pydantic", NO_PYDANTIC, 0, "ImportError: pydantic is broken"),
        ("classroom50", "pip", "raise SystemExit('no network')", 0, "pip exited with code 1: no network"),
    ],
)
def test_the_script_always_writes_a_result(
    tmp_path, homework, roster, archive, platform, module, code, score, reason
):
    root = at_gradescope(tmp_path / "root", archive, hand_in(homework, "ada"))
    (root / "submission" / "signal.py").write_text("raise SystemExit('other homework')", encoding="utf-8")
    (tmp_path / "site").mkdir()
    for name, text in {"pip": "", module: code}.items():
        (tmp_path / "site" / f"{name}.py").write_text(text, encoding="utf-8")
    command, file = [root / "source" / "grade.py", root], root / "results" / "results.json"
    if platform == "classroom50":
        write_autograder(platform, str(tmp_path / "out"), homework, roster, KEY)
        command, file = [tmp_path / "out" / "autograder.py"], root / "submission" / "result.json"
    environment = {**os.environ, "PYTHONPATH": str(tmp_path / "site"), "OWNER": "ada-l"}
    subprocess.run([sys.executable, *command], cwd=root / "submission", env=environment, check=True)
    test = json.loads(file.read_text("utf-8"))["tests"][0]
    assert test["score"] == score
    assert reason in test["reason" if platform == "classroom50" else "output"]


@pytest.mark.skipif(os.name != "posix", reason="Gradescope runs on Linux")
def test_gradescope_gets_a_result_even_without_python(tmp_path, archive):
    root = at_gradescope(tmp_path / 'a "quoted\\" ü', archive, "")
    environment = {**os.environ, "AUTOGRADER": str(root)}
    subprocess.run(["bash", root / "source" / "run_autograder"], env=environment, check=True)
    assert results(root)["score"] == 0
    assert "not your mark" in results(root)["output"]
    assert "python/bin/python" in results(root)["output"]


def test_the_scripts_are_executable(tmp_path, homework):
    (archive,) = write_autograder("gradescope", str(tmp_path), homework, None, None)
    with zipfile.ZipFile(archive) as files:
        modes = {entry.filename: entry.external_attr >> 16 for entry in files.infolist()}
        assert (modes["setup.sh"], modes["run_autograder"], modes["grade.py"]) == (0o755, 0o755, 0o644)
        assert "students.json" not in modes
        if os.name == "posix":
            for name in ("setup.sh", "run_autograder"):
                subprocess.run(["bash", "-n"], input=files.read(name), check=True)


def test_export_needs_a_pack_and_a_key_needs_students(tmp_path, homework):
    with pytest.raises(LevelErrors, match="an autograder needs the pack"):
        write_autograder("gradescope", str(tmp_path), Homework("the campaign"), None, None)
    with pytest.raises(LevelErrors, match="the autograder needs the students"):
        write_autograder("gradescope", str(tmp_path), homework, None, KEY)
