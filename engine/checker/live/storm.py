"""Plays one seeded run with faults from a fault model, to show a protocol at work. It is no test of it."""

from collections.abc import Iterator
from contextlib import suppress
from random import Random
from typing import Final, Literal

from engine.checker.live.cards import ROUND
from engine.checker.live.clock import ProtocolClock
from engine.checker.live.machine import NewRequest
from engine.language.setup import Setup
from engine.model.cluster.moment import ImpossiblePoke, Moment, Poke, PokeKind
from engine.model.cluster.pokes import poke
from engine.model.configuration import Phase
from engine.util.fast_replace import replace

Fault = PokeKind | Literal["lie"]
Plan = tuple[tuple[int, Fault], ...]

_SERVICE: Final[Plan] = (
    (300, "request"), (520, "split"), (540, "request"), (1_100, "heal"), (1_200, "request"), (1_400, "crash"),
    (1_420, "request"), (1_900, "restart"),
)  # fmt: skip
_TASK: Final[Plan] = ((0, "split"), (200, "heal"), (330, "crash"), (450, "restart"))
"""The faults and requests of a storm, with their times. Those that the fault model lacks are skipped."""
_LOSS: Final = 0.15
MAX_CALM: Final = 3_000
"""How many milliseconds a protocol gets to finish its work, once the faults have ended."""
MAX_MOMENTS: Final = 1_000


def storm(clock: ProtocolClock) -> list[Moment]:
    """Plays a run with scheduled faults, and returns its moments until the work is done or a goal is broken."""
    setup, dice = clock.protocol.setup, Random(clock.seed)
    moments = [clock.start()]
    for time, kind in _plan(setup):
        moments += _until(clock, moments[-1], time, dice if setup.enemy.asynchronous else None)
        if moments[-1].violations or len(moments) > MAX_MOMENTS:
            return moments
        with suppress(ImpossiblePoke):
            moments.append(_fault(clock, replace(moments[-1], time=time), kind, dice))
    return [*moments, *calm(clock, moments[-1])]


def calm(clock: ProtocolClock, moment: Moment) -> Iterator[Moment]:
    """The moments that follow without faults, until the work is done or `MAX_CALM` has passed."""
    if any(moment.sides):
        moment = poke(clock, moment, Poke("heal"))
    for each in _until(clock, moment, moment.time + MAX_CALM):
        yield each
        if not unmet(clock, each) and not any(state.round for state in each.now.states):
            return


def unmet(clock: ProtocolClock, moment: Moment) -> str:
    """The sentence for the first goal that would fail if the run ended here; "" if none would."""
    verdicts = clock.protocol.final_verdicts(clock.model, moment.now)
    return next((each.why for each in verdicts if not each.holds), "")


def _until(clock: ProtocolClock, moment: Moment, time: int, dice: Random | None = None) -> Iterator[Moment]:
    """Runs the clock up to `time`, and yields a moment for each event. With `dice`, some messages are lost."""
    for _ in range(MAX_MOMENTS):
        due = clock.next_time(moment)
        if due is None or due > time or moment.violations:
            return
        known, moment = moment.now.sent, clock.run_until(moment, max(due, moment.time))
        if dice:
            lost = {each.serial for each in moment.now.wire if each.serial > known and dice.random() < _LOSS}
            moment = replace(moment, lost=moment.lost | lost)
        yield moment


def _plan(setup: Setup) -> Plan:
    if setup.rounds or setup.enemy.traitors:
        return tuple(
            (round_ * ROUND + 10 * lie, "lie") for round_ in range(setup.rounds or 1) for lie in range(4)
        )
    return _SERVICE if setup.service else _TASK


def _fault(clock: ProtocolClock, moment: Moment, kind: Fault, dice: Random) -> Moment:
    """Injects one fault or request if that is possible, and returns the resulting moment.

    A lie is chosen at random. Anything else hits the eligible process that has sent the most messages, which is
    often a leader.
    """
    now, names, enemy = moment.now, clock.model.machine.names, clock.protocol.setup.enemy
    if kind == "lie":
        choice = clock.model.choice(now)
        if choice is None or now.phase is not Phase.UTTERANCES or len(choice.options) < 2:
            return moment
        return clock.answer(moment, 1 + int(dice.random() * (len(choice.options) - 1)))
    targets = list(range(len(names)))
    if kind == "crash" and not enemy.crashes:  # A death, since no restart will follow.
        roles = clock.protocol.setup.cast
        targets = [each for each in targets if dict(enemy.deaths).get(roles[names[each]])]
    elif kind == "crash":
        targets = [each for each in targets if names[each] in enemy.victims]
    elif kind == "restart":
        targets = list(now.crashed) if enemy.crashes else []
    elif kind == "request":
        targets = [each for each in targets if (each, NewRequest(is_read=False)) in now.timers]
    elif not (enemy.asynchronous or enemy.partitions):
        targets = []
    if not targets:
        return moment
    target = max(targets, key=lambda each: now.states[each].sent)
    return poke(clock, moment, Poke(kind, target, ((target,),) if kind == "split" else ()))
