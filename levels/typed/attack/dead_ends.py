"""Advises an attacker: gives the next move of a short attack, and notices when none can succeed any more."""

from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from engine.checker.by_hand.decisions import Decision
from engine.checker.by_hand.lines import can_crash, is_enumerable, safe_states, win_within
from engine.checker.by_hand.position import AttackPosition
from engine.checker.by_hand.rules import follow, verbs
from engine.checker.replay.run import Budget, OutOfStepsError
from engine.checker.world.state import State
from engine.judge.hand_attacks import known_wins, rests_of, searched_wins, simulated_wins
from engine.language.parse.syntax import CodeError
from engine.language.program import calls_in
from engine.simulator.host import SimulatorUnavailableError
from engine.util.grammar import join_names, quantity
from levels.format.page.attack import Target
from levels.typed.attack.progress import position_after

# The enemy's hint: the next decision of the shortest attack that it finds from the player's position.

Attack = tuple[Decision, ...]


class AttackHint(NamedTuple):
    """A hint: take back `undo` decisions, and then make the `rest`, which is empty if no attack was found."""

    undo: int
    rest: Attack


class Adviser:
    """Finds hints for an attack.

    It remembers the attacks that it has found, so that a player who follows one is led to its end.
    """

    def __init__(self, target: Target) -> None:
        self._target, self.found = target, list[Attack]()

    def advice(self, made: Attack, is_cancelled: Callable[[], bool] = bool) -> AttackHint:
        """Find a way to win after the moves `made`, undoing some if necessary.

        Raises `SimulatorUnavailableError`, unless the page's own solution can stand in.
        """
        if following := [each for each in self.found if each[: len(made)] == made]:
            return AttackHint(0, min(following, key=len)[len(made) :])
        known = list(filter(None, (self._target.solution, *self.found[-2:])))
        for undo, now in enumerate(reversed(position_after(self._target, made).path)):
            wins = [] if is_cancelled() else known_wins(now, known)
            if not now.is_over and not (undo and (wins or now.previous)):
                with suppress(*([SimulatorUnavailableError] if known else [])):
                    wins += searched_wins(now, is_cancelled)
            if best := self._shortest(wins):
                self.found.append(best)
                return AttackHint(undo, best[len(made) - undo :])
        return AttackHint(0, ())

    def _shortest(self, wins: Sequence[AttackPosition]) -> Attack:
        attacks = (each.decisions for each in wins)
        return min((each for each in attacks if len(each) <= self._target.table.limit), key=len, default=())


# Notices when an attack can no longer succeed. Limits count work, so every machine gives the same answer.

_PROOF_STEPS: Final = 6_000
_SHORT_PROOF_STEPS: Final = 500
"""The budget for a proof in a network that repeats messages, where one is either tiny or out of reach."""
_REPLAY_STEPS: Final = 200_000
_SIMULATED_STEPS: Final = 75_000
_MAX_CALLS: Final = 2
"""The most outputs that the reason for a dead end lists."""


class DeadEnd(NamedTuple):
    """A position from which no win is known.

    Attributes:
        made: the moves that lead to it.
        proof: why a win is impossible; "" if the enemy has only failed to find one.
        last_way: the number of moves after which a win was last known, if that has been found.
    """

    made: Attack
    proof: str
    last_way: int | None = None

    @property
    def finding(self) -> str:
        if self.proof:
            return f"Winning is now impossible: {self.proof}."
        return "The enemy found no way from here in the moves left. That is no proof."

    def way_back(self, undo: str) -> str:
        """Tell the player how far to go back. `undo` says how to undo a move, as in "press u"."""
        if self.last_way is None:
            return f"To go back, {undo}."
        when = f"after move {self.last_way}" if self.last_way else "at the start"
        count = len(self.made) - self.last_way
        times = f" {quantity(count, 'time')}" if count > 1 else ""
        return f"A way was last known {when}. To go back there, {undo}{times}."


class _Outlook(NamedTuple):
    has_way: bool
    proof: str = ""


