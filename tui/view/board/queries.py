"""Pure functions that look up choices and steps on a board, for key handling."""

from collections.abc import Mapping, Sequence, Set
from dataclasses import dataclass, field

from engine.model.actions import Say
from engine.model.configuration import Choice
from engine.util.cached import cache_by_identity
from levels.stage.tree import TimelineStep
from tui.view.board.lazy_panel import LazyPanel
from tui.view.board.model import Board, Panel
from tui.view.draw.body import Body, Prose, Row
from tui.view.draw.goal import Goal
from tui.view.draw.lines import Place


@cache_by_identity(objects=12)
def choices_of(body: Body) -> Mapping[Place, Row]:
    """The cursor positions in a panel, with their rows."""
    return body.choices()


def only_place(board: Board, label: str = "") -> int | None:
    """The index of the only editable choice (that offers `label`, if given); None unless there is just one."""

    only: int | None = None
    for panel in board.panels:
        for place in places_of(panel, label):
            if only is not None and place != only:
                return None
            only = place
    return only


def places_of(panel: Panel, label: str = "") -> Set[int]:
    """The indices of a panel's editable choices; with `label`, only those that offer it."""
    if isinstance(panel, LazyPanel):
        return frozenset()
    known, wanted = _places(panel.body), label.lower()
    if wanted not in known.offering:
        found: set[int] = set()
        for options, places in known.with_options.items():
            if not label or wanted in (option.lower() for option in options):
                found |= places
        known.offering[wanted] = found
    return known.offering[wanted]


@dataclass(frozen=True, slots=True)
class _Places:
    with_options: dict[tuple[str, ...], set[int]] = field(default_factory=dict)
    offering: dict[str, Set[int]] = field(default_factory=dict)


@cache_by_identity(objects=12)
def _places(body: Body) -> _Places:
    places = _Places()
    for row in choices_of(body).values():
        if row.place is not None and row.options:
            places.with_options.setdefault(row.options, set()).add(row.place)
    return places


@cache_by_identity()
def batch_of(board: Board) -> tuple[object, ...]:
    """A key for the board's pending choices. It does not depend on the drafted values."""
    found: list[object] = [board.header.clock, next((panel.id for panel in board.panels if panel.first), "")]
    for panel in board.panels:
        places = places_of(panel)
        if places:
            found.append((panel.id, tuple(sorted(places))))
    return tuple(found)


def cycle_direction(choice: Choice) -> int:
    """The direction in which space cycles, chosen so that the opposite order comes before silence."""
    following = choice.options[(choice.honest + 1) % len(choice.options)].action
    return -1 if isinstance(following, Say) and following.payload is None else 1


def next_blank(panel: Panel, place: int) -> int | None:
    """The index of the next unanswered or wrong choice after `place`, wrapping around."""
    rows = [row for row in choices_of(panel.body).values() if row.place is not None]
    at = next((at for at, row in enumerate(rows) if row.place == place), -1)
    after = [*rows[at + 1 :], *rows[: max(0, at)]]
    return next((row.place for row in after if row.state == "open" and (row.wrong or not row.value)), None)


def adjacent_node(steps: Sequence[TimelineStep], by: int) -> int | None:
    """The previous (-1) or next (1) node, including those on old branches, or None."""
    at = next((at for at, step in enumerate(steps) if step.current), None)
    if at is None or not 0 <= at + by < len(steps):
        return None
    return steps[at + by].node


def step_from(steps: Sequence[TimelineStep], by: int) -> int | None:
    """The previous (-1) or next (1) node on the current branch, or None."""
    current = next((step for step in steps if step.current), None)
    if current is None:
        return None
    here = steps.index(current)
    rest = steps[:here][::-1] if by < 0 else steps[here + 1 :]
    near = next((step for step in rest if step.branch == current.branch), None)
    return near.node if near is not None else None


# The story of a stage, for a player who wants to read it again.


def story_text(board: Board, before: str) -> list[str]:
    """The story, then the goal and the rules. A stage without a story of its own has the level's, `before`."""
    bodies = {panel.id: panel.body for panel in board.panels}
    lines = [board.story or " ".join(before.split()), ""]
    if board.scene and board.scene.reminder not in lines[0]:
        lines.insert(1, board.scene.reminder)
    if isinstance(goal := bodies.get("goal"), Goal):
        lines.append(f"Goal: {goal.sentence}")
    if board.rules:
        lines += f"Rule: {board.rules}".splitlines()
    if isinstance(details := bodies.get("story"), Prose):
        lines += [each for each in details.text() if each not in board.story and each not in board.rules]
    return lines
