"""Puts the scene of a stage into the frame, if it is one that the frame can show."""

from dataclasses import replace
from typing import Any

from engine.model import Model
from levels.session.position import Position
from levels.stage.snapshot import Snapshot
from tui.view._frame.description import CLAIM
from tui.view._frame.generals import army, decision, hills, tents
from tui.view._frame.generals.scene import FramedScene
from tui.view.boards.visibility import run_visibility
from tui.view.panels.drawing import Line
from tui.view.panels.prose import Prose
from tui.view.panels.scene import Scene
from tui.view.scenes.decide.dawn import Decision
from tui.view.scenes.hills.gate import Gate
from tui.view.scenes.ring._ending import shows_example, with_lies
from tui.view.scenes.ring.scene import Ring
from tui.view.tasks import views_of

_LARGEST_ARMY = 13


def framed(scene: Scene, position: Position, snapshot: Snapshot, only_tents: bool = False) -> Scene:
    """The scene in the frame, or else unchanged."""
    if only_tents and not isinstance(scene, Ring | Decision):
        return scene
    built = scene if isinstance(scene, FramedScene) else _built(scene, snapshot)
    if built is None:
        return scene
    content = built.content
    if position.level and built.rows and not position.claimant:
        content = replace(content, buttons=(*content.buttons, CLAIM))
    if position.oracle is not None:
        verdict = Prose(
            tuple(Line(e, "network") for e in ("The oracle:", *(position.oracle or ["thinking …"])))
        )
        content = replace(content, outcome=content.outcome._replace(parts=(*content.outcome.parts, verdict)))
    texts: dict[str, Any] = {
        key: getattr(built, key) or getattr(scene, key) for key in ("headline", "cause", "story")
    }
    covers = *scene.covers, *built.covers, "dispatches", "inbox"
    return replace(built, content=content, source=scene, covers=covers, **texts)


def _built(scene: Scene, snapshot: Snapshot) -> FramedScene | None:
    model = snapshot.model
    if snapshot.task:
        view = next(views_of(model, f"{__package__}.tasks"), None)
        built: FramedScene | None = vars(view)["build"](scene, snapshot, model) if view else None
        return built
    if not isinstance(model, Model):
        return None
    if isinstance(scene, Gate) and model.machine.id == "messengers" and scene.city == "you":
        return hills.of_gate(scene, model)
    if model.machine.processes > _LARGEST_ARMY:
        return None
    if isinstance(scene, Decision) and model.machine.id in army.PROTOCOLS and 0 not in snapshot.part.seats:
        return decision.build(scene, run_visibility(snapshot, model))
    is_list = isinstance(scene, Ring) and scene.menu is not None and len(snapshot.batch) > 1
    # A map of roads, or a list of several choices, needs the ring.
    if isinstance(scene, Ring) and not (is_list or scene.roads):
        return tents.build(
            scene, run_visibility(with_lies(snapshot) if shows_example(snapshot) else snapshot, model)
        )
    return None
