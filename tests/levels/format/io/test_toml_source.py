"""Invalid and hostile files are refused with a clear message."""

import os
import stat
from pathlib import Path

import pytest

from levels.format.io.errors import LevelError, LevelErrors
from levels.format.io.problems import Problem
from levels.format.io.toml_source import BYTES, read_source, source_of


def refusal(raw: bytes) -> str:
    """The only error of a file, whether nothing of it can be read or all but that."""
    (error,) = errors(raw)
    return str(error)


def errors(raw: bytes) -> tuple[LevelError, ...]:
    try:
        return source_of(raw, "a.toml").errors(())
    except LevelErrors as wrong:
        return wrong.errors


@pytest.mark.parametrize(
    ("raw", "expected"),
    [
        (b"a = 1\n" * 20_000, "a.toml: is larger than 64 KiB"),
        (b"a = 1\n\n \0", "a.toml:3:2: this is not a text file: it contains a NUL byte"),
        (b"a = 1\na = 2\n", "a.toml:2:1: “a” is given twice, first on line 1"),
        (b"[x]\n[y]\n[x]\n", "a.toml:3:2: “x” is given twice, first on line 1"),
        (b"a = \n", "a.toml:1:5: the value is missing after “=”"),
        (b"a = 'x\n", "a.toml:1:5: the closing quotation mark is missing"),
        (b'b = 1\na = "x\n', "a.toml:2:5: the closing quotation mark is missing"),
        (b'a = """x\n\n', "a.toml:1:5: the closing quotation mark is missing"),
        (b"a = '''x\n\n", "a.toml:1:5: the closing quotation mark is missing"),
        (b"a 1\n", "a.toml:1:3: “=” is missing after this key"),
        (b"a = [[[[[[[[[[[1]]]]]]]]]]]", "a.toml:1:15: the nesting is too deep"),
        (b"a = " + b"[" * 60_000, "a.toml:1:15: the nesting is too deep"),
        (b"a = " + b"{a=" * 20_000, "a.toml:1:35: the nesting is too deep"),
        (b".".join([b"a"] * 32_000) + b" = 1", "a.toml:1:23: the nesting is too deep"),
        (b"[" + b".".join([b"a"] * 32_000) + b"]", "a.toml:1:24: the nesting is too deep"),
        (b"a = " + b"9" * 60_000, "a.toml: contains a number beyond 1,000,000,000"),
    ],
)
def test_a_hostile_file_is_refused(raw: bytes, expected: str) -> None:
    assert refusal(raw).startswith(expected)


def faults(raw: bytes) -> list[tuple[tuple[str | int, ...], str]]:
    return [(fault.path, fault.message) for fault in source_of(raw, "a.toml").problems]


def test_a_value_over_a_limit_is_reported_at_its_path() -> None:
    assert faults(b"a = [" + b"1," * 257 + b"]") == [
        (("a",), "this list has 257 entries: at most 256 are allowed")
    ]
    assert faults(b"a = [" + b"1," * 256 + b"]") == []
    assert faults(b"[x]\ny = [0, '" + b"z" * 4_001 + b"']") == [
        (("x", "y", 1), "this text has 4,001 characters: at most 4,000 are allowed")
    ]
    assert faults(b"a = '" + b"z" * 4_000 + b"'") == []
    assert faults(b"k" * 101 + b" = 1")[0][1] == "this key has 101 characters: at most 100 are allowed"
    assert faults(b"a = nan\nb = -inf\nc = 1e999\nd = 1e3")[2][0] == ("c",)
    assert faults(b"a = 1000000001\nb = 0x7fffffffffffffff\nc = 1_000_000_000") == [
        (("a",), "numbers beyond 1,000,000,000 are not allowed"),
        (("b",), "numbers beyond 1,000,000,000 are not allowed"),
    ]


@pytest.mark.parametrize(
    "raw",
    [
        "\n".join(f"a.b.c.d.e.f.g.h{i} = 1" for i in range(2_500)).encode(),
        b"[[a]]\n" * 10_000,
        b'a = "' + b"\\\\" * 32_000 + b'"',
        b"#" * BYTES,
        b"\n" * BYTES,
        b"a = [" + b"{}," * 21_000 + b"]",
    ],
)
def test_a_large_file_is_read_to_its_end(raw: bytes) -> None:
    assert len(raw) <= BYTES
    source_of(raw, "a.toml")


