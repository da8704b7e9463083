"""What the clients of a service see in a run, and which of their replies cannot all be true."""

from collections import deque
from collections.abc import Iterator, Sequence
from functools import reduce
from typing import Any, Final, NamedTuple

from engine.checker.world.history import History, HistoryEvent
from engine.checker.world.linearizability import Operation
from engine.language.parse.syntax import CodeError
from engine.language.readable import readable, shortened_together
from engine.language.setup import CLIENT_EVENTS, REPLY, REQUEST, Payload, ServiceModel
from engine.language.values import brief, unboxed
from levels.explain.scenes import StoryStep
from levels.explain.story import Story

_MAX_NODES: Final = 5_000
_MAX_REPLIES: Final = 2
_MAX_CONFLICTING: Final = 3
"""The most conflicting replies that each get a sentence. Of more, the earlier ones are summed up."""
_BATCH: Final = 20


class ServerReply(NamedTuple):
    step: int
    server: str
    value: str
    conflicts: bool


class Client(NamedTuple):
    """One client's request, and the replies to it.

    `asked` has the step and the server of each arrival of its request. A repeated reply is left out.
    """

    ticket: Any
    request: str
    asked: list[tuple[int, str]]
    replies: list[ServerReply]


class ClientView:
    """A run of a service, as its clients see it.

    `rows` has every client, and `culprits` the steps whose outputs break the goal together.
    """

    def __init__(self, story: Story) -> None:
        self._story, self.history = story, story.trace.world.history(story.trace.states[-1])
        self._service = story.trace.world.service
        self.steps = list[StoryStep]()  # The step of each entry of the history.
        for step in story.steps:
            entries = story.trace.world.history(story.trace.states[step.at + 1]).entries
            self.steps += [step] * (len(entries) - len(self.steps))
        failure = story.trace.failure if story.is_violation else None
        goal = next(
            (each for each in story.trace.world.setup.goals if failure and each.id == failure.goal), None
        )
        self.is_about_order = bool(goal and "linearizable" in goal.fails.reads)
        self.operations = self.history.conflict() if self.is_about_order else []
        self.conflict = sorted(each.answered or 0 for each in self.operations)
        if goal and not self.operations:
            self.conflict = self._needed_outputs(goal.id)
        self.culprits = list(dict.fromkeys(self.steps[at] for at in self.conflict))
        self.rows = [self._client(each) for each in self.history.requests.values()]

    def _needed_outputs(self, goal: str) -> list[int]:
        """The indices in the history of the outputs that are needed to break a goal.

        Each output is erased in turn, and stays erased if the last step breaks the goal for the same item.
        One may be needed only until a later one is gone, so there are two passes. In a long run, they are
        first erased in batches, which is quicker.
        """
        entries, last = self.history.entries, self._story.steps[-1]
        outputs = [at for at, each in enumerate(entries) if each.payload.kind not in CLIENT_EVENTS]
        kept, item = list(range(len(entries))), self._broken_for(goal, list(entries))
        batches = [outputs[at : at + _BATCH] for at in range(0, len(outputs) - _BATCH, _BATCH)]
        for erased in (each for each in batches + [[at] for at in outputs] * 2 if each[0] in kept):
            fewer = [at for at in kept if at not in erased]
            earlier = [entries[at] for at in fewer if self.steps[at] is not last]
            is_same = item is not None and self._broken_for(goal, [entries[at] for at in fewer]) == item
            if is_same and self._broken_for(goal, earlier) is None:
                kept = fewer
        return [at for at in outputs if at in kept]

    def _broken_for(self, goal: str, entries: list[HistoryEvent]) -> str | None:
        """The item for which these entries break a goal, as text; None if they do not."""
        trace = self._story.trace
        state = trace.states[-1]._replace(history=reduce(History.longer, entries, History(trace.world.setup)))
        try:
            failure = trace.world.violation(state)
        except CodeError:  # The level's author did not expect these entries without the others.
            return None
        return brief(failure.item) if failure and failure.goal == goal else None

    def _client(self, request: Payload) -> Client:
        names, ticket = self._story.names, request.values[0]
        asked = [(each.number, names[each.process]) for each in self._story.steps if each.call == request]
        replies = [
            ServerReply(self.steps[at].number, names[process], _value(letter.values[1:]), at in self.conflict)
            for at, (process, letter) in enumerate(self.history.entries)
            if letter.kind == REPLY and letter.values[0] == ticket
        ]
        return Client(ticket, self._words(request), asked, replies)

    def _words(self, request: Payload) -> str:
        """Describe a request by its operation's name, if it has one, and its values, as in "write owl"."""
        known = (
            pair for row in self._service.requests for pair in zip(self._service.operations, row, strict=True)
        )
        name = next((name for name, each in known if each.values[1:] == request.values[1:]), REQUEST)
        return " ".join((name, *(readable(each) for each in request.values[1:] if each not in (None, name))))

    def sentences(self) -> Iterator[str]:
        """The replies that conflict, and what one machine would have done."""
        marked = [(reply, client) for client in self.rows for reply in client.replies if reply.conflicts]
        marked.sort(key=lambda each: each[0].step)
        is_twice = len(marked) == 2 and marked[0][1] is marked[1][1]
        if len(marked) > _MAX_CONFLICTING:
            series, marked = marked[:-_MAX_REPLIES], marked[-_MAX_REPLIES:]
            first, last = series[0][0].step, series[-1][0].step
            yield f"The failure depends on {len(series)} earlier replies, from step {first} to step {last}."
        texts = shortened_together([reply.value for reply, _ in marked])
        for at, (reply, client) in enumerate(marked):
            who, (before, other) = f"Ticket {client.ticket} ({client.request})", marked[at - 1]
            if at and other is client:
                is_retry = any(before.step < step <= reply.step for step, _ in client.asked)
                who = "It asks again, and" if is_retry else "It also"
            elif at and client.asked[0][0] > before.step:
                who += " asks after that, and"
            yield f"{who} gets {texts[at]} from {reply.server} in step {reply.step}."
        if self.operations and self._service.model:
            yield self._on_one_machine(self._service.model)
        elif self._service.model and is_twice:
            yield "On one machine, a ticket takes effect once, and so has one reply."

    def _on_one_machine(self, model: ServiceModel) -> str:
        count, last = len(self.operations), max(self.operations, key=lambda each: each.answered or 0)
        what = {1: "that reply", 2: "both replies"}.get(count, f"all {count} replies")
        start = f"One machine cannot give {what}"
        try:
            found, is_complete = _possible_replies(self.history.operations, last, model)
        except CodeError:  # The model fails in an order that the goal has not tried.
            return f"{start}."
        if not found:
            return f"{start}."
        _, *possible = shortened_together([_value(each) for each in (last.reply, *found[:_MAX_REPLIES])])
        options = " or ".join(possible)
        options += ", depending on the order of the requests" if found[1:] else ""
        return f"{start}: ticket {last.request.values[0]} {'would' if is_complete else 'might'} get {options}."


