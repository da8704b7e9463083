"""The steps that one process can take, as cached tables. Its states are numbers, and messages are bits."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from typing import Any, NamedTuple

from engine.checker.world.acts import DEATH, Act, Event
from engine.checker.world.reactions import AfterOutput
from engine.checker.world.state import Envelope, Failure, Numbering, State
from engine.checker.world.transitions import World
from engine.language.run.machine import Variables
from engine.language.run.typed_machine import TypedMachine
from engine.language.setup import ANY, RESTART, START, TIMER, HandlerId, Payload

Locals = tuple[int, ...]
"""The state of each process."""
Options = tuple[frozenset[int], ...]
"""Some states for each process, which stand for all of their combinations."""


class ConflictError(Exception):
    """Raised if a bounded process sends two messages that differ only in strings.

    An example is two values for one ballot.

    Real runs rarely do that, but a process that is explored alone often can, which makes its graph far larger.
    Optimistic `Steps` raise this instead. A search that ends without it has missed nothing.
    """


class Local(NamedTuple):
    """The state of one process.

    Attributes:
        variables: their number in the `World`.
        due: the start or restart that it must run before anything else happens; "" if there is none.
        written: the different messages that it has sent, as bits, if their number is bounded.
        spare: those of them that do not count, because one step has sent several new ones of a kind.
        posted: their envelopes, if the `Steps` are optimistic. Those leave out a message that is sent again.
    """

    process: int
    variables: int
    due: str = ""
    timer: bool = False
    crashes: int = 0
    down: bool = False
    written: int = 0
    spare: int = 0
    posted: int = 0


class LocalStep(NamedTuple):
    """An act in some state, with the next state and the envelopes sent, in order and as a set of bits."""

    act: Act
    after: int
    sent: tuple[int, ...]
    bits: int


class Steps:
    """Computes and caches the steps of single processes. Methods raise `CodeError` if a card or a goal does."""

    def __init__(self, world: World, bounds: Mapping[str, int], optimistic: bool = False) -> None:
        """Start with empty tables. `bounds` is as in `Setup`, but a process's name overrides its role."""
        self.world, self._numbers, self._optimistic = world, Numbering[Local](), optimistic
        self.locals = self._numbers.values
        self.bounds = [bounds.get(name, bounds.get(role, 0)) for name, role in world.setup.cast.items()]
        self.inboxes = [0] * world.machine.processes
        self.outboxes = [0] * world.machine.processes
        """For each process, the messages to it and from it that any step has sent so far."""
        self.receivers: dict[Event, int] = {}
        self._contents = Numbering[tuple[int, Payload]]()
        self.marks: dict[int, int] = {}
        """Each envelope's bit in `Local.written`. Those with the same sender and message share it."""
        self.writable: list[dict[str, int]] = [{} for _ in self.inboxes]
        """For each bounded process, the bits of `Local.written` that stand for each kind of message."""
        self.step, self.visible = cache(self._step), cache(self._visible)
        self.choices, self._judged = cache(self._choices), cache(self._judge)
        self._conflicts = cache(self._has_conflict)
        self._kind_of = cache(self._bounded_kind)
        self.counts_crashes = world.faults.crashes != ANY
        self.kinds: list[dict[str, int]] = [{} for _ in self.inboxes]
        """For each process, the part of its inbox that has each kind of message."""
        self._idle = IdleMessages(world)
        start = world.initial()
        self.initial = tuple(
            self.number(Local(p, own, down=True) if p in start.down else Local(p, own, self._due(p, START)))
            for p, own in enumerate(start.locals)
        )
        victims = frozenset(
            map(world.machine.names.index, world.faults.victims if world.faults.crashes else ())
        )
        self.late_victims = frozenset(filter(self._is_silence_enough, victims))
        """The processes whose death matters only for liveness.

        For safety, losing their messages is the same.
        """
        self.victims = victims - self.late_victims

    def _is_silence_enough(self, process: int) -> bool:
        """Whether silence can stand in for a process's crash: it stays dead, and no goal can tell."""
        machine, goals = self.world.machine, self.world.setup.goals
        names = {machine.names[process], f"{machine.role_ids[process]}s", "crashes"}
        seen = any(code.reads & names for goal in goals for code in (goal.fails, goal.each) if code)
        return not (self.world.faults.restarts or seen)

    def number(self, local: Local) -> int:
        return self._numbers(local)

    def skip(self, process: int, attempts: int) -> list[Act]:
        """Move a process's initial state past its start and first timeouts, and return those acts.

        The messages that they send are lost.
        """
        local, acts = self.initial[process], list[Act]()
        while len(acts) < attempts and ((own := self.locals[local]).due or own.timer):
            act, local, _, _ = self.step(local, own.due or TIMER, None)
            acts.append(act)
        self.initial = replaced(
            self.initial, process, self.number(self.locals[local]._replace(written=0, spare=0))
        )
        return acts

    def _due(self, process: int, event: str) -> str:
        return event if self.world.handlers[HandlerId(self.world.machine.role_ids[process], event)] else ""

    def events(self, local: int, in_flight: int) -> list[Event]:
        """What a process can react to, if these messages have been sent."""
        own = self.locals[local]
        if own.due or own.down:
            return [own.due] if own.due else []
        return [*bits_of(in_flight & self.inboxes[own.process]), *([TIMER] if own.timer else [])]

    def useful_events(self, local: int, in_flight: int) -> list[Event]:
        """Like `events`, but it may leave out messages that change nothing."""
        own = self.locals[local]
        if own.due or own.down:
            return self.events(local, in_flight)
        return [*self.useful_messages(local, in_flight), *([TIMER] if own.timer else [])]

    def useful_messages(self, local: int, in_flight: int) -> list[Event]:
        own = self.locals[local]
        if not self.world.setup.typed or (own.process in self.victims and local == self.initial[own.process]):
            return list(bits_of(in_flight & self.inboxes[own.process]))
        values, inboxes = self.world.values_of(own.variables), self.kinds[own.process].items()
        parts = (
            self._idle.active(own.process, values, kind, in_flight & box)
            for kind, box in inboxes
            if in_flight & box
        )
        return list(bits_of(sum(parts)))

    def urgent(self, locals: Locals) -> int | None:
        """The process that must act next, as in `State.agenda`."""
        due = [self.locals[each].due for each in locals]
        return next((due.index(event) for event in (RESTART, START) if event in due), None)

    def crashes(self, locals: Locals) -> int:
        return sum(self.locals[each].crashes for each in locals)

    def _step(self, local: int, event: Event, crash: int | None) -> LocalStep:
        process, variables, _, running, crashes, down, written, spare, posted = self.locals[local]
        if event == DEATH:
            dead = Local(process, self.world.visible_part(process, variables), crashes=crashes, down=True)
            return LocalStep(Act(process, event), self.number(dead), (), 0)
        variables, sent, timer, _ = self.world.effects((process, variables, event, 0), crash)
        bits, due, sent = 0, "", tuple([each for each in sent if not posted >> each & 1]) if posted else sent
        for envelope in sent:
            bits |= 1 << envelope
            if envelope not in self.receivers:
                self._meet(envelope)
            if new := self.marks[envelope] & ~written:
                kind = self.writable[process][self._kind_of(self.world.envelope(envelope))]
                spare |= new * bool(kind & written & ~self.locals[local].written)
                written |= new
        if crash is not None:
            crashes, down = crashes + self.counts_crashes, not self.world.faults.restarts
            due = "" if down else self._due(process, RESTART)
        running = running and event != TIMER if timer is None else timer
        posted |= bits if self._optimistic and written else 0
        after = self.number(Local(process, variables, due, running, crashes, down, written, spare, posted))
        return LocalStep(Act(process, event, crash), after, sent, bits)

    def _between_outputs(self, local: int, step: LocalStep) -> tuple[AfterOutput, ...]:
        """The moments between the outputs of one step.

        A step with a crash needs none, because the same step without the crash has them all.
        """
        process, event, crash = step.act
        if crash is not None or not self.world.setup.typed or self.visible(step.after) == self.visible(local):
            return ()
        return self.world.between_outputs((process, self.locals[local].variables, event, 0))

    def midway(self, local: int, step: LocalStep) -> list[int]:
        """The states that a process passes through between the outputs of a step. Only goals look at them."""
        own = self.locals[local]
        return [
            self.number(own._replace(variables=each.variables)) for each in self._between_outputs(local, step)
        ]

    def output_order(self, local: int, step: LocalStep) -> tuple[str, ...]:
        """The names of the outputs that lead to the `midway` states of a step.

        With the states before and after the step, they decide what the goals see in between.
        """
        return tuple(each.output for each in self._between_outputs(local, step))

    def taken(self, locals: Locals, step: LocalStep) -> Locals:
        """Everybody's state after a step, or at the moment within it at which a goal is broken."""
        process = step.act.process
        for local in self.midway(locals[process], step):
            if self.violation(broken := replaced(locals, process, local)):
                return broken
        return replaced(locals, process, step.after)

    def _meet(self, envelope: int) -> None:
        sender, receiver, message = self.world.envelope(envelope)
        kind = message.kind
        self.receivers[envelope], bit = receiver, 1 << envelope
        self.inboxes[receiver] |= bit
        self.outboxes[sender] |= bit
        self.kinds[receiver][kind] = self.kinds[receiver].get(kind, 0) | bit
        self.marks[envelope] = 0
        if self.bounds[sender]:
            self.marks[envelope] = mark = 1 << self._contents((sender, message))
            counted = self._kind_of(self.world.envelope(envelope))
            self.writable[sender][counted] = self.writable[sender].get(counted, 0) | mark

    def _bounded_kind(self, envelope: Envelope) -> str:
        """The kind that a message counts towards in the bounds.

        A typed protocol may give all its messages one name, and tell them apart by a value. So two messages are
        of one kind only if a process that has just been created runs the same lines for both.
        """
        machine, (sender, _, message) = self.world.machine, envelope
        if not isinstance(machine, TypedMachine):
            return message.kind
        given = {"round": 0, **machine.fields_of(sender, message)}
        runs = (machine.effects(p, machine.begin(p), message.kind, given)[0] for p in range(machine.processes))
        return f"{message.kind} {sorted({each.line for run in runs for each in run})}"

    def _choices(self, local: int, event: Event) -> tuple[LocalStep, ...]:
        """The steps within the bounds that an event can cause, without those that change nothing."""
        own = self.locals[local]
        cause = own.process, own.variables, event, 0
        idle = isinstance(event, int) and self.world.effects(cause, None)[:3] == (own.variables, (), None)
        may_crash = own.process in self.victims and own.crashes < self.world.faults.crashes
        if idle and not may_crash:
            return ()
        steps = [self.step(local, event, None)]
        if not (may_crash or steps[0].bits):
            return (steps[0],) if steps[0].after != local else ()
        if may_crash:
            steps += (self.step(local, event, count) for count in range(self.world.line_count(cause) + 1))
            crashed = self.locals[steps[1].after]
            if idle and crashed.down and (crashed.variables, crashed.timer) != (own.variables, own.timer):
                # This death could as well have ended the step that last changed the process.
                steps = [each for each in steps if each.bits or each.after != steps[1].after]
        different = {
            (each.after, each.bits): each for each in reversed(steps) if self._is_within_bounds(own, each)
        }
        if self._optimistic and any(self._conflicts(self.locals[after].written) for after, _ in different):
            raise ConflictError
        return tuple(step for key, step in reversed(different.items()) if key != (local, 0))

    def _has_conflict(self, written: int) -> bool:
        messages = [self._contents.values[mark][1] for mark in bits_of(written)]
        return len({(each.kind, _without_words(each.values)) for each in messages}) < len(messages)

    def _is_within_bounds(self, own: Local, step: LocalStep) -> bool:
        new, most = self.locals[step.after].written & ~own.written, self.bounds[own.process]
        kinds = self.writable[own.process].values()
        return all((own.written & ~own.spare & kind).bit_count() < most for kind in kinds if new & kind)

    def has_failed(self, local: int) -> bool:
        own = self.locals[local]
        return self.world.machine.has_failed(own.process, self.world.values_of(own.variables))

    def _visible(self, local: int) -> tuple[int, int, bool]:
        """All that the goals can see of a process."""
        own = self.locals[local]
        return self.world.visible_part(own.process, own.variables), own.crashes, own.down

    def violation(self, locals: Locals) -> Failure | None:
        return self._judged(tuple(map(self.visible, locals)), False)

    def unmet(self, locals: Locals) -> Failure | None:
        return self._judged(tuple(map(self.visible, locals)), True)

    def _judge(self, seen: Sequence[tuple[int, int, bool]], at_the_end: bool) -> Failure | None:
        variables, crashes, down = zip(*seen, strict=True)
        state = State(variables, crashes=sum(crashes), down=frozenset(p for p, dead in enumerate(down) if dead))
        return self.world.unmet(state) if at_the_end else self.world.violation(state)


