"""The undo history of a stage: an immutable tree that keeps all branches and shares its entries."""

from bisect import bisect_left
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from operator import attrgetter
from typing import Any

from engine.model.run import Run

# Lists the steps of an undo tree for the timeline, reusing the list that was made last.

_NODE, _BRANCH = attrgetter("node"), attrgetter("branch")


@dataclass(frozen=True, slots=True)
class TimelineStep:
    """A position in the history that the player can go to. Branch 0 is the current one."""

    node: int
    title: str
    current: bool = False
    branch: int = 0


def diverging(
    one: TreeNode, other: TreeNode, previous: Callable[[TreeNode], TreeNode | None] = attrgetter("parent")
) -> tuple[list[TreeNode], list[TreeNode]]:
    """The paths from two entries back to where they meet, without that entry."""
    ends: list[TreeNode | None] = [one, other]
    paths: tuple[list[TreeNode], list[TreeNode]] = [], []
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
        self._last: tuple[TreeNode, TreeNode, int, tuple[TimelineStep, ...]] | None = None
        """Replaced as a whole, since several threads ask for steps."""

    def steps(self, newest: TreeNode, tip: TreeNode, here: TreeNode) -> tuple[TimelineStep, ...]:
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


def _extend(steps: list[TimelineStep], first: int, newest: TreeNode, tip: TreeNode) -> None:
    """Add the steps from entry number `first` on. Branches are numbered in the order of their first steps."""
    mine, branches = set(_since(first, tip, attrgetter("parent"))), None
    for entry in reversed(_since(first, newest, attrgetter("older"))):
        branch = 0
        if entry not in mine and entry.parent:
            branch = steps[bisect_left(steps, entry.parent.step.number, key=_NODE)].branch
            if not branch:
                branch = branches = (max(map(_BRANCH, steps)) if branches is None else branches) + 1
        steps.append(TimelineStep(entry.number, entry.title, False, branch))


def _since(
    first: int, entry: TreeNode | None, previous: Callable[[TreeNode], TreeNode | None]
) -> list[TreeNode]:
    """The dispatched entries on the way back from `entry`, down to number `first`."""
    found = []
    while entry is not None and entry.number >= first:
        if entry.dispatched:
            found.append(entry)
        entry = previous(entry)
    return found


# One entry of an undo history.


@dataclass(frozen=True, slots=True, eq=False)
class TreeNode:
    """A run and the player's drafts.

    Attributes:
        number: its number in the order of creation. A replay gives the same numbers.
        parent: the previous position; None for the first one.
        drafts: index in the batch -> label, the choices that are set but not dispatched.
        title: the name of the step that led here, for the timeline.
        dispatched: whether the run advanced in this step. It does not if only a draft changed.
        sealed: whether this step revealed something that the player cannot unsee. Undo stops here.
        older: the entry created just before this one, on any branch.
    """

    number: int
    parent: TreeNode | None = field(repr=False)
    run: Run[Any]
    drafts: Mapping[int, str]
    title: str
    dispatched: bool = False
    sealed: bool = False
    older: TreeNode | None = field(default=None, repr=False)
    _drafted_at: TreeNode | None = field(init=False, repr=False)

    def __post_init__(self) -> None:
        object.__setattr__(
            self, "_drafted_at", self.parent.step if self.parent and not self.dispatched else None
        )

    @property
    def step(self) -> TreeNode:
        """The last entry at which the run advanced: this one, or the one before its drafts."""
        return self._drafted_at or self

    def ancestors(self) -> list[TreeNode]:
        """The path from this entry back to the root."""
        return list(self.back())

    def back(self) -> Iterator[TreeNode]:
        """`ancestors`, for a caller that may stop early."""
        entry: TreeNode | None = self
        while entry is not None:
            yield entry
            entry = entry.parent


# The tree.


@dataclass(frozen=True, slots=True, eq=False)
class Tree:
    """All entries of a stage, and the current one.

    `redo` maps entry numbers to the child visited last. It is stale for ancestors of `now`; see `links`.
    """

    root: TreeNode
    now: TreeNode
    newest: TreeNode
    redo: Mapping[int, TreeNode]
    _tip: TreeNode | None = field(default=None, init=False, repr=False)
    """Where redo ends, if that is known."""
    _steps: StepCache = field(default_factory=StepCache, init=False, repr=False)

    @classmethod
    def start(cls, run: Run[Any], drafts: Mapping[int, str]) -> Tree:
        root = TreeNode(0, None, run, dict(drafts), "the beginning", dispatched=True)
        return cls(root, root, root, {})

    def grow(
        self, run: Run[Any], drafts: Mapping[int, str], title: str, dispatched: bool, sealed: bool = False
    ) -> Tree:
        """The tree with a new current entry after `now`."""
        entry = TreeNode(
            self.newest.number + 1, self.now, run, dict(drafts), title, dispatched, sealed, self.newest
        )
        return self._moved(entry, entry, self.redo, entry)

    def visit(self, target: TreeNode) -> Tree:
        up, down = diverging(self.now, target)
        redo = {**self.redo, **{each.parent.number: each for each in up if each.parent}} if up else self.redo
        same_branch = all(each.parent and redo.get(each.parent.number) is each for each in down)
        tip = self._tip if same_branch else None
        return self._moved(target, self.newest, redo, tip or _end(redo, target))

    def _moved(self, now: TreeNode, newest: TreeNode, redo: Mapping[int, TreeNode], tip: TreeNode) -> Tree:
        tree = Tree(self.root, now, newest, redo)
        object.__setattr__(tree, "_tip", tip)
        object.__setattr__(tree, "_steps", self._steps)
        return tree

    def links(self) -> dict[int, TreeNode]:
        """Entry number -> the child that redo would go to."""
        return {**self.redo, **{each.parent.number: each for each in self.now.ancestors() if each.parent}}

    @property
    def next(self) -> TreeNode | None:
        """The entry that redo goes to."""
        return self.redo.get(self.now.number)

    def entries(self) -> list[TreeNode]:
        """All entries, indexed by number."""
        found = [self.newest]
        while (older := found[-1].older) is not None:
            found.append(older)
        return found[::-1]

    def entry(self, number: int) -> TreeNode:
        """The entry with this number, which must exist."""
        found = self.now
        while found.number > number and found.parent:
            found = found.parent
        while found.number < number and found.number in self.redo and found.number >= self.now.number:
            found = self.redo[found.number]
        if found.number < number:
            found = self.newest
        while found.number > number and found.older:
            found = found.older
        return found

    def dispatch_after(self, entry: TreeNode) -> TreeNode | None:
        """The first dispatch that redo would reach from an entry."""
        links = self.links()
        after = links.get(entry.number)
        while after is not None and not after.dispatched:
            after = links.get(after.number)
        return after

    def can_reach(self, target: TreeNode) -> bool:
        """Whether an entry can be reached without undoing a sealed step."""
        return not any(each.sealed for each in diverging(self.now, target)[0])

    def steps(self) -> tuple[TimelineStep, ...]:
        """The positions at which the run advanced, for the timeline. Branch 0 is the current one."""
        return self._steps.steps(self.newest, self._tip or _end(self.redo, self.now), self.now.step)


def _end(redo: Mapping[int, TreeNode], entry: TreeNode) -> TreeNode:
    while entry.number in redo:
        entry = redo[entry.number]
    return entry
