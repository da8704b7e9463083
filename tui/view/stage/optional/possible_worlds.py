"""The panel with two worlds that one general cannot tell apart, side by side."""

from collections.abc import Sequence
from functools import lru_cache
from typing import Any, Final

from engine.model.machine import Timing
from engine.model.run import Run
from engine.oracle.epistemic.knowledge import completed_rounds
from engine.oracle.epistemic.nearest_worlds import possible_worlds
from engine.oracle.epistemic.nearest_worlds import worlds as worlds_of
from engine.oracle.epistemic.possible_traitors import (
    Duty,
    classify_processes,
    contradictions,
    is_supported,
    received_orders,
)
from engine.oracle.epistemic.worlds import PossibleWorld, Worlds, world_of_run
from engine.oracle.question import SearchLimits, Unanswerable
from levels.phrases import format_sentence, shown
from tui.view.board.model import Panel
from tui.view.draw.body import Prose, Row
from tui.view.draw.lines import Line
from tui.view.draw.pair import ComparisonLine, Pair
from tui.view.draw.rows import Rows
from tui.view.stage.side_by_side import side_by_side
from tui.view.stage.visibility import Visibility

RUN_HELP = (
    "Two possible worlds that this general cannot tell apart. = marks what looks the same to him in "
    "both, and grey lines are hidden from him. Below is the right decision in each world."
)
DRAW_TIME_LIMITS: Final = SearchLimits(states=16_000)
"""The limit for a search while a board is drawn. OM(3) with ten generals needs half of it."""
MAX_LINES: Final = 120
"""The maximum number of lines. Identical lines that the general cannot see are dropped first."""


def of_run(sight: Visibility, general: int, limits: SearchLimits = DRAW_TIME_LIMITS) -> Panel:
    """Show the real run beside the most similar other world.

    If the player has only a general's own view, show two possible worlds without saying which is real.
    """
    name, you = sight.name(general), general in sight.seats
    title = "Worlds as you see them" if you else f"Worlds as {name} sees them"
    worlds = find_worlds(sight, general, limits)
    if isinstance(worlds, str):
        body: Pair | Prose = Prose((Line(worlds, "muted"),))
    else:
        body = _comparison(
            sight.run, len(sight.run.picks), worlds, "you" if you else name, sight.viewers is None
        )
    return Panel("worlds", title, body, "more", RUN_HELP)


def worlds_panel(sight: Visibility, general: int) -> Panel:
    title = "Worlds as you see them" if general in sight.seats else f"Worlds as {sight.name(general)} sees them"
    return Panel("worlds", title, Prose((Line("Looking for them …", "muted"),)), "more", RUN_HELP)


def find_worlds(sight: Visibility, general: int, limits: SearchLimits = DRAW_TIME_LIMITS) -> Worlds | str:
    """The worlds consistent with a general's view, or the reason why there are none."""
    if sight.viewers is not None and general not in sight.viewers:
        return f"You cannot see what {sight.name(general)} sees."
    if general in sight.run.now.traitors:
        if general in sight.seats:
            return "You are a traitor, so no decision is right or wrong for you."
        return f"{sight.name(general)} is a traitor, so no decision is right or wrong for him."
    return _worlds(sight.run, len(sight.run.picks), general, sight.viewers is None, limits)


# Cached, because the board is rebuilt on every key press. `picks` changes when the run advances.


@lru_cache(maxsize=16)
def _worlds(run: Run[Any], picks: int, general: int, real: bool, limits: SearchLimits) -> Worlds | str:
    model = run.protocol
    try:
        if model.machine.timing is Timing.ROUNDS and not any(run.finish_honestly().now.decisions):
            return "Nobody decides anything here, so nobody can decide wrongly."
        return (worlds_of if real else possible_worlds)(run, general, limits=limits)
    except Unanswerable as refusal:
        return format_sentence(str(refusal))


@lru_cache(maxsize=16)
def _comparison(run: Run[Any], picks: int, worlds: Worlds, who: str, real: bool) -> Pair | Prose:
    model, general = run.protocol, worlds.general
    meter = worlds.meter(f"{who} have" if who == "you" else f"{who} has")
    below = [Line(meter)] if meter else []
    two = _pick_two(run, worlds, real)
    if two is None:
        return Prose((Line(_no_other_world(who, worlds), "gold"), *below))
    left, right = two
    later = "" if run.over else ", if there are no more lies"
    conclusions = [
        Line(_required_decision(f"In the {side} world", who, world.duty(general), later))
        for side, world in (("left", left), ("right", right))
    ]
    if worlds.otherwise is None and worlds.duty.order is not None:
        conclusions.append(Line(_same_in_all_worlds(who, worlds), "gold"))
    lines, cut = _most_important(side_by_side(model, general, left.run, right.run, completed_rounds(run)))
    more = [Line(f"{cut} more lines are not shown.", "muted")] if cut else []
    title = f"really: {left.title()}" if real else left.title()
    return Pair(model.name(general), title, right.title(), lines, (*more, *conclusions, *below))


