"""`strategikon grade`: grades submissions by replaying them."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from html import escape
from typing import Any, Literal, TextIO

from levels.course.grading.homework import Homework, homework_of
from levels.course.grading.marking.decisions import has_confirmed_case, read_decisions
from levels.course.grading.marking.decisions_file import DecisionsFile
from levels.course.grading.marking.lateness import UNKNOWN, penalty_warning, points_per_day
from levels.course.grading.marking.marks import Marks
from levels.course.grading.marking.results import Result, results_of
from levels.course.grading.marking.review import History, depends_on_zone, record_cases, time_warnings
from levels.course.grading.matching.matches import compare, match_fields, match_html, match_summary
from levels.course.grading.ownership.submissions import find_submissions
from levels.course.grading.ownership.teams import team_notes
from levels.course.grading.platforms.autograders import Platform, write_autograder
from levels.course.grading.platforms.ledger import Enrollment, Ledger
from levels.course.grading.platforms.publishing import publishing_warnings
from levels.course.grading.platforms.uploads import CanvasUpload, Upload, moodle_upload
from levels.course.grading.replaying.assigned_variants import VariantLookup, with_other_exams_flagged
from levels.course.grading.replaying.corrections import (
    correction_notes,
    earlier_work_note,
)
from levels.course.grading.replaying.grader import UNCHECKED
from levels.course.grading.replaying.workers import SECONDS, grade_all, raise_enemy_error
from levels.course.grading.reports.feedback import last_tries, write_feedback
from levels.course.grading.reports.formats import formatted
from levels.course.grading.reports.insights import Insights, board_of, places, spread_section, spreads_of
from levels.course.grading.reports.misconceptions import Misconceptions
from levels.course.grading.reports.mistake_report import (
    analysis_errors_note,
    meta_tag,
    mistakes_html,
    mistakes_summary,
)
from levels.course.grading.reports.report import report
from levels.course.grading.reports.summary import (
    Diagnosis,
    class_summary,
    exceptions_summary,
    group_warning,
    lateness_warnings,
    ledger_summary,
    lock_warnings,
    needs_review,
    outdated_worksheet_warning,
)
from levels.course.keys import read_key
from levels.course.roster import Roster, read_roster, roster_of
from levels.format.io.errors import file_error
from levels.format.io.sanitize import clean
from levels.game.session import Session
from tui.cli.commands.assign import require_private
from tui.cli.commands.class_work import class_work, with_course, with_progress
from tui.cli.commands.output import output_files
from tui.cli.commands.overwrites import protect_files, require_outside
from tui.cli.progress import show_progress, status

Format = Literal["text", "csv", "canvas", "moodle"]
Draw = Callable[[Sequence[Session]], Sequence[str]]


def grade_options(paths: Sequence[str], options: Mapping[str, Any]) -> dict[str, Any]:
    """The arguments of `grade`. The course in the current folder supplies those that are missing."""
    filled, course, id = with_course(paths, options)
    if course and id:
        penalty, has_deadline = course.tables.late_penalty, course.due(id) or homework_of(filled["levels"]).due
        if options["late_penalty"] is None and penalty is not None and has_deadline:
            filled["late_penalty"] = penalty
        if not (options["style"] or options["as_json"]):
            filled["style"] = "csv" if course.tables.platform == "other" else course.tables.platform
            if (
                filled["style"] == "canvas"
                and not filled["gradebook"]
                and read_roster(filled["roster"]).kind != "canvas"
            ):
                fix = "export Canvas's gradebook (Grades, Export, Export Entire Gradebook), and save it there"
                raise file_error(str(course.folder(id) / "gradebook.csv"), f"there is no such file: {fix}")
            filled["output"] = options["output"] or str(course.folder(id) / "marks.csv")
    return filled | {"style": filled["style"] or "text"}


def grade(
    paths: Sequence[str],
    *,
    levels: str | None = None,
    roster: str | None = None,
    key_file: str | None = None,
    last: bool = False,
    teams: bool = False,
    style: Format = "text",
    as_json: bool = False,
    gradebook: str | None = None,
    column: str = "",
    output: str | None = None,
    html: str | None = None,
    draw: Draw | None = None,
    seconds: float = SECONDS,
    decisions: str | None = None,
    late_penalty: str | None = None,
    feedback: str | None = None,
    earlier: Sequence[str] = (),
    out: TextIO,
    err: TextIO,
) -> int:
    """Grade submissions. Returns 1 if a row needs review or a mark was not placed in the gradebook.

    `draw` renders boards as SVG for the HTML report. If the enemy is unavailable, work that needs it is
    left pending, and the error is raised after all output has been written.
    """
    inputs = (*paths, levels, *earlier, roster, key_file, gradebook)
    protect_files(output, "-o", (*inputs, decisions, html))
    protect_files(html, "--html", (*inputs, decisions))
    protect_files(feedback, "--feedback", (*inputs, decisions, html, output))
    require_outside(feedback, "--feedback", paths)
    require_outside(decisions, "--decisions", paths)
    for option, path in {
        "-o": output,
        "--html": html,
        "--feedback": feedback,
        "--decisions": decisions,
    }.items():
        require_private(option, path)
    work = class_work(paths, levels, earlier, roster, gradebook, key_file, teams)
    homework, students, book, enrollment = work.homework, work.students, work.book, work.enrollment
    notes, per_day = list(work.notes), 0 if late_penalty is None else points_per_day(late_penalty, homework)
    # Reject a wrong gradebook or decision before the lecturer has waited for grading.
    upload = _upload(style, book, homework, column)
    if decisions is not None and students is not None:
        read_decisions(DecisionsFile(decisions), students, homework)

    grader = work.grader(courses=html is not None)
    grader.feedback = grader.exact_scores = feedback is not None
    grader.compares = not homework.student  # With an assignment, a student is checking their own marks.
    # A confirmed case gives way to the student's next best attempt.
    grader.best_only = decisions is None or not has_confirmed_case(DecisionsFile(decisions))
    marks, insights, diagnosis = Marks(homework, students, last), Insights(), Diagnosis(homework)
    misconceptions = Misconceptions(homework, students)
    with status("Grading...", err):
        done = with_progress(grade_all(grader, find_submissions(paths), seconds=seconds), paths, err)
        by_number = {number: misconceptions.take(graded) for number, graded in done}
    # Without a roster, the rows follow this order. It must not depend on which worker finished first.
    by_number = dict(sorted(by_number.items()))
    files = work.with_owners(list(by_number.values()))
    files = files if homework.expected else with_other_exams_flagged(files)
    for number, graded in zip(by_number, files, strict=True):
        if enrollment is not None and enrollment.is_late(graded.account):
            graded = replace(graded, late=True)
        marks.add(number, graded)
        insights.add(graded)
        diagnosis.add(graded)
    cause = diagnosis.likely_cause(roster=roster is not None, key=key_file is not None)
    # Read it again, because the lecturer may have saved it during grading.
    file = None if decisions is None else DecisionsFile(decisions)
    history = History(homework.id, file, (output, html, feedback))
    results = _decide(marks, enrollment, file, history, per_day)
    if per_day and not homework.due and any(e.status == "graded" and e.late.source == UNKNOWN for e in results):
        raise file_error("", "no marks were written: --late-penalty needs a deadline. Add `due` to pack.toml")
    recorded = list(history.check(results, penalty=late_penalty is not None))
    if file is not None and not cause:
        recorded += record_cases(file, results, "" if history.knows_file else homework.id)
    rows = [row for result in results for row in result.rows]
    groups = "" if students is None else group_warning(rows, students)
    review = bool(cause or groups) or any(map(needs_review, rows))
    review |= any(each.dropped_cases or depends_on_zone(each) or each.status == "withheld" for each in results)
    review |= last and any(each.has_unreadable_time for each in results)

    if key_file is None and any(UNCHECKED in row.reason for row in rows):
        notes.append("these attempts are on variants: pass --key-file to check that each is the student's own")
    notes += () if cause else correction_notes(homework, rows, files)
    if output is not None or style != "text":
        notes += class_summary(homework, rows)
    if book is not None and enrollment is not None:
        notes += lateness_warnings(book, enrollment, marks)
        notes.append(outdated_worksheet_warning(enrollment, marks) if per_day or upload else "")
    notes.append("" if late_penalty is None else penalty_warning(late_penalty, homework))
    notes += team_notes(files, students)
    notes += [groups, *recorded, *time_warnings(results), *exceptions_summary(results, decisions)]
    show_progress("Comparing the submissions...")
    comparison = compare(files, homework)
    notes += match_summary(homework, comparison, results)
    if cause and (feedback is not None or (upload is not None and not as_json)):
        raise file_error("", f"no marks were written: {cause}")
    if upload is None or enrollment is None or as_json:
        text = formatted(results, "json" if as_json else style, match_fields(comparison, results))
    else:
        totals = {result.student: result.total for result in results if result.total is not None}
        ledger = Ledger(upload, enrollment, totals, marks.accounts(), _common_maximum(results))
        text = ledger.render()
        warnings = list(lock_warnings(ledger))
        notes += [*warnings, *ledger_summary(results, ledger)]
        review |= bool(warnings) or any(entry.reason for entry in ledger.entries)

    spreads = spreads_of(homework, results, files)
    if feedback is not None:
        from tui.view.pages.hall.mistakes import last_try_steps

        show_progress("Writing the feedback...")
        tries = last_tries(homework, results, files, last_try_steps)
        worksheet = {} if enrollment is None else enrollment.moodle_rows(marks.accounts())
        with output_files(err) as outputs:
            quartiles = places(spreads, files)
            notes[:0] = write_feedback(outputs, feedback, homework, results, worksheet, quartiles, tries)
    if html is not None:
        from tui.view.pages.hall.mistakes import example_text

        show_progress("Writing the report...")
        nights = list(misconceptions.nights())
        notes[:0] = mistakes_summary(nights, html)
        overview = [*match_html(homework, comparison, results), *spread_section(spreads)]
        overview += mistakes_html(nights, example_text, html)
        for left_out in filter(None, (earlier_work_note(files), analysis_errors_note(files))):
            notes.append(left_out)
            overview.append(f"<p>{escape(left_out, quote=False)}.</p>")
        page = _report(homework, results, insights, work.given, draw, overview, meta_tag(nights))
        with output_files(err) as outputs:
            outputs.write(html, page.encode())
    if output is None:
        out.write(text)
        out.flush()
    else:
        # Excel needs a byte order mark to read accents. It breaks JSON, and Canvas's test for “LastName”.
        plain = as_json or text.isascii() or text.startswith("LastName,")
        with output_files(err) as outputs:
            outputs.write(output, text.encode("utf-8" if plain else "utf-8-sig"))
        notes.append(f"The marks are in {clean(output)}")
    if not cause:
        history.save(results)
    for note in dict.fromkeys(filter(None, (*notes, cause))):
        print(note, file=err)
    raise_enemy_error(by_number.values())
    return int(review)


def autograder(
    platform: Platform,
    folder: str,
    *,
    levels: str | None,
    roster: str | None,
    key_file: str | None,
    out: TextIO,
) -> int:
    students = None if roster is None else read_roster(roster)
    key = None if key_file is None else read_key(key_file)
    files = write_autograder(platform, folder, homework_of(levels), students, key, partial(print, file=out))
    for file in files:
        print(f"{clean(str(file))}: {file.stat().st_size / 1000:,.0f} KB", file=out)
    if platform == "classroom50":
        for warning in publishing_warnings(students):
            print(f"Warning: {warning}", file=out)
    return 0


def _common_maximum(results: Sequence[Result]) -> float:
    """What the marks are out of. Without a pack, that depends on the levels that each student submitted."""
    first, *others = {each.maximum for each in results if each.total is not None and each.maximum} or {0}
    if others:
        message = "students have submitted different levels, so their marks have no common scale"
        raise file_error("", f"no marks were written: {message}. Pass the homework with --levels")
    return first


def _decide(
    marks: Marks, enrollment: Enrollment | None, file: DecisionsFile | None, history: History, per_day: float
) -> list[Result]:
    """Compute the results, applying each of the lecturer's decisions to the work it was made for."""
    statuses = {} if enrollment is None else enrollment.statuses(marks.accounts())
    roster = marks.roster or roster_of(marks.accounts())
    decisions = {} if file is None else read_decisions(file, roster, marks.homework)
    for id, work in marks.fingerprints().items():
        if id in decisions:
            decisions[id].bind(id, work, history.work)
    return list(results_of(marks, decisions, statuses, per_day))


def _report(
    homework: Homework,
    results: Sequence[Result],
    insights: Insights,
    given: VariantLookup | None,
    draw: Draw | None,
    overview: Sequence[str],
    head: str,
) -> str:
    """Build the lecturer's HTML report, with a screenshot of each level's most common losing move."""
    rows = [row for result in results for row in result.rows]
    levels, boards = list(insights.levels(rows)), {}
    for insight in levels if draw is not None else ():
        level = homework.level(insight.level)
        if level is not None and insight.commonest is not None:
            boards[insight.level] = board_of(level, given, insight.commonest)
    pictures = draw(list(boards.values())) if draw is not None and boards else ()
    totals = {result.student: result.text for result in results if result.student}
    return report(homework, rows, levels, dict(zip(boards, pictures, strict=True)), totals, overview, head)


def _upload(style: Format, book: Roster | None, homework: Homework, column: str) -> Upload | None:
    """Return the gradebook column for the marks, or None unless the format is Canvas or Moodle."""
    if style not in ("canvas", "moodle"):
        return None
    if book is None:
        message = f"this format needs the list of students: export it from {style.title()} and pass --gradebook"
        raise file_error("", message)
    return CanvasUpload(book, homework.title, column) if style == "canvas" else moodle_upload(book, column)
