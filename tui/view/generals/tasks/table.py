"""The view of the task "table": letters become votes, and votes become a decision."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from typing import ClassVar

from engine.model.orders import ATTACK
from engine.util.grammar import join_names, number_word
from levels.generals.tasks.table import VoteTableTask
from levels.phrases import TIE, initial, order_of, shown
from levels.stage.snapshot import Snapshot
from tui.view.board.model import Board, Panel
from tui.view.board.scene import Scene, scene_of
from tui.view.draw.body import Prose, RenderContext, Row
from tui.view.draw.chronicle import Event
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.glyphs import spell
from tui.view.draw.grid import Grid, GridCell
from tui.view.draw.lines import Drawing, Line, Place, fit, wrap
from tui.view.draw.sketch import Sketch
from tui.view.generals.panels import decision, log, timeline
from tui.view.generals.tasks import table_grid as vote_table
from tui.view.stage import goal
from tui.view.stage.assemble import as_tab, assemble_board
from tui.view.stage.task_view import TaskView
from tui.view.stage.visibility import Visibility, dealt_run_visibility

_TABLE_FRAME_ROWS = 4
_FIRST_BALLOT_ROWS, _OTHER_BALLOT_ROWS, _CARD_ROWS = 5, 3, 4

_MAX_VOTERS = 10
"""Larger tables are shown as a panel, which can collapse."""
_TICKS = 8


def board(snapshot: Snapshot, task: VoteTableTask) -> Board:
    filled = vote_table.filling(snapshot, task)
    sight = _visibility(filled)
    done = f"{filled.count - len(filled.blanks)} of {filled.count}"
    goals = goal.panel(snapshot, sight, (("filled", done),))
    work: list[Panel | None] = [vote_table.panel(sight, filled)]
    if task.fill == "votes":
        work += [decision.inbox_panel(sight, "side"), goals]
    else:
        work += [vote_table.column(sight, filled), vote_table.crosses(sight, filled), as_tab(goals)]
    views = [
        timeline.map_panel(sight, rounds=(1,)),
        timeline.timeline_panel(sight),
        log.panel(sight, _checks(snapshot, task)),
    ]
    return assemble_board(
        snapshot, sight, [*work, *views], vote_table.status(sight, filled), told=f"cells {done}"
    )


def _visibility(filled: vote_table.VoteSheet) -> Visibility:
    scene, task = filled.scene, filled.table
    viewers = frozenset((task.of,)) if scene.part.own_view else None
    decided = str(task.dealt.now.decisions[task.of]) if filled.over else ""
    return dealt_run_visibility(scene, task.dealt, task.of, viewers, decided, task.crosses)


def _checks(snapshot: Snapshot, task: VoteTableTask) -> Iterable[Event]:
    checked = 0
    for at in snapshot.run.configurations:
        if at.checks == checked:
            continue
        checked = at.checks
        wrong = len(task.wrong(at))
        cells = "cell was" if wrong == 1 else "cells were"
        text = f"{number_word(wrong).capitalize()} {cells} wrong." if wrong else "Every cell was right."
        yield Event(f"check {checked}", text, True)


@dataclass(frozen=True)
class TableExhibit(Exhibit):
    """Draws the task's `grid`, whose rows are the reports (if any), the votes, and the decisions.

    Attributes:
        deciders: the generals whose decisions are asked for, the table's owner first.
        letters: (sender, order) for each vote; () if the votes are the majorities of columns.
        liar: the index of the traitor's row and the choice that rewrites it, if there is one.
        marched: how far the armies have advanced, in animation frames.
        others: the votes that each of the other deciders counts, if `letters` are drawn.
    """

    MIN_WIDTH: ClassVar[int] = 76

    grid: Grid
    deciders: tuple[str, ...]
    letters: tuple[tuple[str, str | None], ...]
    liar: tuple[int, Row] | None
    default: str
    marched: int
    others: tuple[tuple[str, ...], ...] = ()

    @property
    def _votes(self) -> int:
        return len(self.grid.rows) - len(self.deciders) - 1

    def choices(self) -> Mapping[Place, Row]:
        rows = {(self.liar[0], -1): self.liar[1]} if self.liar else {}
        for (y, x), row in self.grid.choices().items():
            wrong = self.grid.rows[y].cells[x].mark == "wrong"
            rows[y, x] = row if row.place is None else replace(row, state="open", wrong=wrong)
        return rows

    def start(self) -> Place | None:
        return next((at for at, row in self.grid.choices().items() if row.state == "open"), (self._votes, 0))

    def ticks(self, before: Exhibit | None) -> int:
        return self.marched

    def frame(self, before: Exhibit | None, tick: int) -> Exhibit:
        return replace(self, marched=tick + 1)

    def detail_pane(self, cursor: Place | None) -> Prose:
        row = self.choices().get(cursor) if cursor and cursor[0] <= self._votes else None
        return Prose((Line(row.why),) if row else ())

    @property
    def _legend(self) -> str:
        default = shown(self.default)
        if self.letters:
            silence = " or a missing letter" if any(not order for _, order in self.letters) else ""
            return f"A tie{silence} counts as {default}."
        traitor = f", “{vote_table.ANY}” could be either" if self.liar else ""
        return f"A is ATTACK, R is RETREAT{traitor}. A tie counts as {default}."

    @property
    def _shows_cards(self) -> bool:
        """Whether to draw the letters. With several ballots to compare, only if the player must read them."""
        return not self.others or any(cell.value or cell.options for cell in self.grid.rows[self._votes].cells)

    @property
    def _evidence_height(self) -> int:
        """The rows for the table of votes, or for the ballots and the letters that they count."""
        if not self.letters:
            return self._votes + _TABLE_FRAME_ROWS
        height = _FIRST_BALLOT_ROWS + _OTHER_BALLOT_ROWS * len(self.others)
        return height + _CARD_ROWS if self._shows_cards else height

    def draw(self, room: RenderContext) -> Drawing:
        legend = wrap(self._legend, max(1, room.width - 2))
        upper, lower = self._evidence_height + len(legend), max(3, len(self.deciders))
        scenery = room.height > upper + lower
        height = upper + (lower + 1 if scenery else len(self.deciders))
        air = min(2, max(0, room.height - height) // 2)
        top = max(0, room.height - height - air) // 2
        sketch = Sketch(room, top + height + air)
        (self._draw_letters if self.letters else self._draw_reports)(sketch, top)
        for y, line in enumerate(legend, top + self._evidence_height):
            sketch.label(room.width // 2, y, line, "muted")
        self._draw_armies(sketch, scenery)
        return sketch.drawing()

    def _draw_letters(self, sketch: Sketch, y: int) -> None:
        count, middle = len(self.letters), sketch.width // 2
        pitch, box = min(22, (sketch.width - 2) // count), y + 2 + (_CARD_ROWS if self._shows_cards else 0)
        word = shown if pitch > 9 else initial
        for number, name in enumerate(self.deciders):
            sketch.card(middle, box + _OTHER_BALLOT_ROWS * number, pitch * count + 2, "", "gold")
            sketch.label(
                middle, box + _OTHER_BALLOT_ROWS * number + 2, f" the votes that {name} counts ", "gold"
            )
        for column, (sender, order) in enumerate(self.letters):
            x, at = middle + pitch * (2 * column + 1 - count) // 2, (self._votes, column)
            voter, cell = self.grid.columns[column], self.grid.rows[self._votes].cells[column]
            sketch.camp(x, y, fit(voter if self.others else sender, pitch, sketch.glyphs))
            own = ["own order: " if name == voter and pitch > 18 else "" for name in self.deciders]
            if self._shows_cards:
                said = "I was told " if sender == voter else f"{sender} orders "
                text = (said if pitch > 20 and order else "") + word(order or None)
                sketch.card(x, y + 2, pitch, text, "gold" if at == sketch.room.cursor else "line")
                sketch.label(x, y + 5, sketch.glyphs.down, "network")
            vote = cell.value or order or self.default
            text = "" if cell.mark == "blank" else ("" if self._shows_cards else own[0]) + word(vote)
            _slot(sketch, x, box + 1, at, cell, text, pitch)
            for number, votes in enumerate(self.others, 1):
                sketch.label(x, box + 1 + 3 * number, own[number] + word(votes[column]))

    def _draw_reports(self, sketch: Sketch, y: int) -> None:
        names, glyphs, cursor = self.grid.columns, sketch.glyphs, sketch.room.cursor
        wide = sketch.width >= 60
        margin, left = (3, 24) if wide else (0, 9)
        pitch = min(8, (sketch.width - left) // len(names))
        middle, bottom = left + pitch * len(names) // 2, y + self._votes + 3
        sketch.label(middle, y, "the order that each says he got", "muted")
        sketch.put(margin, y + 1, "according to" if wide else "says", "muted")
        sketch.put(margin, bottom, "majority", "plain bold")
        sketch.put(left, bottom - 1, glyphs.rule * pitch * len(names), "line")
        for at, name in enumerate(names):
            lies = self.liar is not None and at == self.liar[0]
            tone = "lie" if lies else "gold" if name == self.deciders[0] else "loyal"
            short = fit(spell(name, glyphs), 8 if wide else 3, glyphs)
            sketch.put(margin, y + 2 + at, f"{glyphs.tent * 2} {short}", tone)
            if lies:
                sketch.choice(19 if wide else 7, y + 2 + at, "traitor" if wide else "!", (at, -1), "lie")
        for column, name in enumerate(names):
            x, here = left + pitch * column + pitch // 2, cursor == (self._votes, column)
            style = "plain bold" if here else "muted" if cursor and cursor[0] >= self._votes else "plain"
            sketch.label(x, y + 1, fit(name, pitch, glyphs), "gold bold" if here else "plain")
            for at, row in enumerate(self.grid.rows[: self._votes]):
                cell = row.cells[column]
                if here:
                    sketch.label(x, y + 2 + at, glyphs.wall + " " * (3 if wide else 1) + glyphs.wall, "gold")
                text = "" if cell.mark == "self" else cell.text
                sketch.label(x, y + 2 + at, text, "lie" if cell.mark == "lie" else style)
            cell = self.grid.rows[self._votes].cells[column]
            text = TIE if cell.text == initial(TIE) and pitch > 5 else cell.text
            own = "own " if cell.mark == "own" and pitch > 5 else ""
            _slot(sketch, x, bottom, (self._votes, column), cell, own + text, pitch)

    def _draw_armies(self, sketch: Sketch, scenery: bool) -> None:
        ground, glyphs = sketch.height - scenery, sketch.glyphs
        margin, gate = (3, sketch.width - 14) if sketch.width >= 60 else (0, sketch.width - 8)
        if scenery:
            sketch.put(0, ground, glyphs.rule * sketch.width, "line")
            sketch.city(gate + 4, ground - 3)
        else:
            sketch.put(gate + 1, ground - 1, glyphs.city_small[-1], "muted")
        for number, name in enumerate(self.deciders):
            y, row = ground - len(self.deciders) + number, self._votes + 1 + number
            cell, text = self.grid.rows[row].cells[0], f"{glyphs.tent * 2} {spell(name, glyphs)} will"
            sketch.put(margin, y, text, "loyal" if number else "gold")
            x = margin + len(text) + 6
            _slot(sketch, x, y, (row, 0), cell, shown(cell.value))
            way = max(0, gate - x - 12) * self.marched // _TICKS if cell.value == ATTACK else 0
            if cell.mark == "wrong":
                sketch.put(x + 7, y, "wrong", "lie bold")
            else:
                sketch.put(x + 7 + way, y, "iiiii", cell.value or "muted")
            sketch.road(x + 13, y, gate - 1, y)


def _slot(sketch: Sketch, x: int, y: int, at: Place, cell: GridCell, text: str, above: int = 0) -> None:
    """Draw a cell. If it is wrong, say so in the line above it, which has room for `above` characters."""
    marks = {"blank": ("?", "gold bold"), "wrong": ("", "lie bold"), "right": ("✓", "loyal")}
    mark, style = marks.get(cell.mark, ("", "plain"))
    sketch.choice(x, y, text + mark, at, style)
    if above and cell.mark == "wrong":
        sketch.label(x, y - 1, " wrong " if above > 6 else "!", style)


def build_scene(snapshot: Snapshot, task: VoteTableTask) -> Scene | None:
    filled = vote_table.filling(snapshot, task)
    sight = _visibility(filled)
    grid = vote_table.panel(sight, filled).body
    assert isinstance(grid, Grid)
    voters, name, machine = task.root.voters, task.protocol.name, task.protocol.machine
    if len(voters) > _MAX_VOTERS:
        return None
    deciders, done = (task.of, *task.foretell), snapshot.run.now.right
    liar = None
    if task.fill == "majorities" and task.crosses in voters:
        liar = voters.index(task.crosses), vote_table.crosses_row(sight, filled, task.crosses)
    deeds = [f"{name(p)} {machine.decision_text(task.dealt.now.decisions[p])}" for p in deciders]
    return scene_of(
        TableExhibit(
            grid,
            tuple(name(p) for p in deciders),
            _letters(task) if task.fill == "votes" else (),
            liar,
            task.default,
            _TICKS if done else 0,
            tuple(vote_table.final_votes(task, p) for p in task.foretell if task.fill == "votes"),
        ),
        cause=vote_table.cause(sight, filled),
        headline=f"The votes are counted: {join_names(deeds)}." if done else "",
        covers=("table", "column", "crosses", "inbox"),
    )


def _letters(task: VoteTableTask) -> tuple[tuple[str, str | None], ...]:
    """The commander's order and the first round of notes, by voter; None for silence."""
    inbox = (e for e in task.dealt.journal if e.kind == "delivered" and e.peer == task.of and e.round <= 2)
    orders = {entry.process: order_of(entry.payload) for entry in inbox}
    senders = (0 if voter == task.of else voter for voter in task.root.voters)
    return tuple((task.protocol.name(sender), orders.get(sender)) for sender in senders)


VIEW = TaskView(board, build_scene=build_scene)
