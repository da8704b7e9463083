"""Runs and reports the audits of `strategikon check --audit`."""

from collections.abc import Iterator
from pathlib import Path
from typing import TextIO

from engine.util.grammar import quantity
from levels.certification.audits.plan import audits_of
from levels.certification.audits.record import AuditRecord
from levels.certification.audits.settings import read_settings
from levels.format.io.errors import LevelError
from levels.format.io.sanitize import clean
from levels.format.level import Level
from tui.cli.commands.output import print_json
from tui.cli.progress import show_progress


def run_audits(file: str, level: Level, folder: Path, style: str, out: TextIO) -> Iterator[LevelError]:
    """Run the audits that are due, and record each pass. Yields the problems, and prints a summary at the end.

    Raises:
        LevelErrors: the settings or the record cannot be read, or the record cannot be written.
    """
    audits = audits_of(level, read_settings(folder))
    record = AuditRecord(folder, level.id, audits)
    due = record.due
    for audit in due:
        show_progress(f"Auditing {level.id}, {audit.name}...")
        problems = [f"{audit.name}: {problem}" for problem in audit.run()]
        if not problems:
            record.add(audit)
        yield from (LevelError(clean(file), 0, 0, clean(text, 1_000), level=level.id) for text in problems)
    failed = record.due
    passed = [audit for audit in due if audit not in failed]
    recorded = [audit for audit in audits if audit not in due]
    if style == "json":
        groups = {"passed": passed, "failed": failed, "recorded": recorded}
        names = {key: [audit.name for audit in group] for key, group in groups.items()}
        print_json({"file": file, "id": level.id, "audits": names}, out)
    elif style == "text" and audits:
        counts = f"{len(passed)} passed, {len(failed)} failed, {len(recorded)} not due"
        print(f"{clean(file)}: {level.id} has {quantity(len(audits), 'audit')}: {counts}", file=out)
    elif style == "text":
        print(
            f"{clean(file)}: {level.id} has no audits: they need cards or a blank page, with a solution",
            file=out,
        )
