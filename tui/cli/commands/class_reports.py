"""Writes the outputs of `grade` that show runs: the students' feedback, and the lecturer's report."""

from collections.abc import Sequence
from html import escape
from typing import TextIO

from levels.course.grading.class_marks import ClassMarks
from levels.course.grading.matching.matches import Comparison, match_html
from levels.course.grading.replaying.corrections import earlier_work_note
from levels.course.grading.reports.feedback import last_tries, write_feedback
from levels.course.grading.reports.insights import (
    Insight,
    Insights,
    board_of,
    places,
    spread_section,
    spreads_of,
)
from levels.course.grading.reports.misconceptions import Misconceptions
from levels.course.grading.reports.mistake_report import (
    analysis_errors_note,
    meta_tag,
    mistakes_html,
    mistakes_summary,
)
from levels.course.grading.reports.report import report
from levels.format.io.sanitize import clean
from tui.cli.commands.output import output_files
from tui.cli.progress import show_progress
from tui.view.hall.mistakes import example_text, last_try_steps


def write_class_feedback(folder: str, marked: ClassMarks, *, is_complete: bool, err: TextIO) -> list[str]:
    """A student who has left the course keeps the feedback on their work. Returns notes for the lecturer."""
    show_progress("Writing the feedback...")
    homework, enrollment, files = marked.work.homework, marked.work.enrollment, marked.files
    results = [*marked.results, *(each for each in marked.former if any(row.plays for row in each.rows))]
    tries = last_tries(homework, results, files, last_try_steps)
    quartiles = places(spreads_of(homework, marked.results, files), files)
    endings = {each.student: tries.get(each.student, "") + quartiles.get(each.student, "") for each in results}
    worksheet = {} if enrollment is None else enrollment.moodle_rows(marked.marks.accounts())
    with output_files(err) as outputs:
        return write_feedback(outputs, folder, homework, results, worksheet, endings, is_complete=is_complete)


def write_reports(
    paths: Sequence[str], marked: ClassMarks, comparison: Comparison, mistakes: Misconceptions, err: TextIO
) -> list[str]:
    """Returns notes for the lecturer."""
    if not paths:
        return []
    show_progress("Writing the report...")
    homework, week, results, files = (
        marked.work.homework,
        marked.work.options.week,
        marked.results,
        marked.files,
    )
    insights = Insights()
    for graded in files:
        insights.add(graded)
    rows, nights = marked.rows, list(mistakes.nights())
    levels = list(insights.levels(rows))
    pictures = _pictures(marked, levels)
    totals = {result.student: result.text for result in results if result.student}
    start = [*match_html(homework, comparison, results), *spread_section(spreads_of(homework, results, files))]
    left_out = list(filter(None, (earlier_work_note(files), analysis_errors_note(files))))
    notes: list[str] = []
    for path in paths:
        # The report is the same from whichever folder the command is run.
        overview = [*start, *mistakes_html(nights, example_text, week.course.name_of(path) if week else path)]
        overview += (f"<p>{escape(note, quote=False)}.</p>" for note in left_out)
        with output_files(err) as outputs:
            page = report(homework, rows, levels, pictures, totals, overview, meta_tag(nights))
            outputs.write(path, page.encode())
        notes += (*mistakes_summary(nights, path), f"The report is in {clean(path)}")
    return [*notes, *left_out]


def _pictures(marked: ClassMarks, levels: Sequence[Insight]) -> dict[str, str]:
    """A screenshot of each level's most common losing move, as SVG."""
    boards = {
        each.level: board_of(level, marked.work.given, each.commonest)
        for each in levels
        if each.commonest is not None and (level := marked.work.homework.level(each.level))
    }
    if not boards:
        return {}
    from tui.capture.screenshots import draw_boards  # Only this needs Textual.

    return dict(zip(boards, draw_boards(list(boards.values())), strict=True))
