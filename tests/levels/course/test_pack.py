"""Loading packs from folders and zip files, and rejecting invalid ones."""

import shutil
import zipfile
from pathlib import Path

import pytest

from levels.course.archive import MAX_BYTES, archive_of
from levels.course.pack import open_pack
from levels.format import campaign
from levels.format.io.errors import LevelErrors
from tests.levels.course.samples import level_text

PACK = """\
format = 1
id = "week-3"
title = "Week 3: notes and votes"
order = ["seven-tents", "my-level"]
due = 2026-12-24T23:59:00+01:00

[points]
solved = 4
per_star = 2
"""


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    """A pack of a level of its own and a shipped one."""
    made = tmp_path / "week 3"
    made.mkdir()
    (made / "pack.toml").write_text(PACK, encoding="utf-8")
    (made / "my-level.toml").write_text(level_text("my-level", "My level"), encoding="utf-8")
    return made


def _errors(path: Path) -> list[str]:
    with pytest.raises(LevelErrors) as refused:
        open_pack(path)
    return [str(error).replace(f"{path}", "PACK") for error in refused.value.errors]


def test_a_folder_loads_as_a_campaign(folder):
    pack = open_pack(folder)
    assert (pack.id, pack.title, pack.student) == ("week-3", "Week 3: notes and votes", "")
    assert pack.due.isoformat() == "2026-12-24T23:59:00+01:00"
    assert [level.id for level in pack.levels] == list(pack.ids) == ["seven-tents", "my-level"]
    assert [card.title for card in pack.chapters[0].cards] == ["Seven tents", "My level"]
    assert pack.level("seven-tents").play_digest == campaign.shipped().level("seven-tents").play_digest
    assert [pack.points(stars, True) for stars in range(4)] == [4, 6, 8, 10]
    assert (pack.points(0, False), pack.max_points) == (0, 20)


def test_defaults_are_one_point_per_star_and_file_name_order(folder):
    shutil.copy(folder / "my-level.toml", folder / "a-first.toml")
    text = (folder / "a-first.toml").read_text("utf-8").replace('"my-level"', '"zebra"')
    (folder / "a-first.toml").write_text(text, encoding="utf-8")
    (folder / "pack.toml").write_text('format = 1\nid = "w"\ntitle = "W"\n', encoding="utf-8")
    pack = open_pack(folder)
    assert pack.ids == ("zebra", "my-level")
    assert [pack.points(stars, True) for stars in range(4)] == [0, 1, 2, 3]
    (folder / "again.pack").write_bytes(archive_of(pack.texts))
    assert open_pack(folder / "again.pack").ids == pack.ids
    with (folder / "pack.toml").open("a", encoding="utf-8") as file:
        file.write("[points]\nper_answer = 2\n")
    pack = open_pack(folder)
    assert (pack.points(3, True), pack.points(0, True, 10)) == (3, 20)


@pytest.mark.parametrize("inside", ["", "week 3/", "Homework/week 3/"])
def test_a_manually_zipped_folder_is_the_same_pack(folder, tmp_path, inside):
    file = tmp_path / "week3.zip"
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as archive:
        for entry in folder.iterdir():
            archive.write(entry, inside + entry.name.upper().replace(".TOML", ".Toml").lower())
        archive.writestr(f"{inside}.DS_Store", b"\0")
        archive.writestr(f"{inside}slides.pdf", b"%PDF")
        archive.writestr(f"__MACOSX/{inside}._pack.toml", b"\0\5\26\7")
    packed = open_pack(file)
    assert packed.digest == open_pack(folder).digest
    assert packed.ids == ("seven-tents", "my-level")


def test_the_bytes_do_not_depend_on_timestamps_or_line_endings(folder, tmp_path):
    first = archive_of(open_pack(folder).texts)
    for file in folder.iterdir():
        file.write_bytes(file.read_bytes().replace(b"\n", b"\r\n"))
    assert archive_of(open_pack(folder).texts) == first
    (tmp_path / "a.pack").write_bytes(first)
    assert archive_of(open_pack(tmp_path / "a.pack").texts) == first


