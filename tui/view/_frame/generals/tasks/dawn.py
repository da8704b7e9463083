"""The frame of a lieutenant who decides: his own letters and votes, and the world that each decision met."""

from dataclasses import replace
from typing import Any

from engine.run import Run
from levels.phrases import shown
from levels.stage.snapshot import Snapshot
from levels.tasks.dawn import Dawn, DawnState
from tui.view._frame.description import Pane
from tui.view._frame.generals import army, decision, messages
from tui.view._frame.generals.scene import FramedScene
from tui.view.boards.visibility import Visibility, dealt_run_visibility, full_visibility
from tui.view.panels.drawing import Line
from tui.view.panels.prose import Prose
from tui.view.panels.scene import Scene
from tui.view.scenes.decide.worlds import TwoWorlds


def build(scene: Scene, snapshot: Snapshot, task: Dawn) -> FramedScene | None:
    machine, now = task.protocol.machine, snapshot.run.now
    # In a larger army, the row of votes would give the answer away.
    if machine.id not in army.PROTOCOLS or machine.processes > 3 or task.question(now):
        return None
    sight = dealt_run_visibility(snapshot, task.dealt, task.general, frozenset((task.general,)))
    night = decision.before_dawn(scene, sight, task.general, _results(now))
    if not now.met or (night.rows and snapshot.drafts):
        return night
    frame = night.content
    last = _revealed(snapshot, task, len(now.met) - 1)
    dawn = replace(frame, scene=(decision.at_dawn(last),), letters=messages.queue(last, last.visible_messages))
    end = dawn
    if isinstance(scene, TwoWorlds):
        first = next(at for at, order in enumerate(now.decided) if order != now.decided[-1])
        pair = zip((_revealed(snapshot, task, first), last), (scene.left, scene.right), strict=True)
        worlds = (decision.at_dawn(each, has_city=False)._replace(caption=it.title) for each, it in pair)
        end = replace(frame, scene=tuple(worlds))
    riders = army.riders(last, last.visible_messages)
    return replace(night, content=end, film=lambda _: army.film(dawn, riders, True))


def _results(now: DawnState) -> Pane:
    results = tuple(
        Line(f"{shown(order)} was {'right' if world < 0 else 'wrong'}.", "loyal" if world < 0 else "lie")
        for order, world in dict(zip(now.decided, now.met, strict=True)).items()
    )
    return Pane("Outcome", (Prose(results),)) if results else decision.UNDECIDED


def _revealed(snapshot: Snapshot, task: Dawn, night: int) -> Visibility:
    """The world that refutes a decision, or else the one that was dealt, with the player's decision in it."""
    now: DawnState = snapshot.run.now
    run: Run[Any] = task.dealt if now.met[night] < 0 else task.worlds[now.met[night]].end
    sight = full_visibility(snapshot, run)
    decided = tuple(now.decided[night] if p == task.general else each for p, each in enumerate(sight.decided))
    return replace(sight, seats=(task.general,), decided=decided, leaning=decided)
