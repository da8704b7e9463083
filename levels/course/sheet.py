"""Reads tables as spreadsheets save them: CSV in any common encoding and with any separator, and xlsx."""

import csv
import os
import re
import sys
import warnings
import zipfile
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from io import BytesIO, StringIO
from typing import Any, Final

from engine.util.grammar import quantity
from levels.format.io.errors import decode_file, file_error
from levels.format.io.files import Unreadable, read_bytes
from levels.format.io.sanitize import clean
from levels.format.io.text_encoding import decode_lossy, encoding_of

MAX_BYTES: Final = 8 * 2**20
MAX_UNPACKED: Final = 64 * 2**20
MAX_ROWS: Final = 20_000
MAX_COLUMNS: Final = 1_000
MAX_CELL_LENGTH: Final = 400
"""Limits: bytes per file and per unpacked workbook, rows, columns, and characters per cell."""

_SEPARATORS: Final = ",;\t|"
_SEPARATOR_LINE: Final = re.compile(r"sep=(.)\s*\Z", re.IGNORECASE)
"""A first line that Excel reads as the separator."""
_KEPT_AS_TEXT: Final = re.compile(r'="(.*)"\Z')
"""A number written as a formula, so that spreadsheets keep its leading zeros."""
_ZEROS: Final = re.compile(r"00+\Z")
_BINARY: Final = re.compile(r"[\0-\x08\x0e-\x19\x1b-\x1f]")
BAD_QUOTES: Final = "quotation marks must enclose a whole cell: close or remove them"
_OTHER_FORMATS: Final = {
    b"\xd0\xcf\x11\xe0": "this is an old Excel file (.xls): save it as .xlsx or as CSV UTF-8",
    b"%PDF": "this is a PDF file: save the table as CSV UTF-8",
}


@dataclass(frozen=True, slots=True)
class Row:
    """A table row. `line` counts from 1, and `cells` are sanitized. `raw` is the CSV original, if any."""

    line: int
    cells: tuple[str, ...]
    raw: tuple[str, ...] = field(default=(), compare=False, repr=False)

    def __getitem__(self, column: int) -> str:
        """A cell; "" where the row is too short."""
        return self.cells[column] if column < len(self.cells) else ""


@dataclass(frozen=True, slots=True)
class Sheet:
    """One interpretation of a file.

    Attributes:
        rows: the rows that are not empty.
        note: any assumption that was made.
        separator: between the cells of a CSV file; "" in a workbook.
        bad_line: the line whose quotation marks ended the reading early; 0 if the whole file was read.
    """

    rows: tuple[Row, ...]
    note: str = ""
    separator: str = ""
    bad_line: int = 0

    def problems(self, header: Row, rows: Sequence[Row]) -> dict[int, str]:
        """A message for each line that keeps these rows from being read under this header."""
        found = {self.bad_line: BAD_QUOTES} if self.bad_line else {}
        if not self.separator:
            return found
        named = max((at for at, cell in enumerate(header.cells, 1) if cell), default=1)
        # Some programs end every row with a separator.
        is_padded = len({len(row.cells) for row in rows}) == 1
        for row in rows:
            sizes = f"this row has {quantity(len(row.cells), 'cell')}, but the header has {named}"
            if len(row.cells) < named:
                found[row.line] = f"{sizes}: add the missing ones, even if they are empty"
            elif (extra := row.cells[len(header.cells) or 1 :]) and (any(extra) or not is_padded):
                fix = f"remove the rest, or put quotation marks around a cell that contains “{self.separator}”"
                found[row.line] = f"{sizes}: {fix}"
        return found


def read_sheets(path: str | os.PathLike[str]) -> tuple[Sheet, ...]:
    """All ways to read a file as a table: a CSV file by each separator, or the sheets of a workbook.

    The caller picks the one that has the columns it needs.

    Raises:
        LevelErrors: the file cannot be read, is not a table, or is too large.
    """
    file = os.fspath(path)
    try:
        raw = read_bytes(path, MAX_BYTES)
        if len(raw) > MAX_BYTES:
            raise Unreadable(f"is larger than {MAX_BYTES // 2**20} MiB")
        for start, message in _OTHER_FORMATS.items():
            if raw.startswith(start):
                raise Unreadable(message)
        return tuple(_workbook(raw) if raw.startswith(b"PK") else csv_sheets(raw, file))
    except Unreadable as unreadable:
        raise file_error(file, str(unreadable)) from None


