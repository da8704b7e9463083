"""Judges a rule for two lieutenants. Nobody lies, but one general may fall silent forever at any moment."""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from itertools import product
from typing import NamedTuple

from engine.model.orders import ATTACK, ORDERS, RETREAT
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.plan_tables import Knob, KnobChoice
from levels.generals.judges import Judge, Outcome, PlanSetting
from levels.phrases import NOTHING, initial, shown

HEARD = (*ORDERS, NOTHING)
VIEWS = tuple(product(HEARD, repeat=2))
"""The cases of a lieutenant: (his order from C, the order that the other lieutenant reports)."""
INITIAL_RULE = {view: ATTACK if view == (ATTACK, ATTACK) else RETREAT for view in VIEWS}
"""The initial rule: attack only if both letters say ATTACK."""


@dataclass(frozen=True, slots=True)
class Silence:
    """One way in which a general can fall silent.

    Attributes:
        title: a description of the case.
        seen: the cases of L1 and L2, or of the one who does not fall silent.
        order: what they must do; None if they only have to agree.
        left: the remaining lieutenant, if the other one falls silent.
    """

    title: str
    seen: tuple[tuple[str, str], ...]
    order: str | None
    left: str = ""


class Counterexample(NamedTuple):
    """A silence that breaks the rule, and what each remaining lieutenant does, in words."""

    silence: Silence
    results: tuple[str, ...]


def describe_case(order: str) -> str:
    return "nothing" if order == NOTHING else shown(order)


def silences() -> Iterator[Silence]:
    """All the ways in which a general can fall silent. A lieutenant without an order relays nothing."""
    for order in ORDERS:
        for one, two in product((order, NOTHING), repeat=2):
            seen = (one, two), (two, one)
            if NOTHING in (one, two):
                yield Silence(f"C tells L1 {describe_case(one)} and L2 {describe_case(two)}", seen, None)
            else:
                yield Silence("nobody runs away", seen, order)
    for order in ORDERS:
        for silent, left in (("L1", "L2"), ("L2", "L1")):
            yield Silence(
                f"{silent} runs away after C told both {shown(order)}", ((order, NOTHING),), order, left
            )


class SilenceJudge(Judge):
    """There is one knob for each of nine cases. Each change to the initial rule costs one."""

    fixed = True

    @cached_property
    def silences(self) -> tuple[Silence, ...]:
        return tuple(silences())

    def knobs(self) -> tuple[Knob, ...]:
        choices = tuple(KnobChoice(label=order) for order in ORDERS)
        return tuple(
            Knob(
                title=f"if C says {describe_case(told)} and the other lieutenant says {describe_case(other)}",
                choices=choices,
                start=INITIAL_RULE[told, other],
            )
            for told, other in VIEWS
        )

    def named(self, setting: PlanSetting) -> str:
        changed = [f"told {initial(told)}, hears {initial(other)}" for told, other in _changed(setting)]
        if len(changed) > 2:
            return f"{len(changed)} cases changed"
        return f"Changed: {'; '.join(changed)}" if changed else "The original rule"

    def sentence(self) -> str:
        return "a rule that no silence can break, with the fewest changes"

    def goods(self, setting: PlanSetting) -> dict[str, int]:
        return {"boxes": len(_changed(setting))}

    def outcome(self, setting: PlanSetting, limits: SearchLimits = DEFAULT_LIMITS) -> Outcome:
        law = dict(zip(VIEWS, setting.labels, strict=True))
        for silence in self.silences:
            actions = [law[view] for view in silence.seen]
            if len({*actions, silence.order or actions[0]}) > 1:
                results = [f"{name} {action}s" for name, action in zip(("L1", "L2"), actions, strict=False)]
                if len(actions) == 1:
                    results = [f"{silence.left} {actions[0]}s, against orders"]
                return Outcome(False, _cause(silence, actions), details=Counterexample(silence, tuple(results)))
        return Outcome(True, f"Your rule holds in all {len(self.silences)} cases, whoever runs away.")


def _changed(setting: PlanSetting) -> list[tuple[str, ...]]:
    return [view for view, label in zip(VIEWS, setting.labels, strict=True) if label != INITIAL_RULE[view]]


def _cause(silence: Silence, actions: list[str]) -> str:
    """Why the remaining lieutenants, who take these actions, disobey or disagree."""
    told, note = silence.seen[0]
    if silence.left:
        gone = "L1" if silence.left == "L2" else "L2"
        return f"{gone} runs away, so {silence.left} has C's {shown(told)} but no note, and he {actions[0]}s."
    if silence.order:
        return (
            f"Nobody runs away and C orders {shown(told)}, but your rule makes both lieutenants {actions[0]}."
        )
    first, order = ("L2", note) if told == NOTHING else ("L1", told)
    return f"C writes {shown(order)} to {first} only and runs away: L1 {actions[0]}s, but L2 {actions[1]}s."
