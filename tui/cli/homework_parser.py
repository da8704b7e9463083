"""The subcommands that publish, submit and grade homework."""

import sys
from collections.abc import Callable
from dataclasses import replace
from typing import Any

import click

from tui.cli.launch import is_path
from tui.cli.options import (
    Seconds,
    flag,
    home_folder,
    json_flag,
    output_option,
    path_option,
    seconds_option,
    states_option,
    student_option,
)
from tui.cli.progress import with_status

_ROSTER = "The class roster: a CSV or Excel file, or a Canvas or Moodle export."


@click.command()
@click.argument("ids", nargs=-1, metavar="[FILE | LEVEL...]")
@output_option(help="Output file. [named after the homework and your ID]")
@student_option
@json_flag(help="Print one JSON object per level.")
@with_status("Replaying your attempts...")
def export(ids: tuple[str, ...], output: str | None, **options: Any) -> int:
    """Export your attempts to a file that you can submit.

    FILE is a pack, your assignment or a level file, and defaults to the one you opened last. Your attempts at
    its levels are exported, solved or not, and the best one counts. A campaign LEVEL must be won first; an exam
    can be exported unfinished.
    """
    from levels.format.campaign import shipped
    from tui.cli.commands.export import export_levels, export_pack

    if not ids or (len(ids) == 1 and is_path(ids[0], shipped())):
        return export_pack(ids[0] if ids else None, output, **options, out=sys.stdout, err=sys.stderr)
    if output is None:
        raise click.UsageError("specify an output file: -o FILE")
    return export_levels(ids, output, **options, out=sys.stdout, err=sys.stderr)


@click.command()
@click.argument("id", required=False)
@click.option("--mine/--not-mine", default=None, help="Claim games saved without an ID. [yes for the first ID]")
@json_flag(help="Print a JSON object.")
@with_status("Reading your saved games...")
def whoami(id: str | None, mine: bool | None, as_json: bool) -> int:
    """Show or set your student ID.

    Use the ID your lecturer knows you by. Saved games, progress and exports are separate for each student.
    """
    from tui.cli.commands.whoami import set_student, show_student

    if id is None:
        if mine is not None:
            raise click.UsageError("--mine and --not-mine need an ID: strategikon whoami ID")
        return show_student(as_json=as_json, out=sys.stdout)
    return set_student(id, mine=mine, as_json=as_json, out=sys.stdout, err=sys.stderr)


@click.command()
@click.argument("folder", metavar="DIR")
@output_option(help="Output file. [ID.pack]")
@json_flag(help="Print a JSON object.")
@seconds_option(default=300.0, help="CPU time limit per stage. [300]")
@states_option
@click.option(
    "--move-hints/--no-move-hints",
    default=None,
    help="Include your own solutions for the hints, or let no hint give a move. [as in pack.toml]",
)
@with_status("Packing...")
def pack(folder: str, **options: Any) -> int:
    """Bundle a folder of levels into one file for students.

    DIR contains level files and a pack.toml that sets their order, points and due date. It can also be
    a .pack file, which is then packed again, or a week of the built-in course, from week-01 to week-13.
    """
    from tui.cli.commands.pack import write_pack

    return write_pack(folder, **options, out=sys.stdout)


