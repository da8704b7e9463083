"""The view of the task "cases": the current case in the picture of its argument, and the answers to choose."""

from dataclasses import replace
from typing import Any, Literal

from engine.util.grammar import upper
from levels.generals.arguments import Marks
from levels.generals.tasks.cases import NEXT, TICKS, Cases, CasesState
from levels.stage.snapshot import Snapshot
from tui.view.board.letter_keys import choice_row, option_row
from tui.view.board.model import Board, Panel
from tui.view.board.scene import Scene, scene_of
from tui.view.draw.body import Row
from tui.view.draw.lines import Line
from tui.view.draw.rows import Rows
from tui.view.generals.arguments import CaseView
from tui.view.generals.tasks import cases_bands
from tui.view.stage import goal, registry
from tui.view.stage.assemble import as_tab, assemble_board
from tui.view.stage.task_view import TaskView

_HELP = "The facts of this case, and what you can point at. After a mistake you get new cases."


def board(snapshot: Snapshot, task: Cases) -> Board:
    now: CasesState = snapshot.run.now
    view = _view(snapshot, task)
    case = Rows((), view.rows, above=tuple(map(Line, view.facts())))
    facts = Panel("case", "This case", case, "main", _HELP, first=True, asks=view.case.story)
    panels = [facts, as_tab(goal.panel(snapshot, None))]
    part = replace(
        snapshot.part, words=snapshot.part.words or task.argument.role, traitor=task.argument.traitor
    )
    seen = replace(snapshot, part=part)
    streak = 0 if now.missed else now.number + now.solved
    told = "corrected" if now.missed and now.solved else f"{streak} of {task.length} in a row"
    if snapshot.over and not snapshot.run.over:
        told = "moved on"  # The board is back at the last right answer, which may be from an earlier series.
    built = assemble_board(seen, None, panels, "", told=told if task.length > 1 else "")
    return replace(built, act=NEXT, describe=()) if now.solved and snapshot.batch else built


def build_scene(snapshot: Snapshot, task: Cases) -> Scene:
    now, view = snapshot.run.now, _view(snapshot, task)
    return scene_of(
        view,
        story=_praise(now, task) if now.solved else view.case.story,
        cause=task.answer(now) if view.verdict == "wrong" else "",
        headline=view.case.lesson if snapshot.over else "",
        covers=("case",),
        unfinished="" if now.solved else view.case.unfinished(view.marks),
    )


def _view(snapshot: Snapshot, task: Cases) -> CaseView[Any]:
    now, verdict = snapshot.run.now, _verdict(snapshot, task)
    marks = task.marks(now, snapshot.drafts) if verdict == "open" else now.given or frozenset()
    view: type[CaseView[Any]] = registry.table.case_view(task.argument.name)
    return view(task.case(now), marks, verdict, () if now.solved else _rows(snapshot, task, marks))


def _praise(now: CasesState, task: Cases) -> str:
    """The story after a right answer. It has the count, for which a narrow header may have no room."""
    lesson, again = task.case(now).lesson, f" Now get {task.length} right in a row." if task.length > 1 else ""
    if now.missed:
        return f"Right, but not at the first try. {lesson}{again}"
    return f"Right, {now.number + 1} of {task.length}. {lesson}"


def _verdict(snapshot: Snapshot, task: Cases) -> Literal["open", "wrong", "right"]:
    now: CasesState = snapshot.run.now
    if now.solved:
        return "right"
    return "wrong" if now.missed and snapshot.drafts == task.prefill(now) else "open"


def _rows(snapshot: Snapshot, task: Cases, marks: Marks) -> tuple[Row, ...]:
    targets = task.case(snapshot.run.now).targets
    if not task.argument.several:
        chosen = snapshot.drafts.get(0, "")
        return tuple(option_row((name,), 0, chosen, targets, name, f"{upper(name)}.") for name in targets)
    ticks = ((place, name, TICKS[place in marks]) for place, name in enumerate(targets))
    rows = (choice_row((name, tick), place, tick, TICKS, f"{upper(name)}.") for place, name, tick in ticks)
    return tuple(replace(row, verb="unmark" if row.place in marks else "mark") for row in rows)


VIEW = TaskView(board, build_scene=build_scene, build_bands=cases_bands.build)
