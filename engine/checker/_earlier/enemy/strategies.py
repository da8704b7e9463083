"""The simulator's strategies. They attack one world, and end with `FailingRunError` or `OutOfStepsError`."""

from collections.abc import Callable, Iterator
from contextlib import suppress
from itertools import count, product
from random import Random
from typing import Final

from engine.checker._earlier.enemy.clients import ask, new_request, timely_run
from engine.checker._earlier.enemy.deaths import random_deaths
from engine.checker._earlier.enemy.episodes import Episodes
from engine.checker._earlier.enemy.instructions import Instruction, perform, random_length
from engine.checker._earlier.enemy.outages import deliver_unless_from, during, outages
from engine.checker._earlier.enemy.plays import edited, renamed
from engine.checker._earlier.enemy.plotters import traitors_of
from engine.checker._earlier.enemy.probes import probe
from engine.checker._earlier.enemy.run import AbandonedRunError, Run
from engine.checker._earlier.enemy.schedules import STRAGGLERS, overtake, scheduled_run
from engine.checker._earlier.enemy.situations import Archive
from engine.checker.replay.budget import Budget
from engine.checker.replay.playbook import Play, parse_play
from engine.checker.replay.recovery import Recovery
from engine.checker.search.asynchronous.progress import MAX_LETTERS, PATIENCE
from engine.checker.world.acts import PARTITION, Act
from engine.checker.world.transitions import World

EPISODES: Final = 6
"""The episodes that follow from a rare situation, before the next is chosen."""
RECOVERY_SHARE: Final = 0.2
"""The part of the steps of short runs that checks whether they recover."""
BLACKOUT: Final = 2_100
"""The most timeouts of each process while no message arrives."""
OUTAGE: Final = 1_500
"""The most steps of any other outage."""
MOMENTS: Final = frozenset((*range(2, 13), 16, 24, 48, 96, 192))
"""The numbers of timeouts in an outage after which short runs go on from it."""
RUNS_PER_MOMENT: Final = 6