@click.command()
@click.argument("pack", metavar="PACK")
@path_option("--roster", help=_ROSTER)
@path_option("--key-file", help="Your secret key, created if missing. You will need it for grading.")
@output_option(metavar="DIR", help="Output folder.")
@path_option("--gradebook", help="Moodle's grading worksheet, to write a zip of feedback files. [the roster]")
@click.option("--page", default="", metavar="URL", help="Where students can play in a browser.")
@click.option("--install", default="", metavar="ADDRESS", help="The wheel or git+URL that students install.")
@flag("--each", help="In a course, write a file for each student even if no level has variants.")
@flag("--replace", help="Overwrite existing assignments even if their levels differ.")
@json_flag(help="Print one JSON object per level and per student.")
@with_status("Making the assignments...")
def assign(pack: str, **options: Any) -> int:
    """Give each student an equally hard variant of a pack.

    PACK is a pack file, a folder of levels, or a built-in week such as week-01. Students open their file with
    `strategikon play FILE`. DIR also gets a table for a mail merge and a zip for Moodle. Share only DIR/handout
    with the whole class: it has their instructions.

    The course's course.toml supplies the options. Without one, pass --roster, --key-file and -o.
    """
    from tui.cli.commands.assign import AssignOptions
    from tui.cli.commands.assign import assign as assign_pack

    return assign_pack(pack, AssignOptions(**options), out=sys.stdout, err=sys.stderr)


def _penalty(_context: click.Context, _option: click.Parameter, text: str | None) -> object:
    from levels.course.penalty import read_penalty

    try:
        return None if text is None else read_penalty(text)
    except ValueError:
        raise click.UsageError(
            "--late-penalty takes points or a percentage of the maximum, such as 2 or 10%"
        ) from None


def _class_options(command: Callable[..., int]) -> Callable[..., int]:
    """The options that say which homework the submissions are for, and whose they are."""
    for option in (
        seconds_option(
            type=Seconds(0.1, 86_400), default=300.0, help="CPU time limit per attempt, and per search. [300]"
        ),
        path_option("--gradebook", help="A Canvas gradebook export or Moodle grading worksheet. [the roster]"),
        flag("--teams", help="Count each submission for everyone in its student's group in the roster."),
        path_option("--key-file", help="Your secret key, if students were assigned their own variants."),
        path_option("--roster", help=f"{_ROSTER} [the gradebook]"),
        path_option(
            "--earlier",
            metavar="PACK",
            multiple=True,
            callback=lambda context, option, paths: tuple(home_folder(context, option, path) for path in paths),
            help="Also accept work on this earlier version of the pack. Repeatable.",
        ),
        path_option(
            "--levels",
            metavar="PACK",
            help="The pack, assignment or level file to grade against. [the course's, or the campaign]",
        ),
    ):
        command = option(command)
    return command


@click.command()
@click.argument("submissions", nargs=-1)
@_class_options
@flag("--dry-run", help="Grade only these files, print the result, and store nothing in the course.")
@flag("--last", help="Count each student's last submission instead of their best.")
@click.option(
    "--format",
    "style",
    type=click.Choice(["text", "csv", "canvas", "moodle"]),
    help="csv has one row per student and level; canvas and moodle can be imported into the gradebook.",
)
@json_flag(help="Print one JSON object per student and level.")
@click.option("--column", default="", metavar="NAME", help="The gradebook column to write the marks to.")
@output_option(help="Output file.")
@path_option(
    "--decisions", help="A CSV file of your decisions, extensions and marks. New suspicions are added to it."
)
@click.option(
    "--late-penalty", metavar="POINTS", callback=_penalty, help="Deduct this per late day, such as 2 or 10%."
)
@path_option(
    "--feedback", metavar="DIR", help="Also write a feedback file for each student, and a zip for Moodle."
)
@path_option(
    "--html", help="Also write a report showing where students got stuck and their most common mistakes."
)
@click.option(
    "--autograder",
    type=(click.Choice(["gradescope", "classroom50"]), str),
    metavar="PLATFORM DIR",
    help="Instead of grading, write an autograder to DIR. PLATFORM is gradescope or classroom50.",
)
@with_status("Grading...")
def grade(
    submissions: tuple[str, ...],
    autograder: tuple[Any, str] | None,
    dry_run: bool,
    as_json: bool,
    **options: Any,
) -> int:
    """Grade submissions by replaying them.

    SUBMISSIONS are files, folders, or zip files from your course platform.

    In a course, its course.toml supplies the options. Each file is stored under its homework, whose marks are
    derived from all that is stored. Give the ID of a homework to grade that again, or nothing to bring all of
    them up to date.
    """
    from levels.course.grading.class_work import GradingOptions
    from tui.cli.commands.autograder import autograder as write_autograder
    from tui.cli.commands.grade import grade as grade_all
    from tui.cli.commands.wanted import Wanted

    wanted = Wanted(**{name: options.pop(name) for name in ("style", "output", "html", "feedback")})
    if autograder is not None:
        if options["decisions"] or options["late_penalty"] or wanted.feedback:
            raise click.UsageError(
                "an autograder cannot apply --decisions, --late-penalty or --feedback: omit them"
            )
        if options["earlier"]:
            raise click.UsageError("an autograder knows only one version of the pack: omit --earlier")
        if options["teams"]:
            raise click.UsageError("an autograder takes its teams from the platform: omit --teams")
        return write_autograder(*autograder, GradingOptions(**options), sys.stdout)
    if as_json:
        wanted = replace(wanted, style="json")
    return grade_all(
        submissions, GradingOptions(**options), wanted, dry_run=dry_run, out=sys.stdout, err=sys.stderr
    )


