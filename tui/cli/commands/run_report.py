"""Reports on a finished run, as JSON or text."""

from collections.abc import Mapping
from typing import Any, Final

from engine.model.configuration import Configuration
from engine.model.machine import Timing
from engine.model.properties import describe_decisions, find_property
from engine.model.run import Run
from engine.model.transitions import Model
from engine.util.grammar import amount, quantity
from levels.format.io.sanitize import clean
from levels.stage.playable import spent as costs

Record = dict[str, Any]


def record(file: str, protocol: str, run: Run[Configuration]) -> Record:
    """The report of a run, as JSON data. `docs/reference/scenarios.md` explains its keys."""
    model, now = run.protocol, run.now
    loyal = set(model.loyal(now))
    spent: dict[str, int] = dict.fromkeys(model.machine.measures, 0)
    spent.update({measure: cost for measure, cost in costs(run).items() if cost})
    summary: Record = {
        "file": clean(file),
        "protocol": protocol,
        "decisions": {
            str(p): to_json_data(decision) if p in loyal else None for p, decision in enumerate(now.decisions)
        },
        "rounds": sum(entry.kind == "round" for entry in run.journal),
    }
    if model.machine.timing is Timing.ASYNC:
        summary["steps"] = now.steps
    if has_queueing(model):
        summary["ticks"] = now.ticks
    if run.pending is not None:
        summary["stopped"] = f"after {now.steps:,} steps"
    summary |= {"messages": message_counts(run), "spent": spent, "properties": {}}
    for name in model.machine.reported():
        verdict = find_property(model, name).judge(model, now)
        summary["properties"][name] = {"holds": verdict.holds, "why": verdict.why}
    return summary | {name: to_json_data(value) for name, value in model.machine.report(model, now).items()}


def has_queueing(model: Model) -> bool:
    """Whether messages queue on a saturated link, so that a round takes several ticks."""
    links = model.faults.roads
    return links.capacity is not None and links.overflow == "waits"


def to_json_data(value: Any) -> Any:
    """Convert a value to JSON data, using `str` for unsupported types."""
    if value is None or isinstance(value, str | int | float):
        return value
    if isinstance(value, Mapping):
        return {str(key): to_json_data(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [to_json_data(item) for item in value]
    if isinstance(value, set | frozenset):
        return sorted((to_json_data(item) for item in value), key=str)
    return str(value)


_RARE_OUTCOMES: Final = ("lost", "unpaid", "late", "rewritten", "replayed")
"""Additional message outcomes, reported only if they occur."""


def message_counts(run: Run[Configuration]) -> dict[str, Any]:
    """Count the messages by outcome.

    In an asynchronous run, `by_round` is empty and only messages sent in the same step can share a packet.
    """
    kinds = [entry.kind for entry in run.journal]
    sent = [entry for entry in run.journal if entry.kind == "sent"]
    by_round = [0] * kinds.count("round")
    for entry in sent:
        if by_round:
            by_round[max(entry.round, 1) - 1] += 1
    return {
        "sent": len(sent),
        "delivered": kinds.count("delivered"),
        "captured": kinds.count("captured"),
        **{kind: kinds.count(kind) for kind in _RARE_OUTCOMES if kind in kinds},
        "packets": len({(entry.round, entry.process, entry.peer) for entry in sent}),
        "by_round": by_round,
    }


_ALREADY_SHOWN: Final = ("steps", "letters")
"""Measures that the message summary already covers, as steps or as late or rewritten messages."""


def report_text(found: Record, run: Run[Configuration]) -> str:
    model, now = run.protocol, run.now
    sent = found["messages"]
    by_round = f" ({' + '.join(str(count) for count in sent['by_round']) or '0'})"
    steps = found.get("steps")
    duration = quantity(found["rounds"], "round") if steps is None else quantity(steps, "step")
    duration += f" in {quantity(found['ticks'], 'tick')}" if "ticks" in found else ""
    duration += f" in {found['seconds']:g} s of simulated time" if "seconds" in found else ""
    others = "".join(f", {sent[kind]} {kind}" for kind in _RARE_OUTCOMES if kind in sent)
    lines = [f"{clean(found['file'])}: {found['protocol']}"]
    if _decides(model, now):
        summary = describe_decisions(model, now, model.loyal(now))
        lines.append(f"  {summary or 'all generals are traitors or have crashed'}")
    lines.append(
        f"  {duration}, {quantity(sent['sent'], 'message')}{by_round if steps is None else ''},"
        f" {sent['delivered']} delivered, {sent['captured']} captured{others},"
        f" {quantity(sent['packets'], 'packet')}"
    )
    if "stopped" in found:
        lines.append(
            f"  stopped {found['stopped']}" + (": the run may never end" if "seconds" not in found else "")
        )
    paid = {measure: cost for measure, cost in found["spent"].items() if cost and measure not in _ALREADY_SHOWN}
    spent = ", ".join(amount(cost, measure) for measure, cost in paid.items())
    if spent:
        lines.append(f"  {spent}")
    for name, verdict in found["properties"].items():
        broken = "is broken" if find_property(model, name).kind != "sometimes" else "does not hold"
        lines.append(f"  {name} {'holds' if verdict['holds'] else broken}: {verdict['why']}")
    return "\n".join(lines)


def _decides(model: Model, now: Configuration) -> bool:
    """Whether the report shows decisions. Middleware services do not decide anything."""
    properties = {promise.name for promise in model.machine.properties()}
    return any(value is not None for value in now.decisions) or bool(properties & {"validity", "termination"})
