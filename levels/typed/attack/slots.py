"""Arranges the moves about an item in slots, which keep their places for a whole attack."""

from collections.abc import Sequence
from typing import Final, NamedTuple

from engine.checker.by_hand import naming
from engine.checker.by_hand.decisions import Decision
from engine.checker.by_hand.position import Position
from engine.checker.by_hand.rules import attempt, verbs
from levels.typed.attack.forging import Form
from levels.typed.attack.options import Item, is_new_request, options
from levels.typed.attack.words import label

MAX_SLOTS: Final = 9
_LETTER: Final = {"deliver": "Deliver it", "hold": "Hold it back", "lose": "Lose it", "repeat": "Repeat it"}
_VERBS: Final = {"ask": "retry", "done": "finish", "kill": "stop"}


class Slot(NamedTuple):
    """A numbered line. It has no `moves` while it is impossible. If `is_list`, the player picks one of them."""

    text: str
    moves: Sequence[Decision | Form]
    is_list: bool = False


def slots(now: Position, item: Item) -> list[Slot]:
    """A process's last slot lists the moves that come and go, such as a client's retry."""
    own = options(now, item)
    if item.kind != "process":
        return [
            Slot(_LETTER.get(e.verb) or label(now, e), [e] if not item.envelope or attempt(now, e) else [])
            for e in sorted(own, key=lambda each: each.verb != "talk")
        ]
    start, who = now.path[0], now.names[item.at]
    asks = (e for e in naming.client_choices(start) if e.words[0] == who and is_new_request(start, e))
    others = (each for each in start.loyal if each != item.at)
    texts = {
        **{each: f"Ask it to {each.words[1]}" for each in asks},
        Decision("timeout", (who,)): "Fire its timer",
        **{naming.about(now, "talk", sorted((item.at, e))): f"Talk with {now.names[e]}" for e in others},
        Decision("talk"): "Let everybody talk",
        Decision("cut", (who,)): "Cut it off",
        Decision("crash", (who,)): "Crash and restart it",
        Decision("kill", (who,)): "Stop it for good",
    }
    fixed = list[Slot]()
    for move in [each for each in texts if each.verb in verbs(now)][: MAX_SLOTS - 1]:
        found = [e for e in own if e == move or e.verb == move.verb == "timeout"]
        names = ", ".join(name for each in found if each.verb == "timeout" for name in each.words[1:])
        fixed.append(Slot(f"Fire a timer: {names}" if names else texts[move], found, bool(names)))
    rest = [each for each in own if not any(each in slot.moves for slot in fixed)]
    kinds = ", ".join(dict.fromkeys(_VERBS.get(each.verb, each.verb) for each in rest))
    return [*fixed, Slot(f"More: {kinds}" if rest else "More", rest, is_list=True)]
