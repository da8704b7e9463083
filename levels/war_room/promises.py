"""Evaluates a protocol's properties during a run, and collects the run's statistics."""

from typing import Any

from engine.model.configuration import Configuration
from engine.model.run import Run
from engine.model.transitions import Model
from levels.stage.measures import spent
from levels.stage.snapshot import PropertyStatus

BEFORE_THE_END = "shown at the end"


def property_statuses(
    model: Model, now: Configuration, over: bool, hidden: bool = False
) -> tuple[PropertyStatus, ...]:
    """The properties of the protocol with their verdicts, unless these must be `hidden` from the player."""
    found = []
    for prop in model.machine.properties():
        if not prop.promised:
            continue
        if hidden:
            found.append(PropertyStatus(prop.name, prop.kept, None, BEFORE_THE_END))
            continue
        verdict = prop.judge(model, now)
        holds: bool | None = verdict.holds
        why = verdict.why
        if not verdict.stated:
            holds, why = None, f"does not apply: {verdict.why}"
        elif not verdict.holds and (prop.kind == "sometimes" or (prop.kind == "eventually" and not over)):
            # A property that must hold at some time is not violated just because it does not hold yet.
            holds = None
        found.append(PropertyStatus(prop.name, prop.kept, holds, why))
    return tuple(found)


def run_statistics(run: Run[Any]) -> tuple[tuple[str, str], ...]:
    """The statistics of a run, as (name, number): messages by their fate, rounds or steps, and costs."""
    kinds = [entry.kind for entry in run.journal]
    sent = [entry for entry in run.journal if entry.kind == "sent"]
    counts = [
        ("messages sent", len(sent)),
        ("packets", len({(entry.round, entry.process, entry.peer) for entry in sent})),
        ("delivered", kinds.count("delivered")),
    ]
    counts += [(kind, kinds.count(kind)) for kind in ("captured", "lost", "late", "rewritten", "replayed")]
    counts += [("rounds", kinds.count("round")), ("steps", run.now.steps)]
    counts += [
        (f"{measure} in total", cost) for measure, cost in spent(run).items() if cost and measure != "steps"
    ]
    always = ("messages sent", "packets", "delivered")
    return tuple((name, f"{number:,}") for name, number in counts if number or name in always)
