"""A run of a typed protocol as its processes see it: who reacts to what, and what becomes of each letter.

The enemy's bookkeeping, such as holding a letter back, is left out. So is a step that a broken goal does not
depend on, unless it changes the variables of a service.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from itertools import takewhile
from typing import Any, Final

from engine.checker._readable import field_texts, readable
from engine.checker.parse.program import Program, calls_in
from engine.checker.run.machine import Variables
from engine.checker.run.prints import Output, printed
from engine.checker.run.typed_machine import Effect, TypedMachine
from engine.checker.seals import seals_in
from engine.checker.setup import (
    CLIENT,
    CLIENT_EVENTS,
    ERROR,
    REQUEST,
    START,
    TIMER,
    Block,
    Letter,
    Role,
)
from engine.checker.world.goals import JAM, TIMER_FLOOD
from engine.checker.world.state import Envelope, Move, Reaction, State
from engine.checker.world.trace import Trace
from engine.events import Send

DEATH: Final = "death"
ROUND: Final = "round"
CALM: Final = "calm"
PARTITION: Final = "partition"
HEAL: Final = "heal"
"""The events of the scenes in which no code runs. In `CALM`, the enemy stops, except for harassing lies."""


@dataclass(eq=False)
class Sent:
    """A message that was sent, and what became of it.

    `scene` is the step that sent it, or None if a traitor wrote it. `lost` tells a lost message from one in
    transit.

    One that a partition stops is `lost`, and `blocked` is the index of the state after that move, or else 0.
    """

    envelope: Envelope
    scene: "Scene | None" = field(repr=False)
    arrivals: list["Scene"] = field(default_factory=list, repr=False)
    lost: bool = False
    blocked: int = 0


@dataclass(eq=False)
class Scene:
    """One step of a process, or an event that concerns all of them, such as a partition.

    Attributes:
        at: the index of its move in the trace.
        process: -1 if it concerns everybody.
        lines: the statements that run, up to a crash. `skipped` is the first that the crash prevents.
        before, after: the process's variables; `after` a crash, if there is one.
        past: the scenes that it depends on, and itself.
        number: from 1; 0 if it concerns everybody.
        call: in a service, the request or the timer that it handles.
        given: the names that its event gives to the handler.
    """

    at: int
    process: int
    event: str
    before: Variables = ()
    after: Variables = ()
    letter: Sent | None = None
    lines: tuple[Effect, ...] = ()
    crashed: bool = False
    skipped: Effect | None = None
    sent: list[Sent] = field(default_factory=list)
    past: set["Scene"] = field(default_factory=set, repr=False)
    number: int = 0
    round: int = 0
    call: Letter | None = None
    given: Mapping[str, Any] = field(default_factory=dict)

    @property
    def is_repeat(self) -> bool:
        """Whether the step reads a duplicate of a message that has already arrived."""
        return self.letter is not None and self.letter.arrivals[0] is not self


def as_call(letter: Letter) -> str:
    """Format a request, a reply or an output as a call, as in "reply(47, [owl])"."""
    return f"{letter.kind}({', '.join(map(readable, letter.values))})"


def _block(letters: list[Sent], state: State, at: int) -> None:
    """Mark the messages that cross the state's partition as blocked by move `at`."""
    for letter in (each for each in letters if not each.blocked):
        if (letter.envelope.sender in state.cut_off) != (letter.envelope.receiver in state.cut_off):
            letter.blocked = at + 1


def _is_on_time(state: State, move: Move) -> bool:
    """Whether a move could happen in a timely network.

    There the oldest message arrives first, and the oldest timer fires only when no message is in flight.
    """
    if move.kind == "timeout":
        return not state.road and move.subject == state.timers[0]
    return move.kind != "deliver" or state.road[move.subject] == state.road[0]


