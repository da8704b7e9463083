"""Chooses where the undo and redo commands go: to the nearest position that looks different.

The history has an entry for every draft, even one that the player never sees. `Undo` and `Redo` stop at those,
and saved games rely on that. So a longer step is made, and saved, as a `Goto`.
"""

from collections.abc import Iterator
from dataclasses import replace
from itertools import chain, pairwise

from levels.game import moves, run_moves
from levels.game.move_rules import NOTHING_TO_UNDO, UNSEEN, Refused
from levels.game.position import Position
from levels.stage.task import Task
from levels.stage.tree import TreeNode


def undo_move(position: Position) -> moves.Move:
    """The move that takes back the player's last action. Raises `Refused` if there is none to be seen."""
    if position.viewing or position.refusal("undo"):
        return moves.Undo()
    target = _previous(position)
    if target is None:
        raise Refused(UNSEEN if any(each.sealed for each in position.node.back()) else NOTHING_TO_UNDO)
    while target.parent and _look_alike(position, target, target.parent):
        target = target.parent
    return moves.Undo() if run_moves.undo(position).node is target else moves.Goto(target.number)


def redo_move(position: Position) -> moves.Move:
    """The move that repeats the action that `undo_move` took back."""
    if position.viewing or position.refusal("redo"):
        return moves.Redo()
    path = [position.node]
    while after := position.tree.redo.get(path[-1].number):
        path.append(after)
        if after.dispatched and not _look_alike(position, after, path[0]):
            break
    stops = list(_stops(position, reversed(path)))
    target = next((each for each in reversed(stops) if not _look_alike(position, each, path[0])), path[-1])
    return moves.Redo() if run_moves.redo(position).node is target else moves.Goto(target.number)


def start_of_action(position: Position, number: int) -> int:
    """The entry before the player's action that an earlier entry is in the middle of, or else that entry."""
    return next(each.number for each in _stops(position, position.node.back()) if each.number <= number)


def can_undo(position: Position) -> bool:
    """Whether `undo_move` has something to take back, given that the rules allow an undo."""
    entry = position.node
    while entry.parent and _look_alike(position, entry, entry.parent):
        entry = entry.parent
    return entry.parent is not None and not (position.level and entry.sealed)


def _previous(position: Position) -> TreeNode | None:
    if not can_undo(position):
        return None
    stops = _stops(position, position.node.back())
    return next((each for each in stops if not _look_alike(position, each, position.node)), None)


def _stops(position: Position, path: Iterator[TreeNode]) -> Iterator[TreeNode]:
    """The entries of a path, newest first, except those in the middle of one action."""
    yield (newest := next(path))
    for after, entry in pairwise(chain([newest], path)):
        sent = entry.run is not newest.run
        there = position.updated(tree=replace(position.tree, now=entry))
        if entry.dispatched or not _is_midway(there, after, sent):
            yield entry


def _is_midway(position: Position, after: TreeNode, sent: bool) -> bool:
    """Whether the draft that led to a position is part of the same action as the next step.

    `sent` says whether the batch was dispatched later on this path.
    """
    batch, drafts, before = position.batch, position.drafts, position.node.parent
    assert before is not None
    if sum(len(choice.options) > 1 for choice in batch) == 1:
        return sent
    if after.dispatched:
        # Answering the last letter at the gate sends them all.
        return not position.undecided and any(choice.subject.kind == "fate" for choice in batch)
    changed = (place for place in drafts if drafts[place] != before.drafts.get(place))
    displaced = (run_moves.displaced_draft(place, position) for place in changed)
    return any(isinstance(m, moves.Draft) and after.drafts == {**drafts, m.place: m.label} for m in displaced)


def _look_alike(position: Position, one: TreeNode, other: TreeNode) -> bool:
    """Whether no board tells two entries apart, as after a choice is set to its default."""
    model = position.turns.model
    if one.run is not other.run:
        # The same wrong answer, submitted twice.
        repeated = isinstance(model, Task) and all(each.dispatched and not each.sealed for each in (one, other))
        return repeated and model.search_key(one.run.now) == model.search_key(other.run.now)
    batch = position.turns.batch(one.run)
    if isinstance(model, Task) and not model.shows_drafts:
        return True
    required = position.game.required(position)
    return all(
        label in (None, batch[place].option(None).label) and batch[place].subject.kind not in required
        for place in {*one.drafts, *other.drafts}
        if one.drafts.get(place) != other.drafts.get(place)
        for label in (one.drafts.get(place), other.drafts.get(place))
    )


def with_drafts(position: Position, number: int) -> int:
    """The entry that adds to an earlier one the drafts that were sent from it, if it had several choices.

    Captures are not restored: they would leave none to try anything else with.
    """
    start = position.tree.entry(number)
    batch = position.turns.batch(start.run)
    if len(batch) < 2 or all(choice.measure == "captures" for choice in batch):
        return number
    return next((each.number for each in position.node.back() if each.run is start.run), number)
