"""Adds the overview to a stage's scene. This module handles a traitor's run, and `tasks` the tasks."""

from dataclasses import replace

from engine.model import Model
from levels.stage.snapshot import Snapshot
from tui.view._overview import messages, outcome, votes
from tui.view._overview.scene import Overview
from tui.view.boards.visibility import Visibility, full_visibility, run_visibility
from tui.view.panels.scene import Scene
from tui.view.scenes.ring.scene import Ring
from tui.view.tasks import views_of

PROTOCOLS = ("oral-messages", "signed-messages")


def with_overview(scene: Scene, snapshot: Snapshot) -> Scene:
    """The scene with an overview, or unchanged if the stage has no votes to show."""
    model = snapshot.model
    if snapshot.task:
        view = next(views_of(model, f"{__package__}.tasks"), None)
        return (view and vars(view)["build"](scene, snapshot, model)) or scene
    if isinstance(scene, Ring) and isinstance(model, Model) and model.machine.id in PROTOCOLS:
        sight = run_visibility(snapshot, model)
        if sight.viewers is None and snapshot.part.role == "traitor" and not snapshot.claimed:
            return _for_traitor(scene, sight)
    return scene


def section_lines(generals: int) -> int:
    """How many lines the sections usually need for an army of this size."""
    return 5 if generals <= 3 else 8 if generals <= 5 else 11


def _for_traitor(ring: Ring, sight: Visibility) -> Overview:
    """The overview for a player who is a traitor.

    With a forecast, the sections show the whole run as it would go if the player told no further lie.
    """
    if sight.ahead.over:
        end = replace(full_visibility(sight.scene, sight.ahead), seats=sight.seats)
        among_traitors = [
            each for each in end.visible_messages if {each.sender, each.receiver} <= {*sight.seats}
        ]
        sent = [each for each in end.visible_messages if each not in among_traitors]
        sections = (
            messages.section(end, sent, 0 if sight.run.over else sight.round),
            votes.section(end, [p for p in end.loyal if p]),
            outcome.section(end, "" if sight.run.over else "As it stands:"),
        )
    else:
        sections = (
            messages.section(sight, sight.visible_messages, max(1, sight.round)),
            outcome.waiting("Votes", "None counted yet.", 24),
            outcome.waiting("Outcome", "Nobody has decided yet."),
        )
    tents = tuple(tent._replace(evidence=(), cross_check="") for tent in ring.tents)
    picture = replace(ring, tents=tents, votes=None, forecast="", after=None)
    return Overview.around(picture, sections, section_lines(len(tents)))
