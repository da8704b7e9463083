"""The `write` moves that save an attack on a page."""

from collections.abc import Iterable
from typing import Any

from engine.model.run import Run
from levels.game.move_rules import Refused
from levels.game.moves import Write
from levels.game.position import Position, Step
from levels.store.transcript import Move, move_error
from levels.typed.attack.progress import AttackProgress, attack_text


def attack_step(position: Position, run: Run[Any]) -> Step:
    """The step to a run with a changed attack. It is scored at once, without a dispatch."""
    attack = run.now.attack
    record = Write(attack_text(attack.decisions, attack.is_hinted)).record
    if record and move_error(record):
        raise Refused("That attack cannot be saved: it is too long, or has a control character.")
    tree = position.tree.grow(run, {}, _title(position.run.now.attack, attack), dispatched=False)
    after = position.game.after_dispatch(position.updated(tree=tree, changed=True))
    return Step(after.updated(feedback=""), record)


def _title(before: AttackProgress, after: AttackProgress) -> str:
    if after.decisions == before.decisions:
        return "takes help"
    if after.decisions == before.decisions[: len(after.decisions)]:
        return "goes back"
    return str(after.decisions[-1])


def carried_hint(position: Position, saved: Iterable[Move]) -> Write | None:
    """The move that marks the attack as hinted, if one in the `saved` moves of any attempt is."""
    mark = attack_text((), is_hinted=True)
    if any(move["move"] == "write" and move["text"].startswith(mark) for move in saved):
        return Write(attack_text(position.run.now.attack.decisions, is_hinted=True))
    return None