def _value(reply: tuple[Any, ...]) -> str:
    return ", ".join(map(readable, unboxed(reply))) or "a reply"


def _possible_replies(
    operations: Sequence[Operation], last: Operation, model: ServiceModel
) -> tuple[list[Any], bool]:
    """The replies that `last` could get from a linearizable service, and whether that list is complete.

    They agree with the replies given before its own. Short orders of requests are tried first.

    A request without a reply by then may have taken effect or not.
    """
    answered = {
        at: each.answered
        for at, each in enumerate(operations)
        if each.answered is not None and each.answered < (last.answered or 0)
    }
    start: tuple[Any, frozenset[int], Any] = (model.initial, frozenset(), None)
    queue, seen, found = deque([start]), {start}, list[Any]()
    while queue and len(found) <= _MAX_REPLIES and len(seen) < _MAX_NODES:
        state, done, own = queue.popleft()
        if own is not None and done.issuperset(answered):
            if own not in found:
                found.append(own)
            continue
        for at, operation in enumerate(operations):
            if at in done or any(time < operation.asked for e, time in answered.items() if e not in done):
                continue
            after, reply = model.apply(state, operation.request)
            node = after, done | {at}, reply if operation is last else own
            if node not in seen and (at not in answered or reply == operation.reply):
                seen.add(node)
                queue.append(node)
    return found, not queue and len(found) <= _MAX_REPLIES
