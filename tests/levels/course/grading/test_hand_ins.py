"""Finds submissions in files, folders and zip files made by people and by platforms."""

import zipfile
from io import BytesIO
from pathlib import Path

import pytest

from levels.course.grading.ownership.submissions import MAX_ZIP_ENTRIES, count_submissions, find_submissions
from levels.format.io.errors import LevelErrors
from levels.store.transcript import MAX_BYTES

WANTED = "the file to submit is the one that `strategikon export` writes"
CHANGED = f"a spreadsheet or word processor has changed this file: {WANTED}"


def zipped(files: dict[str, bytes], *, password: bool = False) -> bytes:
    buffer = BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in files.items():
            entry = zipfile.ZipInfo(name, (2026, 12, 24, 18, 0, 0))
            entry.compress_type = zipfile.ZIP_DEFLATED
            archive.writestr(entry, content)
    raw = buffer.getvalue()
    # The mark of a password stands in both headers of a file.
    return (
        raw.replace(b"PK\x03\x04\x14\0\0", b"PK\x03\x04\x14\0\1").replace(
            b"\x14\0\0\0\x08\0", b"\x14\0\1\0\x08\0"
        )
        if password
        else raw
    )


def told(path: Path) -> dict[str, str]:
    return {found.name: found.problem or found.raw.decode() for found in find_submissions([path])}


def test_folders_are_searched_and_system_files_skipped(tmp_path):
    folder = tmp_path / "week 3"
    for name in ("b/x.jsonl", "a.jsonl", ".DS_Store", "Thumbs.db", "~$a.docx", "__MACOSX/._a.jsonl"):
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(b"play")
    (folder / "loop").symlink_to(folder)
    assert told(folder) == {"week 3/a.jsonl": "play", "week 3/b/x.jsonl": "play"}
    assert count_submissions([folder]) == 2


def test_zip_files_and_nested_zips_are_read_without_unpacking(tmp_path):
    file = tmp_path / "submissions.zip"
    inner = zipped({"hand-in.jsonl": b"ada", "__MACOSX/._hand-in.jsonl": b"?"})
    umlaut = "müller_1_2_x.jsonl"
    file.write_bytes(zipped({"ada_1_2_play.zip": inner, umlaut: b"eva"}))
    assert told(file) == {
        "submissions.zip/ada_1_2_play.zip/hand-in.jsonl": "ada",
        f"submissions.zip/{umlaut}": "eva",
    }
    assert [found.time for found in find_submissions([file])] == [(2026, 12, 24, 18, 0, 0)] * 2
    assert count_submissions([file]) == 2


@pytest.mark.parametrize(
    ("content", "problem"),
    [
        (b"", "this file is empty"),
        (b" \n", "this file is empty"),
        (b"%PDF-1.7", f"this is a PDF file: {WANTED}"),
        (
            b"<p>Here is my homework.</p>",
            f"this is a web page or a text entry: {WANTED}",
        ),
        (
            b'{"format":1,engine:2,level:last-word,digest:d361',
            CHANGED,
        ),
        (
            "{“format”:1,“engine”:2,“level”:“last-word”,“digest”:“d3”}".encode("utf-16"),
            CHANGED,
        ),
        (b"PK\x03\x04 broken", "this zip file is damaged: download it again"),
        (zipped({}), "this zip file is empty"),
        (
            zipped({"word/document.xml": b""}),
            f"this is an Office file: {WANTED}",
        ),
        (
            zipped({"assignment.toml": b"", "pack.toml": b""}),
            f"this is the assignment, not the saved games: {WANTED}",
        ),
        (
            zipped({"a.zip": zipped({"b.zip": zipped({"c": b"c"})})}),
            "this is a zip file in a zip file: unpack it",
        ),
        (zipped({"a": b"secret"}, password=True), "it has a password"),
        (
            zipped({"a.zip": zipped({str(n): b"x" for n in range(MAX_ZIP_ENTRIES + 1)})}),
            "this zip file has more than 100 files",
        ),
    ],
)
def test_an_ungradable_file_is_one_submission_with_a_reason(tmp_path, content, problem):
    file = tmp_path / "x"
    file.write_bytes(content)
    assert [found.problem for found in find_submissions([file])] == [problem]


def test_unpacking_stops_at_the_size_limit(tmp_path):
    file = tmp_path / "bomb.zip"
    file.write_bytes(zipped({"ada_1_2_x.jsonl": b"0" * (4 * MAX_BYTES)}))
    assert [len(found.raw) for found in find_submissions([file])] == [MAX_BYTES + 1]


def test_a_path_that_does_not_exist_is_refused(tmp_path):
    with pytest.raises(LevelErrors, match="there is no such file or folder"):
        list(find_submissions([tmp_path / "none"]))