def test_a_bom_and_other_line_endings_are_accepted() -> None:
    source = source_of(b"\xef\xbb\xbfa = 1\r\nb = '''x\r\ny'''\r\n", "a.toml")
    assert source.data == {"a": 1, "b": "x\ny"}
    assert source.positions.key(("b",)).line == 2


def test_strings_are_sanitized() -> None:
    assert source_of(b'a = ["\\u001b[2J", "x\\u202ey"]', "a").data == {"a": ["[2J", "xy"]}


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("missing.toml", "there is no such file"),
        (".", "is a folder, not a file"),
        ("x" * 300 + ".toml", "cannot be read: "),
        ("nul\0.toml", "this is not a valid file name"),
    ],
)
def test_unreadable_paths_are_refused(tmp_path: Path, name: str, expected: str) -> None:
    with pytest.raises(LevelErrors) as caught:
        read_source(f"{tmp_path}/{name}")
    assert expected in str(caught.value)
    assert "\0" not in str(caught.value)


@pytest.mark.skipif(not hasattr(os, "mkfifo"), reason="no pipes with names here")
def test_an_empty_pipe_does_not_hang(tmp_path: Path) -> None:
    os.mkfifo(tmp_path / "pipe")
    with pytest.raises(LevelErrors, match="is not a regular file"):
        read_source(tmp_path / "pipe")


