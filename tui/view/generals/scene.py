"""Builds the scene of any stage of the protocol engine: in bands if they suit it, or else as an exhibit."""

from dataclasses import replace
from itertools import combinations
from typing import Final

from engine.model.machine import Timing
from engine.model.transitions import Model
from levels.game.answers import Answers, answers_of
from levels.game.position import Position
from levels.stage.snapshot import Snapshot
from levels.stage.task import Task
from tui.view.board.description import Table, TableRow
from tui.view.board.model import Board
from tui.view.board.scene import Scene
from tui.view.stage.goal import thinking
from tui.view.stage.presenter import presenter_of
from tui.view.stage.task_view import task_view
from tui.view.stage.visibility import Visibility, run_visibility

_LARGEST_ARMY: Final = 13
"""The most generals whose letters fit into columns."""
_COVERED: Final = ("field", "dispatches", "decision", "inbox", "seat", "plan", "case")
"""The panels that the bands replace."""


def build(snapshot: Snapshot, board: Board, position: Position | None = None) -> Scene | None:
    """None if only the board's panels can show the stage. Without a `position`, nothing can be changed."""
    snapshot, model = replace(snapshot, batch=()) if snapshot.over else snapshot, snapshot.model
    if isinstance(model, Task):
        view, table = task_view(model), position.level.board if position and position.level else None
        if scene := view.build_bands(snapshot, model, bool(table and table.overview)):
            return _finished(scene, position, snapshot.thought)
        return view.build_scene(snapshot, model)
    if not isinstance(model, Model):
        return None
    if scene := _of_run(position, run_visibility(snapshot, model)):
        return _finished(scene, position, snapshot.thought)
    from tui.view.generals.exhibits import ring

    return ring.build(snapshot, board)


def _finished(scene: Scene, position: Position | None, searched: int) -> Scene:
    """Bands replace most panels, and have the oracle's answer below them."""
    if position and position.oracle is not None:
        *others, world = scene.content.worlds
        said = Table(
            "The oracle", tuple(TableRow({}, each) for each in position.oracle or [thinking(searched)]), False
        )
        worlds = *others, replace(world, tables=(*world.tables, said))
        scene = replace(scene, content=replace(scene.content, worlds=worlds))
    return replace(scene, covers=_COVERED)


def _of_run(position: Position | None, sight: Visibility) -> Scene | None:
    # Each builder is imported when it is needed, since together they import most protocols.
    snapshot, model, machine = sight.scene, sight.model, sight.model.machine
    part, batch = snapshot.part, snapshot.batch
    kinds, is_seated = {each.subject.kind for each in batch}, part.role in ("traitor", "general")
    if machine.id == "messengers" and part.role == "city":
        from tui.view.generals.bands import gate

        return gate.build(snapshot, model, _answers(position, snapshot))
    if len(part.seats) == 1 and machine.has_commander and part.seats[0]:
        is_asked = kinds == {"decision"} and len(batch) == 1
        if is_asked or (snapshot.run.over and sight.decided[part.seats[0]]):
            from tui.view.generals.bands import decision

            return decision.build(snapshot, sight)
    is_charted = machine.timing is Timing.ASYNC or machine.diagram == "chart"
    if machine.processes == 2 or (is_charted and not is_seated):
        from tui.view.generals.bands import steps

        if scene := steps.build(sight):
            return scene
    elif not is_seated and (scene := presenter_of(machine).chart(sight)):
        return scene
    is_mixed = len(batch) > 1 and not kinds <= {"word", "fate", "replay"}
    if machine.processes > _LARGEST_ARMY or has_map(model) or part.role == "general" or is_mixed:
        return None
    from tui.view.generals.bands import tents

    runs = (each.run for each in position.node.back()) if position else ()
    asked = next((each for each in runs if not each.over), snapshot.run)
    return tents.build(snapshot, model, _answers(position, snapshot), asked)


def _answers(position: Position | None, snapshot: Snapshot) -> Answers:
    """A replay shows each step as it was, without what follows."""
    if position is None:
        return Answers(snapshot.run, {}, False)
    if position.viewing:
        answers = answers_of(position)
        return Answers(position.run, {key: e for key, e in answers.open.items() if e.place is not None}, False)
    return answers_of(position)


def has_map(model: Model) -> bool:
    """Whether some generals have no road between them."""
    near, roads = getattr(model.machine, "neighbours", None), model.faults.roads
    pairs = combinations(range(model.machine.processes), 2)
    return any(
        (near and b not in near[a])
        or not all(roads.connects(n, a, b) for n in range(1, model.machine.rounds + 1))
        for a, b in pairs
    )
