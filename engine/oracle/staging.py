"""Script a known attack by naming its events instead of option indices."""

from collections.abc import Callable, Collection, Hashable, Iterable
from typing import Any, Final

from engine.model.actions import Delivery, SchedulerEvent
from engine.model.agents import agent_for
from engine.model.configuration import Choice, Configuration, Phase, Slot
from engine.model.events import Message
from engine.model.run import Run
from engine.oracle.answers import for_each_seating
from engine.oracle.question import Question, Unanswerable
from engine.oracle.search import cast_is_random

MAX_PICKS: Final = 20_000
"""The maximum length of a scripted run, since it may never end."""

Injection = tuple[int, int, Any]
"""A message that a traitor sends unprompted: (sender, receiver, payload)."""

Plan = Callable[[], Run[Configuration]]
"""Plays a scripted attack, or raises `Unanswerable` if it cannot."""


class ScriptedRun:
    """An asynchronous run in which the question's owners follow a script.

    The owners' traitors send the scripted messages as soon as they can. The cast makes all other choices. If it
    includes the scheduler, the run finishes immediately.

    Args:
        says: what a traitor sends in place of an honest message; by default, nothing is replaced.
        adds: the messages that traitors inject.

    Attributes:
        run: the line so far. The scheduler's choice is pending, or the run is over.
    """

    def __init__(
        self,
        question: Question,
        says: Callable[[Slot], Any] | None = None,
        adds: Collection[Injection] = (),
    ) -> None:
        self.run: Run[Configuration] = question.start.then()
        self._question, self._says, self._adds = question, says, frozenset(adds)
        self._settle()

    @property
    def now(self) -> Configuration:
        return self.run.now

    def deliver(
        self,
        fits: Callable[[Message], bool],
        most: int = MAX_PICKS,
        first: Callable[[Message], Any] = lambda message: 0,
    ) -> None:
        """Deliver up to `most` matching messages, including new ones, ordered by `first` and then by age."""
        for _ in range(most):
            messages = [
                (first(event.messages[0]), event.messages[0].serial, option)
                for option, event in enumerate(self._events)
                if isinstance(event, Delivery) and fits(event.messages[0])
            ]
            if not messages:
                return
            self._schedule(min(messages)[-1])

    def apply_events(self, *happenings: SchedulerEvent) -> None:
        """Apply these timeouts, crashes and restarts in order. Raises `Unanswerable` if one is not enabled."""
        for event in happenings:
            if event not in self._events:
                raise Unanswerable("the line cannot be played here")
            self._schedule(self._events.index(event))

    def finish(self) -> Run[Configuration]:
        """Finish the run with an honest scheduler."""
        while (pending := self.run.pending) is not None:
            self._schedule(pending.honest)
        return self.run

    @property
    def _events(self) -> tuple[SchedulerEvent, ...]:
        happenings: tuple[SchedulerEvent, ...] = () if self.run.over else self.now.agenda[0]
        return happenings

    def _schedule(self, option: int) -> None:
        self._pick(option)
        self._settle()

    def _settle(self) -> None:
        """Advance to the scheduler's next choice, if it is an owner. Raises `Unanswerable` at a coin toss."""
        while (pending := self.run.pending) is not None:
            if not self._question.owns_choice(pending):
                if pending.owner == "nature" and not self._question.reached(self.now):
                    raise Unanswerable("chance decides here")
                self._pick(agent_for(self._question.cast, pending.owner).pick(self.run, pending))
            elif self.now.phase is Phase.SCHEDULE:
                return
            else:
                self._pick(self._answer(pending))

    def _answer(self, pending: Choice) -> int:
        item = self.now.agenda[len(self.now.picked)]
        if self.now.phase is Phase.WORDS and self._says is not None:
            payload = self._says(item)
            return item.payloads.index(payload) if payload in item.payloads else pending.honest
        if self.now.phase is Phase.UTTERANCES and self._adds:
            utterances = self._question.model.machine.injectable_messages(item.process)
            for option, number in enumerate(item.unused, 1):
                if (item.process, *utterances[number]) in self._adds:
                    return option
        return pending.honest

    def _pick(self, option: int) -> None:
        if len(self.run.choices) > MAX_PICKS:
            raise Unanswerable("the line does not end")
        self.run.extend(option)


def first_scripted_attack(
    question: Question, plans: Callable[[Question], Iterable[Plan]], kind: Callable[[int], Hashable]
) -> Run[Configuration]:
    """The first scripted run that reaches the goal, over all seats that the owners can still take.

    Args:
        question: the goal. It must have no cost measure, because the run need not be the cheapest.
        plans: yields the scripts to try, given a question in which all seats are taken.
        kind: a symmetry key for seats.

    Raises:
        Unanswerable: no script succeeds, there is a cost measure, or an agent in the cast is random.
    """
    if question.measure not in (None, "none") or cast_is_random(question):
        raise Unanswerable("a known line need not be the cheapest")
    for each in for_each_seating(question, kind):
        for plan in plans(each) if each.model.loyal(each.start.now) else ():
            try:
                line = plan()
            except Unanswerable:
                continue
            if question.reached(line.now):
                return line
    raise Unanswerable("no known line breaks it")
