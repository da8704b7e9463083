"""`strategikon puzzles`: turns a class's wrong orders into a folder of attack puzzles."""

import shlex
from collections.abc import Sequence
from pathlib import Path
from typing import TextIO

from engine.util.grammar import quantity
from levels.course.grading.class_work import GradingOptions, class_work
from levels.course.grading.ownership.submissions import count_submissions
from levels.course.grading.replaying.class_replay import ClassReplay
from levels.course.grading.reports.misconceptions import typical_wrong_orders
from levels.course.puzzle_pack import pack_texts, puzzles_of
from levels.format.io.errors import file_error, write_file
from levels.format.io.sanitize import clean
from levels.format.orders.night import Par
from tui.cli.commands.class_files import class_files
from tui.cli.commands.output import print_json
from tui.cli.commands.overwrites import require_outside
from tui.cli.progress import show_progress, with_progress


def write_puzzles(
    paths: Sequence[str], *, levels: str | None, output: str, most: int, as_json: bool, out: TextIO, err: TextIO
) -> int:
    """Returns 1 if no orders make a puzzle."""
    require_outside(output, "-o", paths)
    folder = Path(output)
    if folder.exists() and (not folder.is_dir() or any(folder.iterdir())):
        raise file_error(output, "already exists: give -o a new or empty folder")
    found = class_files(paths, levels)
    options = GradingOptions(found.levels)
    if found.course:
        options = options.for_week(found.week) if found.week else options.for_course(found.course)
    work = class_work(options)
    homework, total = work.homework, count_submissions(found.paths) if err.isatty() else 0
    graded = with_progress(ClassReplay(work, found, report=True), total, "submissions")
    wrong = typical_wrong_orders(homework, (each for _, each in graded), work.students)
    show_progress("Searching for the shortest attacks...")
    if not (puzzles := puzzles_of(wrong, most)):
        print("Nothing was written: no submission has orders that fail only against the enemy.", file=err)
        return 1
    for name, text in pack_texts(homework, (file for _, file in puzzles)).items():
        write_file(folder / name, text.encode())
    for each, file in puzzles:
        table = file.get("attack") or file["night"][0]
        par = Par(table["par"], table.get("proven", False))
        if as_json:
            about = {"level": each.level.id, "night": each.night, "mistake": each.mistake}
            print_json(
                {"id": file["id"], **about, "students": each.students, "par": par.tricks, "proven": par.proven},
                out,
            )
        else:
            facts = f"night {each.night}, " if each.night else ""
            facts += f"{quantity(each.students, 'student')}, {par.name} {par.tricks}"
            print(clean(f"{file['title']} ({facts}). {each.mistake}", 400), file=out)
    if any(isinstance(each.orders, str) for each, _ in puzzles):
        print("note: typed protocols keep their authors' names for variables, so read them first", file=err)
    print(f"Set the points and the deadline in {clean(str(folder / 'pack.toml'))}, and then run:", file=err)
    print(f"strategikon pack {shlex.quote(clean(output))}", file=err)
    return 0
