"""The instructions of a play. They name no message or variable: each adapts to what the protocol does.

One that is impossible in a run does nothing. `docs/reference/blank-pages.md` describes each.
"""

from collections.abc import Collection
from random import Random
from typing import Final

from engine.checker._earlier.enemy.clients import ask, new_request
from engine.checker._earlier.enemy.run import Run
from engine.checker.replay._instructions import Instruction as Instruction

ATTEMPTS: Final = 4
"""The most retries before a process's messages have an effect."""
TALK: Final = 40
"""The most messages that arrive in one `talk`."""

ELECTIONS: Final = 6
"""How often a process tries to `lead`."""


_IMPROVISED: Final = {
    "lead": 4,
    "request": 5,
    "retry": 1,
    "talk": 5,
    "deliver": 2,
    "delay": 1,
    "crash": 1,
    "tear": 1,
    "timeout": 1,
}
"""The weights of the instructions that are chosen at random."""


def perform(run: Run, instruction: Instruction, messages: int = TALK) -> None:
    """A `talk`, or an attempt to `lead`, ends after so many `messages`."""
    verb, processes = instruction
    run.catch_up()
    match verb:
        case "delay":
            run.network.delay(run.network.take())
        case "timeout":
            run.time_out(processes[0])
        case "crash":
            run.crash(processes[0])
        case "deliver":
            for message in _take(run, processes[:1], processes[1:]):
                run.deliver(message)
        case "late":
            delayed = run.network.stalled or dict.fromkeys(e for batch in run.network.delayed for e in batch)
            for message in (each for each in delayed if run.world.envelope(each).receiver == processes[0]):
                run.deliver(message)
        case "hold":
            run.network.stalled += _take(run, processes[:1], processes[1:])
        case "tear":
            run.fragile |= {processes[0]}
        case "talk":
            _talk(run, processes, messages)
        case "stall":
            _talk(run, processes, messages, stalls=True)
        case "lead":
            _lead(run, processes[0], processes[1:], messages)
        case "attempt":
            _attempt(run, processes[0], processes[1:])
        case "retry" if processes[0] in run.world.servers:
            history = run.world.history(run.state)
            ask(run, processes[0], next(reversed(history.waiting or history.requests.values()), None))
        case _ if processes[0] in run.world.servers:
            ask(run, processes[0], new_request(run, run.world.service.operations.index(verb)))
    run.catch_up()


def _take(run: Run, senders: Collection[int], receivers: Collection[int]) -> list[int]:
    envelope = run.world.envelope
    return run.network.take(
        lambda each: envelope(each).sender in senders and envelope(each).receiver in receivers
    )


def _talk(run: Run, group: Collection[int], messages: int, stalls: bool = False) -> None:
    """They read each other's messages until there are none, or one of them does a deed.

    If it `stalls`, the message that would cause that deed is delayed, or else the last one.
    """
    deeds = run.deeds
    for _ in range(messages):
        message = _next_among(run, group)
        if message is None:
            return
        if stalls:
            ahead = run.fork()
            ahead.deliver(message)
            if ahead.deeds > deeds or _next_among(ahead, group) is None:
                run.network.stalled.append(message)
                return
        run.deliver(message)
        if run.deeds > deeds:
            return


def _next_among(run: Run, group: Collection[int]) -> int | None:
    messages = _take(run, group, group)
    run.network.in_flight[:0] = messages[1:]
    return messages[0] if messages else None


def _lead(run: Run, server: int, others: Collection[int], messages: int) -> None:
    """Timeouts and messages in this group, until the others have heard the server, and it would take a write.

    A server that only passes a request on, or only queues it, has not got that far.
    """
    group, write, before = (server, *others), new_request(run, operation=0), run.state.locals
    for attempt in range(ELECTIONS if write and server in run.world.servers else 0):
        run.network.delay(run.network.take())
        # In some designs, the others must give up on their leader too.
        for process in group if attempt >= ELECTIONS // 2 else group[:1]:
            run.time_out(process)
        for _ in range(messages):
            message = _next_among(run, group)
            if message is None:
                break
            run.deliver(message)
            is_heard = any(run.state.locals[each] != before[each] for each in others)
            is_answered = run.world.envelope(message).receiver == server
            if write and is_heard and is_answered and run.starts_work(server, run.world.request(server, write)):
                return
        else:
            return


def _attempt(run: Run, process: int, others: Collection[int]) -> None:
    """Round trips with these others only, and timeouts, until one of its messages changes a receiver."""
    network, envelope = run.network, run.world.envelope
    for _ in range(ATTEMPTS):
        if all(envelope(each).sender != process for each in network.in_flight):
            run.time_out(process)
        before, messages = run.state.locals, _take(run, [process], others)
        network.delay(network.take(lambda each: envelope(each).sender == process))
        network.delay(network.take(lambda each: envelope(each).receiver == process))
        for message in messages:
            run.deliver(message)
        matters = any(run.state.locals[each] != before[each] for each in others)
        for answer in _take(run, others, [process]):
            run.deliver(answer)
        if matters:
            return


def improvise(run: Run, rng: Random, leader: int | None) -> int:
    """Performs a random instruction, mostly at the same `leader` as before. Returns the server that it uses."""
    servers = rng.sample(run.world.servers, len(run.world.servers))
    verb = rng.choices(list(_IMPROVISED), list(_IMPROVISED.values()))[0]
    if leader in servers and rng.random() < (0.1 if verb == "lead" else 0.7):
        servers.sort(key=lambda each: each != leader)
    if verb == "request":
        verb = rng.choice((*run.world.service.operations, run.world.service.operations[0]))
    majority = tuple(servers[: len(servers) // 2 + 1])
    perform(run, Instruction(verb, majority), random_length(rng, 0.3))
    return servers[0]


def random_length(rng: Random, chance: float) -> int:
    """With this chance, an instruction is cut short after a few messages."""
    return rng.randint(1, 6) if rng.random() < chance else TALK
