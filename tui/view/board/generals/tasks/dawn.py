"""The board of a lieutenant who decides: his own letters, and the world that each decision has met."""

from dataclasses import replace
from typing import Any

from engine.model.run import Run
from engine.util.grammar import with_verb
from levels.phrases import shown
from levels.stage.snapshot import Snapshot
from levels.tasks.dawn import Dawn, DawnState
from levels.tasks.judges.lookalike import seen
from tui.view.board.description import Cell, Columns, World
from tui.view.board.generals import army, decision
from tui.view.board.generals.worlds import small_world
from tui.view.board.scene import ColumnScene
from tui.view.board.worlds import compared
from tui.view.stages.panels.visibility import dealt_run_visibility


def build(snapshot: Snapshot, task: Dawn) -> ColumnScene | None:
    machine, now = task.protocol.machine, snapshot.run.now
    # In a larger army, the votes would give the answer away.
    if machine.id not in army.PROTOCOLS or machine.processes > 3 or task.question(now):
        return None
    return _scene(snapshot, task, now)


def _scene(snapshot: Snapshot, task: Dawn, now: DawnState) -> ColumnScene:
    sight = dealt_run_visibility(snapshot, task.dealt, task.general, frozenset((task.general,)))
    order = now.decided[-1] if now.decided else ""
    asked = (
        decision.asking(snapshot, sight, task.general, order) if snapshot.batch else ColumnScene(Columns(()))
    )
    if not now.met or (snapshot.batch and snapshot.drafts):
        return asked
    world = _run(task, now, -1)
    lead = "on another night with the same letters, " if now.met[-1] not in (-1, now.met[0]) else ""
    headline, cause = decision.verdict(sight, task.general, world, order, lead)
    own = Cell(shown(order), order, decision.DECISION) if snapshot.batch else None
    worlds: tuple[World, ...] = (
        decision.at_dawn(decision.revealed(snapshot, world, task.general, order), own),
    )
    if snapshot.batch and cause and not task.safe:
        # With the goal "worlds", a wrong decision is progress, and not a failed try.
        again = task.nudge if task.nudge and now.decided[1:] else "Now the same letters arrive again."
        return replace(asked, content=Columns(worlds), is_run=True, story=f"{cause} {again}")
    if not snapshot.batch and not task.safe and len(task.met(now)) > 1:
        first = next(at for at, each in enumerate(now.decided) if each != order)
        nights = [_captioned(snapshot, task, each) for each in (first, -1)]
        views = [seen(_run(task, now, each), task.general) for each in (first, -1)]
        worlds = compared(nights, ("", ""), sight.name(task.general), views)
        headline = "Either decision can be wrong."
    return replace(
        asked, content=Columns(worlds), is_run=True, headline="" if snapshot.batch else headline, cause=cause
    )


def _run(task: Dawn, now: DawnState, night: int) -> Run[Any]:
    """The world that refutes a night's decision, or else the one that was dealt."""
    return task.dealt if now.met[night] < 0 else task.worlds[now.met[night]].end


def _captioned(snapshot: Snapshot, task: Dawn, night: int) -> World:
    now = snapshot.run.now
    sight = decision.revealed(snapshot, _run(task, now, night), task.general, now.decided[night])
    traitors = [sight.name(each) for each in army.known_traitors(sight)]
    world = small_world(sight, True)
    caption = with_verb(traitors, "is the traitor", "are the traitors") if traitors else "Nobody lies"
    return replace(world, caption=caption)
