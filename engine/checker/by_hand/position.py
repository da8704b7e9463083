"""A moment in an attack by hand, and the single steps that lead on from it."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import NamedTuple

from engine.checker.by_hand.decisions import Decision, DecisionError
from engine.checker.replay.counterexample import Counterexample, simulated_world, trace_of
from engine.checker.replay.paths import path_of_acts
from engine.checker.replay.run import AbandonedRunError, FailingRunError, ReplayedRun
from engine.checker.world.acts import Act
from engine.checker.world.state import State
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.language.setup import START, Handlers, Setup


class Transition(NamedTuple):
    act: Act
    before: State
    after: State


@dataclass(frozen=True, eq=False)
class AttackPosition:
    """The state of an attack by hand. Neither it nor its run ever changes. Messages are envelope numbers.

    Attributes:
        withheld: the kinds of decision that the attacker must do without.
        held: the messages in flight that a talk passes over. Of equal ones, those are the oldest.
        apart: those who are cut off, in a fault model without partitions. Messages only wait at such a cut.
        interruptible: each process whose latest step nothing has followed from -> the position before it.
        previous, decision: how the attacker got here; None at the start.
    """

    setup: Setup
    run: ReplayedRun
    steps: tuple[Transition, ...] = ()
    withheld: frozenset[str] = frozenset()
    held: tuple[int, ...] = ()
    apart: frozenset[int] = frozenset()
    interruptible: Mapping[int, AttackPosition] = field(default_factory=dict)
    is_broken: bool = False
    previous: AttackPosition | None = None
    decision: Decision | None = None

    @classmethod
    def start(cls, setup: Setup, handlers: Handlers) -> AttackPosition:
        """The position once all processes have started. Raises `CodeError`."""
        return cls(setup, ReplayedRun(simulated_world(setup, handlers)))._caught_up()

    @property
    def world(self) -> World:
        return self.run.world

    @property
    def state(self) -> State:
        return self.run.state

    @property
    def names(self) -> tuple[str, ...]:
        return tuple(self.setup.cast)

    @property
    def loyal(self) -> list[int]:
        """The processes that are alive and run the protocol."""
        return [p for p in range(len(self.names)) if p not in (*self.state.down, *self.world.traitors)]

    @property
    def path(self) -> list[AttackPosition]:
        """All positions from the start to this one."""
        path = [self]
        while previous := path[-1].previous:
            path.append(previous)
        return path[::-1]

    @property
    def decisions(self) -> tuple[Decision, ...]:
        return tuple(each.decision for each in self.path if each.decision)

    @property
    def is_over(self) -> bool:
        return self.is_broken or self.state.round > self.setup.rounds

    @cached_property
    def trace(self) -> Trace:
        """The failing run of a broken position, as the referee replays it."""
        last = self.previous if self.previous and self.decision and self.decision.verb == "calm" else self
        return trace_of(
            Counterexample(self.setup, path_of_acts(self.world, last.run.acts)), self.world.handlers
        )

    # The network.

    @property
    def in_flight(self) -> tuple[int, ...]:
        return tuple(self.run.network.in_flight)

    @property
    def repeatable(self) -> tuple[int, ...]:
        """The earlier messages of which a copy can still arrive."""
        sent = self.run.network.sent if self.setup.faults.asynchronous else ()
        return self.world.readable(self.state, tuple(e for e in sent if e not in self.run.network.in_flight))

    @property
    def cut_off(self) -> frozenset[int]:
        return self.apart | self.state.cut_off

    def is_held(self, at: int) -> bool:
        """Whether the attacker is holding back the message at this index of `in_flight`."""
        messages = self.run.network.in_flight
        return messages[:at].count(messages[at]) < self.held.count(messages[at])

    def crosses_cut(self, message: int) -> bool:
        sender, receiver, _ = self.world.envelope(message)
        return (sender in self.apart) != (receiver in self.apart)

    def deliverable(self) -> Iterator[int]:
        """The indexes of the messages in flight that can arrive next."""
        messages = self.in_flight
        return (at for at in self.world.places(messages) if not self.crosses_cut(messages[at]))

    # Steps. They are not checked here.

    def without(self, at: int) -> AttackPosition:
        """This position without the message at this index of `in_flight`."""
        run, held = self.run.fork(), list(self.held)
        message = run.network.in_flight.pop(at)
        if self.is_held(at):
            held.remove(message)
        return replace(self, run=run, held=tuple(held), interruptible={})

    def delivering(self, at: int) -> AttackPosition:
        message = self.in_flight[at]
        return self.without(at).after(Act(self.world.envelope(message).receiver, message))

    def after(self, act: Act) -> AttackPosition:
        """The position after a step, and after all that is then due at once, such as a restart."""
        return replace(self, interruptible={})._after_one(act)._caught_up()

    def _caught_up(self) -> AttackPosition:
        now = self
        while now.state.agenda and not now.is_broken:
            now = now._after_one(Act(*now.state.agenda[0]))
        return now

    def _after_one(self, act: Act) -> AttackPosition:
        run, is_broken = self.run.fork(), False
        try:
            run.do(act)
        except FailingRunError:
            is_broken = True
        except AbandonedRunError:
            if act.event != START:  # A protocol that jams the network by itself fails without faults.
                raise DecisionError("the run has grown too large to go on") from None
        interruptible = {**self.interruptible, act.process: self} if act.crash is None else {}
        steps = *self.steps, Transition(act, self.state, run.state)
        return replace(self, run=run, steps=steps, is_broken=is_broken, interruptible=interruptible)