def test_a_file_without_permission(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file = tmp_path / "a.toml"
    file.write_text("a = 1", encoding="utf-8")

    def denied(*_: object) -> None:
        raise PermissionError(13, "Permission denied")

    monkeypatch.setattr("builtins.open", denied)
    with pytest.raises(LevelErrors, match="cannot be read: permission denied"):
        read_source(file)


@pytest.mark.skipif(os.name == "nt", reason="links need a privilege there")
def test_a_symlink_loop_is_refused(tmp_path: Path) -> None:
    link = tmp_path / "a.toml"
    link.symlink_to(link)
    assert stat.S_ISLNK(link.lstat().st_mode)
    with pytest.raises(LevelErrors, match="cannot be read"):
        read_source(link)


def test_a_long_line_is_shown_around_the_error() -> None:
    (error,) = errors(b"a = [" + b"1, " * 100 + b"], 5 # " + b"x" * 5_000)
    assert len(error.source_line) <= 80
    assert error.source_line[error.caret] == ","


@pytest.mark.parametrize(("mark", "encoding"), [(b"\xff\xfe", "utf-16-le"), (b"\xfe\xff", "utf-16-be")])
def test_a_file_that_windows_saved_in_utf_16_is_read(mark: bytes, encoding: str) -> None:
    assert source_of(mark + 'a = "é"\r\nb = 2\r\n'.encode(encoding), "a.toml").data == {"a": "é", "b": 2}


@pytest.mark.parametrize(
    ("line", "value", "said"),
    [
        ("a = “attack”", "attack", '2:5: these are curly quotes: write "attack"'),
        ('a = "attack”', "attack", '2:5: these are curly quotes: write "attack"'),
        ("a = ‘3’", 3, "2:5: these are curly quotes: write 3"),
        ("a = attack", "attack", '2:5: text needs quotation marks: write "attack"'),
        (
            "a = my own order  # or not",
            "my own order",
            '2:5: text needs quotation marks: write "my own order"',
        ),
        ("a = You, L3.  # he", "You, L3.", '2:5: text needs quotation marks: write "You, L3."'),
        (
            f"a = {'so ' * 20}on",
            f"{'so ' * 20}on",
            "2:5: text needs quotation marks: one at each end",
        ),
        ("a = 07", 7, "2:5: write 7, not 07"),
        ("a = 7 // seven", 7, "2:7: “//” does not start a comment: use #"),
        ('// a note\na = "http://x"', "http://x", "2:1: “//” does not start a comment: use #"),
        ("a = [1, // one\n2]", [1, 2], "2:9: “//” does not start a comment: use #"),
        ("/* two\nlines */\na = 7", 7, "2:1: “/*” does not start a comment: use #"),
        ("; a note\na = 7", 7, "2:1: “;” does not start a comment: use #"),
        ("-- a note\na = 7", 7, "2:1: “--” does not start a comment: use #"),
        ("a == 7", 7, "2:4: use a single “=”"),
        (
            'a = "So "it" is"',
            'So "it" is',
            '2:5: a quotation mark inside a string needs a backslash before it: \\"',
        ),
        ("a = yes", True, "2:5: write true, not yes"),
        ("a = [False]", [False], "2:6: write false, not False"),
        ("a = 4,5", 4.5, "2:6: write a decimal point, not a comma; a list needs [brackets]"),
        ("a = 1,", 1, "2:6: unexpected comma at the end of this line: delete it"),
        ("a = 1 ;  # one", 1, "2:7: unexpected semicolon at the end of this line: delete it"),
        ("a = [0 3]", [0, 3], "2:7: a comma is missing between entries of a list"),
        (
            "a = [\n[0, 1]\n[2, 3]]",
            [[0, 1], [2, 3]],
            "4:1: a comma is missing between entries of a list",
        ),
        (
            "a = { b = 1 c = 2 }",
            {"b": 1, "c": 2},
            "2:12: a comma is missing between the keys of a table in braces",
        ),
        ("a =\u00a01", 1, "2:4: there is an invisible character here: replace it with a space"),
        ("a\u00a0= 1", 1, "2:2: there is an invisible character here: replace it with a space"),
        ("a: 1", 1, "2:2: write “=” between a key and its value, not “:”"),
    ],
)
def test_a_common_mistake_is_explained_and_parsing_continues(line: str, value: object, said: str) -> None:
    source = source_of(f"x = 1\n{line}\ny = 'z'\n".encode(), "a.toml")
    assert source.data == {"x": 1, "a": value, "y": "z"}
    assert [str(error) for error in source.errors(())] == [f"a.toml:{said}"]


def test_positions_stay_correct_after_a_mistake() -> None:
    source = source_of(b"a = [yes, no, 7]\nb = { c = x, d = 5 }\n", "a.toml")
    errors = source.errors([Problem(("a", 2), "here"), Problem(("b", "d"), "there")])
    assert [f"{error.line}:{error.column}" for error in errors if error.message in ("here", "there")] == [
        "1:15",
        "2:18",
    ]


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("a = [1, 2\nb = 3\n", "2:1: the list before this is not closed: “]” is missing"),
        ("a = [1, 2\n[b]\n", "the list before this is not closed: “]” is missing"),
        ("[a\nb = 1\n", "1:3: “]” is missing here"),
        ("a = 1 b = 2\n", "1:7: unexpected text: a line can have only one key and value"),
        ("? a\n", "1:1: a line must begin with a key, a [table] or a # comment"),
    ],
)
def test_other_syntax_errors_get_a_plain_message(text: str, said: str) -> None:
    assert refusal(text.encode()).endswith(said)


@pytest.mark.parametrize(
    ("text", "lines", "data"),
    [
        ("a = [1, 2\nb = 3,\n[c]\nd = e\n", [2, 2, 4], {"a": None, "b": 3, "c": {"d": "e"}}),
        ('a = "x\nb = @\nc = 1\n', [1, 2], {"a": None, "b": None, "c": 1}),
        ("a = [\n  { b = @ },\n  { b = 1 },\n]\nc = yes", [2, 5], {"a": None, "c": True}),
        ("a 1\n[b\nc = @\n", [1, 2, 3], {"a": 1, "b": {"c": None}}),
        ("a\nb = yes", [1, 2], {"a": None, "b": True}),
    ],
)
def test_errors_after_an_unrecoverable_one(text: str, lines: list[int], data: object) -> None:
    source = source_of(text.encode(), "a.toml")
    assert sorted(error.line for error in source.errors(())) == lines
    assert source.data == data


def test_a_pasted_code_fence_is_reported() -> None:
    source = source_of(b"```toml\na = 1\nb = 2\n```\n", "a.toml")
    assert source.data == {"a": 1, "b": 2}
    assert [error.line for error in source.errors(())] == [1, 4]


def test_carriage_returns_alone_end_lines_too() -> None:
    source = source_of(b"a = 1\rb = 2\r", "a.toml")
    assert source.data == {"a": 1, "b": 2}
    assert source.positions.key(("b",)).line == 2
