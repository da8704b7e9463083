"""Transcripts round-trip, and invalid ones are refused."""

import json
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from levels.store.transcript import (
    MAX_BYTES,
    MAX_MOVES,
    Header,
    Move,
    Transcript,
    TranscriptError,
    move_error,
    move_line,
    read_transcript,
    read_transcripts,
    transcript_of,
)

HEADER = Header("last-word", "0" * 64, seed=7, student="Æthelred")

MOVES: list[Move] = [
    {"move": "bet", "option": 1},
    {"move": "set", "place": 3, "label": "retreat"},
    {"move": "dispatch"},
    {"move": "undo"},
    {"move": "redo"},
    {"move": "goto", "node": 2},
    {"move": "hint"},
    {"move": "forge", "place": 0},
    {"move": "claim"},
    {"move": "argue", "number": 2},
    {"move": "withdraw"},
    {"move": "next"},
    {"move": "restart"},
    {"move": "end", "won": True, "stars": 3},
]


def written(moves: list[Move], header: Header = HEADER) -> bytes:
    return (header.line() + "".join(move_line(move) for move in moves)).encode()


def test_every_move_round_trips() -> None:
    transcript = transcript_of(written(MOVES), "a.jsonl")
    assert transcript.header == HEADER
    assert list(transcript.moves) == MOVES
    assert not transcript.unended


@pytest.mark.parametrize("cut", range(1, len(written(MOVES)) - len(HEADER.line().encode())))
def test_truncation_anywhere_keeps_the_complete_lines(cut: int) -> None:
    raw = written(MOVES)[:-cut]
    transcript = transcript_of(raw, "a.jsonl")
    lines = raw.count(b"\n") - 1
    assert list(transcript.moves) == MOVES[: lines + transcript.unended]
    assert transcript.unended == (written(MOVES)[transcript.length : transcript.length + 1] == b"\n")


@given(st.binary(max_size=40))
def test_garbage_after_the_last_newline_is_dropped(rubbish: bytes) -> None:
    rubbish = rubbish.replace(b"\n", b"")
    assert transcript_of(written(MOVES) + rubbish, "a.jsonl").moves[: len(MOVES)] == tuple(MOVES)


@given(st.binary(max_size=80))
def test_garbage_anywhere_raises_only_a_transcript_error(rubbish: bytes) -> None:
    with pytest.raises(TranscriptError, match=r"^a\.jsonl:\d+: "):
        transcript_of(written(MOVES[:2]) + rubbish + b"\n" + written(MOVES), "a.jsonl")


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("{", "a.jsonl:2: this line is not a JSON object"),
        ("", "a.jsonl:2: this line is not a JSON object"),
        ("[]", "a.jsonl:2: this is not a move"),
        ("{}", "a.jsonl:2: this is not a move"),
        ('{"move":"fly"}', "a.jsonl:2: unknown move “fly”"),
        ('{"move":"\\u001b[2J"}', "a.jsonl:2: unknown move “[2J”"),
        ('{"move":"undo","node":1}', "a.jsonl:2: the move undo must have no other keys"),
        ('{"move":"set","place":1}', "a.jsonl:2: the move set must have place, label"),
        ('{"move":"set","place":true,"label":"attack"}', "“place” of the move set has the wrong type"),
        ('{"move":"set","place":1.0,"label":"attack"}', "“place” of the move set has the wrong type"),
        ('{"move":"set","place":-1,"label":"attack"}', "“place” is out of range"),
        ('{"move":"set","place":1,"label":"\\u001b"}', "“label” is not a valid label"),
        ('{"move":"set","place":1,"label":"\\ud800"}', "“label” is not a valid label"),
        ('{"move":"set","place":1,"label":""}', "“label” is not a valid label"),
        ('{"move":"end","won":true,"stars":4}', "“stars” is out of range"),
        ('{"move":"undo","move":"redo"}', "a.jsonl:2: this line is not a JSON object"),
        ('{"move":"bet","option":NaN}', "a.jsonl:2: this line is not a JSON object"),
        ("[" * 4_000, "a.jsonl:2: this line is not a JSON object"),
        ("9" * 4_000, "a.jsonl:2: this is not a move"),
        (" " * 5_000, "a.jsonl:2: this line has more than 4,096 bytes"),
    ],
)
def test_a_corrupt_line_is_reported_with_its_number(line: str, expected: str) -> None:
    with pytest.raises(TranscriptError) as caught:
        transcript_of((HEADER.line() + line + "\n" + move_line({"move": "undo"})).encode(), "a.jsonl")
    assert expected in str(caught.value)


