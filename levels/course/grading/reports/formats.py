"""Results as a table for the terminal, as CSV and as JSON Lines."""

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict
from typing import Any, Final

from levels.course.grading.marking.marks import Mark
from levels.course.grading.marking.results import FIELDS, Result
from levels.course.grading.reports.cells import Cell, table
from levels.course.numbers import points_text

TIDY_COLUMNS: Final = (
    "student",
    "name",
    "level",
    "solved",
    "stars",
    "points",
    "moves",
    "verdict",
    "reason",
    "late",
    "plays",
    "same_file_as",
    "began_as_reported",
    "minutes_as_reported",
    "help_as_reported",
    "file",
    "student_from",
)
"""The columns of the tidy table. Unverified values are labelled “as reported”."""


def formatted(results: Sequence[Result], style: str, extra: Mapping[Mark, Any] | None = None) -> str:
    """Render the results. `extra` has more JSON fields for some of the rows."""
    rows = [(row, result) for result in results for row in result.rows]
    if style == "json":
        records = (_record(row, result) | (extra or {}).get(row, {}) for row, result in rows)
        return "".join(json.dumps(each, ensure_ascii=False) + "\n" for each in records)
    if style == "csv":
        return table(
            [(*TIDY_COLUMNS, *FIELDS), *((*_tidy_row(row), *result.cells(row)) for row, result in rows)]
        )
    width = max((len(row.level) for row, _ in rows), default=0)
    return "".join(f"{line}\n" for result in results for line in _lines(result, width))


def _tidy_row(mark: Mark) -> Sequence[Cell]:
    """The cells of `TIDY_COLUMNS`, most of which are named after a field of `Mark`."""
    renamed: dict[str, Cell] = {
        "same_file_as": " ".join(mark.same_as),
        "began_as_reported": mark.began,
        "minutes_as_reported": None if mark.seconds is None else round(mark.seconds / 60, 1),
        "help_as_reported": mark.help,
        "student_from": mark.source,
    }
    return [renamed[name] if name in renamed else getattr(mark, name) for name in TIDY_COLUMNS]


def _record(row: Mark, result: Result) -> dict[str, Any]:
    """A row as a JSON object. Unverified values go under “as_reported”."""
    record = asdict(row)
    for name in ("nights", "tested", "suspicion"):
        if not record[name]:
            del record[name]
    reported = {name: record.pop(name) for name in ("began", "seconds", "help")}
    return {**record, "as_reported": reported, **dict(zip(FIELDS, result.cells(row), strict=True))}


def _lines(result: Result, width: int) -> Iterator[str]:
    yield result.label
    for row in result.rows:
        remarks = "".join(f"; {text}" for text in (row.late, row.decision) if text)
        if row.level:
            stars = "*" * row.stars if row.solved else "-"
            points = points_text(row.points)
            yield f"  {row.level:<{width}}  {stars:<3}  {points:>4}  {row.verdict}: {row.reason}{remarks}"
        else:
            detail = f"{row.file}: {row.reason}" if row.student and row.file else row.reason
            yield f"  {row.verdict}: {detail}{remarks}"
    if result.status != "none":
        yield f"  Total: {result.text}"
