"""Attacks in episodes: one stimulus, such as a timeout, and then some waves of the messages that follow.

If every step were chosen at random, an attempt would rarely get half way before another overtakes it. In an
episode it often does, while a minority hears nothing of it.
"""

from collections.abc import Callable
from random import Random
from typing import Final

from engine.checker._earlier.enemy.clients import ask, random_request
from engine.checker._earlier.enemy.instructions import ATTEMPTS, improvise
from engine.checker._earlier.enemy.run import Run
from engine.checker.setup import Letter

WAVES: Final = 12
WAVE_SIZE: Final = 24
"""The most waves in an episode, and the most messages in a wave. Further ones are delayed."""
LOOK_AHEAD: Final = 6
"""How many old messages are tried, to find one that its receiver does not ignore."""


class Episodes:
    """Each instance draws its own probabilities. Without some faults, the others go deeper (swarm testing)."""

    def __init__(self, run: Run, rng: Random) -> None:
        self._run, self._rng = run, rng
        self._stimuli: dict[Callable[[Episodes], int | None], float] = {
            Episodes._take_turn: rng.choice((0, 2, 8, 24)),
            Episodes._time_out: rng.choice((1, 2, 4)),
            Episodes._time_out_often: rng.choice((0, 0, 0.5)),
            Episodes._resume: rng.choice((0, 1, 2, 3)),
            Episodes._deliver_old: rng.choice((0, 0, 1, 2)),
            Episodes._crash: rng.choice((0, 0, 1, 2)) if run.world.enemy.crashes else 0,
            Episodes._request: rng.choice((2, 4, 8)) if run.state.history else 0,
        }
        """Their weights. Bound methods would form a cycle, which keeps the run in memory."""
        self._lengths = rng.choice(((0, 1, 1, 2, 2, 2, 3, 3, 4), (2, 2, 4), (2, 4, 4)))
        """The numbers of waves in an episode that is cut short. Two are a round trip."""
        self._last_leader: int | None = None
        # The chances that...
        self._overlaps = rng.choice((0, 0, 0.3))  # an episode begins while messages are in flight
        self._stops_early = rng.choice((0.6, 0.9, 1))  # it ends after a few waves
        self._isolates = rng.choice((0.4, 0.8, 1))  # a minority hears nothing of it
        self._changes_minority = rng.choice((0, 0.5, 1, 1))  # that minority changes with the next wave
        self._drops = rng.choice((0, 0, 0.3))  # any other message is delayed
        self._adds_old_message = rng.choice((0, 0, 0.1, 0.3))  # an old message arrives before a new one
        self._improvises = rng.choice((0, 0.5, 0.9)) if run.state.history else 0  # it is a random instruction
        run.tear(rng, rng.choice((0, 0, 0.2, 0.5)))
        run.catch_up()

    def play(self) -> None:
        """One episode."""
        run, rng = self._run, self._rng
        if self._improvises and rng.random() < self._improvises:
            self._last_leader = improvise(run, rng, self._last_leader)
            return
        if rng.random() >= self._overlaps:
            self._delay_by_sender(run.network.take())
        stimulus = rng.choices(list(self._stimuli), list(self._stimuli.values()))[0]
        if not run.state.history and run.victims() and not run.world.unmet(run.state) and rng.random() < 0.6:
            stimulus = Episodes._crash  # All is done, so only what a process forgets can still matter.
        leader, deeds = stimulus(self), run.deeds
        if leader is None:
            leader = self._resume() if run.network.delayed else self._deliver_old()
        isolated = self._minority(leader) if rng.random() < self._isolates else []
        for wave in range(rng.choice(self._lengths) if rng.random() < self._stops_early else WAVES):
            if not run.network.in_flight or run.deeds > deeds:
                break
            if rng.random() < self._changes_minority:
                receivers = self._receivers()
                isolated = rng.sample(
                    receivers, min(len(receivers) - 1, rng.choice((1, 2) if wave else (1, 1, 1, 2)))
                )
            self._wave(isolated)
        self._run.catch_up()

    def _receivers(self) -> list[int]:
        return sorted({self._run.world.envelope(each).receiver for each in self._run.network.in_flight})

    def _minority(self, leader: int | None) -> list[int]:
        """Some of the processes that the leader writes to, or else of all the others."""
        others = [each for each in self._receivers() if each != leader]
        if len(others) < 2:
            others = [each for each in range(self._run.world.machine.processes) if each != leader]
        return self._rng.sample(others, min(len(others), self._rng.randint(1, max(1, len(others) // 2))))

    def _wave(self, isolated: list[int]) -> None:
        run, rng, missed = self._run, self._rng, []
        messages = run.network.take()
        rng.shuffle(messages)
        for count, message in enumerate(messages):
            receiver = run.world.envelope(message).receiver
            if receiver in isolated or count >= WAVE_SIZE or rng.random() < self._drops:
                missed.append(message)
                continue
            if rng.random() < self._adds_old_message:
                self._deliver_old(receiver)
            self._run.handle(receiver, message)
        run.network.delay(missed)

    def _delay_by_sender(self, messages: list[int]) -> None:
        batches: dict[int, list[int]] = {}
        for message in messages:
            batches.setdefault(self._run.world.envelope(message).sender, []).append(message)
        self._run.network.unheard.update(batches)
        self._run.network.delayed += batches.values()

    # The stimuli. Each returns the process at which it happens, or None if it is impossible now.

    def _take_turn(self) -> int | None:
        """A process goes on where it was interrupted, or times out until it sends something that matters."""
        run, network = self._run, self._run.network
        waiting = dict.fromkeys(each.process for each in run.timeouts())
        rivals = [each for each in waiting if each != self._last_leader or self._rng.random() < 0.3]
        if not rivals:
            return self._time_out()
        process = self._last_leader = self._rng.choice(rivals)
        if process in network.unheard and self._rng.random() < 0.9:
            network.in_flight += network.unheard.pop(process)
        for _ in range(ATTEMPTS):
            receivers = ((run.world.envelope(each).receiver, each) for each in network.in_flight)
            if any(run.changes_state(*each) for each in receivers):
                break
            if network.in_flight:  # It may learn from the answers that it is behind.
                self._wave(isolated=[])
                self._wave(isolated=[])
            if not network.in_flight:
                run.time_out(process)
        return process

    def _time_out(self) -> int | None:
        if not self._run.state.timers:
            return None
        process, timer, _ = self._rng.choice(self._run.timeouts())
        self._run.handle(process, timer)
        return process

    def _time_out_often(self) -> int | None:
        """Only the messages of the last timeout stay in flight."""
        process = self._time_out()
        for _ in range(self._rng.choice((1, 2, 3, 5, 8))):
            if process is not None and (timer := self._run.timer_of(process)) is not None:
                self._run.network.take()
                self._run.handle(process, timer)
        return process

    def _request(self) -> int | None:
        """One or more requests, if possible at a server that does more than pass them on."""
        run, rng = self._run, self._rng
        request, servers = random_request(run, rng), rng.sample(run.world.servers, len(run.world.servers))
        if request is None:
            return None
        matters = run.changes_state if rng.random() < 0.8 else run.has_effect
        server = next((each for each in servers if matters(each, run.world.request(each, request))), None)
        if server is None:
            return self._take_turn() if rng.random() < 0.8 else self._ask(servers[0], request)
        self._ask(server, request)
        for _ in range(rng.choice((0, 0, 0, 1, 2))):
            self._ask(server, random_request(run, rng))
        return server

    def _ask(self, server: int, request: Letter | None) -> int:
        ask(self._run, server, request)
        return server

    def _resume(self) -> int | None:
        """A batch of delayed messages is in flight again. It is usually a recent one."""
        network = self._run.network
        if not network.delayed:
            return None
        age = min(len(network.delayed), self._rng.choice((1, 2, 2, 3, 3, 4, 6)))
        network.in_flight += network.delayed.pop(-age)
        return self._run.world.envelope(network.in_flight[-1]).sender

    def _deliver_old(self, receiver: int | None = None) -> int | None:
        """A late or repeated message, if possible one that changes its receiver's state."""
        run, rng, envelope = self._run, self._rng, self._run.world.envelope
        delayed = [each for batch in run.network.delayed for each in batch]
        old = delayed if delayed and rng.random() < 0.6 else run.network.sent
        candidates = [each for each in old if receiver in (None, envelope(each).receiver)]
        matters = run.changes_state if rng.random() < 0.7 else run.has_effect
        for message in rng.sample(candidates, min(LOOK_AHEAD, len(candidates))):
            process = envelope(message).receiver
            if matters(process, message):
                self._run.handle(process, message)
                return process
        return None

    def _crash(self) -> int | None:
        victims = self._run.victims()
        if not victims:
            return None
        process = self._rng.choice(victims)
        self._run.crash(process)
        self._run.catch_up()
        return process