class Story:
    """A trace as a list of scenes, with queries about what each one reads, changes and sends."""

    def __init__(self, program: Program, trace: Trace) -> None:
        assert isinstance(trace.world.machine, TypedMachine)
        self.program, self.trace, self.machine = program, trace, trace.world.machine
        self.names, self.service = self.machine.names, trace.world.setup.service
        self._letters: list[Sent] = []
        self._latest: dict[int, Scene] = {}
        self._output: dict[Scene, list[Output]] = {}
        self.is_violation = (
            trace.ending == "violation"
            and trace.failure is not None
            and trace.failure.goal not in (JAM, TIMER_FLOOD)
        )
        scenes = list(self._scenes())
        if all(each.process < 0 for each in scenes):
            scenes = [*self._idle_starts(), *scenes]
        self.scenes = self._worth_telling(scenes)
        self.steps = [each for each in self.scenes if each.process >= 0]
        """The scenes that concern one process."""
        for number, scene in enumerate(self.steps, 1):
            scene.number = number
        self._mark_losses()

    def _worth_telling(self, scenes: list[Scene]) -> list[Scene]:
        trace = self.trace
        # In rounds, a letter that is not sent is a cause too.
        if self.is_violation and not trace.world.setup.rounds:
            needed = set(scenes[-1].past).union(*(each.past for each in scenes if self._is_needed(each)))
            if self.service:
                needed.update(each for each in scenes if each.event in (DEATH, PARTITION, HEAL))
            scenes = [each for each in scenes if each in needed]
        if self.service and trace.ending == "cut":
            scenes = list(self._without_idle_retries(scenes))
        return self._with_fewer_partitions(scenes)

    def _is_needed(self, scene: Scene) -> bool:
        """Whether a scene is shown even if the last step does not depend on it.

        A service's goals read its whole history, and its views show the variables of all servers.
        """
        if self.service:
            return scene.crashed or scene.before != scene.after or self.adds_to_history(scene)
        return scene.crashed or bool(self.deeds(scene))

    def _without_idle_retries(self, scenes: list[Scene]) -> Iterator[Scene]:
        """Drop the retries that a server ignores, except the first of each request at each server."""
        ignored = set[tuple[int, Letter | None]]()
        for scene in scenes:
            has_effect = scene.crashed or any(line.assigned or line.commands for line in scene.lines)
            if self.is_retry(scene) and not has_effect:
                if (scene.process, scene.call) in ignored:
                    continue
                ignored.add((scene.process, scene.call))
            yield scene

    def _with_fewer_partitions(self, scenes: list[Scene]) -> list[Scene]:
        """Drop partitions that stop none of these scenes' messages, and merge equal ones that are adjacent."""
        stops = {letter.blocked - 1 for each in scenes for letter in each.sent}
        states, kept, is_cut = self.trace.states, list[Scene](), False
        for scene in scenes:
            if scene.event == PARTITION:
                end = next((e.at for e in scenes if e.event == HEAL and e.at > scene.at), len(states))
                if stops.isdisjoint(range(scene.at, end)):
                    continue
                is_cut = True
                follows_heal = bool(kept) and kept[-1].event == HEAL
                if follows_heal and states[kept[-1].at].cut_off == states[scene.at + 1].cut_off:
                    kept.pop()
                    continue
            elif scene.event == HEAL:
                if not is_cut:
                    continue
                is_cut = False
            kept.append(scene)
        return kept

    def adds_to_history(self, scene: Scene) -> bool:
        return self.trace.states[scene.at].history is not self.trace.states[scene.at + 1].history

    def _scenes(self) -> Iterator[Scene]:
        trace, world = self.trace, self.trace.world
        steps = list(zip(trace.states, trace.moves, strict=False))
        endings = ("release", "heal")
        tricks = [at for at, step in enumerate(steps) if world.tricks(*step) or step[1].kind in endings]
        if trace.ending == "harassed":
            tricks = [at for at, step in enumerate(steps) if not _is_on_time(*step)]
        for at, (state, move) in enumerate(steps):
            if reaction := world.reaction(state, move):
                yield self._scene(at, reaction)
            elif move.kind == "kill":
                own = world.variables(state)[move.subject]
                yield Scene(at, move.subject, DEATH, own, own)
            elif move.kind == "bell" and state.round < world.setup.rounds:
                yield Scene(at, -1, ROUND, round=state.round + 1)
            elif move.kind in (PARTITION, HEAL):
                on_road = set(map(world.envelope, (*state.road, *state.held)))
                waiting = [each for each in self._letters if not each.arrivals and each.envelope in on_road]
                _block(waiting, trace.states[at + 1], at)
                yield Scene(at, -1, move.kind)
            if tricks and at == tricks[-1] and not (self.is_violation or world.setup.rounds):
                yield Scene(at, -1, CALM)

    def _idle_starts(self) -> Iterator[Scene]:
        """The steps to show if no handler ever runs: each process starts, and does nothing."""
        world = self.trace.world
        for process, own in enumerate(world.variables(self.trace.states[0])):
            if process not in world.traitors and self.names[process] not in world.setup.away:
                scene = Scene(0, process, START, own, own)
                scene.past = {scene}
                yield scene

    def _scene(self, at: int, reaction: Reaction) -> Scene:
        world, (process, event, envelope, ran) = self.trace.world, reaction
        state, crash = self.trace.states[at], self.trace.moves[at].crash
        before, after = (world.variables(each)[process] for each in self.trace.states[at : at + 2])
        scene = Scene(at, process, event, before, after, crashed=crash is not None, round=state.round)
        given = self.machine.fields_of(envelope.sender, envelope.letter) if envelope else {}
        scene.given = given | {"round": min(state.round, world.setup.rounds)}
        lines, changing = self.machine.effects(process, before, event, scene.given)
        if crash is not None:
            scene.skipped = next(iter(changing[crash:]), None)
            lines = list(takewhile(lambda each: each is not scene.skipped, lines))
        elif len(ran) < len(changing):  # A deed breaks a goal, which ends the run.
            lines = list(takewhile(lambda each: each is not changing[len(ran)], lines))
        scene.lines = tuple(lines)
        causes = [self._latest.get(process)]
        if envelope and self.service and event in (*CLIENT_EVENTS, TIMER):
            scene.call = envelope.letter
        elif envelope:
            scene.letter = self._source(envelope, state.round)
            causes += (scene.letter.scene, *scene.letter.arrivals[:1])
            causes += () if scene.letter.scene else self._lenders_of_seals(envelope)
            scene.letter.arrivals.append(scene)
        scene.past = {scene}.union(*(each.past for each in causes if each))
        sends = (each for line in lines for each in line.commands if isinstance(each, Send))
        sends = (each for each in sends if each.receiver != CLIENT)
        scene.sent = [Sent(Envelope(process, each.receiver, each.payload), scene) for each in sends]
        self._letters += scene.sent
        _block(scene.sent, state, at)
        # A service is full of heartbeats. Later steps do not depend on one that leaves its process as it was.
        is_idle = before == after and set(state.timers) == set(self.trace.states[at + 1].timers)
        if not (self.service and is_idle):
            self._latest[process] = scene
        return scene

    def _lenders_of_seals(self, lie: Envelope) -> Iterator[Scene | None]:
        """The scenes whose letters first showed the traitors each loyal seal that a lie has."""
        traitors = self.trace.world.traitors
        wanted = {each for each in seals_in(lie.letter.values) if self.names.index(each.signer) not in traitors}
        for letter in (
            sorted(self._letters, key=lambda each: each.envelope.receiver not in traitors) if wanted else ()
        ):
            if found := wanted.intersection(seals_in(letter.envelope.letter.values)):
                wanted -= found
                yield letter.scene

    def _source(self, envelope: Envelope, round_: int) -> Sent:
        """Find the sent message that a delivery belongs to, or make one if a traitor wrote it.

        Among equal messages, those still in flight come first: the newest in an asynchronous network or in
        rounds, and otherwise the oldest.
        """
        world = self.trace.world
        is_calm = not (world.enemy.asynchronous or world.setup.rounds)
        equal = [each for each in self._letters[:: 1 if is_calm else -1] if each.envelope == envelope]
        if world.setup.rounds:  # What a handler sends in this round arrives in the next.
            equal = [e for e in equal if e.scene and (e.scene.event == START or e.scene.round < round_)]
        equal.sort(key=lambda each: (bool(each.blocked), bool(each.arrivals)))
        return equal[0] if equal else Sent(envelope, None)

    def _mark_losses(self) -> None:
        """Decide which messages are `lost`.

        Unless a partition stops it, a message counts as lost only in a liveness failure. Otherwise it may still
        be in transit.
        """
        calm = next((each.at for each in self.scenes if each.event == CALM), -1)
        if self.trace.ending == "harassed":  # What is still on the road arrives after the last step.
            calm = -1
        for letter in self._letters:
            assert letter.scene is not None
            is_dead = letter.envelope.receiver in self.trace.states[-1].down
            is_missing = not (self.is_violation or letter.arrivals) and (letter.scene.at <= calm or is_dead)
            is_for_traitor = letter.envelope.receiver in self.trace.world.traitors  # No step shows it arrive.
            letter.lost = (is_missing and not is_for_traitor) or bool(letter.blocked)

    @property
    def loop(self) -> list[Scene]:
        """The steps that repeat forever, if any."""
        if self.trace.ending != "loop":
            return []
        start = self.trace.states.index(self.trace.states[-1])
        return [each for each in self.steps if each.at >= start]

    def role(self, process: int) -> Role:
        return self.program.roles[self.machine.role_ids[process]]

    def has_peers(self, process: int) -> bool:
        return self.machine.role_ids.count(self.machine.role_ids[process]) > 1

    def earlier(self, step: Scene) -> list[Scene]:
        """The steps of the same process before this one."""
        return [each for each in self.steps[: step.number - 1] if each.process == step.process]

    def is_read(self, letter: Sent) -> bool:
        return any(each.number for each in letter.arrivals)

    # What a scene shows.

    def variables(self, process: int, values: Variables) -> dict[str, Any]:
        """The inputs and the player's own variables."""
        role_id = self.machine.role_ids[process]
        role, own = self.program.roles[role_id], self.program.variables[role_id]
        pairs = zip(role.variables, values, strict=True)
        return {name: value for name, value in pairs if name in own or name in role.inputs}

    def on_disk(self, process: int, values: Variables) -> dict[str, Any]:
        kept = self.role(process).kept
        return {name: value for name, value in self.variables(process, values).items() if name in kept}

    def fields(self, scene: Scene) -> dict[str, Any]:
        """The values of a scene's letter, by the names that its handler gives them."""
        letter = scene.letter.envelope.letter if scene.letter else scene.call
        values = letter.values if letter else ()
        return dict(zip(self._field_names(scene.process, scene.event), values, strict=False))

    def _field_names(self, process: int, event: str) -> tuple[str, ...]:
        code = self.program.cards.get(str(Block(self.machine.role_ids[process], event)))
        return tuple(map(str, code[0].origin[2:])) if code else ()

    def named(self, receiver: int, letter: Letter) -> str:
        """Format a message with the receiver's names for its fields, as in "VOTE(agrees=True)".

        If the receiver has no handler for it, the names come from the protocol's first handler for it.
        """
        names = self._field_names(receiver, letter.kind) or self.program.letters[letter.kind]
        fields = (f"{name}={text}" for name, text in zip(names, field_texts(*letter), strict=True))
        return f"{letter.kind}({', '.join(fields)})" if names else letter.kind

    def output(self, scene: Scene) -> list[Output]:
        """What a scene prints, up to its crash."""
        if scene.lines and scene not in self._output:
            whole = printed(self.machine, scene.process, scene.before, scene.event, scene.given)
            self._output[scene] = [each for each in whole if each.at < len(scene.lines)]
        return self._output.get(scene, [])

    def during(self, scene: Scene, lines: int) -> Variables:
        """A process's variables once this many of a scene's lines have run, before any crash."""
        names = self.role(scene.process).variables
        values = dict(zip(names, scene.before, strict=True))
        for line in scene.lines[:lines]:
            values.update(line.assigned)
        return tuple(values.values())

    def states(self, index: int) -> list[Variables]:
        """Everybody's variables after the scene with this index."""
        states = self.trace.world.variables(self.trace.states[0])
        for scene in (each for each in self.scenes[: index + 1] if each.process >= 0):
            states[scene.process] = scene.after
        return states

    def first_values(self, process: int) -> dict[str, Any]:
        return self.variables(process, self.trace.world.variables(self.trace.states[0])[process])

    def changes(self, scene: Scene) -> dict[str, tuple[Any, Any]]:
        """The old and the new value of each variable that a scene's code changes."""
        old = self.variables(scene.process, scene.before)
        new = self.variables(scene.process, self.during(scene, len(scene.lines)))
        return {name: (value, new[name]) for name, value in old.items() if new[name] != value}

    def erased(self, scene: Scene) -> dict[str, Any]:
        """The values that a scene's crash erases."""
        last, after = (
            self.variables(scene.process, each) for each in (self.during(scene, len(scene.lines)), scene.after)
        )
        return {name: value for name, value in last.items() if after[name] != value}

    def last_change(self, process: int, name: str, step: Scene) -> Scene | None:
        """The last step before this one whose code changes a variable, or whose crash erases it."""
        own = (each for each in reversed(self.steps[: step.number - 1]) if each.process == process)
        return next((each for each in own if name in self.changes(each) or name in self.erased(each)), None)

    def done(self, process: int, values: Mapping[str, Any], only_last: bool = False) -> list[str]:
        return calls_in(self.role(process), values, only_last)

    def deeds(self, scene: Scene) -> list[str]:
        return [call for line in scene.lines for call in self.deeds_of_line(scene, line)]

    def deeds_of_line(self, scene: Scene, line: Effect) -> list[str]:
        """The outputs that a line gives, formatted as calls. A reply to a client counts as one."""
        sends = (each for each in line.commands if isinstance(each, Send))
        outputs = [as_call(each.payload) for each in sends if each.receiver == CLIENT]
        return outputs or self.done(scene.process, line.assigned, only_last=True)

    def is_retry(self, scene: Scene) -> bool:
        """Whether a scene handles a request that has arrived before, at any server."""
        history = self.trace.states[scene.at].history
        if scene.event != REQUEST or not scene.call or not history:
            return False
        return scene.call.values[0] in history.requests

    def is_late(self, scene: Scene) -> bool:
        """Whether a scene's message arrives after a timeout, or after a newer one from its sender.

        Only the messages of a service count as late.
        """
        letter = scene.letter
        if not (self.service and letter and letter.scene) or scene.is_repeat:
            return False
        since = self.steps[letter.scene.number : scene.number - 1]
        newer = (e for step in since for e in step.sent if e.envelope[:2] == letter.envelope[:2])
        is_overtaken = any(arrival.at < scene.at for each in newer for arrival in each.arrivals)
        return is_overtaken or any(each.event == TIMER for each in since)

    def cut_off(self, scene: Scene) -> list[str]:
        """The names of the processes that a partition cuts off after a scene."""
        return [self.names[each] for each in sorted(self.trace.states[scene.at + 1].cut_off)]

    def deeds_in(self, process: int, values: Variables) -> list[str]:
        names = self.role(process).variables
        return self.done(process, dict(zip(names, values, strict=True)))

    def words(self, letter: Sent) -> str:
        return self.machine.words(letter.envelope.letter)

    @property
    def mistake(self) -> tuple[int, str] | None:
        """The line and the text of the error, if the run ends because the code raises one."""
        errors = (line.assigned.get(ERROR) for scene in self.scenes for line in scene.lines)
        return next(filter(None, errors), None) or self.restart_mistake

    @property
    def restart_mistake(self) -> tuple[int, str] | None:
        """The `mistake`, if it is in a first value that is computed again after the last step's crash."""
        last = self.scenes[-1] if self.scenes else None
        if not last or not last.crashed or any(ERROR in line.assigned for line in last.lines):
            return None
        error: tuple[int, str] | None = last.after[list(self.role(last.process).variables).index(ERROR)]
        return error