def _pick_two(run: Run[Any], worlds: Worlds, real: bool) -> tuple[PossibleWorld, PossibleWorld] | None:
    """Pick two worlds to show, preferably ones that require different decisions."""
    others = worlds.found
    if real:
        return (world_of_run(run, worlds.general), worlds.otherwise or others[0]) if others else None
    return (others[0], worlds.otherwise or others[1]) if len(others) > 1 else None


def _required_decision(where: str, who: str, duty: Duty, later: str) -> str:
    if duty.parted:
        return f"{where} {who} cannot decide correctly{later}, since {duty.why}."
    if duty.order is None:
        return f"{where} {who} may decide anything{later}: {duty.why}."
    return f"{where} {who} ought to {shown(duty.order)}{later}: {duty.why}."


def _no_other_world(who: str, worlds: Worlds) -> str:
    if worlds.complete:
        return f"No other world looks like this to {who}."
    return f"Time ran out before the search found another world that looks like this to {who}."


def _same_in_all_worlds(who: str, worlds: Worlds) -> str:
    order = shown(worlds.duty.order)
    if worlds.settled:
        return f"No world that looks like this requires {who} to do anything but {order}."
    return f"Time ran out before the search found a world that requires {who} to do anything but {order}."


def _most_important(lines: Sequence[ComparisonLine]) -> tuple[tuple[ComparisonLine, ...], int]:
    """The most important lines, in order, and the number of lines that are left out."""
    kept = lines
    for matters in (_seen_or_differs, _differs):
        if len(kept) > MAX_LINES:
            kept = [seen for seen in lines if matters(seen)]
    return tuple(kept[:MAX_LINES]), len(lines) - len(kept[:MAX_LINES])


def _differs(seen: ComparisonLine) -> bool:
    return seen.left != seen.right


def _seen_or_differs(seen: ComparisonLine) -> bool:
    return not seen.hidden or _differs(seen)


# The panel that lists the possible traitors, given one general's messages.

HELP = (
    "The bar counts the sets of traitors that still explain everything that this general has heard. "
    "A general is only called traitor or loyal if that is certain. Below: who contradicts whom."
)
MAX_SENTENCES = 6


def suspects_of_run(sight: Visibility, general: int, limits: SearchLimits = DRAW_TIME_LIMITS) -> Panel | None:
    """Return None if nobody can lie in this protocol."""
    you = general in sight.seats
    who = "you" if you else sight.name(general)
    title = f"Who could be a traitor, as far as {who} {'know' if you else 'knows'}"
    worlds = find_worlds(sight, general, limits)
    if isinstance(worlds, str):
        return Panel("reckoning", title, Prose((Line(worlds, "muted"),)), "low", HELP)
    if worlds.most == 0:
        return None
    if worlds.traitor_sets is None:
        text = "The search did not find the possible traitors in time."
        return Panel("reckoning", title, Prose((Line(text, "muted"),)), "low", HELP)
    certain = classify_processes(worlds.traitor_sets, len(sight.processes), general)
    # There is one line for each mark, since the panel has little space.
    rows = tuple(
        Row((mark, ", ".join(sight.name(p) for p in generals)), lie=mark == "traitor")
        for mark in ("traitor", "loyal", "cannot tell")
        if (generals := [p for p, found in certain.items() if found == mark])
    )
    meter = (len(worlds.traitor_sets), worlds.before)
    above = (Line(worlds.meter("you have" if you else f"{who} has")),)
    return Panel(
        "reckoning",
        title,
        Rows(("", ""), rows, above, _contradiction_lines(sight, general, who), meter),
        "low",
        HELP,
    )


def _contradiction_lines(sight: Visibility, general: int, who: str) -> tuple[Line, ...]:
    if not is_supported(sight.model):
        return ()
    found = contradictions(received_orders(sight.run, general))
    lines = [Line(c.sentence(sight.model, who)) for c in found[:MAX_SENTENCES]]
    if len(found) > MAX_SENTENCES:
        lines.append(Line(f"And {len(found) - MAX_SENTENCES} more contradictions.", "muted"))
    return tuple(lines)