def test_texts_and_dates_do_not_affect_the_digest(folder):
    before = open_pack(folder).digest
    for name, old, new in (
        ("pack.toml", "24T", "30T"),
        ("my-level.toml", "My level", "Another title"),
        ("pack.toml", '"seven-tents", "my-level"', '"my-level", "seven-tents"'),
    ):
        file = folder / name
        file.write_text(file.read_text("utf-8").replace(old, new), encoding="utf-8")
        assert open_pack(folder).digest == before
    file = folder / "my-level.toml"
    file.write_text(file.read_text("utf-8").replace('order = "attack"', 'order = "retreat"'), encoding="utf-8")
    assert open_pack(folder).digest != before


@pytest.mark.parametrize(
    ("old", "new", "said"),
    [
        ("+01:00", "", "PACK/pack.toml:5:7: “due” needs a time zone: write 2026-12-24T23:59:00+00:00 for"),
        (
            "T23:59:00+01:00",
            "",
            "PACK/pack.toml:5:7: “due” needs a time zone: write 2026-12-24T23:59:00+00:00 for",
        ),
        (
            "2026-12-24T23:59:00+01:00",
            '"Christmas"',
            "PACK/pack.toml:5:7: “due” must be a date and a time, as in",
        ),
        ("2026-12-24T23:59:00+01:00", '"2/3/2027"', "PACK/pack.toml:5:7: “due” could be 3 February or 2 March"),
        ("seven-tents", "seven-tent", "did you mean “seven-tents”?"),
        ('"my-level"', '"my-level", "my-level"', "PACK/pack.toml:4:37: my-level is listed twice"),
        ("per_star", "per_stars", "unknown key “per_stars”; did you mean “per_star”?"),
        ("per_star = 2", "per_star = -1", "“per_star” must be at least 0"),
        ("order = [", "order = [], x = [", "PACK/pack.toml:4:"),
    ],
)
def test_mistakes_in_pack_toml_are_reported_with_location_and_fix(folder, monkeypatch, old, new, said):
    monkeypatch.setenv("TZ", "UTC")
    (folder / "pack.toml").write_text(PACK.replace(old, new), encoding="utf-8")
    assert said in _errors(folder)[0]


def test_errors_in_all_levels_are_reported_together(folder):
    (folder / "pack.toml").write_text('format = 1\nid = "w"\ntitle = "W"\n', encoding="utf-8")
    for name in ("a", "b"):
        (folder / f"{name}.toml").write_text("format = 2\n", encoding="utf-8")
    shutil.copy(folder / "my-level.toml", folder / "twin.toml")
    told = _errors(folder)
    assert any(line.startswith("PACK/a.toml:1:10: “format” must be 1") for line in told)
    assert any(line.startswith("PACK/b.toml:1:10: “format” must be 1") for line in told)
    assert "PACK/twin.toml: " in told[-1]
    assert "has the same id, “my-level”" in told[-1]


def test_an_invalid_pack_is_refused_with_a_message(folder, tmp_path):
    assert _errors(tmp_path / "nowhere") == ["PACK: there is no such file or folder"]
    text = tmp_path / "notes.txt"
    text.write_text("hello")
    assert _errors(text) == ["PACK: this is neither a folder nor a zip file"]
    (folder / "pack.toml").rename(folder / "pack.toml.txt")
    assert _errors(folder) == [
        "PACK: there is no pack.toml in it, but there is pack.toml.txt: rename it to pack.toml"
    ]
    (folder / "pack.toml.txt").unlink()
    assert _errors(folder)[0].startswith("PACK: there is no pack.toml in it: write one with the lines id =")
    torn = tmp_path / "torn.pack"
    torn.write_bytes(archive_of({"pack.toml": PACK})[:-40])
    assert _errors(torn) == ["PACK: this zip file is damaged: copy or download it again"]


def test_sizes_are_capped_before_anything_is_unpacked(tmp_path):
    bomb = tmp_path / "bomb.pack"
    with zipfile.ZipFile(bomb, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("pack.toml", PACK.replace('"seven-tents", "my-level"', '"huge"'))
        archive.writestr("huge.toml", b" " * 50_000_000)
    assert _errors(bomb) == ["PACK/huge.toml: is larger than 64 KiB"]
    many = tmp_path / "many.pack"
    many.write_bytes(archive_of({"pack.toml": PACK, **{f"{n}.toml": "" for n in range(200)}}))
    assert _errors(many) == ["PACK: has 201 TOML files: at most 152 are allowed"]
    large = tmp_path / "large.pack"
    large.write_bytes(b"PK" + bytes(MAX_BYTES))
    assert _errors(large) == ["PACK: is larger than 8 MiB"]