def csv_sheets(raw: bytes, file: str) -> Iterator[Sheet]:
    """A CSV file, read with each separator that it may have. Raises `Unreadable` or `LevelErrors`."""
    start = decode_lossy(raw)[:4_096]
    if control := _BINARY.search(start):
        line = len(re.findall("\r\n?|\n", start[: control.start()])) + 1
        raise Unreadable(
            f"this is neither a CSV file nor an Excel file (.xlsx): line {line} has a control character; "
            "remove it, or save the table as CSV UTF-8"
        )
    text, note = decode_file(raw, file).replace("\r\n", "\n").replace("\r", "\n"), ""
    if encoding_of(raw) == "cp1252":
        # A few accents do not prove the code page, but the lecturer can spot a wrong letter at once.
        letters = clean(" ".join(sorted({each for each in text if not each.isascii()})))
        note = (
            f"it was read as Windows-1252, with the characters {letters}: if one is wrong, save it as CSV UTF-8"
        )
    first, _, rest = text.partition("\n")
    if declared := _SEPARATOR_LINE.match(first):
        yield _csv_sheet(rest, declared[1], 2, note)
        return
    for separator in [each for each in _SEPARATORS if each in text] or [","]:
        yield _csv_sheet(text, separator, 1, note)


def _csv_sheet(text: str, separator: str, first: int, note: str) -> Sheet:
    reader = csv.reader(StringIO(text), delimiter=separator, skipinitialspace=separator != " ", strict=True)
    # Feedback comments with embedded images exceed the default limit.
    csv.field_size_limit(max(csv.field_size_limit(), MAX_BYTES))
    rows, line = [], first
    try:
        for number, cells in enumerate(reader):
            if number >= MAX_ROWS:
                raise Unreadable(f"has more than {MAX_ROWS:,} rows")
            if any(cell.strip() for cell in cells):
                rows.append(Row(line, _cells(cells), tuple(cells)))
            line = first + reader.line_num
    except csv.Error:
        return Sheet(tuple(rows), note, separator, line)
    return Sheet(tuple(rows), note, separator)


def _cells(cells: list[str]) -> tuple[str, ...]:
    if len(cells) > MAX_COLUMNS:
        raise Unreadable(f"has more than {MAX_COLUMNS:,} columns")
    return tuple(" ".join(clean(_KEPT_AS_TEXT.sub(r"\1", cell), MAX_CELL_LENGTH).split()) for cell in cells)


def _workbook(raw: bytes) -> Iterator[Sheet]:
    try:
        with zipfile.ZipFile(BytesIO(raw)) as archive:
            entries = archive.infolist()
    except zipfile.BadZipFile, ValueError, NotImplementedError:
        raise Unreadable("this Excel file is damaged: save it again") from None
    if "xl/workbook.xml" not in [entry.filename for entry in entries]:
        raise Unreadable("this is neither a CSV file nor an Excel file (.xlsx): save the table as one of them")
    if sum(entry.file_size for entry in entries) > MAX_UNPACKED:
        raise Unreadable(f"is larger than {MAX_UNPACKED // 2**20} MiB when it is unpacked")
    try:
        from openpyxl import load_workbook
    except ImportError:
        raise Unreadable(
            "Excel files need openpyxl: save the table as CSV UTF-8, or install it in the game's environment: "
            f"{sys.executable or 'python'} -m pip install openpyxl"
        ) from None
    with warnings.catch_warnings():
        # It warns of styles and drop-down lists that it does not know.
        warnings.simplefilter("ignore")
        try:
            book = load_workbook(BytesIO(raw), read_only=True, data_only=True)
            sheets = [Sheet(tuple(_sheet_rows(sheet))) for sheet in book.worksheets]
            book.close()
        except Unreadable:
            raise
        except Exception as error:
            # A damaged workbook can raise almost anything: XML errors, zip errors, missing keys.
            raise Unreadable(
                f"this Excel file cannot be read ({type(error).__name__}): save it as CSV"
            ) from None
    yield from sheets


def _sheet_rows(sheet: Any) -> Iterator[Row]:
    for number, row in enumerate(sheet.iter_rows(max_col=MAX_COLUMNS), 1):
        if number > MAX_ROWS:
            raise Unreadable(f"has more than {MAX_ROWS:,} rows")
        cells = _cells([_as_text(cell) for cell in row])
        if any(cells):
            yield Row(number, cells)


def _as_text(cell: Any) -> str:
    """A cell as Excel shows it. Long numbers arrive as floats, and leading zeros are in the number format."""
    value = cell.value
    if isinstance(value, float) and value.is_integer():
        value = int(value)
    if isinstance(value, int) and _ZEROS.match(cell.number_format):
        return str(value).zfill(len(cell.number_format))
    return "" if value is None else str(value)
