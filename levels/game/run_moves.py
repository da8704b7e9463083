"""The moves that every game has: drafting, dispatching, and navigating the history."""

from collections.abc import Mapping
from typing import Any

from engine.checker.by_hand.decisions import DecisionError
from engine.model.run import Run
from engine.model.transitions import Model
from engine.oracle.question import SearchLimits
from engine.util.grammar import quantity
from levels.game import moves
from levels.game.drafts import answer, suspicion, title_of
from levels.game.move_rules import NO_UNDO, UNSEEN, Refused
from levels.game.position import Position, Step
from levels.option_text import Title, option_text
from levels.phrases import round_label
from levels.stage import preview
from levels.stage.preview import is_armed
from levels.stage.snapshot import NOTES, SUSPICIONS, MoveKind
from levels.stage.task import KnownResult, Task
from levels.stage.tree import Tree, TreeNode


def require_move(position: Position, kind: MoveKind) -> None:
    """Raise `Refused` unless this kind of move is possible."""
    if reason := position.refusal(kind):
        raise Refused(reason)


def draft(position: Position, place: int, label: str) -> Step:
    """Draft an option. The record holds the exact label; a draft that changes nothing is not recorded."""
    if place >= NOTES:
        return _note(position, place - NOTES, label)
    batch, drafts = position.batch, position.drafts
    if not 0 <= place < len(batch):
        raise Refused("There is nothing to set here.")
    if label in preview.possible_forgeries(position.turns.model, position.run.now, batch):
        # The message would be discarded, so it is not even drafted. The board says why.
        tried = position.updated(tricks=position.tricks | {label}, feedback="")
        return Step(tried, moves.Draft(place, label).record)
    subject = batch[place].subject
    blank = not label and subject.kind != "fate" and subject.kind in position.game.required(position)
    label = answer(batch[place], label, drafts.get(place), blank)
    if drafts.get(place) == label:
        return Step(position)
    text = option_text(position.turns.model, batch[place], label)
    return Step(_with_draft(position, place, label, text), moves.Draft(place, label).record)


def write(position: Position, text: str) -> Step:
    """A text is no option that a run could pick, so a new run begins with it. The record has it tidied."""
    require_move(position, "set")
    task = position.turns.model
    try:
        now = task.with_text(position.run.now, text) if isinstance(task, Task) else None
    except DecisionError as error:
        raise Refused(f"That attack is impossible: {error}.") from None
    if now is None:
        raise Refused("There is nothing to write here.")
    if now == position.run.now:
        return Step(position)
    if getattr(now, "attack", None) != getattr(position.run.now, "attack", None):
        from levels.game.attack_moves import attack_step

        return attack_step(position, Run.resumed(task, now))
    tree = position.tree.grow(Run.resumed(task, now), {}, "a new text", dispatched=False)
    return Step(position.updated(tree=tree, feedback="", changed=True), moves.Write(now.text).record)


def displaced_draft(place: int, position: Position) -> moves.Move | None:
    """If the crash, capture or purchase at `place` is one too many, the move that takes back an earlier one."""
    batch, model = position.batch, position.turns.model
    if isinstance(model, Task):
        other = model.displaced(position.run.now, position.drafts, place)
        return None if other is None else moves.Draft(*other)
    if place >= len(batch) or not (batch[place].subject.kind == "crash" or batch[place].measure == "captures"):
        return None
    if not position.conflict:
        return None
    others = (
        at for at, label in position.drafts.items() if at != place and label != batch[at].option(None).label
    )
    return next((moves.Draft(at, batch[at].option(None).label) for at in others), None)


def _with_draft(position: Position, place: int, label: str, text: str, feedback: str = "") -> Position:
    title = Title.of(position.batch[place].subject, text)
    tree = position.tree.grow(position.run, {**position.drafts, place: label}, title, dispatched=False)
    changed = position.changed or position.batch[place].subject.kind != "seat"
    return position.updated(tree=tree, feedback=feedback, changed=changed)


def _note(position: Position, process: int, label: str) -> Step:
    model = position.turns.model
    dealt = getattr(model, "dealt", None)
    machine = model.machine if isinstance(model, Model) else getattr(dealt and dealt.model, "machine", None)
    if machine is None or not 0 <= process < machine.processes:
        raise Refused("You cannot make a note here.")
    label = suspicion(label, position.notes.get(process, SUSPICIONS[-1]))
    noted = position.updated(notes={**position.notes, process: label}, feedback="")
    return Step(noted, moves.Draft(NOTES + process, label).record)