def header_with(**changes: Any) -> bytes:
    record = {**json.loads(HEADER.line()), **changes}
    return (json.dumps({key: value for key, value in record.items() if value is not None}) + "\n").encode()


@pytest.mark.parametrize(
    "raw",
    [
        b"",
        b"\n",
        b"{}\n",
        b"[1]\n",
        b"\xff\xfe\n",
        b"\0" * 100,
        move_line({"move": "undo"}).encode(),
        HEADER.line().encode()[:-5],
        header_with(format=2),
        header_with(format=True),
        header_with(level="../../etc/passwd"),
        header_with(level="x" * 41),
        header_with(digest="0"),
        header_with(seed=-1),
        header_with(seed=None),
        header_with(student="\x1b"),
        header_with(student="x" * 65),
        header_with(colour="red"),
    ],
)
def test_a_file_without_a_header_is_refused(raw: bytes) -> None:
    with pytest.raises(TranscriptError):
        transcript_of(raw, "a.jsonl")


def test_an_oversized_transcript_is_refused() -> None:
    with pytest.raises(TranscriptError, match="larger than 8 MiB"):
        transcript_of(b"x" * (MAX_BYTES + 1), "a.jsonl")
    with pytest.raises(TranscriptError, match="more than 50,000 moves"):
        transcript_of(HEADER.line().encode() + b"{}\n" * (MAX_MOVES + 1), "a.jsonl")


def test_a_path_that_is_not_a_file_is_refused(tmp_path: Path) -> None:
    for name in ("missing", ".", "x" * 300):
        with pytest.raises(TranscriptError):
            read_transcript(tmp_path / name)


def test_the_error_message_is_printable() -> None:
    with pytest.raises(TranscriptError) as caught:
        transcript_of(b"{", "a\x1b[2J.jsonl")
    assert str(caught.value).isprintable()


def test_an_invalid_move_is_not_written() -> None:
    with pytest.raises(ValueError, match="unknown move"):
        move_line({"move": "fly"})
    assert move_error(["undo"]) == "this is not a move"


LABELS = st.sampled_from(["attack", "retreat", "silence", "tie", "capture 2 of 3", "L1"])
NUMBERS = st.integers(0, 1_000)
ANY_MOVE = st.one_of(
    st.sampled_from([{"move": name} for name in ("dispatch", "undo", "redo", "hint", "claim", "next")]),
    st.builds(lambda place, label: {"move": "set", "place": place, "label": label}, NUMBERS, LABELS),
    st.builds(lambda node: {"move": "goto", "node": node}, NUMBERS),
)


@given(st.lists(ANY_MOVE, max_size=20), st.integers(0, 2**63), st.text(max_size=80))
def test_write_and_read_round_trip(moves: list[Move], seed: int, student: str) -> None:
    header = Header("x", "f" * 64, seed, student)
    transcript: Transcript = transcript_of(written(moves, header), "a.jsonl")
    assert list(transcript.moves) == moves
    assert transcript.header.seed == seed
    assert Header("x", "f" * 64, seed, transcript.header.student).line() == header.line()


TWO = written(MOVES).decode() + written(MOVES[:3], Header("the-order", "1" * 64)).decode()


@pytest.mark.parametrize(
    "saved",
    [
        b"\xef\xbb\xbf" + TWO.encode(),
        b"\xff\xfe" + TWO.replace("\n", "\r\n").encode("utf-16-le"),
        b"\xfe\xff" + TWO.encode("utf-16-be"),
        TWO.replace("\n", "\r\n").encode(),
        TWO.replace("\n", "\r").encode(),
        ("\n" + TWO.replace('{"format":1', '\n{ "format": 1') + "\n \r\n\n").encode(),
    ],
    ids=["byte-order mark", "UTF-16", "UTF-16, big end first", "CR LF", "CR", "empty lines"],
)
def test_a_submission_resaved_by_an_editor_or_windows_is_read(tmp_path: Path, saved: bytes) -> None:
    (tmp_path / "a.jsonl").write_bytes(saved)
    first, second = read_transcripts(tmp_path / "a.jsonl")
    assert (first.header, second.header.level) == (HEADER, "the-order")
    assert (list(first.moves), list(second.moves)) == (MOVES, MOVES[:3])
    lines = saved.decode().split("\n") if b"\n \r\n" in saved else TWO.split("\n")
    assert [i for i, line in enumerate(lines, 1) if line.strip()] == [*first.lines, *second.lines]