class Strategies:
    def __init__(self, world: World, budget: Budget, rng: Random) -> None:
        self._world, self._budget, self._rng = world, budget, rng
        self._playbook = [
            parse_play(each, world.machine.names, world.setup.service)
            for each in world.setup.simulation.playbook
        ]
        self._recovery, self._probed = Recovery(), set[tuple[int, ...]]()

    def lie(self) -> None:
        """Whole runs in rounds."""
        traitors = traitors_of(self._world, self._rng)
        while True:
            with suppress(AbandonedRunError):
                run = self._new_run()
                traitors.play(run)
                self._check_recovery(run)

    def schedule(self) -> None:
        """Whole runs on reliable links."""
        traitors = traitors_of(self._world, self._rng)
        while True:
            with suppress(AbandonedRunError):
                run = self._new_run()
                scheduled_run(run, self._rng, traitors)
                self._check_recovery(run)

    def straggle(self) -> None:
        """On reliable links, each message in turn is very late. Random schedules are too short for that."""
        calm = self._new_run()
        calm.catch_up()
        for _ in range(STRAGGLERS):
            if not calm.network.in_flight:
                return
            with suppress(AbandonedRunError):
                run = calm.fork()
                overtake(run, calm.network.in_flight[0])
                self._check_recovery(run)
            with suppress(AbandonedRunError):
                calm.deliver(calm.network.in_flight.pop(0))

    def keep_time(self) -> None:
        """Whole runs of a service in a timely weather."""
        while True:
            with suppress(AbandonedRunError):
                run = self._new_run()
                timely_run(run, self._rng)
                self._check_recovery(run)

    def follow_playbook(self) -> None:
        """Each play as it is written, and then with random edits."""
        for play in self._playbook:
            self.play(play)
        rng, roles = self._rng, self._world.machine.role_ids
        while self._playbook:
            play = rng.choice(self._playbook)
            if self._world.enemy.crashes and rng.random() < 0.3:
                self.play(renamed(play, roles, rng), tears=rng.choice((0.2, 0.5)))
            else:
                self.play(edited(play, self._playbook, roles, rng), cuts=rng.choice((0, 0, 0.25)))

    def explore(self) -> None:
        """Short runs of episodes."""
        self._explore_from(self._new_run, count())

    def outlast(self) -> None:
        """Long outages, and each play from their `MOMENTS`, when the counters are high."""
        moments = list(self._moments_in_outages())
        playbook = [] if self._world.setup.service else self._playbook * 2  # A service's plays take too long.
        plays = list(product(moments, playbook))
        for moment, play in sorted(plays, key=lambda each: len(each[0].acts)):
            self.play(renamed(play, self._world.machine.role_ids, self._rng), moment)

    def silence(self) -> None:
        """Each process in turn is not heard, and no timer runs out.

        Letters to oneself can serve as a clock, with which a protocol may take silence for an answer.
        """
        envelope, run = self._world.envelope, self._new_run()
        with suppress(AbandonedRunError):
            deliver_unless_from(run, None, MAX_LETTERS)
        if any(envelope(each).sender == envelope(each).receiver for each in run.network.sent):
            for process in range(self._world.machine.processes):
                with suppress(AbandonedRunError):
                    deliver_unless_from(self._new_run(), process, PATIENCE * MAX_LETTERS)

    def last_words(self) -> None:
        """Each process in turn dies, after its first messages have reached just one of its receivers."""
        world, start = self._world, self._new_run()
        start.catch_up()
        links = dict.fromkeys(world.envelope(each)[:2] for each in start.network.in_flight)
        for sender, receiver in links:
            with suppress(AbandonedRunError):
                run = start.fork()
                perform(run, Instruction("deliver", (sender, receiver)))
                self._recovery.check(run, frozenset((sender,)))

    def explore_after_outages(self) -> None:
        moments = list(self._moments_in_outages())
        while moments:
            self._explore_from(self._rng.choice(moments).fork, iter(range(RUNS_PER_MOMENT)))

    def _new_run(self) -> Run:
        self._budget.spend()
        return Run(self._world, self._budget)

    def play(self, play: Play, start: Run | None = None, tears: float = 0, cuts: float = 0) -> None:
        """Its last deed is probed again at the end, since a later step may have undone what that relied on.

        `tears` and `cuts` are the chances that a handler crashes midway, and that an instruction ends early.
        """
        run = start.fork() if start else self._new_run()
        run.tear(self._rng, tears)
        with suppress(AbandonedRunError):
            for instruction in play:
                deeds = run.deeds
                perform(run, instruction, random_length(self._rng, cuts))
                if run.deeds > deeds:
                    self._probe(run)
            if run.deeds:
                self._probe(run)
            self._check_recovery_sometimes(run)

    def _explore_from(self, start: Callable[[], Run], runs: Iterator[int]) -> None:
        archive, rng = Archive(self._world, self._rng), self._rng
        for _ in runs:
            self._budget.spend()
            with suppress(AbandonedRunError):
                run = archive.rare_run() if archive and rng.random() < 0.8 else start()
                episodes = Episodes(run, rng)
                for _ in range(EPISODES):
                    deeds = run.deeds
                    episodes.play()
                    archive.add(run)
                    if run.deeds > deeds or (run.state.history and run.deeds and rng.random() < 0.1):
                        self._probe(run)
                    self._check_recovery_sometimes(run)
                    has_work = run.state.history or self._world.unmet(run.state) or run.victims()
                    if not has_work and rng.random() < 0.5:
                        break

    def _probe(self, run: Run) -> None:
        if run.state.locals not in self._probed:
            self._probed.add(run.state.locals)
            probe(run)

    def _check_recovery_sometimes(self, run: Run) -> None:
        if self._recovery.steps <= self._budget.steps * RECOVERY_SHARE and self._rng.random() < 0.5:
            self._check_recovery(run)

    def _check_recovery(self, run: Run) -> None:
        if run.state.history and (not run.state.history.waiting or self._rng.random() < 0.3):
            run, server = run.fork(), self._rng.choice(self._world.servers)
            if self._world.enemy.outlasts and server in self._world.isolable(run.state):
                run.do(Act(server, PARTITION))
            ask(run, server, new_request(run, self._rng.choice((0, -1))))
        self._recovery.check(run, random_deaths(self._world, self._rng))

    def _moments_in_outages(self) -> Iterator[Run]:
        """Copies of the run of each outage, at some moments and at its end."""
        blackout, *others = outages(self._world)
        for outage, run in (*product(others, self._openings()), (blackout, self._new_run())):
            run = run.fork()
            with suppress(AbandonedRunError):
                run.catch_up()
                for timeouts, _ in enumerate(during(run, outage)):
                    if timeouts in MOMENTS:
                        self._check_recovery(run)
                        yield run.fork()
                    if len(run.acts) > (BLACKOUT * len(run.state.timers) if outage is blackout else OUTAGE):
                        break
                self._check_recovery(run)
                if outage is not blackout:
                    yield run

    def _openings(self) -> Iterator[Run]:
        """If the first messages are of several kinds, their order decides which process gets ahead."""
        run = self._new_run()
        run.catch_up()
        if run.state.history:
            ask(run, self._world.servers[0], new_request(run, operation=0))
        yield run.fork()
        if len({self._world.envelope(each).letter.kind for each in run.network.in_flight}) > 1:
            run.network.in_flight.reverse()
            yield run
