"""Writes CSV for spreadsheets and gradebooks, escaping anything that could run as a formula."""

import csv
import re
from collections.abc import Iterable, Sequence
from io import StringIO
from typing import Final

_FORMULA: Final = frozenset("=+-@＝＋－＠")
"""Excel, LibreOffice and Google Sheets treat a text that starts with one of these as a formula."""
_NEGATIVE: Final = re.compile(r"-\d[\d.,]*")

Cell = str | int | float | bool | None


def cell(value: Cell) -> str:
    """Format a cell: numbers with a decimal point, booleans as yes or no, and formulas escaped."""
    if value is None:
        return ""
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, (int, float)):
        return f"{value:.12g}" if isinstance(value, float) else str(value)
    text = value.strip()
    # A lone dash means "no value".
    return f"'{value}" if text[:1] in _FORMULA and len(text) > 1 else value


def table(rows: Iterable[Sequence[Cell]], *, keep_numbers: bool = False) -> str:
    """A table as CSV, with commas. `keep_numbers` leaves texts such as “-2.00” unescaped."""
    stream = StringIO()
    writer = csv.writer(stream, lineterminator="\n")
    for row in rows:
        writer.writerow(
            value if keep_numbers and _NEGATIVE.fullmatch(str(value)) else cell(value) for value in row
        )
    return stream.getvalue()
