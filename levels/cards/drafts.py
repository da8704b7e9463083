"""The letters that a traitor drafts in a night's table. They are judged only when the player sends them."""

from collections.abc import Iterable
from typing import NamedTuple

from engine.checker.liveness.typed_runs import board_run
from engine.checker.world.state import Envelope
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from levels.cards.lie_switches import Switch, switches
from levels.cards.tricks import _lies_from, _with_lies
from levels.format.orders.night import Night


class Toggle(NamedTuple):
    """Drafts a lie, or takes it back. Unlike a `Trick`, it never ends the attack."""

    envelope: Envelope

    @property
    def label(self) -> str:
        """The name of this move in saved games."""
        sender, receiver, letter = self.envelope
        return " ".join(map(str, ("toggle", sender, "to", receiver, letter.kind, *letter.values)))

    def applied_to(self, trace: Trace) -> Trace:
        switch = next(each for each in switches(trace) if each.envelope == self.envelope)
        if not switch.is_on:
            return switch.trick.applied_to(trace)
        world = trace.world
        others = [(when, lie) for when, lie in _lies_from(trace, 0) if world.envelope(lie) != self.envelope]
        return _with_lies(board_run(world), 0, others)


def toggles(trace: Trace) -> Iterable[Toggle]:
    return (Toggle(each.envelope) for each in switches(trace))


def drafted(trace: Trace) -> set[Envelope]:
    return {trace.world.envelope(lie) for _, lie in _lies_from(trace, 0)}


def starts_drafted(night: Night) -> bool:
    """Whether the night opens on `first_draft`. With several situations, a search must first choose one."""
    one_draft = len(night.setups) == 1 and not night.setups[0].enemy.repeats
    return night.futile or (night.attack_wins and bool(night.sections) and one_draft)


def first_draft(world: World) -> Trace:
    """The run with which a night's table opens.

    A traitor with one letter for each receiver starts with the first that his role lists.
    """
    trace, first = board_run(world), dict[int, Switch]()
    for each in () if world.enemy.repeats else switches(trace):
        first.setdefault(each.envelope.receiver, each)
    for each in reversed(first.values()):
        trace = Toggle(each.envelope).applied_to(trace)
    return trace
