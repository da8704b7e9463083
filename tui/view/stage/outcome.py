"""Builds the Outcome panel: who has decided what, and whether that reaches the goal."""

from collections.abc import Iterator

from engine.model.orders import ATTACK, ORDERS
from engine.util.grammar import join_names, plural
from levels.phrases import format_sentence, quoted, shown
from tui.view.board.lazy_panel import lazy_panel
from tui.view.board.model import Panel
from tui.view.draw.body import Prose
from tui.view.draw.goal import Goal
from tui.view.draw.lines import Line
from tui.view.stage.visibility import Visibility

HELP = (
    "Who has decided what, as far as you can know. When the run is over, it says whether you reached the goal."
)


def panel(sight: Visibility, goal: Goal | None) -> Panel:
    """The decisions in a run, and the verdict of the Goal panel."""
    foreseen = sight.scene.forecast and sight.provisional != sight.decided
    title = "Outcome, if nothing changes" if foreseen else "Outcome"
    return lazy_panel("outcome", title, lambda: _body(sight, goal), "more", HELP)


def _body(sight: Visibility, goal: Goal | None) -> Prose:
    if sight.scene.claimed:
        lines = [Line("No moves can reach this goal.", "loyal")]
    else:
        lines = [*_facts(sight), *(_verdicts(sight, goal) if goal else ())]
    return Prose(tuple(lines) or (Line("Nobody has decided yet.", "muted"),))


def _facts(sight: Visibility) -> Iterator[Line]:
    groups: dict[str, list[str]] = {}
    for process in sight.processes:
        label = _label(sight, process)
        if process == 0 and sight.has_commander and not sight.is_two_generals and sight.kind(0) == "loyal":
            if label.lower() in ORDERS:
                yield Line(f"The order from {sight.name(0)} is {label}.")
        elif label:
            groups.setdefault(label, []).append(sight.name(process))
    for label, names in groups.items():
        yield Line(f"{plural(len(names), label) if label == 'Traitor' else label}: {join_names(names)}")


def _label(sight: Visibility, process: int) -> str:
    """A process's decision, or why it has none; "" if there is nothing to say, or the player cannot know it."""
    scene, kind = sight.scene, sight.kind(process)
    if kind != "loyal":
        return "" if kind == "unknown" else kind.capitalize()
    decision = sight.decided[process] or (sight.provisional[process] if scene.forecast else "")
    if scene.task and not (scene.over or scene.forecast):
        # The run of a task already has its ending.
        return ""
    if decision in ORDERS and sight.is_two_generals:
        return "Marching" if decision == ATTACK else "Staying in camp"
    if decision in ORDERS:
        return shown(decision)
    if decision:
        # In a level, the picture says what such a value means.
        return "" if scene.goal else f"Decided {quoted(decision)}"
    decides = sight.relays_orders or sight.is_two_generals or sight.model.machine.voting
    return "Not decided yet" if decides and not (scene.task or scene.over or sight.ahead.over) else ""


def _verdicts(sight: Visibility, goal: Goal) -> Iterator[Line]:
    yield from (Line(f"oracle: {text}", "network") for name, text in goal.facts if name == "oracle")
    for promise in goal.promises:
        if promise.holds is False:
            yield Line(f"{promise.name} is broken: {promise.why}", "lie")
    for holds, label in ((True, "holds"), (None, "no verdict")):
        if names := [promise.name for promise in goal.promises if promise.holds is holds]:
            yield Line(f"{label}: {', '.join(names)}", "loyal" if holds else "muted")
    if goal.promises:
        return
    if sight.scene.over:
        yield Line("You reached the goal.", "loyal") if goal.holds else Line("You missed the goal.", "lie")
    elif sight.scene.forecast and goal.holds is not None:
        verdict = "This reaches the goal." if goal.holds else "This does not reach the goal."
        yield Line(f"{verdict} {format_sentence(goal.why)}".strip(), "loyal" if goal.holds else "muted")
    else:
        yield Line("No result yet.", "muted")
