"""The frame of a lieutenant who decides: his own letters and votes, and the world that each decision met."""

from dataclasses import replace
from typing import Any

from engine.orders import ORDERS
from engine.run import Run
from levels.key_text import KeyText
from levels.phrases import shown
from levels.stage.snapshot import Snapshot
from levels.tasks.dawn import Dawn, DawnState
from tui.view._frame.description import Frame, Pane, World
from tui.view._frame.generals import army, dials, messages, orders, votes
from tui.view._frame.generals.scene import FramedScene
from tui.view.boards.visibility import Visibility, dealt_run_visibility, full_visibility
from tui.view.panels.drawing import Line
from tui.view.panels.prose import Prose
from tui.view.panels.scene import Scene
from tui.view.scenes.decide.dawn import Decision
from tui.view.scenes.decide.worlds import TwoWorlds


def build(scene: Scene, snapshot: Snapshot, task: Dawn) -> FramedScene | None:
    machine, now = task.protocol.machine, snapshot.run.now
    # In a larger army, the row of votes would give the answer away.
    if machine.id not in army.PROTOCOLS or machine.processes > 3 or task.question(now):
        return None
    sight = dealt_run_visibility(snapshot, task.dealt, task.general, frozenset((task.general,)))
    letters, plan, rows = messages.queue(sight, sight.visible_messages), orders.of_army(machine), {}
    # The decision is the player's own, so no fixed line makes it.
    plan = replace(
        plan,
        blocks=tuple(
            (h, tuple(e for e in lines if e.startswith(("Send", "Seal", "Round")))) for h, lines in plan.blocks
        ),
    )
    if isinstance(scene, Decision) and scene.rows:
        rows[0, 0] = dials.one_dial(scene.rows.values())
        plan = plan.with_dials(dials.question(scene.question, rows[0, 0], (0, 0)))
    night = World(
        army.with_seals(army.at_night(machine.names, (task.general,)), machine),
        tuple(e for e in letters if e.ends and e.ends[1] == task.general),
    )
    frame = Frame((night,), plan, letters, votes.pane(sight, [task.general]), _results(now))
    is_undecided = bool(rows) and not snapshot.drafts
    unfinished = KeyText("Decide first: {cycle} changes your answer.") if is_undecided else ""
    if not now.met or (rows and snapshot.drafts):
        return FramedScene(frame, rows, unfinished=unfinished)
    last = _revealed(snapshot, task, len(now.met) - 1)
    dawn = replace(frame, scene=(_world(last),), letters=messages.queue(last, last.visible_messages))
    end = dawn
    if isinstance(scene, TwoWorlds):
        first = next(at for at, order in enumerate(now.decided) if order != now.decided[-1])
        pair = zip((_revealed(snapshot, task, first), last), (scene.left, scene.right), strict=True)
        worlds = (_world(each, has_city=False)._replace(caption=picture.title) for each, picture in pair)
        end = replace(frame, scene=tuple(worlds))
    riders = army.riders(last, last.visible_messages)
    return FramedScene(end, rows, unfinished=unfinished, film=lambda _: army.film(dawn, riders, True))


def _results(now: DawnState) -> Pane:
    results = tuple(
        Line(f"{shown(order)} was {'right' if world < 0 else 'wrong'}.", "loyal" if world < 0 else "lie")
        for order, world in dict(zip(now.decided, now.met, strict=True)).items()
    )
    return Pane("Outcome", (Prose(results or (Line("You decide.", "muted"),)),))


def _revealed(snapshot: Snapshot, task: Dawn, night: int) -> Visibility:
    """The world that refutes a decision, or else the one that was dealt, with the player's decision in it."""
    now: DawnState = snapshot.run.now
    run: Run[Any] = task.dealt if now.met[night] < 0 else task.worlds[now.met[night]].end
    sight = full_visibility(snapshot, run)
    decided = tuple(now.decided[night] if p == task.general else each for p, each in enumerate(sight.decided))
    return replace(sight, seats=(task.general,), decided=decided, leaning=decided)


def _world(sight: Visibility, has_city: bool = True) -> World:
    """The generals, with the letters that the player got."""
    names, cast = sight.model.machine.names, []
    for p, order in enumerate(sight.decided):
        if sight.kind(p) == "traitor":
            cast.append(army.general(names, p, "lie", note="traitor"))
        else:
            note = f"{order}s" if p else f"orders {shown(order)}"
            cast.append(army.general(names, p, "gold" if p in sight.seats else "loyal", order, note))
    letters = messages.queue(sight, sight.visible_messages)
    received = tuple(each for each in letters if each.ends and each.ends[1] in sight.seats)
    army_and_city = army.after_battle(cast, [each for each in sight.decided if each in ORDERS])
    figures = army.with_seals(army_and_city if has_city else army_and_city[:-1], sight.model.machine)
    return World(figures, received, is_day=True)
