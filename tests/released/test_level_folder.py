"""`load_folder` reads and checks a folder of levels."""

from importlib.resources import as_file, files
from pathlib import Path

import pytest

from levels.format.campaign import shipped
from levels.io.errors import LevelErrors
from strategikon.released.level_folder import load_folder
from tests.levels import samples

CHAPTER = """\
number = 2
title = "Second"
slides = "slide 4"
summary = "So it is."
order = ["two-boards", "not-yet"]
"""


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    inner = tmp_path / "02-second"
    inner.mkdir()
    (inner / "chapter.toml").write_text(CHAPTER, encoding="utf-8")
    (inner / "two-boards.toml").write_text(samples.STAGED, encoding="utf-8")
    (inner / "another.toml").write_text(samples.DAWN.replace("the-fourth-general", "another"), encoding="utf-8")
    (tmp_path / "the-fourth-general.toml").write_text(samples.LEVEL, encoding="utf-8")
    (tmp_path / "notes.txt").write_text("no level", encoding="utf-8")
    return tmp_path


def test_a_folder_of_chapters_and_levels(folder: Path) -> None:
    pack = load_folder(folder)
    assert [(chapter.number, chapter.title) for chapter in pack.chapters] == [(2, "Second"), (3, folder.name)]
    assert pack.ids == ("two-boards", "another", "the-fourth-general")
    assert [level.id for level in pack.levels] == list(pack.ids)
    assert pack.level("another").stages[0].player.role == "general"
    assert pack.chapter_of("another").title == "Second"
    with pytest.raises(KeyError):
        pack.level("not-yet")


def test_errors_in_all_files_are_reported(folder: Path) -> None:
    (folder / "02-second" / "another.toml").write_text("format = 1", encoding="utf-8")
    (folder / "other-name.toml").write_text(samples.LEVEL, encoding="utf-8")
    with pytest.raises(LevelErrors) as caught:
        load_folder(folder)
    text = str(caught.value)
    assert "another.toml:1:1: “title” is missing" in text
    assert "so the file must be named" in text


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("nowhere", "there is no such folder"),
        ("empty", "there are no levels in this folder"),
        ("file", "is a file, not a folder"),
        ("n\0l", "this is not a valid folder name"),
    ],
)
def test_a_missing_pack_is_an_error(tmp_path: Path, name: str, expected: str) -> None:
    (tmp_path / "empty").mkdir()
    (tmp_path / "file").write_text("", encoding="utf-8")
    with pytest.raises(LevelErrors, match=expected):
        load_folder(tmp_path / name)


def test_an_invalid_chapter_is_an_error(folder: Path) -> None:
    (folder / "02-second" / "chapter.toml").write_text(CHAPTER.replace("order", "ordre"), encoding="utf-8")
    with pytest.raises(LevelErrors, match="did you mean “order”"):
        load_folder(folder)


def test_a_chapter_can_end_with_a_table(folder: Path) -> None:
    file = folder / "02-second" / "chapter.toml"
    table = '\n[closing]\nheads = ["one", "two"]\nrows = [{ level = "another", says = ["1", "2"] }]\n'
    file.write_text(CHAPTER + table, encoding="utf-8")
    closing = load_folder(folder).chapters[0].closing
    assert closing is not None
    assert closing.rows == (("another", ("1", "2")),)
    file.write_text(CHAPTER + table.replace('"1", ', ""), encoding="utf-8")
    with pytest.raises(LevelErrors, match="1 cells for 2 headings"):
        load_folder(folder)


@pytest.mark.soak
def test_the_shipped_chapters_are_well_formed() -> None:
    with as_file(files("levels") / "campaign") as folder:
        checked = load_folder(folder)
        assert checked.level("urn").id == "urn"
    for light, chapter in zip(shipped().chapters, checked.chapters, strict=True):
        assert (light.number, light.title, light.slides, light.summary) == (
            chapter.number,
            chapter.title,
            chapter.slides,
            chapter.summary,
        )
        assert light.names == chapter.names
