"""Saved games as JSON Lines: a header, then one line per move. See `docs/reference/files.md`.

The header names the level by its ID and its play digest (`levels.format.play_digest`). Games from the first
release have the digest of the whole level file instead, which `levels.format.upgrade.archived_levels` maps to a
play digest. Both are format 1.
"""

import json
import os
import re
import time
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any, Final, NoReturn

from levels.format.io.files import Unreadable, read_bytes
from levels.format.io.sanitize import clean, is_clean
from levels.format.io.text_encoding import decode_lossy

FORMAT: Final = 1

MAX_BYTES: Final = 8 * 2**20
MAX_LINE: Final = 4_096
MAX_HEADER: Final = 64 * 2**10
MAX_MOVES: Final = 50_000
"""Limits: bytes per file, per line and for the header line, and moves per game."""
MAX_TEXT: Final = 20_001
"""The most characters that a move can write: one more than a protocol may have."""

STUDENT: Final = 64
"""The most characters in a student's ID."""
MAX_DEAL: Final = 10**9

SANDBOX: Final = "war-room"
"""The level ID of war room games."""

Move = dict[str, Any]

_LABEL: Final = 500
_ID: Final = re.compile(r"[a-z0-9]+(-[a-z0-9]+)*\Z")
_HEADER: Final = re.compile(rb'\s*\{\s*"format"\s*:')
_DIGEST: Final = re.compile(r"[0-9a-f]{64}\Z")
_PLAY: Final = re.compile(r"[0-9a-f]{32}\Z")
_BEGAN: Final = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ\Z", re.ASCII)
MAX_ELAPSED_SECONDS: Final = 10**10
"""The largest `at`, in seconds."""

_SHAPES: Final[Mapping[str, Mapping[str, type]]] = {
    "set": {"place": int, "label": str},
    "write": {"text": str},
    "dispatch": {},
    "empty": {},
    "finish": {},
    "clock": {"time": int},
    "poke": {"label": str},
    "honest": {},
    "undo": {},
    "redo": {},
    "goto": {"node": int},
    "hint": {},
    "helped": {},
    "hinted": {"stage": int},
    "hinted-before": {"stage": int},
    "consult": {},
    "bet": {"option": int},
    "predict": {"option": int},
    "skip": {},
    "forge": {"place": int},
    "claim": {},
    "argue": {"number": int},
    "withdraw": {},
    "watch": {},
    "next": {},
    "move-on": {},
    "retry": {},
    "restart": {},
    "end": {"won": bool, "stars": int},
}
"""Move -> its other keys, with their types."""


class TranscriptError(Exception):
    """A transcript is not valid. The message is `file:line: message`, or `file: message`."""

    def __init__(self, file: str, line: int, message: str) -> None:
        self.file, self.line, self.message = clean(file), line, clean(message)
        super().__init__(f"{self.file}:{line}: {self.message}" if line else f"{self.file}: {self.message}")


def _current_rules() -> int:
    # Imported here: the campaign screen reads transcripts, and should not wait for the engine.
    from engine.model.machine import LEVEL_RULES

    return LEVEL_RULES


@dataclass(frozen=True, slots=True)
class Header:
    """The header of a transcript.

    Attributes:
        digest: the level's play digest; in games from the first release, the digest of the whole level file.
        student: the ID of the student; "" if there is none.
        setting: the setting of the war room as JSON data, with its own digest in `digest`; None for a level.
        play: 32 hexadecimal digits, unique to each game (`levels.format.play_id`); "" in games from the first
            release.
        began: when the game began, by the player's clock, in UTC (`2026-12-24T18:30:00Z`); "" if not known.
        pack: the ID of the pack that the level is from; "" for shipped levels and level files.
        deal: which cases the student was dealt; 0 unless the pack has format 2 or later.
        nights: the first and last night, if the pack sets only some.
    """

    level: str
    digest: str
    seed: int = 0
    student: str = ""
    rules: int = field(default_factory=_current_rules)
    setting: Mapping[str, Any] | None = field(default=None, hash=False)
    play: str = ""
    began: str = ""
    pack: str = ""
    deal: int = 0
    nights: tuple[int, ...] = ()

    @property
    def began_at(self) -> int | None:
        """`began` as a Unix time; None if it is not known."""
        return _seconds(self.began)

    def line(self) -> str:
        return _line(
            {
                "format": FORMAT,
                "engine": self.rules,
                "level": self.level,
                "digest": self.digest,
                "seed": self.seed,
                "student": clean(self.student, STUDENT),
                **{name: value for name in ("play", "began", "pack", "deal") if (value := getattr(self, name))},
                **({"nights": self.nights} if self.nights else {}),
                **({} if self.setting is None else {"setting": dict(self.setting)}),
            }
        )