@dataclass(frozen=True)
class Lookout:
    """Detects dead ends in an attack. Unless it `simulates`, it is quick, and reports only proofs."""

    target: Target
    simulates: bool = True
    _cache: dict[tuple[Attack, ...], _Outlook] = field(default_factory=dict)

    def needs_search(self, now: AttackPosition, known: Sequence[Attack] = ()) -> bool:
        """Whether an attack has begun, can go on, and has left the solution and the `known` wins."""
        goes_on = not now.is_over and 0 < len(now.decisions) < self.target.table.limit
        return goes_on and not _follows(now.decisions, (self.target.solution, *known))

    def warnings(
        self, made: Attack, known: Sequence[Attack] = (), is_cancelled: Callable[[], bool] = bool
    ) -> Iterator[DeadEnd]:
        """Yield a dead end as soon as it is found, and again with its `last_way`.

        An enemy that cannot run, or that finds no way even from the start, says nothing without a proof.
        """
        lines = [each for each in (self.target.solution, *known) if each]

        def outlook(moves: int) -> _Outlook:
            if (key := (made[:moves], *lines)) not in self._cache:
                found = self._search(made[:moves], lines, is_cancelled)
                if is_cancelled():
                    raise OutOfStepsError
                self._cache[key] = found
            return self._cache[key]

        with suppress(OutOfStepsError, SimulatorUnavailableError, CodeError):
            has_way, proof = outlook(len(made))
            if proof or (not has_way and self.simulates and outlook(0).has_way):
                yield DeadEnd(made, proof)
                earlier = (moves for moves in reversed(range(len(made))) if outlook(moves).has_way)
                yield DeadEnd(made, proof, next(earlier, None))

    def _search(self, made: Attack, lines: Sequence[Attack], is_cancelled: Callable[[], bool]) -> _Outlook:
        """Search for a win after the moves `made`, or for a proof that there is none.

        The cheapest methods come first. The position is replayed, since threads cannot share a world.
        """
        if _follows(made, lines):
            return _Outlook(True)
        now, limit = position_after(self.target, made), self.target.table.limit

        def allow(steps: int) -> None:
            for each in (now, *now.interruptible.values()):
                each.run.budget = Budget(steps, now.world, is_cancelled)

        def wins(end: AttackPosition) -> bool:
            return end.is_broken and len(end.decisions) <= limit

        with suppress(OutOfStepsError):
            allow(_REPLAY_STEPS)
            if any(wins(follow(now, each)) for each in rests_of(now, lines)):
                return _Outlook(True)
        if is_enumerable(now):
            steps = _SHORT_PROOF_STEPS if now.setup.faults.asynchronous else _PROOF_STEPS
            with suppress(OutOfStepsError):
                allow(steps)
                if states := safe_states(now):
                    return _Outlook(False, _reason(now, states))
            with suppress(OutOfStepsError):
                allow(steps)
                if win_within(now, limit - len(made)):
                    return _Outlook(True)
                return _Outlook(False, "whatever you do, your moves run out before a promise breaks")
        if not self.simulates:
            return _Outlook(False)
        allow(_REPLAY_STEPS)
        return _Outlook(any(map(wins, simulated_wins(now, is_cancelled, _SIMULATED_STEPS, workers=1))))


def _follows(made: Attack, lines: Sequence[Attack]) -> bool:
    return any(each[: len(made)] == made for each in lines)


def _reason(now: AttackPosition, states: Collection[State]) -> str:
    """Say why a win is impossible: the powers that are spent, and what holds in all reachable `states`."""
    spent = []
    if "crash" in verbs(now) and not can_crash(now):
        spent.append("you have no crash left")
    if "timeout" in verbs(now) and not any(each.timers for each in states):
        spent.append("no timer will run again")
    return ", and ".join([*spent, f"whatever you do, {_invariant(now, states)}"])


def _invariant(now: AttackPosition, states: Collection[State]) -> str:
    if all(each.locals == now.state.locals for each in states):
        return "no variable changes any more"
    so_far = set(_calls(now, now.state))
    new = sorted({call for each in states for _, call in set(_calls(now, each)) - so_far})
    if 0 < len(new) <= _MAX_CALLS:
        return f"nobody goes on to call anything {'new ' if so_far else ''}but {join_names(new)}"
    deeds = dict.fromkeys(f"{name}()" for role in now.setup.roles.values() for name in role.outputs)
    if deeds and not new:
        return f"nobody calls {' or '.join(deeds)}{' with anything new' if so_far else ''}"
    return "every promise holds"


def _calls(now: AttackPosition, state: State) -> Iterator[tuple[int, str]]:
    """Each deed that a state records, with its process."""
    for process, values in enumerate(now.world.variables(state)):
        role = now.setup.roles[now.world.machine.role_ids[process]]
        yield from ((process, each) for each in calls_in(role, dict(zip(role.variables, values, strict=True))))
