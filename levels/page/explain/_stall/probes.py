"""Runs handlers on events that never happened: would this message have helped, and would a timer send it?"""

from collections.abc import Iterator, Sequence
from functools import cache

from engine.events import Send
from engine.standing_orders.run.typed_machine import Effect
from engine.standing_orders.seals import words_in
from engine.standing_orders.setup import CLIENT, TIMER, Letter
from engine.standing_orders.world.state import Envelope, State
from levels.page.explain._stall.conditions import could_meet
from levels.page.explain._stall.missing import Need
from levels.page.explain.story import Story


def _sends(lines: Sequence[Effect]) -> Iterator[Send]:
    return (each for line in lines for each in line.commands if isinstance(each, Send))


class Probes:
    """Judges messages by what they would do for a need, if they arrived at the end of the run."""

    def __init__(self, story: Story, need: Need) -> None:
        self._story, self._need, self._world = story, need, story.trace.world
        self._last = self._world.variables(story.trace.states[-1])
        self._effects = cache(self._effects_of)

    def outputs(self, process: int, lines: Sequence[Effect]) -> list[Letter]:
        """The deeds or messages of these lines that meet the need."""
        need, deeds = self._need, self._story.role(process).deeds
        found = [each.payload for each in _sends(lines) if each.receiver in (need.receivers or {CLIENT})]
        for name, calls in (each for line in lines for each in line.assigned.items() if each[0] in deeds):
            found.append(Letter(name, calls[-1:] if len(deeds[name].fields) == 1 else calls[-1]))
        return [each for each in found if each.kind in need.kinds and self.has_values(each)]

    def has_values(self, letter: Letter) -> bool:
        return self._need.values.issubset(words_in(letter.values))

    def result(self, envelope: Envelope) -> Letter | None:
        """The needed output that a message would cause. A deed that only repeats itself does not count."""
        lines = self._effects(envelope)
        is_news = self._need.receivers or self._need.values or any(each.assigned for each in lines)
        return next(iter(self.outputs(envelope.receiver, lines)), None) if is_news else None

    def meets(self, envelope: Envelope) -> bool:
        return self.result(envelope) is not None

    def helps(self, envelope: Envelope) -> bool:
        """Whether a handler that can meet the need would at least take note of a message, as of a vote."""
        return self.has_values(envelope.letter) and any(each.assigned for each in self._effects(envelope))

    def _effects_of(self, envelope: Envelope) -> Sequence[Effect]:
        story, (sender, receiver, letter) = self._story, envelope
        if could_meet(story, self._need, receiver, letter.kind, sender):
            given = story.machine.fields_of(sender, letter)
            return story.machine.effects(receiver, self._last[receiver], letter.kind, given)[1]
        return ()

    def timers(self, state: State, process: int) -> list[int]:
        return [each for each in state.timers if self._world.owner_of(each) == process]

    def on_timeout(self, state: State, process: int) -> Iterator[Envelope]:
        """What a process would send if any of its running timers ran out in this state."""
        world, machine = self._world, self._story.machine
        for timer in self.timers(state, process):
            given = machine.fields_of(process, world.envelope(timer).letter) if self._story.service else {}
            lines = machine.effects(process, world.variables(state)[process], TIMER, given)[1]
            yield from (Envelope(process, each.receiver, each.payload) for each in _sends(lines))
