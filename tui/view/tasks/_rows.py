"""The view of the task "rows": the rows arrive as messages, and build a lieutenant's table."""

from dataclasses import replace
from functools import partial
from typing import Final

from levels.key_text import KeyText
from levels.phrases import initial, shown
from levels.stage.snapshot import Snapshot
from levels.tasks._rows import ROW, Phase, RowExchange
from tui.view._frame.cells import Cell, Cells
from tui.view._frame.description import Frame, Letter, Pane, World, waiting
from tui.view._frame.generals import army, dials, messages, orders, outcome, votes
from tui.view._frame.generals.scene import FramedScene
from tui.view.board import Board, Panel
from tui.view.boards import goal
from tui.view.boards.assemble import as_tab, assemble_board
from tui.view.boards.header import header
from tui.view.boards.rows import option_row
from tui.view.boards.visibility import Visibility, dealt_run_visibility, full_visibility
from tui.view.panels.body import Row
from tui.view.panels.drawing import Line
from tui.view.panels.lines import Place
from tui.view.panels.prose import Prose
from tui.view.panels.rows import Rows
from tui.view.panels.scene import Scene

_HELP: Final = "Each row has the notes that one lieutenant says he got. A is ATTACK, and R is RETREAT."
_TICKS_PER_ROW: Final = 10


def board(snapshot: Snapshot, task: RowExchange) -> Board:
    sight, phase = _sight(snapshot, task), snapshot.run.now.phase
    question = snapshot.batch[0].subject.text if snapshot.batch else ""
    answers = Rows((), tuple(_answers(snapshot)), above=(Line(question),))
    table = _side_by_side(sight, task) if phase == "done" else _table(sight, task, phase)
    panels = [
        Panel("votes", table.title, table.parts[0], "main", _HELP),
        Panel("decision", "Your move", answers, "low", "Choose an answer.", first=True),
        as_tab(goal.panel(snapshot, None)),
    ]
    assembled = assemble_board(snapshot, None, panels, _story(task, phase) or question, closing="votes")
    return replace(assembled, header=header(snapshot, sight))


def build_scene(snapshot: Snapshot, task: RowExchange) -> Scene:
    sight, phase = _sight(snapshot, task), snapshot.run.now.phase
    if phase == "done":
        return _ending(sight, task)
    answers, machine = _answers(snapshot), sight.model.machine
    plan, outcome_text = orders.of_army(machine, rounds=2 if phase == "send" else 0), "Not decided yet."
    if phase == "accuse":
        rows = {(0, n): dials.switch(row) for n, row in enumerate(answers)}
        if accused := snapshot.drafts.get(0):
            outcome_text = f"You accuse {accused}."
    else:
        rows = {(0, 0): dials.one_dial(answers)}
        asked = "In round 3, everybody sends" if phase == "send" else "At dawn you will"
        plan = plan.with_dials(dials.question(asked, rows[0, 0], (0, 0)))
    letters = _arrivals(sight, task, len(task.others))
    if phase == "send":
        letters = messages.queue(sight, [each for each in sight.messages_to[task.general] if each.round < 3])
        outcome_text = f"Your row alone says {shown(task.hasty.result)}, {votes.tally(task.hasty)}."
    world = World(army.at_night(machine.names, sight.seats))
    frame = Frame((world,), plan, letters, _table(sight, task, phase), waiting("Outcome", outcome_text))
    innocent = [(0, at) for at, p in enumerate(task.others) if phase == "accuse" and p not in task.exposed]
    is_just_sent = phase != "send" and ROW in snapshot.run.choices[-1].labels
    ticks = range(_TICKS_PER_ROW * len(task.others) if is_just_sent else 0)
    return FramedScene(
        frame,
        rows,
        first=max(innocent, default=None),
        film=lambda _: [partial(_arriving, frame, sight, task, tick) for tick in ticks],
        story=_story(task, phase),
        cause=task.answer(snapshot.run.now),
        covers=("decision",),
        unfinished="" if snapshot.drafts else KeyText("Choose first, with {cycle}."),
    )


def _sight(snapshot: Snapshot, task: RowExchange) -> Visibility:
    """The player sees only their own letters, until they have decided."""
    if snapshot.run.now.phase == "done":
        return replace(full_visibility(snapshot, task.dealt), seats=(task.general,))
    return dealt_run_visibility(snapshot, task.dealt, task.general, frozenset((task.general,)))


