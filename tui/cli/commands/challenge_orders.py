"""`strategikon challenge LEVEL`: describes a level of standing orders, or writes or checks a file of orders."""

import os
from dataclasses import replace
from pathlib import Path
from textwrap import fill
from typing import TextIO

from engine.language.setup import Handlers
from levels.cards.text.file import night_of, read_text
from levels.cards.text.program import LIMITS, check
from levels.cards.text.writing import assumptions, command_for, create, file_text, story_words
from levels.course.archive import is_archive
from levels.course.pack import open_pack
from levels.format.campaign import file_of
from levels.format.io.errors import file_error
from levels.format.io.sanitize import clean
from levels.format.level import Level
from levels.format.load import level_in
from tui.cli.commands.output import print_json, progress_line
from tui.cli.commands.packed_files import is_pack_file, read_level_source
from tui.view.reports.orders_file import Report

_WIDTH = 79
_PROGRESS_STATES = 10_000


def orders_level(name: str) -> Level:
    """A built-in level, a file, or PACK/NAME.toml. Raises `LevelErrors`."""
    file = file_of(name)
    if os.path.isfile(file) and is_pack_file(file):
        homework = open_pack(file)
        example = f"{homework.file}/{homework.ids[0]}.toml"
        raise file_error(file, f"this is a pack: name one of its levels, as in {example}")
    level = level_in(read_level_source(file))
    if not (level.has_nights or level.is_page):
        raise file_error("", f"“{name}” is not a level of standing orders, so it has no orders to check")
    if level.is_page and is_archive(pack := os.path.dirname(file)):
        return open_pack(pack).with_scheme(level)
    return level


def print_task(level: Level, number: int | None, *, as_json: bool, out: TextIO) -> int:
    night = night_of(level, number)
    task = f"Night {night.number} of {len(level.stages)}: {night.goal.rstrip('.')}. {assumptions(night)}"
    if as_json:
        print_json({"challenge": level.id, "summary": level.title, "task": task}, out)
    else:
        start = f"Get started: {command_for(level, '--starter')} orders.txt --night {night.number}"
        texts = (fill(each, _WIDTH) for each in (task, story_words(level)) if each)
        print(level.title, *texts, start, sep="\n\n", file=out)
    return 0


def write_starter(level: Level, file: str, number: int | None, *, as_json: bool, out: TextIO) -> int:
    """It has only the orders that the night gives to everybody."""
    night = night_of(level, number)
    fixed = {block: night.solution[block] for block in night.headings if block not in night.open}
    if not create(Path(file), file_text(level, night, night.opening(Handlers()) | fixed, file).encode()):
        raise file_error(file, "already exists; choose another name, or omit --starter to check it")
    if as_json:
        print_json({"challenge": level.id, "file": clean(file)}, out)
    else:
        print(f"{clean(file)} created. Check it:\n  {command_for(level, file)}", file=out)
    return 0


def check_file(level: Level, file: str, number: int | None, *, as_json: bool, out: TextIO, err: TextIO) -> int:
    with progress_line("states", _PROGRESS_STATES, err) as progress:
        report = Report(check(level, read_text(file), number, replace(LIMITS, on_progress=progress)))
    if as_json:
        print_json(report.as_object(), out)
    else:
        for text in report.paragraphs():
            print(fill(text, _WIDTH, subsequent_indent=" " * 9 if text.startswith(" ") else ""), file=out)
    return 0 if report.checked.verdict.holds else 1
