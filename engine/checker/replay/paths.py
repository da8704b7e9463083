"""Makes a path from the acts of a search, and follows a path in a `ReplayedRun`."""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from typing import Any, Final

from engine.checker.liveness.fault_free import MAX_MESSAGES
from engine.checker.replay.run import FailingRunError, ReplayedRun
from engine.checker.search.fault_models import is_timely
from engine.checker.world.acts import BELL, DEATH, HEAL, PARTITION, Act, Event
from engine.checker.world.path import PathStep, RunPath
from engine.checker.world.state import Envelope
from engine.checker.world.transitions import World
from engine.language.setup import CLIENT, DONE, TIMER, Payload, Setup


def path_of_acts(world: World, acts: Iterable[Act]) -> RunPath:
    run, path, origins = ReplayedRun(world), RunPath(), dict[Event, tuple[int, int]]()
    with suppress(FailingRunError):
        for id_, act in enumerate(acts):
            event = world.envelope(act.event) if isinstance(act.event, int) else act.event
            path.append(PathStep(act.process, event, act.crash, id_, origins.get(act.event)))
            sent = run.do(act)
            origins.update(
                {each: (id_, _alike(world, sent, world.envelope(each)).index(each)) for each in sent}
            )
    return path


def _alike(world: World, messages: Sequence[int], wanted: Envelope) -> list[int]:
    envelopes = zip(messages, map(world.envelope, messages), strict=True)
    return [
        message
        for message, each in envelopes
        if each.receiver == wanted.receiver and each.payload.kind == wanted.payload.kind
    ]


def follow(run: ReplayedRun, path: RunPath, taken: RunPath) -> None:
    """Take each step that is possible when its turn comes, and append it to `taken`."""
    world, sent, tickets = run.world, dict[int, tuple[int, ...]](), dict[Any, Payload]()
    for step in path:
        while run.state.agenda and run.state.agenda[0] != (step.process, step.event):
            run.do(Act(*run.state.agenda[0]))
        act = _next_act(run, step, sent, tickets)
        if act is None:
            continue
        process, event, _ = act
        crash = step.crash if step.crash is not None and run.may_crash(process) else None
        if crash:  # Without the steps before it, the handler may stop sooner.
            crash = min(crash, world.line_count(run.cause(process, event)))
        taken.append(step)
        sent[step.id] = run.do(Act(process, event, crash))
    run.catch_up()


def _next_act(
    run: ReplayedRun, step: PathStep, sent: dict[int, tuple[int, ...]], tickets: dict[Any, Payload]
) -> Act | None:
    """What a step stands for in this run, if anything. Messages that must arrive before it are delivered."""
    world, process, event = run.world, step.process, step.event
    if isinstance(event, str):
        if event == BELL:
            _deliver_all(run)
        return Act(process, event) if _is_possible(run, process, event) else None
    if process in run.state.down:
        return None
    if event.sender == CLIENT:
        return _client_act(run, process, event.payload, tickets)
    if is_timely(world.setup):
        return _next_in_order(run, is_timeout=event.payload.kind == TIMER)
    message = _message(run, step, event, sent)
    return None if message is None else Act(process, message)


def _client_act(run: ReplayedRun, server: int, message: Payload, tickets: dict[Any, Payload]) -> Act | None:
    """The act for a client's planned message, or None if it is impossible now.

    `tickets` has the request that each of the path's tickets stands for in this run.
    """
    ticket = message.values[0]
    request = tickets.get(ticket)
    if message.kind == DONE:
        request = request and Payload(DONE, request.values[:1])
    elif request is None:
        request = _renumbered(run, message)
    if request is None or server not in run.world.servers_for(run.world.history(run.state), request):
        return None
    tickets.setdefault(ticket, request)
    return Act(server, run.world.request(server, request))


def _renumbered(run: ReplayedRun, request: Payload) -> Payload | None:
    """The same operation, asked by the next client. Earlier clients may have been left out."""
    operation = next(row.index(request) for row in run.world.service.requests if request in row)
    return new_request(run, operation, allows_bursts(run.world.setup))


def _next_in_order(run: ReplayedRun, is_timeout: bool) -> Act | None:
    """The next timeout or delivery in a timely fault model, which fixes their order; or None."""
    if is_timeout:
        _deliver_all(run)
        if run.network.in_flight or not run.state.timers:
            return None
        return Act(run.world.owner_of(run.state.timers[0]), run.state.timers[0])
    if not run.network.in_flight:
        return None
    message = run.network.in_flight.pop(0)
    return Act(run.world.envelope(message).receiver, message)


def _deliver_all(run: ReplayedRun) -> None:
    for _ in range(MAX_MESSAGES):
        if not run.network.in_flight:
            return
        run.deliver(run.network.in_flight.pop(0))


def _message(
    run: ReplayedRun, step: PathStep, envelope: Envelope, sent: dict[int, tuple[int, ...]]
) -> int | None:
    """The message that a planned step delivers in this run, or None if it cannot arrive.

    That is the one that the step's origin has sent this time, or else an equal one from any other step.
    """
    world, message = run.world, run.world.envelope_number(envelope)
    if envelope.sender in world.traitors:
        return message if world.can_write(run.state, envelope.payload) else None
    if envelope.payload.kind == TIMER:
        return message if message in run.state.timers else None
    if step.origin and step.origin[0] in sent:
        alike = _alike(world, sent[step.origin[0]], envelope)
        if message not in alike and alike:
            message = alike[min(step.origin[1], len(alike) - 1)]
    if world.faults.asynchronous:
        return message if message in run.network.sent and world.readable(run.state, (message,)) else None
    in_flight = tuple(run.network.in_flight)
    if message not in in_flight or in_flight.index(message) not in world.places(in_flight):
        return None
    run.network.in_flight.remove(message)
    return message


def _is_possible(run: ReplayedRun, process: int, event: str) -> bool:
    world, state = run.world, run.state
    if event == BELL:
        return state.round <= world.setup.rounds
    if event == DEATH:
        return process in world.mortals(state.down)
    if event == PARTITION:
        return process in world.isolable(state)
    if event == HEAL:
        return bool(state.cut_off)
    return process in state.timers if event == TIMER else (process, event) in state.agenda[:1]


# The request of a service's next client.

MAX_WAITING: Final = 5
"""The most clients that wait at once. Any of their requests may have taken effect, in any order."""


def allows_bursts(setup: Setup) -> bool:
    """Whether the simulator may exceed `MAX_WAITING`.

    It never may if linearizability is checked, since that would take too long.
    """
    has_no_model = setup.service is not None and not setup.service.model
    return has_no_model and setup.faults.asynchronous


def new_request(run: ReplayedRun, operation: int, in_burst: bool = False) -> Payload | None:
    """The next client's request for the operation with this index, if there is room for another client."""
    history = run.world.history(run.state)
    options = run.world.new_requests(history)
    return options[operation] if options and (in_burst or len(history.waiting) < MAX_WAITING) else None
