"""Runs the steps of one attack on two versions of a protocol, side by side.

This needs no network: while both versions send matching messages, each step has a counterpart.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import count
from typing import Any, NamedTuple

from engine.checker.live.cards import BELL
from engine.checker.live.script import Cue
from engine.checker.world.acts import DEATH
from engine.checker.world.lies import overheard, writable
from engine.checker.world.state import Envelope
from engine.language.program import Program, calls_in
from engine.language.run.machine import Variables
from engine.language.run.typed_machine import Effect, TypedMachine
from engine.language.setup import CLIENT, ERROR, TIMER, Payload, Role, Setup
from engine.model.events import CancelTimer, RestartTimer, Send
from levels.explain.story import as_call


class Version:
    """One version of a protocol, and its state during a replay.

    The state is each process's variables and running timers, and the signatures that traitors have seen.
    """

    def __init__(self, program: Program, setup: Setup) -> None:
        self.program, self.setup = program, program.within(setup)
        self.machine = TypedMachine(self.setup, program.handlers)
        self.variables = [self.machine.begin(each) for each in range(self.machine.processes)]
        self.timers = [frozenset[Any]() for _ in self.variables]
        self._seen = frozenset[Payload]()

    def response(self, cue: Cue, round_: int) -> Response:
        """What this version would do on a cue. Nothing changes until the result is passed to `take`."""
        given = self.machine.fields_of(cue.sender, cue.payload) if cue.payload else {}
        expired = {cue.payload.values[0] if cue.payload else None} if cue.event == TIMER else set()
        running = self.timers[cue.process] - expired
        return Response(self, cue, given | {"round": round_}, self.variables[cue.process], running)

    def take(self, step: Response) -> None:
        self.variables[step.cue.process], self.timers[step.cue.process] = step.after, step.timers
        for each in step.sent:
            if self.is_traitor(each.receiver):
                self._seen = self._seen.union(overheard(each.payload, 0))

    def is_traitor(self, process: int) -> bool:
        return process >= 0 and self.machine.names[process] in self.setup.faults.traitors

    def can_forge(self, letter: Payload) -> bool:
        return bool(writable(self.setup, [letter], self._seen, 0))


@dataclass(frozen=True, eq=False)
class Response:
    """What one version does in a step, up to its crash. `running` has the timers before it."""

    version: Version
    cue: Cue
    given: Mapping[str, Any]
    before: Variables
    running: frozenset[Any]

    @property
    def name(self) -> str:
        return self.version.machine.names[self.cue.process]

    @property
    def role(self) -> Role:
        return self.version.program.roles[self.version.machine.role_ids[self.cue.process]]

    @cached_property
    def effects(self) -> tuple[Sequence[Effect], Sequence[Effect]]:
        """The effects of the whole handler, ignoring any crash, as `TypedMachine.effects` returns them."""
        return self.version.machine.effects(self.cue.process, self.before, self.cue.event, self.given)

    @property
    def _changes(self) -> Sequence[Effect]:
        return self.effects[1][: self.cue.lines]

    @property
    def _sends(self) -> Iterator[Send]:
        return (each for line in self._changes for each in line.commands if isinstance(each, Send))

    @cached_property
    def sent(self) -> list[Envelope]:
        sends = (each for each in self._sends if each.receiver != CLIENT)
        return [Envelope(self.cue.process, each.receiver, each.payload) for each in sends]

    @cached_property
    def outputs(self) -> list[str]:
        deeds = (each for line in self._changes for each in calls_in(self.role, line.assigned, only_last=True))
        return [*deeds, *(as_call(each.payload) for each in self._sends if each.receiver == CLIENT)]

    @cached_property
    def timers(self) -> frozenset[Any]:
        """The names of the timers that are running after the step."""
        timers = self.running
        for each in (command for line in self._changes for command in line.commands):
            if isinstance(each, RestartTimer | CancelTimer):
                name = each.key if self.version.setup.service else None
                timers = timers | {name} if isinstance(each, RestartTimer) else timers - {name}
        return frozenset() if self.cue.crashes else timers

    @cached_property
    def after(self) -> Variables:
        values = dict(zip(self.role.variables, self.before, strict=True))
        for line in self._changes:
            values.update(line.assigned)
        after = tuple(values.values())
        return self.version.machine.after_crash(self.cue.process, after) if self.cue.crashes else after

    @cached_property
    def values(self) -> dict[str, Any]:
        """The player's own variables afterwards."""
        own = self.version.program.variables[self.version.machine.role_ids[self.cue.process]]
        return {name: value for name, value in zip(self.role.variables, self.after, strict=True) if name in own}

    @property
    def has_error(self) -> bool:
        return bool(self.after[list(self.role.variables).index(ERROR)])


class Pair(NamedTuple):
    """One step in both versions.

    Attributes:
        at: the index of its cue.
        matched: each message that both send, in its old and its new form.
        dropped, added: those that only the old version sends, and only the new one.
    """

    at: int
    old: Response
    new: Response
    matched: list[tuple[Envelope, Envelope]]
    dropped: list[Envelope]
    added: list[Envelope]

    @property
    def acts_differently(self) -> bool:
        """Whether the two differ in more than the values of their variables and fields."""
        old, new = ((sorted(each.outputs), each.timers, each.has_error) for each in (self.old, self.new))
        return bool(self.dropped or self.added) or old != new

    @property
    def changed_variables(self) -> list[str]:
        old, new = self.old.values, self.new.values
        return [name for name in old if name in new and _differs(old[name], new[name])]

    @property
    def changed_messages(self) -> list[tuple[Envelope, Envelope]]:
        """The matched messages that differ in the value of a field that both versions have."""
        return [(old, new) for old, new in self.matched if self._has_changed(old.payload, new.payload)]

    def _has_changed(self, old: Payload, new: Payload) -> bool:
        before = dict(zip(self.old.version.setup.messages[old.kind], old.values, strict=True))
        now = dict(zip(self.new.version.setup.messages[new.kind], new.values, strict=True))
        if len(before) == len(now) and before.keys() != now.keys():  # Fields were renamed.
            return any(map(_differs, old.values, new.values, strict=False))
        return any(_differs(value, now[name]) for name, value in before.items() if name in now)


