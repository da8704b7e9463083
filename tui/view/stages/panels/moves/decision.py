"""Panels for choosing a general's decision or a traitor's seat. With the forecast, each option has a reason."""

from engine.model.actions import Action, Choose
from engine.model.ballot import Ballot
from engine.model.configuration import Choice
from levels.key_text import KeyText
from levels.option_text import option_text
from levels.phrases import join_names, shown
from tui.view.board.model import Panel, Slot
from tui.view.draw.body import Row
from tui.view.draw.rows import Rows
from tui.view.stages.panels.rows import option_row
from tui.view.stages.panels.visibility import Visibility

HELP = KeyText(
    "What you can do at dawn. {letter-attack} or {letter-retreat} "
    "chooses, and {act} confirms. You do not have to follow the protocol."
)
SEAT_HELP = KeyText(
    "The general whose tent you choose becomes a traitor, and you write his letters. {Act} confirms."
)


def panel(sight: Visibility, why: str) -> Panel:
    for place, choice in enumerate(sight.scene.batch):
        if choice.subject.kind == "decision":
            name = sight.name(choice.subject.process)
            title = "Your decision" if len(sight.seats) < 2 else f"{name}'s decision"
            rows = _alternatives(sight, place, choice, choice.subject.process, why)
            return Panel("decision", title, Rows((), rows), "low", HELP, first=True)
    rows = tuple(
        Row((sight.name(p), shown(sight.decided[p]) or "not decided"), why="This decision has been made.")
        for p in sight.seats
    )
    return Panel("decision", "Your decision", Rows((), rows), "low", HELP, first=True)


def _alternatives(sight: Visibility, place: int, choice: Choice, process: int, why: str) -> tuple[Row, ...]:
    ballots = sight.model.machine.ballots(process, sight.run.now.states[process])
    current = sight.scene.drafts.get(place, "")
    labels = choice.labels
    root = ballots[0] if ballots and sight.scene.forecast else None
    return tuple(
        option_row((shown(label), _reason(sight, process, label, root)), place, current, labels, label, why)
        for label in labels
    )


def _reason(sight: Visibility, process: int, label: str, root: Ballot | None) -> str:
    """Explain why the general's messages might support an order."""
    if root is None:
        return ""
    votes = dict(zip(root.voters, root.votes, strict=True))
    from_commander = votes[process]
    if label == from_commander:
        alone = "which every note confirms" if set(root.votes) == {label} and len(votes) > 1 else ""
        return "obey what the commander told me" + (f", {alone}" if alone else "")
    supporters = [sight.name(v) for v, vote in votes.items() if vote == label]
    if not supporters:
        return "nobody told me to"
    if root.tie and label == sight.default(process):
        return "the orders disagree, so play it safe"
    if label == root.result:
        return f"the notes outvote it, {len(supporters)} to {len(votes) - len(supporters)}"
    return f"believe {join_names(supporters)}"


def seats(sight: Visibility, slot: Slot = "main") -> Panel:
    title = "Whose tent do you take?"
    if sight.model.faults.takes > 1:
        title = f"{sight.scene.batch[0].subject.text.capitalize()}: whose tent?"
    rows: tuple[Row, ...] = ()
    for place, choice in enumerate(sight.scene.batch):
        if choice.subject.kind != "seat":
            continue
        current = sight.scene.drafts.get(place, "")
        tents = [
            (e.label, option_text(sight.model, choice, e.label), _seat_description(sight, e.action))
            for e in choice.options
        ]
        rows = tuple(
            option_row((name, tent), place, current, choice.labels, label, f"{name}'s tent: {tent}.")
            for label, name, tent in tents
        )
    return Panel("seat", title, Rows((), rows), slot, SEAT_HELP, first=True)


def _seat_description(sight: Visibility, seat: Action) -> str:
    assert isinstance(seat, Choose)
    process = seat.value
    state = sight.run.now.states[process]
    has_commander = not sight.model.machine.ballots(0, state) and sight.model.inputs[1:].count(None) > 0
    if process == 0 and has_commander:
        return "the commander, who gives the order"
    return "a lieutenant, who passes it on"
