"""The CSV file behind `grade --decisions`. It is only ever appended to, so every edit and comment survives."""

import csv
import os
import re
from collections.abc import Iterator, Mapping, Sequence
from io import StringIO
from typing import Final

from levels.course.grading.reports.cells import cell
from levels.course.identity import plain_words
from levels.course.sheet import BAD_QUOTES, MAX_BYTES, Row, Sheet, csv_sheets
from levels.format.io.errors import LevelErrors, file_error, line_errors, write_file
from levels.format.io.files import Unreadable, read_bytes
from levels.format.io.text_encoding import decode, decode_lossy, encoding_of, newline_of

_COLUMNS: Final = ("student", "decision", "value", "comment", "name", "problem", "case")
_TEMPLATE: Final = f"""\ufeff{",".join(_COLUMNS)}
# Decide each case below: accepted (the work counts) or confirmed (it gets no points).
# Add rows for other decisions: extension (value: days or a date) / late (days) / mark (points).
""".encode()
_HOMEWORK: Final = re.compile(r"# homework: ([a-z0-9-]+)")
_CASE: Final = re.compile(r"(?i)case-(([a-z0-9]+-)*[0-9a-f]{10}|namesake)")
_REST_OF_VALUE: Final = re.compile(r"(?i)\d\d?[:.]\d\d(:\d\d)?( ?[ap]m)?|\d\d? ?[ap]m|h|hours?|weeks?|%")


class DecisionsFile:
    """A decisions file as it is on disk. One that is missing or empty starts from a template."""

    def __init__(self, path: str) -> None:
        self.path = path
        try:
            saved = read_bytes(path, MAX_BYTES) if os.path.exists(path) else b""
            if saved.startswith(b"PK") or path.lower().endswith((".xlsx", ".xls", ".ods")):
                raise Unreadable("rows cannot be added to a workbook: save it as CSV and pass that file")
            if len(saved) > MAX_BYTES:
                raise Unreadable(f"is larger than {MAX_BYTES // 2**20} MiB")
            self.is_new = not decode_lossy(saved).strip()
            self.saved = saved
            """The bytes on disk, as they were read or last written."""
            self._raw = _TEMPLATE if self.is_new else saved
            sheet, header, self._rows = self._table()
        except Unreadable as error:
            raise file_error(path, str(error)) from None
        self._separator, self._comments = sheet.separator, list(filter(_is_comment, sheet.rows))
        self._columns = [plain_words(name) for name in header.cells]
        if "total_status" in header.cells:
            raise file_error(path, "this is a table of marks: give --decisions a file of its own")
        for name in _COLUMNS:
            if self._columns.count(name) > 1:
                raise self.error({header.line: f"two columns are called “{name}”: rename one"})
        if problems := sheet.problems(header, [row for row in self._rows if self._is_shifted(row)]):
            raise self.error(problems)

    def _is_shifted(self, row: Row) -> bool:
        """Whether a row has more cells than the header, and the decision may be among the wrong ones.

        A comma in a comment is harmless after the decision. `append` may add two columns that the header lacks.
        """
        if _is_comment(row) or not any(row.cells[len(self._columns) :]):
            return False
        if "comment" not in self._columns:
            return not any(map(_CASE.fullmatch, row.cells))
        return not {"student", "decision", "value"}.isdisjoint(self._columns[self._columns.index("comment") :])

    def error(self, messages: Mapping[int, str]) -> LevelErrors:
        return line_errors(self.path, messages)

    def _table(self) -> tuple[Sheet, Row, list[Row]]:
        sheets = list(csv_sheets(self._raw, self.path))
        for sheet in sheets:
            rows = sheet.rows
            for index, row in enumerate(rows):
                if {"student", "decision"} <= set(map(plain_words, row.cells)):
                    # Sorting can move the header down. A title above it has only one cell.
                    above = [each for each in rows[:index] if sum(map(bool, each.cells)) > 1]
                    return sheet, row, [each for each in (*above, *rows[index:]) if each.cells != row.cells]
        if line := min(sheet.bad_line for sheet in sheets):
            raise self.error({line: BAD_QUOTES})
        raise self.error({1: f"the header is missing or misspelled: it should be {','.join(_COLUMNS)}"})

    def homeworks(self) -> list[tuple[int, str]]:
        """The line and ID of each comment that says which homework the file is for."""
        found = ((row.line, _HOMEWORK.fullmatch(text)) for row in self._comments for text in row.cells)
        return [(line, match[1]) for line, match in found if match]

    def records(self) -> Iterator[tuple[int, dict[str, str]]]:
        """Each row's line and its cells by column, without comment lines."""
        for row in self._rows:
            if _is_comment(row):
                continue
            record = dict.fromkeys(_COLUMNS, "") | dict(zip(self._columns, row.cells, strict=False))
            if (value := record["value"]) and (after := row[self._columns.index("value") + 1]):
                if self._separator == "," and value.isdigit() and re.fullmatch(r"\d\d?", after):
                    message = f"is the value {value}.{after}? Write it with a point, or remove “{after}”"
                    raise self.error({row.line: message})
                if _REST_OF_VALUE.fullmatch(after):
                    message = f"is the value “{value} {after}”? Write it in one cell, or remove “{after}”"
                    raise self.error({row.line: message})
            # A comma typed in a comment shifts the cells after it.
            codes = (text.lower() for text in row.cells if _CASE.fullmatch(text))
            record["case"] = next(codes, record["case"] if record["case"].startswith("case") else "")
            yield row.line, record

    def append(self, records: Sequence[Mapping[str, str]], homework: str = "") -> None:
        """Add rows atomically, in the file's own encoding, separator, column order and line endings.

        `homework` is the ID of the homework that the file is for from now on.
        """
        if not records and not homework and not self.is_new:
            return
        text, encoding = decode(self._raw), encoding_of(self._raw)
        newline = newline_of(text)
        # A file written from scratch may lack these columns. `records` finds a case in any cell.
        columns = self._columns + [name for name in ("problem", "case") if name not in self._columns]
        added = StringIO()
        added.write("" if text.endswith(("\n", "\r")) else newline)
        writer = csv.writer(added, delimiter=self._separator, lineterminator=newline)
        for record in records:
            if not _fits(record["student"], encoding):
                raise file_error(self.path, "its encoding cannot hold every student's ID: save it as CSV UTF-8")
            # The name is only a reminder, so it is left out rather than misspelled.
            shown = record if _fits(record.get("name", ""), encoding) else {**record, "name": ""}
            writer.writerow(cell(shown.get(name)) for name in columns)
        added.write(f"# homework: {homework}{newline}" if homework else "")
        self.saved = (text + added.getvalue()).encode(encoding, "replace")
        write_file(self.path, self.saved)


def _fits(text: str, encoding: str) -> bool:
    return text.encode(encoding, "replace").decode(encoding) == text


def _is_comment(row: Row) -> bool:
    return re.match(r"#(?!\d)", next(filter(None, row.cells), "#")) is not None