def _differs(old: object, new: object) -> bool:
    """Whether a value has changed. A count that has become a set cannot be compared."""
    return old != new and (type(old) is type(new) or old is None or new is None)


class SideBySide:
    """Follows an attack up to the first step in which the versions act differently.

    An edit moves a handler's statements, so each crash is moved to where the new code has done the same.
    If `crashes` is given, it has the number of statements before each instead.

    Attributes:
        pairs: the steps that both have taken.
        unchanged: the number of cues in which they act alike.
        is_impossible: whether the next cue is a lie that the new version rules out.
    """

    def __init__(self, old: Version, new: Version, cues: Sequence[Cue], crashes: Sequence[int] = ()) -> None:
        self.old, self.new, self.cues, self._crashes = old, new, cues, iter(crashes)
        self.pairs: list[Pair] = []
        self.unchanged, self.is_impossible = len(cues), False
        self._renamed: dict[str, str] = {}
        self._counterparts: dict[Envelope, list[tuple[int, Payload]]] = {}
        self._reads: dict[Envelope, Iterator[int]] = {}
        self._follow()

    @property
    def adapted_cues(self) -> list[Cue]:
        """The cues with the crashes and the lies as the new version has them."""
        cues = list(self.cues)
        for pair in self.pairs:
            cue = pair.new.cue
            cues[pair.at] = cue if self.new.is_traitor(cue.sender) else pair.old.cue._replace(lines=cue.lines)
        return cues

    def _follow(self) -> None:
        round_ = 1
        for at, cue in enumerate(self.cues):
            round_ = min(round_ + (cue.event == BELL), self.old.setup.rounds)
            if cue.process < 0 or cue.event == DEATH:
                continue
            if (adapted := self._adapted(cue)) is None:
                self.unchanged, self.is_impossible = at, True
                return
            old = self.old.response(cue, round_)
            choices = (self._pair(at, old, each) for each in self._responses(old, adapted, round_))
            pair = min(choices, key=lambda each: (each.acts_differently, len(each.changed_variables)))
            self.pairs.append(pair)
            if pair.acts_differently:
                self.unchanged = at
                return
            self.old.take(pair.old)
            self.new.take(pair.new)
            for before, now in pair.matched:
                self._renamed[before.payload.kind] = now.payload.kind
                self._counterparts.setdefault(before, []).append((at, now.payload))

    def _adapted(self, cue: Cue) -> Cue | None:
        """A cue with its message as the new version has sent it; None for a lie that no longer fits."""
        if cue.payload is None or cue.sender < 0:
            return cue
        if self.old.is_traitor(cue.sender):
            letter = self._lie(cue.payload)
        else:
            envelope = Envelope(cue.sender, cue.process, cue.payload)
            sent = self._counterparts[envelope]
            reads = next(self._reads.setdefault(envelope, count()))
            own = [each for at, each in sent if at == cue.source] or [each for _, each in sent]
            letter = own[min(reads, len(own) - 1)]
        return cue._replace(event=letter.kind, payload=letter) if letter else None

    def _lie(self, lie: Payload) -> Payload | None:
        if self.old.can_forge(lie) and not self.new.can_forge(lie):
            return None
        place = list(self.old.setup.messages).index(lie.kind)
        fitting = [
            (abs(at - place), kind)  # A renamed kind is likely to have kept its place in the code.
            for at, (kind, fields) in enumerate(self.new.setup.messages.items())
            if len(fields) == len(lie.values) and self._is_same_kind(lie.kind, kind)
        ]
        return Payload(min(fitting)[1], lie.values) if fitting else None

    def _responses(self, old: Response, cue: Cue, round_: int) -> list[Response]:
        """The new version's response for each point at which it could crash, nearest to the old one first."""
        response, lines = self.new.response(cue, round_), cue.lines
        if lines is None:
            return [response]
        last = len(response.effects[1])
        if (given := next(self._crashes, None)) is not None:
            points = [given]
        elif lines and lines >= len(old.effects[1]):
            points = [last]
        else:
            points = sorted(range(last + 1), key=lambda each: abs(each - lines))
        return [self.new.response(cue._replace(lines=each), round_) for each in points]

    def _pair(self, at: int, old: Response, new: Response) -> Pair:
        """Pair two responses, matching their messages by receiver and kind.

        The order of sending does not matter, and equal messages are matched first.
        """
        matched, dropped, added = [], [], list(new.sent)
        for message in sorted(old.sent, key=lambda each: each not in new.sent):
            alike = [
                each
                for each in added
                if each.receiver == message.receiver
                and self._is_same_kind(message.payload.kind, each.payload.kind)
            ]
            if alike:
                matched.append((message, added.pop(added.index(message if message in alike else alike[0]))))
            else:
                dropped.append(message)
        return Pair(at, old, new, matched, dropped, added)

    def _is_same_kind(self, old: str, new: str) -> bool:
        """Whether two kinds of message are the same, or the edit may have renamed one to the other."""
        if old in self.new.setup.messages or new in self.old.setup.messages:
            return old == new
        return self._renamed[old] == new if old in self._renamed else new not in self._renamed.values()
