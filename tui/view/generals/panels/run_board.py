"""The board of a protocol run. Its panels depend on the kinds of the player's choices."""

from engine.util.grammar import join_names
from levels.key_text import KeyText
from levels.stage.snapshot import Snapshot
from tui.view.board.model import Board, Panel
from tui.view.generals.panels import (
    decision,
    gate,
    log,
    outbox,
    pending,
    process_state,
    timeline,
    tricks,
    votes,
)
from tui.view.stage import goal
from tui.view.stage.assemble import as_tab, assemble_board
from tui.view.stage.visibility import Visibility

ChoicePanels = tuple[list[Panel | None], str]
"""The panels for the player's choices, and the status line."""


def board(snapshot: Snapshot, sight: Visibility) -> Board:
    if not snapshot.part.role or not (sight.relays_orders or sight.is_two_generals):
        return generic(snapshot, sight)
    kinds = {"seat": seat_panels, "word": message_panels, "fate": delivery_panels, "decision": decision_panels}
    panels, status = kinds.get(kind(snapshot), other_panels)(sight)
    views = [timeline.map_panel(sight), timeline.timeline_panel(sight), log.panel(sight)]
    shown = {panel.id for panel in panels if panel is not None}
    return assemble_board(snapshot, sight, [*panels, *views], status, closing="dawn" if "dawn" in shown else "")


def generic(snapshot: Snapshot, sight: Visibility) -> Board:
    """The board for any protocol and any role."""
    vote_panel = votes.panel(sight) if sight.viewers is None else own_votes(sight)
    states = process_state.panel(sight)
    if states is not None and (
        vote_panel is not None or pending.fits(sight) or tricks.panel(sight) is not None
    ):
        states = as_tab(states)
    panels = [
        pending.panel(sight),
        vote_panel,
        states,
        gate.ladder_panel(sight) if sight.is_two_generals and sight.viewers is None else None,
        valency_panel(sight),
        goal.panel(snapshot, sight),
        decision.inbox_panel(sight, "more") if sight.seats and sight.relays_orders else None,
        timeline.map_panel(sight),
        timeline.timeline_panel(sight),
        log.panel(sight),
    ]
    return assemble_board(snapshot, sight, panels, pending.status(sight))


def valency_panel(sight: Visibility) -> Panel | None:
    """The panel with the decisions that are still possible; None for protocols with rounds."""
    if not sight.stepwise:
        return None
    # Imported lazily, because few levels need it and it loads the Ben-Or solver.
    from tui.view.generals.panels import valency

    return valency.panel(sight)


def kind(snapshot: Snapshot) -> str:
    """The kind of the pending choices or, once the run is over, the usual kind for the player's role."""
    if snapshot.batch:
        return snapshot.batch[0].subject.kind
    return {"traitor": "word", "city": "fate", "general": "decision"}.get(snapshot.part.role, "")


def seat_panels(sight: Visibility) -> ChoicePanels:
    snapshot = sight.scene
    drafted = snapshot.drafts.get(0, "")
    takes = sight.model.faults.takes
    status = "You are the traitor. Choose your tent."
    if takes > 1:
        status = f"You control {takes} traitors. Choose their tents, one at a time."
    if sight.seats:
        status = f"You are {join_names([sight.name(p) for p in sight.seats])}: choose the next tent."
    if drafted:
        status = KeyText(f"{{Press}} {{act}} to take {drafted}'s tent.")
    vote_panel = votes.panel(sight) if sight.viewers is None else None
    return [decision.seats(sight), vote_panel, goal.panel(snapshot, sight)], status


def message_panels(sight: Visibility) -> ChoicePanels:
    # A traitor with a restricted view is not shown the loyal generals' votes.
    vote_panel = votes.panel(sight) if sight.viewers is None else None
    panels = [
        outbox.panel(sight),
        vote_panel,
        goal.panel(sight.scene, sight),
        decision.inbox_panel(sight, "more"),
    ]
    return panels, outbox.status(sight)


def delivery_panels(sight: Visibility) -> ChoicePanels:
    goal_panel = goal.panel(sight.scene, sight)
    if sight.is_two_generals:
        low = gate.outcomes_panel(sight)
        return [gate.gate_panel(sight), gate.ladder_panel(sight), low, as_tab(goal_panel)], gate.status(sight)
    vote_panel = votes.panel(sight) if sight.viewers is None else None
    return [gate.gate_panel(sight), vote_panel, goal_panel], gate.status(sight)


def decision_panels(sight: Visibility) -> ChoicePanels:
    snapshot = sight.scene
    drafted = any(
        choice.subject.kind == "decision" and p in snapshot.drafts for p, choice in enumerate(snapshot.batch)
    )
    status = KeyText(
        "All letters are in. Choose {letter-attack} (attack) or {letter-retreat} (retreat), then {press} {act}."
    )
    if drafted:
        status = KeyText("{Press} {act} to confirm your decision.")
    # With three generals, or generals who misread each other, messages reveal nothing about who is a traitor.
    misread = sight.model.faults.roads.mirrored
    suspicious = sight.model.machine.processes > 3 and sight.viewers is not None and not misread
    panels = [
        decision.inbox_panel(sight, "main", sent=True),
        own_votes(sight),
        decision.notes_panel(sight) if suspicious else None,
        decision.panel(sight, status),
        as_tab(goal.panel(snapshot, sight)),
    ]
    return panels, status


def other_panels(sight: Visibility) -> ChoicePanels:
    vote_panel = votes.panel(sight) if sight.viewers is None else None
    panels = [pending.panel(sight), vote_panel, goal.panel(sight.scene, sight)]
    return panels, pending.status(sight)


def own_votes(sight: Visibility) -> Panel | None:
    return next((panel for p in sight.seats if (panel := votes.own(sight, p)) is not None), None)
