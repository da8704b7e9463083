"""The states of a `World` as integers, with its transitions cached. Only the search uses this.

A move changes the variables of one process, and appends messages to those in flight. So its result does not
depend on the other processes or messages, and what `World` computes for one state holds for many.
"""

from collections.abc import Hashable, Sequence
from dataclasses import dataclass
from functools import cache, reduce
from itertools import product
from operator import or_
from typing import Final

from engine.checker.search.reductions import (
    clients,
    crashes_can_wait,
    crashes_leave_no_trace,
    take_turns,
    twins,
)
from engine.checker.world.state import TAKES_MESSAGE, Envelope, Move, Numbering, State
from engine.checker.world.transitions import World
from engine.language.setup import ANY

_BITS: Final = 30
"""The width of a field. Memory runs out long before a search has numbered so many values."""
_MASK: Final = (1 << _BITS) - 1
_COUNT_BITS: Final = 7
"""The least width of the field that counts an envelope's copies."""

InFlight = tuple[int, ...]
Node = int
"""A state packed into an integer, without the order of its messages in flight.

Its fields are, from the lowest bits: the number of its control part (everything but `locals` and `in_flight`),
each of its `locals`, and, if the adversary reorders, how many copies of each envelope are in flight.
"""
Served = tuple[str, int]
"""Whose turn a step is, for fairness: the kind of its move, and the envelope or the process."""


def served(state: State, move: Move) -> Served:
    messages = {"deliver": state.in_flight, "release": state.held}.get(move.kind)
    return move.kind, messages[move.subject] if messages else move.subject


@dataclass(slots=True)
class CachedStep:
    """A cached transition, valid in any state in which its move has the same cause.

    A move for a message leaves out the message's position.

    Attributes:
        change: what it adds to the node.
        silences: whether a process stops reading, so that messages may leave the network.
        notable: whether it changes anything that a goal can see.
        restarts: whether it includes the next move too, in which the victim of its crash restarts.
    """

    fault_count: int
    change: int
    silences: bool
    notable: bool
    move: Move
    served: Served
    sent: InFlight
    restarts: bool = False


