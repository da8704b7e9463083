"""`strategikon challenge LEVEL` for a blank page: describes it, or writes or checks a protocol's file."""

from dataclasses import replace
from pathlib import Path
from textwrap import fill
from typing import Final, TextIO

from engine.oracle.question import DEFAULT_LIMITS
from levels.format.level import Level
from levels.format.page.page import page_of
from levels.io.file_errors import file_error
from levels.io.sanitize import clean
from levels.page.briefing import sections
from levels.page.certify import level_mistake
from levels.page.rulings import ErrorInRun, Ruling, rule_file
from levels.standing_orders.text.writing import command_for, create
from tui.cli.commands.output import print_json, progress_line
from tui.view.page.report import as_object, report
from tui.view.page.results import section_lines
from tui.view.panels.glyphs import UNICODE
from tui.view.panels.lines import plain

_WIDTH: Final = 79
_PROGRESS_STATES: Final = 10_000


def print_task(level: Level, *, as_json: bool, out: TextIO) -> int:
    parts = (section_lines(each, _WIDTH, UNICODE) for each in sections(page_of(level)))
    task = "\n\n".join("\n".join(map(plain, lines)) for lines in parts)
    if as_json:
        print_json({"challenge": level.id, "summary": level.title, "task": task}, out)
    else:
        start = f"Get started: {command_for(level, '--starter')} protocol.txt"
        print(level.title, task, start, sep="\n\n", file=out)
    return 0


def write_starter(level: Level, file: str, *, as_json: bool, out: TextIO) -> int:
    if not create(Path(file), page_of(level).file.page.starter.encode()):
        raise file_error(file, "already exists; choose another name, or omit --starter to check it")
    if as_json:
        print_json({"challenge": level.id, "file": clean(file)}, out)
    else:
        print(f"{clean(file)} created. Check it:\n  {command_for(level, file)}", file=out)
    return 0


def check_file(level: Level, file: str, *, as_json: bool, out: TextIO, err: TextIO) -> int:
    try:
        with progress_line("states", _PROGRESS_STATES, err) as progress:
            ruling = rule_file(page_of(level), file, replace(DEFAULT_LIMITS, on_progress=progress))
    except ErrorInRun as stopped:
        if as_json:
            print_json({**stopped.errors[0].as_object(), "run": as_object(level.id, stopped.ruling)}, out)
        else:
            _print_report(stopped.ruling, out)
        out.flush()
        print(stopped.errors[0], file=err)
        return 2
    if error := ruling.verdict.error:
        raise file_error(level.file, f"{file} {level_mistake(error)}")
    if as_json:
        print_json(as_object(level.id, ruling), out)
    else:
        _print_report(ruling, out)
    return 0 if ruling.verdict.holds else 1


def _print_report(ruling: Ruling, out: TextIO) -> None:
    for part in report(ruling, _WIDTH):
        if isinstance(part, str):
            print(fill(part, _WIDTH, subsequent_indent=" " * 5 if part.startswith(" ") else ""), file=out)
        elif part:
            print(*part, sep="\n", file=out)
