"""Lists the steps of an undo tree for the timeline, reusing the list that was made last."""

from bisect import bisect_left
from collections.abc import Callable
from dataclasses import dataclass
from operator import attrgetter

from levels.stage.entry import Entry

_NODE, _BRANCH = attrgetter("node"), attrgetter("branch")


@dataclass(frozen=True, slots=True)
class TimelineStep:
    """A position in the history that the player can go to. Branch 0 is the current one."""

    node: int
    title: str
    current: bool = False
    branch: int = 0


def diverging(
    one: Entry, other: Entry, previous: Callable[[Entry], Entry | None] = attrgetter("parent")
) -> tuple[list[Entry], list[Entry]]:
    """The paths from two entries back to where they meet, without that entry."""
    ends: list[Entry | None] = [one, other]
    paths: tuple[list[Entry], list[Entry]] = [], []
    while ends[0] is not ends[1]:
        first, second = ends
        side = int(first is None or (second is not None and second.number > first.number))
        end = ends[side]
        assert end is not None
        paths[side].append(end)
        ends[side] = previous(end)
    return paths


class StepCache:
    """Shared by all versions of a tree. A move usually changes only the last few steps."""

    def __init__(self) -> None:
        self._last: tuple[Entry, Entry, int, tuple[TimelineStep, ...]] | None = None
        """Replaced as a whole, since several threads ask for steps."""

    def steps(self, newest: Entry, tip: Entry, here: Entry) -> tuple[TimelineStep, ...]:
        """The steps up to `newest`. Branch 0 ends at `tip`, and `here` is the current step."""
        first, steps = 0, []
        if last := self._last:
            old_newest, old_tip, old_at, old_steps = last
            added, gone = diverging(newest, old_newest, attrgetter("older"))
            joined, left = diverging(tip, old_tip)
            changed = (each.number for each in (*added, *gone, *joined, *left) if each.dispatched)
            first, steps = min(changed, default=newest.number + 1), list(old_steps)
            _mark(steps, old_at, False)
            del steps[bisect_left(steps, first, key=_NODE) :]
        _extend(steps, first, newest, tip)
        at = bisect_left(steps, here.number, key=_NODE)
        _mark(steps, at, True)
        self._last = last = newest, tip, at, tuple(steps)
        return last[-1]


def _mark(steps: list[TimelineStep], at: int, current: bool) -> None:
    step = steps[at]
    steps[at] = TimelineStep(step.node, step.title, current, step.branch)


def _extend(steps: list[TimelineStep], first: int, newest: Entry, tip: Entry) -> None:
    """Add the steps from entry number `first` on. Branches are numbered in the order of their first steps."""
    mine, branches = set(_since(first, tip, attrgetter("parent"))), None
    for entry in reversed(_since(first, newest, attrgetter("older"))):
        branch = 0
        if entry not in mine and entry.parent:
            branch = steps[bisect_left(steps, entry.parent.step.number, key=_NODE)].branch
            if not branch:
                branch = branches = (max(map(_BRANCH, steps)) if branches is None else branches) + 1
        steps.append(TimelineStep(entry.number, entry.title, False, branch))


def _since(first: int, entry: Entry | None, previous: Callable[[Entry], Entry | None]) -> list[Entry]:
    """The dispatched entries on the way back from `entry`, down to number `first`."""
    found = []
    while entry is not None and entry.number >= first:
        if entry.dispatched:
            found.append(entry)
        entry = previous(entry)
    return found