class Graph:
    def __init__(self, world: World) -> None:
        self._world, self._reorders = world, world.faults.reorders
        self.postpones_crashes = crashes_can_wait(world)
        """Whether most crashes wait until all messages in flight are for one process."""
        self.takes_turns = take_turns(world)
        """Whether only the receiver of the oldest message may act."""
        self._forgets_crashes = crashes_leave_no_trace(world)
        self.runs_out_of_lies = False
        """Whether a step has used the last of `ANY` lies. A further one might have broken a goal."""
        # A step can add `capacity + 1` copies of a message to a full network.
        self._count_bits = max(_COUNT_BITS, (2 * world.setup.capacity + 1).bit_length())
        self._count_mask = (1 << self._count_bits) - 1
        self._controls = Numbering[State]()
        *self._shifts, self._in_flight_shift = (_BITS * (1 + at) for at in range(world.machine.processes + 1))
        self._masks: dict[int, int] = {}
        """Envelope -> the part of a node on which its arrival depends."""
        self._offers: dict[tuple[int, Hashable], list[tuple[list[Move], int]]] = {}
        """(control part, traffic) -> groups of moves that concern no message in flight, with masks."""
        self._steps: dict[Hashable, tuple[CachedStep, ...]] = {}
        self._unread: dict[int, tuple[frozenset[int], int]] = {}
        """Control part -> the envelopes that nobody reads, and a mask without their fields."""
        self._clients, self._twins = clients(world), twins(world)
        self.nodes_are_keys = self._reorders and not (self._twins or world.setup.rounds or world.setup.clock)
        """Whether `key` returns its node, so that a search can save the call."""
        self._fields = Numbering[tuple[Envelope, Hashable]]()
        """Numbers the network's fields. Equal messages from different twins share one."""
        self._parts = [self._mask(each) for each in self._twins]
        """For each twin, the part of a node with the control part, its variables and the messages to it."""
        self._twin_part = reduce(or_, self._parts, _MASK)
        self._client_part = reduce(or_, map(self._mask, self._clients), _MASK)
        self._unit, self._refunds = cache(self._unit_of), cache(self._refunds_for)
        self._forgotten, self._anonymous = cache(self._without_finished), cache(self._anonymous_part)
        self._sorting, self._by_channel = cache(self._sorting_of), cache(self._sorted_in_flight)
        self._shift_in_time = cache(self._shift_of)
        self._anonymous_parts = Numbering[Hashable]()
        self._representative, self._representatives = cache(self._first_like), dict[Hashable, Node]()

    def node(self, state: State, in_flight: InFlight) -> Node:
        """Pack a state into an integer. The order of the timers limits no attack, so it is left out."""
        control = self._controls(State((), (), tuple(sorted(state.timers)), *state[3:]))
        fields = (local << shift for local, shift in zip(state.locals, self._shifts, strict=True))
        return control + sum(fields) + sum(map(self._unit, in_flight))

    def state(self, node: Node, in_flight: InFlight) -> State:
        locals = tuple([node >> shift & _MASK for shift in self._shifts])
        return State(locals, in_flight, *self._controls.values[node & _MASK][2:])

    def steps(self, node: Node, in_flight: InFlight) -> list[tuple[int, tuple[CachedStep, ...]]]:
        """The steps from a state, in groups, each with the position of its message or else 0."""
        known, masks, found = self._steps, self._masks, []
        postpone = self.postpones_crashes and len(set(map(masks.get, in_flight))) > 1
        turn = (
            self.takes_turns
            and in_flight
            and not self._controls.values[node & _MASK].agenda
            and masks[in_flight[0]]
        )
        for at in self._world.places(in_flight):
            envelope = in_flight[at]
            if (at and in_flight.index(envelope) < at) or (turn and masks[envelope] != turn):
                continue  # An equal message has the same steps, and another process's must wait.
            if (steps := known.get(cause := (node & masks[envelope], envelope, postpone))) is None:
                steps = known[cause] = self._message_steps(node, envelope, postpone)
            found.append((at, steps))
        traffic = self._world.traffic(in_flight)
        if (offers := self._offers.get((node & _MASK, traffic))) is None:
            offers = self._offers[node & _MASK, traffic] = self._other_moves(self.state(node, in_flight))
        for moves, mask in offers:
            if turn and mask != turn:
                continue
            if (steps := known.get(other := (node & mask, traffic, moves[0]))) is None:
                steps = known[other] = self._learn(node, self.state(node, in_flight), moves)
            found.append((0, steps))
        return found

    def _message_steps(self, node: Node, envelope: int, postpone: bool) -> tuple[CachedStep, ...]:
        """The steps that deliver, drop or delay one message, with any crashes.

        With `postpone`, the only crashes are those between two messages that the receiver sends.
        """
        state = self.state(node, (envelope,))
        steps = self._learn(node, state, self._world.message_moves(state, 0))
        if not postpone:
            return steps
        return tuple(each for each in steps if each.move.crash is None or each.sent not in ((), steps[0].sent))

    def silenced(self, node: Node) -> Node:
        """A node without the messages that nobody reads."""
        return node & (self._unread.get(node & _MASK) or self._find_unread(node))[1]

    def without_finished_clients(self, node: Node) -> Node:
        """In a node with an empty network, forget the variables that will never be used again."""
        part = node & self._client_part
        return node - part + self._forgotten(part)

    def _without_finished(self, part: Node) -> Node:
        state, envelope = self.state(part, ()), self._world.envelope
        active = {*state.timers, *state.asleep, *(process for process, _ in state.agenda)}
        active.update(process for each in state.held for process in envelope(each)[:2])
        return self.node(self._world.forgetting(state, set(self._clients) - active), ())

    def refunds(self, node: Node) -> list[int]:
        """What to add to a node to give the adversary back some of its delays, holds, lies and crashes."""
        return self._refunds(node & _MASK)

    def _refunds_for(self, control: int) -> list[int]:
        used = self._controls.values[control]
        crashes = range(0 if self._forgets_crashes else used.crashes, used.crashes + 1)
        fewer = product(
            range(used.delays + 1), range(len(used.held), used.holds + 1), range(used.lies + 1), crashes
        )
        others = {
            self._controls(used._replace(delays=d, holds=h, lies=lies, crashes=c)) for d, h, lies, c in fewer
        }
        return [other - control for other in others - {control}]

    def key(self, node: Node, in_flight: InFlight) -> Hashable:
        """A key that is equal for states that the search need not tell apart.

        It leaves out the order of messages as far as the adversary can change it, which twin is which, and a
        time that no code reads.
        """
        if self._world.setup.clock:
            shift, in_flight = self._shift_in_time(node & _MASK, in_flight)
            node += shift
        node += self._sorting(node & _MASK)
        if not self._reorders:
            in_flight = self._by_channel(in_flight) if self._world.faults.channels else in_flight
            return (node, in_flight) if in_flight else self.without_finished_clients(node)
        if not self._twins:
            return node
        part = node & self._twin_part
        return node - part + self._representative(part)

    def _shift_of(self, control: int, in_flight: InFlight) -> tuple[int, InFlight]:
        """What to add to a node to shift it to time 0, and its network after that."""
        shifted = self._world.timeless(state := self.state(control, in_flight))
        return self.node(shifted, shifted.in_flight) - self.node(state, in_flight), shifted.in_flight

    def _sorted_in_flight(self, in_flight: InFlight) -> InFlight:
        return tuple(
            sorted(in_flight, key=None if self._reorders else lambda each: self._world.envelope(each)[:2])
        )

    def _sorting_of(self, control: int) -> int:
        """What to add to a node to sort the messages for the next round, if their order does not matter."""
        if not (self._world.setup.whole and (self._reorders or self._world.faults.channels)):
            return 0
        state = self._controls.values[control]
        return self._controls(state._replace(later=self._sorted_in_flight(state.later))) - control

    def _first_like(self, part: Node) -> Node:
        """The first part of a node that differs from this one only in which twin is which."""
        twins = map(self._anonymous, (part & mask for mask in self._parts), self._twins, strict=False)
        return self._representatives.setdefault(tuple(sorted(twins)), part)

    def _anonymous_part(self, part: Node, twin: int) -> int:
        """A number for a twin's part of a node, which does not say who any of the twins is."""
        state = self.state(part, ())

        def called(process: int) -> int:
            return -1 if process == twin else -2 if process in self._twins else process

        inbox = frozenset(
            (sender, message, copies)
            for at, ((sender, _, message), _) in enumerate(self._fields.values)
            if (copies := (part >> (self._in_flight_shift + self._count_bits * at)) & self._count_mask)
        )
        control = state._replace(
            locals=(state.locals[twin],),
            timers=tuple(sorted(map(called, state.timers))),
            agenda=tuple((called(process), event) for process, event in state.agenda),
            down=frozenset(map(called, state.down)),
            deaf=frozenset((called(process), kind) for process, kind in state.deaf),
        )
        return self._anonymous_parts((control, inbox))

    def in_flight_after(self, in_flight: InFlight, at: int, step: CachedStep, after: Node) -> InFlight:
        if step.move.kind in TAKES_MESSAGE:
            in_flight = in_flight[:at] + in_flight[at + 1 :]
        if step.silences:
            unread, _ = self._unread.get(after & _MASK) or self._find_unread(after)
            in_flight = tuple([each for each in in_flight if each not in unread])
        return in_flight + step.sent

    def _unit_of(self, envelope: int) -> int:
        if not self._reorders:
            return 0
        message = self._world.envelope(envelope)
        message = message._replace(sender=self._twins[0]) if message.sender in self._twins else message
        field = self._fields((message, self._world.traffic((envelope,))))
        return 1 << self._in_flight_shift + self._count_bits * field

    def _field(self, envelope: int) -> int:
        """The mask of an envelope's count."""
        return self._unit(envelope) * self._count_mask

    def _meet(self, envelope: int) -> None:
        receiver = self._world.envelope(envelope).receiver
        self._masks[envelope] = self._mask(receiver)
        self._unread.clear()
        if receiver in self._twins:
            self._parts[self._twins.index(receiver)] |= self._field(envelope)
            self._twin_part |= self._field(envelope)

    def _mask(self, process: int | None) -> int:
        return _MASK if process is None else _MASK | _MASK << self._shifts[process]

    def _find_unread(self, node: Node) -> tuple[frozenset[int], int]:
        known = tuple(self._masks)
        unread = frozenset(known).difference(self._world.readable(self.state(node, ()), known))
        mask = ~reduce(or_, map(self._field, unread), 0)
        return self._unread.setdefault(node & _MASK, (unread, mask))

    def _other_moves(self, state: State) -> list[tuple[list[Move], int]]:
        """The moves that concern no message in flight, in groups, each with the mask that it depends on.

        With `Setup.whole` there are many lies, most with the same result, so those to one process form a group.
        """
        world, groups = self._world, dict[Hashable, tuple[list[Move], int]]()
        for move in world.other_moves(state):
            mask = self._mask(world.actor(state, move))
            group = mask if move.kind == "lie" and world.setup.whole else move
            groups.setdefault(group, ([], mask))[0].append(move)
        return list(groups.values())

    def _learn(self, node: Node, state: State, moves: Sequence[Move]) -> tuple[CachedStep, ...]:
        """Compute the steps for these moves and their crashes, except those with an earlier one's result.

        The earlier one never has more faults. For example, a message that changes nothing need not be captured.
        """
        world, steps = self._world, dict[Hashable, CachedStep]()
        seen, before = world.as_goals_see(state), node % (1 << self._in_flight_shift)
        unchanged = state._replace(in_flight=())
        for move in (*moves, *world.crashes(state, moves)):
            after = world.change(state, move)
            if move.kind == "lie" and after._replace(lies=state.lies, lied_to=state.lied_to) == unchanged:
                continue
            self.runs_out_of_lies |= after.lies == ANY
            woken = self._after_restart(after) if move.crash is not None and not state.agenda else None
            after = woken or after
            sent = after.in_flight[
                : world.setup.capacity + 1
            ]  # This jams the network, and more could overflow a field.
            for envelope in sent:
                if envelope not in self._masks:
                    self._meet(envelope)
            taken = self._unit(state.in_flight[0]) if move.kind in TAKES_MESSAGE else 0
            step = CachedStep(
                world.fault_count(state, move),
                self.node(after, sent) - before - taken,
                after.down != state.down or not after.deaf <= state.deaf,
                move.crash is not None or world.as_goals_see(after) != seen,
                move,
                served(state, move),
                sent,
                woken is not None,
            )
            steps.setdefault((step.change, sent), step)
        return tuple(steps.values())

    def _after_restart(self, crashed: State) -> State | None:
        """The state after the victim of the last possible crash has restarted, which is the only move there.

        Skipping the state in between halves a search. It is None if that state matters.
        """
        world = self._world
        if not (self._forgets_crashes and crashed.agenda and crashed.crashes == world.faults.crashes):
            return None
        woken = world.after(crashed, Move("event"))
        is_same = world.as_goals_see(woken) == world.as_goals_see(crashed) and woken.deaf == crashed.deaf
        return woken if is_same else None