@click.command()
@click.argument("submissions", nargs=-1)
@_class_options
@output_option(metavar="DIR", help="Output folder. Run it again with the same one to resume.")
@path_option("--decisions", help="The decisions file of grade. It gets a row for each student's result.")
@json_flag(help="Print one JSON object per student.")
@with_status("Reading the submissions...")
def oral(submissions: tuple[str, ...], output: str | None, as_json: bool, **options: Any) -> int:
    """Write three questions about each student's own protocol.

    SUBMISSIONS are as for `grade`. Each question removes one thing from a protocol that won, and asks what the
    enemy can then do. DIR gets one printable file for the students, and one with the answers for the examiner.

    In a course, its course.toml supplies the options, and `grade` then keeps both files current.
    """
    from levels.course.grading.class_work import GradingOptions
    from tui.cli.commands.grade import grade as grade_all
    from tui.cli.commands.wanted import Wanted

    wanted = Wanted("json" if as_json else None, output, is_oral=True)
    return grade_all(submissions, GradingOptions(**options), wanted, out=sys.stdout, err=sys.stderr)


@click.command()
@click.argument("submissions", nargs=-1, required=True)
@path_option("--levels", help="The pack or level that the students played. [the course's, or the campaign]")
@output_option(required=True, metavar="DIR", help="Output folder: new or empty.")
@click.option(
    "--most", type=click.IntRange(1, 50), default=6, metavar="N", help="The most puzzles to make. [6]"
)
@json_flag(help="Print one JSON object per puzzle.")
@with_status("Reading the submissions...")
def puzzles(submissions: tuple[str, ...], **options: Any) -> int:
    """Turn a class's wrong orders into attack puzzles.

    SUBMISSIONS are as for `grade`. DIR gets a level for each of the most common mistakes, without any
    student's ID or comments, and a pack.toml for `strategikon pack DIR`.
    """
    from tui.cli.commands.puzzles import write_puzzles

    return write_puzzles(submissions, **options, out=sys.stdout, err=sys.stderr)


@click.command()
@click.argument("packs", nargs=-1, metavar="[PACK]...")
@output_option(
    required=True, metavar="DIR", help="Output folder: new, empty, or a site that you built earlier."
)
@json_flag(help="Print a JSON object.")
@with_status("Building the site...")
def page(packs: tuple[str, ...], **options: Any) -> int:
    """Build a static website that runs the game in a browser.

    PACK is a pack file or a folder of levels to include; the page starts with the first one. The first build
    downloads Pyodide, xterm.js, a font and Python libraries from npm and PyPI. Later builds work offline.
    """
    from tui.cli.commands.page import build_page

    return build_page(packs, **options, out=sys.stdout, err=sys.stderr)


COMMANDS = [export, whoami, pack, assign, grade, oral, puzzles, page]
