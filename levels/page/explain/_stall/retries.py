"""Finds the useful message that is lost for good, and the step at which its sender stops repeating it."""

from collections.abc import Callable, Iterator
from typing import Final

from engine.standing_orders.world.state import Envelope
from levels.page.explain._stall import sentences
from levels.page.explain._stall.missing import Need, living
from levels.page.explain._stall.probes import Probes
from levels.page.explain.facts._evidence import turning_point
from levels.page.explain.facts.steps import Fact
from levels.page.explain.story import Scene, Sent, Story

_MAX_PROBED: Final = 400
"""How many of the last steps of each process are probed for the end of its retries."""


class Retries:
    """`steps` are those that could meet the need. `is_useful` judges a message, by one of the `probes`."""

    def __init__(
        self,
        story: Story,
        need: Need,
        steps: list[Scene],
        probes: Probes,
        is_useful: Callable[[Envelope], bool],
    ) -> None:
        self._story, self._need, self._steps = story, need, steps
        self._probes, self._is_useful = probes, is_useful

    def last_lost(self) -> Sent | None:
        return max(self._losses(), key=lambda each: self._need.likeness(each.envelope.letter), default=None)

    def loss(self, letter: Sent) -> Fact:
        is_told = self._need.receivers or self._need.values
        return sentences.is_lost(self._story, letter, None if is_told else self._probes.result(letter.envelope))

    def given_up(self) -> list[Fact]:
        """The last living process to stop repeating a useful message, after the last copy that it has sent."""
        story = self._story
        ends = [end for each in sorted(living(story)) for end in self._end_of_retries(each)]
        if not ends:
            return []
        step, envelope = max(ends, key=lambda each: (self._need.likeness(each[1].letter), each[0].at))
        own = (each for each in self._losses() if each.envelope[:2] == envelope[:2])
        lost = max(own, key=lambda each: each.envelope == envelope, default=None)
        has_timer = bool(self._probes.timers(story.trace.states[step.at + 1], step.process))
        end = turning_point(sentences.gives_up(story, step, envelope, has_timer, lost))
        return [self.loss(lost), end] if lost else [end]

    def stopped_too_soon(self, process: int) -> Fact | None:
        """Where the timer of a process stops for good, if it would send a useful message in the end."""
        story, probes, states = self._story, self._probes, self._story.trace.states
        own = (each for each in reversed(story.steps) if each.process == process)
        step = next((each for each in own if probes.timers(states[each.at], process)), None)
        if step is None or step.crashed or probes.timers(states[-1], process):
            return None
        if any(
            map(self._is_useful, probes.on_timeout(states[-1]._replace(timers=states[step.at].timers), process))
        ):
            return sentences.timer_stops(story, step, " No later step starts that timer.")
        return None

    def _losses(self) -> Iterator[Sent]:
        """The last copy of each useful message that never arrives, newest first."""
        seen = set[Envelope]()
        for step in reversed(self._story.steps[self._need.since :]):
            for letter in (each for each in step.sent if each.envelope not in seen):
                seen.add(letter.envelope)
                if letter.lost and not letter.arrivals and self._is_useful(letter.envelope):
                    yield from () if self._is_superseded(step, letter.envelope) else [letter]

    def _is_superseded(self, step: Scene, envelope: Envelope) -> bool:
        """Whether any such request would do, and a later one arrives."""
        if self._need.values or not self._need.receivers:
            return False
        reads = (e.letter for e in self._steps if e.letter and e.event == envelope.letter.kind)
        return any(e.envelope[:2] == envelope[:2] and e.scene and e.scene.at > step.at for e in reads)

    def _end_of_retries(self, process: int) -> Iterator[tuple[Scene, Envelope]]:
        """The step after which no timeout of a process sends a useful message any more, and that message."""
        states = self._story.trace.states

        def retry(at: int) -> Envelope | None:
            useful = filter(self._is_useful, self._probes.on_timeout(states[at], process))
            return max(useful, key=lambda each: self._need.likeness(each.letter), default=None)

        if retry(-1):
            return
        own = [each for each in self._story.steps if each.process == process]
        for step in reversed(own[-_MAX_PROBED:]):
            if envelope := retry(step.at):
                later = (each for other in own if other.at >= step.at for each in other.sent)
                is_last = all(each.lost for each in later if each.envelope == envelope)
                if is_last and not self._is_superseded(step, envelope):
                    yield step, envelope
                return
