"""A run of a typed protocol as its processes see it: who reacts to what, and what becomes of each letter.

The enemy's bookkeeping, such as holding a letter back, is left out. So is a step that a broken goal does not
depend on, unless it changes the variables of a service. `scenes` builds the full list of steps.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from engine.checker.world.goals import JAM, TIMER_FLOOD
from engine.checker.world.trace import Trace
from engine.language.program import Program, calls_in
from engine.language.readable import field_texts, readable
from engine.language.run.call_frame import GuardAdvice
from engine.language.run.machine import Variables
from engine.language.run.prints import Printed, printed
from engine.language.run.typed_machine import Effect, TypedMachine
from engine.language.setup import CLIENT, ERROR, REQUEST, TIMER, HandlerId, Payload, Role
from engine.model.events import Send
from levels.explain.scenes import DEATH, HEAL, PARTITION, SceneBuilder, Sent, StoryStep


def as_call(letter: Payload) -> str:
    """Format a request, a reply or an output as a call, as in "reply(47, [owl])"."""
    return f"{letter.kind}({', '.join(map(readable, letter.values))})"


class Story:
    """A trace as a list of scenes, with queries about what each one reads, changes and sends."""

    def __init__(self, program: Program, trace: Trace) -> None:
        assert isinstance(trace.world.machine, TypedMachine)
        self.program, self.trace, self.machine = program, trace, trace.world.machine
        self.names, self.service = self.machine.names, trace.world.setup.service
        self._output: dict[StoryStep, list[Printed]] = {}
        self.is_violation = (
            trace.ending == "violation"
            and trace.failure is not None
            and trace.failure.goal not in (JAM, TIMER_FLOOD)
        )
        builder = self._builder()
        self.scenes = self._worth_telling(builder.build())
        self.steps = [each for each in self.scenes if each.process >= 0]
        """The scenes that concern one process."""
        for number, scene in enumerate(self.steps, 1):
            scene.number = number
        builder.mark_losses(self.scenes)

    def _builder(self) -> SceneBuilder:
        return SceneBuilder(self.trace, self.is_violation)

    def _worth_telling(self, scenes: list[StoryStep]) -> list[StoryStep]:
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

    def _is_needed(self, scene: StoryStep) -> bool:
        """Whether a scene is shown even if the last step does not depend on it.

        A service's goals read its whole history, and its views show the variables of all servers.
        """
        if self.service:
            return scene.crashed or scene.before != scene.after or self.adds_to_history(scene)
        return scene.crashed or bool(self.deeds(scene))

    def _without_idle_retries(self, scenes: list[StoryStep]) -> Iterator[StoryStep]:
        """Drop the retries that a server ignores, except the first of each request at each server.

        Waiting clients keep asking, so there can be many.
        """
        ignored = set[tuple[int, Payload | None]]()
        for scene in scenes:
            has_effect = scene.crashed or any(line.assigned or line.commands for line in scene.lines)
            if self.is_retry(scene) and not has_effect:
                if (scene.process, scene.call) in ignored:
                    continue
                ignored.add((scene.process, scene.call))
            yield scene

    def _with_fewer_partitions(self, scenes: list[StoryStep]) -> list[StoryStep]:
        """Drop partitions that stop none of these scenes' messages, and merge equal ones that are adjacent."""
        stops = {letter.blocked - 1 for each in scenes for letter in each.sent}
        states, kept, is_cut = self.trace.states, list[StoryStep](), False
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

    def adds_to_history(self, scene: StoryStep) -> bool:
        return self.trace.states[scene.at].history is not self.trace.states[scene.at + 1].history

    @property
    def loop(self) -> list[StoryStep]:
        """The steps that repeat forever, if any."""
        if self.trace.ending != "loop":
            return []
        start = self.trace.states.index(self.trace.states[-1])
        return [each for each in self.steps if each.at >= start]

    def role(self, process: int) -> Role:
        return self.program.roles[self.machine.role_ids[process]]

    def earlier(self, step: StoryStep) -> list[StoryStep]:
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

    def fields(self, scene: StoryStep) -> dict[str, Any]:
        """The values of a scene's letter, by the names that its handler gives them."""
        letter = scene.letter.envelope.payload if scene.letter else scene.call
        values = letter.values if letter else ()
        return dict(zip(self.field_names(scene.process, scene.event), values, strict=False))

    def field_names(self, process: int, event: str) -> tuple[str, ...]:
        code = self.program.cards.get(str(HandlerId(self.machine.role_ids[process], event)))
        return tuple(map(str, code[0].origin[2:])) if code else ()

    def named(self, receiver: int, letter: Payload) -> str:
        """Format a message with the receiver's names for its fields, as in "VOTE(agrees=True)".

        If the receiver has no handler for it, the names come from the protocol's first handler for it.
        """
        names = self.field_names(receiver, letter.kind) or self.program.messages[letter.kind]
        fields = (f"{name}={text}" for name, text in zip(names, field_texts(*letter), strict=True))
        return f"{letter.kind}({', '.join(fields)})" if names else letter.kind

    def output(self, scene: StoryStep) -> list[Printed]:
        """What a scene prints, up to its crash."""
        if scene.lines and scene not in self._output:
            whole = printed(self.machine, scene.process, scene.before, scene.event, scene.given)
            self._output[scene] = [each for each in whole if each.at < len(scene.lines)]
        return self._output.get(scene, [])

    def during(self, scene: StoryStep, lines: int) -> Variables:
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

    def changes(self, scene: StoryStep) -> dict[str, tuple[Any, Any]]:
        """The old and the new value of each variable that a scene's code changes."""
        old = self.variables(scene.process, scene.before)
        new = self.variables(scene.process, self.during(scene, len(scene.lines)))
        return {name: (value, new[name]) for name, value in old.items() if new[name] != value}

    def erased(self, scene: StoryStep) -> dict[str, Any]:
        """The values that a scene's crash erases."""
        last, after = (
            self.variables(scene.process, each) for each in (self.during(scene, len(scene.lines)), scene.after)
        )
        return {name: value for name, value in last.items() if after[name] != value}

    def last_change(self, process: int, name: str, step: StoryStep) -> StoryStep | None:
        """The last step before this one whose code changes a variable, or whose crash erases it."""
        own = (each for each in reversed(self.steps[: step.number - 1]) if each.process == process)
        return next((each for each in own if name in self.changes(each) or name in self.erased(each)), None)

    def done(self, process: int, values: Mapping[str, Any], only_last: bool = False) -> list[str]:
        return calls_in(self.role(process), values, only_last)

    def deeds(self, scene: StoryStep) -> list[str]:
        return [call for line in scene.lines for call in self.deeds_of_line(scene, line)]

    def deeds_of_line(self, scene: StoryStep, line: Effect) -> list[str]:
        """The outputs that a line gives, formatted as calls. A reply to a client counts as one."""
        sends = (each for each in line.commands if isinstance(each, Send))
        outputs = [as_call(each.payload) for each in sends if each.receiver == CLIENT]
        return outputs or self.done(scene.process, line.assigned, only_last=True)

    def is_retry(self, scene: StoryStep) -> bool:
        """Whether a scene handles a request that has arrived before, at any server."""
        history = self.trace.states[scene.at].history
        if scene.event != REQUEST or not scene.call or not history:
            return False
        return scene.call.values[0] in history.requests

    def is_late(self, scene: StoryStep) -> bool:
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

    def cut_off(self, scene: StoryStep) -> list[str]:
        """The names of the processes that a partition cuts off after a scene."""
        return [self.names[each] for each in sorted(self.trace.states[scene.at + 1].cut_off)]

    def deeds_in(self, process: int, values: Variables) -> list[str]:
        names = self.role(process).variables
        return self.done(process, dict(zip(names, values, strict=True)))

    def words(self, letter: Sent) -> str:
        return self.machine.words(letter.envelope.payload)

    @property
    def mistake(self) -> tuple[int, str] | None:
        """The line and the text of the error, if the run ends because the code raises one.

        It has no advice to test a value first, which would only hide where the bad value came from.
        """
        errors = (line.assigned.get(ERROR) for scene in self.scenes for line in scene.lines)
        found = next(filter(None, errors), None) or self.restart_mistake
        return found and (found[0], found[1].cause if isinstance(found[1], GuardAdvice) else found[1])

    @property
    def restart_mistake(self) -> tuple[int, str] | None:
        """The `mistake`, if it is in a first value that is computed again after the last step's crash."""
        last = self.scenes[-1] if self.scenes else None
        if not last or not last.crashed or any(ERROR in line.assigned for line in last.lines):
            return None
        error: tuple[int, str] | None = last.after[list(self.role(last.process).variables).index(ERROR)]
        return error
