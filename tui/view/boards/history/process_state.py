"""Builds the panel that shows each process's state, as its protocol describes it."""

from levels.phrases import shown
from tui.view.board import Panel
from tui.view.boards.visibility import Visibility
from tui.view.panels.drawing import Line
from tui.view.panels.grid import Cell, GridRow
from tui.view.panels.state_table import StateTable

HELP = (
    "What each participant currently knows. A dash means no value. For a traitor, you see the state that a "
    "loyal participant would have."
)

_NOTHING = frozenset(("", "-", "none", "nobody"))


def panel(sight: Visibility, brief: bool = False) -> Panel | None:
    """Return None if the protocol reports no state. `brief` omits columns that are empty for everyone."""
    # Until the player takes a seat, the run has not started and the states are meaningless.
    seating = any(choice.subject.kind == "seat" for choice in sight.scene.batch)
    states = {
        p: _facts(sight, p, seating) for p in sight.processes if sight.viewers is None or p in sight.viewers
    }
    if sight.scene.goal is not None and (
        loyal := {p: f for p, f in states.items() if sight.kind(p) != "traitor"}
    ):
        # Nobody acts on a traitor's state, so a level leaves it out.
        states = loyal
    columns = tuple(
        dict.fromkeys(
            name
            for facts in states.values()
            for name, fact in facts.items()
            if not brief or fact not in _NOTHING
        )
    )
    if not columns:
        return None
    deciding = _shows_forecast(sight)
    # If the player controls all traitors, the traitor mark is enough.
    marked = [p for p in sight.seats if {*sight.seats} != {*sight.ahead.now.traitors}]
    rows = tuple(
        GridRow(
            sight.name(p) + {"traitor": ", traitor", "crashed": ", crashed"}.get(sight.kind(p), ""),
            (
                *(Cell(facts.get(name) or "–") for name in columns),
                *([Cell(shown(sight.leaning[p]) if sight.leaning[p] else "")] if deciding else ()),
            ),
            "you" if p in marked else "",
        )
        for p, facts in states.items()
    )
    heads = (*columns, "decides") if deciding else columns
    used = tuple(
        tuple(at for at, name in enumerate(heads) if name in facts or at == len(columns))
        for facts in states.values()
    )
    below = (Line("A cell names who sealed the order.", "muted"),) * ("ATTACK by" in heads)
    title = "Votes" if sight.model.machine.voting else "State"
    return Panel("facts", title, StateTable("", heads, rows, below=below, used=used), "side", HELP)


def _facts(sight: Visibility, process: int, seating: bool) -> dict[str, str]:
    """The protocol's description of a process. After a crash, "not yet" becomes "never"."""
    facts = dict(sight.model.machine.facts(process, sight.run.now.states[process]))
    if seating:
        return dict.fromkeys(facts, "")
    if process not in sight.run.now.crashed:
        return facts
    return {name: "never" if fact == "not yet" else fact for name, fact in facts.items()}


def _shows_forecast(sight: Visibility) -> bool:
    """Whether to forecast each process's decision from the current drafts."""
    asked = sight.run.choices if sight.run.over else sight.scene.batch
    writing = any(choice.subject.kind == "word" for choice in asked)
    writing = writing and sight.ahead is not sight.run
    return writing and not sight.stepwise and sight.viewers is None and any(sight.leaning)
