"""The board of a lieutenant who decides: his own letters, and the world that each decision has met."""

from dataclasses import replace
from typing import Any

from engine.model.run import Run
from engine.util.grammar import with_verb
from levels.generals.judges.lookalike import seen
from levels.generals.tasks.dawn import Dawn, DawnState
from levels.phrases import shown
from levels.stage.snapshot import Snapshot
from tui.view.board.description import Cell, Columns, ShownRun, Table, TableRow, compared
from tui.view.board.scene import Narration, Scene
from tui.view.generals.bands import army, decision
from tui.view.generals.plans.worlds import small_world
from tui.view.stage.visibility import Visibility, dealt_run_visibility


def build(snapshot: Snapshot, task: Dawn, has_overview: bool) -> Scene:
    now = snapshot.run.now
    sight = dealt_run_visibility(snapshot, task.dealt, task.general, frozenset((task.general,)))
    return _counting(snapshot, task, sight) if task.question(now) else _deciding(snapshot, task, sight)


def _counting(snapshot: Snapshot, task: Dawn, sight: Visibility) -> Scene:
    """After the right decision, the player says how many votes it has."""
    now, answer = snapshot.run.now, army.shown_answer(snapshot, snapshot.batch[0])
    row, order = army.cycling("Your count", answer), now.decided[-1]
    count = Cell(answer.label if snapshot.drafts else "count", "gold", decision.DECISION)
    voters = ", ".join(sight.name(p) for p in sight.processes if p != task.general)
    rows = TableRow({}, f"{task.question(now)} One vote each: {voters}."), TableRow({task.general: count})
    tables = Table("Votes", rows), army.outcome(sight, False, {task.general: Cell(shown(order), order)})
    return Scene(
        Columns((decision.inbox_world(sight, task.general, tables),), side="below"),
        {decision.DECISION: row if snapshot.drafts else replace(row, value="", turns=answer.label)},
        unfinished="" if snapshot.drafts else "Type the number of votes first.",
        narration=Narration(
            story=f"Right: {shown(order)} is safe, no matter who lied. Now justify it.",
            cause="" if snapshot.drafts else task.answer(now),
        ),
    )


def _deciding(snapshot: Snapshot, task: Dawn, sight: Visibility) -> Scene:
    now: DawnState = snapshot.run.now
    order = now.decided[-1] if now.decided else ""
    asked = decision.asking(snapshot, sight, task.general, order) if snapshot.batch else Scene(Columns(()))
    if not now.met or (snapshot.batch and snapshot.drafts):
        return asked
    world = _run(task, now, -1)
    is_another = _night(world) != _night(task.dealt) if task.safe else now.met[-1] not in (-1, now.met[0])
    lead = "on another night with the same letters, " if is_another else ""
    headline, cause = decision.verdict(sight, task.general, world, order, lead)
    own = Cell(shown(order), order, decision.DECISION) if snapshot.batch else None
    worlds: tuple[ShownRun, ...] = (
        decision.at_dawn(decision.revealed(snapshot, world, task.general, order), own),
    )
    if snapshot.batch and cause and not task.safe:
        # With the goal "worlds", a wrong decision is progress, and not a failed try.
        again = task.nudge if task.nudge and now.decided[1:] else "Now the same letters arrive again."
        return replace(asked, content=Columns(worlds), is_run=True).narrated(story=f"{cause} {again}")
    if not snapshot.batch and not task.safe and len(task.met(now)) > 1:
        first = next(at for at, each in enumerate(now.decided) if each != order)
        nights = [_captioned(snapshot, task, each) for each in (first, -1)]
        views = [seen(_run(task, now, each), task.general) for each in (first, -1)]
        worlds = compared(nights, ("", ""), sight.name(task.general), views)
        headline = "Either decision can be wrong."
    return replace(asked, content=Columns(worlds), is_run=True).narrated(
        headline="" if snapshot.batch else headline, cause=cause
    )


def _run(task: Dawn, now: DawnState, night: int) -> Run[Any]:
    """The world that refutes a night's decision, or else the one that was dealt."""
    return task.dealt if now.met[night] < 0 else task.worlds[now.met[night]].end


def _captioned(snapshot: Snapshot, task: Dawn, night: int) -> ShownRun:
    now = snapshot.run.now
    sight = decision.revealed(snapshot, _run(task, now, night), task.general, now.decided[night])
    traitors = [sight.name(each) for each in army.known_traitors(sight)]
    world = small_world(sight, True)
    caption = with_verb(traitors, "is the traitor", "are the traitors") if traitors else "Nobody lies"
    return replace(world, caption=caption)


def _night(run: Run[Any]) -> object:
    """What tells one night from another: the traitors, and the letters that loyal generals get."""
    traitors, sent = run.now.traitors, (entry for entry in run.journal if entry.kind == "sent")
    return {*traitors}, {(e.round, e.process, e.peer, e.payload) for e in sent if e.peer not in traitors}