@dataclass(frozen=True, slots=True)
class Transcript:
    """The content of a transcript.

    Attributes:
        file: the name of the file, as the caller gave it.
        moves: the moves in order, with the records of results ("end").
        length: the number of bytes in complete lines. The rest is an incomplete line.
        unended: whether the last complete line has no line break.
        lines: its line numbers in a file that may hold several games; () if it was read alone.
        times: for each move, the seconds since the game began, by the player's clock; None if not known.
    """

    file: str
    header: Header
    moves: tuple[Move, ...]
    length: int
    unended: bool = False
    lines: tuple[int, ...] = ()
    times: tuple[int | None, ...] = ()


def move_line(move: Mapping[str, Any]) -> str:
    """Serialize a move. Raises `ValueError` if it is invalid."""
    problem = move_error(move)
    if problem:
        raise ValueError(problem)
    return _line(move)


def _line(record: Mapping[str, Any]) -> str:
    return json.dumps(record, ensure_ascii=False, separators=(",", ":")) + "\n"


def _read(file: str | os.PathLike[str]) -> bytes:
    try:
        return read_bytes(file, MAX_BYTES)
    except Unreadable as unreadable:
        raise TranscriptError(os.fspath(file), 0, str(unreadable)) from None


def read_transcript(file: str | os.PathLike[str]) -> Transcript:
    """Read one game, ignoring an incomplete last line. Raises `TranscriptError` if unreadable or invalid."""
    return transcript_of(_read(file), os.fspath(file))


def read_transcripts(file: str | os.PathLike[str]) -> tuple[Transcript, ...]:
    """Read the games of an export, even if re-saved on Windows. Raises `TranscriptError` if that fails."""
    games = []
    for play in transcripts_in(_read(file), os.fspath(file)):
        if isinstance(play, TranscriptError):
            raise play
        games.append(play)
    return tuple(games)


def transcripts_in(raw: bytes, name: str) -> Iterator[Transcript | TranscriptError]:
    """Parse the games in a file lazily. `name` is the file's name in messages.

    An invalid line affects only the game that it is in.
    """
    if len(raw) > MAX_BYTES:
        yield TranscriptError(name, 0, f"is larger than {MAX_BYTES // 2**20} MiB")
        return
    lines = decode_lossy(raw).encode().replace(b"\r\n", b"\n").replace(b"\r", b"\n").split(b"\n")
    # Editors and mail programs add empty lines; the game writes none.
    numbers = [number for number, line in enumerate(lines, 1) if line.strip()]
    # Only header lines start with the format.
    starts = [i for i, number in enumerate(numbers) if _HEADER.match(lines[number - 1])]
    if not starts or starts[0] != 0:
        starts.insert(0, 0)
    for start, end in zip(starts, [*starts[1:], len(numbers)], strict=True):
        own = tuple(numbers[start:end])
        incomplete = own[-1:] == (len(lines),)
        text = b"\n".join(lines[number - 1] for number in own) + (b"" if incomplete else b"\n")
        try:
            yield replace(transcript_of(text if own else b"", name), lines=own)
        except TranscriptError as error:
            line = own[error.line - 1] if 0 < error.line <= len(own) else error.line
            yield TranscriptError(name, line, error.message)


def transcript_of(raw: bytes, file: str) -> Transcript:
    """Parse one game, or raise `TranscriptError`. `file` is the name used in messages."""
    if len(raw) > MAX_BYTES:
        raise TranscriptError(file, 0, f"is larger than {MAX_BYTES // 2**20} MiB")
    *lines, rest = raw.split(b"\n", MAX_MOVES + 2)
    if len(lines) > MAX_MOVES + 1:
        raise TranscriptError(file, 0, f"has more than {MAX_MOVES:,} moves")
    records = [_record(line, file, number) for number, line in enumerate(lines, 1)]
    length = len(raw) - len(rest)
    unended = False
    if rest:
        # The game was killed while it wrote this line. It is kept if only the line break is missing.
        try:
            record = _record(rest, file, len(lines) + 1)
            unended = not (move_error(record) if lines else _header_error(record))
        except TranscriptError:
            unended = False
        if unended:
            records.append(record)
            length = len(raw)
    if not records:
        raise TranscriptError(file, 0, "contains no saved game")
    header, *moves = records
    problem = _header_error(header)
    if problem:
        raise TranscriptError(file, 1, problem)
    for number, move in enumerate(moves, 2):
        problem = move_error(move)
        if problem:
            raise TranscriptError(file, number, problem)
    times = tuple(move.pop("at", None) for move in moves)
    return Transcript(file, _header(header), tuple(moves), length, unended, times=times)


