"""The frame of a loyal lieutenant who decides: his own letters and votes, and at dawn the truth."""

from dataclasses import replace

from engine.machine import Machine
from engine.orders import ORDERS
from levels.key_text import KeyText
from levels.phrases import shown
from tui.view._frame.description import Frame, Letter, Pane, World
from tui.view._frame.fixed_orders import FixedOrders
from tui.view._frame.generals import army, dials, messages, orders, outcome, votes
from tui.view._frame.generals.scene import FramedScene
from tui.view.boards.visibility import Visibility, full_visibility
from tui.view.panels.drawing import Line
from tui.view.panels.prose import Prose
from tui.view.panels.scene import Scene
from tui.view.scenes.decide.dawn import Decision

UNDECIDED = Pane("Outcome", (Prose((Line("You decide.", "muted"),)),))


def build(scene: Decision, sight: Visibility) -> FramedScene:
    (general,) = sight.seats
    if not scene.revealed:
        return before_dawn(scene, sight, general, UNDECIDED)
    truth = replace(full_visibility(sight.scene, sight.run), seats=sight.seats)
    frame = Frame(
        (at_dawn(truth),),
        _orders(truth.model.machine),
        messages.queue(truth, truth.visible_messages),
        votes.pane(truth, [p for p in truth.loyal if p]),
        outcome.pane(truth),
    )
    return FramedScene(frame, film=lambda _: army.film(frame, army.riders(truth, truth.visible_messages), True))


def before_dawn(scene: Scene, sight: Visibility, general: int, results: Pane) -> FramedScene:
    """What the general knows. His decision is a dial, if the scene asks for one."""
    machine, rows = sight.model.machine, {}
    plan, letters = _orders(machine), messages.queue(sight, sight.visible_messages)
    if isinstance(scene, Decision) and scene.rows:
        rows[0, 0] = dials.one_dial(scene.rows.values())
        plan = plan.with_dials(dials.question(scene.question, rows[0, 0], (0, 0)))
    cast = army.with_seals(army.at_night(machine.names, (general,)), machine)
    frame = Frame(
        (World(cast, _received(letters, general)),), plan, letters, votes.uncounted(sight, general), results
    )
    if rows and not sight.scene.drafts:
        return FramedScene(frame, rows, unfinished=KeyText("Decide first: {cycle} changes your answer."))
    return FramedScene(frame, rows)


def at_dawn(sight: Visibility, has_city: bool = True) -> World:
    """The generals after their decisions, with the letters that the player got."""
    names, cast = sight.model.machine.names, []
    for p, order in enumerate(sight.decided):
        if sight.kind(p) == "traitor":
            cast.append(army.general(names, p, "lie", note="traitor"))
        else:
            note = f"{order}s" if p else f"orders {shown(order)}"
            cast.append(army.general(names, p, "gold" if p in sight.seats else "loyal", order, note))
    received = _received(messages.queue(sight, sight.visible_messages), sight.seats[0])
    army_and_city = army.after_battle(cast, [each for each in sight.decided if each in ORDERS])
    figures = army.with_seals(army_and_city if has_city else army_and_city[:-1], sight.model.machine)
    return World(figures, received, is_day=True)


def _received(letters: tuple[Letter, ...], general: int) -> tuple[Letter, ...]:
    return tuple(each for each in letters if each.ends and each.ends[1] == general)


def _orders(machine: Machine) -> FixedOrders:
    """The decision is the player's own, so no fixed line makes it."""
    plan = orders.of_army(machine)
    sending = (
        (heading, tuple(each for each in lines if each.startswith(("Send", "Seal", "Round"))))
        for heading, lines in plan.blocks
    )
    return replace(plan, blocks=tuple(sending))