def _answers(snapshot: Snapshot) -> list[Row]:
    labels = snapshot.batch[0].labels if snapshot.batch else ()
    chosen = snapshot.drafts.get(0, "")
    return [
        option_row((shown(each),), 0, chosen, labels, each, f"Your answer: {shown(each)}.") for each in labels
    ]


def _story(task: RowExchange, phase: Phase) -> str:
    if phase == "accuse":
        return (
            "Everybody has sent his row. A column now shows what one lieutenant told all the others. "
            "Which column proves that he lied?"
        )
    if phase == "decide":
        caught = "".join(f"Caught! {task.evidence(liar)} " for liar in task.exposed[:1])
        return f"{caught}Each column's majority is now one vote. Count the bottom row, and decide."
    return ""


def _arrivals(sight: Visibility, task: RowExchange, arrived: int) -> tuple[Letter, ...]:
    """A letter beside each row of the table."""
    letters = [messages.heading("Round 3")]
    for sender in sight.processes[1:]:
        if sender == task.general:
            letters.append(Letter("you → all", "your row", "read"))
        else:
            is_silent = all(each.sender != sender or each.round < 3 for each in sight.messages_to[task.general])
            state = "read" if sender in task.others[:arrived] else "waits"
            route = messages.route(sight, sender, task.general)
            letters.append(Letter(route, "nothing", "") if is_silent else Letter(route, "his row", state))
    return tuple(letters)


def _table(sight: Visibility, task: RowExchange, phase: Phase, arrived: int = 0) -> Pane:
    """The player's table. Before the exchange is over, it has their own row and those that have `arrived`."""

    def column_at(column: int) -> Place | None:
        return (0, task.others.index(column)) if phase == "accuse" and column in task.others else None

    known = [task.general, *task.others[:arrived]] if phase == "send" else None
    rows = votes.table(sight, task.general, known, column_at)
    if phase == "decide":
        rows += [
            votes.column_tallies(sight, task.general),
            votes.bottom_row(sight, task.general, hides_ties=True),
        ]
    wide = tuple(tuple(cell._replace(min_width=4 - 2 * cell.button) for cell in row) for row in rows)
    legend = Prose((Line("( ) = your order; grey = your note", "muted"),))
    cells = Cells(wide, gap=0)
    return Pane("Votes: your table", (cells, legend), cells.width)


def _side_by_side(sight: Visibility, task: RowExchange) -> Pane:
    ours, theirs = ([*votes.table(sight, p), votes.bottom_row(sight, p)] for p in (task.general, task.opposite))
    rows = tuple((*left, Cell(" │ ", "line"), *right[1:]) for left, right in zip(ours, theirs, strict=True))
    title = (
        "Votes: your table".ljust(Cells(tuple(ours), gap=0).width + 2) + f"{sight.name(task.opposite)}'s table"
    )
    cells = Cells(rows, gap=0)
    return Pane(title, (cells,), cells.width)


def _ending(sight: Visibility, task: RowExchange) -> FramedScene:
    pair, name = (task.general, task.opposite), sight.name
    notes = (
        Letter(messages.route(sight, liar, p), initial(task.note(liar, p)), tone="lie")
        for liar in task.exposed
        for p in pair
    )
    is_same = len({task.ballot(p).votes for p in pair}) == 1
    headline = f"Your table and {name(task.opposite)}'s end in {'the same' if is_same else 'different'} votes."
    frame = Frame(
        (World(army.of_run(sight), is_day=True),),
        orders.of_army(sight.model.machine),
        (messages.heading("Round 2"), *notes),
        _side_by_side(sight, task),
        outcome.pane(sight),
    )
    return FramedScene(
        frame, film=lambda _: army.film(frame, (), True), headline=headline, covers=("decision",)
    )


def _arriving(end: Frame, sight: Visibility, task: RowExchange, tick: int) -> Frame:
    """After the player has sent their row, the others arrive one by one."""
    arrived, part = divmod(tick, _TICKS_PER_ROW)
    sender = task.others[arrived]
    row = "".join(cell.text.strip() or "-" for cell in votes.table(sight, task.general)[sender][1:])
    rider = Letter("", row, ends=(sender, task.general), progress=(part + 1) / _TICKS_PER_ROW)
    world = World(army.at_night(sight.model.machine.names, sight.seats), (rider,))
    table = _table(sight, task, "send", arrived)
    return replace(end, scene=(world,), letters=_arrivals(sight, task, arrived), votes=table)
