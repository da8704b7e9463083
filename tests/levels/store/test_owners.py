"""Drafts and personal settings stay with their student, whoever was first on a computer."""

import json
import re
import zlib
from base64 import b64encode
from importlib import import_module
from pathlib import Path

import pytest

from levels.store.backup import load_backup, save_backup
from levels.store.home import Home
from levels.store.owners import is_personal
from levels.store.progress import ATTACKS, on_path
from levels.store.records import Students

PAGE = "first-page"
PACKS = {"": "", "week-01": "week-01.pack", "week-2": "week-2-dan.assignment", PAGE: "mine.toml"}
"""The ID of a pack -> the file that the browser has stored."""


def home_of(folder, student, pack=""):
    home = Home(folder)
    home.student, home.pack = student, pack
    return home


def computer(folder, first, current=""):
    """A folder in which `first` was the first ID."""
    Home(folder).save_students(Students(current or first, first))
    return folder


def work(folder, student, pack=""):
    home = home_of(folder, student, pack)
    home.draft(PAGE).save(f"# {student}")
    home.draft(PAGE).keep(f"# old {student}")
    home.save_settings({**home.settings, home.personal(ATTACKS): "bad-sensor:2"})
    if pack:
        (folder / "homework").mkdir(exist_ok=True)
        (folder / "homework" / PACKS[pack]).write_text(pack)


def seen(folder, student, pack=""):
    home = home_of(folder, student, pack)
    draft, stars = home.draft(PAGE), on_path(home_of(folder, student).progress()).stars("bad-sensor")
    return draft.changed(), [*draft.copies().values()], stars


def all_of(student):
    return f"# {student}", [f"# old {student}"], 2


NOTHING = None, [], 0


@pytest.mark.parametrize("pack", PACKS)
@pytest.mark.parametrize(("there", "here"), [("dan", "eve"), ("eve", "dan"), ("Dan", "dan"), ("eve", "fay")])
def test_loaded_work_goes_to_its_student(tmp_path, there, here, pack):
    source, target = computer(tmp_path / "a", there, "dan"), computer(tmp_path / "b", here, "dan")
    work(source, "dan", pack)
    for drafts in (1, 0):
        assert load_backup(target, "saved.json", save_backup(source).encode()).drafts == drafts
        assert (seen(target, "dan", pack), seen(target, "eve", pack)) == (all_of("dan"), NOTHING)


@pytest.mark.parametrize("pack", PACKS)
def test_a_file_of_release_1_0_leaves_out_the_first_id(tmp_path, pack):
    stem = f"drafts/{PAGE}-{zlib.crc32(pack.encode()):08x}" if pack else f"drafts/{PAGE}"
    files = {
        "student.json": '{"format": 1, "student": "dan", "unnamed": "dan"}',
        "settings.json": '{"path-attacks": "bad-sensor:2", "theme": "parchment"}',
        "signs.txt": "†/body\nfay/?/rows\n",
        f"homework/{PACKS[pack] or 'other.pack'}": "",
    }
    drafts = {f"{stem}.txt": "# dan", f"{stem}.copy-1.txt": "# old dan"}
    backup = {"kind": "strategikon-progress", "format": 1} | {
        key: {path: {"modified": 1, "base64": b64encode(text.encode()).decode()} for path, text in part.items()}
        for key, part in (("files", files), ("drafts", drafts))
    }
    home_of(tmp_path, "", pack).draft(PAGE).save("# eve")
    load_backup(computer(tmp_path, "eve", "dan"), "saved.json", json.dumps(backup).encode())
    assert (seen(tmp_path, "dan", pack), seen(tmp_path, "eve", pack)) == (
        all_of("dan"),
        ("# eve", *NOTHING[1:]),
    )
    assert Home(tmp_path).settings["theme"] == "parchment"
    signs = [home_of(tmp_path, each).signs for each in ("dan", "eve", "fay")]
    knows = [("†/body" in each, "?/rows" in each) for each in signs]
    assert knows == [(True, False), (False, False), (False, True)]


def test_a_file_without_any_id_goes_to_the_student_who_loads_it(tmp_path):
    work(tmp_path / "a", "")
    load_backup(
        here := computer(tmp_path / "b", "eve", "dan"), "saved.json", save_backup(tmp_path / "a").encode()
    )
    assert (seen(here, "dan"), seen(here, "eve")) == (all_of(""), NOTHING)


def test_a_loaded_draft_is_compared_with_the_one_from_before_the_id(tmp_path):
    work(there := computer(tmp_path / "a", "dan"), "dan")
    Home(here := tmp_path / "b").draft(PAGE).save("# newer")
    loaded = load_backup(computer(here, "dan"), "saved.json", save_backup(there).encode())
    text, copies, *_ = seen(here, "dan")
    assert (loaded.older_drafts, text, {*copies}) == (1, "# newer", {"# dan", "# old dan"})


def test_work_without_an_id_keeps_its_file_and_goes_to_the_first_id(tmp_path):
    work(tmp_path, "")
    assert (seen(computer(tmp_path, "ada"), "ada"), seen(tmp_path, "emil")) == (all_of(""), NOTHING)
    assert Home(tmp_path).draft(PAGE).path == tmp_path / "drafts/first-page.txt"


def test_claiming_the_work_without_an_id_takes_no_draft_and_hides_none(tmp_path):
    for student in ("ada", "emil"):
        work(computer(tmp_path, "ada"), student)
        home_of(tmp_path, student).signs.add(student)
    computer(tmp_path, "emil")  # As `whoami emil --mine` does.
    assert (seen(tmp_path, "ada"), seen(tmp_path, "emil")) == (all_of("ada"), all_of("emil"))
    assert [each in home_of(tmp_path, "emil").signs for each in ("ada", "emil")] == [False, True]


def test_setting_the_id_of_an_assignment_joins_its_draft_with_the_one_without_an_id(tmp_path):
    work(tmp_path, "", "week-2")
    work(tmp_path, "dan", "week-2")
    text, copies, *_ = seen(computer(tmp_path, "dan"), "dan", "week-2")
    assert {text, *copies} == {"# ", "# old ", "# dan", "# old dan"}


def test_every_setting_that_is_saved_as_personal_is_known_as_such():
    root, names = Path(__file__).parents[3], set()
    for file in (*root.glob("levels/**/*.py"), *root.glob("tui/**/*.py")):
        for constant in re.findall(r"\.personal\(([A-Z_]+)\)", file.read_text(encoding="utf-8")):
            names.add(getattr(import_module(".".join(file.relative_to(root).with_suffix("").parts)), constant))
    assert ATTACKS in names
    assert [name for name in (*names, "hall.last-word") if not is_personal(name)] == []
