"""The view of the task "exam": each question with its picture and options, and the score at the end."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from itertools import zip_longest
from typing import Any, ClassVar

from engine.util.grammar import upper
from levels.generals.exam_paper.question import DataTable, ExamQuestion, QuestionPart
from levels.generals.tasks.exam import Exam, ExamState
from levels.key_text import KeyText
from levels.stage.snapshot import Snapshot
from tui.view.board.letter_keys import choice_row, option_row
from tui.view.board.model import Board, Panel
from tui.view.board.pixels import portrait
from tui.view.board.scene import Scene, scene_of
from tui.view.draw.body import Body, Prose, RenderContext, Row, drawn
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.glyphs import spell
from tui.view.draw.grid import Grid, GridCell, GridRow
from tui.view.draw.lines import Drawing, InkLine, Line, Place, fill, prose, restyle, stack
from tui.view.draw.rows import Rows
from tui.view.draw.sketch import Sketch
from tui.view.generals.panels.review import review_lines
from tui.view.generals.tasks import exam_pictures as pictures
from tui.view.stage.assemble import assemble_board
from tui.view.stage.task_view import TaskView

QUESTION_HELP = "Everything you need to answer. The correct answers are shown at the end."
ANSWER_HELP = KeyText(
    "{pointing}The arrows select an answer and {act} marks it. {Press} {act} again to submit it. "
    "You get one try for each question."
)
ANSWERS_HELP = "Your answers, the right ones, and why they are right."


def board(snapshot: Snapshot, task: Exam) -> Board:
    now: ExamState = snapshot.run.now
    done, all_ = len(now.handed), len(task.questions)
    told = f"{task.score(now)} right so far" if done else ""
    if done == all_ or not snapshot.batch:
        review = Prose(tuple(review_lines(task.answered(now))))
        panels = [Panel("answers", "Your answers", review, "main", ANSWERS_HELP, first=True)]
        return assemble_board(snapshot, None, panels, "", f"{task.score(now)} of {all_} right")
    question = task.questions[done]
    panels = [
        Panel("question", question.title, _question_body(question), "main", QUESTION_HELP, asks=question.asked),
        Panel("answer", "Your answer", _answer(question, snapshot.drafts), "low", ANSWER_HELP, first=True),
    ]
    return assemble_board(
        snapshot, None, panels, _status(question, snapshot.drafts), told, f"question {done + 1} of {all_}"
    )


def exhibit_body(exhibit: Any) -> Body:
    return _table_body(exhibit) if isinstance(exhibit, DataTable) else Prose(tuple(map(Line, exhibit.lines())))


def _table_body(table: DataTable) -> Body:
    if not table.headings:
        return Rows((), tuple(map(Row, table.rows)))
    rows = (
        GridRow(label, tuple(GridCell(text, mark="self" if text == "·" else "") for text in cells))
        for label, *cells in table.rows
    )
    return Grid(table.headings[0], table.headings[1:], tuple(rows))


def _question_body(question: ExamQuestion) -> Body:
    above = (Line(question.text), Line(""))
    shows = exhibit_body(question.exhibit)
    if isinstance(shows, Rows | Grid):
        return replace(shows, above=above)
    assert isinstance(shows, Prose)
    return Prose((*above, *shows.lines))


def _answer(question: ExamQuestion, drafts: Mapping[int, str]) -> Rows:
    above = (Line(question.asked),)
    if len(question.asks) == 1:
        return Rows((), _options(question.asks[0], drafts.get(0, "")), above)
    rows = tuple(
        choice_row((upper(ask.about), drafts.get(place) or "?"), place, drafts.get(place, ""), ask.options, "")
        for place, ask in enumerate(question.asks)
    )
    return Rows((), rows, above)


def _options(ask: QuestionPart, selected: str) -> tuple[Row, ...]:
    notes = ask.notes or ("",) * len(ask.options)
    return tuple(
        option_row((option, note) if note else (option,), 0, selected, ask.options, option)
        for option, note in zip(ask.options, notes, strict=True)
    )


def _status(question: ExamQuestion, drafts: Mapping[int, str]) -> str:
    if len(drafts) == len(question.asks):
        return "Submit when you are sure."
    return "Choose an answer, then submit it." if len(question.asks) == 1 else "Answer each part, then submit."


@dataclass(frozen=True)
class QuestionExhibit(Exhibit):
    """A question. `marks` says which of the earlier answers were right, out of `total` questions."""

    MIN_WIDTH: ClassVar[int] = 76

    question: ExamQuestion
    rows: tuple[Row, ...]
    marks: tuple[bool, ...]
    total: int

    def choices(self) -> Mapping[Place, Row]:
        return {(at, 0): row for at, row in enumerate(self.rows)}

    @property
    def _noted(self) -> bool:
        """Whether the options have notes that fit beside them. The others fit only below the scene."""
        return len(self.question.asks) == 1 and len(self.rows[0].cells) > 1 and len(self.rows) <= 4

    def detail_pane(self, cursor: Place | None) -> Prose:
        row = self.choices().get(cursor) if cursor else None
        if row and not row.sets:
            return Prose(())
        return Prose((Line(": ".join(row.cells)),) if row and row.cells[1:] and not self._noted else ())

    def draw(self, room: RenderContext) -> Drawing:
        room = replace(room, width=max(8, room.width - 2))
        text = prose(Line(self.question.text), room.width, room.glyphs, letters=False)
        asked = [restyle(line, "bold") for line in prose(Line(self.question.asked), room.width, room.glyphs)]
        answers = self._answers(room)
        lines, starts = stack(
            [[self._title(room), *text], self._facts(room), [*asked, *answers.lines, *self._options(room)]],
            room.height,
        )
        top = max(0, room.height - len(lines)) // 2
        spots = [replace(spot, x=spot.x + 1, y=spot.y + top + starts[2] + len(asked)) for spot in answers.spots]
        return Drawing([*[()] * top, *(((" ", "plain"), *line) for line in lines)], spots)

    def _options(self, room: RenderContext) -> list[InkLine]:
        """The options of the selected part. Every part takes the same height, so that nothing moves."""
        parts = {
            at: prose(Line(f"Options: {', '.join(row.options)}"), room.width, room.glyphs)
            for at, row in self.choices().items()
            if not row.sets
        }
        lines = parts.get(room.cursor or (0, 0), [])
        return [*lines, *[()] * (max(map(len, parts.values()), default=0) - len(lines))]

    def _title(self, room: RenderContext) -> InkLine:
        glyphs = room.glyphs
        marks = [
            (f" {glyphs.check}", "loyal") if right else (f" {glyphs.cross}", "lie") for right in self.marks
        ]
        marks += [(" ?", "gold bold"), (f" {glyphs.dot}" * (self.total - len(marks) - 1), "muted")]
        title = fill(((spell(self.question.title, glyphs), "gold bold"),), room.width - 2 * self.total)
        return (*title, *marks) if self.total > 1 else title

    def _facts(self, room: RenderContext) -> list[InkLine]:
        """The question's table, beside its picture if there is room."""
        left = pictures.WIDTH if room.width >= self.MIN_WIDTH and self.question.facts is not None else 0
        sketch = Sketch(RenderContext(left, 0, room.glyphs), pictures.HEIGHT if left else 0)
        pictures.paint(sketch, self.question.facts)
        if left and isinstance(self.question.facts, pictures.COMPLETE):
            return list(sketch.lines())
        shows, width = exhibit_body(self.question.exhibit), room.width - left
        if isinstance(shows, Rows) and shows.natural_width(room.glyphs) > width:
            shows = Prose(tuple(Line(": ".join(filter(None, row.cells))) for row in shows.rows))
        if isinstance(shows, Prose):
            # Indent what wraps, so that the facts do not run into each other.
            wrapped = (prose(line, max(1, width - 2), room.glyphs) for line in shows.lines)
            table = [(("  " if n else "", "plain"), *line) for each in wrapped for n, line in enumerate(each)]
        else:
            table = list(drawn(shows, RenderContext(width, 0, room.glyphs)).lines)
        table[:0] = [()] * ((sketch.height - len(table)) // 2)
        return [(*fill(a, left), *b) for a, b in zip_longest(sketch.lines(), table, fillvalue=())]

    def _answers(self, room: RenderContext) -> Drawing:
        """The answers in columns, filled downwards."""
        glyphs, single = room.glyphs, len(self.question.asks) == 1
        if single:
            labels = [f"{glyphs.bullet if row.chosen else glyphs.hollow} {row.sets}" for row in self.rows]
            width = max(map(len, labels)) + 4
        else:
            labels = [": ".join(row.cells) for row in self.rows]
            width = max(len(row.cells[0]) + len(option) for row in self.rows for option in row.options) + 6
        height = len(labels) if self._noted else -(-len(labels) // max(1, room.width // width))
        sketch = Sketch(room, height)
        for at, (row, label) in enumerate(zip(self.rows, labels, strict=True)):
            column, y = divmod(at, height)
            sketch.choice(column * width + 1 + len(label) // 2, y, label, (at, 0), "plain")
            if self._noted:
                note = spell(row.cells[1], glyphs)
                sketch.put(max(len(label) + 2, min(width, room.width - len(note))), y, note, "muted")
        return sketch.drawing()


@dataclass(frozen=True)
class MarksExhibit(Exhibit):
    """The examiner, and a card for each answer."""

    marks: tuple[bool, ...]

    def draw(self, room: RenderContext) -> Drawing:
        top, middle, count = max(0, room.height - 8) // 2, room.width // 2, len(self.marks)
        sketch, pitch = Sketch(room, top + 8), min(7, room.width // count)
        portrait(sketch, middle, top, f"“{sum(self.marks)} out of {count}.”", "gold")
        for at, right in enumerate(self.marks):
            x = middle + pitch * (2 * at + 1 - count) // 2
            sketch.card(x, top + 4, min(5, pitch), "✓" if right else "×", "loyal" if right else "lie")
            sketch.label(x, top + 7, str(at + 1), "muted")
        return sketch.drawing()


def build_scene(snapshot: Snapshot, task: Exam) -> Scene | None:
    marks, total = tuple(each.right for each in task.answered(snapshot.run.now)), len(task.questions)
    if len(marks) == total:
        return scene_of(MarksExhibit(marks), headline=f"You got {sum(marks)} of {total} right.")
    if not snapshot.batch:
        return None
    question = task.questions[len(marks)]
    rows = _in_order(_answer(question, snapshot.drafts).rows)
    scene = scene_of(
        QuestionExhibit(question, rows, marks, total),
        story=_status(question, snapshot.drafts),
        covers=("question", "answer"),
    )
    # The last answer's verdict is among the marks. Below this question, it would seem to be about it.
    return scene.narrated(reply=scene.narration.story)


_NUMBERED = re.compile(r"(?:[a-z]+ )?([0-9]+)\b")
"""An answer such as "12", "3 rounds" or "letter 5"."""


def _in_order(rows: tuple[Row, ...]) -> tuple[Row, ...]:
    """Sort the answers that are numbers. Plain mode keeps the order of the question, on which scripts rely."""

    def ordered(options: tuple[str, ...]) -> tuple[str, ...]:
        numbers = [_NUMBERED.match(each.replace(",", "")) for each in options]
        keys = [int(each[1]) for each in numbers if each]
        return tuple(e for _, e in sorted(zip(keys, options, strict=True))) if all(numbers) else options

    rows = tuple(replace(row, options=ordered(row.options)) for row in rows)
    return tuple(sorted(rows, key=lambda row: row.options.index(row.sets) if row.sets else 0))


VIEW = TaskView(board, build_scene=build_scene)