def forge(position: Position, place: int) -> Position:
    batch, model = position.batch, position.turns.model
    if not 0 <= place < len(batch):
        raise Refused("There is nothing to forge here.")
    signer = preview.loyal_seals(model, position.run.now, batch)[place]
    if signer is None:
        raise Refused("This letter does not have a loyal general's seal.")
    assert isinstance(model, Model)
    seal, hearer = model.name(signer), model.name(batch[place].subject.receiver)
    feedback = (
        f"Everybody sees that the seal of {seal} is broken: {hearer} throws the letter away. It counts as a"
        " lie, and has the effect of silence."
    )
    return _with_draft(position, place, model.machine.label(None), f"the seal of {seal}, broken", feedback)


def judge_plan(position: Position, run: Run[Any], limits: SearchLimits, sent: bool) -> None:
    """Run a task's slow judge now, where it can be cancelled. The task caches the result."""
    task = position.turns.model
    if not isinstance(task, Task) or run.over:
        return
    if judge := task.pending_judgement(run.now, position.drafts, sent):
        judge(limits)


def dispatch(position: Position, limits: SearchLimits, known: KnownResult | None = None) -> Position:
    if obstacle := position.obstacle:
        raise Refused(obstacle)
    game, turns, run = position.game, position.turns, position.run
    if known and isinstance(turns.model, Task):
        run = run.with_now(turns.model.with_result(run.now, known))
    judge_plan(position, run, limits, sent=True)
    title, sealed = dispatch_title(position, position.drafts), turns.model.reveals(position.run.now)
    with turns.limited(limits):
        run = game.skip_decided(position, turns.dispatch(run, dict(position.drafts)))
    if not position.tried and any(choice.subject.kind != "seat" for choice in position.batch):
        position = position.updated(changed=True, tried=True)
    after = game.after_dispatch(advance(position, run, title, sealed))
    return after.updated(feedback="") if after.feedback and after.status != "playing" else after


def dispatch_title(position: Position, drafts: Mapping[int, str]) -> str:
    model, batch = position.turns.model, position.batch
    step = model.step if isinstance(model, Task) else ""
    if isinstance(model, Model) and batch and batch[0].subject.round:
        step = round_label(model.machine, batch[0].subject.round)
    return title_of(batch, {0: option_text(model, batch[0], drafts[0])} if batch and 0 in drafts else {}, step)


def deliver_old(position: Position, limits: SearchLimits) -> Position:
    game, turns, run = position.game, position.turns, position.run
    with turns.limited(limits):
        while preview.is_scheduling(turns.batch(run)) and (
            label := preview.oldest_stale_option(turns.protocol, run.now)
        ):
            run = turns.dispatch(run, {0: label})
        run = game.skip_decided(position, run)
    delivered = sum(map(turns.mine, run.choices[len(position.run.choices) :]))
    return game.after_dispatch(advance(position, run, f"{quantity(delivered, 'old letter')} delivered"))


def advance(position: Position, run: Run[Any], title: str, sealed: bool = False) -> Position:
    """Add a longer run to the history."""
    tree = position.tree.grow(run, position.turns.model.prefill(run.now), title, dispatched=True, sealed=sealed)
    return position.updated(tree=tree, endings=(*position.endings, run) if run.over else position.endings)


def undo(position: Position) -> Position:
    target = position.node.parent
    assert target is not None
    # The draft for a single message is undone and redone together with its dispatch.
    return visit(position, (target.parent or target) if is_armed(position.turns, target) else target)


def redo(position: Position) -> Position:
    target = position.tree.next
    assert target is not None
    if is_armed(position.turns, target):
        target = position.tree.redo.get(target.number, target)
    return visit(position, target)


def goto(position: Position, number: int) -> Position:
    if position.status not in ("playing", "lost", "over"):
        raise Refused(position.refusal("undo") or "You cannot go back from here.")
    target = entry(position, number)
    if not position.may_go_back:
        raise Refused(NO_UNDO)
    if not position.tree.can_reach(target):
        raise Refused(UNSEEN)
    return visit(position, target)


def restart(position: Position) -> Position:
    root = position.tree.root
    revealed = position.turns.model.reveals(position.run.now) or not position.tree.can_reach(root)
    if revealed or not position.may_go_back:
        return position.updated(tree=Tree.start(root.run, root.drafts), feedback="")
    return visit(position, root)


def entry(position: Position, number: int) -> TreeNode:
    if not 0 <= number <= position.tree.newest.number:
        raise Refused("There is no such step.")
    return position.tree.entry(number)


def visit(position: Position, target: TreeNode) -> Position:
    return position.updated(tree=position.tree.visit(target), feedback="")