def _without_words(value: object) -> object:
    if isinstance(value, tuple):
        return tuple(map(_without_words, value))
    return "" if isinstance(value, str) else value


def replaced(locals: Locals, process: int, local: int) -> Locals:
    return (*locals[:process], local, *locals[process + 1 :])


# Finds the messages that change nothing in a state, mostly without running their handler.
#
# A handler that ignores an old message has usually read one variable. It ignores that message in every state in
# which that variable has the same value.

_Messages = dict[Variables, int]
"""The values of some variables -> messages, as bits."""


class IdleMessages:
    def __init__(self, world: World) -> None:
        self._world, self._given = world, cache(self._given_by)
        self._idle = defaultdict[tuple[int, str], dict[tuple[int, ...], _Messages]](dict)
        """The ignored messages for each process and kind, by the indexes of the variables that were read."""
        self._active = defaultdict[tuple[int, str], _Messages](dict)

    def active(self, process: int, values: Variables, kind: str, messages: int) -> int:
        """The subset of `messages`, which are all of one kind, that a process with these values reacts to."""
        machine, idle, known = self._world.machine, self._idle[process, kind], self._active[process, kind]
        active = known.get(used := _at(values, machine.used_by(process, kind)), 0)
        for places, ignored in idle.items():
            messages &= ~ignored.get(_at(values, places), 0)
        for message in bits_of(messages & ~active):
            if (read := machine.idle_places(process, values, kind, self._given(message))) is None:
                active = known[used] = active | 1 << message
            else:
                ignored, key = idle.setdefault(read, {}), _at(values, read)
                ignored[key] = ignored.get(key, 0) | 1 << message
        return messages & active

    def _given_by(self, message: int) -> dict[str, Any]:
        sender, _, content = self._world.envelope(message)
        return {"round": 0, **self._world.machine.fields_of(sender, content)}


def _at(values: Variables, places: tuple[int, ...]) -> Variables:
    return tuple([values[at] for at in places])


# Sets of messages as integers, with a bit for the number of each envelope.


def bits_of(mask: int) -> Iterator[int]:
    while mask:
        lowest = mask & -mask
        yield lowest.bit_length() - 1
        mask ^= lowest