def move_error(move: object) -> str:
    """What is wrong with a move, in a few words; "" if it is valid."""
    if not isinstance(move, Mapping) or not isinstance(move.get("move"), str):
        return "this is not a move"
    shape = _SHAPES.get(move["move"])
    if shape is None:
        return f"unknown move “{clean(move['move'], 40)}”"
    if move["move"] == "end" and "predicted" in move:
        shape = {**shape, "predicted": bool}
    if set(move) - {"at"} != {"move", *shape}:
        parts = ", ".join(shape) or "no other keys"
        return f"the move {move['move']} must have {parts}"
    for name, kind in shape.items():
        if type(move[name]) is not kind:
            return f"“{name}” of the move {move['move']} has the wrong type"
    if type(move.get("at", 0)) is not int:
        return "“at” is not a number of seconds"
    return _out_of_range(move)


_MAX_VALUES: Final[Mapping[str, int]] = {"stars": 3, "at": MAX_ELAPSED_SECONDS}
"""Upper limits for the numbers in a move. The default is one million."""


def _out_of_range(move: Mapping[str, Any]) -> str:
    for name, value in move.items():
        if type(value) is int and not 0 <= value <= _MAX_VALUES.get(name, 10**6):
            return f"“{name}” is out of range"
        if name == "text":
            if not is_clean(value, MAX_TEXT, lines=True):
                return "“text” is not a valid text"
        elif type(value) is str and (not is_clean(value, _LABEL) or not value):
            return f"“{name}” is not a valid label"
    return ""


def _header_error(header: object) -> str:
    if not isinstance(header, Mapping) or "format" not in header:
        return "this is not a transcript header"
    if header["format"] != FORMAT or type(header["format"]) is not int:
        return f"the format is not {FORMAT}: another version of the game wrote it"
    kinds = {"format": int, "engine": int, "level": str, "digest": str, "seed": int, "student": str}
    wrong = set(header) - {"setting", "play", "began", "pack", "deal", "nights"} != set(kinds)
    if wrong or any(type(header[name]) is not kind for name, kind in kinds.items()):
        return f"a header needs the keys {', '.join(kinds)}"
    if not _ID.match(header["level"]) or len(header["level"]) > 40:
        return "“level” is not a valid level id"
    if not _DIGEST.match(header["digest"]):
        return "“digest” is not a SHA-256 digest"
    if not 0 <= header["seed"] <= 2**63 or not 0 <= header["engine"] <= 10**6:
        return "a number is out of range"
    if type(deal := header.get("deal", 0)) is not int or not 0 <= deal <= MAX_DEAL:
        return f"“deal” is not a number from 0 to {MAX_DEAL:,}"
    nights = header.get("nights", [1, 1])
    if not isinstance(nights, list) or list(map(type, nights)) != [int, int] or not 1 <= nights[0] <= nights[1]:
        return "“nights” is not a first and a last night"
    if not isinstance(header.get("setting", {}), Mapping):
        return "“setting” is not a table"
    play, began, pack = (header.get(name, "") for name in ("play", "began", "pack"))
    if play != "" and not (isinstance(play, str) and _PLAY.match(play)):
        return "“play” is not 32 hexadecimal digits"
    if began != "" and _seconds(began) is None:
        return "“began” is not a time such as 2026-12-24T18:30:00Z"
    if not isinstance(pack, str) or not is_clean(pack, STUDENT):
        return "“pack” is not a valid id"
    return "" if is_clean(header["student"], STUDENT) else "“student” is not a valid id"


def _header(record: Mapping[str, Any]) -> Header:
    return Header(
        record["level"],
        record["digest"],
        record["seed"],
        record["student"],
        rules=record["engine"],
        setting=record.get("setting"),
        play=record.get("play", ""),
        began=record.get("began", ""),
        pack=record.get("pack", ""),
        deal=record.get("deal", 0),
        nights=tuple(record.get("nights", ())),
    )


def time_text(seconds: float) -> str:
    """Format a Unix time for `began`."""
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(seconds))


def _seconds(text: object) -> int | None:
    """Parse `began` into a Unix time; None if it is invalid."""
    if not isinstance(text, str) or not _BEGAN.match(text):
        return None
    try:
        return int(datetime.fromisoformat(text).timestamp())
    except ValueError:
        return None


def _record(line: bytes, file: str, number: int) -> Any:
    limit = MAX_HEADER if number == 1 else MAX_LINE + 4 * MAX_TEXT * (b'"write"' in line[:20])
    if len(line) > limit:
        raise TranscriptError(file, number, f"this line has more than {limit:,} bytes")
    try:
        return json.loads(line.decode("utf-8"), object_pairs_hook=_unique_keys, parse_constant=_reject_constant)
    except ValueError, RecursionError:
        raise TranscriptError(file, number, "this line is not a JSON object") from None


def _unique_keys(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    record = dict(pairs)
    if len(record) < len(pairs):
        raise ValueError("a key is given twice")
    return record


def _reject_constant(text: str) -> NoReturn:
    raise ValueError(f"{text} is not a number")
