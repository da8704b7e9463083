"""The words by which a decision names a process, a message, a timer or a client.

They contain none of a message's values, so that an attack can be played against code that has been edited.
"""

import re
from collections.abc import Iterable, Sequence

from engine.checker.by_hand.decisions import Decision, DecisionError
from engine.checker.by_hand.literals import message_text
from engine.checker.by_hand.position import Position
from engine.checker.replay.paths import new_request
from engine.checker.world.acts import Act
from engine.language.setup import DONE, Letter
from engine.language.values import brief


def about(now: Position, verb: str, processes: Iterable[int], *more: str) -> Decision:
    """A decision whose arguments are the names of these processes, and then `more`."""
    return Decision(verb, (*(now.names[each] for each in processes), *more))


def process_of(now: Position, word: str) -> int:
    """The index of the process with this name. Case matters only if two names differ in nothing else."""
    alike = [name for name in now.names if name.lower() == word.lower()]
    if not alike:
        raise DecisionError(f"the processes are {', '.join(now.names)}")
    return now.names.index(word if word in alike else alike[0])


def _address(now: Position, message: int) -> tuple[int, int, str]:
    sender, receiver, letter = now.world.envelope(message)
    return sender, receiver, letter.kind


def about_message(now: Position, verb: str, messages: Sequence[int], at: int) -> Decision:
    """A decision that applies `verb` to `messages[at]`. This is the inverse of `message_index`."""
    sender, receiver, kind = address = _address(now, messages[at])
    number = 1 + sum(_address(now, each) == address for each in messages[:at])
    return about(now, verb, (sender, receiver), kind, *([str(number)] if number > 1 else []))


def message_index(now: Position, messages: Sequence[int], decision: Decision) -> int:
    """Which of these messages a decision is about. Its number counts those of one kind on one link."""
    if len(decision.words) not in (3, 4):
        raise decision.misuse()
    sender, receiver, kind, number, *_ = *decision.words, "1"
    kind = kind if kind in now.setup.letters else kind.upper()
    address = process_of(now, sender), process_of(now, receiver), kind
    alike = (at for at, each in enumerate(messages) if _address(now, each) == address)
    for count, at in enumerate(alike, 1):
        if str(count) == number:
            return at
    raise DecisionError("there is no such letter")


def lie(now: Position, traitor: int, receivers: Iterable[int], message: Letter) -> Decision:
    return about(now, "lie", (traitor, *receivers))._replace(message=message_text(message, now.names))


def timer_choices(now: Position) -> dict[Decision, Act]:
    """A decision for each timer that is running, oldest first."""
    choices = {}
    for act in now.run.timeouts():
        name = now.world.envelope(act.event).letter.values[0] if isinstance(act.event, int) else None
        word = re.sub(r"\W+", "-", brief(name)).strip("-") or "-"
        choices[about(now, "timeout", [act.process], *([word] if name is not None else []))] = act
    return choices


def client_choices(now: Position) -> dict[Decision, Act]:
    """A decision for each thing that a service's clients can do now.

    New clients come first, and are named by their operation. The others are named by their ticket.
    """
    if not (history := now.state.history):
        return {}
    world = now.world
    requests = [(name, new_request(now.run, at)) for at, name in enumerate(world.service.operations)]
    requests += ((str(each.values[0]), each) for each in (*history.holding, *history.requests.values()))
    return {
        about(now, "done" if request.kind == DONE else "ask", [server], word): Act(
            server, world.request(server, request)
        )
        for word, request in requests
        if request
        for server in world.servers_for(history, request)
        if server not in now.state.down
    }
