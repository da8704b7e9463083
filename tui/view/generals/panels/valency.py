"""The panel with the decisions that are still possible, now and after each possible next step."""

from functools import lru_cache
from typing import Any, Final

from engine.model.configuration import Configuration
from engine.model.transitions import Model
from engine.oracle.possible_decisions import needs_no_search, valences
from engine.oracle.question import DEFAULT_LIMITS
from engine.oracle.solver import Valences
from engine.util.grammar import join_names, quantity
from levels.option_text import option_text
from levels.phrases import initial, shown
from tui.view.board.model import Panel
from tui.view.draw.body import Prose, Row
from tui.view.draw.lines import Line, Tone
from tui.view.draw.rows import Rows
from tui.view.stage.visibility import Visibility

HELP = (
    "The decisions that are still possible from here. If both are, the army is undecided (bivalent). If only "
    "one is, everything is settled, though nobody may know it yet."
)
MARKS_HELP = f"{HELP} Below: the same after each possible next step."
TITLE: Final = "Possible decisions"


def panel(sight: Visibility) -> Panel | None:
    """Return None for synchronous protocols, or if the valency is hidden or not computed.

    The effect of each next step is shown only in the war room, since it would give away a level's solution.
    """
    model, now = sight.model, sight.run.now
    if not sight.stepwise or sight.viewers is not None or not has_agreement_property(model):
        return None
    found = _valences(model, now) if needs_no_search(model) else sight.scene.valences
    # If this needs a search, it is only shown when the oracle is on and somebody can still decide.
    if found is None or (not needs_no_search(model) and not found.now):
        return None
    lines = [_current_valency(found)]
    if found.until is not None:
        rounds = quantity(found.until, "round")
        lines.append(Line(f"Everybody gives up after {rounds}. Later decisions are not counted.", "muted"))
    pending = sight.run.pending
    marked = sight.scene.goal is None and pending is not None and pending.subject.kind == "delivery"
    if not marked or found.now is None or pending is None:
        return Panel("valency", TITLE, Prose(tuple(lines)), "side", HELP)
    rows = tuple(
        Row((option_text(sight.model, pending, option.label), _mark(after), _decisive_note(found, after)))
        for option, after in zip(pending.options, found.each, strict=False)
    )
    return Panel("valency", TITLE, Rows(("", "", ""), rows, tuple(lines)), "side", MARKS_HELP)


def has_agreement_property(model: Model) -> bool:
    """Whether the protocol has an agreement property, without which valency is meaningless."""
    return any(prop.name == "agreement" for prop in model.machine.properties())


@lru_cache(maxsize=64)
def _valences(model: Model, now: Configuration) -> Valences:
    """Cached, because the board is rebuilt on every key press."""
    return valences(model, now, DEFAULT_LIMITS)


def _current_valency(found: Valences) -> Line:
    if found.now is None:
        return Line("The search did not find the possible decisions in time.", "muted")
    orders = [shown(order) for order in sorted(found.now, key=str)]
    tone: Tone = "gold" if found.bivalent else "plain"
    if not orders:
        return Line("Nobody can decide any more.", tone)
    if len(orders) == 1:
        return Line(f"Only {orders[0]} is still possible.  {_mark(found.now)}", tone)
    every = "both" if len(orders) == 2 else "all"
    return Line(f"{join_names(orders)} are {every} still possible.  {_mark(found.now)}", tone)


def _mark(values: frozenset[Any] | None) -> str:
    if values is None:
        return "[?]"
    return f"[{' '.join(initial(value) for value in sorted(values, key=str)) or '–'}]"


def _decisive_note(found: Valences, after: frozenset[Any] | None) -> str:
    return "settles it" if found.bivalent and after is not None and len(after) == 1 else ""
