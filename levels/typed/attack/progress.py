"""Tracks the player's attack. A saved game stores it as a `write` move whose first line marks it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from engine.checker.by_hand import naming
from engine.checker.by_hand.decisions import Decision, DecisionError, parse_script, script_of
from engine.checker.by_hand.position import AttackPosition
from engine.checker.by_hand.rules import decide, follow
from engine.language.setup import Payload
from levels.format.page.attack import Target

_UNAIDED, _HINTED = "[attack]\n", "[attack, hinted]\n"
_MARKS: Final = _UNAIDED, _HINTED


@dataclass(frozen=True)
class AttackProgress:
    """The player's current attack, and their best so far.

    Attributes:
        decisions: those on the board.
        best: the shortest attack that has broken the starter; empty until one has.
        is_hinted: whether the enemy has shown a decision.
        unaided: the length of the best attack before that; 0 if there was none.
    """

    decisions: tuple[Decision, ...] = ()
    best: tuple[Decision, ...] = ()
    is_hinted: bool = False
    unaided: int = 0

    def may_gain_star(self, par: int, is_marked: bool) -> bool:
        """Whether a shorter attack would add a star. In homework, one after help never replaces one without."""
        return len(self.best) > par and not (is_marked and self.is_hinted and self.unaided)


def is_attack(written: str) -> bool:
    """Whether the text of a `write` move is an attack. No protocol begins like one."""
    return written.startswith(_MARKS)


def attack_text(decisions: Sequence[Decision], is_hinted: bool = False) -> str:
    return _MARKS[is_hinted] + script_of(decisions)


def advanced(target: Target, now: AttackPosition, decision: Decision) -> AttackPosition:
    """The position after one more decision. Raises `DecisionError` if it is illegal or over the move limit."""
    if not now.is_over and len(now.decisions) >= target.table.limit:
        raise DecisionError(f"an attack may have {target.table.limit} moves, so undo some")
    return decide(now, decision)


def position_after(target: Target, decisions: Sequence[Decision]) -> AttackPosition:
    """Replay decisions from the start, and return the position that they reach. Raises `DecisionError`."""
    now = target.start()
    for each in decisions:
        now = advanced(target, now, each)
    return now


class AttackReplay:
    """Replays the successive saves of an attack. Each has all its decisions, but most add or undo only one."""

    def __init__(self, target: Target) -> None:
        self._target = target
        self._cache: dict[str, AttackPosition] = {}
        """The last position. It is taken out while in use, since threads cannot share its world."""

    def progress(self, before: AttackProgress, written: str) -> AttackProgress:
        """The progress after a `write` move. Raises `DecisionError`."""
        decisions, best = parse_script(written.partition("\n")[2]), before.best
        if self._position(decisions).is_broken:
            best = min(decisions, best or decisions, key=len)
        is_hinted = before.is_hinted or written.startswith(_HINTED)
        return AttackProgress(decisions, best, is_hinted, before.unaided if is_hinted else len(best))

    def _position(self, decisions: tuple[Decision, ...]) -> AttackPosition:
        path = (self._cache.pop("last", None) or self._target.start()).path
        for at, decision in enumerate(decisions, 1):
            if at == len(path) or path[at].decision != decision:
                path[at:] = [advanced(self._target, path[at - 1], decision)]
        self._cache["last"] = path[-1]
        return path[len(decisions)]


# Plays out an attack in which the traitor only sends each receiver one number, in the first round.


def lies_in(now: AttackPosition, kind: str) -> dict[int, int]:
    """Map each receiver to the last number that the traitor has sent it in the first round."""
    events = (each.act.event for each in now.steps if each.before.round == 1)
    return {
        receiver: letter.values[0]
        for sender, receiver, letter in (now.world.envelope(each) for each in events if isinstance(each, int))
        if sender in now.world.traitors and letter.kind == kind and type(letter.values[0]) is int
    }


def with_lies(now: AttackPosition, kind: str, lies: Mapping[int, int]) -> AttackPosition:
    """The position after only these lies."""
    start, (traitor,) = now.path[0], now.world.traitors
    return follow(start, (naming.lie(start, traitor, [to], Payload(kind, (n,))) for to, n in lies.items()))


def played_out(now: AttackPosition, kind: str) -> AttackPosition:
    """The end of the run, if the traitor sends nothing but the numbers chosen so far."""
    if now.is_over:
        return now
    return follow(with_lies(now, kind, lies_in(now, kind)), [Decision("round")] * now.setup.rounds)
