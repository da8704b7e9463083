"""A run that can also crash a process at a well-chosen moment, and look ahead."""

from random import Random
from typing import Final, Self

from engine.checker._earlier.enemy.network import Network
from engine.checker.replay import _run
from engine.checker.replay._run import LONG_RUN as LONG_RUN
from engine.checker.replay._run import AbandonedRunError as AbandonedRunError
from engine.checker.replay._run import FailingRunError as FailingRunError
from engine.checker.replay.budget import Budget
from engine.checker.setup import CLIENT, REPLY
from engine.checker.world.acts import Act, Event
from engine.checker.world.state import State
from engine.checker.world.transitions import World
from engine.events import Send

TICKS: Final = 25
"""The most timeouts in a row with which a process is made to send something."""


class Run(_run.Run):
    network: Network  # type: ignore[assignment]  # It has all the members of the replay's.

    def __init__(self, world: World, budget: Budget | None = None) -> None:
        super().__init__(world, budget)
        self.network = Network()
        self.deeds, self.doer = 0, 0
        """The number of steps with a deed or a reply, and the process that took the last."""
        self.fragile = frozenset[int]()
        """The processes that crash in their next handler that has `torn_points`."""
        self._tearing: tuple[Random, float] | None = None

    def fork(self) -> Self:
        other = super().fork()
        other._tearing, other.fragile = None, frozenset()
        return other

    def _apply(self, act: Act) -> tuple[int, ...]:
        before = self.state
        sent = super()._apply(act)
        if act.crash is None and self._has_new_deed(before, self.state):
            self.deeds, self.doer = self.deeds + 1, act.process
        return sent

    def _has_new_deed(self, before: State, after: State) -> bool:
        if before.history and after.history:
            return after.history.outputs > before.history.outputs
        return self.world.as_goals_see(after) != self.world.as_goals_see(before)

    def handle(self, process: int, event: Event, crash: int | None = None) -> None:
        if crash is None:
            self._step(process, event)
        else:
            self.do(Act(process, event, crash))
        self.catch_up()

    def _step(self, process: int, event: Event) -> tuple[int, ...]:
        crash = None
        if process in self.fragile and self.may_crash(process):
            crash = next(iter(self.torn_points(process, event)), None)
            if crash is not None:
                self.fragile -= {process}
        elif self._tearing:
            rng, chance = self._tearing
            if rng.random() < chance and self.may_crash(process):
                points = self.torn_points(process, event)
                if self._is_from_staying_client(event):
                    points.append(0)  # Later clients can then overtake this one.
                crash = rng.choice([*points] or [None])
        sent = self.do(Act(process, event, crash))
        if sent:
            self.network.unheard.pop(process, None)
        return sent

    def deliver(self, message: int) -> None:
        receiver = self.world.envelope(message).receiver
        if receiver not in self.state.down:
            self.handle(receiver, message)

    # Timers.

    def time_out(self, process: int) -> None:
        """Its timers run out until it sends something, since it may be counting ticks."""
        for _ in range(TICKS):
            timer = self.timer_of(process)
            if timer is None or self._step(process, timer):
                break
        self.catch_up()

    # Crashes.

    def tear(self, rng: Random, chance: float) -> None:
        """From now on, a handler may crash at one of its `torn_points`. Those of a fork do not."""
        self._tearing = (rng, chance) if chance and self.world.enemy.crashes else None

    def victims(self) -> list[int]:
        return list(filter(self.may_crash, range(self.world.machine.processes)))

    def crash(self, process: int) -> None:
        """A crash interrupts a handler before its first line, so something must happen to the process."""
        messages = (
            each for each in reversed(self.network.sent) if self.world.envelope(each).receiver == process
        )
        event = self.timer_of(process)
        event = next(messages, None) if event is None else event
        if event is None and self.state.history and process in self.world.servers:
            history = self.state.history
            again = (
                each for each in history.requests.values() if process in self.world.servers_for(history, each)
            )
            event = next((self.world.request(process, each) for each in again), None)
        if event is not None and self.may_crash(process):
            self.do(Act(process, event, crash=0))

    def torn_points(self, process: int, event: Event) -> list[int]:
        """The moments in a handler after a message or a write, and before its last write or deed."""
        role = self.world.setup.roles[self.world.machine.role_ids[process]]
        kept = [at for at, name in enumerate(role.variables) if name in role.kept]
        lines = self.world.lines(self.cause(process, event))
        states = (self.world.values_of(self.state.locals[process]), *(line.variables for line in lines))
        disks = [[state[at] for at in kept] for state in states]
        done = (
            count for count, line in enumerate(lines, 1) if line.commands or disks[count] != disks[count - 1]
        )
        last = max(
            (count for count, line in enumerate(lines, 1) if any(map(self._is_owed, line.commands))), default=0
        )
        return [count for count in done if disks[count] != disks[-1] or count < last]

    def _is_owed(self, command: object) -> bool:
        """Whether it is a service's deed, or a reply to a client that cannot get it from another server."""
        if not isinstance(command, Send) or command.receiver != CLIENT:
            return False
        return command.payload.kind != REPLY or self.world.service.asks != "anywhere"

    def _is_from_staying_client(self, event: Event) -> bool:
        if not isinstance(event, int) or self.world.envelope(event).sender != CLIENT:
            return False
        return self.world.service.asks != "anywhere"

    # Looking ahead.

    def changes_state(self, process: int, event: Event) -> bool:
        """Whether an event would change the process's variables."""
        self.budget.spend()
        return self.world.effects(self.cause(process, event), None)[0] != self.state.locals[process]

    def starts_work(self, process: int, event: Event) -> bool:
        """Whether it would change them, and also send a message to another process."""
        if not self.changes_state(process, event):
            return False
        sent = self.world.effects(self.cause(process, event), None)[1]
        return any(self.world.envelope(each).receiver != process for each in sent)

    def has_effect(self, process: int, event: Event) -> bool:
        """Whether it would do anything at all."""
        self.budget.spend()
        variables, sent, timer, _ = self.world.effects(self.cause(process, event), None)
        return variables != self.state.locals[process] or bool(sent) or timer is not None
