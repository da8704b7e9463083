"""Builds the panel that shows each process's state, as its protocol describes it."""

from engine.model.machine import Machine
from engine.util.grammar import join_names
from levels.phrases import format_sentence, shown
from tui.view.board.model import Panel
from tui.view.draw.grid import GridCell, GridRow, StateTable
from tui.view.stage.presenter import NOTHING, UNSAID, presenter_of
from tui.view.stage.visibility import Visibility

HELP = (
    "What each participant currently knows. A dash means no value. For a traitor, you see the state that a "
    "loyal participant would have."
)


def panel(sight: Visibility, brief: bool = False) -> Panel | None:
    """Return None if the protocol reports no state. `brief` omits columns that are empty for everyone."""
    # Until the player takes a seat, the run has not started and the states are meaningless.
    seating = any(choice.subject.kind == "seat" for choice in sight.scene.batch)
    states = {
        p: _facts(sight, p, seating) for p in sight.processes if sight.viewers is None or p in sight.viewers
    }
    if sight.scene.goal is not None:
        # Nobody acts on a traitor's state, so a level leaves it out.
        states = {p: f for p, f in states.items() if sight.kind(p) != "traitor"} or states
    names = (
        name for each in states.values() for name, fact in each.items() if not brief or fact not in NOTHING
    )
    columns = tuple(dict.fromkeys(names))
    if not columns:
        return None
    machine, deciding = sight.model.machine, _shows_forecast(sight)
    # If the player controls all traitors, the traitor mark is enough.
    marked = [p for p in sight.seats if {*sight.seats} != {*sight.ahead.now.traitors}]
    rows, used, sentences = [], [], []
    for p, facts in states.items():
        cells = [facts.get(name) or "–" for name in columns]
        spoken = _facts(sight, p, seating, spoken=True)
        clauses = [_clause(machine, name, spoken.get(name, "")) for name in columns]
        if deciding:
            cells.append(sight.provisional[p] and shown(sight.provisional[p]))
            clauses.append(cells[-1] and f"would decide {cells[-1]}")
        kind = [sight.kind(p)] if sight.kind(p) in ("traitor", "crashed") else []
        rows.append(
            GridRow(
                ", ".join([sight.name(p), *kind]), tuple(map(GridCell, cells)), "you" if p in marked else ""
            )
        )
        used.append(tuple(at for at in range(len(cells)) if at == len(columns) or columns[at] in facts))
        sentences.append(_sentence(sight.name(p), kind + (["you"] if p in marked else []), clauses))
    heads = (*(presenter_of(machine).column(name)[0] for name in columns), *(["decides"] if deciding else []))
    body = StateTable("", heads, tuple(rows), used=tuple(used), sentences=tuple(sentences))
    return Panel("facts", "Votes" if machine.voting else "State", body, "side", HELP)


def _clause(machine: Machine, name: str, value: str) -> str:
    if value in UNSAID:
        return ""
    if all(word in machine.names or word.isdigit() for word in value.split()):
        value = join_names(value.split())
    return presenter_of(machine).column(name)[1].replace("{}", value)


def _sentence(name: str, marks: list[str], clauses: list[str]) -> str:
    *first, last = [clause for clause in clauses if clause] or ["has nothing to report"]
    subject = f"{name} ({', '.join(marks)})" if marks else name
    return format_sentence(f"{subject} {', '.join([*first, f'and {last}']) if first else last}")


def _facts(sight: Visibility, process: int, seating: bool, spoken: bool = False) -> dict[str, str]:
    facts = presenter_of(sight.model.machine).facts(process, sight.run.now, spoken)
    return dict.fromkeys(facts, "") if seating else facts


def _shows_forecast(sight: Visibility) -> bool:
    """Whether to forecast each process's decision from the current drafts."""
    asked = sight.run.choices if sight.run.over else sight.scene.batch
    writing = any(choice.subject.kind == "word" for choice in asked) and sight.ahead is not sight.run
    return writing and not sight.stepwise and sight.viewers is None and any(sight.provisional)
