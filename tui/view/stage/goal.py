"""Builds the Goal panel."""

from collections.abc import Iterable

from engine.model.properties import find_property
from engine.model.transitions import Model
from levels.stage.snapshot import Snapshot
from tui.view.board.model import Panel
from tui.view.draw.goal import Goal
from tui.view.stage.visibility import Visibility

HELP = "Your goal, whether you have reached it, and what you have spent so far."
PROMISES_HELP = (
    "The properties of the protocol, whether they hold now, and why. You have no goal here. Below is what you "
    "have spent so far."
)
AT_DAWN = "unknown until dawn"


def panel(snapshot: Snapshot, sight: Visibility | None, facts: Iterable[tuple[str, str]] = ()) -> Panel:
    """Build the panel, with `facts` after the costs."""
    unseen = sight is not None and sight.viewers is not None
    hidden = unseen and snapshot.goal is not None and not snapshot.over and not snapshot.task
    holds = None if hidden else snapshot.holds
    why = AT_DAWN if hidden else snapshot.why
    all_facts = (
        *_oracle(snapshot),
        *costs_so_far(snapshot),
        *facts,
        *_inapplicable_properties(snapshot, sight),
        *_par_and_bet(snapshot),
    )
    if snapshot.claimed:
        holds, why = None, ""
    body = Goal(
        snapshot.sentence, holds, why, all_facts, snapshot.promises, not snapshot.over, snapshot.claimed
    )
    if snapshot.goal is None:
        return Panel("goal", "Guarantees", body, "low", PROMISES_HELP)
    return Panel("goal", "Goal", body, "low", HELP)


def costs_so_far(snapshot: Snapshot) -> tuple[tuple[str, str], ...]:
    """The costs so far, as (measure, amount and limit). Captures are shown as the number left."""
    facts = []
    for measure, number in snapshot.spent.items():
        if measure == "captures" and isinstance(snapshot.model, Model):
            limit = snapshot.model.faults.captures
            text = str(number) if limit is None else f"{limit - number} of {limit}"
            facts.append(("captures" if limit is None else "captures left", text))
            continue
        within = snapshot.goal.within if snapshot.goal else None
        if measure == "crashes" and isinstance(snapshot.model, Model):
            within = within or snapshot.model.faults.crashes
        facts.append((measure, str(number) if within is None else f"{number} of {within}"))
    return tuple(facts)


def _inapplicable_properties(snapshot: Snapshot, sight: Visibility | None) -> Iterable[tuple[str, str]]:
    """Explain why agreement or validity does not apply in this run."""
    if snapshot.goal is None or sight is None or sight.viewers is not None or sight.is_two_generals:
        return
    if not isinstance(snapshot.model, Model):
        return
    for prop in snapshot.model.machine.properties():
        if prop.name in ("agreement", "validity") and prop.name != snapshot.goal.name:
            verdict = find_property(snapshot.model, prop.name).judge(snapshot.model, sight.ahead.now)
            if not verdict.stated and sight.ahead.now.traitors:
                yield prop.name, f"does not apply: {verdict.why}"


def _par_and_bet(snapshot: Snapshot) -> Iterable[tuple[str, str]]:
    if snapshot.shown_par is not None:
        yield "best possible", str(snapshot.shown_par)
    if snapshot.bet:
        yield "bet", f"“{snapshot.bet}”"


def _oracle(snapshot: Snapshot) -> Iterable[tuple[str, str]]:
    if snapshot.oracle is not None:
        for line in snapshot.oracle or (thinking(snapshot.thought),):
            yield "oracle", line


def thinking(searched: int) -> str:
    """What the oracle says during its search."""
    return f"thinking … {searched:,} positions" if searched else "thinking …"
